// SPDX-License-Identifier: GPL-2.0-or-later
/* The TCP stream of measure-gates. One thread has both ends, so that each run does the same. */
#include "kctl.h"

#include <fcntl.h>
#include <netinet/tcp.h>
#include <sched.h>
#include <unistd.h>

/* QEMU pauses at a write to this port, until the host has read the instruction counter. */
#define PVPANIC_PORT	0x505

static int checked(int result, const char *what)
{
	if (result < 0)
		kctl_die("%s: %s", what, strerror(errno));
	return result;
}

static void transfer(int from, int to, size_t size, u64 count)
{
	static char data[1 << 16];

	if (size > sizeof(data))
		kctl_die("the size is above %zu", sizeof(data));
	while (count--)
		if (send(from, data, size, 0) != (ssize_t)size ||
		    recv(to, data, size, MSG_WAITALL) != (ssize_t)size)
			kctl_die("the stream has ended");
}

/* "stream space=PATH remote=A size=BYTES count=N": the process stays in that namespace. */
void kctl_stream_run(char **options)
{
	struct sockaddr_in address = kctl_udp_address(kctl_text(options, "remote", ""), 0);
	int space = checked(open(kctl_text(options, "space", ""), O_RDONLY), "space");
	int port = checked(open("/dev/port", O_WRONLY), "/dev/port");
	int sender = checked(socket(AF_INET, SOCK_STREAM, 0), "socket");
	u64 size = kctl_number(options, "size", 1), count = kctl_number(options, "count", 1);
	socklen_t length = sizeof(address);
	int listener, receiver, one = 1;

	checked(setns(space, CLONE_NEWNET), "setns");
	listener = checked(socket(AF_INET, SOCK_STREAM, 0), "socket");
	checked(bind(listener, (struct sockaddr *)&address, length), "bind");
	checked(listen(listener, 1), "listen");
	checked(getsockname(listener, (struct sockaddr *)&address, &length), "getsockname");
	checked(setsockopt(sender, IPPROTO_TCP, TCP_NODELAY, &one, sizeof(one)), "TCP_NODELAY");
	checked(connect(sender, (struct sockaddr *)&address, length), "connect");
	receiver = checked(accept(listener, NULL, NULL), "accept");
	transfer(sender, receiver, size, count / 4);
	checked(pwrite(port, "\1", 1, PVPANIC_PORT), "pvpanic");
	transfer(sender, receiver, size, count);
	checked(pwrite(port, "\1", 1, PVPANIC_PORT), "pvpanic");
	close(receiver);
	close(listener);
	close(sender);
	close(port);
	close(space);
}
