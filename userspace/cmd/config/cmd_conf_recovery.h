/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cmcheckconf names the packages that would wait for an administrator after a failure. */
#ifndef CMD_CONF_RECOVERY_H
#define CMD_CONF_RECOVERY_H

#include "cmd_conf.h"

/* Does the package run a script of its own, or that of a module? */
bool cmd_conf_has_script(const struct conf *conf, const struct conf_package *package);

/* Prints notes about the packages in the files of @run, or about all if it has no file. */
void cmd_conf_recovery_mention(const struct cmd_conf *run);

#endif
