/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A prepared change whose coordinator went silent (membership.rst, rule 28). */
#ifndef CMCLCONFD_RESOLVE_H
#define CMCLCONFD_RESOLVE_H

#include "cmclconfd.h"

/* Look every two seconds, the first time at once. */
int clconfd_resolve_start(struct clconfd *daemon);

/* Ask now, if something is staged and nobody is asked yet. */
void clconfd_resolve_now(struct clconfd *daemon);

/* "outcome" {id, sha256} -> {state: committed, active, staged or none, cluster_id, generation} */
void clconfd_resolve_outcome(struct ipc_request *request, json_t *args, void *arg);
/* "deputy" {id, place}: note in the staged file that the node with this index acts as leader. */
void clconfd_resolve_deputy(struct ipc_request *request, json_t *args, void *arg);

#endif
