// SPDX-License-Identifier: GPL-2.0-or-later
/* cmrunnode: let nodes join the running cluster. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_halted.h"

static const struct cmd_help help = {
	.usage = "[-tv] [NODE...]",
	.text =
	"Starts cmcld on the nodes (default: this one), which then join the running\n"
	"cluster, and waits until they are members. A node with an older or no\n"
	"configuration gets the newest first; one with none must be named on another node.\n\n"
	"  -t   only say what would happen\n"
	"  -v   say what is done\n",
	.examples = "  cmrunnode n3\n",
};

static int run_node(const char *node, bool verbose)
{
	int code = cluster_start_node(node);

	if (!code)
		code = cluster_wait_member(node, 120);
	if (!code && verbose)
		printf("%s is a member\n", node);
	return code;
}

static int preview_node(const char *node)
{
	const char *member = cluster_member();

	if (!member)
		return cmd_error("no node is in a running cluster: cmruncl starts it");
	return cluster_preview(member, "join", json_pack("{s:s}", "node", node));
}

int cmrunnode_main(int argc, char **argv)
{
	bool verbose = false, preview = false;
	int option, code = CMD_OK;

	while ((option = cmd_option(argc, argv, "tv", NULL, &help)) != -1) {
		if (option == 't')
			preview = true;
		else
			verbose = cmd_verbose();
	}
	if (!preview && cmd_catch_up())
		return CMD_FAILED;
	if (optind == argc)
		return preview ? preview_node(cluster_self()) :
				 run_node(cluster_self(), verbose);
	for (; optind < argc; optind++)
		if (preview ? preview_node(argv[optind]) : run_node(argv[optind], verbose))
			code = CMD_FAILED;
	return code;
}
