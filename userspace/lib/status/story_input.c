// SPDX-License-Identifier: GPL-2.0-or-later
#include "story_private.h"

#include <base/base_json.h>

#include <errno.h>
#include <stdlib.h>
#include <string.h>

const char *story_field(const struct story_event *event, const char *name)
{
	const char *text = json_string_value(json_object_get(event->fields, name));

	return text ? text : "";
}

s64 story_sane(s64 number)
{
	const s64 most = 9000000000000000;

	return number > most ? most : number < -most ? -most : number;
}

s64 story_number(const struct story_event *event, const char *name)
{
	return story_sane(strtoll(story_field(event, name), NULL, 10));
}

bool story_is(const struct story_event *event, const char *what)
{
	return !strcmp(event->what, what);
}

bool story_has(const struct story_event *event, const char *name, const char *value)
{
	if (!name)
		return true;
	return !strcmp(!strcmp(name, "node") ? event->node : story_field(event, name), value);
}

static const char *text_of(const json_t *object, const char *name, const char *otherwise)
{
	const char *text = base_json_text(object, name);

	return *text ? text : otherwise;
}

static const json_t *dump_of(const json_t *node)
{
	return json_object_get(json_object_get(node, "crash"), "events");
}

static size_t count_all(const json_t *nodes)
{
	const json_t *node;
	size_t i, count = 0;

	json_array_foreach(nodes, i, node)
		count += json_array_size(json_object_get(node, "events")) +
			 json_array_size(dump_of(node));
	return count;
}

/* Of the flight recorder in a crash dump: only the kernel's word of the wall clock is there. */
static void take_dump(const json_t *node, struct story_events *events)
{
	const json_t *item;
	size_t i;

	json_array_foreach(dump_of(node), i, item)
		events->event[events->count++] = (struct story_event){
			.at_us = story_sane(json_integer_value(json_object_get(item, "time_us"))),
			.node = text_of(node, "name", "?"),
			.boot = "crash",
			.what = "crash-event",
			.fields = item,
		};
}

static int compare(const void *one, const void *other)
{
	const struct story_event *a = one, *b = other;

	if (a->at_us != b->at_us)
		return a->at_us < b->at_us ? -1 : 1;
	if (a->t_us != b->t_us)
		return a->t_us < b->t_us ? -1 : 1;
	return strcmp(a->node, b->node);
}

static struct story_event event_of(const json_t *item, const json_t *node)
{
	const char *raw = text_of(json_object_get(item, "fields"), "raw", NULL);
	/* The t of cmsrvassistd is of another clock than that of cmcld. */
	s64 t_ns = raw ? strtoll(raw, NULL, 10) : base_json_int(item, "t_ns");

	return (struct story_event){
		.at_us = story_sane(base_json_int(item, "time_us")),
		.wall_us = story_sane(base_json_int(item, "time_us")),
		.t_us = story_sane(t_ns / 1000),
		.node = text_of(item, "node", text_of(node, "name", "?")),
		.boot = text_of(item, "boot", ""),
		.what = text_of(item, "what", ""),
		.fields = json_object_get(item, "fields"),
	};
}

const struct story_event *story_event_of(const struct story_events *events, const json_t *fact)
{
	const struct story_event like = event_of(fact, NULL);

	for (size_t i = 0; fact && i < events->count; i++) {
		const struct story_event *event = &events->event[i];

		if (event->t_us == like.t_us && !strcmp(event->node, like.node) &&
		    story_has(event, "state", story_field(&like, "state")) &&
		    story_has(event, "peer", story_field(&like, "peer")))
			return event;
	}
	return NULL;
}

static void take_fact(const json_t *fact, struct story_events *events)
{
	if (fact && !story_event_of(events, fact))
		events->event[events->count++] = event_of(fact, NULL);
}

int story_events_read(const json_t *nodes, const json_t *found, struct story_events *events)
{
	const json_t *package = json_object_get(found, "package");
	const json_t *node, *item, *steps = json_object_get(package, "steps");
	size_t i, j;

	events->count = 0;
	events->event = calloc(count_all(nodes) + json_array_size(steps) + 2,
			       sizeof(*events->event));
	if (!events->event)
		return -ENOMEM;
	json_array_foreach(nodes, i, node) {
		json_array_foreach(json_object_get(node, "events"), j, item)
			events->event[events->count++] = event_of(item, node);
		take_dump(node, events);
	}
	take_fact(json_object_get(found, "exclusion"), events);
	take_fact(json_object_get(package, "before"), events);
	json_array_foreach(steps, i, item)
		take_fact(item, events);
	return 0;
}

void story_events_free(struct story_events *events)
{
	free(events->event);
}

void story_events_sort(struct story_events *events)
{
	qsort(events->event, events->count, sizeof(*events->event), compare);
}

const struct story_event *story_first(const struct story_events *events, const char *what,
				      const char *name, const char *value, s64 from, s64 to)
{
	for (size_t i = 0; i < events->count; i++) {
		const struct story_event *event = &events->event[i];

		if (event->at_us > to)
			return NULL;
		if (event->at_us >= from && story_is(event, what) && story_has(event, name, value))
			return event;
	}
	return NULL;
}

const struct story_event *story_newest(const struct story_events *events, const char *what,
				       const char *name, const char *value, s64 from, s64 to)
{
	for (size_t i = events->count; i-- > 0;) {
		const struct story_event *event = &events->event[i];

		if (event->at_us < from)
			return NULL;
		if (event->at_us <= to && story_is(event, what) && story_has(event, name, value))
			return event;
	}
	return NULL;
}
