/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The changes of cmpgconf, in the history and in a saved configuration. */
#ifndef TOCSIN_CMD_CONF_PGCONF_H
#define TOCSIN_CMD_CONF_PGCONF_H

#include "cmd_conf.h"

/*
 * Adds each change to the list "settings" of the generation that was installed at its time, or
 * else of the oldest one. @origins and those lists have the newest first.
 */
void cmd_conf_pgconf_history(const struct conf *conf, json_t *origins);

/* Warns if the newest change is one that --undo passes over. It adds the changes to @origins. */
void cmd_conf_pgconf_undo_warn(const struct cmd_conf *run, json_t *origins);

/* These only warn if a node or a server that they need is down. Return: an exit status. */
int cmd_conf_pgconf_save(const struct conf *conf, const char *directory);
int cmd_conf_pgconf_restore(const struct cmd_conf *run, const char *directory, bool force);

#endif
