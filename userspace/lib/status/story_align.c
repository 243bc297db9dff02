// SPDX-License-Identifier: GPL-2.0-or-later
/* Shifts each clock to within its proven bounds, and states the error that remains. */
#include "story_bounds.h"

#include <stdlib.h>
#include <string.h>

#define SECOND_US	(1000 * (s64)US_PER_MS)
/* A dump that nothing ties to the story is taken for its dump only if it is this near. */
#define SAME_LOSS_US	(60 * SECOND_US)
/* The time of a message explains a smaller difference. */
#define MESSAGE_US	(5 * US_PER_MS)

struct range {
	s64 low_us;
	s64 high_us;
};

/* The shifts that the clocks placed so far leave for this one. */
static struct range range_of(const struct story_bounds *b, int i)
{
	struct range range = { -STORY_UNBOUNDED, STORY_UNBOUNDED };

	for (int j = 0; j < b->count; j++) {
		s64 us = b->clock[j].shift_us;

		if (!b->clock[j].placed)
			continue;
		if (b->most_us[i][j] != STORY_UNBOUNDED && us + b->most_us[i][j] < range.high_us)
			range.high_us = us + b->most_us[i][j];
		if (b->most_us[j][i] != STORY_UNBOUNDED && us - b->most_us[j][i] > range.low_us)
			range.low_us = us - b->most_us[j][i];
	}
	return range;
}

static void place(struct story_bounds *b, int i, s64 wanted_us)
{
	struct range range = range_of(b, i);

	b->clock[i].shift_us = wanted_us > range.high_us ? range.high_us :
			       wanted_us < range.low_us ? range.low_us : wanted_us;
	b->clock[i].placed = true;
}

/* The same view in the journal of a clock that is placed. */
static const struct story_event *shared_view(const struct story_bounds *b,
					     const struct story_event *own)
{
	const struct story_events *all = b->c->events;

	for (size_t k = 0; k < all->count; k++) {
		const struct story_event *e = &all->event[k];
		int j = story_is(e, "view-installed") ? story_bounds_clock(b, e) : -1;

		if (j >= 0 && j != b->dump && b->clock[j].placed &&
		    story_has(e, "epoch", story_field(own, "epoch")) &&
		    story_has(e, "hash", story_field(own, "hash")))
			return e;
	}
	return NULL;
}

/* How far the kernel's clock has moved away from the wall clock, from @view to the story. */
static s64 drift_since(const struct story_clock *clock, const struct story_event *view)
{
	s64 us = (clock->near->at_us - view->at_us) - (clock->near->wall_us - view->wall_us);

	/* More than a clock can drift: the wall clock was set. */
	return llabs(us) > story_drift(llabs(clock->near->at_us - view->at_us)) ? 0 : us;
}

/*
 * Members install a view at about the same time; the view nearest to the story counts.  Since
 * then the wall clocks, which NTP corrects, have kept together better than the kernels' clocks.
 */
static s64 estimate(const struct story_bounds *b, int i)
{
	const struct story_events *all = b->c->events;
	const struct story_event *own = NULL, *same = NULL;
	const struct story_clock *other;
	s64 us;

	for (size_t k = all->count; k-- > 0;) {
		const struct story_event *e = &all->event[k], *found;

		if (e->clock != b->clock[i].id || !story_is(e, "view-installed") ||
		    (own && story_bounds_distance(b, e->at_us) >=
			    story_bounds_distance(b, own->at_us)))
			continue;
		found = shared_view(b, e);
		own = found ? e : own;
		same = found ? found : same;
	}
	if (!own)
		return 0;
	other = &b->clock[story_bounds_clock(b, same)];
	us = same->at_us + other->shift_us - own->at_us + drift_since(other, same) -
	     drift_since(&b->clock[i], own);
	return llabs(us) < MESSAGE_US ? 0 : us;
}

static void place_journals(struct story_bounds *b, bool of_lost_node)
{
	const char *lost = b->c->lost;

	/* First those that took part in the story. */
	for (int far = 0; far < 2; far++)
		for (int i = 0; i < b->count; i++) {
			const struct story_event *near = b->clock[i].near;

			if (!b->clock[i].placed && i != b->dump &&
			    (lost && !strcmp(near->node, lost)) == of_lost_node &&
			    (far || !story_bounds_distance(b, near->at_us)))
				place(b, i, estimate(b, i));
		}
}

/* ---- the crash dump ---- */

/* When the first member took the lost node for down. */
static s64 takeover_of(const struct story_bounds *b)
{
	const struct story_case *c = b->c;
	s64 first_us = STORY_UNBOUNDED;

	for (size_t i = 0; i < b->near.count; i++) {
		const struct story_event *e = &b->near.event[i];
		int j = story_bounds_clock(b, e);

		if (j >= 0 && b->clock[j].placed && e->at_us >= c->agreed_us &&
		    story_has(e, "peer", c->lost) &&
		    (story_is(e, "node-safe") ||
		     (story_is(e, "excluded") && story_has(e, "wait_ns", "0"))) &&
		    e->at_us + b->clock[j].shift_us < first_us)
			first_us = e->at_us + b->clock[j].shift_us;
	}
	return first_us;
}

/* An isolated node may be reset long after the takeover. */
static s64 effect_end_us(const struct story_bounds *b)
{
	s64 us = story_sane(json_integer_value(json_object_get(b->crash, "isolated_us")));

	return us && us < b->dump_end_us ? us : b->dump_end_us;
}

static void say_overdue(struct story_case *c, s64 most_us, s64 least_us)
{
	char span[24];

	if (least_us > 0)
		story_say(c, "seen", "%s went down at least %s AFTER the others had declared it "
			  "down: a package may have run twice.", c->lost,
			  story_span(least_us, span));
	else
		story_say(c, "seen", "%s outlived its lease, and went down up to %s AFTER the "
			  "others had declared it down: if it ran until then, a package may have "
			  "run twice.", c->lost, story_span(most_us, span));
}

/*
 * The dump is shown as late as the heartbeats allow, so that an overlap cannot hide.  A peer's
 * cmcld that writes "peer-silent" late makes that bound too late.  Then the lease decides, if
 * the dump shows that it was kept, and the reader is told.
 */
static void place_dump(struct story_bounds *b, struct story_case *c)
{
	struct range range = range_of(b, b->dump);
	bool bounded = range.high_us != STORY_UNBOUNDED;
	s64 in_time_us = takeover_of(b) - effect_end_us(b) - 1;
	s64 us = bounded ? range.high_us : range.low_us > 0 ? range.low_us : 0;
	char span[24];

	if (bounded)
		story_say(c, "clocks", "The crash dump of %s is aligned by its last heartbeats: "
			  "its entries happened at the times shown, or earlier.", c->lost);
	else
		story_say(c, "clocks", "No heartbeat ties the crash dump of %s to the others' "
			  "clocks: the order of its entries and theirs proves nothing.", c->lost);
	if (us > in_time_us && (bounded || us - in_time_us < SAME_LOSS_US)) {
		if (range.low_us > in_time_us + 1 ||
		    json_is_true(json_object_get(b->crash, "overdue"))) {
			say_overdue(c, us - in_time_us, range.low_us - in_time_us - 1);
		} else {
			story_say(c, "clocks", "It is shown before the takeover because its lease "
				  "requires that; by %s alone it could be %s later.",
				  bounded ? "the heartbeats" : "its own clock",
				  story_span(us - in_time_us, span));
			us = in_time_us;
		}
	}
	place(b, b->dump, us);
}

/* ---- what remains ---- */

/* Between the clocks that the time line shows, but @without. */
static s64 error_of(const struct story_bounds *b, int without)
{
	bool shown[STORY_CLOCKS_MAX] = { false };
	s64 worst_us = 0;

	for (size_t k = 0; k < b->c->events->count; k++) {
		const struct story_event *e = &b->c->events->event[k];
		int i = story_bounds_clock(b, e);

		if (i >= 0 && i != without &&
		    story_in_time_line(e->at_us + b->clock[i].shift_us, b->from_us, b->to_us))
			shown[i] = true;
	}
	for (int i = 0; i < b->count; i++)
		for (int j = 0; shown[i] && j < b->count; j++) {
			s64 us = b->most_us[i][j] - b->clock[i].shift_us + b->clock[j].shift_us;

			if (shown[j] && b->most_us[i][j] == STORY_UNBOUNDED)
				return STORY_UNBOUNDED;
			if (shown[j] && us > worst_us)
				worst_us = us;
		}
	return worst_us + story_drift(b->to_us - b->from_us);
}

static void say_error(const struct story_bounds *b, struct story_case *c)
{
	s64 all_us = error_of(b, -1), journals_us = error_of(b, b->dump);
	char span[24];

	if (all_us != STORY_UNBOUNDED)
		json_object_set_new(c->story, "clocks_error_us", json_integer(all_us));
	if (journals_us == STORY_UNBOUNDED)
		story_say(c, "clocks", "The journals are aligned by membership changes. The error "
			  "of that alignment is unknown, because no messages in both directions "
			  "are recorded.");
	else if (journals_us < all_us)
		story_say(c, "clocks", "Between the journals alone the error is at most %s.",
			  story_span(journals_us, span));
}

void story_align(struct story_case *c, struct story_events *events)
{
	struct story_bounds *b = story_bounds_make(c);

	if (!b)
		return;
	place_journals(b, false);
	if (b->dump >= 0)
		place_dump(b, c);
	place_journals(b, true);
	say_error(b, c);
	for (size_t k = 0; k < events->count; k++) {
		int i = story_bounds_clock(b, &events->event[k]);

		if (i >= 0)
			events->event[k].at_us += b->clock[i].shift_us;
	}
	free(b);
	story_events_sort(events);
}
