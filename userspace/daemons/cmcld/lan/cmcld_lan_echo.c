// SPDX-License-Identifier: GPL-2.0-or-later
/* Any reply from a target proves both directions, whoever on this node has asked for it. */
#include "cmcld_lan_echo.h"

#include <netinet/icmp6.h>
#include <netinet/ip_icmp.h>
#include <sys/socket.h>
#include <unistd.h>

/* Of linux/icmp.h, which cannot be included beside the C library's headers. */
#define ICMP_FILTER	1

union peer {
	struct sockaddr any;
	struct sockaddr_in four;
	struct sockaddr_in6 six;
};

static int only_replies(int fd, u8 family)
{
	u32 blocked = ~(1U << ICMP_ECHOREPLY);
	struct icmp6_filter filter;

	if (family == 4)
		return setsockopt(fd, SOL_RAW, ICMP_FILTER, &blocked, sizeof(blocked));
	ICMP6_FILTER_SETBLOCKALL(&filter);
	ICMP6_FILTER_SETPASS(ICMP6_ECHO_REPLY, &filter);
	return setsockopt(fd, IPPROTO_ICMPV6, ICMP6_FILTER, &filter, sizeof(filter));
}

int cmcld_lan_echo_open(u8 family, u32 link)
{
	int fd = socket(family == 4 ? AF_INET : AF_INET6, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK,
			family == 4 ? (int)IPPROTO_ICMP : (int)IPPROTO_ICMPV6), err;

	if (fd < 0)
		return -errno;
	if (!only_replies(fd, family) &&
	    !setsockopt(fd, SOL_SOCKET, SO_BINDTOIFINDEX, &link, sizeof(link)))
		return fd;
	err = -errno;
	close(fd);
	return err;
}

void cmcld_lan_echo_send(int fd, const struct conf_address *to)
{
	/* Type, code, checksum (the kernel's task for IPv6), identifier 1, sequence 0. */
	static const u8 four[8] = { ICMP_ECHO, 0, 0xf7, 0xfe, 0, 1 };
	static const u8 six[8] = { ICMP6_ECHO_REQUEST, 0, 0, 0, 0, 1 };
	union peer peer = { .six.sin6_family = to->family == 4 ? AF_INET : AF_INET6 };

	if (to->family == 4)
		memcpy(&peer.four.sin_addr, to->byte, 4);
	else
		memcpy(&peer.six.sin6_addr, to->byte, 16);
	sendto(fd, to->family == 4 ? four : six, sizeof(four), 0, &peer.any, sizeof(peer));
}

bool cmcld_lan_echo_read(int fd, struct conf_address *from)
{
	union peer peer = { 0 };
	socklen_t size = sizeof(peer);
	u8 first;

	if (recvfrom(fd, &first, 1, 0, &peer.any, &size) < 0)
		return false;
	*from = (struct conf_address){ .family = peer.any.sa_family == AF_INET ? 4 : 6 };
	if (from->family == 4)
		memcpy(from->byte, &peer.four.sin_addr, 4);
	else
		memcpy(from->byte, &peer.six.sin6_addr, 16);
	return true;
}
