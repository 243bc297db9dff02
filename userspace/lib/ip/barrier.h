/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A barrier silently drops the traffic between an address of this node and its clients, on all
 * interfaces. network-rules.rst, "The barrier", lists what passes. Needs CAP_NET_ADMIN.
 */
#ifndef TOCSIN_BARRIER_H
#define TOCSIN_BARRIER_H

#include <conf/conf.h>

#define BARRIER_EXEMPT_MAX	512

/* Hosts whose traffic passes. */
struct barrier_exempt {
	u16 count;
	struct conf_address host[BARRIER_EXEMPT_MAX];
};

/* Return: a socket, or -errno. Its barriers last until its last descriptor is closed. */
int barrier_open(void);

bool barrier_exists(int fd, const struct conf_address *address);
/* All: 0 or -errno. */
int barrier_add(int fd, const struct conf_address *address, const struct barrier_exempt *exempt);
int barrier_remove(int fd, const struct conf_address *address);

/**
 * barrier_sort_connections - treat the TCP connections that are older than the barrier
 * @abort_clients: reset the connections that the barrier blocks
 * The connections that this node has opened from @address pass from now on.
 */
int barrier_sort_connections(int fd, const struct conf_address *address,
			     const struct barrier_exempt *exempt, bool abort_clients);

#endif
