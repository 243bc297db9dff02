// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A message is received after it was sent.  Each pair of events that a message connects limits
 * the offset of two clocks in one direction, and chains of such pairs limit the others.  That a
 * lost node is down before its takeover is not used here: the reader wants to see that proved.
 */
#include "story_bounds.h"

#include <stdlib.h>
#include <string.h>

#include <member/member.h>
#include <pkg/pkg.h>

#define SECOND_US	(1000 * (s64)US_PER_MS)
#define NEAR_US		(600 * SECOND_US)
/* All members write a record of a package within this time. */
#define COPY_US		(30 * SECOND_US)

#define for_near(b, e) \
	for (const struct story_event *e = (b)->near.event; \
	     e < (b)->near.event + (b)->near.count; e++)

/* Two clocks, each off by 1000 ppm (timing.rst). */
s64 story_drift(s64 us)
{
	return us / 500;
}

s64 story_bounds_distance(const struct story_bounds *b, s64 at_us)
{
	return at_us < b->from_us ? b->from_us - at_us : at_us > b->to_us ? at_us - b->to_us : 0;
}

int story_bounds_clock(const struct story_bounds *b, const struct story_event *event)
{
	for (int i = 0; i < b->count; i++)
		if (b->clock[i].id == event->clock)
			return i;
	return -1;
}

/* A limit that contradicts those before it is ignored: one of the events was written late. */
static void limit(struct story_bounds *b, int one, int other, s64 us)
{
	if (one < 0 || other < 0 || us >= b->most_us[one][other] || us + b->most_us[other][one] < 0)
		return;
	for (int i = 0; i < b->count; i++)
		for (int j = 0; b->most_us[i][one] != STORY_UNBOUNDED && j < b->count; j++)
			if (b->most_us[other][j] != STORY_UNBOUNDED &&
			    b->most_us[i][one] + us + b->most_us[other][j] < b->most_us[i][j])
				b->most_us[i][j] = b->most_us[i][one] + us + b->most_us[other][j];
}

static void precedes(struct story_bounds *b, const struct story_event *cause,
		     const struct story_event *effect)
{
	limit(b, story_bounds_clock(b, cause), story_bounds_clock(b, effect),
	      effect->at_us - cause->at_us - 1 +
	      story_drift(story_bounds_distance(b, effect->at_us)));
}

static bool agree(const struct story_event *one, const struct story_event *other, const char *name)
{
	return story_has(other, name, story_field(one, name));
}

/* ---- memberships ---- */

static s64 members_of(const struct story_event *view)
{
	s64 count = 1;

	for (const char *at = story_field(view, "members"); *at; at++)
		count += *at == ',';
	return count;
}

/* Members install a view after it was chosen; if all have voted, they accepted it before. */
static void take_choice(struct story_bounds *b, const struct story_event *chosen)
{
	const char *epoch = story_field(chosen, "a");
	const struct story_event *view = NULL;
	bool all_voted = true, seen[STORY_CLOCKS_MAX] = { false };

	for_near(b, e) {
		if (e->clock != chosen->clock || !story_has(e, "epoch", epoch))
			continue;
		if (!view && e >= chosen && story_is(e, "view-installed"))
			view = e;
		/* The quorum server, or a node that leaves, may have given one of the votes. */
		if (story_is(e, "quorum-asked") ||
		    (story_is(e, "excluded") && story_has(e, "clean", "1")))
			all_voted = false;
	}
	if (!view)
		return;
	all_voted = all_voted && story_number(chosen, "b") >= members_of(view);
	for_near(b, e) {
		bool installed = story_is(e, "view-installed");
		int clock;

		if ((!installed && !story_is(e, "accepted")) || !agree(view, e, "epoch") ||
		    !agree(view, e, "hash"))
			continue;
		clock = story_bounds_clock(b, e);
		if (installed) {
			precedes(b, chosen, e);
		} else if (all_voted && clock >= 0 && !seen[clock]) {
			seen[clock] = true;
			precedes(b, e, chosen);
		}
	}
}

static void take_arrival(struct story_bounds *b, const struct story_event *arrival)
{
	for_near(b, e)
		if (story_is(e, "peer-heard") && story_has(e, "peer", arrival->node) &&
		    agree(arrival, e, "incarnation"))
			precedes(b, arrival, e);
}

/* ---- packages ---- */

static bool is_record(const struct story_event *event, const struct story_event *report)
{
	return story_is(event, "package-why") && agree(report, event, "package") &&
	       (story_has(event, "instance", "") || story_has(event, "instance", report->node));
}

/* The record that a node's report of a start or halt has led to, in its own journal. */
static const struct story_event *result_of(const struct story_bounds *b,
					   const struct story_event *report)
{
	bool start = story_is(report, "package-started");

	for (const struct story_event *e = report;
	     e < b->near.event + b->near.count && e->at_us < report->at_us + COPY_US; e++) {
		if (e->clock != report->clock || !is_record(e, report))
			continue;
		if (start)
			return story_has(e, "state", "running") && agree(report, e, "run") ? e :
			       NULL;
		if (story_number(e, "reason") == PKG_WHY_NODE_LOST)
			return NULL;
		if (story_has(e, "state", "halted") || story_has(e, "state", "starting"))
			return e;
	}
	return NULL;
}

/* The hash of the view in which the event was written, or "". */
static const char *view_at(const struct story_bounds *b, const struct story_event *event)
{
	for (const struct story_event *e = event; e > b->near.event; e--)
		if (e[-1].clock == event->clock && story_is(e - 1, "view-installed"))
			return story_field(e - 1, "hash");
	return "";
}

/* A copy must be of the same view, because the numbers of runs repeat when a cluster forms. */
static void take_report(struct story_bounds *b, const struct story_event *report)
{
	const struct story_event *result = result_of(b, report);
	const struct story_event *copy[STORY_CLOCKS_MAX] = { NULL };

	if (!result)
		return;
	for_near(b, e)
		if (llabs(e->at_us - result->at_us) < COPY_US && is_record(e, report) &&
		    agree(result, e, "run") && agree(result, e, "state") &&
		    story_bounds_clock(b, e) >= 0 && !strcmp(view_at(b, e), view_at(b, result)))
			copy[story_bounds_clock(b, e)] = e;
	for (int i = 0; i < b->count; i++)
		if (copy[i])
			precedes(b, report, copy[i]);
}

/* ---- the crash dump ---- */

static s64 crash_time(const json_t *object, const char *name)
{
	return story_sane(json_integer_value(json_object_get(object, name)));
}

/* A node of an earlier release does not say which life its dump is of. */
static bool is_dumped_life(const struct story_bounds *b, const struct story_event *event)
{
	const char *life = json_string_value(json_object_get(b->crash, "incarnation"));

	return life ? story_has(event, "incarnation", life) :
	       story_bounds_distance(b, event->at_us) < SECOND_US;
}

/* The heartbeat that a peer acknowledged last was sent before that peer last heard the node. */
static void take_last_word(struct story_bounds *b, int clock, const struct story_event *last)
{
	s64 heard_us = last->at_us - story_number(last, "age_ns") / 1000;
	s64 acked_us = crash_time(json_object_get(b->crash, "acknowledged_us"), last->node);

	if (story_is(last, "peer-heard") || (story_is(last, "peer-silent") &&
					     !story_number(last, "age_ns")))
		return;
	if (acked_us)
		limit(b, b->dump, clock, heard_us - acked_us);
	if (story_is(last, "peer-gasp"))
		limit(b, b->dump, clock, last->at_us - crash_time(b->crash, "time_us") - 1);
	else
		limit(b, clock, b->dump, b->dump_end_us - heard_us);
}

static void take_dump(struct story_bounds *b)
{
	const struct story_event *last[STORY_CLOCKS_MAX] = { NULL };
	const struct story_events *all = b->c->events;

	/* The dump and the journal of the same boot have the same clock. */
	for (size_t i = 0; i < all->count && json_object_get(b->crash, "offset_us"); i++) {
		const struct story_event *e = &all->event[i];
		s64 us = e->at_us - e->t_us - crash_time(b->crash, "offset_us");

		if ((story_is(e, "takes-part") || story_is(e, "armed")) && is_dumped_life(b, e)) {
			limit(b, b->dump, story_bounds_clock(b, e), us);
			limit(b, story_bounds_clock(b, e), b->dump, -us);
		}
	}
	for_near(b, e)
		if (!strncmp(e->what, "peer-", 5) && story_has(e, "peer", b->c->lost) &&
		    is_dumped_life(b, e) && story_bounds_clock(b, e) >= 0)
			last[story_bounds_clock(b, e)] = e;
	for (int i = 0; i < b->count; i++)
		if (last[i])
			take_last_word(b, i, last[i]);
}

/* ---- all of it ---- */

static int clock_add(struct story_bounds *b, const struct story_event *event)
{
	int i = story_bounds_clock(b, event);

	if (i < 0 && b->count == STORY_CLOCKS_MAX)
		return -1;
	if (i < 0)
		b->clock[i = b->count++] = (struct story_clock){ .id = event->clock,
								 .near = event };
	if (story_bounds_distance(b, event->at_us) <
	    story_bounds_distance(b, b->clock[i].near->at_us))
		b->clock[i].near = event;
	return i;
}

static void find_dump(struct story_bounds *b)
{
	const struct story_events *all = b->c->events;
	const struct story_event *out = story_newest(&b->near, "excluded", "peer", b->c->lost,
						     b->from_us, b->to_us);

	b->crash = story_crash(b->c);
	if (out && !is_dumped_life(b, out))
		b->crash = NULL;
	for (size_t i = 0; b->crash && i < all->count; i++) {
		if (!story_is(&all->event[i], "crash-event") ||
		    strcmp(all->event[i].node, b->c->lost))
			continue;
		b->dump = clock_add(b, &all->event[i]);
		b->dump_end_us = all->event[i].at_us;
	}
}

static void find_clocks(struct story_bounds *b)
{
	const struct story_events *all = b->c->events;

	b->dump = -1;
	b->near.event = all->event;
	for (size_t i = 0; i < all->count; i++) {
		if (story_bounds_distance(b, all->event[i].at_us) > NEAR_US)
			continue;
		if (!b->near.count++)
			b->near.event = &all->event[i];
	}
	if (b->c->lost)
		find_dump(b);
	for_near(b, e)
		clock_add(b, e);
	/* A quiet node may have written nothing for long. */
	for (size_t i = 0; b->c->lost && i < all->count; i++)
		if (b->dump >= 0 && story_is(&all->event[i], "armed") &&
		    is_dumped_life(b, &all->event[i]))
			clock_add(b, &all->event[i]);
	for (int i = 0; i < b->count; i++)
		for (int j = 0; j < b->count; j++)
			b->most_us[i][j] = i == j ? 0 : STORY_UNBOUNDED;
}

/* @inside: the events of the story itself, which are taken first; else those around it. */
static void take_messages(struct story_bounds *b, bool inside)
{
	for_near(b, e) {
		if (inside == (story_bounds_distance(b, e->at_us) > 0))
			continue;
		if (story_is(e, "membership") && story_number(e, "reason") == MEMBER_REASON_CHOSEN)
			take_choice(b, e);
		else if (story_is(e, "takes-part"))
			take_arrival(b, e);
		else if ((story_is(e, "package-started") || story_is(e, "package-halted")) &&
			 b->c->package && story_has(e, "package", b->c->package))
			take_report(b, e);
	}
}

struct story_bounds *story_bounds_make(const struct story_case *c)
{
	struct story_bounds *b = calloc(1, sizeof(*b));

	if (!b)
		return NULL;
	b->c = c;
	story_period(c, &b->from_us, &b->to_us);
	find_clocks(b);
	take_messages(b, true);
	if (b->dump >= 0)
		take_dump(b);
	take_messages(b, false);
	return b;
}
