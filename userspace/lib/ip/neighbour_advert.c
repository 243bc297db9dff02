// SPDX-License-Identifier: GPL-2.0-or-later
/* IPv6: neighbour solicitation and advertisement on a raw ICMPv6 socket. */
#include "neighbour_link.h"

#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#define HOPS	255		/* anything less came from beyond the link */

/* Both messages: head, target, one option with the sender's hardware address. */
struct packet {
	struct icmp6_hdr head;
	u8 target[16];
	u8 option, option_length;	/* in units of 8 bytes */
	u8 mac[NEIGHBOUR_MAC];
};

static_assert(sizeof(struct packet) == 32, "as on the wire");

/* The kernel fills in the checksum, and the source unless @from names it. */
static int packet_send(u32 link, struct packet *packet, const u8 *to_bytes, const u8 *from_bytes)
{
	struct sockaddr_in6 from = { .sin6_family = AF_INET6, .sin6_scope_id = link };
	struct sockaddr_in6 to = { .sin6_family = AF_INET6, .sin6_scope_id = link };
	int fd = socket(AF_INET6, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, IPPROTO_ICMPV6);
	int hops = HOPS, loop = 0, err;

	if (fd < 0)
		return -errno;
	memcpy(&to.sin6_addr, to_bytes, 16);
	err = neighbour_link_mac(fd, link, packet->mac);
	if (!err && from_bytes) {
		memcpy(&from.sin6_addr, from_bytes, 16);
		if (bind(fd, (struct sockaddr *)&from, sizeof(from)))
			err = -errno;
	}
	if (!err && (setsockopt(fd, IPPROTO_IPV6, IPV6_MULTICAST_HOPS, &hops, sizeof(hops)) ||
		     setsockopt(fd, IPPROTO_IPV6, IPV6_MULTICAST_LOOP, &loop, sizeof(loop)) ||
		     sendto(fd, packet, sizeof(*packet), 0, (struct sockaddr *)&to,
			    sizeof(to)) < 0))
		err = -errno;
	close(fd);
	return err;
}

/* Unsolicited, to all nodes, with the override flag (RFC 4861, 7.2.6). */
int neighbour_advert_announce(u32 link, const struct conf_address *address)
{
	static const u8 all_nodes[16] = { 0xff, 0x02, [15] = 1 };
	struct packet packet = { .head.icmp6_type = ND_NEIGHBOR_ADVERT,
				 .option = ND_OPT_TARGET_LINKADDR, .option_length = 1 };

	packet.head.icmp6_data32[0] = ND_NA_FLAG_OVERRIDE;
	memcpy(packet.target, address->byte, 16);
	return packet_send(link, &packet, all_nodes, address->byte);
}

/* To the multicast group that each holder of the address is in (RFC 4291, 2.7.1). */
int neighbour_advert_ask(u32 link, const struct conf_address *address)
{
	u8 group[16] = { 0xff, 0x02, [11] = 1, [12] = 0xff };
	struct packet packet = { .head.icmp6_type = ND_NEIGHBOR_SOLICIT,
				 .option = ND_OPT_SOURCE_LINKADDR, .option_length = 1 };

	memcpy(group + 13, address->byte + 13, 3);
	memcpy(packet.target, address->byte, 16);
	return packet_send(link, &packet, group, NULL);
}

int neighbour_advert_open(void)
{
	int fd = socket(AF_INET6, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, IPPROTO_ICMPV6);
	struct icmp6_filter filter;
	int yes = 1, err;

	if (fd < 0)
		return -errno;
	ICMP6_FILTER_SETBLOCKALL(&filter);
	ICMP6_FILTER_SETPASS(ND_NEIGHBOR_ADVERT, &filter);
	if (!setsockopt(fd, IPPROTO_ICMPV6, ICMP6_FILTER, &filter, sizeof(filter)) &&
	    !setsockopt(fd, IPPROTO_IPV6, IPV6_RECVPKTINFO, &yes, sizeof(yes)) &&
	    !setsockopt(fd, IPPROTO_IPV6, IPV6_RECVHOPLIMIT, &yes, sizeof(yes)))
		return fd;
	err = -errno;
	close(fd);
	return err;
}

static void ancillary_take(struct msghdr *message, u32 *link, int *hops)
{
	struct cmsghdr *item;
	struct in6_pktinfo info;

	for (item = CMSG_FIRSTHDR(message); item; item = CMSG_NXTHDR(message, item)) {
		if (item->cmsg_level != IPPROTO_IPV6)
			continue;
		if (item->cmsg_type == IPV6_PKTINFO) {
			memcpy(&info, CMSG_DATA(item), sizeof(info));
			*link = info.ipi6_ifindex;
		} else if (item->cmsg_type == IPV6_HOPLIMIT) {
			memcpy(hops, CMSG_DATA(item), sizeof(*hops));
		}
	}
}

/* The hardware address may stand behind other options, or be left out. */
static bool option_find(const u8 *at, size_t left, u8 mac[NEIGHBOUR_MAC])
{
	while (left >= 8 && at[1] && at[1] * 8U <= left) {
		if (at[0] == ND_OPT_TARGET_LINKADDR) {
			memcpy(mac, at + 2, NEIGHBOUR_MAC);
			return true;
		}
		left -= at[1] * 8U;
		at += at[1] * 8U;
	}
	return false;
}

bool neighbour_advert_parse(const void *data, size_t size, struct neighbour_claim *claim)
{
	struct nd_neighbor_advert advert;

	if (size < sizeof(advert))
		return false;
	memcpy(&advert, data, sizeof(advert));
	claim->address.family = 6;
	memcpy(claim->address.byte, &advert.nd_na_target, 16);
	claim->answer = advert.nd_na_flags_reserved & ND_NA_FLAG_SOLICITED;
	return advert.nd_na_type == ND_NEIGHBOR_ADVERT &&
	       option_find((const u8 *)data + sizeof(advert), size - sizeof(advert), claim->mac);
}

int neighbour_advert_read(int fd, struct neighbour_claim *claim)
{
	u8 packet[512];
	u8 control[256] __attribute__((aligned(8)));
	struct iovec piece = { .iov_base = packet, .iov_len = sizeof(packet) };
	struct msghdr message = { .msg_iov = &piece, .msg_iovlen = 1,
				  .msg_control = control, .msg_controllen = sizeof(control) };
	ssize_t length = recvmsg(fd, &message, 0);
	int hops = 0;

	if (length < 0)
		return -errno;
	ancillary_take(&message, &claim->link, &hops);
	return hops == HOPS && neighbour_advert_parse(packet, (size_t)length, claim);
}
