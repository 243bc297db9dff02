/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the commands do for packages with replicated data. */
#ifndef TOCSIN_CMD_REPLICAS_H
#define TOCSIN_CMD_REPLICAS_H

#include <base/jsontext.h>

/* cmrunpkg --copy; @how is its argument.  Return: the exit status. */
int cmd_replica_copy(const char *package, const char *node, const char *how, bool preview);

/* @node is given a score: says that this does not move a primary that runs elsewhere. */
void cmd_replica_score_note(const char *package, const char *node);

/* Does @node keep a copy of the data of @package, which is not yet fit to take over? */
bool cmd_replica_lags(const json_t *status, const json_t *package, const char *node);

/**
 * cmd_replica_confirm - warn if a request would leave a package with replicated data down
 * @node: whose cmcld is to get the request
 * @args: stay the caller's
 * Return: false if the user has declined.  Only a user at a terminal is asked.
 */
bool cmd_replica_confirm(const char *node, const char *op, json_t *args);

#endif
