/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What messages between the nodes prove about their clocks, around the time of one story. */
#ifndef STORY_BOUNDS_H
#define STORY_BOUNDS_H

#include "story_private.h"

#define STORY_CLOCKS_MAX	130	/* two boots of each node, and a dump */
#define STORY_UNBOUNDED		(INT64_MAX / 4)

/**
 * struct story_clock - one boot of a node, or the crash dump
 * @id: story_event.clock
 * @near: its event that is nearest to the story
 * @shift_us: is added to its times, once it is @placed
 */
struct story_clock {
	unsigned int id;
	const struct story_event *near;
	s64 shift_us;
	bool placed;
};

/**
 * struct story_bounds
 * @from_us, @to_us: the story
 * @near: the events within minutes of it
 * @crash: the lost node's answer to "crash", if it may be of the life that was lost
 * @dump: index of that dump's clock, or -1; @dump_end_us: its last entry
 * @most_us: [i][j]: the true shift of clock i exceeds that of clock j by at most so much
 */
struct story_bounds {
	const struct story_case *c;
	s64 from_us;
	s64 to_us;
	struct story_events near;
	const json_t *crash;
	int dump;
	s64 dump_end_us;
	int count;
	struct story_clock clock[STORY_CLOCKS_MAX];
	s64 most_us[STORY_CLOCKS_MAX][STORY_CLOCKS_MAX];
};

/* Return: for free(); NULL: out of memory. */
struct story_bounds *story_bounds_make(const struct story_case *c);

/* Return: the index of the event's clock, or -1. */
int story_bounds_clock(const struct story_bounds *b, const struct story_event *event);

/* How far a time is outside of the story. */
s64 story_bounds_distance(const struct story_bounds *b, s64 at_us);

/* How far two clocks may drift apart in so long. */
s64 story_drift(s64 us);

#endif
