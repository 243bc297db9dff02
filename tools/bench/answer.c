// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The benchmark's service: "answer PORT" answers each HTTP request with its
 * host's name and the time at which it began to listen (raw clock, ns).
 */
#include <err.h>
#include <limits.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

static int listen_on(int port)
{
	struct sockaddr_in address = { .sin_family = AF_INET, .sin_port = htons(port) };
	int fd = socket(AF_INET, SOCK_STREAM, 0), one = 1;

	/* With TCP_DEFER_ACCEPT a client that sends nothing delays no other. */
	if (fd < 0 || setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &one, sizeof(one)) ||
	    setsockopt(fd, IPPROTO_TCP, TCP_DEFER_ACCEPT, &one, sizeof(one)) ||
	    bind(fd, (struct sockaddr *)&address, sizeof(address)) || listen(fd, SOMAXCONN))
		err(1, "port %d", port);
	return fd;
}

int main(int argc, char **argv)
{
	char host[HOST_NAME_MAX + 1], request[1024], answer[256];
	struct timespec now;
	int server, length;
	char *end = NULL;
	long port;

	port = argc == 2 ? strtol(argv[1], &end, 10) : 0;
	if (port < 1 || port > USHRT_MAX || *end)
		errx(2, "usage: answer PORT");
	server = listen_on(port);
	if (clock_gettime(CLOCK_MONOTONIC_RAW, &now) || gethostname(host, sizeof(host)))
		err(1, "clock or host name");
	length = snprintf(answer, sizeof(answer), "HTTP/1.0 200 OK\r\n\r\n%s %lld\n", host,
			  now.tv_sec * 1000000000LL + now.tv_nsec);
	for (;;) {
		int client = accept(server, NULL, NULL);

		if (client < 0)
			continue;
		if (recv(client, request, sizeof(request), MSG_DONTWAIT) > 0)
			send(client, answer, length, MSG_NOSIGNAL);
		close(client);
	}
}
