// SPDX-License-Identifier: GPL-2.0-or-later
/* cmhaltcl: halt the cluster. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_detach.h"
#include "cmd_halted.h"

static const struct cmd_help help = {
	.usage = "[-ftv]\n-d [-v]",
	.text =
	"Halts the cluster on all nodes. While packages run it refuses, unless -f.\n"
	"Afterwards any majority of the nodes may start it.\n\n"
	"  -d   detach the packages: they keep running, unmonitored, until their node rejoins\n"
	"  -f   halt the packages first\n"
	"  -t   only say what would happen\n"
	"  -v   say what is done\n",
	.examples = "  cmhaltcl -f\n",
};

int cmhaltcl_main(int argc, char **argv)
{
	bool force = false, verbose = false, preview = false;
	json_t *args;
	bool detach = false;
	int option, code;

	while ((option = cmd_option(argc, argv, "dftv", NULL, &help)) != -1) {
		if (option == 'f')
			force = true;
		else if (option == 'd')
			detach = true;
		else if (option == 't')
			preview = true;
		else
			verbose = cmd_verbose();
	}
	if (optind < argc)
		return cmd_usage_error("'%s' is not expected", argv[optind]);
	if (detach && (force || preview))
		return cmd_usage_error("-d halts and moves no package: leave out -f and -t");
	if (detach)
		return cmd_detach(cluster_nodes(), verbose);
	args = utf8_pack("{s:b}", "force", force);
	if (preview)
		return cluster_preview(cluster_self(), "haltcl", args);
	code = cluster_call("haltcl", args, NULL);
	if (!code)
		cmd_halted(cluster_self());
	if (!code && verbose)
		printf("the cluster is halted\n");
	return code;
}
