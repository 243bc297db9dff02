// SPDX-License-Identifier: GPL-2.0-or-later
/* cmpgconf: PostgreSQL's settings on all nodes.  postgresql-cmpgconf.sh does the work. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf_load.h"

#include <stdlib.h>
#include <unistd.h>

#include <base/child_start.h>
#include <conf/conf_agent.h>
#include <conf/conf_replica.h>
#include <conf/conf_service.h>

static const struct cmd_help help = {
	.usage = "-p PACKAGE [NAME]...\n"
		 "-p PACKAGE [--hba FILE] [--reset NAME]... [NAME=VALUE]...",
	.text =
	"Changes settings or pg_hba.conf of a replicated PostgreSQL on all nodes, and reloads the\n"
	"servers. A node that is away gets the change before its server starts. If a server could\n"
	"not start with it, nothing is changed. Only root may use it.\n\n"
	"With NAME alone it prints that setting, or pg_hba.conf, of each node. Without a name it\n"
	"lists the values that it has set, what waits for a restart, and what differs.\n\n"
	"  -p PACKAGE    the package of the replicas, or its primary package\n"
	"  --hba FILE    replace pg_hba.conf; the rules for the agent's logins are put first\n"
	"  --reset NAME  return to the value in postgresql.conf, also after ALTER SYSTEM\n",
	.examples =
	"  cmpgconf -p db work_mem=16MB archive_command='pgbackrest --stanza=db archive-push %p'\n"
	"  cmpgconf -p db --hba pg_hba.conf\n"
	"  cmpgconf -p db work_mem\n",
};

enum { HBA = 300, RESET };

static int package_export(const struct conf *conf, const char *name)
{
	const struct conf_package *package = conf_package_by_name(conf, name);
	char nodes[CONF_NODES_MAX * (CONF_NAME_MAX + 1) + 1] = "";
	const struct conf_item *agent = NULL;
	int service;

	if (!package)
		return cmd_error("%s: no package of the cluster has this name", name);
	if (conf_replicas_of(conf, package))
		package = conf_replicas_of(conf, package);
	service = conf_promotable(conf, package);
	if (service >= 0)
		agent = conf_service_next(conf, package, (u8)service, NULL, "ocf_agent");
	if (!agent || strcmp(conf_text(conf, agent->value), CONF_POSTGRESQL_AGENT))
		return cmd_error("package %s has no replicas of " CONF_POSTGRESQL_AGENT, name);
	for (u16 i = 0; i < package->node_count; i++)
		base_str_print(nodes + strlen(nodes), sizeof(nodes) - strlen(nodes), "%s%s",
			       i ? " " : "", package->node[i].name);
	if (setenv("SG_PACKAGE", package->name, 1) || setenv("TOCSIN_NODES", nodes, 1) ||
	    setenv("PRIMARY_PACKAGE", (conf_primary_of(conf, package) ?: package)->name, 1) ||
	    setenv("TOCSIN_NODE", cluster_self(), 1) ||
	    setenv("OCF_RESOURCE_INSTANCE", package->service[service].name, 1) ||
	    setenv("OCF_RESKEY_user", conf_service_param(conf, package, (u8)service, "user"), 1))
		return cmd_error("%s", strerror(errno));
	return CMD_OK;
}

/* @words: the first two are filled in. */
static int agent_become(const char *package, const char **words)
{
	static char path[BASE_PATH_MAX];
	struct conf *conf;
	int code;

	if (geteuid())
		return cmd_error("only root may do this");
	conf = cmd_conf_load(cmd_path(CMD_ETC, "cmclconfig"));
	code = conf ? package_export(conf, package) : CMD_FAILED;
	free(conf);
	if (code)
		return code;
	base_str_print(path, sizeof(path), "%s/resource.d/tocsin/postgresql",
		       getenv("OCF_ROOT") ?: "/usr/lib/ocf");
	words[0] = path;
	words[1] = "settings";
	/* The agent calls other commands, and cron's PATH lacks them. */
	setenv("PATH", CONF_DIR_SBIN ":/usr/sbin:/usr/bin:/sbin:/bin", 1);
	return cmd_error("%s: %s", path, strerror(-child_become(path, words, NULL)));
}

static int run(int argc, char **argv, const char **words)
{
	static const struct option longs[] = {
		{ "hba", required_argument, NULL, HBA },
		{ "reset", required_argument, NULL, RESET }, { },
	};
	const char *package = NULL, *rules = NULL, **next = words + 4;
	bool changes = false, shows = false;
	int option;

	while ((option = cmd_option(argc, argv, "p:", longs, &help)) != -1) {
		if (option == 'p')
			package = optarg;
		else if (option == HBA && (rules || !*optarg))
			return cmd_usage_error("--hba takes one file");
		else if (option == HBA)
			rules = optarg;
		else if (strchr(optarg, '='))
			return cmd_usage_error("--reset takes a name without a value");
		else
			*next++ = optarg;
		changes |= option != 'p';
	}
	for (int i = optind; i < argc; i++) {
		changes |= !!strchr(argv[i], '=');
		shows |= !strchr(argv[i], '=');
		*next++ = argv[i];
	}
	if (!package)
		return cmd_usage_error("name the package with -p");
	if (changes && shows)
		return cmd_usage_error("write each change as NAME=VALUE or --reset NAME, and quote "
				       "a value with blanks");
	words[2] = "cmpgconf_change";
	words[3] = changes ? rules ?: "" : "cmpgconf_show";
	return agent_become(package, changes ? words : words + 1);
}

int cmpgconf_main(int argc, char **argv)
{
	const char **words = calloc((size_t)argc + 4, sizeof(*words));
	int code = words ? run(argc, argv, words) : cmd_error("%s", strerror(ENOMEM));

	free(words);
	return code;
}
