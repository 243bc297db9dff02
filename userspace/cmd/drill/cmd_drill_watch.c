// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_watch.h"
#include "cmd_caught_up.h"
#include "cmd_cluster.h"
#include "cmd_drill_facts.h"
#include "cmd_drill_times.h"
#include "cmd_replicas.h"
#include "cmd_wait.h"

#define LONG_NS		(DRILL_LONG_S * BASE_NS_PER_S)
/* Between a halt and the next start a package is down for a moment. */
#define DOWN_NS		(5 * BASE_NS_PER_S)
/* An agent may need several monitors until it gives a replica its score. */
#define PRIMARY_NS	(180 * BASE_NS_PER_S)
#define LEFT_NS		(3 * BASE_NS_PER_S)
/* The client may fail for so many times --settle; less long if a local client is served. */
#define CLIENT_SETTLES	6
#define CLIENT_MIN_NS	(10 * BASE_NS_PER_S)
#define BLOCKED_NS	(4 * BASE_NS_PER_S)

static json_int_t generation_of(const json_t *status)
{
	return base_json_int(json_object_get(status, "cluster"), "generation");
}

bool drill_watch(struct drill *drill)
{
	if (!drill_look(drill))
		return drill_fail(drill, "disturbed", cluster_self(), "%s has left the cluster",
				  cluster_self());
	if (drill->restoring)
		return true;
	remote_each_chosen(&drill->remote, node)
		if (!drill_is_member(drill, node->name) &&
		    !json_object_get(drill->boot, node->name))
			return drill_fail(drill, "disturbed", node->name, "%s has left the cluster",
					  node->name);
	if ((u64)generation_of(drill->status) != drill->remote.conf->cluster.generation)
		return drill_fail(drill, "disturbed", "", "the configuration was changed");
	return !drill_interrupted(drill);
}

/* ---- rest ---- */

static bool is_changing(const json_t *run)
{
	return view_is(run, "state", "starting") || view_is(run, "state", "halting") ||
	       view_is(run, "status", "halt_wait") || view_is(run, "status", "fail_wait") ||
	       view_is(run, "status", "failing") || view_is(run, "migration", "copy");
}

/* Return: how long the package may stay as it is; 0: it is at rest. */
static u64 patience_ns(const struct drill *drill, const json_t *package)
{
	const char *node = base_json_text(package, "node");
	const json_t *item;
	size_t at;

	json_array_foreach(json_object_get(package, "instances"), at, item)
		if (is_changing(item))
			return LONG_NS;
	if (is_changing(package) || view_is(package, "status", "relocate_wait"))
		return LONG_NS;
	if (view_is(package, "status", "restarting"))
		return drill->restoring || !view_is(drill->step, "action", "kill") ? 0 :
		       PRIMARY_NS + drill_restart_ns(drill, view_text(package, "name"));
	if (json_object_get(package, "instances") || !base_json_flag(package, "auto_run") ||
	    (view_is(package, "status", "up") && drill_is_member(drill, node)))
		return 0;
	json_array_foreach(json_object_get(drill->status, "nodes"), at, item)
		if (base_json_flag(item, "safe_waiting"))
			return LONG_NS;
	return !drill->restoring && (json_object_get(package, "primary_of") ||
				     json_object_get(package, "waits")) ? PRIMARY_NS : DOWN_NS;
}

bool drill_await_rest(struct drill *drill)
{
	struct cmd_wait wait = cmd_wait_begin(0);

	while (drill_watch(drill)) {
		const json_t *was, *slowest = NULL;
		u64 limit_ns = 0;
		const char *name;

		json_object_foreach(drill->before, name, was) {
			const json_t *package = drill_package(drill, name);

			if (patience_ns(drill, package) <= limit_ns)
				continue;
			limit_ns = patience_ns(drill, package);
			slowest = package;
		}
		if (limit_ns != wait.limit_ns)
			wait = cmd_wait_begin(limit_ns);
		if (!cmd_wait_more(&wait, "waiting: %s is %s", view_text(slowest, "name"),
				   view_text(slowest, "status")))
			return true;
	}
	return false;
}

/* @failed: set if waiting does not help */
static json_t *data_lack(struct drill *drill, const char *target, const json_t **failed)
{
	const json_t *item;
	size_t at;

	json_array_foreach(drill->party, at, item) {
		const char *name = json_string_value(item);
		const json_t *package = drill_package(drill, name);
		const json_t *instances = json_object_get(package, "instances");
		json_t *lack =
			cmd_caught_up_lack(view_find(drill->first, "packages", name), package);

		*failed = base_json_find(instances, "status", "down");
		if (lack)
			return lack;
	}
	*failed = NULL;
	if (target && cmd_replica_lags(drill->status, drill_package(drill, drill->name), target))
		return utf8_sprintf("the replica on %s may not be promoted", target);
	return NULL;
}

bool drill_await_data(struct drill *drill, const char *target)
{
	struct cmd_wait wait = cmd_wait_begin(0);
	json_auto_t *shown = NULL;

	while (drill_watch(drill)) {
		const json_t *failed = NULL;
		json_auto_t *lack = data_lack(drill, target, &failed);
		const json_t *replicas = drill_package(
			drill, base_json_text(drill_package(drill, drill->name), "primary_of"));
		json_t *instances = json_object_get(replicas, "instances");
		u64 limit_ns = failed ? 2 * DOWN_NS : instances ? PRIMARY_NS : LONG_NS;

		if (!lack)
			return true;
		/* A copy may take any time, as long as it reports progress. */
		if (limit_ns != wait.limit_ns ||
		    (base_json_find(instances, "replica_state", "copying") &&
		     !json_equal(instances, shown)))
			wait = cmd_wait_begin(limit_ns);
		json_decref(shown);
		shown = json_incref(instances);
		if (!cmd_wait_more(&wait, "waiting: %s", json_string_value(lack)))
			return drill_fail(drill, "replica", base_json_text_or(failed, "name",
					  target ?: view_text(drill->step, "node")), "%s",
					  json_string_value(lack));
	}
	return false;
}

/* ---- staying up ---- */

json_int_t drill_starts(const json_t *package)
{
	json_int_t sum = base_json_int(package, "run") * DRILL_RUN_WEIGHT;
	const json_t *part;
	size_t at;

	json_array_foreach(json_object_get(package, "instances") ?:
			   json_object_get(package, "services"), at, part)
		sum += base_json_int(part, "run") * DRILL_RUN_WEIGHT +
		       base_json_int(part, "restarts");
	return sum;
}

json_t *drill_lack(struct drill *drill)
{
	const json_t *name;
	size_t at;

	json_array_foreach(drill->party, at, name) {
		const json_t *package = drill_package(drill, json_string_value(name));
		const json_t *service = base_json_find(json_object_get(package, "services"),
						       "status", "restarting");

		if (json_object_get(package, "instances"))
			continue;
		if (service)
			return utf8_sprintf("service %s has failed, and is not up again",
					    view_text(service, "name"));
		if (!view_is(package, "status", "up"))
			return utf8_sprintf("%s did not stay up: %s", json_string_value(name),
					    base_json_text_or(package, "waits",
							      view_text(package, "why")));
	}
	return NULL;
}

static bool is_commanded(const struct drill *drill, const json_t *since)
{
	const json_t *now = drill_package(drill, drill->name);

	return (view_is(now, "cause", "administrator") || view_is(now, "cause", "node_halt") ||
		view_is(now, "cause", "node_standby") || view_is(now, "cause", "cluster_halt")) &&
	       (!view_is(now, "state", "running") || base_json_int(now, "run") !=
		base_json_int(view_find(since, "packages", drill->name), "run"));
}

/* @since: the status at the beginning of the watch; after a move no service has been restarted */
static bool stays_up(struct drill *drill, const json_t *since, const char *node)
{
	bool moved = view_is(drill->step, "action", "move");
	json_auto_t *lack = drill_lack(drill);
	const json_t *item, *service;
	size_t i, k;

	if (is_commanded(drill, since))
		return drill_fail(drill, "disturbed", node,
				  "another command has halted or moved %s", drill->name);
	if (lack)
		return drill_fail(drill, "down", node, "%s", json_string_value(lack));
	json_array_foreach(drill->party, i, item) {
		const char *name = json_string_value(item);
		const json_t *now = drill_package(drill, name);
		const json_t *was = view_find(since, "packages", name);

		if (json_object_get(now, "instances"))
			continue;
		if (base_json_int(now, "run") != base_json_int(was, "run") ||
		    (!i && !view_is(now, "node", node)))
			return drill_fail(drill, "down", node, "%s did not stay on %s: %s", name,
					  node, view_text(now, "why"));
		json_array_foreach(json_object_get(now, "services"), k, service)
			if (base_json_int(service, "restarts") > (moved && !i ? 0 : base_json_int(
				json_array_get(json_object_get(was, "services"), k), "restarts")))
				return drill_fail(drill, "down", node, "service %s has failed by "
						  "itself on %s", view_text(service, "name"), node);
	}
	return true;
}

static bool client_fail(struct drill *drill, const struct drill_tally *tally, const char *node)
{
	const char *place = view_text(drill->step, "client_node");

	if (tally->ended)
		return drill_fail(drill, "disturbed", place, "the client on %s has stopped: %s",
				  place, tally->why);
	return drill_fail(drill, "client", node,
			  "%s is up on %s, but the client on %s fails: %s%s%s", drill->name, node,
			  place, tally->why, *tally->said ? ": " : "", tally->said);
}

u64 drill_patience_ns(const struct drill *drill)
{
	return CLIENT_MIN_NS + (u64)drill->settle_s * CLIENT_SETTLES * BASE_NS_PER_S;
}

bool drill_settle(struct drill *drill, struct drill_client *client, const char *node,
		  unsigned int seconds)
{
	const struct cmd_wait wait = cmd_wait_begin(CMD_WAIT_FOREVER);
	u64 limit_ns = seconds ? drill_patience_ns(drill) : CLIENT_MIN_NS;
	u64 good_ns = 0;
	struct drill_tally tally = client ? drill_client_tally(client) : (struct drill_tally){ 0 };
	json_auto_t *since = json_incref(drill->status);
	unsigned int attempts = tally.attempts;
	bool tried = false;

	while (drill_watch(drill) && stays_up(drill, since, node)) {
		u64 now_ns = cmd_wait_elapsed_ns(&wait);
		unsigned int errors = tally.errors;
		bool failing;

		if (client)
			tally = drill_client_tally(client);
		failing = client && (!tally.served || tally.errors != errors);
		if (failing && (now_ns > limit_ns || tally.ended))
			return client_fail(drill, &tally, node);
		if (failing && now_ns > BLOCKED_NS && !tried) {
			tried = true;
			if (drill_client_try(drill, node).served)
				limit_ns = cmd_wait_elapsed_ns(&wait) + CLIENT_MIN_NS;
		}
		/* The answer to an earlier attempt may still be on its way. */
		if (failing || (client && tally.attempts < attempts + 2))
			good_ns = now_ns;
		else if (now_ns - good_ns >= seconds * BASE_NS_PER_S)
			return true;
		cmd_wait_more(&wait, "watching %s on %s%s%s", drill->name, node,
			      failing ? "; the client fails: " : "", failing ? tally.why : "");
	}
	return false;
}

bool drill_left_check(struct drill *drill, const char *node)
{
	const struct cmd_wait wait = cmd_wait_begin(LEFT_NS);
	json_auto_t *gone = json_object();
	const json_t *name;
	size_t at;

	json_array_foreach(drill->party, at, name) {
		const char *owner = drill_owner(drill, json_string_value(name));

		if (*owner && strcmp(owner, node))
			drill_facts_configured(drill, gone, json_string_value(name), NULL);
	}
	while (json_object_size(gone)) {
		json_auto_t *facts = drill_facts_ask(drill, node, "left", gone);
		const char *left = drill_fact_first(facts, "left");

		if (!facts)
			return drill_fail(drill, "disturbed", node, "%s", drill->error);
		if (!left)
			break;
		if (cmd_wait_more(&wait, "%s is still on %s", left, node))
			continue;
		drill_set(drill->step, "command", "cmexec %s %s", node,
			  drill_fact(facts, "left", left));
		return drill_fail(drill, "leftover", node, "%s was left behind on %s", left, node);
	}
	return true;
}
