/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The part of the status about placement. A member is added only where it is in use. */
#ifndef CMCLD_JSON_PLACEMENT_H
#define CMCLD_JSON_PLACEMENT_H

#include <base/jsontext.h>

#include "cmcld_snapshot.h"

/* "running", "failed", "halt_aborted" ... */
const char *cmcld_json_package_state(const struct pkg_status *status);

/* Adds priority, dependencies, weights, instances and what it waits for. Return: @out. */
json_t *cmcld_json_package_placement(json_t *out, const struct cmcld_snapshot *snapshot, u16 index);

/* Adds site and capacities. Return: @out. */
json_t *cmcld_json_node_placement(json_t *out, const struct cmcld_snapshot *snapshot, u16 index);

#endif
