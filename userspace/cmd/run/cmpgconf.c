// SPDX-License-Identifier: GPL-2.0-or-later
/* cmpgconf: PostgreSQL's settings on all nodes.  postgresql-cmpgconf.sh does the work. */
#include "cmd.h"
#include "cmd_conf_load.h"
#include "cmd_pgconf.h"

#include <stdlib.h>
#include <unistd.h>

#include <conf/conf_agent.h>
#include <conf/conf_replica.h>

#define BLANKS	" \t\r\n"

static const struct cmd_help help = {
	.usage = "-p PACKAGE [NAME]...\n"
		 "[-ft] -p PACKAGE [--hba FILE] [--reset NAME]... [NAME=VALUE]...\n"
		 "[-ft] -p PACKAGE --restore DIRECTORY",
	.text =
	"Changes settings or pg_hba.conf of a replicated PostgreSQL on all nodes, and reloads the\n"
	"servers. A node that is away gets the change before its server starts. If a server could\n"
	"not start with it, nothing is changed. Only root may use it.\n\n"
	"It shows the old and the new values. If a value endangers the failover or the data, it\n"
	"warns, and on a terminal it asks. NAME=VALUE may also be lines of postgresql.conf.\n"
	"In a VALUE without quotes, # is part of a command, name or path.\n\n"
	"With NAME alone it prints that setting, or pg_hba.conf, of each node. Without a name it\n"
	"lists the values that it has set, what waits for a restart, and what differs.\n\n"
	"  -p PACKAGE    the package of the replicas, or its primary package\n"
	"  --hba FILE    replace pg_hba.conf; the rules for the agent's logins are put first.\n"
	"                Each node keeps its former file as pg_hba.conf.old\n"
	"  --reset NAME  return to the value in postgresql.conf, also after ALTER SYSTEM\n"
	"  --restore DIRECTORY\n"
	"                return to the settings that cmgetconf --save has written\n"
	"  -f            do not ask\n"
	"  -t            only check and show the change; exit with 3 if a value would change\n",
	.examples =
	"  cmpgconf -p db work_mem=16MB archive_command='pgbackrest --stanza=db archive-push %p'\n"
	"  cmpgconf -p db --hba pg_hba.conf\n"
	"  cmpgconf -p db work_mem\n",
};

enum { HBA = 300, RESET, RESTORE };

/* @requests: @count words for cmpgconf_plan; @names: the settings to show, if there is no change */
struct options {
	const char *package;
	const char *saved;
	enum cmd_pgconf_mode mode;
	const char **requests;
	size_t count;
	const char *const *names;
};

static void request_add(struct options *options, const char *verb, const char *argument)
{
	options->requests[options->count++] = verb;
	options->requests[options->count++] = argument;
}

/* In postgresql.conf the "=" between the name and the value is optional. */
static bool has_value(const char *argument)
{
	argument += strspn(argument, BLANKS);
	argument += strcspn(argument, BLANKS "='");
	return argument[strspn(argument, BLANKS)];
}

static int options_read(int argc, char **argv, struct options *options)
{
	static const struct option longs[] = {
		{ "hba", required_argument, NULL, HBA },
		{ "reset", required_argument, NULL, RESET },
		{ "restore", required_argument, NULL, RESTORE }, { },
	};
	bool rules = false, shows = false;
	int option;

	while ((option = cmd_option(argc, argv, "p:ft", longs, &help)) != -1) {
		if (option == HBA && (rules || !*optarg))
			return cmd_usage_error("--hba takes one file");
		if (option == RESET && strchr(optarg, '='))
			return cmd_usage_error("--reset takes a name without a value");
		rules |= option == HBA;
		if (option == 'p')
			options->package = optarg;
		else if (option == RESTORE)
			options->saved = optarg;
		else if (option == HBA || option == RESET)
			request_add(options, option == HBA ? "hba" : "reset", optarg);
		else if (options->mode != CMD_PGCONF_PREVIEW)
			options->mode = option == 't' ? CMD_PGCONF_PREVIEW : CMD_PGCONF_FORCE;
	}
	options->names = (const char *const *)argv + optind;
	for (int i = optind; i < argc; i++) {
		if (has_value(argv[i]))
			request_add(options, "set", argv[i]);
		else
			shows = true;
	}
	if (!options->package)
		return cmd_usage_error("name the package with -p");
	if (options->saved && (options->count || shows))
		return cmd_usage_error("--restore takes no other change, and no name");
	if (options->count && shows)
		return cmd_usage_error("write each change as NAME=VALUE or --reset NAME, and quote "
				       "a value with blanks; typographic quotes do not work");
	return CMD_OK;
}

static int carry_out(const struct conf *conf, struct options *options)
{
	const struct conf_package *package = conf_package_by_name(conf, options->package);
	static char path[BASE_PATH_MAX];

	if (!package)
		return cmd_error("%s: no package of the cluster has this name", options->package);
	if (conf_replicas_of(conf, package))
		package = conf_replicas_of(conf, package);
	if (!cmd_pgconf_manages(conf, package))
		return cmd_error("package %s has no replicas of " CONF_POSTGRESQL_AGENT,
				 options->package);
	if (options->saved)
		request_add(options, "restore",
			    cmd_pgconf_saved_path(options->saved, package, path));
	if (!options->count)
		return cmd_pgconf_call(conf, package, "cmpgconf_show", options->names, NULL);
	return cmd_pgconf_change(conf, package, options->requests, options->mode);
}

static int run(struct options *options)
{
	struct conf *conf;
	int code;

	if (geteuid())
		return cmd_error("only root may do this");
	conf = cmd_conf_load(cmd_path(CMD_ETC, "cmclconfig"));
	code = conf ? carry_out(conf, options) : CMD_FAILED;
	free(conf);
	return code == CMD_PGCONF_UNAVAILABLE ? CMD_FAILED : code;
}

int cmpgconf_main(int argc, char **argv)
{
	struct options options = { .requests = calloc(2 * (size_t)argc, sizeof(char *)) };
	int code;

	if (!options.requests)
		return cmd_error("%s", strerror(ENOMEM));
	code = options_read(argc, argv, &options) ?: run(&options);
	free(options.requests);
	return code;
}
