/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cmcheckconf names the storage servers whose clients would get errors in a move. */
#ifndef CMD_CONF_BARRIER_H
#define CMD_CONF_BARRIER_H

#include "cmd_conf.h"

/* Warns of the packages in the files of @run, or of all if it has no file. */
void cmd_conf_barrier_warn(const struct cmd_conf *run);

#endif
