// SPDX-License-Identifier: GPL-2.0-or-later
#include "path_mtu.h"

#include <netinet/icmp6.h>
#include <netinet/ip6.h>
#include <netinet/ip_icmp.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include <base/base.h>

#define TRIES		6
#define WAIT_NS		(500 * BASE_NS_PER_MS)
#define IDENTIFIER	0x7463
#define IP_HEADER_MAX	60

/* The sequence numbers of the echoes, and bits of a set of them. */
enum { SMALL = 1, LARGE = 2 };

/* A connected raw socket receives only from that address. */
static int echo_open(const struct conf_address *to)
{
	struct sockaddr_in four = { .sin_family = AF_INET };
	struct sockaddr_in6 six = { .sin6_family = AF_INET6 };
	int type = SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK;
	int fd = to->family == 4 ? socket(AF_INET, type, IPPROTO_ICMP) :
				   socket(AF_INET6, type, IPPROTO_ICMPV6);

	memcpy(&four.sin_addr, to->byte, sizeof(four.sin_addr));
	memcpy(&six.sin6_addr, to->byte, sizeof(six.sin6_addr));
	if (fd < 0 || !(to->family == 4 ? connect(fd, (struct sockaddr *)&four, sizeof(four)) :
					  connect(fd, (struct sockaddr *)&six, sizeof(six))))
		return fd;
	close(fd);
	return -1;
}

/* An echo of IPv6 has the same layout, and the kernel computes its checksum. */
static bool echo_send(int fd, bool four, u16 sequence, size_t size)
{
	struct icmphdr *echo = calloc(1, size);
	bool sent;

	if (!echo)
		return false;
	echo->type = four ? ICMP_ECHO : ICMP6_ECHO_REQUEST;
	echo->un.echo.id = htons(IDENTIFIER);
	echo->un.echo.sequence = htons(sequence);
	if (four)
		echo->checksum = htons((u16)~((ICMP_ECHO << 8) + IDENTIFIER + sequence));
	/* A virtual link tells the sender that its other end has dropped the packet. */
	sent = send(fd, echo, size, 0) >= 0 || errno == ENOBUFS;
	free(echo);
	return sent;
}

/* Return: the echo that the next packet answers, or 0.  IPv4 delivers its own header, too. */
static int answer_read(int fd, bool four)
{
	struct icmphdr echo;
	u8 bytes[IP_HEADER_MAX + sizeof(echo)] = { 0 };

	if (recv(fd, bytes, sizeof(bytes), 0) < 0)
		return 0;
	memcpy(&echo, bytes + (four ? 4 * (bytes[0] & 15) : 0), sizeof(echo));
	if (echo.type != (four ? ICMP_ECHOREPLY : ICMP6_ECHO_REPLY) ||
	    echo.un.echo.id != htons(IDENTIFIER))
		return 0;
	return ntohs(echo.un.echo.sequence);
}

/* Return: the echoes that were answered until @last was, or until the time is over. */
static int answers_await(int fd, bool four, int last)
{
	u64 now_ns = base_clock_ns(), end_ns = now_ns + WAIT_NS;
	struct pollfd wait = { .fd = fd, .events = POLLIN };
	int answers = 0;

	for (; now_ns < end_ns && !(answers & last); now_ns = base_clock_ns())
		if (poll(&wait, 1, (int)((end_ns - now_ns) / BASE_NS_PER_MS) + 1) > 0)
			answers |= answer_read(fd, four);
	return answers;
}

bool path_echoes(const struct conf_address *to)
{
	bool four = to->family == 4, answered;
	int fd = echo_open(to);

	if (fd < 0)
		return false;
	answered = echo_send(fd, four, SMALL, sizeof(struct icmphdr)) &&
		   answers_await(fd, four, SMALL);
	close(fd);
	return answered;
}

/* The large one goes first, so that a limit on the rate of echoes drops the small one. */
static bool only_small_passes(int fd, bool four, size_t mtu)
{
	size_t header = four ? sizeof(struct iphdr) : sizeof(struct ip6_hdr);

	if (!echo_send(fd, four, LARGE, mtu - header) ||
	    !echo_send(fd, four, SMALL, sizeof(struct icmphdr)))
		return false;
	return answers_await(fd, four, LARGE) == SMALL;
}

/* If a router reports a smaller MTU, the kernel fragments the next echo, and that is answered. */
int path_mtu_lost(const struct conf_address *to)
{
	bool four = to->family == 4;
	int fd = echo_open(to), mtu = 0;
	socklen_t size = sizeof(mtu);

	if (fd < 0)
		return 0;
	getsockopt(fd, four ? IPPROTO_IP : IPPROTO_IPV6, four ? IP_MTU : IPV6_MTU, &mtu, &size);
	for (int i = 0; i < TRIES && mtu; i++)
		if (!only_small_passes(fd, four, (size_t)mtu))
			mtu = 0;
	close(fd);
	return mtu;
}
