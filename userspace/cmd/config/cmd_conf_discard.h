/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A package that has never run, and whose stop fails as its start did, can still be deleted. */
#ifndef CMD_CONF_DISCARD_H
#define CMD_CONF_DISCARD_H

#include "cmd_conf.h"

/* Halts such packages that @run deletes.  Return: CMD_FAILED if a node sees remains of one. */
int cmd_conf_discard(const struct cmd_conf *run);

#endif
