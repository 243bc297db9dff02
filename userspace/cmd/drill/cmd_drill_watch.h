/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Observes the cluster during a step. A function that returns false has given the step a result. */
#ifndef TOCSIN_CMD_DRILL_WATCH_H
#define TOCSIN_CMD_DRILL_WATCH_H

#include "cmd_drill_client.h"

/* Renews the status. Fails at an interruption, or an event that the drill has not caused. */
bool drill_watch(struct drill *drill);
/* Waits until no package of the drill starts, halts or restarts a service. */
bool drill_await_rest(struct drill *drill);
/* Waits until replicas are as current as at first, and @target, if not NULL, has the data. */
bool drill_await_data(struct drill *drill, const char *target);

/* Return: the runs of the package times this weight, plus the restarts of its services. */
#define DRILL_RUN_WEIGHT	(1 << 24)
json_int_t drill_starts(const json_t *package);
/* Return: a new text that says which package is not up, and why; NULL: all are up. */
json_t *drill_lack(struct drill *drill);

/* Return: how long a client may fail after a step. */
u64 drill_patience_ns(const struct drill *drill);
/* The packages must stay up on @node, and serve @client, for @seconds. */
bool drill_settle(struct drill *drill, struct drill_client *client, const char *node,
		  unsigned int seconds);
/* Nothing of the packages that have left @node may be there. */
bool drill_left_check(struct drill *drill, const char *node);

#endif
