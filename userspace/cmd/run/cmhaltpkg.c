// SPDX-License-Identifier: GPL-2.0-or-later
/* cmhaltpkg: halt packages. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_packages.h"
#include "cmd_replicas.h"
#include "cmd_view.h"

#include <conf/conf.h>

static const struct cmd_help help = {
	.usage = "[-stv] [--abandon] [-n NODE]... PACKAGE...",
	.text =
	"Halts packages wherever they run and waits for it. AUTO_RUN is disabled, so\n"
	"that they stay halted until cmrunpkg or cmmodpkg -e, also when the cluster restarts.\n"
	"Packages that depend on them are halted first, and keep their AUTO_RUN. If -n halts\n"
	"the only replica that can be primary, it warns first, and at a terminal it asks.\n\n"
	"  -n NODE    only there; may be repeated for a multi-node package\n"
	"  --abandon  count the package as halted; if a part of it is left, it runs twice.\n"
	"             After a failed halt, first end all of it by hand. If it is detached,\n"
	"             first power its node off: refused while the node answers, or its\n"
	"             fence device says that it is on\n"
	"  -s         in maintenance mode: halt what a partial start has started, as a\n"
	"             halt without -s does, too\n"
	"  -t         only say what would happen\n"
	"  -v         say what is done\n",
	.examples = "  cmhaltpkg web\n",
};

static char *halted[CONF_PACKAGES_MAX];
static int halted_count;

static int check_power(const char *name, const char *node)
{
	json_auto_t *reply = NULL;
	const json_t *device;
	int code;

	cmd_progress("asking the fence devices of %s", node);
	code = cluster_conf_call("fence", utf8_pack("{s:s,s:s}", "node", node, "action", "status"),
				 &reply);
	cmd_progress_end();
	if (code)
		return CMD_FAILED;
	if (view_is(reply, "state", "on"))
		return cmd_error("%s is not abandoned: the fence device of node %s says that it is "
				 "on, so it may still run the package. Power %s off first", name,
				 node, node);
	device = json_array_get(json_object_get(reply, "devices"), 0);
	if (!view_is(reply, "state", "off"))
		cmd_error("warning: no fence device confirms that %s is off, so your word counts "
			  "(%s: %s)", node, view_text(device, "agent"), view_text(device, "why"));
	return CMD_OK;
}

/* A node that answers may still run the package, and can attach it. */
static int check_abandon(const char *name, const char *node)
{
	json_auto_t *status = NULL;
	const json_t *package;
	bool answers;

	if (cluster_status(&status))
		return CMD_FAILED;
	package = view_find(status, "packages", name);
	if (!view_is_multi_node(package))
		node = view_is(package, "status", "detached") ? view_text(package, "node") : NULL;
	if (!node || view_is(view_find(status, "nodes", node), "state", "running"))
		return CMD_OK;
	if (cluster_node_answers(node, &answers))
		return CMD_FAILED;
	if (!answers)
		return json_object_get(view_find(status, "nodes", node), "fence_devices") ?
		       check_power(name, node) : CMD_OK;
	return cmd_error("%s is not abandoned: node %s answers, and may still run it. Run tocsin "
			 "start %s, then tocsin stop %s; or power %s off first", name, node, node,
			 name, node);
}

/* A runbook that gives -s expects a package under maintenance, not one that serves clients. */
static int check_partial(const char *name)
{
	json_auto_t *status = NULL;
	const json_t *package;

	if (cluster_status(&status))
		return CMD_FAILED;
	package = view_find(status, "packages", name);
	if (!package || json_object_get(package, "maintenance"))
		return CMD_OK;
	return cmd_error("-s ends a partial start, and %s is not in maintenance mode; leave out -s "
			 "to halt it", name);
}

/* The halt goes on after a dependant's halt has failed. */
static void failed_halts_tell(void)
{
	json_auto_t *status = cluster_ask(cluster_self(), "status",
					  cluster_only_these(halted, halted_count));
	const json_t *package;
	size_t at;

	json_array_foreach(json_object_get(status, "packages"), at, package) {
		const char *name = view_text(package, "name");

		if (view_is(package, "state", "halt_aborted") &&
		    json_array_size(json_object_get(package, "dependencies")))
			cmd_error("warning: %s could not be halted, and parts of it may still run: "
				  "%s. Try again with tocsin stop %s", name,
				  view_text(package, "why"), name);
	}
}

static int halt(const char *package, const char *node, json_t *more, bool verbose, bool preview)
{
	json_t *args;

	if (json_object_get(more, "abandon") && check_abandon(package, node))
		return CMD_FAILED;
	if (json_object_get(more, "partial") && check_partial(package))
		return CMD_FAILED;
	args = utf8_pack("{s:s,s:s*}", "package", package, "node", node);
	json_object_update(args, more);
	json_object_del(args, "partial");
	if (preview)
		return cluster_preview(cluster_self(), "haltpkg", args);
	if (node && !cmd_replica_confirm(cluster_self(), "haltpkg", args)) {
		json_decref(args);
		return cmd_error("%s stays up on %s", package, node);
	}
	if (cluster_call("haltpkg", args, NULL))
		return CMD_FAILED;
	if (halted_count < CONF_PACKAGES_MAX)
		halted[halted_count++] = (char *)package;
	if (verbose)
		printf("%s is halted%s%s\n", package, node ? " on " : "", node ? node : "");
	return CMD_OK;
}

int cmhaltpkg_main(int argc, char **argv)
{
	int code = cmd_packages_main(argc, argv, &help, true, halt);

	if (!code && halted_count)
		failed_halts_tell();
	return code;
}
