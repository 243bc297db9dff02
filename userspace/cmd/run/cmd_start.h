/* SPDX-License-Identifier: GPL-2.0-or-later */
/* tocsin start: the requests of cmmodpkg -e and cmrunpkg that undo a halt or a failure. */
#ifndef TOCSIN_CMD_START_H
#define TOCSIN_CMD_START_H

#include "cmd.h"

/* The arguments are [-v] [-n NODE] PACKAGE... Return: the exit status. */
int cmd_start_main(int argc, char **argv, const struct cmd_help *help);

#endif
