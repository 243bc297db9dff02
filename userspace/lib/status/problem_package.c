// SPDX-License-Identifier: GPL-2.0-or-later
/* Problems of packages. */
#include "problem_address.h"
#include "problem_chain.h"
#include "problem_fence.h"
#include "problem_halt.h"
#include "problem_private.h"
#include "problem_probe.h"
#include "problem_remedy.h"
#include "problem_replica.h"
#include "reports.h"

#include <base/base.h>
#include <conf/conf_resource.h>

#define TEXT_MAX	1024
#define END_MAINTENANCE	"tocsin maintain --end {object}; tocsin start --enable {object}"
/* After a change of members the nodes first report what they are able to run. */
#define SETTLE_NS	(5 * (json_int_t)BASE_NS_PER_S)

static const char *name_of(const json_t *object)
{
	return base_json_text(object, "name");
}

static bool is_multi_node(const json_t *package)
{
	return json_object_get(package, "instances");
}

static bool takes_packages(const struct problem_search *search, const char *name)
{
	return problem_is_member(search, name) &&
	       !base_json_flag(problem_node(search, name), "standby");
}

/* ---- why it is down ---- */

/* Was it halted for a cause that is no fault? */
static bool is_orderly(const json_t *package)
{
	static const char *const orderly[] = {
		"none", "cluster_start", "administrator", "node_halt", "cluster_halt", "failback",
		"reconfigured", "node_standby",
	};

	for (size_t i = 0; i < sizeof(orderly) / sizeof(orderly[0]); i++)
		if (base_json_is(package, "cause", orderly[i]))
			return true;
	return false;
}

/* Return: what it does, to follow "is"; NULL: it is at rest. */
static const char *change_of(const json_t *package)
{
	static const char *const changes[][2] = {
		{ "starting", "starting" }, { "halting", "halting" }, { "failing", "halting" },
		{ "halt_wait", "halting" }, { "fail_wait", "halting" },
		{ "relocate_wait", "moving" },
	};

	for (size_t i = 0; i < sizeof(changes) / sizeof(changes[0]); i++)
		if (base_json_is(package, "status", changes[i][0]))
			return changes[i][1];
	return NULL;
}

static bool follows_a_change(const struct problem_search *search, const json_t *package,
			     json_t *seen);

static bool is_or_follows_a_change(const struct problem_search *search, const char *name,
				   json_t *seen)
{
	const json_t *other = base_json_named(json_object_get(search->status, "packages"), name);

	if (json_object_get(seen, name))
		return false;
	return change_of(other) || (base_json_is(other, "status", "start_wait") &&
				    follows_a_change(search, other, seen));
}

/* Does a package that it waits for change? @seen: those that were looked at already. */
static bool follows_a_change(const struct problem_search *search, const json_t *package,
			     json_t *seen)
{
	const json_t *other;
	size_t at;

	utf8_object_set_new(seen, name_of(package), json_true());
	json_array_foreach(json_object_get(package, "dependencies"), at, other)
		if (is_or_follows_a_change(search, base_json_text(other, "package"), seen))
			return true;
	json_array_foreach(json_object_get(package, "start_after"), at, other)
		if (base_json_flag(other, "awaited") &&
		    is_or_follows_a_change(search, name_of(other), seen))
			return true;
	return false;
}

static bool any_changes(const struct problem_search *search)
{
	const json_t *package;
	size_t at;

	json_array_foreach(json_object_get(search->status, "packages"), at, package)
		if (change_of(package))
			return true;
	return false;
}

static bool is_cluster_halt(const json_t *package)
{
	return base_json_is(package, "status", "down") &&
	       base_json_is(package, "cause", "cluster_halt");
}

/* It should run and does not, but only for the moment. */
static bool waits_its_turn(const struct problem_search *search, const json_t *package)
{
	const json_t *cluster = json_object_get(search->status, "cluster");
	json_int_t since = base_json_int(cluster, "installed_ns");
	json_auto_t *seen = json_object();

	if (is_cluster_halt(package))
		return any_changes(search);
	if (base_json_is(package, "state", "failed"))
		return false;
	return (since && base_json_int(search->status, "t_ns") - since < SETTLE_NS) ||
	       follows_a_change(search, package, seen);
}

/* Why it was halted, and what keeps it from starting. Return: @why. */
static const char *obstacle_of(const json_t *package, char why[TEXT_MAX])
{
	/* The field why tells of a retry already. */
	const char *waits = base_json_is(package, "next", "retry") ? "" :
			    base_json_text(package, "waits");
	bool fault = base_json_is(package, "state", "failed") ||
		     (json_object_get(package, "reason") && !is_orderly(package));
	const char *cause = fault || !*waits ? base_json_text(package, "why") : "";

	base_str_print(why, TEXT_MAX, "%s%s%s", cause, *cause && *waits ? "; " : "", waits);
	return why;
}

/* ---- packages that do not run ---- */

/* A running failover package that it needs on the same node and cannot drag along, or NULL. */
static const char *anchor_of(const struct problem_search *search, const json_t *package)
{
	const json_t *packages = json_object_get(search->status, "packages"), *need;
	json_int_t own = base_json_int(package, "priority");
	size_t at;

	json_array_foreach(json_object_get(package, "dependencies"), at, need) {
		const json_t *other = base_json_named(packages, base_json_text(need, "package"));
		json_int_t theirs = base_json_int(other, "priority");

		if (base_json_is(need, "condition", "UP") &&
		    base_json_is(need, "location", "same_node") && !is_multi_node(other) &&
		    base_json_is(other, "state", "running") && (!own || (theirs && theirs < own)))
			return name_of(other);
	}
	return NULL;
}

static void find_state(const struct problem_search *search, const json_t *package);

/* Adds package_down with the command of the package @cause, without which it cannot start. */
static void add_held_up(const struct problem_search *search, const json_t *package,
			const json_t *cause, const char *why)
{
	json_auto_t *problems = json_array();
	struct problem_search own = *search;
	const json_t *first;
	char remedy[TEXT_MAX];

	own.list = problems;
	find_state(&own, cause);
	first = json_array_get(problems, 0);
	base_str_print(remedy, sizeof(remedy), base_json_is(first, "id", "package_halted") ||
		       base_json_is(first, "id", "package_maintenance") ? "Start %s first." :
		       "It waits for %s; see the problem of that package.", name_of(cause));
	problem_add(search, "package_down", name_of(package), .why = why, .remedy = remedy,
		    .command = base_json_text(first, "command"));
}

/* Return: true if another package keeps it down, and that was added. */
static bool find_first_cause(const struct problem_search *search, const json_t *package)
{
	const json_t *missing = problem_first_missing(search, package);
	const json_t *holder = missing ? NULL : problem_capacity_holder(search, package);
	char why[TEXT_MAX];

	if (missing)
		base_str_print(why, sizeof(why), "it needs %s, which %s", name_of(missing),
			       base_json_is(missing, "cause", "administrator") &&
			       base_json_is(missing, "state", "halted") &&
			       base_json_is(missing, "status", "down") ?
			       "an administrator has halted" : "does not run");
	else if (holder)
		base_str_print(why, sizeof(why), "it needs capacity that %s keeps, whose halt has "
			       "failed", name_of(holder));
	else
		return false;
	add_held_up(search, package, missing ?: holder, why);
	return true;
}

static void add_down(const struct problem_search *search, const json_t *package)
{
	char why[TEXT_MAX], remedy[TEXT_MAX];
	const char *anchor = anchor_of(search, package);
	const struct problem_error error = problem_error_of(package, NULL);

	if (find_first_cause(search, package))
		return;
	if (anchor)
		base_str_print(remedy, sizeof(remedy), "It can start only where %s runs. Repair "
			       "that node, or move %s with tocsin move. With a higher priority "
			       "than that package, {object} would take it along.", anchor, anchor);
	problem_add_with_node(search, package, (struct problem_found){
		"package_down", name_of(package), .why = obstacle_of(package, why),
		.remedy = anchor ? remedy : NULL }, &error);
}

/* The repeat of a failed halt replaces the reason in the status. Return: the fault, or NULL. */
static const char *fault_before_halt(const struct problem_search *search, const json_t *package)
{
	const json_t *report = reports_get(search->reports, base_json_text(search->status, "self"),
					   "cmclconfd");
	const json_t *own = json_object_get(json_object_get(report, "left_down"), name_of(package));

	return own && base_json_int(own, "run") == base_json_int(package, "run") ?
	       base_json_text(own, "why") : NULL;
}

static void find_halted(const struct problem_search *search, const json_t *package)
{
	const char *name = name_of(package), *fault = fault_before_halt(search, package);
	bool orderly = is_orderly(package) && !base_json_is(package, "state", "failed");
	bool wanted = base_json_flag(package, "auto_run") ||
		      base_json_is(package, "status", "start_wait");
	char why[TEXT_MAX];

	/* cmhaltpkg -n leaves AUTO_RUN of a multi-node package enabled. */
	if (wanted && orderly && is_multi_node(package) && !is_cluster_halt(package) &&
	    base_json_is(package, "status", "down"))
		problem_add_with_node(search, package,
				      (struct problem_found){ .id = "package_halted", name },
				      &(struct problem_error){ "", "" });
	else if (!wanted && orderly && fault)
		problem_add_failed(search, package, fault);
	else if (!wanted && orderly)
		problem_add(search, "package_halted", name,
			    .why = base_json_text(package, "outside"));
	else if (!wanted)
		problem_add_failed(search, package, base_json_text(package, "why"));
	else if (problem_is_about_to_start(search, package))
		problem_add(search, "package_changing", name, "about to start");
	else if (waits_its_turn(search, package))
		problem_add(search, "package_changing", name, "waiting",
			    .why = base_json_text(package, "waits"));
	else if (is_cluster_halt(package))
		problem_add(search, "package_down", name, .why = obstacle_of(package, why),
			    .remedy = "If the cluster's halt was interrupted, start it again.",
			    .command = "tocsin start --cluster");
	else
		add_down(search, package);
}

/* The mode keeps a package down, but does not excuse that unless somebody has halted it. */
static void find_maintenance(const struct problem_search *search, const json_t *package)
{
	const struct problem_error error = problem_error_of(package, NULL);
	bool down = base_json_is(package, "status", "down");

	if (down && (base_json_flag(package, "auto_run") || !is_orderly(package)) &&
	    !(is_cluster_halt(package) && any_changes(search)))
		problem_add(search, "package_down", name_of(package), .error = error.text,
			    .why = base_json_text(package, "why"), .command = END_MAINTENANCE,
			    .remedy = "Nothing starts it in maintenance mode. End the mode, or "
				      "keep it down on purpose with tocsin stop {object}.");
	if (!down && json_object_get(package, "omitted"))
		problem_add(search, "package_maintenance", name_of(package),
			    .why = "only a part of it was started",
			    .remedy = "When the work is done, halt it, end the mode and enable it.",
			    .command = "tocsin stop {object}; " END_MAINTENANCE);
	else
		problem_add(search, "package_maintenance", name_of(package),
			    .remedy = down ? "When the work is done, end the mode and enable it." :
					     NULL,
			    .command = down ? END_MAINTENANCE : NULL);
}

static void find_instances(const struct problem_search *search, const json_t *package)
{
	const char *name = name_of(package);
	const json_t *instance;
	char why[TEXT_MAX];
	size_t at;

	json_array_foreach(json_object_get(package, "instances"), at, instance) {
		const char *node = name_of(instance);
		bool halted = base_json_is(instance, "state", "halted");
		const struct problem_error error = problem_error_of(package, instance);

		if (!(base_json_is(package, "type", "system_multi_node") ?
		      problem_is_member(search, node) : takes_packages(search, node)) ||
		    !(halted || base_json_is(instance, "state", "failed")))
			continue;
		if (halted && base_json_is(instance, "status", "down"))
			problem_add(search, "package_halted", name, node, node,
				    .text = "{object} is halted on {part}",
				    .command = "tocsin start --enable {object} {part}");
		else if (halted && waits_its_turn(search, package))
			problem_add(search, "package_changing", name, "waiting", node,
				    .text = "{object} is waiting on {node}");
		else
			problem_add_with_node(search, package, (struct problem_found){
				"package_partly_down", name, node,
				.why = obstacle_of(instance, why) }, &error);
	}
}

/* ---- packages that run ---- */

static const char *place_of(const json_t *package)
{
	return base_json_text_or(package, "node", "its nodes");
}

static void find_parts(const struct problem_search *search, const json_t *package)
{
	const char *name = name_of(package), *node = place_of(package);
	const struct problem_error error = problem_error_of(package, NULL);
	const json_t *part;
	size_t at;

	json_array_foreach(json_object_get(package, "services"), at, part)
		if (base_json_is(part, "status", "restarting"))
			problem_add(search, "service_restarting", name, name_of(part), node,
				    base_json_text(package, "why"), .error = error.text);
	problem_find_addresses(search, package, node);
}

/* Only the first item that is down is named: those on top of it are down with it. */
static void find_storage(const struct problem_search *search, const json_t *package)
{
	const json_t *nodes = json_object_get(package, "nodes"), *node, *failed = NULL;
	const json_t *down = base_json_find(json_object_get(package, "storage"), "status", "down");
	size_t at;

	if (!base_json_is(package, "state", "running"))
		down = NULL;
	json_array_foreach(nodes, at, node) {
		if (!json_object_get(node, "storage"))
			continue;
		if (down && !failed && base_json_flag(node, "current"))
			failed = node;
		else
			problem_add(search, "storage_unavailable", name_of(package), name_of(node),
				    name_of(node), base_json_text(node, "storage_why"));
	}
	if (down)
		problem_add(search, "storage_failed", name_of(package), name_of(down),
			    failed ? name_of(failed) : place_of(package),
			    base_json_text(failed, "storage_why"));
}

static bool fails_checks(const struct problem_search *search, const json_t *package,
			 const char *name)
{
	const json_t *instance = base_json_named(json_object_get(package, "instances"), name);

	/* An instance that runs need not start again. */
	return !base_json_is(instance, "state", "running") &&
	       base_json_int(problem_findings(search, package, name), "errors");
}

/* @wanted: a generic resource of a package. */
static bool lacks_resource(const json_t *node, const json_t *wanted, bool start)
{
	const json_t *own = base_json_named(json_object_get(node, "generic_resources"),
					    name_of(wanted));
	struct conf_resource resource = {
		.criteria = base_json_text_or(wanted, "up_criteria", NULL),
		.before = start && base_json_is(wanted, "evaluation_type", "before_package_start"),
	};
	int status = base_json_is(own, "value", "up") ? CONF_RESOURCE_UP :
		     base_json_is(own, "value", "down") ? CONF_RESOURCE_DOWN :
		     CONF_RESOURCE_UNKNOWN;

	if (json_is_integer(json_object_get(own, "value")))
		status = conf_resource_status(&resource, (s32)base_json_int(own, "value"));
	return conf_resource_blocks(&resource, status);
}

const char *problem_lack(const json_t *package, const json_t *node, bool start)
{
	const json_t *subnets = json_object_get(node, "subnets"), *need;
	size_t at;

	json_array_foreach(json_object_get(package, "generic_resources"), at, need)
		if (lacks_resource(node, need, start))
			return name_of(need);
	json_array_foreach(json_object_get(package, "monitored_subnets"), at, need)
		if (base_json_is(base_json_named(subnets, name_of(need)), "status", "down"))
			return name_of(need);
	return NULL;
}

bool problem_may_take(const struct problem_search *search, const json_t *package, const char *name)
{
	const json_t *node = base_json_named(json_object_get(package, "nodes"), name);

	if (problem_lack(package, problem_node(search, name), true))
		return false;
	if (json_object_get(problem_node(search, name), "disk_fault"))
		return false;
	return takes_packages(search, name) && base_json_flag(node, "switching") &&
	       !base_json_is(node, "storage", "down") && !fails_checks(search, package, name);
}

/* Does the package manager say that no node would take it over? */
static bool lacks_failover(const json_t *package)
{
	return json_object_get(package, "failover") &&
	       !base_json_is(package, "failover", "ready") &&
	       !base_json_is(package, "failover", "other_node");
}

bool problem_needs_node(const json_t *package, const char *name)
{
	if (is_multi_node(package) || !base_json_is(package, "node", name) ||
	    base_json_is(package, "state", "halted") || change_of(package))
		return false;
	return !base_json_is(package, "state", "running") || lacks_failover(package);
}

static bool has_other_node(const struct problem_search *search, const json_t *package)
{
	const json_t *node;
	size_t at;

	json_array_foreach(json_object_get(package, "nodes"), at, node)
		if (!base_json_is(package, "node", name_of(node)) &&
		    problem_may_take(search, package, name_of(node)))
			return base_json_flag(package, "auto_run") && !lacks_failover(package);
	return false;
}

/* Does it stay on @node? One with an anchor leaves only if the last anchor lacks something, too. */
static bool stays(const struct problem_search *search, const json_t *package, const json_t *node)
{
	const json_t *packages = json_object_get(search->status, "packages");

	for (size_t left = json_array_size(packages); left-- && has_other_node(search, package);) {
		const char *anchor = anchor_of(search, package);

		if (!anchor)
			return !problem_lack(package, node, false);
		package = base_json_named(packages, anchor);
	}
	return true;
}

static void find_stranded(const struct problem_search *search, const json_t *package)
{
	const char *node = base_json_text(package, "node");
	const char *lack = problem_lack(package, problem_node(search, node), false);
	bool primary = json_object_get(package, "primary_of");

	if (lack && !is_multi_node(package) && stays(search, package, problem_node(search, node)))
		problem_add(search, primary && problem_needs_node(package, node) ?
			    "primary_stranded" : "package_stranded",
			    base_json_text(package, "name"), lack, node);
}

static void find_failover(const struct problem_search *search, const json_t *package);

/* Return: true if a package that it needs would not fail over either; its advice was added. */
static bool find_unprotected_need(const struct problem_search *search, const json_t *package)
{
	const json_t *first = problem_first_unprotected(search, package), *cause;
	char why[TEXT_MAX], remedy[TEXT_MAX], command[TEXT_MAX];
	json_auto_t *problems = json_array();
	struct problem_search own = *search;

	if (!first || !base_json_is(package, "failover", "dependency"))
		return false;
	own.list = problems;
	find_failover(&own, first);
	cause = json_array_get(problems, 0);
	base_str_print(why, sizeof(why), "it needs %s, which would stay down", name_of(first));
	base_str_print(remedy, sizeof(remedy), "For %s: %s", name_of(first),
		       base_json_text_or(cause, "remedy", "Give it another node."));
	base_str_print(command, sizeof(command), "tocsin status -v %s", name_of(first));
	problem_add(search, "no_failover_node", name_of(package), .why = why, .remedy = remedy,
		    .command = base_json_text_or(cause, "command", command));
	return true;
}

/* A package with one node has no failover to lose; with one member the cluster has lost it. */
static void find_failover(const struct problem_search *search, const json_t *package)
{
	const struct problem_error error = problem_error_elsewhere(package);
	struct problem_found found = { "no_failover_node", name_of(package),
				       .why = base_json_text(package, "failover_why") };

	if (json_array_size(json_object_get(package, "nodes")) < 2 || is_multi_node(package))
		return;
	/* Then the node to look at is in the problem of the package that it needs. */
	if (!base_json_is(package, "failover", "dependency"))
		found.node = base_json_text(package, "failover_node");
	if (!base_json_flag(package, "auto_run"))
		problem_add(search, "auto_run_disabled", name_of(package));
	else if (base_json_is(package, "failover", "replica"))
		problem_add(search, "no_replica_ready", name_of(package),
			    base_json_text(package, "primary_of"));
	else if (base_json_is(package, "failover", "start"))
		problem_add(search, found.id, found.object, NULL, found.node, found.why,
			    .remedy = PROBLEM_START_REMEDY, .command = PROBLEM_START_COMMAND);
	else if (lacks_failover(package) && problem_member_count(search) > 1 &&
		 !find_unprotected_need(search, package))
		problem_add_with_node(search, package, found, &error);
}

/* ---- all ---- */

/* The node of the first instance in that state, or else of the package. */
static const char *node_in_state(const json_t *package, const char *state)
{
	const json_t *instance = base_json_find(json_object_get(package, "instances"), "state",
						state);

	return instance ? name_of(instance) : base_json_text(package, "node");
}

static void find_state(const struct problem_search *search, const json_t *package)
{
	const char *name = name_of(package), *why = base_json_text(package, "why");
	const struct problem_error error = problem_error_of(package, NULL);

	if (base_json_is(package, "status", "unknown")) {
		problem_add(search, "package_unknown", name,
			    .remedy = !problem_tie_is_open(search) ? NULL :
				      "Look at its processes on its node. The status follows when "
				      "the silent node is back, or is known to be off.");
	} else if (change_of(package)) {
		if (!problem_add_awaited_probe(search, package, error.text))
			problem_add(search, "package_changing", name, change_of(package),
				    base_json_text(package, "node"), why, .error = error.text);
		problem_find_reset(search, package, node_in_state(package, "halting"));
	} else if (base_json_is(package, "state", "halt_aborted")) {
		problem_add_halt_failed(search, package, node_in_state(package, "halt_aborted"));
	} else if (base_json_is(package, "state", "detached")) {
		const char *node = node_in_state(package, "detached");
		bool removed = !problem_node(search, node);

		problem_add(search, "package_detached", name, NULL, node,
			    .remedy = removed ? "Its node was removed. Give the package up." : NULL,
			    .command = removed ? "tocsin stop --abandon {object}" : NULL);
	} else if (base_json_is(package, "state", "maintenance")) {
		find_maintenance(search, package);
	} else if (base_json_is(package, "state", "running")) {
		find_parts(search, package);
		find_instances(search, package);
		find_failover(search, package);
		find_stranded(search, package);
	} else {
		find_halted(search, package);
	}
}

void problem_find_packages(const struct problem_search *search)
{
	const json_t *package;
	size_t at;

	json_array_foreach(json_object_get(search->status, "packages"), at, package) {
		bool at_work = base_json_flag(package, "auto_run") ||
			       !base_json_is(package, "state", "halted");

		find_state(search, package);
		problem_find_degraded(search, package);
		problem_find_waiting_commits(search, package);
		/* In maintenance mode its units may be started by hand. */
		if (base_json_is(package, "state", "maintenance") || change_of(package))
			continue;
		if (json_object_get(package, "outside") && at_work)
			problem_add(search, "service_outside", name_of(package),
				    .why = base_json_text(package, "outside"));
		find_storage(search, package);
	}
}
