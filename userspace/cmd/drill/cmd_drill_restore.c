// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_restore.h"
#include "cmd_cluster.h"
#include "cmd_drill_guest.h"
#include "cmd_drill_record.h"
#include "cmd_drill_watch.h"
#include "cmd_remote_run.h"
#include "cmd_replicas.h"
#include "cmd_wait.h"

#define CALL_S		10
#define BOOT_NS		(1800 * BASE_NS_PER_S)
#define STARTUP_S	300
#define JOIN_S		600
#define DATA_NS		(180 * BASE_NS_PER_S)
#define COMMIT_NS	(3 * BASE_NS_PER_S)
#define MOVE_S		600

void drill_remember(struct drill *drill, const char *name)
{
	const json_t *node, *package = drill_package(drill, name);
	json_t *enabled = json_array(), *places = json_array();
	size_t at;

	json_array_foreach(json_object_get(package, "nodes"), at, node) {
		if (base_json_flag(node, "switching"))
			json_array_append(enabled, json_object_get(node, "name"));
		if (base_json_flag(node, "current"))
			json_array_append(places, json_object_get(node, "name"));
	}
	utf8_object_set_new(drill->before, name, utf8_pack(
		"{s:o,s:o,s:b,s:I}", "places", places, "enabled", enabled,
		"auto_run", base_json_flag(package, "auto_run"), "starts", drill_starts(package)));
}

/* Return: why the drill must leave the package as it is, or NULL. */
static const char *taboo(const struct drill *drill, const json_t *package)
{
	if (!package)
		return "its status is not known";
	if (view_is(package, "state", "halt_aborted") ||
	    base_json_find(json_object_get(package, "instances"), "state", "halt_aborted"))
		return "its halt has failed";
	if (base_json_flag(package, "maintenance") || view_is(package, "state", "detached"))
		return "it is detached or in maintenance mode";
	if (drill->halted && view_is(package, "name", drill->name))
		return NULL;
	/* With --restore the administrator asks for the start. */
	if (drill->first && view_is(package, "state", "halted") &&
	    view_is(package, "cause", "administrator") && !base_json_flag(package, "auto_run"))
		return "an administrator has halted it";
	return NULL;
}

/* ---- switches ---- */

static bool switch_set(struct drill *drill, const char *package, const char *node, bool enable)
{
	return drill_order(drill, "modpkg", utf8_pack("{s:s,s:s*,s:b}", "package", package,
						      "node", node, "enable", enable));
}

static bool is_barred(const struct drill *drill, const char *package, const json_t *node)
{
	char key[2 * CONF_NAME_MAX + 2];

	base_str_print(key, sizeof(key), "%s %s", package, view_text(node, "name"));
	return base_json_has(drill->barred, key);
}

static bool is_to_enable(const struct drill *drill, const char *package, const json_t *node)
{
	return !base_json_flag(node, "switching") &&
	       (!base_json_flag(node, "on_purpose") || is_barred(drill, package, node)) &&
	       base_json_has(json_object_get(json_object_get(drill->before, package), "enabled"),
			     view_text(node, "name"));
}

/* Nodes are enabled in the order of preference, so that a failback happens only once. */
static void switches_turn(struct drill *drill, const char *name, const char *only, bool enable)
{
	const json_t *node, *package = drill_package(drill, name);
	size_t at;

	if (taboo(drill, package))
		return;
	json_array_foreach(json_object_get(package, "nodes"), at, node) {
		bool barred = only && is_barred(drill, name, node) && !view_is(node, "name", only);

		if (enable ? !barred && is_to_enable(drill, name, node) :
			     barred && base_json_flag(node, "switching"))
			switch_set(drill, name, view_text(node, "name"), enable);
	}
}

void drill_switches_set(struct drill *drill, const char *only)
{
	const json_t *was;
	const char *name;

	for (int enable = 0; enable < 2; enable++)
		json_object_foreach(drill->before, name, was)
			switches_turn(drill, name, only, enable);
}

/* ---- the node that was reset ---- */

void drill_bar(struct drill *drill, const char *node)
{
	const json_t *item;
	size_t at;

	json_array_foreach(drill->party, at, item) {
		const char *name = json_string_value(item);
		const json_t *package = drill_package(drill, name);

		if (view_is_multi_node(package) || (at && !base_json_has(json_object_get(
			json_object_get(drill->before, name), "places"), drill->home)) ||
		    !base_json_flag(view_find(package, "nodes", node), "switching"))
			continue;
		json_array_append_new(drill->barred, utf8_sprintf("%s %s", name, node));
		switch_set(drill, name, node, false);
	}
	drill_record_save(drill, NULL, false);
}

static bool boot_await(struct drill *drill, struct remote_node *node)
{
	const struct cmd_wait wait = cmd_wait_begin(BOOT_NS);

	do {
		json_auto_t *answer = remote_call(node, "rolling", json_object(), CALL_S);

		if (answer &&
		    !base_json_is(answer, "boot", base_json_text(drill->boot, node->name)))
			return true;
		if (!drill_watch(drill))
			return false;
	} while (cmd_wait_more(&wait, "waiting for %s to boot", node->name));
	json_object_del(drill->boot, node->name);
	return drill_fail(drill, "boot", node->name, "%s was not seen to boot in 30 minutes",
			  node->name);
}

bool drill_rejoin(struct drill *drill, const char *name)
{
	char *const argv[] = { (char *)"systemctl is-system-running --wait >/dev/null 2>&1", NULL };
	struct remote_node *node = drill_node(drill, name);

	if (!boot_await(drill, node))
		return false;
	json_object_del(drill->boot, name);
	/* A node answers before its disks and its crash kernel are there. */
	cmd_progress("waiting for the units of %s to start", name);
	remote_run_lines(node, &(struct remote_run){ .argv = argv, .timeout_s = STARTUP_S });
	if (!cluster_is_member(name) && (cluster_start_node(name) ||
					 cluster_wait_member(name, JOIN_S)))
		return drill_fail(drill, "boot", name, "%s has booted, but does not join", name);
	for (struct cmd_wait wait = cmd_wait_begin(COMMIT_NS);
	     drill_look(drill) && !drill_is_member(drill, name);)
		if (!cmd_wait_more(&wait, "waiting for %s to join", name))
			break;
	return true;
}

/* ---- places and counters ---- */

static bool runs_on(const json_t *package, const char *node)
{
	return base_json_flag(view_find(package, "nodes", node), "current") &&
	       view_is(view_find(package, "instances", node) ?: package, "state", "running");
}

static void place_restore(struct drill *drill, const char *name, const char *node)
{
	const struct cmd_wait wait = cmd_wait_begin(DATA_NS);
	const json_t *package = drill_package(drill, name);

	if (taboo(drill, package) || runs_on(package, node) || !drill_is_member(drill, node))
		return;
	drill_mark(drill, "move", node, NULL, MOVE_S + drill_copy_s(drill));
	if (is_to_enable(drill, name, view_find(package, "nodes", node)))
		switch_set(drill, name, node, true);
	while (drill_await_rest(drill) &&
	       cmd_replica_lags(drill->status, drill_package(drill, name), node) &&
	       cmd_wait_more(&wait, "waiting for the replica of %s on %s", name, node))
		continue;
	package = drill_package(drill, name);
	if (!taboo(drill, package) && !runs_on(package, node) &&
	    !drill_order(drill, *drill_owner(drill, name) ? "movepkg" : "runpkg",
			 utf8_pack("{s:s,s:s}", "package", name, "node", node)))
		drill_set(json_object_get(drill->before, name), "why", "%s", drill->error);
	drill_await_rest(drill);
}

/* Multi-node packages come first, because the others may need them. */
static void places_restore(struct drill *drill)
{
	const json_t *was, *node;
	const char *name;
	size_t at;

	for (int multi = 1; multi >= 0; multi--)
		json_object_foreach(drill->before, name, was)
			json_array_foreach(json_object_get(was, "places"), at, node)
				if (view_is_multi_node(drill_package(drill, name)) == multi)
					place_restore(drill, name, json_string_value(node) ?: "");
}

static bool has_restarts(const json_t *package, const json_t *was)
{
	return drill_starts(package) != base_json_int(was, "starts") &&
	       drill_starts(package) % DRILL_RUN_WEIGHT;
}

static void counters_reset(struct drill *drill, const char *name, const json_t *was)
{
	const json_t *node, *service, *package = drill_package(drill, name);
	size_t i, k;

	if (taboo(drill, package))
		return;
	/* A failed start disables AUTO_RUN. A drill that has passed has none. */
	if (base_json_flag(was, "auto_run") && !base_json_flag(package, "auto_run") &&
	    (!drill->first || base_json_find(drill->steps, "result", "failed") ||
	     base_json_find(drill->steps, "result", "interrupted")))
		switch_set(drill, name, NULL, true);
	json_array_foreach(json_object_get(package, "nodes"), i, node)
		json_array_foreach(json_object_get(package, "services"), k, service)
			if (base_json_flag(node, "current") && has_restarts(package, was))
				json_decref(cluster_ask(view_text(node, "name"), "resetcount",
					utf8_pack("{s:s,s:s}", "package", name,
						  "service", view_text(service, "name"))));
}

static void differences_add(const struct drill *drill, const char *name, json_t *list)
{
	const json_t *was = json_object_get(drill->before, name);
	const json_t *node, *package = drill_package(drill, name);
	size_t at;

	if (taboo(drill, package)) {
		json_array_append_new(list, utf8_sprintf("%s was left as it is, because %s; see "
							 "tocsin why %s",
							 name, taboo(drill, package), name));
		return;
	}
	json_array_foreach(json_object_get(package, "nodes"), at, node) {
		const char *place = view_text(node, "name");

		if (base_json_has(json_object_get(was, "places"), place) &&
		    !runs_on(package, place))
			json_array_append_new(list, utf8_sprintf(
				"%s is not back on %s: %s", name, place,
				!drill_is_member(drill, place) ? "the node is no member" :
				base_json_text_or(was, "why", view_text(package, "why"))));
		if (is_to_enable(drill, name, node))
			json_array_append_new(list, utf8_sprintf("%s is still disabled on %s", name,
								 place));
	}
	if (has_restarts(package, was))
		json_array_append_new(list, utf8_sprintf("a restart counter of %s is not 0", name));
}

static void halt_repeat(struct drill *drill, const char *name, const json_t *run, const char *node)
{
	if (view_is(run, "state", "halt_aborted"))
		drill_order(drill, "haltpkg",
			    utf8_pack("{s:s,s:s*}", "package", name, "node", node));
}

/* With --restore the administrator says that the stop is repaired. A halt shows whether it is. */
static void halts_repeat(struct drill *drill)
{
	const json_t *was, *instance;
	const char *name;
	size_t at;

	json_object_foreach(drill->before, name, was) {
		const json_t *package = drill_package(drill, name);

		if (!view_is_multi_node(package))
			halt_repeat(drill, name, package, NULL);
		json_array_foreach(json_object_get(package, "instances"), at, instance)
			halt_repeat(drill, name, instance, view_text(instance, "name"));
	}
}

json_t *drill_restore(struct drill *drill)
{
	const char *name = json_object_iter_key(json_object_iter(drill->boot));
	json_t *was, *list = json_array();
	struct cmd_wait wait;

	drill->restoring = true;
	drill->step = NULL;
	if (name)
		drill_rejoin(drill, drill_node(drill, name)->name);
	/* With its other nodes barred, a package that has failed has nowhere to go. */
	if (json_array_size(drill->barred) && drill_look(drill)) {
		drill_mark(drill, "move", "", NULL, MOVE_S + drill_copy_s(drill));
		drill_switches_set(drill, NULL);
	}
	drill_await_rest(drill);
	if (!drill->first) {
		halts_repeat(drill);
		drill_await_rest(drill);
	}
	/* A package may have to wait for the switch or the place of another one. */
	for (int round = 0; round < 2; round++) {
		if (!round || json_object_size(drill->before) > 1)
			places_restore(drill);
		drill_switches_set(drill, NULL);
		drill_await_rest(drill);
	}
	json_object_foreach(drill->before, name, was)
		counters_reset(drill, name, was);
	drill_mark_end(drill);
	wait = cmd_wait_begin(COMMIT_NS);
	do {
		drill_look(drill);
		json_array_clear(list);
		json_object_foreach(drill->before, name, was)
			differences_add(drill, name, list);
	} while (json_array_size(list) && cmd_wait_more(&wait, "waiting for the status"));
	return list;
}
