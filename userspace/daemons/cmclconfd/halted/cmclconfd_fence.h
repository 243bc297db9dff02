/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asks fence devices for commands. cmcld asks them by itself. */
#ifndef CMCLCONFD_FENCE_H
#define CMCLCONFD_FENCE_H

#include "cmclconfd.h"

#include <member/member_handover.h>

/*
 * "fence" {node, action, device, stop_ms} -> {devices: [{agent, state, why, took_ns}], state?}.
 * "status" asks all devices; "off" and "on" the one with the index @device. "measured" saves
 * @stop_ms and lets cmcld use the device; "disproved" ends that, and 0.6's "proved" only undoes
 * "disproved".
 */
void clconfd_fence(struct ipc_request *request, json_t *args, void *arg);

/* Adds what is wrong with the new or changed devices of the next node in @conf to @faults. */
void clconfd_fence_verify(const struct clconfd *daemon, const struct conf *conf, json_t *faults);

/**
 * clconfd_fence_look - ask the devices of nodes that are stated to be off
 * @text: the sign that the returned node is on; without such a node a warning, or ""
 * Return: a node of which a device says that it is on, or NULL.
 */
const struct conf_node *clconfd_fence_look(const struct clconfd *daemon, const struct conf *conf,
					   const struct member_ids *nodes,
					   char text[CLCONFD_TEXT_MAX]);

#endif
