// SPDX-License-Identifier: GPL-2.0-or-later
/* cmmodpkg: package switching. */
#include "cmd.h"
#include "cmd_cluster.h"

#include <strings.h>

static const struct cmd_help help = {
	.usage = "{-e|-d} [-tv] [-n NODE]... PACKAGE...\n-m on|off [-tv] PACKAGE...",
	.text =
	"Enables (-e) or disables (-d) package switching (AUTO_RUN), or with -n the\n"
	"right of single nodes to run the package. An enabled package that is down is\n"
	"started at once where it may run.\n\n"
	"  -e, -d   enable, disable\n"
	"  -m MODE  maintenance mode on or off: the cluster does not watch, start or move\n"
	"           a package in this mode\n"
	"  -n NODE  only for this node; may be repeated\n"
	"  -t       only say what would happen\n"
	"  -v       say what is done\n",
	.examples =
	"  cmmodpkg -e web          start it where it may run, let it fail over\n"
	"  cmmodpkg -d -n n3 web    never on n3\n",
};

enum { NODES_MAX = 64 };

struct change {
	bool enable;
	bool maintenance;
	bool verbose;
	bool preview;
	unsigned int nodes;
	const char *node[NODES_MAX];
};

static int modify(const char *package, const struct change *change)
{
	const char *op = change->maintenance ? "maintenance" : "modpkg";
	unsigned int i = 0;
	json_t *args;

	do {
		args = json_pack("{s:s,s:b}", "package", package, "enable",
				 change->enable);
		if (i < change->nodes)
			json_object_set_new(args, "node",
					    json_string(change->node[i]));
		if (change->preview ? cluster_preview(cluster_self(), op, args) :
				      cluster_call(op, args, NULL))
			return CMD_FAILED;
	} while (++i < change->nodes);
	if (change->verbose && !change->preview)
		printf("%s of %s is %s\n", change->maintenance ? "maintenance mode" : "switching",
		       package, change->enable ? "enabled" : "disabled");
	return CMD_OK;
}

int cmmodpkg_main(int argc, char **argv)
{
	struct change change = { 0 };
	bool given = false;
	int option, code = CMD_OK;

	while ((option = cmd_option(argc, argv, "edm:tvn:", NULL, &help)) != -1) {
		switch (option) {
		case 'e':
		case 'd':
		case 'm':
			if (given)
				return cmd_usage_error("give -e or -d once, or -m");
			given = true;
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
		case 't':
			change.preview = true;
			break;
		default:
			change.verbose = cmd_verbose();
		}
	}
	if (!given)
		return cmd_usage_error("say -e or -d, or -m");
	if (change.maintenance && change.nodes)
		return cmd_usage_error("maintenance mode applies on all nodes: leave out -n");
	if (optind == argc)
		return cmd_usage_error("name at least one package");
	for (; optind < argc; optind++)
		if (modify(argv[optind], &change))
			code = CMD_FAILED;
	return code;
}
