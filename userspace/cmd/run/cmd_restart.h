/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Restarts of packages where they run: cmrestartpkg, and cmapplyconf --restart. */
#ifndef TOCSIN_CMD_RESTART_H
#define TOCSIN_CMD_RESTART_H

/**
 * struct cmd_restart
 * @node: only what runs there; NULL: everywhere
 * @force: without the check of scripts, units and disks
 * @revive: a package that is down after a failure is enabled and started, and one that is down
 *	for another reason is no error
 * @generation: if not 0, a run is spared if this generation has returned to its definition
 */
struct cmd_restart {
	const char *node;
	long long generation;
	bool preview;
	bool verbose;
	bool force;
	bool revive;
};

/**
 * cmd_restart_packages - restart each of @names once, with the packages that need it
 * @names: are sorted.  Without @how->revive the first failure ends the work.
 * Return: CMD_OK, or CMD_FAILED after a message.
 */
int cmd_restart_packages(char **names, int count, const struct cmd_restart *how);

#endif
