// SPDX-License-Identifier: GPL-2.0-or-later
#include "story_recovery.h"

#include <string.h>

#include <pkg/pkg.h>

/* The members log the same event within that time. */
#define SAME_US		(500 * (s64)US_PER_MS)
#define LINES_MAX	40

bool story_recovery_has_reset(const struct story_case *c)
{
	char words[100];

	base_str_print(words, sizeof(words), "; %s was reset for it", c->lost ?: "");
	for (const struct story_record *r = c->first; r && r <= c->last; r++)
		if ((r->reason == PKG_WHY_HALT_SCRIPT || r->reason == PKG_WHY_HALT_TIMEOUT) &&
		    strstr(r->text, words))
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

static json_t *sentence_of(const struct story_case *c, const struct story_event *event)
{
	const char *peer = story_field(event, "peer"), *text = story_field(event, "text");

	if (story_is(event, "package-recovery") && concerns(c, event, story_field(event, "owner")))
		return json_sprintf("Recovery of %s: %s.", c->package, text);
	if (!story_is(event, "package-output") || !concerns(c, event, peer))
		return NULL;
	if (story_has(event, "phase", "left"))
		return json_sprintf("Seen on %s after a failed stop: %s.", peer, text);
	return json_sprintf("The %s on %s printed: %s", story_field(event, "phase"), peer,
			    without_time(text));
}

void story_recovery_say(struct story_case *c)
{
	size_t lines = 0;

	for (size_t i = 0; i < c->events->count; i++) {
		const struct story_event *event = &c->events->event[i];
		json_auto_t *sentence = sentence_of(c, event);
		const char *text = json_string_value(sentence);

		if (text && !base_json_has(json_object_get(c->story, "seen"), text) &&
		    (story_is(event, "package-recovery") || lines++ < LINES_MAX))
			story_say(c, "seen", "%s", text);
	}
}
