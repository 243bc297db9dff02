// SPDX-License-Identifier: GPL-2.0-or-later
#include "story_error.h"
#include "status_names.h"

#include <assist/assist_error.h>
#include <log/event_redact.h>
#include <pkg/pkg.h>

#define ERRORS_MAX	2
/* An error is logged before the record that tells of the failure, and at most so long before. */
#define BEFORE_US	(30000 * (s64)US_PER_MS)
#define SAME_US		(500 * (s64)US_PER_MS)

static bool has_failure(const struct story_case *c)
{
	for (const struct story_record *record = c->first; record && record <= c->last; record++)
		if (record->reason == PKG_WHY_SERVICE ||
		    (record->reason >= PKG_WHY_RUN_NO_RESTART &&
		     record->reason <= PKG_WHY_HALT_TIMEOUT))
			return true;
	return false;
}

static bool is_error(const struct story_case *c, const struct story_event *event)
{
	bool ended = base_json_int(c->item, "up_us") || !base_json_flag(c->item, "latest");
	const struct story_record *begin = c->before ?: c->first;

	return story_is(event, "package-output") && story_has(event, "phase", "error") &&
	       story_has(event, "package", c->package) &&
	       (!*c->last->instance || story_has(event, "peer", c->last->instance)) &&
	       story_number(event, "run") >= c->first->run &&
	       event->at_us >= c->first->at_us - BEFORE_US &&
	       event->at_us >= begin->at_us - (c->before ? SAME_US : BEFORE_US) &&
	       (!ended || event->at_us <= c->last->at_us + SAME_US);
}

static void say_error(struct story_case *c, const char *text)
{
	json_auto_t *nodes = json_array();
	const json_t *node, *now = story_holds(c) ? json_object_get(story_live(c), "nodes") : NULL;
	char names[STATUS_NAMES_MAX];
	size_t at;

	/* A service that fails just after its start has an incident on each node. */
	json_array_foreach(now, at, node)
		if (assist_error_same(text, base_json_text(node, "error")))
			status_names_add(nodes, base_json_text(node, "name"));
	for (size_t i = 0; i < c->events->count; i++) {
		const struct story_event *event = &c->events->event[i];

		if (is_error(c, event) && assist_error_same(text, story_field(event, "text")))
			status_names_add(nodes, story_field(event, "peer"));
	}
	story_say(c, "errors", "%s of %s on %s: %s",
		  json_array_size(json_object_get(c->story, "errors")) ? "Earlier error" : "Error",
		  c->package, status_names(nodes, names), text);
}

/* @hidden: those that this reader may not see, or that their node no longer has */
static size_t errors_say(struct story_case *c, bool hidden)
{
	const char *told[ERRORS_MAX];
	size_t count = 0;

	for (size_t i = has_failure(c) ? c->events->count : 0; i-- && count < ERRORS_MAX;) {
		const char *text = story_field(&c->events->event[i], "text");
		size_t at = 0;

		if (!is_error(c, &c->events->event[i]) || event_is_stand_in(text) != hidden)
			continue;
		while (at < count && !assist_error_same(text, told[at]))
			at++;
		if (at < count)
			continue;
		told[count++] = text;
		say_error(c, text);
	}
	return count;
}

void story_errors(struct story_case *c)
{
	if (!errors_say(c, false))
		errors_say(c, true);
}

bool story_errors_are_past(const struct story_case *c)
{
	const json_t *node, *live = story_live(c);
	size_t at;

	json_array_foreach(json_object_get(live, "nodes"), at, node)
		if (json_object_get(node, "error"))
			return false;
	return json_array_size(json_object_get(c->story, "errors")) &&
	       base_json_is(live, "state", "running") && base_json_is(live, "status", "up") &&
	       !json_object_get(live, "error");
}

bool story_error_is_in(const json_t *story, const char *text)
{
	const json_t *sentence;
	size_t at;

	json_array_foreach(json_object_get(story, "errors"), at, sentence) {
		const char *error = strstr(json_string_value(sentence) ?: "", ": ");

		if (error && strstr(text, error + strlen(": ")))
			return true;
	}
	return false;
}
