/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether a drill may begin, and its steps. Each refusal prints its reason. */
#ifndef TOCSIN_CMD_DRILL_PLAN_H
#define TOCSIN_CMD_DRILL_PLAN_H

#include "cmd_drill.h"

/* Renews the status. Is neither the cluster nor a package of the party degraded? */
bool drill_is_healthy(struct drill *drill);

/* Sets @drill->first, home, party, before, barred, steps and notes. */
int drill_plan(struct drill *drill);
/* The cluster may have changed while the question waited for its answer. */
int drill_plan_confirm(struct drill *drill);

#endif
