/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A node with an older or no configuration fetches the newest (membership.rst, rule 13). */
#ifndef CMCLCONFD_CATCHUP_H
#define CMCLCONFD_CATCHUP_H

#include "cmclconfd.h"

/**
 * clconfd_catchup - "catch-up" {from?, retire?, spread?, epoch?, check?, id?}
 *	-> {generation, removed, from?}
 * from: {name, addresses} of the node to ask; without it all configured nodes are asked
 * id: of the change that follows, and that takes over the connections
 * retire: if the newest generation lacks this node, give up the configuration and the vote
 * spread: if this node has the newest, have the nodes with an older one fetch it
 * epoch: add the epoch of the newest view on the other nodes' disks to the result
 * check: change nothing; add "silent", the nodes that do not answer, and "newer", {node,
 *	generation}, if there is a newer one
 * Result: the generation that is installed now; whether this node was removed; who had the
 * newer generation.
 * Error ESTALE: a newer generation exists, and cannot be installed here.
 */
void clconfd_catchup(struct ipc_request *request, json_t *args, void *arg);

#endif
