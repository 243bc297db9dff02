/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The TCP connection to a node, and how long a silent node is waited for. From jobs only. */
#ifndef CMCLCONFD_REACH_H
#define CMCLCONFD_REACH_H

#include "cmclconfd_peer.h"

/* TCP repeats a lost SYN after a second. */
#define CLCONFD_ABSENT_NS	(1200 * BASE_NS_PER_MS)

enum clconfd_presence {
	CLCONFD_UNKNOWN,	/* cmcld does not run here, or does not know the node */
	CLCONFD_PRESENT,
	CLCONFD_ABSENT,
};

/* Whether this node's cmcld is in contact with @node. */
enum clconfd_presence clconfd_reach_presence(const struct clconfd *daemon, const char *node);

/**
 * clconfd_reach - connect to the address of @call that answers first
 * @most_ns: the wait for a node that is present; others get less
 * @tried: a bit for each address to leave out; the one that answers is added
 * @which: set to the address that has answered, or that the error is about
 * Return: a non-blocking socket; -ENODATA: there is no address left; or -errno.
 */
int clconfd_reach(const struct clconfd *daemon, const struct clconfd_call *call, u64 most_ns,
		  u32 *tried, unsigned int *which);

#endif
