// SPDX-License-Identifier: GPL-2.0-or-later
/* The time line of all nodes, where to read more, and whose word is missing. */
#include "story_private.h"

#include <stdio.h>
#include <string.h>

#define SECOND_US	(1000 * (s64)US_PER_MS)
#define BEFORE_US	(2 * SECOND_US)
#define AFTER_US	SECOND_US
/* Every member writes what all of them hold: once is enough. */
#define SAME_US		(2 * SECOND_US)
#define ROWS_MAX	200
#define TEXT_MAX	900

static bool is_of_all(const struct story_event *event)
{
	static const char *const kinds[] = {
		"view-installed", "excluded", "node-safe", "package-why", "quorum-answered",
		"package-wait", "package-recovery",
	};

	for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++)
		if (story_is(event, kinds[i]))
			return true;
	return false;
}

/* Other packages have their own stories. */
static bool is_ours(const struct story_case *c, const struct story_event *event)
{
	const char *package = story_field(event, "package");

	return !*package || !c->package || !strcmp(package, c->package);
}

/* STORED: old events do not mark the exclusion of an incarnation whose node is a member again. */
static bool is_back(const struct story_case *c, const struct story_event *event)
{
	const struct story_event *view = !story_is(event, "excluded") ? NULL :
		story_newest(c->events, "view-installed", "epoch", story_field(event, "epoch"),
			     event->at_us - SAME_US, event->at_us);
	char members[TEXT_MAX], peer[TEXT_MAX];

	if (!view)
		return false;
	snprintf(members, sizeof(members), ",%s,", story_field(view, "members"));
	snprintf(peer, sizeof(peer), ",%s,", story_field(event, "peer"));
	return strstr(members, peer);
}

static bool is_told(const json_t *rows, const struct story_event *event, const char *text)
{
	const json_t *row;

	for (size_t i = json_array_size(rows); i-- > 0;) {
		row = json_array_get(rows, i);
		if (json_integer_value(json_object_get(row, "time_us")) < event->at_us - SAME_US)
			return false;
		if (!strcmp(json_string_value(json_object_get(row, "text")), text) &&
		    (is_of_all(event) || !strcmp(json_string_value(json_object_get(row, "node")),
						 event->node)))
			return true;
	}
	return false;
}

void story_period(const struct story_case *c, s64 *begin_us, s64 *end_us)
{
	*begin_us = c->first ? c->first->at_us : c->agreed_us;
	if (c->broken_us != STORY_UNKNOWN)
		*begin_us = c->broken_us;
	if (c->down_us != STORY_UNKNOWN &&
	    (c->broken_us == STORY_UNKNOWN || c->down_us < *begin_us - SECOND_US))
		*begin_us = c->down_us;
	*end_us = c->last ? c->last->at_us : c->agreed_us;
	if (c->up_us > *end_us)
		*end_us = c->up_us;
	if (c->safe_us > *end_us && !c->last)
		*end_us = c->safe_us;
}

bool story_in_time_line(s64 at_us, s64 begin_us, s64 end_us)
{
	return at_us >= begin_us - BEFORE_US && at_us <= end_us + AFTER_US;
}

static void time_line(struct story_case *c)
{
	json_t *rows = json_array();
	s64 begin_us, end_us;
	char text[TEXT_MAX];

	story_period(c, &begin_us, &end_us);
	for (size_t i = 0; i < c->events->count && json_array_size(rows) < ROWS_MAX; i++) {
		const struct story_event *event = &c->events->event[i];

		if (!story_in_time_line(event->at_us, begin_us, end_us) ||
		    !is_ours(c, event) || is_back(c, event) ||
		    !story_words(event, text, sizeof(text)))
			continue;
		story_replica_reword(c, event, text, sizeof(text));
		if (is_told(rows, event, text))
			continue;
		json_array_append_new(rows, utf8_pack("{s:I,s:I,s:s,s:s,s:s}", "time_us",
						      (json_int_t)event->at_us, "after_us",
						      (json_int_t)(event->at_us - begin_us),
						      "node", event->node, "what", event->what,
						      "text", text));
	}
	json_object_set_new(c->story, "begin_us", json_integer((json_int_t)begin_us));
	json_object_set_new(c->story, "end_us", json_integer((json_int_t)end_us));
	json_object_set_new(c->story, "timeline", rows);
}

static bool is_missing(const struct story_case *c, const char *name)
{
	const json_t *missing = json_object_get(c->story, "missing"), *entry;
	size_t i;

	json_array_foreach(missing, i, entry)
		if (!strcmp(json_string_value(json_object_get(entry, "node")), name))
			return true;
	return false;
}

/* journald writes to disk every five minutes: a node that goes down loses what came since. */
static void say_gap(struct story_case *c)
{
	const struct story_event *newest = NULL;
	char span[24];

	if (!c->lost || c->broken_us == STORY_UNKNOWN || is_missing(c, c->lost))
		return;
	for (size_t i = 0; i < c->events->count; i++) {
		const struct story_event *event = &c->events->event[i];

		if (event->at_us <= c->broken_us && !strcmp(event->node, c->lost) &&
		    !story_is(event, "crash-event"))
			newest = event;
	}
	if (!newest)
		story_say(c, "evidence", "The journal of %s has no entries from before the "
			  "failure: they had not reached the disk, or the journal is kept in "
			  "memory only (mkdir /var/log/journal there makes it persistent).",
			  c->lost);
	else if (c->broken_us - newest->at_us > 60 * SECOND_US)
		story_say(c, "evidence", "The last event of %s is from %s before the failure: "
			  "later ones may not have reached its disk.", c->lost,
			  story_span(c->broken_us - newest->at_us, span));
}

void story_missing(struct story_case *c)
{
	json_t *missing = json_array();
	const json_t *node;
	char names[500] = "";
	size_t i, used = 0;
	bool cut = false;

	json_array_foreach(c->nodes, i, node) {
		const char *name = json_string_value(json_object_get(node, "name"));
		const char *error = json_string_value(json_object_get(node, "error"));

		cut = cut || json_is_true(json_object_get(node, "cut"));
		if (name && error)
			json_array_append_new(missing, utf8_pack("{s:s,s:s}", "node", name, "why",
								 error));
		else if (name && used < sizeof(names))
			used += (size_t)snprintf(names + used, sizeof(names) - used, "%s%s",
						 used ? ", " : "", name);
	}
	json_object_set_new(c->story, "missing", missing);
	if (cut && !c->before)
		story_say(c, "evidence", "Older events were not read; --until TIME shows what "
			  "happened before then.");
	if (used)
		story_say(c, "evidence", "Based on the journals of %s.", names);
}

void story_evidence(struct story_case *c)
{
	time_line(c);
	story_missing(c);
	say_gap(c);
}
