/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Problems that only replicas and their primaries have. */
#ifndef TOCSIN_PROBLEM_REPLICA_H
#define TOCSIN_PROBLEM_REPLICA_H

#include "problem_private.h"

/* What the agents report. Nodes with the same text share one problem. */
void problem_find_degraded(const struct problem_search *search, const json_t *package);
/* In a blocked tie no score changes, and no report of an agent reaches the status. */
void problem_find_waiting_commits(const struct problem_search *search, const json_t *package);

#endif
