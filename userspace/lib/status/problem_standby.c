// SPDX-License-Identifier: GPL-2.0-or-later
/* Problems that the nodes find when they check whether they could start their packages. */
#include "problem_private.h"
#include "problem_remedy.h"
#include "reports.h"
#include "status_drift.h"

#include <conf/conf.h>

#define TEXT_MAX	1024

const json_t *problem_findings(const struct problem_search *search, const json_t *package,
			       const char *name)
{
	const json_t *report = reports_get(search->reports, name, "cmclconfd");
	const json_t *findings = json_object_get(json_object_get(report, "packages"),
						 base_json_text(package, "name"));

	return findings && problem_is_member(search, name) ? findings : NULL;
}

/* The node that the others are compared with: the package's own, or else its first. */
static const json_t *model_of(const struct problem_search *search, const json_t *package)
{
	const json_t *node, *first = NULL;
	size_t at;

	json_array_foreach(json_object_get(package, "nodes"), at, node) {
		if (!problem_findings(search, package, base_json_text(node, "name")))
			continue;
		if (base_json_flag(node, "current"))
			return node;
		first = first ?: node;
	}
	return first;
}

/* Says how many findings follow the first, unless that one is withheld from this reader. */
static void count_more(char why[TEXT_MAX], json_int_t count)
{
	size_t used = strlen(why);

	if (used && count > 1)
		base_str_print(why + used, TEXT_MAX - used, " (and %lld more)", count - 1);
}

static void find_errors(const struct problem_search *search, const json_t *package,
			const json_t *node)
{
	const char *name = base_json_text(node, "name");
	const json_t *findings = problem_findings(search, package, name);
	char why[TEXT_MAX];

	if (!base_json_int(findings, "errors"))
		return;
	base_str_print(why, sizeof(why), "%s", base_json_text(findings, "error"));
	count_more(why, base_json_int(findings, "errors"));
	problem_add(search, "standby_not_ready", base_json_text(package, "name"), name, name, why,
		    .text = base_json_flag(node, "current") ?
			    "{object} runs on {part}, but could not start there again" : NULL);
}

static bool is_last_standby(const struct problem_search *search, const char *package,
			    const char *node)
{
	const json_t *problem;
	size_t at;

	json_array_foreach(search->list, at, problem)
		if (base_json_is(problem, "id", "no_failover_node") &&
		    base_json_is(problem, "object", package) && base_json_is(problem, "node", node))
			return true;
	return false;
}

/* Only a node that a command has disabled is no standby. no_failover_node tells of the last one. */
static void find_failed_start(const struct problem_search *search, const json_t *package,
			      const json_t *node)
{
	const char *object = base_json_text(package, "name"), *name = base_json_text(node, "name");
	struct problem_found found = {
		.id = "standby_not_ready", .object = object, .part = name, .node = name,
		.why = "its last start there has failed",
		.text = "{part} is not ready for {object}",
		.remedy = PROBLEM_START_REMEDY, .command = PROBLEM_START_COMMAND,
	};
	struct problem_enabling enabling;

	if (!base_json_is(node, "unready", "start") || base_json_flag(node, "on_purpose") ||
	    !base_json_is(package, "state", "running") || json_object_get(package, "instances") ||
	    is_last_standby(search, object, name))
		return;
	if (!base_json_flag(node, "switching")) {
		enabling = problem_enabling_of(package, node);
		found.remedy = PROBLEM_START_REMEDY " Enable it first.";
		found.command = enabling.command;
	}
	problem_append(search, &found);
}

static struct status_drift_node drift_node(const struct problem_search *search, const json_t *node)
{
	const char *name = base_json_text(node, "name");

	return (struct status_drift_node){ name, reports_get(search->reports, name, "cmclconfd") };
}

static void find_differences(const struct problem_search *search, const json_t *package,
			     const json_t *node, const json_t *model)
{
	const struct status_drift_node own = drift_node(search, node);
	const struct status_drift_node right = drift_node(search, model);
	const char *name = base_json_text(package, "name");
	json_auto_t *drift = NULL;

	if (problem_findings(search, package, own.name))
		drift = status_drift_find(name, &own, &right);
	if (drift)
		problem_add(search, "standby_differs", name, own.name, own.name,
			    base_json_text(drift, "why"), .remedy = base_json_text(drift, "remedy"),
			    .command = base_json_text(drift, "command"));
}

static void find_synced(const struct problem_search *search)
{
	struct status_drift_node members[CONF_NODES_MAX];
	const json_t *node;
	size_t at, count = 0;

	json_array_foreach(json_object_get(search->status, "nodes"), at, node)
		if (count < CONF_NODES_MAX &&
		    problem_is_member(search, base_json_text(node, "name")))
			members[count++] = drift_node(search, node);
	for (at = 0; at < count; at++) {
		json_auto_t *drift = status_drift_synced(members, count, at);

		if (drift)
			problem_add(search, "node_differs", members[at].name,
				    .why = base_json_text(drift, "why"),
				    .remedy = base_json_text(drift, "remedy"),
				    .command = base_json_text(drift, "command"));
	}
}

/* The node's report may be some seconds older than the status. */
static void find_waiting_move(const struct problem_search *search, const json_t *package,
			      const char *node)
{
	const json_t *report = reports_get(search->reports, node, "cmclconfd");
	const char *name = base_json_text(package, "name");
	const json_t *wait = json_object_get(json_object_get(report, "waits"), name);

	if (wait && problem_is_member(search, node) && base_json_is(package, "state", "running") &&
	    base_json_is(package, "node", base_json_text(wait, "owner")))
		problem_add(search, "move_waits", name, node, node, base_json_text(wait, "why"),
			    .remedy = base_json_text(wait, "remedy"),
			    .command = base_json_text(wait, "command"));
}

static void find_calls(const struct problem_search *search, const json_t *package, const char *node)
{
	const json_t *call, *report = reports_get(search->reports, node, "cmclconfd");
	const char *name = base_json_text(package, "name");
	char why[TEXT_MAX];
	size_t at;

	json_array_foreach(json_object_get(report, "unsupported_calls"), at, call) {
		if (!base_json_is(call, "package", name) || !problem_is_member(search, node))
			continue;
		base_str_print(why, sizeof(why), "service %s ran %s",
			       base_json_text(call, "service"), base_json_text(call, "call"));
		problem_add(search, "agent_call_unsupported", name, node, node, why);
		return;
	}
}

static bool is_silent(const struct problem_search *search, const char *name)
{
	const char *self = base_json_text(search->own, "self");

	if (!reports_get(search->reports, name, REPORTS_UNANSWERED) ||
	    reports_get(search->reports, name, "cmclconfd"))
		return false;
	/* All reports of another node come through its cmclconfd, and through ours. */
	return !strcmp(name, self) || (reports_get(search->reports, self, "cmclconfd") &&
				       !reports_get(search->reports, name, "cmcld"));
}

/* A busy node misses the short deadline, too, and a restart would only add to its load. */
static void add_unchecked(const struct problem_search *search, const char *name)
{
	struct problem_found found = { .id = "node_unchecked", .object = name };

	if (reports_get(search->reports, name, REPORTS_LATE)) {
		found.text = "{object} could not be checked, because its cmclconfd has not "
			     "answered in time";
		found.remedy = "The node may only be busy, so look again. If the problem stays, "
			       "check TCP port 5302, and the daemon on {object}.";
		found.command = "systemctl status tocsin-cmclconfd";
	}
	problem_append(search, &found);
}

/* A node that was away has an older record of the run. */
static void find_rolling(const struct problem_search *search)
{
	const json_t *answers, *newest = NULL;
	const char *name;

	json_object_foreach((json_t *)search->reports, name, answers) {
		const json_t *own = json_object_get(json_object_get(answers, "cmclconfd"),
						    "rolling");

		if (base_json_int(own, "serial") > base_json_int(newest, "serial"))
			newest = own;
	}
	if (*base_json_text(newest, "stopped_at"))
		problem_add(search, "rolling_stopped", .part = base_json_text(newest, "stopped_at"),
			    .why = base_json_text_or(newest, "why", "a step has failed"));
}

void problem_find_standbys(const struct problem_search *search)
{
	const json_t *package, *node;
	size_t i, k;

	find_rolling(search);
	find_synced(search);
	json_array_foreach(json_object_get(search->own, "nodes"), i, node)
		if (base_json_is(node, "state", "running") &&
		    is_silent(search, base_json_text(node, "name")))
			add_unchecked(search, base_json_text(node, "name"));
	json_array_foreach(json_object_get(search->status, "packages"), i, package) {
		const json_t *model = model_of(search, package);

		json_array_foreach(json_object_get(package, "nodes"), k, node) {
			find_calls(search, package, base_json_text(node, "name"));
			find_waiting_move(search, package, base_json_text(node, "name"));
			find_failed_start(search, package, node);
		}
		/* What an administrator does to a package under manual control is no fault. */
		if (!model || base_json_is(package, "state", "maintenance"))
			continue;
		json_array_foreach(json_object_get(package, "nodes"), k, node) {
			find_errors(search, package, node);
			find_differences(search, package, node, model);
		}
	}
}
