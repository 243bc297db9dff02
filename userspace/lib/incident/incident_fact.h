/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The record has "serial", "views", and "reader": the state of incident_note(). Once it has
 * been full, it also has an "archive" (incident_archive.h).
 *
 * A view has hash, epoch, members, time_us and facts. It has "before" and "length_us", the view
 * that a node had before and the time since; and "continued" if that node stayed a member.
 * It has cluster, empty and timeout_us from the event view-origin. Of a "cut" view facts are gone.
 *
 * A fact is an event with a "key" that is the same on all nodes, and "after_us" since its node
 * installed the view. "lead_us" says how much earlier its cause was seen. An "old" fact is only
 * the state of a package at the beginning of the record.
 */
#ifndef INCIDENT_FACT_H
#define INCIDENT_FACT_H

#include "incident.h"

#include <base/base_sentence.h>

#include <stdlib.h>

#define INCIDENT_SECOND_US	((s64)1000000)
#define INCIDENT_KEY_MAX	200

/* Some hundred years, so that no sum of a few overflows. */
static inline s64 incident_sane(s64 number)
{
	const s64 most = 90000000000000000;

	return number > most ? most : number < -most ? -most : number;
}

static inline s64 incident_int(const json_t *object, const char *name)
{
	return incident_sane(base_json_int(object, name));
}

static inline void incident_int_set(json_t *object, const char *name, s64 number)
{
	utf8_object_set_new(object, name, json_integer(number));
}

static inline const char *fact_text(const json_t *fact, const char *name)
{
	return base_json_text(json_object_get(fact, "fields"), name);
}

static inline s64 fact_number(const json_t *fact, const char *name)
{
	return incident_sane(strtoll(fact_text(fact, name), NULL, 10));
}

static inline bool fact_has(const json_t *fact, const char *name, const char *value)
{
	return !strcmp(fact_text(fact, name), value);
}

/* The same for a key that older facts have only in their text. */
static inline bool fact_says(const json_t *fact, const char *name, const char *value)
{
	return base_sentence_is(json_object_get(fact, "fields"), name, value);
}

static inline bool fact_is(const json_t *fact, const char *what)
{
	return base_json_is(fact, "what", what);
}

/* A place in the record: after the beginning of so many views, and so many facts of the last. */
struct position {
	size_t views, facts;
};

static inline bool position_is_before(struct position one, struct position other)
{
	return one.views != other.views ? one.views < other.views : one.facts < other.facts;
}

/* Does the fact with these indexes lie before @end? */
static inline bool position_covers(struct position end, size_t view, size_t fact)
{
	return position_is_before((struct position){ view + 1, fact }, end);
}

/* Return: the end of what the archive stands for; all zero if the record has no usable archive. */
struct position incident_horizon(const json_t *record);

/* Return: the member of that name, which is made if it is no object. */
json_t *incident_part(json_t *object, const char *name);
/* Return: a new list of the names in the view's members. */
json_t *incident_members(const json_t *view);

/* "PACKAGE/INSTANCE" */
const char *incident_unit_key(const json_t *fact, char key[INCIDENT_KEY_MAX]);
/* Of a package's record: grows from one to the next, until the cluster forms again. */
s64 incident_progress(const json_t *fact);

/* Adds a copy of the view without facts, or completes the known one. Return: that, or NULL. */
json_t *incident_view_add(json_t *record, const json_t *view, bool own);
/* The same for a fact, which is taken over. Return: its "after_us" in the record. */
s64 incident_fact_add(json_t *record, json_t *view, json_t *fact, bool own);

#endif
