// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * One clock for the events of all nodes.  Within one boot the kernel's clock is exact, and the
 * wall clock says where that boot lies.  Two nodes' wall clocks are compared by the memberships
 * that both have installed.  That is an estimate; story_align.c refines it.
 */
#include "story_private.h"

#include <stdlib.h>
#include <string.h>

/* What an agreement may take explains no more than that: then a clock is wrong. */
#define WRONG_US	(250 * US_PER_MS)
#define VIEWS_MAX	64

struct view {
	const char *epoch;
	const char *hash;
	s64 at_us;
};

/* One boot of one node. */
struct boot {
	const char *node;
	const char *id;
	size_t events;
	s64 offset_us;			/* from the node's clock to its wall clock */
	s64 shift_us;			/* from there to that of the first boot */
	unsigned int view_count;
	struct view view[VIEWS_MAX];	/* the newest */
};

struct boots {
	struct boot *boot;
	unsigned int count;
	s64 *number;			/* room for a median */
};

static int compare(const void *one, const void *other)
{
	s64 a = *(const s64 *)one, b = *(const s64 *)other;

	return a < b ? -1 : a > b;
}

static s64 median(s64 *number, size_t count)
{
	qsort(number, count, sizeof(*number), compare);
	return number[count / 2];
}

static unsigned int boot_of(struct boots *boots, const struct story_event *event)
{
	struct boot *bigger;

	for (unsigned int i = boots->count; i-- > 0;)
		if (!strcmp(boots->boot[i].node, event->node) &&
		    !strcmp(boots->boot[i].id, event->boot))
			return i;
	bigger = realloc(boots->boot, (boots->count + 1) * sizeof(*bigger));
	if (!bigger)
		return 0;
	boots->boot = bigger;
	boots->boot[boots->count] = (struct boot){ .node = event->node, .id = event->boot };
	return boots->count++;
}

/* The wall clock may be set while the node runs: most stamps agree. */
static void place_boot(struct boots *boots, struct story_events *events, unsigned int clock)
{
	struct boot *boot = &boots->boot[clock];
	size_t used = 0;

	for (size_t i = 0; i < events->count; i++)
		if (events->event[i].clock == clock && events->event[i].t_us)
			boots->number[used++] = events->event[i].at_us - events->event[i].t_us;
	if (!used)
		return;
	boot->offset_us = median(boots->number, used);
	for (size_t i = 0; i < events->count; i++)
		if (events->event[i].clock == clock && events->event[i].t_us)
			events->event[i].at_us = events->event[i].t_us + boot->offset_us;
}

static void take_views(struct boots *boots, const struct story_events *events)
{
	for (size_t i = 0; i < events->count; i++) {
		const struct story_event *event = &events->event[i];
		struct boot *boot = &boots->boot[event->clock];

		if (story_is(event, "view-installed"))
			boot->view[boot->view_count++ % VIEWS_MAX] = (struct view){
				story_field(event, "epoch"), story_field(event, "hash"),
				event->at_us };
	}
	for (unsigned int i = 0; i < boots->count; i++)
		if (boots->boot[i].view_count > VIEWS_MAX)
			boots->boot[i].view_count = VIEWS_MAX;
}

/* How much later @other installed the same views: the median; false: there are none. */
static bool difference(struct boots *boots, const struct boot *one, const struct boot *other,
		       s64 *us)
{
	size_t used = 0;

	for (unsigned int i = 0; i < one->view_count; i++)
		for (unsigned int j = 0; j < other->view_count; j++)
			if (!strcmp(one->view[i].epoch, other->view[j].epoch) &&
			    !strcmp(one->view[i].hash, other->view[j].hash))
				boots->number[used++] = other->view[j].at_us - one->view[i].at_us;
	if (used)
		*us = median(boots->number, used);
	return used > 0;
}

static const struct boot *reference(const struct boots *boots)
{
	const struct boot *best = &boots->boot[0];

	for (unsigned int i = 1; i < boots->count; i++)
		if (boots->boot[i].view_count > best->view_count)
			best = &boots->boot[i];
	return best;
}

static void compare_clocks(struct boots *boots, json_t *story)
{
	const struct boot *first = reference(boots);
	json_t *wrong = json_array();
	s64 us;
	char span[24];

	for (unsigned int i = 0; i < boots->count; i++) {
		struct boot *boot = &boots->boot[i];

		if (boot == first || !difference(boots, first, boot, &us))
			continue;
		if (llabs(us) > WRONG_US) {
			boot->shift_us = -us;
			json_array_append_new(wrong, utf8_sprintf(
				"the clock of %s was %s %s that of %s; the times here are "
				"corrected for that",
				boot->node, story_span(llabs(us), span),
				us > 0 ? "ahead of" : "behind", first->node));
		}
	}
	json_object_set_new(story, "clocks_error_us", json_null());
	json_object_set_new(story, "clocks", wrong);
}

void story_clocks(struct story_events *events, json_t *story)
{
	struct boots boots = { 0 };
	size_t room = events->count + VIEWS_MAX * VIEWS_MAX;

	boots.number = calloc(room, sizeof(*boots.number));
	for (size_t i = 0; boots.number && i < events->count; i++)
		events->event[i].clock = boot_of(&boots, &events->event[i]);
	if (boots.number && boots.count) {
		for (unsigned int i = 0; i < boots.count; i++)
			place_boot(&boots, events, i);
		take_views(&boots, events);
		compare_clocks(&boots, story);
		for (size_t i = 0; i < events->count; i++)
			events->event[i].at_us += boots.boot[events->event[i].clock].shift_us;
	}
	free(boots.number);
	free(boots.boot);
	story_events_sort(events);
}
