// SPDX-License-Identifier: GPL-2.0-or-later
/* IPv4: ARP on a packet socket, which gets and gives the packet behind the Ethernet header. */
#include "neighbour_link.h"

#include <arpa/inet.h>
#include <linux/filter.h>
#include <net/ethernet.h>
#include <net/if_arp.h>
#include <netinet/if_ether.h>
#include <netpacket/packet.h>
#include <stddef.h>
#include <sys/socket.h>
#include <unistd.h>

static int packet_send(int fd, u32 link, const struct ether_arp *packet)
{
	struct sockaddr_ll to = { .sll_family = AF_PACKET, .sll_protocol = htons(ETHERTYPE_ARP),
				  .sll_ifindex = (int)link, .sll_halen = ETH_ALEN };

	memset(to.sll_addr, 0xff, ETH_ALEN);
	return sendto(fd, packet, sizeof(*packet), 0, (struct sockaddr *)&to, sizeof(to)) < 0 ?
	       -errno : 0;
}

static struct ether_arp packet_make(u16 op, const u8 *mac, const u8 *target)
{
	struct ether_arp packet = { .ea_hdr = {
		.ar_hrd = htons(ARPHRD_ETHER), .ar_pro = htons(ETHERTYPE_IP),
		.ar_hln = ETH_ALEN, .ar_pln = 4, .ar_op = htons(op) } };

	memcpy(packet.arp_sha, mac, ETH_ALEN);
	memcpy(packet.arp_tpa, target, 4);
	return packet;
}

/*
 * As request and as reply, since there are receivers that heed only one (RFC 5227).
 * Linux takes a reply for gratuitous only if it names the sender's hardware address
 * as the target's, too.
 */
int neighbour_arp_announce(int fd, u32 link, const struct conf_address *address)
{
	static const u16 ops[] = { ARPOP_REQUEST, ARPOP_REPLY };
	u8 mac[ETH_ALEN];
	int err = neighbour_link_mac(fd, link, mac);

	for (u32 i = 0; !err && i < 2; i++) {
		struct ether_arp packet = packet_make(ops[i], mac, address->byte);

		memcpy(packet.arp_spa, address->byte, 4);
		if (ops[i] == ARPOP_REPLY)
			memcpy(packet.arp_tha, mac, ETH_ALEN);
		err = packet_send(fd, link, &packet);
	}
	return err;
}

/* Without a sender's address it is a probe of RFC 5227. */
int neighbour_arp_ask(int fd, u32 link, const struct conf_address *own,
		      const struct conf_address *address)
{
	struct ether_arp packet;
	u8 mac[ETH_ALEN];
	int err = neighbour_link_mac(fd, link, mac);

	if (err)
		return err;
	packet = packet_make(ARPOP_REQUEST, mac, address->byte);
	if (own)
		memcpy(packet.arp_spa, own->byte, 4);
	return packet_send(fd, link, &packet);
}

int neighbour_arp_open(void)
{
	int fd = socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK,
			htons(ETHERTYPE_ARP));

	return fd < 0 ? -errno : fd;
}

int neighbour_filter(int fd, const struct conf_address *address, u32 count)
{
	struct sock_filter code[2 * NEIGHBOUR_FILTER_MAX + 2];
	struct sock_fprog program = { .filter = code };
	int none = 0;
	u32 spa;

	if (count > NEIGHBOUR_FILTER_MAX) {
		if (setsockopt(fd, SOL_SOCKET, SO_DETACH_FILTER, &none, sizeof(none)) &&
		    errno != ENOENT)
			return -errno;
		return 0;
	}
	code[program.len++] = (struct sock_filter)
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct ether_arp, arp_spa));
	for (u32 i = 0; i < count; i++) {
		if (address[i].family != 4)
			continue;
		memcpy(&spa, address[i].byte, 4);
		code[program.len++] = (struct sock_filter)
			BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ntohl(spa), 0, 1);
		code[program.len++] = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, UINT32_MAX);
	}
	code[program.len++] = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, 0);
	return setsockopt(fd, SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof(program)) ?
	       -errno : 0;
}

bool neighbour_arp_parse(const void *data, size_t size, struct neighbour_claim *claim)
{
	struct ether_arp packet;

	if (size < sizeof(packet))
		return false;
	memcpy(&packet, data, sizeof(packet));
	if (packet.arp_hrd != htons(ARPHRD_ETHER) ||
	    packet.arp_pro != htons(ETHERTYPE_IP) || packet.arp_hln != ETH_ALEN ||
	    packet.arp_pln != 4)
		return false;
	claim->address.family = 4;
	memcpy(claim->address.byte, packet.arp_spa, 4);
	memcpy(claim->mac, packet.arp_sha, ETH_ALEN);
	claim->answer = packet.arp_op == htons(ARPOP_REPLY) &&
			memcmp(packet.arp_spa, packet.arp_tpa, 4);
	/* A probe claims nothing. */
	return memcmp(packet.arp_spa, "\0\0\0\0", 4) != 0;
}

int neighbour_arp_read(int fd, struct neighbour_claim *claim)
{
	struct sockaddr_ll from = { 0 };
	socklen_t size = sizeof(from);
	u8 packet[64];
	ssize_t length = recvfrom(fd, packet, sizeof(packet), 0, (struct sockaddr *)&from, &size);

	if (length < 0)
		return -errno;
	claim->link = (u32)from.sll_ifindex;
	if (!neighbour_arp_parse(packet, (size_t)length, claim))
		return 0;
	claim->answer &= from.sll_pkttype != PACKET_OTHERHOST;
	return 1;
}
