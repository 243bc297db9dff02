/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Generic resources at the local socket: their requests, and their part of the status. */
#ifndef CMCLD_OPS_RESOURCE_H
#define CMCLD_OPS_RESOURCE_H

#include "cmcld_job.h"

/* "setresource" {resource, value: a number, up, down or unknown}; "runmonitor" {resource} */
void cmcld_op_setresource(struct cmcld_job *job, json_t *args);
void cmcld_op_runmonitor(struct cmcld_job *job, json_t *args);

/* Add "generic_resources" to the node or package with this index.  Return: @json. */
json_t *cmcld_resources_of_node(const struct cmcld_snapshot *snapshot, int index, json_t *json);
json_t *cmcld_resources_of_package(const struct cmcld_snapshot *snapshot, int index, json_t *json);

#endif
