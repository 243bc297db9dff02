// SPDX-License-Identifier: GPL-2.0-or-later
/* What the agents of replicas have said, in the story of the replicas or of their primary. */
#include "story_private.h"

#include <string.h>

#include <base/base_json.h>
#include <log/event_redact.h>
#include <pkg/pkg.h>

/* The clocks of two nodes may differ by so much. */
#define SLACK_US	(1000 * (s64)US_PER_MS)

static bool is_about(const struct story_event *event, const char *package, const char *node)
{
	return !strncmp(event->what, "replica-", strlen("replica-")) &&
	       !strcmp(event->node, node) &&
	       (story_has(event, "package", package) || story_has(event, "primary", package));
}

/* The first or the newest failure on @node in this time; or NULL. */
static const char *failure(const struct story_case *c, const char *node, s64 from_us, s64 to_us,
			   bool newest)
{
	const char *why = NULL;

	for (size_t i = 0; i < c->events->count && (newest || !why); i++) {
		const struct story_event *event = &c->events->event[i];

		if (event->at_us >= from_us && event->at_us <= to_us &&
		    story_is(event, "replica-failed") && is_about(event, c->package, node))
			why = story_field(event, "why");
	}
	return why;
}

/* The failure of the replica under a primary package; or NULL. */
static const char *failure_below(const struct story_case *c)
{
	if (!c->package || !c->from || *c->first->instance)
		return NULL;
	return failure(c, c->from, c->before ? c->before->at_us : INT64_MIN,
		       c->first->at_us + SLACK_US, false);
}

void story_replica_reword(const struct story_case *c, const struct story_event *event, char *text,
			  size_t size)
{
	struct story_event reworded = *event;
	json_auto_t *fields = NULL;

	if (!story_is(event, "package-why") || !failure_below(c) ||
	    !story_has(event, "package", c->package) ||
	    story_number(event, "reason") != PKG_WHY_DEPENDENCY)
		return;
	reworded.fields = fields = json_copy((json_t *)event->fields);
	json_object_set_new(fields, "text", utf8_sprintf("its replica on %s failed", c->from));
	story_words(&reworded, text, size);
}

const char *story_reason(const struct story_case *c, const struct story_record *record)
{
	const char *why = record->reason == PKG_WHY_DEPENDENCY ? failure_below(c) : NULL;

	if (why && event_is_stand_in(why))
		return "its replica has failed";
	return why ?: *record->text ? record->text : "the reason is not recorded";
}

static bool is_said(const struct story_case *c, const char *node, const char *why)
{
	const json_t *sentence;
	size_t at;

	if (c->from && !strcmp(c->from, node) && strstr(base_json_text(c->story, "headline"), why))
		return true;
	json_array_foreach(json_object_get(c->story, "seen"), at, sentence)
		if (strstr(json_string_value(sentence), why) &&
		    strstr(json_string_value(sentence), node))
			return true;
	return false;
}

static void say_failure(struct story_case *c, const char *node, const char *why)
{
	if (why && !is_said(c, node, why))
		story_say(c, "seen", "The replica on %s failed: %s.", node, why);
}

/* The first failure of the story too, because the newest one may only be its consequence. */
static void say_failures(struct story_case *c, const char *package, const char *node)
{
	struct story_case named = *c;
	bool runs = c->last && (!strcmp(c->last->state, "running") ||
				base_json_int(c->item, "up_us"));
	s64 from_us = c->first ? c->first->at_us - SLACK_US : INT64_MAX;
	s64 to_us = runs ? c->last->at_us : INT64_MAX;

	named.package = package;
	say_failure(c, node, failure(&named, node, from_us, to_us, false));
	say_failure(c, node, failure(&named, node, c->before ? from_us : INT64_MIN, to_us, true));
}

void story_replicas(struct story_case *c, const char *package)
{
	const json_t *node;
	size_t at;

	json_array_foreach(c->nodes, at, node)
		say_failures(c, package, base_json_text(node, "name"));
}
