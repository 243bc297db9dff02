/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A change of the cluster's key (membership.rst, rule 15). */
#ifndef CMCLCONFD_KEY_H
#define CMCLCONFD_KEY_H

#include "cmclconfd.h"

/*
 * "key" {step: look, draw, add, use or drop, generation, key} -> {changing, cmcld, key?, id?}: one
 * step on this node's files. Each step may be repeated.
 */
void clconfd_key(struct ipc_request *request, json_t *args, void *arg);

/* Operation "change-key": all steps on all nodes, or the rest of an interrupted change. */
void clconfd_rekey(struct ipc_request *request, json_t *args, void *arg);

/* Add a warning to @faults while this node has two keys. */
void clconfd_key_warn(const struct clconfd *daemon, json_t *faults);

#endif
