// SPDX-License-Identifier: GPL-2.0-or-later
/* cmmodpkg: package switching. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_packages.h"
#include "cmd_view.h"
#include "cmd_wait.h"

#include <string.h>
#include <strings.h>

#include <base/base_json.h>

static const struct cmd_help help = {
	.usage = "{-e|-d} [-tv] [-n NODE]... PACKAGE...\n-m on|off [-tv] [-n NODE] PACKAGE...\n"
		 "-R -s SERVICE [-v] PACKAGE",
	.text =
	"Enables (-e) or disables (-d) package switching (AUTO_RUN), or with -n the\n"
	"right of single nodes to run the package. An enabled package that is down is\n"
	"started at once where it may run. After a failed halt, -e first repeats the halt,\n"
	"and is refused if that fails.\n\n"
	"  -e, -d      enable, disable\n"
	"  -m MODE     maintenance mode on or off: the cluster does not watch, start or\n"
	"              move a package in this mode. Its units can be started by hand on\n"
	"              its node; if it is halted, on this node\n"
	"  -n NODE     only for this node; may be repeated. With -m: refuse unless the\n"
	"              package is halted or on NODE; its units can be started there\n"
	"  -R          set the restart counter of a service of a running package to 0\n"
	"  -s SERVICE  the service of -R\n"
	"  -t          only say what would happen\n"
	"  -v          say what is done\n",
	.examples =
	"  cmmodpkg -e web          start it where it may run, let it fail over\n"
	"  cmmodpkg -d -n n3 web    never on n3\n",
};

enum { NODES_MAX = 64 };

struct change {
	bool enable;
	bool maintenance;
	bool reset;
	const char *service;
	bool verbose;
	bool preview;
	unsigned int nodes;
	const char *node[NODES_MAX];
};

/* -m with -n: the node is where the administrator means to work on the package. */
static int check_place(const char *name, const char *node)
{
	json_auto_t *status = NULL;
	const json_t *package;
	const char *owner;

	if (cluster_status(&status))
		return CMD_FAILED;
	package = view_find(status, "packages", name);
	owner = json_string_value(json_object_get(package, "node"));
	if (owner && strcmp(owner, node))
		return cmd_error("%s is on %s, not on %s; move it first, or leave out -n", name,
				 owner, node);
	if (package && !owner && !view_find(package, "nodes", node))
		return cmd_error("%s is not in the node list of %s", node, name);
	return CMD_OK;
}

#define COMMIT_NS	(2 * BASE_NS_PER_S)

/* The status has the count when the node's report is committed. A new restart may be faster. */
static void await_status(const char *name, const char *service)
{
	const struct cmd_wait wait = cmd_wait_begin(COMMIT_NS);

	do {
		json_auto_t *status = NULL;

		if (cluster_status(&status) ||
		    !base_json_int(view_find(view_find(status, "packages", name), "services",
					     service), "restarts"))
			break;
	} while (cmd_wait_more(&wait, "waiting for the status of %s", name));
	cmd_progress_end();
}

static int reset_on(const char *node, const char *package, const char *service)
{
	return cluster_remote_call(node, "resetcount", utf8_pack("{s:s,s:s}", "package", package,
								 "service", service), NULL);
}

/*
 * Sets the restart counter of @service to 0 wherever @package runs.
 * Return: CMD_OK, or CMD_FAILED after a message.
 */
static int restarts_reset(const char *package, const char *service, bool verbose)
{
	json_auto_t *status = NULL;
	const json_t *node;
	int code = CMD_OK;
	bool runs = false;
	size_t at;

	if (cluster_status(&status))
		return CMD_FAILED;
	json_array_foreach(json_object_get(view_find(status, "packages", package), "nodes"), at,
			   node) {
		if (!base_json_flag(node, "current"))
			continue;
		runs = true;
		if (reset_on(view_text(node, "name"), package, service))
			code = CMD_FAILED;
	}
	/* This node's cmcld says what is wrong. */
	if (!runs)
		code = reset_on(cluster_self(), package, service);
	if (!code)
		await_status(package, service);
	if (!code && verbose)
		printf("the restart counter of %s is reset\n", service);
	return code;
}

static int modify(const char *package, const struct change *change)
{
	const char *op = change->maintenance ? "maintenance" : "modpkg";
	unsigned int i = 0;
	json_t *args;

	if (change->reset)
		return restarts_reset(package, change->service, change->verbose);
	if (change->maintenance && change->nodes && check_place(package, change->node[0]))
		return CMD_FAILED;
	do {
		args = utf8_pack("{s:s,s:b}", "package", package, "enable",
				 change->enable);
		if (i < change->nodes)
			json_object_set_new(args, "node",
					    utf8_string(change->node[i]));
		if (change->preview ? cluster_preview(cluster_self(), op, args) :
				      cluster_call(op, args, NULL))
			return CMD_FAILED;
	} while (++i < change->nodes);
	if (change->verbose && !change->preview)
		printf("%s of %s is %s\n", change->maintenance ? "maintenance mode" : "switching",
		       package, change->enable ? "enabled" : "disabled");
	return CMD_OK;
}

static int check_usage(const struct change *change, int packages)
{
	if (change->maintenance && change->nodes > 1)
		return cmd_usage_error("-m takes one -n: a package is on one node");
	if (change->reset != (change->service != NULL))
		return cmd_usage_error("-R and -s SERVICE go together");
	if (change->reset && change->nodes)
		return cmd_usage_error("-R applies wherever the package runs: leave out -n");
	if (change->reset && change->preview)
		return cmd_usage_error("-R starts and halts nothing, so -t has nothing to show");
	if (change->reset && packages > 1)
		return cmd_usage_error("a service belongs to one package: name only that");
	return packages ? CMD_OK : cmd_usage_error("name at least one package");
}

/* A package does not wait for one that is still disabled, so that one is enabled first. */
static int starts_sort(char **names, int count)
{
	json_auto_t *status = NULL;

	if (cluster_call("status", cluster_only_these(names, count), &status))
		return CMD_FAILED;
	cmd_packages_sort(status, names, count, false);
	return CMD_OK;
}

int cmmodpkg_main(int argc, char **argv)
{
	struct change change = { 0 };
	bool given = false;
	int option, code = CMD_OK;

	while ((option = cmd_option(argc, argv, "edm:Rs:tvn:", NULL, &help)) != -1) {
		switch (option) {
		case 'e':
		case 'd':
		case 'm':
		case 'R':
			if (given)
				return cmd_usage_error("give -e or -d once, or -m, or -R");
			given = true;
			change.reset = option == 'R';
			change.maintenance = option == 'm';
			change.enable = option == 'm' ? !strcasecmp(optarg, "on") : option == 'e';
			if (option == 'm' && !change.enable && strcasecmp(optarg, "off"))
				return cmd_usage_error("-m takes on or off");
			break;
		case 'n':
			if (change.nodes == NODES_MAX)
				return cmd_usage_error("too many -n");
			change.node[change.nodes++] = optarg;
			break;
		case 's':
			if (change.service)
				return cmd_usage_error("give -s once");
			change.service = optarg;
			break;
		case 't':
			change.preview = true;
			break;
		default:
			change.verbose = cmd_verbose();
		}
	}
	if (!given)
		return cmd_usage_error("say -e or -d, or -m, or -R");
	if (check_usage(&change, argc - optind))
		return CMD_USAGE;
	if (change.enable && !change.maintenance && argc - optind > 1 &&
	    starts_sort(argv + optind, argc - optind))
		return CMD_FAILED;
	for (; optind < argc; optind++)
		if (modify(argv[optind], &change))
			code = CMD_FAILED;
	return code;
}
