/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which changes of a package can be made while it runs. */
#ifndef TOCSIN_CMD_CONF_ADDED_H
#define TOCSIN_CMD_CONF_ADDED_H

#include "cmd_conf.h"

/**
 * cmd_added_check - compare the package @name in @base with that in @run->conf
 * @node: the status of the node on which it runs; NULL: its subnets count as up
 * @faults: a list that gets a text for each line that needs a restart
 */
void cmd_added_check(const struct cmd_conf *run, const struct conf *base, const char *name,
		     const json_t *node, json_t *faults);

#endif
