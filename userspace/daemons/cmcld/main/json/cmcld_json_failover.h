/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether the packages can fail over (pkg/pkg_failover.h), for the status.  Main thread only. */
#ifndef CMCLD_JSON_FAILOVER_H
#define CMCLD_JSON_FAILOVER_H

#include <base/base_json.h>

#include "cmcld_snapshot.h"

/* Adds the answers to @packages, the list of all.  Without memory it adds none. */
void cmcld_json_failover(json_t *packages, const struct cmcld_snapshot *snapshot);

#endif
