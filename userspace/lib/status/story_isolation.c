// SPDX-License-Identifier: GPL-2.0-or-later
/* Nodes have waited for their quorum, or still do. */
#include "story_private.h"

#include <string.h>

/* What has failed behind the gates is noticed so soon after they open. */
#define THAW_US	(2000 * (s64)US_PER_MS)

/* The last return of a quorum, or an isolation that its node has not ended in any way. */
static const struct story_event *newest(const struct story_events *events, const char *node)
{
	for (size_t i = events->count; i-- > 0;) {
		const struct story_event *event = &events->event[i];

		if (node && strcmp(event->node, node))
			continue;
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
	/* @begin_us may be a heartbeat too early, and no start is ordered without a network. */
	const struct story_event *first = story_first(c->events, "isolated", NULL, NULL, begin_us,
						      INT64_MAX);
	bool restarted = has_happened(c, "service-restart", begin_us) ||
			 has_happened(c, "package-start", first ? first->at_us : begin_us);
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

/* The search for the older case has left its times in the story. */
static void times_clear(json_t *story)
{
	static const char *const names[] = { "broken_us", "noticed_us", "up_us", "outage_us" };

	json_array_clear(json_object_get(story, "phases"));
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		json_object_del(story, names[i]);
}

static bool tell(const struct story_case *blank, const struct story_case *found,
		 const struct story_event *event)
{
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
	times_clear(c.story);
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

bool story_isolation(const struct story_case *blank, const struct story_case *found)
{
	return tell(blank, found, newest(blank->events, NULL));
}

/* A plain start may have followed the case. */
bool story_isolation_of_package(const struct story_case *blank, const struct story_case *found)
{
	const struct story_event *start = story_newest(blank->events, "package-start", "package",
						       found->package, INT64_MIN, INT64_MAX);
	const struct story_event *event = start ? newest(blank->events, start->node) : NULL;
	struct story_case c = *blank;

	if (!event || event->at_us < start->at_us ||
	    (start->at_us < found->last->at_us && strcmp(found->last->state, "running")) ||
	    !tell(blank, found, event))
		return false;
	story_say(&c, "answer", "Package %s was frozen on %s.", found->package, start->node);
	return true;
}

const struct story_event *story_isolation_during(const struct story_case *c, s64 from_us,
						 s64 to_us)
{
	const struct story_event *longest = NULL;

	for (size_t i = 0; i < c->events->count; i++) {
		const struct story_event *event = &c->events->event[i];
		s64 length_ns;

		if (!story_is(event, "isolation-over") || event->at_us < from_us ||
		    (c->lost && !strcmp(event->node, c->lost)))
			continue;
		length_ns = story_number(event, "outage_ns");
		if (event->at_us - length_ns / 1000 <= to_us &&
		    (!longest || length_ns > story_number(longest, "outage_ns")))
			longest = event;
	}
	return longest;
}

void story_isolation_say(struct story_case *c)
{
	const struct story_event *over;
	s64 begin_us, end_us;
	char span[24];

	story_period(c, &begin_us, &end_us);
	over = story_isolation_during(c, begin_us - THAW_US, end_us);
	if (over)
		story_say(c, "seen", "The cluster had no quorum for %s at that time, and its nodes "
			  "were isolated.",
			  story_span(story_number(over, "outage_ns") / 1000, span));
}
