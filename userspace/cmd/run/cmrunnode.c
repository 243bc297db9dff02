// SPDX-License-Identifier: GPL-2.0-or-later
/* cmrunnode: let nodes join the running cluster. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_halted.h"
#include "cmd_standby.h"
#include "cmd_view.h"
#include "cmd_wiring.h"

enum { BRING_BACK = 300 };

static const struct cmd_help help = {
	.usage = "[-tv] [-w HOW] [--bring-back] [NODE...]",
	.text =
	"Starts cmcld on the nodes (default: this one), which then join the running\n"
	"cluster, and waits until they are members. A node with an older or no\n"
	"configuration gets the newest first; one with none must be named on another node.\n\n"
	"It also ends the standby of a node (cmhaltnode --standby).\n\n"
	"  --bring-back  then move back the packages that left for the standby; a primary\n"
	"                waits up to 10 minutes for its replica there to catch up\n"
	"  -w HOW        full: first test that they reach each other and the members on all\n"
	"                subnets, and start nothing if they do not; none: do not (default)\n"
	"  -t            only say what would happen\n"
	"  -v            say what is done\n",
	.examples =
	"  cmrunnode n3\n"
	"  cmrunnode --bring-back n2  after cmhaltnode --standby n2\n",
};

static int await_node(const char *node, const struct cmd_standby *how)
{
	int code = cluster_wait_member(node, 120);

	if (!code && how->verbose)
		printf("%s is a member\n", node);
	return code ?: cmd_standby_end(node, how);
}

/* All start before one is awaited: it may need the others for a quorum. Changes @names. */
static int run_nodes(char **names, int count, const struct cmd_standby *how)
{
	int started = 0, code;

	for (int i = 0; i < count; i++)
		if (!cluster_start_node(names[i]))
			names[started++] = names[i];
	code = started < count ? CMD_FAILED : CMD_OK;
	for (int i = 0; i < started; i++)
		if (await_node(names[i], how))
			code = CMD_FAILED;
	return code;
}

static int check_wiring(char **names, int count)
{
	const char *member = cluster_member();
	json_auto_t *nodes = json_array();
	json_auto_t *status = NULL;
	json_auto_t *peers = NULL;
	const json_t *node;
	size_t at;

	for (int i = 0; i < count || !i; i++)
		json_array_append_new(nodes, utf8_string(count ? names[i] : cluster_self()));
	peers = json_copy(nodes);
	if (member && cluster_remote_call(member, "status", NULL, &status))
		return CMD_FAILED;
	json_array_foreach(json_object_get(status, "nodes"), at, node)
		if (view_is(node, "state", "running"))
			json_array_append(peers, json_object_get(node, "name"));
	return cmd_wiring_check(nodes, peers);
}

int cmrunnode_main(int argc, char **argv)
{
	static const struct option longs[] = {
		{ "bring-back", no_argument, NULL, BRING_BACK }, { }
	};
	struct cmd_standby how = { 0 };
	bool probe = false;
	int option, code = CMD_OK;

	while ((option = cmd_option(argc, argv, "tvw:", longs, &help)) != -1) {
		if (option == 't')
			how.preview = true;
		else if (option == BRING_BACK)
			how.bring_back = true;
		else if (option == 'v')
			how.verbose = cmd_verbose();
		else if (cmd_wiring_option(optarg, &probe))
			return CMD_USAGE;
	}
	if (!how.preview && cmd_catch_up(NULL))
		return CMD_FAILED;
	if (probe && check_wiring(argv + optind, argc - optind))
		return CMD_FAILED;
	if (optind == argc)
		return how.preview ? cmd_standby_end(cluster_self(), &how) :
		       cluster_start_node(cluster_self()) ?: await_node(cluster_self(), &how);
	if (!how.preview)
		return run_nodes(argv + optind, argc - optind, &how);
	for (; optind < argc; optind++)
		if (cmd_standby_end(argv[optind], &how))
			code = CMD_FAILED;
	return code;
}
