/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cmruncl --powered-off (membership.rst, Nodes that are off). */
#ifndef CMCLCONFD_OVERRIDE_H
#define CMCLCONFD_OVERRIDE_H

#include "cmclconfd.h"

/**
 * clconfd_override - "powered-off" {nodes, powered_off} -> {notes}: let @nodes form a cluster
 * It restarts the cmclds of @nodes, unless a cluster runs. @notes: what could not be checked.
 */
void clconfd_override(struct ipc_request *request, json_t *args, void *arg);

/* "drop-staged" {}: give up an unfinished change, whose outcome only the lost nodes know. */
void clconfd_override_drop(struct ipc_request *request, json_t *args, void *arg);

#endif
