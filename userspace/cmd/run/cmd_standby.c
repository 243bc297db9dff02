// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_standby.h"

#include <base/base.h>
#include <base/base_json.h>

#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_guest_job.h"
#include "cmd_move.h"
#include "cmd_replicas.h"
#include "cmd_view.h"
#include "cmd_wait.h"

/* A node that has just joined reports its disks and resources, and starts its instances. */
#define SETTLE_NS	(5 * BASE_NS_PER_S)
/* For replicated data to become current. */
#define CATCH_UP_NS	(600 * BASE_NS_PER_S)

static int no_cluster(void)
{
	return cmd_error("no node is in a running cluster: tocsin start --cluster starts it");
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
			cmd_error("warning: %s has failed, and is down; see tocsin why %s", name,
				  name);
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
	if (how->preview || !how->force) {
		int code = cmd_move_preview(member, "standby", args, how->force, &preview);

		if (code && preview)
			cmd_error("%s was not put in standby, and nothing was halted", node);
		if (code)
			return code;
	}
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

/* Return: by name, the node of each package that is to go back now. */
static json_t *places_due(const json_t *status, const char *node, const json_t *homes)
{
	json_t *places = json_object(), *package;
	size_t at;

	json_array_foreach(json_object_get(status, "packages"), at, package) {
		const char *name = view_text(package, "name");
		const json_t *home = json_object_get(homes, name);

		if (home ? json_is_string(home) && view_is(package, "state", "running") &&
			   !view_is(package, "node", json_string_value(home)) :
		    is_due_back(package, node))
			utf8_object_set_new(places, name,
					    utf8_string(json_string_value(home) ?: node));
	}
	return places;
}

/* Return: one of @places whose data on its node are being brought up to date; or NULL. */
static const char *catching_up(const json_t *status, json_t *places, const char *node)
{
	const json_t *home;
	const char *name;

	json_object_foreach(places, name, home)
		if (!strcmp(json_string_value(home), node) &&
		    cmd_replica_lags(status, view_find(status, "packages", name), node))
			return name;
	return NULL;
}

/* Return: places_due(), once the coordinator would accept them or time is up; or NULL. */
static json_t *places_await(const char *node, const json_t *homes)
{
	const struct cmd_wait wait = cmd_wait_begin(CMD_WAIT_FOREVER);
	u64 until_ns = 0;

	cmd_wait_more(&wait, "waiting until %s can take its packages", node);
	for (;;) {
		json_auto_t *status = status_at_rest(node);
		json_auto_t *places = places_due(status, node, homes);
		const char *lags = catching_up(status, places, node);

		if (!status)
			return NULL;
		if (!until_ns || (lags && cmd_wait_elapsed_ns(&wait) < CATCH_UP_NS))
			until_ns = base_clock_ns() + SETTLE_NS;
		if (base_clock_ns() >= until_ns || cmd_move_possible(node, places))
			return json_incref(places);
		if (lags)
			cmd_wait_more(&wait, "waiting until %s has the data of %s", node, lags);
		else
			cmd_wait_more(&wait, "waiting until %s can take its packages", node);
	}
}

/* Packages of other nodes may have made way; it is no failure if those cannot return. */
static int all_back_check(json_t *places, const char *node)
{
	json_auto_t *status = status_at_rest(node);
	const json_t *home;
	const char *name;
	bool all = true;

	if (!status)
		return CMD_FAILED;
	json_object_foreach(places, name, home) {
		const json_t *now = view_find(status, "packages", name);

		if (view_is(now, "node", json_string_value(home)) &&
		    view_is(now, "state", "running"))
			continue;
		if (base_json_is(places, name, node))
			all = false;
		else
			cmd_error("warning: %s is not back on %s", name, json_string_value(home));
	}
	return all ? CMD_OK : cmd_error("%s takes packages again, but not all are back", node);
}

static int bring_back(const char *node, const json_t *homes)
{
	json_auto_t *places = places_await(node, homes);

	cmd_progress_end();
	if (!places)
		return CMD_FAILED;
	cmd_move(&(struct cmd_move){ .member = node, .partly = true }, places);
	tell_places(node, node, false);
	return all_back_check(places, node);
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
	json_auto_t *args = utf8_pack("{s:s,s:b}", "node", node, "moves_follow",
				      !how->preview && (how->bring_back || how->moves_follow));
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
	code = how->preview ? CMD_OK : bring_back(node, how->homes);
	if (!code && (how->preview || how->verbose))
		tell_return(status, node, how);
	return code;
}
