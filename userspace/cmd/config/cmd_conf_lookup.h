/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a cluster file leaves out, and only the nodes and the name service know. */
#ifndef TOCSIN_CMD_CONF_LOOKUP_H
#define TOCSIN_CMD_CONF_LOOKUP_H

#include "cmd_conf.h"

/*
 * Adds prefix lengths, timeouts and the quorum server's addresses to @run->conf. With files_only
 * it asks nobody. Return: CMD_OK, or CMD_FAILED after a message.
 */
int cmd_conf_look_up(struct cmd_conf *run);

#endif
