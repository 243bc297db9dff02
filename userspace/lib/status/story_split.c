// SPDX-License-Identifier: GPL-2.0-or-later
#include "story_split.h"

#include "story_fence.h"

/* The event in which a member has heard the lost incarnation again, or NULL. */
static const struct story_event *meeting(const struct story_case *c)
{
	const json_t *lost = json_object_get(json_object_get(c->found, "exclusion"), "fields");

	return story_first(c->events, "split-brain", "incarnation",
			   base_json_text(lost, "incarnation"), INT64_MIN, INT64_MAX);
}

bool story_split_happened(const struct story_case *c)
{
	return c->lost && (base_json_flag(c->found, "split") || meeting(c));
}

void story_split_say(struct story_case *c)
{
	const struct story_event *met = meeting(c), *proof = story_fence_end(c);
	char span[24];

	story_say(c, "answer", "%s had not stopped. It ran as a cluster of its own, so packages "
		  "may have run twice.", c->lost);
	if (proof && story_is(proof, "fence-off"))
		story_say(c, "seen", "%s told %s that %s was off, which was false.",
			  story_field(proof, "agent"), proof->node, c->lost);
	if (proof && story_is(proof, "fence-vouched"))
		story_say(c, "seen", "The administrator stated that %s was powered off, which was "
			  "false.", c->lost);
	if (met)
		story_say(c, "seen", "%s heard %s again %s after it had gone on without it.",
			  met->node, c->lost, story_span(met->at_us - c->agreed_us, span));
	story_todo(c, NULL, "Check the data of the packages that %s can run.", c->lost);
}
