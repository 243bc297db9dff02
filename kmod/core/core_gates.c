// SPDX-License-Identifier: GPL-2.0
#include "core_gates.h"

enum {
	TYPE_LENGTH_MAX = 1500,		/* IEEE 802.3 has the length in place of a type */
	TYPE_IPV4 = 0x0800,
	TYPE_ARP = 0x0806,
	TYPE_VLAN = 0x8100,
	TYPE_IPV6 = 0x86dd,
	TYPE_LACP = 0x8809,
	TYPE_EAPOL = 0x888e,
	TYPE_OUTER_VLAN = 0x88a8,
	TYPE_DUPLICATE = 0x88b6,	/* membership.rst, rule 18 */
	TYPE_LLDP = 0x88cc,
};

enum { NEXT_HOP_BY_HOP = 0, NEXT_TCP = 6, NEXT_UDP = 17, NEXT_ICMPV6 = 58 };
enum { DHCP_SERVER = 67, DHCP_CLIENT = 68, DHCP6_CLIENT = 546, DHCP6_SERVER = 547 };
enum { MLD_REPORT = 131, ND_ROUTER = 133, ND_SOLICIT = 135, ND_ADVERT = 136, MLD2_REPORT = 143 };

#define LLC_SPANNING_TREE	0x4242
#define ARP_REQUEST		1

static u16 word(const u8 *at)
{
	return at[0] << 8 | at[1];
}

bool core_gate_is_own(const struct core_gate_rules *rules, const u8 *address, u8 size)
{
	unsigned int i;

	for (i = 0; i < rules->address_count; i++)
		if (rules->address[i].size == size &&
		    !memcmp(rules->address[i].bytes, address, size))
			return true;
	return false;
}

static bool is_udp(u8 next, const u8 *ports, u16 from, u16 to)
{
	return next == NEXT_UDP && word(ports) == from && word(ports + 2) == to;
}

static bool is_cluster(const struct core_gate_rules *rules, u8 next, const u8 *ports)
{
	unsigned int i;

	if (next == NEXT_TCP && rules->server_port && word(ports + 2) == rules->server_port)
		return true;
	for (i = 0; next == NEXT_TCP && i < rules->port_count; i++)
		if (word(ports) == rules->port[i] || word(ports + 2) == rules->port[i])
			return true;
	return is_udp(next, ports, rules->heartbeat_port, rules->heartbeat_port);
}

static bool ipv4_passes(const struct core_gate_rules *rules, const u8 *ip, size_t size)
{
	size_t length;
	bool dhcp;

	if (size < 20)
		return false;
	length = (ip[0] & 0xf) * 4;
	/* A later fragment has no ports. */
	if (length < 20 || size < length + 4 || word(ip + 6) & 0x1fff)
		return false;
	dhcp = is_udp(ip[9], ip + length, DHCP_CLIENT, DHCP_SERVER);
	if (!word(ip + 12) && !word(ip + 14))
		return dhcp;
	return core_gate_is_own(rules, ip + 12, 4) &&
	       (dhcp || is_cluster(rules, ip[9], ip + length));
}

/* A switch that has restarted needs the MLD reports to forward neighbour solicitations. */
static bool icmpv6_passes(const struct core_gate_rules *rules, const u8 *icmp, size_t size)
{
	if (icmp[0] == ND_ADVERT)
		return size >= 24 && core_gate_is_own(rules, icmp + 8, 16);
	return icmp[0] == ND_SOLICIT || icmp[0] == ND_ROUTER || icmp[0] == MLD_REPORT ||
	       icmp[0] == MLD2_REPORT;
}

static bool ipv6_passes(const struct core_gate_rules *rules, const u8 *ip, size_t size)
{
	size_t length = 40;
	u8 next;

	if (size < length + 4 || !core_gate_is_own(rules, ip + 8, 16))
		return false;
	next = ip[6];
	if (next == NEXT_HOP_BY_HOP) {
		next = ip[length];
		length += (ip[length + 1] + 1) * 8;
	}
	if (size < length + 4)
		return false;
	if (next == NEXT_ICMPV6)
		return icmpv6_passes(rules, ip + length, size - length);
	return is_udp(next, ip + length, DHCP6_CLIENT, DHCP6_SERVER) ||
	       is_cluster(rules, next, ip + length);
}

/* Return: the offset that follows the VLAN tags and the type; 0 if the frame is too short. */
static size_t payload_find(const u8 *frame, size_t size)
{
	size_t at = 10;
	u16 type;

	do {
		at += 4;
		if (size < at + 2)
			return 0;
		type = word(frame + at - 2);
	} while (type == TYPE_VLAN || type == TYPE_OUTER_VLAN);
	return at;
}

bool core_gate_passes(const struct core_gate_rules *rules, const u8 *frame, size_t size)
{
	size_t at = payload_find(frame, size);
	u16 type;

	if (!at)
		return false;
	type = word(frame + at - 2);
	switch (type) {
	case TYPE_IPV4:
		return ipv4_passes(rules, frame + at, size - at);
	case TYPE_IPV6:
		return ipv6_passes(rules, frame + at, size - at);
	case TYPE_ARP:
		return size - at >= 28 && core_gate_is_own(rules, frame + at + 14, 4);
	case TYPE_LACP:
	case TYPE_EAPOL:
	case TYPE_LLDP:
	case TYPE_DUPLICATE:
		return true;
	default:
		return type <= TYPE_LENGTH_MAX && word(frame + at) == LLC_SPANNING_TREE;
	}
}

bool core_gate_query_find(const u8 *frame, size_t size, struct core_gate_query *query)
{
	size_t at = payload_find(frame, size);
	u16 type = at ? word(frame + at - 2) : 0;

	if (type == TYPE_ARP && size - at >= 28 && word(frame + at + 6) == ARP_REQUEST)
		*query = (struct core_gate_query){ 4, at + 14, at + 24 };
	else if (type == TYPE_IPV6 && size - at >= 64 && frame[at + 6] == NEXT_ICMPV6 &&
		 frame[at + 40] == ND_SOLICIT)
		*query = (struct core_gate_query){ 16, at + 8, at + 48 };
	else
		return false;
	return memcmp(frame + query->sender, frame + query->target, query->size) != 0;
}

/* RFC 1624, equation 3. */
static void checksum_correct(u8 *checksum, const u8 *before, const u8 *after, u8 size)
{
	u32 sum = word(checksum) ^ 0xffff;
	unsigned int i;

	for (i = 0; i < size; i += 2)
		sum += (word(before + i) ^ 0xffff) + word(after + i);
	while (sum >> 16)
		sum = (sum & 0xffff) + (sum >> 16);
	checksum[0] = (sum >> 8) ^ 0xff;
	checksum[1] = (sum & 0xff) ^ 0xff;
}

void core_gate_query_sign(u8 *frame, const struct core_gate_query *query, const u8 *address)
{
	if (query->size == 16)
		checksum_correct(frame + query->target - 6, frame + query->sender, address, 16);
	memcpy(frame + query->sender, address, query->size);
}
