/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether the packages can fail over (pkg/pkg_failover.h), for the status.  Main thread only. */
#ifndef CMCLD_JSON_FAILOVER_H
#define CMCLD_JSON_FAILOVER_H

#include <base/base_json.h>

#include "cmcld_snapshot.h"

/* Plans for all packages.  Return: false if there are no answers, as without memory. */
bool cmcld_json_failover_plan(const struct cmcld_snapshot *snapshot);
/* Adds to @out the answer for the package @index from that plan. */
void cmcld_json_failover(json_t *out, const struct conf *conf, u16 index);

#endif
