/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Changes that wait for a package's next start, and cmapplyconf --restart. */
#ifndef TOCSIN_CMD_CONF_PENDING_H
#define TOCSIN_CMD_CONF_PENDING_H

#include "cmd_conf_diff.h"

/**
 * cmd_pending_show - before the change: say what will not be in effect at once
 * @names: a list that gets the packages to restart; with --now the plan of cmd_online_plan()
 * Return: CMD_OK, or CMD_FAILED after a message if --restart or --now cannot work.
 */
int cmd_pending_show(struct cmd_conf *run, const struct cmd_changes *changes, json_t *names);

/* After the change: restart them, or say how to. Return: CMD_OK or CMD_FAILED. */
int cmd_pending_finish(struct cmd_conf *run, const json_t *names);

#endif
