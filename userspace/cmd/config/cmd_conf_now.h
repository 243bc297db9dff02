/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cmapplyconf --now: start the added parts, or take the change back. */
#ifndef TOCSIN_CMD_CONF_NOW_H
#define TOCSIN_CMD_CONF_NOW_H

#include "cmd_conf.h"

/* From now on SIGINT, SIGTERM and SIGHUP make cmd_now_carry_out() take the change back. */
void cmd_now_catch_signals(void);

/**
 * cmd_now_carry_out - after the installation
 * @plan: of cmd_online_plan(); @former: the generation before this change
 * Return: CMD_OK, or CMD_FAILED after a message.
 */
int cmd_now_carry_out(const struct cmd_conf *run, json_t *plan, u64 former);

#endif
