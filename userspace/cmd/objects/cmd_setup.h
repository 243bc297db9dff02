/* SPDX-License-Identifier: GPL-2.0-or-later */
/* "cmom setup": HTTPS on all nodes. */
#ifndef TOCSIN_CMD_SETUP_H
#define TOCSIN_CMD_SETUP_H

#include "cmd.h"

/* @argv: begins with "setup". Return: exit code. */
int setup_command(int argc, char **argv, const struct cmd_help *help);

/* Does this node serve HTTPS with a certificate that setup has made? */
bool setup_is_in_use(void);

#endif
