// SPDX-License-Identifier: GPL-2.0-or-later
#include "story_private.h"

#include <stdio.h>
#include <stdlib.h>

#define SENTENCE_MAX	1200

void story_say(struct story_case *c, const char *list, const char *format, ...)
{
	char text[SENTENCE_MAX];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	json_array_append_new(json_object_get(c->story, list), json_string(text));
}

const char *story_to(const struct story_case *c)
{
	return c->to ? c->to : "an unrecorded node";
}

static json_t *optional(const char *text)
{
	return text ? json_string(text) : json_null();
}

static json_t *empty_story(const char *package)
{
	return json_pack("{s:s,s:o,s:s,s:[],s:[],s:[],s:[],s:[],s:[],s:[],s:[],s:[],s:[]}",
			 "kind", "none", "package", optional(package), "headline", "",
			 "answer", "placed", "seen", "guess", "now", "todo", "evidence", "phases",
			 "timeline", "missing");
}

static void tell(struct story_case *c)
{
	json_object_set_new(c->story, "kind", json_string(c->kind));
	json_object_set_new(c->story, "package", optional(c->package));
	json_object_set_new(c->story, "lost", optional(c->lost));
	json_object_set_new(c->story, "from", optional(c->from));
	json_object_set_new(c->story, "to", optional(c->to));
	story_times(c);
	story_answer(c);
	story_cause(c);
	if (c->package)
		story_replicas(c, c->package);
	story_now(c);
}

/* The story is found twice: its time decides which messages align the clocks. */
static bool find(struct story_case *c, struct story_events *events, const char *package,
		 struct story_record **records)
{
	const struct story_case blank = *c;

	if (!story_find(c, package, records))
		return false;
	story_times(c);
	story_align(c, events);
	free(*records);
	*c = blank;
	return story_find(c, package, records);
}

json_t *story_tell(const json_t *nodes, const char *package)
{
	json_t *story = empty_story(package);
	struct story_record *records = NULL;
	struct story_events events;
	struct story_case c = {
		.events = &events, .nodes = nodes, .story = story,
		.broken_us = STORY_UNKNOWN, .agreed_us = STORY_UNKNOWN, .up_us = STORY_UNKNOWN,
	};
	const struct story_case blank = c;
	bool found;

	if (!story || story_events_read(nodes, &events)) {
		json_decref(story);
		return NULL;
	}
	story_clocks(&events, story);
	found = find(&c, &events, package, &records);
	if (!package && story_isolation(&blank, found ? &c : NULL)) {
		c = blank;
		story_outside_other(&c);
	} else if (package && found && story_isolation_of_package(&blank, &c)) {
		story_outside_say(&c);
		story_replicas(&c, package);
	} else if (found) {
		tell(&c);
		if (!package)
			story_outside_other(&c);
		story_evidence(&c);
	} else {
		json_object_set_new(story, "headline", json_sprintf(
			package ? "Nothing is recorded of package %s." : "%s", package ? package :
			"No failover is recorded, and no node was lost."));
		story_outside_alone(&c, package);
		if (package)
			story_replicas(&c, package);
		story_missing(&c);
	}
	free(records);
	story_events_free(&events);
	return story;
}
