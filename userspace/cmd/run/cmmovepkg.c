// SPDX-License-Identifier: GPL-2.0-or-later
/* cmmovepkg: move packages. The package manager does it; the command checks the target first. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_guest_job.h"
#include "cmd_packages.h"
#include "cmd_view.h"

#include <string.h>
#include <base/base_json.h>

static const struct cmd_help help = {
	.usage = "[-ftv] [-n NODE] PACKAGE...",
	.text =
	"Moves running packages to another node, and waits until they run there.\n"
	"AUTO_RUN stays as it is. Packages that must be on the same node move along.\n"
	"Nothing is halted if the node may not or cannot take them, or if it lacks one\n"
	"of their scripts, units or disks. If a start there fails, all go back.\n"
	"A virtual machine with live_migration runs on during its move.\n"
	"A virtual machine is not moved during a backup or another job of libvirt.\n"
	"Interrupting the command does not stop a move that has begun.\n\n"
	"  -n NODE  move there (default: the first other node that may take the package)\n"
	"  -f       do not check the scripts, units and disks of the node first;\n"
	"           without live_migration, shut a guest down even during a job\n"
	"  -t       only check, and say what would happen\n"
	"  -v       say what is done\n",
	.examples =
	"  cmmovepkg -n n2 web\n"
	"  cmmovepkg -t web      where would it go, and could it start there?\n",
};

/* @trial: only the checks, in silence */
struct move {
	const char *node;
	bool force;
	bool preview;
	bool verbose;
	bool trial;
};

/* @node: NULL if any other will do */
struct goal {
	const char *package;
	const char *node;
};

/* The node on which the package is up, or NULL. */
static const char *node_of(const json_t *status, const char *name)
{
	const json_t *package = view_find(status, "packages", name);

	if (!view_is(package, "status", "up") && !view_is(package, "status", "restarting"))
		return NULL;
	return json_string_value(json_object_get(package, "node"));
}

/* An earlier move to the same node may end just before a request, which is then refused. */
static bool is_reached(const void *arg)
{
	const struct goal *goal = arg;
	json_auto_t *status = NULL;
	const char *node;

	if (!goal->node || cluster_status(&status))
		return false;
	node = node_of(status, goal->package);
	return node && !strcmp(node, goal->node);
}

static json_t *request_args(const char *package, const char *node)
{
	return utf8_pack("{s:s,s:s*}", "package", package, "node", node);
}

static int carry_out(const struct move *move, const char *package, const json_t *effects)
{
	const json_t *effect, *own = base_json_find(effects, "package", package);
	/* It goes to the node that was checked. */
	const char *node = move->node ?: json_string_value(json_object_get(own, "to"));
	size_t at;

	if (cluster_call_unless(is_reached, &(struct goal){ package, node }, "movepkg",
				request_args(package, node), NULL))
		return CMD_FAILED;
	if (move->verbose && !own)
		printf("%s runs on %s\n", package, node ?: "another node");
	json_array_foreach(effects, at, effect) {
		if (!base_json_is(effect, "action", "move"))
			continue;
		if (move->verbose)
			printf("%s runs on %s\n", base_json_text(effect, "package"),
			       base_json_text(effect, "to"));
		cluster_warn_started(base_json_text(effect, "package"));
	}
	return CMD_OK;
}

static int preview_get(const struct move *move, const char *package, json_t **preview)
{
	json_decref(*preview);
	*preview = NULL;
	return cluster_call_unless(is_reached, &(struct goal){ package, move->node }, "preview",
				   utf8_pack("{s:s,s:o}", "op", "movepkg", "args",
					     request_args(package, move->node)), preview);
}

/* A node that fails its check tells the cluster, so the next preview prefers another one. */
static int target_find(const struct move *move, const char *package, json_t **preview)
{
	json_auto_t *tried = json_object();

	do {
		const json_t *effects;
		const char *node;

		if (preview_get(move, package, preview))
			return CMD_FAILED;
		effects = json_object_get(*preview, "effects");
		node = base_json_text(base_json_find(effects, "package", package), "to");
		if (json_object_get(tried, node) || (!move->force && cmd_guest_jobs_check(effects)))
			break;
		if (move->force || !cmd_targets_check(effects))
			return CMD_OK;
		utf8_object_set_new(tried, node, json_true());
	} while (!move->node);
	return cmd_error("%s was not moved, and nothing was halted", package);
}

static int move_one(const struct move *move, const char *package)
{
	json_auto_t *preview = NULL;
	const json_t *effects;

	if ((move->preview || !move->force) && target_find(move, package, &preview))
		return CMD_FAILED;
	if (!preview && (move->preview || !move->force))
		return CMD_OK;
	effects = json_object_get(preview, "effects");
	if (move->trial)
		return CMD_OK;
	if (!move->preview)
		return carry_out(move, package, effects);
	cluster_preview_print(preview);
	return CMD_OK;
}

/* It may have gone along with another one since @first, the status when the command began. */
static int move_unless_there(const struct move *move, const json_t *first, const char *name)
{
	const json_t *before = view_find(first, "packages", name);
	json_auto_t *status = NULL;
	const char *node;

	if (cluster_status(&status))
		return CMD_FAILED;
	node = node_of(status, name);
	if (!node)
		return move_one(move, name);
	if (move->node ? strcmp(move->node, node) != 0 : view_is(before, "node", node))
		return move_one(move, name);
	if (!move->trial && (move->verbose || move->preview))
		printf("%s runs on %s already\n", name, node);
	return CMD_OK;
}

/* One that cannot move, or a node's name in place of a package's, keeps all where they are. */
static int check_all(const struct move *move, const json_t *first, char **names)
{
	struct move trial = *move;
	int code = CMD_OK;

	trial.trial = true;
	for (; *names; names++) {
		if (!view_find(first, "packages", *names))
			code = cmd_error("%s: no package of the cluster has this name%s", *names,
					 view_find(first, "nodes", *names) ? "; a node needs -n" :
					 "");
		else if (!move->force && move_unless_there(&trial, first, *names))
			code = CMD_FAILED;
	}
	return code ? cmd_error("no package was moved") : CMD_OK;
}

int cmmovepkg_main(int argc, char **argv)
{
	json_auto_t *first = NULL;
	struct move move = { 0 };
	int option, code = CMD_OK;

	while ((option = cmd_option(argc, argv, "ftvn:", NULL, &help)) != -1) {
		if (option == 'n' && move.node)
			return cmd_usage_error("give -n once");
		if (option == 'n')
			move.node = optarg;
		else if (option == 'f')
			move.force = true;
		else if (option == 't')
			move.preview = true;
		else
			move.verbose = cmd_verbose();
	}
	if (optind == argc)
		return cmd_usage_error("name at least one package");
	if (cluster_status(&first))
		return CMD_FAILED;
	cmd_packages_sort(first, argv + optind, argc - optind, false);
	if (argc - optind > 1 && !move.preview && check_all(&move, first, argv + optind))
		return CMD_FAILED;
	for (; optind < argc; optind++)
		if (move_unless_there(&move, first, argv[optind]))
			code = CMD_FAILED;
	return code;
}
