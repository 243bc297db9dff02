/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the commands for packages share: options, the order of the packages, and checks. */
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

/**
 * cmd_package_check - the checks of cmcheckconf, for one package on one node
 * @unchecked: the way round a node that cannot check, such as "-f moves"
 * Return: CMD_OK, or CMD_FAILED after a message.
 */
int cmd_package_check(const char *package, const char *node, const char *unchecked);
/* The same for each move among the @effects of a preview, with one request to each node. */
int cmd_targets_check(const json_t *effects);

/* Reads the command line and calls @one for each package. Return: the exit status. */
int cmd_packages_main(int argc, char **argv, const struct cmd_help *help, bool halting,
		      cmd_package_t one);

#endif
