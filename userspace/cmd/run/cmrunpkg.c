// SPDX-License-Identifier: GPL-2.0-or-later
/* cmrunpkg: run packages. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_packages.h"
#include "cmd_replicas.h"
#include "cmd_view.h"

static const struct cmd_help help = {
	.usage = "[-tv] [-n NODE]... [-m MODULE] [-e MODULE]... PACKAGE...\n"
		 "--copy[=in-place] [-t] -n NODE PACKAGE",
	.text =
	"Runs halted packages on a node (default: this one) and waits until they run.\n"
	"This undoes cmhaltpkg, so a package fails over again, but not cmmodpkg -d.\n"
	"A multi-node package starts on all of its nodes. Packages start in the order of\n"
	"their dependencies; no other package is halted or moved for them.\n\n"
	"  -n NODE    run there; may be repeated for a multi-node package\n"
	"  -m MODULE  in maintenance mode: end the start after this module\n"
	"  -e MODULE  in maintenance mode: leave this module out; may be repeated\n"
	"  --copy     copy the PostgreSQL replica on NODE again from the primary, and enable and\n"
	"             start it if it does not run. Its old data stay until the copy is whole;\n"
	"             with --copy=in-place they are deleted first\n"
	"  -t         only say what would happen\n"
	"  -v         say what is done\n",
	.examples =
	"  cmrunpkg -n n2 web\n"
	"  cmrunpkg --copy -n n3 db        replace the data of the replica on n3\n"
	"  cmrunpkg -m sg/filesystem db    only volume groups and file systems\n",
};

static const char *default_nodes(const char *package)
{
	json_t *status = NULL;
	bool all = !cluster_status(&status) &&
		   view_is_multi_node(view_find(status, "packages", package));

	json_decref(status);
	return all ? "its nodes" : cluster_self();
}

static int run(const char *package, const char *node, json_t *more, bool verbose, bool preview)
{
	const char *op = json_object_size(more) ? "runpart" : "runpkg";
	json_t *args;

	if (json_object_get(more, "copy"))
		return cmd_replica_copy(package, node, view_text(more, "copy"), preview);
	args = utf8_pack("{s:s,s:s}", "package", package, "node", node ? node : cluster_self());
	if (!node)
		json_object_set_new(args, "all", json_true());
	json_object_update(args, more);
	if (preview)
		return cluster_preview(cluster_self(), op, args);
	if (cluster_call(op, args, NULL))
		return CMD_FAILED;
	if (verbose)
		printf("%s runs on %s\n", package, node ? node : default_nodes(package));
	cluster_warn_started(package);
	return CMD_OK;
}

int cmrunpkg_main(int argc, char **argv)
{
	return cmd_packages_main(argc, argv, &help, false, run);
}
