// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_plan.h"
#include "cmd_cluster.h"
#include "cmd_drill_guest.h"
#include "cmd_drill_restore.h"
#include "cmd_wait.h"

#include <base/base_sentence.h>
#include <conf/conf_replica.h>
#include <conf/conf_service.h>
#include <status/problem.h>
#include <status/reports.h>

#define REPORTS_NS	(20 * BASE_NS_PER_S)
/* For a package that is just starting, or a replica that is nearly current. */
#define PATIENCE_NS	(30 * BASE_NS_PER_S)

#define note(drill, ...) json_array_append_new((drill)->notes, utf8_sprintf(__VA_ARGS__))

/* ---- the packages that are concerned ---- */

static void party_add(struct drill *drill, const char *name)
{
	if (*name && !base_json_has(drill->party, name))
		json_array_append_new(drill->party, utf8_string(name));
}

/* Packages that need @member, and failover packages that @member needs on its own node. */
static void party_extend(struct drill *drill, const char *member)
{
	const json_t *package, *edge;
	size_t i, k;

	party_add(drill, base_json_text(drill_package(drill, member), "primary_of"));
	json_array_foreach(json_object_get(drill->status, "packages"), i, package)
		json_array_foreach(json_object_get(package, "dependencies"), k, edge) {
			const char *needed = view_text(edge, "package");

			if (!view_is(edge, "condition", "UP") || view_is(package, "status", "down"))
				continue;
			if (!strcmp(needed, member))
				party_add(drill, view_text(package, "name"));
			if (view_is(package, "name", member) && *drill_owner(drill, needed) &&
			    view_is(edge, "location", "same_node"))
				party_add(drill, needed);
		}
}

/* ---- a degraded cluster ---- */

static bool hinders(const struct drill *drill, const json_t *problem)
{
	if (!view_is(problem, "kind", "package"))
		return problem_takeover(problem) != TAKEOVER_UNAFFECTED ||
		       problem_severity(problem) == PROBLEM_CRITICAL ||
		       (view_is(problem, "kind", "node") &&
			problem_severity(problem) == PROBLEM_NOTICE) ||
		       view_is(problem, "id", "node_missing");
	if (!base_json_has(drill->party, view_text(problem, "object")))
		return false;
	/* These findings may be a minute old. The drill checks each node before it moves there. */
	if (view_is(problem, "id", "standby_not_ready") ||
	    (view_is(problem, "id", "no_failover_node") && *base_json_text(problem, "node")))
		return false;
	return problem_takeover(problem) != TAKEOVER_UNAFFECTED ||
	       problem_severity(problem) != PROBLEM_WARNING ||
	       view_is(problem, "id", "package_partly_down");
}

/* A drill of fence devices asks them itself, halts its node in order, and needs no tie-breaker. */
static bool awaits_this_drill(const struct drill *drill, const json_t *problem)
{
	static const char *const ids[] = {
		"fence_device_down", "fence_impossible", "fence_unproved", "fence_unproved_needed",
		"no_tie_breaker",
	};

	for (size_t i = 0; !drill->package && i < sizeof(ids) / sizeof(ids[0]); i++)
		if (view_is(problem, "id", ids[i]))
			return true;
	return false;
}

static json_t *hindrances(struct drill *drill, bool *passing)
{
	json_auto_t *reports = reports_ask(cmd_path(CMD_RUN, "."), drill->status, REPORTS_NS);
	json_auto_t *all = problem_list(drill->status, reports);
	json_t *found = json_array(), *problem;
	size_t at;

	json_array_foreach(all, at, problem) {
		if (!hinders(drill, problem) || awaits_this_drill(drill, problem))
			continue;
		json_array_append(found, problem);
		*passing &= problem_has(problem, PROBLEM_SLOW) ||
			    view_is(problem, "id", "package_changing") ||
			    view_is(problem, "id", "no_tie_breaker");
	}
	return found;
}

bool drill_is_healthy(struct drill *drill)
{
	const struct cmd_wait wait = cmd_wait_begin(PATIENCE_NS);

	while (drill_look(drill)) {
		bool passing = true;
		json_auto_t *found = hindrances(drill, &passing);
		const json_t *problem = json_array_get(found, 0);
		size_t at;

		if (!problem)
			return true;
		if (passing && cmd_wait_more(&wait, "waiting: %s", view_text(problem, "text")))
			continue;
		json_array_foreach(found, at, problem)
			cmd_error("%s. %s%s%s", view_text(problem, "text"),
				  view_text(problem, "remedy"),
				  *view_text(problem, "command") ? "\n    " : "",
				  view_text(problem, "command"));
		break;
	}
	return false;
}

static int health_check(struct drill *drill)
{
	if (drill_is_healthy(drill))
		return CMD_OK;
	return cmd_error("the cluster or %s is degraded, so the drill has not begun", drill->name);
}

/* ---- the steps ---- */

static json_t *step_add(struct drill *drill, const char *action, const char *node)
{
	json_t *step = utf8_pack("{s:s,s:s}", "action", action, "node", node);

	json_array_append_new(drill->steps, step);
	drill_set(step, "text", "%s %s%s", action, !strcmp(action, "move") ? "to " :
		  !strcmp(action, "check") ? "on " : "", node);
	return step;
}

static void optional_add(struct drill *drill, const char *action, const char *node)
{
	json_object_set_new(step_add(drill, action, node), "if_needed", json_true());
}

/* The cluster may interrupt further packages, for an exclusion or a capacity. */
static void effects_add(struct drill *drill, const char *node)
{
	json_auto_t *preview = drill_call(drill, NULL, "preview",
					  utf8_pack("{s:s,s:{s:s,s:s}}", "op", "movepkg", "args",
						    "package", drill->name, "node", node));
	const json_t *effect;
	size_t at;

	json_array_foreach(json_object_get(preview, "effects"), at, effect) {
		const char *name = view_text(effect, "package");

		if (json_object_get(drill->before, name))
			continue;
		drill_remember(drill, name);
		note(drill, "With the move to %s, %s.", node, view_text(effect, "text"));
	}
}

/* Return: the last standby, or NULL. */
static const char *moves_add(struct drill *drill)
{
	const json_t *node, *package = view_find(drill->first, "packages", drill->name);
	const char *standby = NULL;
	size_t at;

	json_array_foreach(json_object_get(package, "nodes"), at, node) {
		const char *name = view_text(node, "name");
		json_t *step = strcmp(name, drill->home) ? step_add(drill, "move", name) : NULL;

		if (step && base_json_flag(node, "switching")) {
			standby = name;
			effects_add(drill, name);
		} else if (step) {
			drill_set(step, "result", "skipped");
			drill_set(step, "note", "%s is disabled on %s", drill->name, name);
		}
	}
	step_add(drill, "move", drill->home);
	return standby;
}

static json_t *kill_add(struct drill *drill, const struct conf_package *package, u8 index,
			const char *node, const char *verb)
{
	json_t *step = step_add(drill, "kill", node);

	drill_set(step, "package", "%s", package->name);
	drill_set(step, "service", "%s", package->service[index].name);
	drill_set(step, "text", "%s %s on %s", verb, package->service[index].name, node);
	return step;
}

/* An agent does not tell which of its processes is the main one. */
static void crashes_add(struct drill *drill, const char *node)
{
	const struct conf_package *package = drill->package;

	for (u8 i = 0; i < package->service_count; i++) {
		if (package->service[i].fail_fast ||
		    conf_service_next(drill->remote.conf, package, i, NULL, "ocf_agent"))
			continue;
		json_object_update_new(
			kill_add(drill, package, i, node, "crash"),
			utf8_pack("{s:b,s:b}", "main_only", true, "if_needed",
				  true));
		optional_add(drill, "move", node);
	}
}

static void kills_add(struct drill *drill, const struct conf_package *package, const char *node,
		      bool fail_fast)
{
	for (u8 i = 0; package && i < package->service_count; i++) {
		json_t *step;

		if (package->service[i].fail_fast != fail_fast)
			continue;
		step = kill_add(drill, package, i, node, "kill");
		if (fail_fast && !drill->reset) {
			drill_set(step, "result", "skipped");
			drill_set(step, "note", "a fail-fast service is killed only with --reset");
			continue;
		}
		if (fail_fast) {
			json_object_set_new(step, "fail_fast", json_true());
			drill_set(step, "note", "the service is fail-fast, and may reset %s", node);
			optional_add(drill, "rejoin", node);
		}
		optional_add(drill, "move", node);
	}
}

/* Everything on the node is interrupted. */
static int reset_check(struct drill *drill, const char *node)
{
	const json_t *package;
	size_t at;

	if (strcmp(node, drill->home) && json_array_size(drill->barred))
		return cmd_error("a drill does not reset the node that leads it, and the automatic "
				 "failback keeps %s here; give the command on %s",
				 drill->name, node);
	if (strcmp(node, drill->home))
		note(drill, "%s leads the drill, so %s is reset in its place.", drill->home, node);
	json_array_foreach(json_object_get(drill->status, "packages"), at, package) {
		const char *name = view_text(package, "name");

		if (!base_json_flag(view_find(package, "nodes", node), "current") ||
		    json_object_get(drill->before, name))
			continue;
		if (base_json_flag(package, "maintenance") || !view_is(package, "state", "running"))
			return cmd_error("%s cannot be reset: the state of %s there is %s", node,
					 name, view_text(package, "state"));
		drill_remember(drill, name);
		note(drill, "The reset of %s also interrupts %s, and whatever needs that package.",
		     node, name);
	}
	return CMD_OK;
}

/* ---- what the administrator must know ---- */

/* The cluster refuses a move that a failback would undo. */
static void failback_bar(struct drill *drill, const json_t *package)
{
	const json_t *node;
	size_t at;

	if (!view_is(package, "failback_policy", "automatic") ||
	    !view_is(package, "node", drill->home))
		return;
	json_array_foreach(json_object_get(package, "nodes"), at, node)
		if (base_json_flag(node, "switching"))
			json_array_append_new(drill->barred, utf8_sprintf(
				"%s %s", view_text(package, "name"), view_text(node, "name")));
	note(drill, "%s has automatic failback, so its other nodes are disabled while it is away "
	     "from %s.", view_text(package, "name"), drill->home);
}

static void risks_note(struct drill *drill, const char *name)
{
	const struct conf_package *package = conf_package_by_name(drill->remote.conf, name);
	const json_t *live = drill_package(drill, name);
	bool fail_fast = package && package->node_fail_fast;

	for (u8 i = 0; package && i < package->service_count; i++)
		fail_fast |= package->service[i].fail_fast;
	if (strcmp(name, drill->name))
		note(drill, "%s is tied to %s, and is interrupted too.", name, drill->name);
	if (fail_fast)
		note(drill, "%s is fail-fast: if it fails on a node, that node is reset.", name);
	if (base_json_flag(live, "changed_since_start"))
		note(drill, "%s has changed since its start. The drill applies the change.", name);
	failback_bar(drill, live);
}

static int steps_add(struct drill *drill)
{
	const struct conf_package *replicas = conf_replicas_of(drill->remote.conf, drill->package);
	const char *standby, *victim = drill->home;

	step_add(drill, "check", drill->home);
	standby = moves_add(drill);
	if (!standby)
		return cmd_error("no other node may run %s; see tocsin status -v %s", drill->name,
				 drill->name);
	kills_add(drill, drill->package, drill->home, false);
	kills_add(drill, replicas, drill->home, false);
	crashes_add(drill, drill->home);
	if (drill->reset && !strcmp(victim, cluster_self())) {
		victim = standby;
		step_add(drill, "move", victim);
	}
	kills_add(drill, drill->package, victim, true);
	kills_add(drill, replicas, victim, true);
	if (!drill->reset)
		return CMD_OK;
	step_add(drill, "reset", victim);
	step_add(drill, "rejoin", victim);
	optional_add(drill, "move", drill->home);
	return reset_check(drill, victim);
}

int drill_plan(struct drill *drill)
{
	const json_t *name;
	size_t at;

	party_add(drill, drill->name);
	json_array_foreach(drill->party, at, name)
		party_extend(drill, json_string_value(name));
	if (health_check(drill))
		return CMD_FAILED;
	drill->first = json_incref(drill->status);
	drill->home = drill_owner(drill, drill->name);
	if (!*drill->home)
		return cmd_error("%s does not run; see tocsin why %s", drill->name, drill->name);
	if (!base_json_flag(view_find(drill_package(drill, drill->name), "nodes", drill->home),
			    "switching"))
		return cmd_error("%s could not return to %s; run tocsin start --enable %s %s",
				 drill->name, drill->home, drill->name, drill->home);
	if (drill_migrates(drill) &&
	    base_json_flag(drill_package(drill, drill->name), "changed_since_start"))
		return cmd_error("%s has changed since its start, so its guest cannot migrate; run "
				 "tocsin restart %s", drill->name, drill->name);
	if (drill_migrates(drill))
		note(drill, "A move migrates the guest, and only pauses it. A kill or reset cuts "
		     "its power.");
	json_array_foreach(drill->party, at, name) {
		drill_remember(drill, json_string_value(name));
		risks_note(drill, json_string_value(name));
	}
	if (!*drill->probe)
		note(drill, "No client tests the service: give --port, --url or --client.");
	if (!drill->write)
		note(drill, "The data are not tested: give --write and --read.");
	if (!strncmp(drill->probe, "tcp:", 4) && !strcmp(strrchr(drill->probe, ':'), ":3306"))
		note(drill, "MariaDB may block a node that only connects (max_connect_errors); "
		     "--client can log in.");
	return steps_add(drill);
}

int drill_plan_confirm(struct drill *drill)
{
	const json_t *was;
	size_t at;

	if (health_check(drill))
		return CMD_FAILED;
	json_array_foreach(json_object_get(drill->first, "packages"), at, was) {
		const char *name = view_text(was, "name");

		if (!json_equal(json_object_get(was, "nodes"),
				json_object_get(drill_package(drill, name), "nodes")))
			return cmd_error("%s has changed meanwhile, so the drill has not begun",
					 name);
	}
	return CMD_OK;
}
