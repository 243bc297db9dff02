// SPDX-License-Identifier: GPL-2.0-or-later
/* An isolation that has delayed another incident. */
#include "story_private.h"

#include <string.h>

/* What has failed behind the gates is noticed so soon after they open. */
#define THAW_US	(2000 * (s64)US_PER_MS)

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
