/* SPDX-License-Identifier: GPL-2.0 */
/* What may pass the shut gates, and what keeps them from shutting (gates.rst). */
#ifndef TOCSIN_CORE_GATES_H
#define TOCSIN_CORE_GATES_H

#include "core_env.h"

#define CORE_GATE_ADDRESSES_MAX	64
#define CORE_GATE_PORTS_MAX	8
#define CORE_GATE_DISKS_MAX	128
/* Of a disk or an interface, with the end. */
#define CORE_GATE_NAME_SIZE	32
/* So much of a frame decides. */
#define CORE_GATE_HEADER_SIZE	128

/* The numbers are netlink's. */
enum core_obstacle {
	CORE_OBSTACLE_NONE,
	CORE_OBSTACLE_KERNEL,
	CORE_OBSTACLE_MEMORY,
	CORE_OBSTACLE_LINK_TYPE,
	CORE_OBSTACLE_XDP,
	CORE_OBSTACLE_TC,
	CORE_OBSTACLE_NETWORK_DISK,
	/* Only while the gates close. */
	CORE_OBSTACLE_CPUS,
	CORE_OBSTACLE_QDISC,
	CORE_OBSTACLE_RING,
	CORE_OBSTACLE_REQUESTS,
	/* Lasting, like the first ones. */
	CORE_OBSTACLE_DEAD_LINK,
	CORE_OBSTACLE_UNTRIED,
	CORE_OBSTACLE_RDMA_USED,
	CORE_OBSTACLE_RDMA_DRIVER,
};

struct core_gate_address {
	u8 size;			/* 4 or 16 */
	u8 bytes[16];
};

/**
 * struct core_gate_rules - the cluster's own traffic
 * @address_count: entries in use
 * @port_count: the same
 * @heartbeat_port: UDP
 * @server_port: TCP, or 0. Only as a destination: as a source, any connection may draw it.
 * @port: TCP, at either end
 * @address: the node's stationary addresses; never those of a package
 */
struct core_gate_rules {
	u16 address_count;
	u16 port_count;
	u16 heartbeat_port;
	u16 server_port;
	u16 port[CORE_GATE_PORTS_MAX];
	struct core_gate_address address[CORE_GATE_ADDRESSES_MAX];
};

/* May the Ethernet frame that begins with these bytes leave an isolated node? */
bool core_gate_passes(const struct core_gate_rules *rules, const u8 *frame, size_t size);

bool core_gate_is_own(const struct core_gate_rules *rules, const u8 *address, u8 size);

/**
 * struct core_gate_query - an ARP request or a neighbour solicitation
 * @size: of its addresses, 4 or 16
 * @sender: the offset of the asking address in the frame
 * @target: that of the address which is sought
 */
struct core_gate_query {
	u8 size;
	size_t sender;
	size_t target;
};

/* Return: false for other frames, and for those that announce their sender. */
bool core_gate_query_find(const u8 *frame, size_t size, struct core_gate_query *query);
/* Replaces the sender's address, and corrects the checksum. */
void core_gate_query_sign(u8 *frame, const struct core_gate_query *query, const u8 *address);

#endif
