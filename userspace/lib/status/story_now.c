// SPDX-License-Identifier: GPL-2.0-or-later
/* What is now, and what to do about it: from the status and its problems. */
#include "problem_fence.h"
#include "reports.h"
#include "story_error.h"
#include "story_fence.h"
#include "story_problem.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include <base/base_sentence.h>
#include <pkg/pkg.h>

#define TEXT_MAX	400

static bool is_isolated(const struct story_case *c)
{
	return base_json_flag(json_object_get(c->status, "isolation"), "isolated");
}

static bool is_known(const struct story_case *c)
{
	return reports_is_member(c->status) && !is_isolated(c);
}

static const json_t *package_named(const struct story_case *c, const char *name)
{
	return name && is_known(c) ? base_json_named(json_object_get(c->status, "packages"), name) :
	       NULL;
}

const json_t *story_live(const struct story_case *c)
{
	const json_t *package = package_named(c, c->package);
	const char *instance = c->last ? c->last->instance : base_json_text(c->item, "instance");

	return *instance
		       ? base_json_named(json_object_get(package, "instances"),
					 instance)
		       : package;
}

static bool is_up(const json_t *live)
{
	return base_json_is(live, "status", "up") || base_json_is(live, "status", "restarting");
}

/* Its status stays "up" when its services end. */
static bool is_unwatched(const json_t *live)
{
	return base_json_is(live, "state", "maintenance");
}

bool story_holds(const struct story_case *c)
{
	const json_t *live = story_live(c);

	if (!c->last || strcmp(c->last->state, "running"))
		return !base_json_int(c->item, "up_us") && (!c->status || (live && !is_up(live)));
	return !c->status || (is_up(live) && !is_unwatched(live) &&
			      base_json_flag(c->item, "latest") &&
			      (*c->last->instance || base_json_is(live, "node", story_to(c))));
}

static bool is_member(const struct story_case *c, const char *name)
{
	return base_json_is(
		base_json_named(json_object_get(c->status, "nodes"), name),
		"status", "up");
}

static void name_add(char names[TEXT_MAX], const char *name)
{
	size_t used = strlen(names);

	base_str_print(names + used, TEXT_MAX - used, "%s%s", used ? ", " : "", name);
}

/* ---- nodes ---- */

static void say_members(struct story_case *c)
{
	const json_t *node, *nodes = json_object_get(c->status, "nodes");
	char missing[TEXT_MAX] = "", silent[TEXT_MAX] = "";
	size_t at, there = 0;

	json_array_foreach(nodes, at, node) {
		if (base_json_is(node, "status", "up"))
			there++;
		else
			name_add(missing, base_json_text(node, "name"));
		if (base_json_is(node, "state", "reforming"))
			name_add(silent, base_json_text(node, "name"));
	}
	/* Until a silent node is excluded or heard again, the number of members is open. */
	if (*silent && *missing)
		story_say(c, "now", "Silent, but not excluded yet: %s. Missing: %s.", silent,
			  missing);
	else if (*silent)
		story_say(c, "now", "Silent, but not excluded yet: %s.", silent);
	else if (!*missing)
		story_say(c, "now", "All %zu nodes are members.", there);
	else
		story_say(c, "now",
			  "%zu of %zu nodes are members; missing: %s.%s", there,
			  at, missing,
			  there == 1 ? " No other node is left to take over."
				     : "");
}

static void say_no_member(struct story_case *c)
{
	const json_t *node, *cluster = json_object_get(c->status, "cluster");
	const json_t *wait = json_object_get(cluster, "waiting");
	const char *remedy = base_json_text(wait, "remedy");
	bool all_answer = true;
	size_t at;

	story_say(c, "now", "No member of the cluster answers.");
	json_array_foreach(c->nodes, at, node)
		all_answer &= !json_object_get(node, "error");
	if (wait) {
		story_say(c, "now", "%s waits for %s.", base_json_text(c->status, "self"),
			  base_json_text(wait, "for"));
		if (*remedy)
			story_todo(c, NULL, "%c%s", toupper((u8)*remedy), remedy + 1);
	} else if (!all_answer) {
		story_todo(c, NULL, "Check the power, console and network of the nodes that do not "
			   "answer.");
	} else if (!cluster) {
		story_todo(c, "tocsin start --cluster",
			   "If the cluster is halted and should run, start it.");
	}
}

/* After its next failure nothing could be taken over from that node. */
static bool cannot_be_fenced(const struct story_case *c, const char *node,
			     const struct story_question *question)
{
	json_auto_t *problems = problem_fence_list(c->status, question->reports);
	const json_t *problem;
	size_t at;

	json_array_foreach(problems, at, problem)
		if (base_json_is(problem, "id", "fence_impossible") &&
		    base_json_is(problem, "object", node))
			return true;
	return false;
}

static void lost_node(struct story_case *c, const char *lost,
		      const struct story_question *question)
{
	const json_t *node = base_json_named(json_object_get(c->status, "nodes"), lost);
	const char *file = base_json_text(json_object_get(c->story, "dump"), "file");
	bool back = is_known(c) && is_member(c, lost);
	bool away = is_known(c) && node && !back && !base_json_is(node, "state", "halted");
	bool purged = base_json_flag(c->story, "purged");
	char command[TEXT_MAX];

	if (purged)
		story_todo(c, "ip -s link", "On %s: find out why its heartbeat networks failed.%s",
			   lost, away ? " tocsin status there says why it has not joined." : "");
	else if (away)
		story_todo(c, NULL, "Check the console of %s%s. When it has booted, or its network "
			   "is back, it rejoins automatically.", lost,
			   story_fence_left_off(c) ? ", and switch it on if it stays off" : "");
	if (back && c->lost && is_up(story_live(c)) && story_holds(c) &&
	    strcmp(story_to(c), lost) && question->may_move &&
	    !cannot_be_fenced(c, lost, question) && question->may_move(c->package, lost)) {
		snprintf(command, sizeof(command), "tocsin move %s %s", c->package, lost);
		story_todo(c, command, "Optional: moves %s back to %s. Clients wait meanwhile.",
			   c->package, lost);
	}
	if (*file) {
		snprintf(command, sizeof(command), "cmcrash %s", file);
		story_todo(c, command, "On %s: shows the full report of why it went down.", lost);
	} else if (back && !purged && !story_fence_was_off(c)) {
		story_todo(c, "ls -t /var/crash/*", "On %s: look for a crash dump from that time; "
			   "cmcrash reads it.", lost);
	}
}

/* ---- the package ---- */

static void say_current(struct story_case *c, const json_t *package)
{
	json_t *nodes = json_array(), *part;
	char names[TEXT_MAX] = "";
	size_t at;

	if (is_up(package) && is_member(c, base_json_text(package, "node")))
		json_array_append(nodes, json_object_get(package, "node"));
	json_array_foreach(json_object_get(package, "instances"), at, part)
		if (is_up(part))
			json_array_append_new(nodes, utf8_string(base_json_text(part, "name")));
	json_array_foreach(nodes, at, part)
		name_add(names, json_string_value(part));
	if (*names && is_unwatched(package))
		story_say(c, "now", "%s was started on %s. The cluster does not watch it now.",
			  c->package, names);
	else if (*names)
		story_say(c, "now", "%s runs on %s.", c->package, names);
	if (*names && story_errors_are_past(c))
		json_object_set_new(c->story, "recovered", utf8_sprintf(
			"Package %s runs on %s now. The incident below is over.", c->package,
			names));
	json_object_set_new(c->story, "current", utf8_pack(
		"{s:s,s:o}", "state", base_json_text(package, "state"), "nodes", nodes));
}

/* What has changed no record of the package since. */
static void say_since(struct story_case *c)
{
	s64 since_us = c->last->at_us;
	const struct story_event *restart = story_newest(c->events, "service-restart", "package",
							 c->package, since_us, INT64_MAX);
	const struct story_event *failure = story_newest(c->events, "service-failed", "package",
							 c->package, since_us, INT64_MAX);
	const struct story_event *allowed = story_newest(c->events, "package-allowed", "package",
							 c->package, c->first->at_us, INT64_MAX);
	char span[24];

	/* The restart after maintenance mode or a detach is not counted. */
	if (restart && story_has(restart, "restarts", "0"))
		story_say(c, "now", "Service %s was restarted on %s %s later.",
			  story_field(restart, "service"), restart->node,
			  story_span(restart->at_us - since_us, span));
	else if (restart)
		story_say(
			c, "now",
			"Service %s was restarted on %s %s later (restart %s).",
			story_field(restart, "service"), restart->node,
			story_span(restart->at_us - since_us, span),
			story_field(restart, "restarts"));
	if (failure)
		story_say(c, "now", "Service %s last failed with: %s.",
			  story_field(failure, "service"), story_field(failure, "why"));
	if (allowed && base_json_flag(base_json_named(json_object_get(story_live(c), "nodes"),
						      story_field(allowed, "peer")), "switching"))
		story_say(c, "now", "Its failure_timeout has enabled %s again.",
			  story_field(allowed, "peer"));
}

/* ---- where to read more ---- */

static void log_advise(struct story_case *c)
{
	char command[TEXT_MAX];

	snprintf(command, sizeof(command), "tocsin logs %s", c->package);
	story_advise(c, command, "Shows what the package's scripts and units have printed.");
}

/* The cause can change while the interface is down: a renamed one has lost its link first. */
static const json_t *latest_cause(const struct story_case *c, const struct story_event *fault)
{
	const struct story_event *end = c->events->event + c->events->count;
	const json_t *fields = fault->fields;

	for (const struct story_event *event = fault; event < end; event++) {
		if (strcmp(event->node, fault->node) ||
		    !story_has(event, "interface", story_field(fault, "interface")))
			continue;
		if (story_is(event, "interface-up"))
			break;
		if (story_is(event, "interface-down"))
			fields = event->fields;
	}
	return fields;
}

static void interface_advise(struct story_case *c, const struct story_event *fault)
{
	const char *interface = story_field(fault, "interface");
	const json_t *cause = latest_cause(c, fault);

	if (base_sentence_is(cause, "fault", "absent"))
		story_todo(c, "ip -br address", "On %s: interface %s was renamed or removed. Give "
			   "it that name again, or put its new name into the cluster file.",
			   fault->node, interface);
	else if (base_sentence_is(cause, "fault", "no_route") ||
		 base_sentence_is(cause, "fault", "no_address"))
		story_todo(c, "ip route", "On %s: check the addresses and routes of interface %s.",
			   fault->node, interface);
	else
		story_todo(c, "ip -s link", "On %s: check interface %s, its cable and its switch "
			   "port.", fault->node, interface);
}

static void where_to_look(struct story_case *c)
{
	if (c->notice && story_is(c->notice, "subnet-down"))
		interface_advise(c, c->notice);
	else if (c->from && json_is_false(json_object_get(c->story, "planned")) &&
		 !base_json_is(c->story, "cause", "node_lost") &&
		 !base_json_is(c->story, "cause", "start_failed"))
		log_advise(c);
	for (const struct story_record *record = c->first; record <= c->last; record++)
		if (story_failed_start(c, record))
			log_advise(c);
	if (c->notice && story_is(c->notice, "storage-down"))
		story_todo(c, "journalctl -k", "On %s: what the kernel says about the disks and "
			   "file systems.", c->notice->node);
}

void story_now(struct story_case *c, const struct story_question *question)
{
	const json_t *package = package_named(c, c->package);
	bool purging = base_json_flag(json_object_get(c->status, "isolation"), "purging");

	json_object_set_new(c->story, "current", json_null());
	if (is_known(c))
		say_members(c);
	else if (purging)
		story_say(c, "now", "%s is excluded, and ends its packages. It then joins again.",
			  base_json_text(c->status, "self"));
	else if (is_isolated(c))
		story_say(c, "now", "%s has no quorum, and does not know what the other nodes have "
			  "done since.", base_json_text(c->status, "self"));
	else if (c->status)
		say_no_member(c);
	if (is_isolated(c) && problem_server_declines(c->status))
		story_todo(c, "tocsin status -v", "Repair the quorum server, which answers but "
			   "cannot break the tie.");
	if (is_isolated(c) && !purging)
		story_todo(c, "ip -br link", "Repair the heartbeat networks before "
			   "ISOLATION_TIMEOUT ends; see tocsin help cluster_isolated. If the "
			   "other nodes are powered off, see --powered-off in lost-site.rst.");
	if (c->status && !is_known(c) && json_object_get(c->found, "died"))
		story_say(c, "answer", STORY_RECORD_ENDS(c->found));
	if (*base_json_text(c->story, "lost"))
		lost_node(c, base_json_text(c->story, "lost"), question);
	if (c->first)
		where_to_look(c);
	if (package)
		say_current(c, package);
	else if (c->package && is_known(c))
		story_say(c, "now", "No package %s is configured.", c->package);
	if (is_known(c))
		story_problems(c, package, question);
	if (c->first)
		say_since(c);
	story_advise(c, "tocsin status -v", "Check whether anything else needs attention.");
}
