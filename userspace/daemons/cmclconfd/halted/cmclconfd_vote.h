/* SPDX-License-Identifier: GPL-2.0-or-later */
/* This node's member disk, for a handover (membership.rst, rule 9). */
#ifndef CMCLCONFD_VOTE_H
#define CMCLCONFD_VOTE_H

#include "cmclconfd.h"

/*
 * "member-get" {} -> {cmcld, data, generation, detached?}: whether cmcld runs; the record in hex,
 * "": none; the installed generation; a package that is detached on this node.
 */
void clconfd_vote_get(struct ipc_request *request, json_t *args, void *arg);

/* "member-put" {was, data}: replace the record. EBUSY: cmcld runs; ESTALE: it is not @was. */
void clconfd_vote_put(struct ipc_request *request, json_t *args, void *arg);

/*
 * The first epoch of the era of this node's last view; 0: there was no override. A new generation
 * lies above it, because the nodes that were off may have used the numbers below.
 */
u64 clconfd_vote_era(const struct clconfd *daemon, const struct conf *conf);

/* "era" {} -> {epoch}: that number. */
void clconfd_vote_era_get(struct ipc_request *request, json_t *args, void *arg);

#endif
