// SPDX-License-Identifier: GPL-2.0-or-later
#include "story_fence.h"

/* The coordinator asks as soon as the new membership has committed its state. */
#define BEGIN_US	(30000 * (s64)US_PER_MS)

const struct story_event *story_fence_begin(const struct story_case *c)
{
	const struct story_event *begin;

	if (!c->notice || !c->lost)
		return NULL;
	begin = story_first(c->events, "fence-begin", "peer", c->lost, c->noticed_us,
			    c->agreed_us + BEGIN_US);
	return begin && story_has(begin, "incarnation", story_field(c->notice, "incarnation")) ?
	       begin : NULL;
}

static const struct story_event *outcome(const struct story_case *c, const char *what)
{
	const struct story_event *begin = story_fence_begin(c), *next;

	if (!begin)
		return NULL;
	for (next = begin + 1; next < c->events->event + c->events->count; next++) {
		if (!story_has(next, "peer", c->lost))
			continue;
		if (story_is(next, what))
			return next;
		if (story_is(next, "fence-begin") &&
		    !story_has(next, "incarnation", story_field(begin, "incarnation")))
			break;
	}
	return NULL;
}

const struct story_event *story_fence_end(const struct story_case *c)
{
	const struct story_event *failed = outcome(c, "fence-failed");
	const struct story_event *off = outcome(c, "fence-off");
	const struct story_event *vouched = outcome(c, "fence-vouched");

	if (failed && story_has(failed, "waits", "0"))
		return failed;
	return off && (!vouched || off < vouched) ? off : vouched;
}

bool story_fence_failed(const struct story_case *c)
{
	return outcome(c, "fence-failed");
}

bool story_fence_was_off(const struct story_case *c)
{
	return outcome(c, "fence-off");
}

bool story_fence_left_off(const struct story_case *c)
{
	return outcome(c, "fence-off") && !outcome(c, "fence-on");
}

bool story_fence_may_have_served(const struct story_case *c)
{
	const struct story_event *begin = story_fence_begin(c), *off = outcome(c, "fence-off");

	return begin && story_has(begin, "tie", "1") &&
	       (story_fence_failed(c) || (off && !story_has(off, "was_off", "1")));
}

static void off_say(struct story_case *c, const struct story_event *off)
{
	const struct story_event *on = outcome(c, "fence-on");
	bool tie = story_has(story_fence_begin(c), "tie", "1");
	char span[24];

	story_span(story_number(off, "took_ns") / 1000, span);
	if (story_has(off, "was_off", "1"))
		story_say(c, "answer", "%s was off already, as %s confirmed to %s after %s.",
			  c->lost, story_field(off, "agent"), off->node, span);
	else
		story_say(c, "answer", "%s switched %s off %s; with %s that took %s.", off->node,
			  c->lost, tie ? "to break their tie" : "before the takeover",
			  story_field(off, "agent"), span);
	if (on)
		story_say(c, "seen", "%s switched %s on again %s later.", on->node, c->lost,
			  story_span(on->at_us - off->at_us, span));
}

bool story_fence_say(struct story_case *c)
{
	const struct story_event *failed = outcome(c, "fence-failed"), *end = story_fence_end(c);
	const char *result = end == failed ? "relied on the lease" : "had to wait";
	char span[24];

	if (failed && story_has(failed, "devices", "0"))
		story_say(c, "answer", "%s has no fence device, so the takeover %s.", c->lost,
			  result);
	else if (failed)
		story_say(c, "answer", "%s tried for %s to switch %s off, and failed (%s), so the "
			  "takeover %s.", failed->node,
			  story_span(story_number(failed, "took_ns") / 1000, span), c->lost,
			  story_field(failed, "why"), result);
	if (end && story_is(end, "fence-vouched"))
		story_say(c, "answer", "The administrator stated that %s was powered off.",
			  c->lost);
	if (!end || !story_is(end, "fence-off"))
		return false;
	off_say(c, end);
	return true;
}
