/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Before cmapplyconf --now: which runs differ from the new configuration, and can they take it? */
#ifndef TOCSIN_CMD_CONF_ONLINE_H
#define TOCSIN_CMD_CONF_ONLINE_H

#include "cmd_conf_diff.h"

/**
 * cmd_online_plan - say what will be started, or why it cannot be
 * @plan: a list that gets {name, from: {NODE: the digest of its run}} for each package
 * Return: CMD_OK or CMD_FAILED.
 */
int cmd_online_plan(struct cmd_conf *run, const struct cmd_changes *changes, json_t *plan);
/* After a change without --now: advises it for those of the packages @names that it works for. */
void cmd_online_advise(struct cmd_conf *run, const json_t *names);

/* conf_outline_digest() of the package @name on @node. */
u32 cmd_online_digest(const struct conf *conf, const char *name, const char *node);
/* The status as any member has it, or NULL. @only: taken over; NULL, or from cluster_only() */
json_t *cmd_online_status(json_t *only);
/* {NODE: state} for each node that has the package @name. */
json_t *cmd_online_places(const json_t *status, const char *name);

#endif
