/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cmapplyconf --edit and --set. @package NULL: the cluster file. Return: an exit status. */
#ifndef TOCSIN_CMD_CONF_EDIT_H
#define TOCSIN_CMD_CONF_EDIT_H

#include "cmd_conf.h"

#include <conf/conf_set.h>

int cmd_conf_edit(struct cmd_conf *run, const char *package, bool force);

/* @settings: ended by one without a text */
int cmd_conf_set(struct cmd_conf *run, const char *package, const struct conf_setting *settings,
		 bool force);
/* Changes one file in @run->conf in that way; for the @compose of cmd_conf_apply_with(). */
int cmd_conf_set_file(struct cmd_conf *run, const char *package,
		      const struct conf_setting *settings);

#endif
