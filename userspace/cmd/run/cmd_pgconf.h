/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Calls the part of the PostgreSQL agent that manages settings, postgresql-cmpgconf.sh. */
#ifndef TOCSIN_CMD_PGCONF_H
#define TOCSIN_CMD_PGCONF_H

#include <base/base.h>
#include <base/jsontext.h>
#include <conf/conf.h>

/* Beside the exit codes of commands: the work needs a node or a server that is not running. */
#define CMD_PGCONF_UNAVAILABLE	7

enum cmd_pgconf_mode {
	CMD_PGCONF_ASK_IF_RISKY,
	CMD_PGCONF_ASK,
	CMD_PGCONF_FORCE,
	CMD_PGCONF_PREVIEW,
};

/* Does @package run replicas of ocf:tocsin:postgresql? The calls below need such a package. */
bool cmd_pgconf_manages(const struct conf *conf, const struct conf_package *package);

/**
 * cmd_pgconf_call - run one of the agent's functions cmpgconf_*
 * @arguments: ended by NULL
 * @output: set to its standard output, which the caller frees in any case; NULL: it is printed
 * Return: CMD_OK; or, after a message, CMD_FAILED or CMD_PGCONF_UNAVAILABLE.
 */
int cmd_pgconf_call(const struct conf *conf, const struct conf_package *package,
		    const char *function, const char *const *arguments, char **output);

/**
 * cmd_pgconf_change - check a change, show its differences and risks, ask, and commit it
 * @requests: the arguments of cmpgconf_plan
 * Return: as cmd_pgconf_call(), or CMD_DIFFERENT for a preview that has found a difference.
 */
int cmd_pgconf_change(const struct conf *conf, const struct conf_package *package,
		      const char *const *requests, enum cmd_pgconf_mode mode);

/* A line "NAME: OLD -> NEW" for people, with the package. A new reference. */
json_t *cmd_pgconf_difference(const struct conf_package *package, char *line);

/* Where the settings of @package lie in a @directory of cmgetconf --save. Return: @path. */
const char *cmd_pgconf_saved_path(const char *directory, const struct conf_package *package,
				  char path[BASE_PATH_MAX]);

#endif
