/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A barrier silently drops the traffic between an address of this node and its clients, on all
 * interfaces. Needs CAP_NET_ADMIN.
 *
 * These pass: traffic within the node, but for barrier_parties; TCP connections that the node opens
 * from the address, and its UDP with the answers; packets that end a connection and carry no data;
 * ARP, and ICMP but echo requests; for a primary, the nodes' own addresses, through which the
 * replicas get their data. A container with its own network can still send.
 */
#ifndef TOCSIN_BARRIER_H
#define TOCSIN_BARRIER_H

#include <conf/conf.h>

#define BARRIER_LIST_MAX	512
#define BARRIER_CGROUP_LEVELS	4

/**
 * struct barrier_parties - exceptions to the rule that other hosts wait, and this node passes
 * @host: these pass
 * @cgroup: the TCP connections of these wait; ids, down to BARRIER_CGROUP_LEVELS below the root
 */
struct barrier_parties {
	u16 host_count, cgroup_count;
	struct conf_address host[BARRIER_LIST_MAX];
	u64 cgroup[BARRIER_LIST_MAX];
};

/* Return: a socket, or -errno. Its barriers last until its last descriptor is closed. */
int barrier_open(void);

bool barrier_exists(int fd, const struct conf_address *address);
/* All: 0 or -errno. */
int barrier_add(int fd, const struct conf_address *address, const struct barrier_parties *parties);
/* A step of its own after barrier_add(), because it needs more of the kernel. */
int barrier_add_cgroups(int fd, const struct conf_address *address,
			const struct barrier_parties *parties);
int barrier_remove(int fd, const struct conf_address *address);

/**
 * barrier_sort_connections - treat the TCP connections that are older than the barrier
 * @abort_clients: reset the connections that the barrier blocks
 * The connections that this node has opened from @address pass from now on, and those of the
 * cgroups in @parties wait.
 */
int barrier_sort_connections(int fd, const struct conf_address *address,
			     const struct barrier_parties *parties, bool abort_clients);

#endif
