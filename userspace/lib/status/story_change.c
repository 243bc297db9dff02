// SPDX-License-Identifier: GPL-2.0-or-later
#include "story_change.h"

#include <base/base.h>
#include <conf/conf_redact.h>
#include <pkg/pkg.h>

#define US_PER_S	(1000 * (s64)US_PER_MS)
/* A service that ends so soon has failed to start, too. */
#define EARLY_US	(10 * US_PER_S)
#define LINES_MAX	5

/* @generation: of the configuration; 0: not recorded */
struct start {
	s64 at_us, generation;
};

static struct start start_before(const struct story_case *c, s64 at_us)
{
	const struct story_event *placed = story_newest(c->events, "package-placed", "package",
							c->package, INT64_MIN, at_us);

	return (struct start){ at_us, placed ? story_number(placed, "generation") : 0 };
}

/* Return: a moment just before the end of the first start that has failed; or STORY_UNKNOWN. */
static s64 failure_us(const struct story_case *c)
{
	for (const struct story_record *record = c->first; record <= c->last; record++)
		if (story_failed_start(c, record))
			return record->at_us - 1;
	if (c->before && c->first->reason == PKG_WHY_SERVICE &&
	    c->first->at_us < c->before->at_us + EARLY_US)
		return c->before->at_us - 1;
	return STORY_UNKNOWN;
}

/* The last start before @until_us that was not followed by an early end of a service. */
static struct start good_start(const struct story_case *c, s64 until_us)
{
	const struct story_event *end = NULL;

	for (size_t i = c->events->count; i--; ) {
		const struct story_event *event = &c->events->event[i];

		if (event->at_us > until_us || !story_is(event, "package-why") ||
		    !story_has(event, "package", c->package))
			continue;
		if (story_has(event, "state", "halting") &&
		    story_number(event, "reason") == PKG_WHY_SERVICE)
			end = event;
		if (story_has(event, "state", "running") &&
		    !(end && story_has(end, "run", story_field(event, "run")) &&
		      end->at_us < event->at_us + EARLY_US))
			return start_before(c, event->at_us);
	}
	return (struct start){ c->events->count ? c->events->event[0].at_us : until_us, 0 };
}

static bool precedes(const json_t *origin, struct start start)
{
	if (start.generation)
		return base_json_int(origin, "generation") <= start.generation;
	return base_json_int(origin, "time") <= start.at_us / US_PER_S;
}

static bool is_about(const char *line, const char *package)
{
	char head[CONF_NAME_MAX + 16];

	base_str_print(head, sizeof(head), CONF_LINE_PACKAGE "%s", package);
	return line && !strncmp(line, head, strlen(head)) && strchr(":, ", line[strlen(head)]);
}

static void undo_advise(struct story_case *c, const json_t *origin)
{
	json_int_t generation = base_json_int(origin, "generation");
	char command[64];

	base_str_print(command, sizeof(command), "tocsin undo --list %lld", generation);
	if (generation == base_json_int(json_object_get(c->status, "cluster"), "generation") &&
	    !base_json_flag(origin, "undo"))
		story_todo(c, "tocsin undo", "If the change is the cause: takes "
			   "generation %lld back, and starts %s again.", generation, c->package);
	else
		story_todo(c, command, "Shows the change. If it is the cause, take it back with "
			   "tocsin edit %s.", c->package);
}

void story_change(struct story_case *c, const json_t *history)
{
	s64 failed_us = c->first && c->package ? failure_us(c) : STORY_UNKNOWN;
	const json_t *origin, *line;
	struct start failed, good;
	bool changed_since = false;
	size_t i, k, told = 0;

	if (failed_us == STORY_UNKNOWN)
		return;
	failed = start_before(c, failed_us);
	good = good_start(c, failed_us);
	json_array_foreach(history, i, origin) {
		json_array_foreach(json_object_get(origin, "changes"), k, line) {
			if (!is_about(json_string_value(line), c->package))
				continue;
			changed_since |= !precedes(origin, failed);
			if (!precedes(origin, failed) || precedes(origin, good) ||
			    told == LINES_MAX)
				continue;
			story_say(c, "seen", "The configuration was changed since the last good "
				  "start (generation %lld, by %s): %s",
				  base_json_int(origin, "generation"),
				  base_json_text_or(origin, "user", "?"), json_string_value(line));
			if (!told++ && !changed_since)
				undo_advise(c, origin);
		}
	}
}
