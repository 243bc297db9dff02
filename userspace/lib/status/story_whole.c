// SPDX-License-Identifier: GPL-2.0-or-later
/* Incidents that the records of a package do not show: an isolation, or the end of all nodes. */
#include "story_private.h"

#include <string.h>

/* The begin of an outage of all nodes is known to within that. */
#define NEAR_US	(3000 * (s64)US_PER_MS)

static void tell_isolation(struct story_case *c, s64 begin_us, s64 end_us)
{
	const json_t *nodes = json_object_get(json_object_get(c->found, "incident"), "nodes");
	s64 length_us = story_sane(base_json_int(c->found, "length_us"));
	const struct story_event *first = story_first(c->events, "isolated", NULL, NULL, begin_us,
						      end_us);
	bool quiet = first &&
		     !story_first(c->events, "service-restart", NULL, NULL,
				  begin_us, end_us + NEAR_US) &&
		     !story_first(c->events, "package-start", NULL, NULL,
				  first->at_us, end_us + NEAR_US);
	char span[24];

	if (length_us && json_array_size(nodes) > 1)
		json_object_set_new(c->story, "headline", utf8_sprintf(
			"All heartbeat networks were away for %s; %s.", story_span(length_us, span),
			quiet ? "the cluster restarted nothing" : "the nodes waited for them"));
	if (!length_us)
		story_say(c, "answer", "No return of the quorum is recorded.");
	if (c->package)
		story_say(c, "answer", "Package %s was frozen on %s.", c->package,
			  c->from ?: "its node");
	else if (length_us)
		json_object_set_new(c->story, "outage_us", json_integer(length_us));
	for (size_t i = 0; i < c->events->count; i++) {
		const struct story_event *event = &c->events->event[i];

		if (event->at_us >= begin_us && event->at_us <= end_us + NEAR_US &&
		    story_is(event, "isolation-over"))
			story_say(c, "seen", "%s had no quorum for %s.", event->node,
				  story_span(story_number(event, "outage_ns") / 1000, span));
	}
}

/* Return: whether the journal of the node has any. */
static bool say_last_words(struct story_case *c, const char *node, s64 from_us, s64 to_us)
{
	static const char *const kinds[] = {
		"toc-request", "watchdog-has-reset", "purge-end", "isolated", "no-quorum",
		"lease-at-risk",
	};
	char words[400];

	for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
		const struct story_event *event = story_first(c->events, kinds[i], "node", node,
							      from_us, to_us);

		if (event && story_words(event, words, sizeof(words))) {
			story_say(c, "seen", "%s logged: %s.", node, words);
			return true;
		}
	}
	return false;
}

/* The record ends with this purge. */
static void tell_purge(struct story_case *c, const json_t *incident, s64 begin_us)
{
	const json_t *nodes = json_object_get(incident, "nodes");
	const char *node = json_string_value(json_array_get(nodes, 0)) ?: "";

	json_object_set_new(c->story, "purged", json_true());
	if (c->package)
		story_say(c, "answer", "Package %s had been on %s.", c->package, node);
	say_last_words(c, node, begin_us - NEAR_US, INT64_MAX);
	story_todo(c, "ip -s link", "On %s: find out why its heartbeat networks failed. tocsin "
		   "status there says why it has not joined.", node);
}

static void tell_blackout(struct story_case *c, s64 begin_us, s64 end_us)
{
	s64 length_us = story_sane(base_json_int(c->found, "length_us"));
	const json_t *node;
	bool words = false;
	char span[24];
	size_t at;

	if (length_us)
		story_say(c, "answer", "All nodes were away for about %s.",
			  story_span(length_us, span));
	if (c->package)
		story_say(c, "answer", "Package %s had been on %s%s%s.",
			  c->package, c->from ?: "an unrecorded node",
			  c->to ? ", and was started again on " : "",
			  c->to ?: "");
	json_array_foreach(c->nodes, at, node) words |= say_last_words(
		c, base_json_text(node, "name"), begin_us - NEAR_US, end_us);
	story_say(c, "guess", "%s", words ?
		  "Nodes that lose their quorum end their packages, or are reset: the heartbeat "
		  "networks failed, or too many other nodes did." :
		  "The journals have no last words. The nodes lost their power, or were reset, as "
		  "after a failure of all heartbeat networks.");
	story_todo(c, "ls -t /var/crash/*", "On each node: look for a crash dump from that time; "
		   "cmcrash reads it. A power failure leaves none.");
}

void story_whole(struct story_case *c)
{
	const json_t *incident = json_object_get(c->found, "incident");
	s64 begin_us = story_sane(base_json_int(incident, "begin_us"));
	s64 end_us = story_sane(base_json_int(c->found, "over_us")) ?: begin_us;

	json_object_update_new(c->story, utf8_pack(
		"{s:s,s:I,s:I}", "headline", base_json_text(incident, "headline"),
		"begin_us", (json_int_t)begin_us, "end_us", (json_int_t)end_us));
	if (base_json_flag(incident, "purged") && base_json_is(incident, "cause", "isolation"))
		tell_purge(c, incident, begin_us);
	else if (!strcmp(c->kind, "isolation"))
		tell_isolation(c, begin_us, end_us);
	else if (!strcmp(c->kind, "cluster_down"))
		tell_blackout(c, begin_us, end_us);
	else if (c->package)
		story_say(c, "answer", "Package %s was on %s.", c->package, c->from ?: "that node");
	story_outage(c);
	story_missing(c);
}
