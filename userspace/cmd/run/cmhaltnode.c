// SPDX-License-Identifier: GPL-2.0-or-later
/* cmhaltnode: let nodes leave the cluster in good order. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_detach.h"
#include "cmd_guest_job.h"
#include "cmd_halted.h"
#include "cmd_replicas.h"
#include "cmd_standby.h"

enum { STANDBY = 300 };

static const struct cmd_help help = {
	.usage = "[-ftv] [NODE...]\n-d [-v] [NODE...]\n--standby [-ftv] [NODE...]",
	.text =
	"Lets the nodes (default: this one) leave the cluster. Refused while packages\n"
	"run there, unless -f: then they are halted and, where switching allows,\n"
	"started on another node. If a primary or a package on DRBD could run nowhere\n"
	"else, it warns first, and at a terminal it asks.\n"
	"Refused while libvirt runs a job, such as a backup, on a guest of the node.\n\n"
	"With --standby a node stays a member and keeps its vote. Its packages move, also\n"
	"those with AUTO_RUN disabled, and it takes none until cmrunnode, even after a\n"
	"reboot. That is refused if a package would stay down, unless -f.\n\n"
	"  --standby  move the packages away, and keep the node in the cluster\n"
	"  -d         detach the packages: they keep running, unmonitored, until\n"
	"             their node rejoins\n"
	"  -f         halt or move packages first\n"
	"  -t         only say what would happen\n"
	"  -v         say what is done\n",
	.examples =
	"  cmhaltnode -f -t n2      where would its packages go?\n"
	"  cmhaltnode -f n2         before n2 is switched off\n"
	"  cmhaltnode --standby n2  before n2 is patched and rebooted\n",
};

struct how {
	bool force;
	bool verbose;
	bool preview;
	bool standby;
};

static int leave(const char *node, const struct how *how)
{
	json_t *args = utf8_pack("{s:b}", "force", how->force);
	int code;

	if (how->force && (cmd_guest_jobs_check_node(node) ||
			   (!how->preview && !cmd_replica_confirm(node, "leave", args)))) {
		json_decref(args);
		return cmd_error("%s stays in the cluster", node);
	}
	if (how->preview)
		return cluster_preview(node, "leave", args);
	code = cluster_remote_call(node, "leave", args, NULL);
	if (!code)
		cmd_halted(node);
	if (!code && how->verbose)
		printf("%s has left the cluster\n", node);
	return code;
}

static int halt_node(const char *node, const struct how *how)
{
	const struct cmd_standby standby = {
		.force = how->force, .preview = how->preview, .verbose = how->verbose,
	};

	return how->standby ? cmd_standby_begin(node, &standby) : leave(node, how);
}

static int detach_nodes(char **names, const struct how *how)
{
	json_t *nodes;

	if (how->standby)
		return cmd_usage_error("give either -d or --standby");
	if (how->force || how->preview)
		return cmd_usage_error("-d halts and moves no package: leave out -f and -t");
	nodes = *names ? json_array() : utf8_pack("[s]", cluster_self());
	for (; *names; names++)
		json_array_append_new(nodes, utf8_string(*names));
	return cmd_detach(nodes, how->verbose);
}

int cmhaltnode_main(int argc, char **argv)
{
	static const struct option longs[] = { { "standby", no_argument, NULL, STANDBY }, { } };
	struct how how = { 0 };
	bool detach = false;
	int option, code = CMD_OK;

	while ((option = cmd_option(argc, argv, "dftv", longs, &help)) != -1) {
		if (option == 'f')
			how.force = true;
		else if (option == 'd')
			detach = true;
		else if (option == STANDBY)
			how.standby = true;
		else if (option == 't')
			how.preview = true;
		else
			how.verbose = cmd_verbose();
	}
	if (detach)
		return detach_nodes(argv + optind, &how);
	if (optind == argc)
		return halt_node(cluster_self(), &how);
	for (; optind < argc; optind++)
		if (halt_node(argv[optind], &how))
			code = CMD_FAILED;
	return code;
}
