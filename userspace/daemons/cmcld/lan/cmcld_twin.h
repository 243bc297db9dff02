/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The thread that looks for another machine with this node's identity, and keeps this node's
 * IPv4 addresses in the neighbours' ARP caches while there is one (membership.rst, rule 18).
 */
#ifndef CMCLD_TWIN_H
#define CMCLD_TWIN_H

#include <base/base_key.h>
#include <ip/neighbour.h>

/* News comes once a second while the other machine is there; after so long it is gone. */
#define CMCLD_TWIN_GONE_NS	(4 * BASE_NS_PER_S)

struct cmcld_publisher;
struct cmcld_twin;

/* @key: derived; the first one signs, both are accepted. */
struct cmcld_twin_plan {
	u64 cluster;
	u64 interval_ns;
	struct conf_node self;
	u8 key[2][BASE_KEY_SIZE];
};

/* @yields: a cmcld runs as this node on the machine with @mac, and this one must give way. */
struct cmcld_twin_news {
	u8 mac[NEIGHBOUR_MAC];
	bool yields;
};

/**
 * cmcld_twin_start - ask whether this node runs already, which takes 0.3 s; start the thread
 * Return: 0; -ENOTUNIQ: it does, as @found says; -errno.
 */
int cmcld_twin_start(const struct cmcld_twin_plan *plan, struct cmcld_publisher *publisher,
		     int priority, struct cmcld_twin **out, struct cmcld_twin_news *found);
void cmcld_twin_stop(struct cmcld_twin *twin);

/* None of these blocks.  Return: false: the thread is behind; there is no news. */
bool cmcld_twin_plan(struct cmcld_twin *twin, const struct cmcld_twin_plan *plan);
bool cmcld_twin_news(struct cmcld_twin *twin, struct cmcld_twin_news *news);
/* Readable when there may be news. */
int cmcld_twin_fd(const struct cmcld_twin *twin);

#endif
