// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_step.h"
#include "cmd_cluster.h"
#include "cmd_drill_changes.h"
#include "cmd_drill_data.h"
#include "cmd_drill_facts.h"
#include "cmd_drill_guest.h"
#include "cmd_drill_move.h"
#include "cmd_drill_phases.h"
#include "cmd_drill_plan.h"
#include "cmd_drill_record.h"
#include "cmd_drill_restore.h"
#include "cmd_drill_survey.h"
#include "cmd_drill_times.h"
#include "cmd_drill_watch.h"
#include "cmd_wait.h"

#define CALL_S		10
/* Until all packages of a move have begun their halt. */
#define MOVE_S		600
#define RETURN_S	2
/* From this length on the drill says where the time of an outage went. */
#define LONG_OUTAGE_MS	3000
#define RESPAWN_NS	(3 * BASE_NS_PER_S)

static bool disturbed(struct drill *drill, const char *node)
{
	return drill_watch(drill) && drill_fail(drill, "disturbed", node, "%s", drill->error);
}

/* ---- check ---- */

static bool check(struct drill *drill, const char *node)
{
	json_auto_t *facts = drill_facts_all(drill);

	json_decref(drill->profile);
	drill->profile = drill_facts_ask(drill, node, "profile", facts);
	return drill->profile || disturbed(drill, node);
}

/* ---- move ---- */

/* As cmmovepkg does. */
static bool target_check(struct drill *drill, const char *name, const char *node)
{
	json_auto_t *answer = drill_call(drill, node, "verify-package",
					 utf8_pack("{s:s}", "package", name));
	const json_t *error =
		base_json_find(json_object_get(answer, "faults"), "severity", "error");

	if (!answer)
		return disturbed(drill, node);
	return !error || drill_fail(drill, "check", node, "%s", view_text(error, "text"));
}

static bool move_prepare(struct drill *drill, const char *node)
{
	const char *from = drill_owner(drill, drill->name);
	const json_t *name;
	size_t at;

	cmd_progress("checking %s", node);
	json_array_foreach(drill->party, at, name)
		if (*from && !strcmp(drill_owner(drill, json_string_value(name)), from) &&
		    !target_check(drill, json_string_value(name), node))
			return false;
	return true;
}

static bool move(struct drill *drill, const char *node)
{
	const char *from = drill_owner(drill, drill->name);
	json_int_t run = base_json_int(drill_package(drill, drill->name), "run");
	json_auto_t *error = NULL;
	const json_t *package;

	drill_mark(drill, "move", node, NULL, MOVE_S + drill_copy_s(drill));
	drill_switches_set(drill, strcmp(node, drill->home) ? node : NULL);
	if (!drill_await_rest(drill) || !drill_await_data(drill, node))
		return false;
	/* A failback may have done the work. */
	if (strcmp(drill_owner(drill, drill->name), node) && !drill_move_order(drill, node))
		error = utf8_string(drill->error);
	if (!error || !drill_watch(drill))
		return !error && drill_await_rest(drill);
	if (view_is(drill_package(drill, drill->name), "cause", "failback") &&
	    drill_await_rest(drill) && !strcmp(drill_owner(drill, drill->name), node))
		return true;
	package = drill_package(drill, drill->name);
	if (base_json_find(json_object_get(drill->status, "packages"), "last_halt_failed", from))
		return drill_fail(drill, "halt", from, "%s", json_string_value(error));
	if (view_is(package, "migration", "failed") && view_is(package, "migration_node", node))
		return drill_fail(drill, "migration", node, "%s", json_string_value(error));
	return drill_fail(drill, base_json_int(package, "run") == run ? "refused" : "down", node,
			  "%s", json_string_value(error));
}

/* A service may run, and accept connections, although it can no longer use its files. */
static bool owners_check(struct drill *drill, const char *node)
{
	json_auto_t *facts = drill_facts_all(drill), *there = NULL;

	if (!drill_fact_first(facts, "directory") || !strcmp(node, drill->home))
		return true;
	there = drill_facts_ask(drill, node, "profile", facts);
	drill_each_fact(there, "user", user) {
		const char *former = drill_fact(drill->profile, "user", user);

		if (former && strcmp(former, drill_fact(there, "user", user)) &&
		    drill_fact(drill->profile, "owner", user) && drill_fact(there, "uid", former))
			return drill_fail(drill, "owner", node, "the files of %s in %s are owned "
					  "by another uid on %s", user,
					  drill_fact(there, "uid", former), node);
	}
	return there || disturbed(drill, node);
}

/* ---- kill and reset ---- */

/* A node may boot faster than the cluster takes its packages over. */
static bool was_lost(const struct drill *drill, const json_t *before, const char *node)
{
	return !drill_is_member(drill, node) ||
	       !view_is(view_find(drill->status, "nodes", node), "incarnation",
			view_text(view_find(before, "nodes", node), "incarnation"));
}

static bool reset_prepare(struct drill *drill, const char *name)
{
	struct remote_node *node = drill_node(drill, name);
	json_auto_t *answer = remote_call(node, "rolling", json_object(), CALL_S);

	if (!answer)
		return drill_fail(drill, "disturbed", name, "node %s: %s", name, node->error);
	if (!drill_is_healthy(drill))
		return drill_fail(drill, "disturbed", name, "the cluster has become degraded");
	if (drill_interrupted(drill))
		return false;
	json_decref(drill_facts_ask(drill, name, "excuse", NULL));
	utf8_object_set(drill->boot, name, json_object_get(answer, "boot"));
	return true;
}

/* systemd restarts a unit by itself if the package does not name it. */
static bool has_respawned(struct drill *drill, const char *node, json_t *service,
			  const json_t *killed)
{
	json_auto_t *now = !drill_fact_first(service, "unit") ? NULL :
			   drill_facts_ask(drill, node, "processes", service);
	const char *main_pid = drill_fact_first(now, "main");

	/* The workers that are left may start further ones. */
	if (base_json_flag(drill->step, "main_only"))
		return main_pid && !drill_fact(killed, "process", main_pid);
	drill_each_fact(now, "process", pid)
		drill_each_fact(killed, "process", former)
			if (!drill_fact(killed, "process", pid) &&
			    !strcmp(drill_fact(now, "process", pid),
				    drill_fact(killed, "process", former)))
				return true;
	return false;
}

/* The oldest process of an init script may only supervise the one that serves. */
static bool has_survived(struct drill *drill, const char *node)
{
	return base_json_flag(drill->step, "main_only") && *drill->probe &&
	       drill_client_try(drill, drill_client_node(drill, node)).served;
}

/* Not ended by an interruption: the effect of the kill must come before anything is put back. */
static bool notice_await(struct drill *drill, const char *node, json_t *service,
			 const json_t *killed)
{
	const struct cmd_wait wait = cmd_wait_begin(drill_notice_s(drill) * BASE_NS_PER_S);
	const char *name = view_text(drill->step, "package");
	json_int_t starts = drill_starts(drill_package(drill, name));
	json_auto_t *victim = utf8_sprintf(base_json_flag(drill->step, "main_only") ?
					   "main process of %s was" : "processes of %s were",
					   view_text(drill->step, "service"));

	do {
		const json_t *package = drill_look(drill) ? drill_package(drill, name) : NULL;

		if (drill_starts(package) != starts || !drill_is_member(drill, node) ||
		    !view_is(view_find(package, "instances", node) ?: package, "status", "up") ||
		    (cmd_wait_elapsed_ns(&wait) > RESPAWN_NS &&
		     has_respawned(drill, node, service, killed)))
			return true;
	} while (cmd_wait_more(&wait, "waiting for the cluster to notice the kill"));
	if (has_survived(drill, node))
		json_object_set_new(drill->step, "survived", json_true());
	else
		drill_fail(drill, "unnoticed", node, "the %s killed, and %u s later the cluster "
			   "still shows the service as up", json_string_value(victim),
			   drill_notice_s(drill));
	drill_mark(drill, "move", node, NULL, MOVE_S);
	if (drill_order(drill, "restartpkg", utf8_pack("{s:s,s:s}", "package", name, "node", node)))
		return base_json_flag(drill->step, "survived");
	cmd_error("%s could not be restarted: %s", name, drill->error);
	return drill_fail(drill, "down", node, "%s", drill->error);
}

static bool recovery_await(struct drill *drill, const char *node)
{
	const json_t *package;

	/*
	 * The primary and the dependants learn of the failure a moment later. And between the
	 * restarts of two services the package is up for a moment.
	 */
	for (int round = 0; round < 2; round++) {
		const struct cmd_wait wait = cmd_wait_begin(CMD_WAIT_EXIT_NS);

		while (cmd_wait_more(&wait, "waiting for %s to recover", drill->name))
			continue;
		if (!drill_await_rest(drill))
			return false;
		package = drill_package(drill, drill->name);
		if (!view_is(package, "status", "up"))
			break;
	}
	if (view_is(package, "state", "halt_aborted"))
		return drill_fail(drill, "halt",
				  base_json_text_or(package, "last_halt_failed", node), "%s",
				  view_text(package, "why"));
	if (base_json_flag(drill->step, "survived"))
		drill_set(drill->step, "note", "not noticed; restarted by the drill");
	else if (!strcmp(drill_owner(drill, drill->name), node))
		drill_set(drill->step, "note", "restarted on %s", node);
	else if (*drill_owner(drill, drill->name))
		drill_set(drill->step, "note", "taken over by %s", drill_owner(drill, drill->name));
	return true;
}

/* The node resets itself if the service has no restart left, and the quorum allows it. */
static void fail_fast_await(struct drill *drill, const json_t *before, const char *node)
{
	const char *name = view_text(drill->step, "package");

	drill->restoring = true;
	drill_await_rest(drill);
	drill->restoring = false;
	if (!was_lost(drill, before, node))
		json_object_del(drill->boot, node);
	else if (base_json_flag(json_object_get(drill->before, name), "auto_run") &&
		 !view_is(drill_package(drill, name), "state", "halt_aborted"))
		/* This clears the count for fail_fast_limit. */
		drill_order(drill, "modpkg",
			    utf8_pack("{s:s,s:b}", "package", name, "enable", true));
}

/* A halt that fails after the kill is the drill's result.  Return: false if it may reset. */
static bool packages_attend(struct drill *drill, const char *node, unsigned int seconds)
{
	const json_t *was;
	const char *name;
	bool all = true;

	json_object_foreach(drill->before, name, was) {
		json_auto_t *answer = cluster_ask(node, "attendpkg", utf8_pack(
			"{s:s,s:i}", "package", name, "seconds", (int)seconds));

		all &= answer ||
		       !view_is(drill_package(drill, name), "recovery_policy", "automatic");
	}
	return all;
}

/* The kill of all processes has covered a service that has only one. */
static bool has_workers(struct drill *drill, const char *node)
{
	json_auto_t *service = json_object(), *found = NULL;

	drill_facts_configured(drill, service, view_text(drill->step, "package"),
			       view_text(drill->step, "service"));
	found = drill_facts_ask(drill, node, "processes", service);
	return !found || json_object_size(json_object_get(found, "process")) >
			 1 + json_object_size(json_object_get(found, "wrapper"));
}

static bool kill_service(struct drill *drill, const char *node)
{
	const char *name = view_text(drill->step, "service");
	bool resets = base_json_flag(drill->step, "fail_fast"), noticed, passed;
	unsigned int limit_s = drill_notice_s(drill) + drill_loss_s(drill);
	bool main_only = base_json_flag(drill->step, "main_only");
	json_auto_t *service = json_object(), *found = NULL, *killed = NULL;
	json_auto_t *before = json_incref(drill->status);

	drill_facts_configured(drill, service, view_text(drill->step, "package"), name);
	found = drill_facts_ask(drill, node, "processes", service);
	if (!found)
		return disturbed(drill, node);
	if (!drill_fact_first(found, "process")) {
		drill_set(drill->step, "result", "skipped");
		drill_set(drill->step, "note", "nothing was killed: its cgroups have no daemon");
		return false;
	}
	if (!drill_watch(drill) || (resets && !reset_prepare(drill, node)))
		return false;
	if (!packages_attend(drill, node, limit_s) && !drill->reset) {
		drill_set(drill->step, "result", "skipped");
		drill_set(drill->step, "note", "nothing was killed: a failed halt could reset %s, "
			  "which does not answer", node);
		return false;
	}
	drill_mark(drill, resets ? "reset" : "kill", node, name, limit_s);
	if (resets)
		drill_facts_send(drill, node, "kill", service);
	else if (!(killed = drill_facts_ask(drill, node, main_only ? "crash" : "kill", service)))
		return disturbed(drill, node);
	noticed = notice_await(drill, node, service, killed ?: found);
	if (resets)
		fail_fast_await(drill, before, node);
	passed = noticed && recovery_await(drill, node);
	if (drill_is_member(drill, node))
		packages_attend(drill, node, 0);
	return passed;
}

static bool reset(struct drill *drill, const char *node)
{
	json_auto_t *before = json_incref(drill->status);
	struct cmd_wait wait;

	if (!reset_prepare(drill, node))
		return false;
	drill_mark(drill, "reset", node, NULL, drill_loss_s(drill));
	drill_facts_send(drill, node, "reset", NULL);
	wait = cmd_wait_begin(drill_loss_s(drill) * BASE_NS_PER_S);
	while (drill_look(drill) && !was_lost(drill, before, node)) {
		if (cmd_wait_more(&wait, "waiting for the loss of %s", node))
			continue;
		json_object_del(drill->boot, node);
		return drill_fail(drill, "boot", node, "%s was not reset", node);
	}
	drill_bar(drill, node);
	return recovery_await(drill, node);
}

static bool rejoin(struct drill *drill, const char *node)
{
	drill_mark(drill, "move", node, NULL, MOVE_S);
	return drill_rejoin(drill, node) && drill_await_rest(drill);
}

/* ---- around each step ---- */

static void logs_mark(struct drill *drill, const char *node)
{
	json_auto_t *facts = drill_facts_all(drill);
	bool anywhere = view_is(drill->step, "action", "kill") ||
			view_is(drill->step, "action", "reset");

	json_object_clear(drill->marks);
	for (u16 i = 0; i < drill->package->node_count; i++) {
		const char *name = drill->package->node[i].name;

		if (drill_is_member(drill, name) &&
		    (anywhere || !strcmp(name, node) || !strcmp(name, drill->home) ||
		     !strcmp(name, drill_owner(drill, drill->name))))
			utf8_object_set_new(drill->marks, name,
					    drill_facts_ask(drill, name, "mark", facts));
	}
}

/* Where the package is, or else the node that its failed start has disabled. */
static const char *scene(struct drill *drill, const char *node)
{
	const json_t *other, *package = drill_package(drill, drill->name);
	const json_t *enabled = json_object_get(json_object_get(drill->before, drill->name),
						"enabled");
	size_t at;

	if (view_is(drill->step, "action", "move"))
		return node;
	if (*drill_owner(drill, drill->name))
		return drill_owner(drill, drill->name);
	json_array_foreach(json_object_get(package, "nodes"), at, other)
		if (!base_json_flag(other, "switching") && !view_is(other, "name", node) &&
		    base_json_has(enabled, view_text(other, "name")))
			return drill_node(drill, view_text(other, "name"))->name;
	return node;
}

/* @brief: the step interrupts nothing */
static const struct action {
	const char *name;
	bool (*run)(struct drill *drill, const char *node);
	bool brief;
} actions[] = {
	{ "check", check, true }, { "move", move, false }, { "kill", kill_service, false },
	{ "reset", reset, false }, { "rejoin", rejoin, true },
};

static void phases_add(struct drill *drill, const struct drill_tally *tally, time_t since)
{
	const char *replicas = base_json_text(drill_package(drill, drill->name), "primary_of");
	json_auto_t *events = json_array();
	json_t *event;
	size_t at;

	remote_each_chosen(&drill->remote, node) {
		json_auto_t *answer = !drill_is_member(drill, node->name) ? NULL :
			drill_call(drill, node->name, "events",
				   utf8_pack("{s:I}", "since", (json_int_t)since));

		json_array_foreach(json_object_get(answer, "events"), at, event) {
			const json_t *fields = json_object_get(event, "fields");

			if (base_json_is(fields, "package", drill->name) ||
			    base_json_is(fields, "package", replicas))
				json_array_append(events, event);
		}
	}
	drill_phases_set(drill->step, events, tally->outage_end_us);
}

static bool observe(struct drill *drill, const struct action *action, const char *node)
{
	const char *place = drill_client_node(drill, node);
	time_t since = time(NULL);
	struct drill_client *client = drill_client_start(drill, place);
	bool passed = drill_watch(drill) && action->run(drill, node);

	if (client && !view_is(drill->step, "result", "skipped"))
		drill_set(drill->step, "client_node", "%s", place);
	if (action->run != check)
		drill_mark_end(drill);
	passed = passed && drill_settle(drill, client, scene(drill, node),
					action->brief ? 0 : drill->settle_s);
	if (json_object_get(drill->step, "client_node")) {
		struct drill_tally tally = drill_client_tally(client);

		json_object_update_new(drill->step,
				       utf8_pack("{s:I,s:i,s:i,s:b}", "outage_us",
						 (json_int_t)tally.outage_ms * 1000, "attempts",
						 tally.attempts, "errors", tally.errors, "served",
						 tally.served));
		if (passed && tally.outage_ms >= LONG_OUTAGE_MS)
			phases_add(drill, &tally, since);
	}
	drill_client_stop(client);
	return passed;
}

static bool prepare(struct drill *drill, const struct action *action, const char *node)
{
	json_auto_t *lack = drill_lack(drill);

	if (lack)
		return drill_fail(drill, "down", scene(drill, node), "%s", json_string_value(lack));
	if (action->run == move)
		return move_prepare(drill, node);
	if (action->run != rejoin && strcmp(drill_owner(drill, drill->name), node))
		return drill_fail(drill, "disturbed", node, "%s has left %s", drill->name, node);
	if (action->brief)
		return action->run != check || drill_client_check(drill);
	drill_switches_set(drill, NULL);
	return drill_await_data(drill, NULL);
}

static bool is_needed(struct drill *drill, const struct action *action, const char *from,
		      const char *node)
{
	if (action->run == move)
		return strcmp(from, node);
	if (action->run == rejoin)
		return json_object_get(drill->boot, node);
	return strcmp(from, node) || has_workers(drill, node);
}

bool drill_step(struct drill *drill, json_t *step)
{
	const char *node = view_text(step, "node"), *from;
	const struct action *action = actions;
	time_t since = time(NULL);

	while (!view_is(step, "action", action->name))
		action++;
	drill->step = step;
	if (!drill_watch(drill))
		return false;
	from = action->run == rejoin ? node : drill_owner(drill, drill->name);
	if (base_json_flag(step, "if_needed") && !is_needed(drill, action, from, node))
		return true;
	logs_mark(drill, node);
	if (!action->brief)
		drill_changes_watch(drill);
	if (!prepare(drill, action, node) || !observe(drill, action, node))
		return view_is(step, "result", "skipped");
	if (action->run == move && strcmp(from, node) && !drill_migration_check(drill, node, since))
		return false;
	if (action->run == move && !owners_check(drill, node))
		return false;
	if (action->run != check && !json_object_get(drill->boot, from) &&
	    !drill_left_check(drill, from))
		return false;
	/* After a takeover, the move that follows brings the failed replica back. */
	if (!strcmp(drill_owner(drill, drill->name), node) && !drill_await_data(drill, NULL))
		return false;
	if (!drill_data_check(drill, scene(drill, node)))
		return false;
	/* Now that the client is served, a service that was still starting has its ports. */
	if (action->run == check && !check(drill, node))
		return false;
	if (action->run == check)
		drill_survey(drill, node);
	else if (action->run == move && !base_json_flag(step, "if_needed"))
		drill_survey_move(drill, node);
	drill_set(step, "result", "passed");
	return true;
}

void drill_return_check(struct drill *drill, json_t *unrestored)
{
	const char *place = drill_client_node(drill, drill->home);
	json_auto_t *step = utf8_pack("{s:s}", "client_node", place);
	struct drill_client *client;

	if (drill_starts(drill_package(drill, drill->name)) ==
	    base_json_int(json_object_get(drill->before, drill->name), "starts"))
		return;
	client = drill_client_start(drill, place);
	drill->step = step;
	if (!drill_settle(drill, client, drill->home, RETURN_S))
		json_array_append(unrestored, json_object_get(step, "seen"));
	drill->step = NULL;
	drill_client_stop(client);
}
