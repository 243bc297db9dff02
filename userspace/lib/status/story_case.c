// SPDX-License-Identifier: GPL-2.0-or-later
/* Puts a case from the record of incidents on the clock of the journals. */
#include "story_private.h"

#include <stdlib.h>
#include <string.h>

#include <pkg/pkg.h>

/* All members write a record within that time. */
#define SAME_US	(1000 * (s64)US_PER_MS)

/* The first member to write it counts. */
static s64 time_of(const struct story_case *c, const json_t *fact)
{
	const struct story_event *own = story_event_of(c->events, fact), *first = own;

	if (!own)
		return story_sane(base_json_int(fact, "time_us"));
	for (const struct story_event *e = own; e > c->events->event;) {
		if ((--e)->at_us < own->at_us - SAME_US)
			break;
		if (story_is(e, own->what) && json_equal(e->fields, own->fields))
			first = e;
	}
	return first->at_us;
}

static struct story_record record_of(const struct story_case *c, const json_t *fact)
{
	const struct story_event event = { .fields = json_object_get(fact, "fields") };

	return (struct story_record){
		.at_us = time_of(c, fact),
		.state = story_field(&event, "state"),
		.owner = story_field(&event, "owner"),
		.instance = story_field(&event, "instance"),
		.text = story_field(&event, "text"),
		.fields = event.fields,
		.run = story_number(&event, "run"),
		.reason = *story_field(&event, "reason") ? (int)story_number(&event, "reason") : -1,
		.auto_run = !story_has(&event, "auto_run", "0"),
		.in_place = story_has(&event, "target", story_field(&event, "owner")),
	};
}

static bool is_state(const struct story_record *record, const char *state)
{
	return !strcmp(record->state, state);
}

static const char *owner_of(const struct story_record *record)
{
	return *record->owner && strcmp(record->owner, "-") ? record->owner : NULL;
}

const char *story_failed_start(const struct story_case *c, const struct story_record *record)
{
	const struct story_event *report;

	if (record->reason < PKG_WHY_RUN_NO_RESTART || record->reason > PKG_WHY_RUN_UNDO)
		return NULL;
	/* The reason stays in the records of the next run. */
	if (record > c->first && is_state(record - 1, "starting"))
		return is_state(record, "running") ? NULL :
		       is_state(record, "starting") && record->run == record[-1].run ? NULL :
		       owner_of(record - 1);
	if (is_state(record, "running") ||
	    (record > c->first && record[-1].reason == record->reason))
		return NULL;
	/* The record of the start itself is missing. */
	report = story_newest(c->events, "package-started", "package", c->package,
			      c->before ? c->before->at_us : INT64_MIN, record->at_us);
	return report && !story_has(report, "outcome", "0") ? report->node : NULL;
}

static void records_read(struct story_case *c, struct story_record *records)
{
	const json_t *step, *steps = json_object_get(c->item, "steps");
	const json_t *before = json_object_get(c->item, "before");
	size_t at;

	if (before) {
		*records = record_of(c, before);
		c->before = records++;
	}
	json_array_foreach(steps, at, step)
		records[at] = record_of(c, step);
	c->first = records;
	c->last = records + at - 1;
	c->to = owner_of(c->last);
	if (base_json_int(c->item, "down_us"))
		c->down_us = c->first->at_us + story_sane(base_json_int(c->item, "down_us")) -
			     story_sane(base_json_int(json_array_get(steps, 0), "time_us"));
}

void story_case_read(struct story_case *c, struct story_record **records)
{
	const json_t *incident = json_object_get(c->found, "incident");
	const json_t *exclusion = json_object_get(c->found, "exclusion");
	size_t count = json_array_size(json_object_get(c->item, "steps"));

	c->package = base_json_text_or(c->item, "name", NULL);
	c->kind = base_json_text_or(c->item, "kind", base_json_text_or(incident, "cause", "none"));
	c->from = base_json_text_or(c->item, "from", NULL);
	c->to = base_json_text_or(c->item, "to", NULL);
	*records = NULL;
	if (!strcmp(c->kind, "cluster_down"))
		return;
	c->lost = base_json_text_or(c->item, "lost", NULL);
	if (exclusion && !c->item) {
		c->from = c->lost = base_json_text(json_object_get(exclusion, "fields"), "peer");
		c->agreed_us = time_of(c, exclusion);
	}
	*records = count ? calloc(count + 1, sizeof(**records)) : NULL;
	if (*records)
		records_read(c, *records);
}
