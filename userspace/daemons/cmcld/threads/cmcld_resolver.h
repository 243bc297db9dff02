/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The quorum server's names to addresses: asked by a thread that may wait for a name
 * server, again and again until one answers, and later while the quorum server is down,
 * for it may have moved.
 */
#ifndef CMCLD_RESOLVER_H
#define CMCLD_RESOLVER_H

#include <net/net_qs.h>

#define CMCLD_RESOLVER_NAMES	2

struct cmcld_resolver;

/**
 * struct cmcld_resolver_config - copied, names included
 * @name: names, or addresses, of one server; NULL or "": none
 * @pause_ns: between two lookups [10 s]
 * @lookup: into at most @max addresses; returns how many, or -errno with @why [the system's]
 */
struct cmcld_resolver_config {
	const char *name[CMCLD_RESOLVER_NAMES];
	u16 port;
	u64 pause_ns;
	int (*lookup)(const char *name, u16 port, struct net_address *out, unsigned int max,
		      const char **why);
};

/* Return: 0, -ENOMEM or -errno of the thread. */
int cmcld_resolver_create(const struct cmcld_resolver_config *config,
			  struct cmcld_resolver **resolver);
/* Does not wait for a lookup. */
void cmcld_resolver_destroy(struct cmcld_resolver *resolver);

/* Readable when there is an answer to take. */
int cmcld_resolver_fd(const struct cmcld_resolver *resolver);
/* The newest answer. Return: number of addresses, 0: none that was not taken yet. */
unsigned int cmcld_resolver_take(struct cmcld_resolver *resolver,
				 struct net_address out[NET_QS_ADDRESSES_MAX]);

/* The quorum server answers, or does so no more. */
void cmcld_resolver_up(struct cmcld_resolver *resolver, bool up);

#endif
