// SPDX-License-Identifier: GPL-2.0-or-later
#include "story_recovery.h"

#include <string.h>

#include <base/base_sentence.h>
#include <log/event_redact.h>
#include <pkg/pkg.h>

/* The members log the same event within that time. */
#define SAME_US		(500 * (s64)US_PER_MS)
#define LINES_MAX	40

bool story_recovery_has_reset(const struct story_case *c)
{
	for (const struct story_record *r = c->first; r && r <= c->last; r++)
		if ((r->reason == PKG_WHY_HALT_SCRIPT || r->reason == PKG_WHY_HALT_TIMEOUT) &&
		    base_sentence_is(r->fields, "reset", c->lost) &&
		    !base_sentence_is(r->fields, "stalled", "1"))
			return true;
	return false;
}

static bool concerns(const struct story_case *c, const struct story_event *event, const char *node)
{
	bool ended = base_json_int(c->item, "up_us") || !base_json_flag(c->item, "latest");
	s64 run = story_number(event, "run");

	return story_has(event, "package", c->package) && run >= c->first->run &&
	       run <= c->last->run && (!*c->last->instance || !strcmp(node, c->last->instance)) &&
	       event->at_us >= c->first->at_us - SAME_US &&
	       (!ended || event->at_us <= c->last->at_us + SAME_US);
}

/* cmservice begins its lines with the time, which would make each repetition a new line. */
static const char *without_time(const char *text)
{
	const size_t length = strlen("2000-01-01 00:00:00 ");

	return strspn(text, "0123456789-: ") >= length && text[4] == '-' ? text + length : text;
}

static void output_say(struct story_case *c, const struct story_event *event)
{
	const char *peer = story_field(event, "peer"), *text = story_field(event, "text");
	char head[40];

	base_str_print(head, sizeof(head), "The %s", story_field(event, "phase"));
	if (story_has(event, "phase", "left"))
		story_say_on(c, "seen", "Seen", peer, " after a failed stop: %s.", text);
	else if (!story_has(event, "phase", "error") && !event_is_stand_in(text))
		story_say_on(c, "printed", head, peer, " printed: %s", without_time(text));
}

void story_recovery_say(struct story_case *c)
{
	const json_t *seen = json_object_get(c->story, "seen");
	const json_t *printed = json_object_get(c->story, "printed");
	size_t before = json_array_size(seen);

	for (size_t i = 0; i < c->events->count; i++) {
		const struct story_event *event = &c->events->event[i];
		json_auto_t *step = NULL;

		if (story_is(event, "package-output") &&
		    concerns(c, event, story_field(event, "peer")) &&
		    json_array_size(seen) - before + json_array_size(printed) < LINES_MAX)
			output_say(c, event);
		if (story_is(event, "package-recovery") &&
		    concerns(c, event, story_field(event, "owner")))
			step = utf8_sprintf("Recovery of %s: %s.", c->package,
					    story_field(event, "text"));
		if (step && !base_json_has(seen, json_string_value(step)))
			story_say(c, "seen", "%s", json_string_value(step));
	}
}
