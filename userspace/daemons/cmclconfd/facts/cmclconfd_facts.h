/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Facts of this node. */
#ifndef CMCLCONFD_FACTS_H
#define CMCLCONFD_FACTS_H

#include "cmclconfd_gather.h"

/* True when cmcld's socket answers. */
bool clconfd_cmcld_runs(const struct clconfd *daemon);

/**
 * clconfd_state - {node, version, cluster, cluster_id, generation,
 * cmcld, staged}; cluster is "" without a configuration
 */
json_t *clconfd_state(const struct clconfd *daemon);

/**
 * clconfd_interfaces - [{name, up, link, mac, addresses:
 * [{address, prefix}]}] of every interface but loopback
 * Return: a new array, or NULL with errno.
 */
json_t *clconfd_interfaces(void);

/* All kinds of facts that "gather" collects, each by itself: one that hangs hides no other. */
extern const struct clconfd_provider clconfd_providers[];

#endif
