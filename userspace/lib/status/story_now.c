// SPDX-License-Identifier: GPL-2.0-or-later
/* What is different from before, and what to do about it. */
#include "story_private.h"

#include <stdio.h>
#include <string.h>

#include <assist/assist.h>
#include <pkg/pkg.h>

/* @command: NULL: nothing to type. */
__attribute__((format(printf, 3, 4)))
static void todo(struct story_case *c, const char *command, const char *format, ...)
{
	json_t *list = json_object_get(c->story, "todo");
	char text[500];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	json_array_append_new(list, json_pack("{s:s,s:s?}", "text", text, "command", command));
}

static bool lists(const char *members, const char *node)
{
	size_t length = strlen(node);

	for (const char *at = members; length && (at = strstr(at, node)); at += length)
		if ((at == members || at[-1] == ',') && (!at[length] || at[length] == ','))
			return true;
	return false;
}

static void say_members(struct story_case *c, const struct story_event *view)
{
	const char *members = story_field(view, "members"), *name;
	char missing[400] = "";
	unsigned int there = 0;
	const json_t *node;
	size_t i, used = 0;

	json_array_foreach(c->nodes, i, node) {
		name = json_string_value(json_object_get(node, "name"));
		if (name && lists(members, name))
			there++;
		else if (name && used < sizeof(missing))
			used += (size_t)snprintf(missing + used, sizeof(missing) - used, "%s%s",
						 used ? ", " : "", name);
	}
	if (!used) {
		story_say(c, "now", "All %u nodes are members.", there);
		return;
	}
	story_say(c, "now", "%u of %zu nodes are members; missing: %s.%s", there,
		  json_array_size(c->nodes), missing,
		  there == 1 ? " No other node is left to take over." : "");
}

static void lost_node(struct story_case *c, bool back)
{
	const json_t *dump = json_object_get(c->story, "dump");
	const char *file = json_string_value(json_object_get(dump, "file"));
	char command[400];

	if (!back)
		todo(c, NULL, "Check the console of %s. When it has booted it rejoins "
		     "automatically.",
		     c->lost);
	if (back && c->package && !strcmp(c->last->state, "running") && c->to &&
	    strcmp(c->to, c->lost)) {
		snprintf(command, sizeof(command), "cmmovepkg -n %s %s", c->lost, c->package);
		todo(c, command, "Optional: moves %s back to %s. Clients wait meanwhile.",
		     c->package, c->lost);
	}
	if (file) {
		snprintf(command, sizeof(command), "cmcrash %s", file);
		todo(c, command, "On %s: shows the full report of why it went down.", c->lost);
	} else if (back) {
		todo(c, "ls -t /var/crash/*", "On %s: look for a crash dump from that time; "
		     "cmcrash reads it.", c->lost);
	}
}

/* Enabling it says that nothing of it is left there: so that comes last. */
static void failed_halt(struct story_case *c)
{
	char command[200];

	snprintf(command, sizeof(command), "cmhaltpkg %s", c->package);
	todo(c, command, "After the fault is fixed: retries the halt.");
	snprintf(command, sizeof(command), "cmmodpkg -e %s", c->package);
	todo(c, command, "Only when it is halted, or nothing of it is left on %s (processes, "
	     "mounts, addresses): lets it start on any node.", c->to ? c->to :
	     c->from ? c->from : "its node");
}

static bool allowed_since(const struct story_case *c, const char *node)
{
	for (size_t i = 0; i < c->events->count; i++) {
		const struct story_event *event = &c->events->event[i];

		if (event->at_us > c->first->at_us && story_is(event, "package-allowed") &&
		    story_has(event, "package", c->package) && story_has(event, "peer", node))
			return true;
	}
	return false;
}

static void node_disabled(struct story_case *c, const char *node)
{
	char command[200];

	if (allowed_since(c, node)) {
		story_say(c, "now", "The failure disabled switching for %s on %s. Its "
			  "failure_timeout has enabled that again.", c->package, node);
		return;
	}
	story_say(c, "now", "The failure disabled switching for %s on %s: it cannot run there "
		  "until that is enabled again.", c->package, node);
	snprintf(command, sizeof(command), "cmmodpkg -e -n %s %s", node, c->package);
	todo(c, command, "After the fault is fixed: lets it run on %s again.", node);
}

/* The rows of the result table that keep a package away from a node, or down. */
static void switches(struct story_case *c)
{
	char command[200];

	if (c->from && c->first->reason == PKG_WHY_SERVICE)
		node_disabled(c, c->from);
	if (c->from && c->first->reason == PKG_WHY_STORAGE && !(c->to && !strcmp(c->to, c->from)))
		node_disabled(c, c->from);
	for (const struct story_record *record = c->first; record <= c->last; record++)
		if (record->reason == PKG_WHY_RUN_RESTART && story_failed_start(c, record))
			node_disabled(c, story_failed_start(c, record));
	if (!c->from)
		return;
	if (c->last->auto_run)
		return;
	if (*c->last->instance) {
		story_say(c, "now", "%s is no longer started on %s automatically.", c->package,
			  c->last->instance);
		snprintf(command, sizeof(command), "cmrunpkg -n %s %s", c->last->instance,
			 c->package);
		todo(c, command, "Starts it there again.");
		return;
	}
	story_say(c, "now", "%s is no longer started automatically (AUTO_RUN is off).",
		  c->package);
	if (!strcmp(c->kind, "halt_failed")) {
		failed_halt(c);
		return;
	}
	snprintf(command, sizeof(command), "cmmodpkg -e %s", c->package);
	todo(c, command, "After the fault is fixed: starts it, and lets it fail over again.");
}

static void log_of(struct story_case *c, const char *node)
{
	char command[200];

	snprintf(command, sizeof(command), "less " ASSIST_LOG_DIR "/%s.log", c->package);
	todo(c, command, "On %s: what the package's scripts and services wrote (or in its "
	     "script_log_file).", node);
}

/* A restart changes no record of the package, so it has no story of its own. */
static void say_restart(struct story_case *c)
{
	const struct story_event *restart = story_newest(c->events, "service-restart", "package",
							 c->package, c->last->at_us, INT64_MAX);
	const struct story_event *failure = story_newest(c->events, "service-failed", "package",
							 c->package, c->last->at_us, INT64_MAX);
	char span[24];

	if (restart)
		story_say(c, "now", "Service %s was restarted on %s %s later (restart %s).",
			  story_field(restart, "service"), restart->node,
			  story_span(restart->at_us - c->last->at_us, span),
			  story_field(restart, "restarts"));
	if (failure)
		story_say(c, "now", "Service %s last failed with: %s.",
			  story_field(failure, "service"), story_field(failure, "why"));
}

/* Lost disks that no other node has either change no record. */
static void say_storage(struct story_case *c)
{
	const struct story_event *down = story_newest(c->events, "storage-down", "package",
						      c->package, c->last->at_us, INT64_MAX);

	if (c->notice && story_is(c->notice, "storage-down"))
		todo(c, "journalctl -k", "On %s: what the kernel says about the disks and file "
		     "systems.", c->notice->node);
	if (!down || strcmp(c->last->state, "running") ||
	    story_newest(c->events, "storage-up", "package", c->package, down->at_us, INT64_MAX))
		return;
	story_say(c, "now", "Its storage is down on %s: %s.", down->node, story_field(down, "why"));
	story_say(c, "now", "It stays there while no other node can take it and read its disks, "
		  "and in maintenance mode.");
}

void story_now(struct story_case *c)
{
	const struct story_event *view = story_newest(c->events, "view-installed", NULL, NULL,
						      INT64_MIN, INT64_MAX);
	bool faulty = c->package && (!strcmp(c->kind, "failover") || !strcmp(c->kind, "down") ||
				     !strcmp(c->kind, "halt_failed") ||
				     !strcmp(c->kind, "start_failed") ||
				     !strcmp(c->kind, "disabled"));

	if (view)
		say_members(c, view);
	if (c->package)
		story_outside_say(c);
	if (c->lost)
		lost_node(c, view && lists(story_field(view, "members"), c->lost));
	if (c->notice && story_is(c->notice, "subnet-down"))
		todo(c, "ip -s link", "On %s: check interface %s, its cable and its switch port.",
		     c->notice->node, story_field(c->notice, "interface"));
	else if (faulty && !c->lost && strcmp(c->kind, "start_failed"))
		log_of(c, c->from ? c->from : "its node");
	for (const struct story_record *r = c->first; c->package && r <= c->last; r++)
		if (story_failed_start(c, r))
			log_of(c, story_failed_start(c, r));
	if (c->package)
		say_restart(c);
	if (c->package)
		say_storage(c);
	if (c->package)
		switches(c);
	todo(c, "cmviewcl -v", "Shows the current state.");
}
