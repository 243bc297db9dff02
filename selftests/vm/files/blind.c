// SPDX-License-Identifier: GPL-2.0-or-later
/* A preloaded library for silences.py: its process finds no TCP socket, and so destroys none. */
#define _GNU_SOURCE
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <linux/inet_diag.h>
#include <linux/netlink.h>

ssize_t sendto(int fd, const void *data, size_t size, int flags, __CONST_SOCKADDR_ARG to,
	       socklen_t to_size)
{
	const struct nlmsghdr *request = data;
	socklen_t length = sizeof(int);
	int domain = 0, protocol = 0;

	getsockopt(fd, SOL_SOCKET, SO_DOMAIN, &domain, &length);
	getsockopt(fd, SOL_SOCKET, SO_PROTOCOL, &protocol, &length);
	if (domain == AF_NETLINK && protocol == NETLINK_SOCK_DIAG &&
	    request->nlmsg_type == TCPDIAG_GETSOCK)
		((struct inet_diag_req *)NLMSG_DATA(request))->idiag_states = 0;
	return syscall(SYS_sendto, fd, data, size, flags, to.__sockaddr__, to_size);
}
