// SPDX-License-Identifier: GPL-2.0-or-later
/* Nodes have waited for their quorum, or still do. */
#include "story_private.h"

#include <string.h>

/* The last return of a quorum, or an isolation that its node has not ended in any way. */
static const struct story_event *newest(const struct story_events *events)
{
	for (size_t i = events->count; i-- > 0;) {
		const struct story_event *event = &events->event[i];

		if (story_is(event, "isolation-over"))
			return event;
		if (story_is(event, "isolated"))
			return story_first(events, "takes-part", "node", event->node, event->at_us,
					   INT64_MAX) ? NULL : event;
	}
	return NULL;
}

static bool has_happened(const struct story_case *c, const char *what, s64 since_us)
{
	return story_first(c->events, what, NULL, NULL, since_us, INT64_MAX);
}

static void say_returned(struct story_case *c, s64 begin_us, s64 length_us)
{
	bool restarted = has_happened(c, "service-restart", begin_us) ||
			 has_happened(c, "package-start", begin_us);
	char span[24];

	json_object_set_new(c->story, "headline", json_sprintf(
		"All heartbeat networks were away for %s; %s.", story_span(length_us, span),
		restarted ? "the nodes waited for them" : "nothing was restarted"));
	json_object_set_new(c->story, "outage_us", json_integer(length_us));
	for (size_t i = 0; i < c->events->count; i++) {
		const struct story_event *event = &c->events->event[i];

		if (event->at_us >= begin_us && story_is(event, "isolation-over"))
			story_say(c, "seen", "%s had no quorum for %s.", event->node,
				  story_span(story_number(event, "outage_ns") / 1000, span));
	}
}

bool story_isolation(const struct story_case *blank, const struct story_case *found)
{
	const struct story_event *event = newest(blank->events);
	struct story_case c = *blank;
	s64 length_us, begin_us;

	if (!event)
		return false;
	length_us = story_is(event, "isolated") ? 0 : story_number(event, "outage_ns") / 1000;
	begin_us = event->at_us - length_us;
	if (found && (found->last ? found->last->at_us : found->agreed_us) >= begin_us)
		return false;
	/* The others exclude a node before its lease ends. */
	if (found && found->lost && !length_us && !strcmp(found->lost, event->node) &&
	    !story_first(c.events, "takes-part", "node", event->node,
			 found->last ? found->last->at_us : found->agreed_us, begin_us))
		return false;
	json_object_set_new(c.story, "kind", json_string("isolation"));
	json_object_set_new(c.story, "begin_us", json_integer(begin_us));
	json_object_set_new(c.story, "end_us", json_integer(event->at_us));
	if (length_us)
		say_returned(&c, begin_us, length_us);
	else
		json_object_set_new(c.story, "headline", json_sprintf(
			"Node %s lost its quorum, and was isolated; no return is recorded.",
			event->node));
	story_missing(&c);
	return true;
}
