/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What cmrunpkg and cmhaltpkg share: their options, and the order of their packages. */
#ifndef TOCSIN_CMD_PACKAGES_H
#define TOCSIN_CMD_PACKAGES_H

#include <base/jsontext.h>

#include "cmd.h"

/* One request; @node is NULL without -n, @more has further arguments. Return: the exit status. */
typedef int (*cmd_package_t)(const char *package, const char *node, json_t *more, bool verbose,
			     bool preview);

/**
 * cmd_packages_sort - sort @names so that each comes after the packages that it needs
 * @status: as cmcld gives it
 * @halting: before them instead
 */
void cmd_packages_sort(const json_t *status, char **names, int count, bool halting);

/* Reads the command line and calls @one for each package. Return: the exit status. */
int cmd_packages_main(int argc, char **argv, const struct cmd_help *help, bool halting,
		      cmd_package_t one);

#endif
