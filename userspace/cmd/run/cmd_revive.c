// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_revive.h"

#include <base/base_json.h>

#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_view.h"
#include "cmd_wait.h"

static bool any_is(const json_t *package, const char *state)
{
	return view_is(package, "state", state) ||
	       base_json_find(json_object_get(package, "instances"), "state", state);
}

/* The halt may have been repeated, or given up after a correction, so the state does not tell. */
bool cmd_revive_is_stuck(const json_t *package)
{
	return base_json_flag(package, "untried") &&
	       (view_is(package, "cause", "undo_failed") ||
		view_is(package, "cause", "halt_failed") ||
		view_is(package, "cause", "halt_timeout"));
}

bool cmd_run_is_outdated(const json_t *run)
{
	return base_json_flag(run, "changed_since_start") && !base_json_flag(run, "change_undone");
}

/* Nobody waits for the start of a definition that has been replaced: a restart ends it. */
static bool is_busy(const json_t *run)
{
	return view_is(run, "state", "halting") ||
	       (view_is(run, "state", "starting") && !cmd_run_is_outdated(run));
}

static bool any_is_busy(const json_t *package)
{
	const json_t *instance, *instances = json_object_get(package, "instances");
	size_t at;

	json_array_foreach(instances, at, instance)
		if (is_busy(instance))
			return true;
	return !instances && is_busy(package);
}

/*
 * It may still be failing from node to node; a @preview does not wait for that.
 * Return: a new reference; NULL after a message.
 */
static json_t *package_at_rest(const char *name, bool preview)
{
	const struct cmd_wait wait = cmd_wait_begin(CMD_WAIT_FOREVER);

	for (;;) {
		json_auto_t *status = NULL;
		json_t *package;

		if (cluster_call("status", cluster_only(name), &status))
			return NULL;
		package = view_find(status, "packages", name);
		if (preview || !any_is_busy(package))
			return package ? json_incref(package) : json_object();
		cmd_wait_more(&wait, "%s is %s", name, view_text(package, "status"));
	}
}

static int enable(const char *name, const char *node)
{
	if (cluster_call("modpkg", utf8_pack("{s:s,s:s*,s:b}", "package", name, "node", node,
					     "enable", true), NULL))
		return CMD_FAILED;
	printf("%s %s%s again\n", name, node ? "may run on " : "has AUTO_RUN enabled", node ?: "");
	return CMD_OK;
}

/* The stop has the mistake of the start. The cluster refuses this while the node sees remains. */
static int discard(const char *name, const json_t *run, const char *node)
{
	if (!view_is(run, "state", "halt_aborted"))
		return CMD_OK;
	return cluster_call("haltpkg", utf8_pack("{s:s,s:s*,s:b}", "package", name, "node", node,
						 "discard", true), NULL);
}

static bool always(const void *arg)
{
	return true;
}

/* With AUTO_RUN the cluster has begun the start already. */
static int start(const char *name, const char *node)
{
	json_auto_t *package = NULL;
	const json_t *run;

	if (cluster_call_unless(always, NULL, "runpkg",
				utf8_pack("{s:s,s:s*}", "package", name, "node", node), NULL))
		return CMD_FAILED;
	package = package_at_rest(name, false);
	if (!package)
		return CMD_FAILED;
	run = node ? view_find(package, "instances", node) : package;
	if (!view_is(run, "state", "running"))
		return cmd_error("%s did not start: %s; see tocsin why %s", name,
				 view_text(run, "why"), name);
	printf("%s runs on %s\n", name, node ?: view_text(run, "node"));
	return CMD_OK;
}

/* These two causes disable AUTO_RUN; the others disable the node. */
static int revive_failover(const json_t *package, const char *name)
{
	const json_t *node;
	size_t at;

	if (view_is(package, "cause", "start_exit_1") || view_is(package, "cause", "start_timeout"))
		return enable(name, NULL) ?: start(name, NULL);
	if (cmd_revive_is_stuck(package) && (discard(name, package, NULL) || enable(name, NULL)))
		return CMD_FAILED;
	json_array_foreach(json_object_get(package, "nodes"), at, node)
		if (!base_json_flag(node, "switching") && !base_json_flag(node, "on_purpose") &&
		    enable(name, view_text(node, "name")))
			return CMD_FAILED;
	return start(name, NULL);
}

int cmd_revive(const char *name, bool preview)
{
	json_auto_t *package = package_at_rest(name, preview);
	const json_t *instance;
	int code = CMD_OK;
	size_t at;

	if (!any_is(package, "failed") && !cmd_revive_is_stuck(package))
		return package ? CMD_OK : CMD_FAILED;
	if (preview) {
		printf("%s has failed, and would be enabled and started\n", name);
		return CMD_OK;
	}
	if (!view_is_multi_node(package))
		return revive_failover(package, name);
	json_array_foreach(json_object_get(package, "instances"), at, instance) {
		const char *node = view_text(instance, "name");
		bool failed = view_is(instance, "state", "failed") ||
			      (view_is(instance, "state", "halt_aborted") &&
			       cmd_revive_is_stuck(package));

		if (failed && cluster_is_member(node) &&
		    !base_json_flag(view_find(package, "nodes", node), "on_purpose") &&
		    (discard(name, instance, node) || enable(name, node) || start(name, node)))
			code = CMD_FAILED;
	}
	return code;
}
