// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_standby.h"

#include <base/base.h>
#include <base/base_json.h>

#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_guest_job.h"
#include "cmd_packages.h"
#include "cmd_replicas.h"
#include "cmd_view.h"
#include "cmd_wait.h"

/* A node that has just joined reports its disks and resources, and starts its instances. */
#define SETTLE_NS	(5 * BASE_NS_PER_S)
/* For replicated data to become current. */
#define CATCH_UP_NS	(600 * BASE_NS_PER_S)

static int no_cluster(void)
{
	return cmd_error("no node is in a running cluster: cmruncl starts it");
}

static json_t *preview_args(const char *op, json_t *args)
{
	return utf8_pack("{s:s, s:O}", "op", op, "args", args);
}

/* A node that fails its check tells the cluster, so the next preview prefers another one. */
static int targets_find(const char *member, json_t *args, json_t **preview)
{
	for (int tries = 0; tries < 3; tries++) {
		json_auto_t *before = *preview;

		*preview = NULL;
		if (cluster_remote_call(member, "preview", preview_args("standby", args), preview))
			return CMD_FAILED;
		if (base_json_flag(args, "force"))
			return CMD_OK;
		if (json_equal(before, *preview) ||
		    cmd_guest_jobs_check(json_object_get(*preview, "effects")))
			break;
		if (!cmd_targets_check(json_object_get(*preview, "effects")))
			return CMD_OK;
	}
	return cmd_error("%s was not put in standby, and nothing was halted",
			 base_json_text(args, "node"));
}

/* Says where its packages are.  Those that are down are named in any case. */
static void tell_places(const char *member, const char *node, bool verbose)
{
	json_auto_t *status = cluster_ask(member, "status", NULL);
	const json_t *package;
	size_t at;

	json_array_foreach(json_object_get(status, "packages"), at, package) {
		const char *name = view_text(package, "name");
		bool own = view_is(package, "left", node);

		if (own && view_is(package, "state", "failed"))
			cmd_error("warning: %s has failed, and is down; see cmwhy %s", name, name);
		/* One that came here from another node in standby names that one. */
		else if (json_object_get(package, "left") &&
			 view_is(package, "status", "start_wait"))
			cmd_error("warning: %s is down, and waits for a node", name);
		else if (own && verbose && view_is(package, "state", "running"))
			printf("%s runs on %s\n", name, view_text(package, "node"));
	}
}

static int tell_failure(const char *member, const char *node)
{
	json_auto_t *status = cluster_ask(member, "status", NULL);

	if (status && !base_json_flag(view_find(status, "nodes", node), "standby"))
		cmd_error("%s is not in standby", node);
	return CMD_FAILED;
}

int cmd_standby_begin(const char *node, const struct cmd_standby *how)
{
	json_auto_t *args = utf8_pack("{s:s, s:b}", "node", node, "force", how->force);
	const char *member = cluster_member();
	json_auto_t *preview = NULL;

	if (!member)
		return no_cluster();
	if ((how->preview || !how->force) && targets_find(member, args, &preview))
		return CMD_FAILED;
	if (how->preview) {
		cluster_preview_print(preview);
		return CMD_OK;
	}
	if (how->force &&
	    (cmd_guest_jobs_check_node(node) || !cmd_replica_confirm(member, "standby", args)))
		return cmd_error("%s was not put in standby", node);
	if (cluster_remote_call(member, "standby", json_incref(args), NULL))
		return tell_failure(member, node);
	tell_places(member, node, how->verbose);
	if (how->verbose)
		printf("%s is in standby\n", node);
	return CMD_OK;
}

/* ---- the way back ---- */

static bool is_changing(const json_t *run)
{
	return view_is(run, "state", "starting") || view_is(run, "state", "halting") ||
	       view_is(run, "migration", "copy");
}

/* Return: a package that starts or halts on @node, or moves after it has left; or NULL. */
static const char *changing(const json_t *status, const char *node)
{
	const json_t *package;
	size_t at;

	json_array_foreach(json_object_get(status, "packages"), at, package)
		if (is_changing(view_find(package, "instances", node)) ||
		    (view_is(package, "left", node) && is_changing(package)))
			return view_text(package, "name");
	return NULL;
}

/* Return: the status when none does any more; NULL after a message. */
static json_t *status_at_rest(const char *node)
{
	const struct cmd_wait wait = cmd_wait_begin(CMD_WAIT_FOREVER);

	for (;;) {
		json_auto_t *status = NULL;

		if (cluster_remote_call(node, "status", NULL, &status))
			return NULL;
		if (!changing(status, node))
			return json_incref(status);
		cmd_wait_more(&wait, "waiting for %s", changing(status, node));
	}
}

static bool is_due_back(const json_t *package, const char *node)
{
	return view_is(package, "left", node) && view_find(package, "nodes", node) &&
	       (view_is(package, "state", "running") || view_is(package, "status", "start_wait"));
}

/* Return: a package that has left @node, and whose data there are being brought up to date. */
static const char *catching_up(const json_t *status, const char *node)
{
	const json_t *package;
	size_t at;

	json_array_foreach(json_object_get(status, "packages"), at, package)
		if (is_due_back(package, node) && cmd_replica_lags(status, package, node))
			return view_text(package, "name");
	return NULL;
}

/* Return: false also if the cluster does not come to rest. */
static bool has_come_back(const char *package, const char *node)
{
	json_auto_t *status = status_at_rest(node);
	const json_t *now = view_find(status, "packages", package);

	return view_is(now, "node", node) && view_is(now, "state", "running");
}

/* @patient: what the cluster would refuse now is left for later.  Return: -1 in that case. */
static int move_back(const char *package, const char *node, bool patient)
{
	json_auto_t *args = utf8_pack("{s:s, s:s}", "package", package, "node", node);
	json_auto_t *preview = cluster_ask(node, "preview", preview_args("movepkg", args));
	json_auto_t *status = NULL;
	const json_t *now;

	if (!preview && patient)
		return -1;
	if (cmd_guest_jobs_check(json_object_get(preview, "effects")) ||
	    cmd_targets_check(json_object_get(preview, "effects")))
		return cmd_error("%s was not moved back to %s", package, node);
	/* Failbacks go first. One may have brought this package back during the check. */
	status = status_at_rest(node);
	if (!status)
		return CMD_FAILED;
	now = view_find(status, "packages", package);
	if (view_is(now, "node", node) && view_is(now, "state", "running"))
		return CMD_OK;
	if (!cluster_remote_call(node, "movepkg", json_incref(args), NULL))
		return CMD_OK;
	/* A failback begins when the node has compared its files, perhaps just before this move. */
	return view_is(now, "failback_policy", "automatic") && has_come_back(package, node) ?
	       CMD_OK : CMD_FAILED;
}

/* Tries each package that is not in @skip, and adds those that fail.  Return: one is left. */
static bool move_all_back(const char *node, const json_t *status, bool patient, json_t *skip)
{
	json_auto_t *now = NULL;
	const json_t *package;
	bool later = false;
	size_t at;

	json_array_foreach(json_object_get(status, "packages"), at, package) {
		const char *name = view_text(package, "name");
		int code;

		/* It may have gone along with another one. */
		if (json_object_get(skip, name) || !is_due_back(package, node) ||
		    (now && !is_due_back(view_find(now, "packages", name), node)))
			continue;
		code = move_back(name, node, patient);
		later |= code < 0;
		if (code > 0)
			utf8_object_set_new(skip, name, json_true());
		if (code)
			continue;
		json_decref(now);
		now = cluster_ask(node, "status", NULL);
	}
	return later;
}

static int bring_back(const char *node, const json_t *stay)
{
	const struct cmd_wait wait = cmd_wait_begin(CMD_WAIT_FOREVER);
	u64 until_ns = 0;
	json_auto_t *skip = json_deep_copy(stay) ?: json_object();

	cmd_wait_more(&wait, "waiting until %s can take its packages", node);
	for (bool later = true; later; ) {
		json_auto_t *status = status_at_rest(node);
		const char *lags;

		if (!status)
			return CMD_FAILED;
		lags = catching_up(status, node);
		if (!until_ns || (lags && cmd_wait_elapsed_ns(&wait) < CATCH_UP_NS))
			until_ns = base_clock_ns() + SETTLE_NS;
		later = move_all_back(node, status, base_clock_ns() < until_ns, skip);
		if (later && lags)
			cmd_wait_more(&wait, "waiting until %s has the data of %s", node, lags);
		else if (later)
			cmd_wait_more(&wait, "waiting until %s can take its packages", node);
	}
	cmd_progress_end();
	tell_places(node, node, false);
	if (json_object_size(skip) > json_object_size(stay))
		return cmd_error("%s takes packages again, but not all are back", node);
	return CMD_OK;
}

/* @before: the status before the end of the standby. */
static void tell_return(const json_t *before, const char *node, const struct cmd_standby *how)
{
	const json_t *package;
	size_t at;

	json_array_foreach(json_object_get(before, "packages"), at, package) {
		if (!is_due_back(package, node))
			continue;
		if (!how->preview)
			printf("%s is back on %s\n", view_text(package, "name"), node);
		else if (view_is(package, "state", "running"))
			printf("%s would be brought back from %s, if %s can take it\n",
			       view_text(package, "name"), view_text(package, "node"), node);
	}
}

int cmd_standby_end(const char *node, const struct cmd_standby *how)
{
	const char *member = how->preview ? cluster_member() : node;
	json_auto_t *args = utf8_pack("{s:s}", "node", node);
	json_auto_t *status = NULL;
	int code = CMD_OK;
	bool standby;

	if (!member)
		return no_cluster();
	if (cluster_remote_call(member, "status", NULL, &status))
		return CMD_FAILED;
	standby = base_json_flag(view_find(status, "nodes", node), "standby");
	if (how->preview)
		code = cluster_preview(member, standby ? "resume" : "join", json_incref(args));
	else if (standby)
		code = cluster_remote_call(member, "resume", json_incref(args), NULL);
	else if (base_json_find(json_object_get(status, "packages"), "status", "unknown"))
		/* The cluster has just formed, and has not read the saved standby yet. */
		json_decref(cluster_ask(member, "resume", json_incref(args)));
	if (!code && standby && how->verbose && !how->preview)
		printf("%s takes packages again\n", node);
	if (code || !how->bring_back)
		return code;
	code = how->preview ? CMD_OK : bring_back(node, how->stay);
	if (!code && (how->preview || how->verbose))
		tell_return(status, node, how);
	return code;
}
