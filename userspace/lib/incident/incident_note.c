// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Turns the events of one node into facts. The reader remembers its "view", the "last" event, and
 * "at_us": a steady clock, on which "view_us" and the times in "silent" and "faults" lie.
 */
#include "incident_fact.h"

#include <pkg/pkg_types.h>

/* A mark of life that is so much older than an event was no longer being written. */
#define MARK_STALE_US	(5 * INCIDENT_SECOND_US)

struct reading {
	json_t *record, *reader;
	const json_t *event;
	s64 at_us;
};

/* The wall clocks of the nodes keep together better than their kernels', unless one is set. */
static s64 elapsed_us(const json_t *last, const json_t *event, bool same_boot)
{
	s64 wall_us = incident_int(event, "time_us") - incident_int(last, "time_us");
	s64 own_us = base_json_int(event, "t_ns") / 1000 - base_json_int(last, "t_ns") / 1000;

	return same_boot && llabs(wall_us - own_us) > llabs(own_us) / 1000 ? own_us : wall_us;
}

/* Events before the first view that is known belong to one without a hash. */
static json_t *view_of(const struct reading *r)
{
	json_auto_t *head = utf8_pack("{s:s}", "hash", base_json_text(r->reader, "view"));

	return incident_view_add(r->record, head, false);
}

/* @key: taken over; @cause: the time of what has led to it, or NULL */
static void fact_add(const struct reading *r, const char *what, json_t *key, const json_t *cause)
{
	const json_t *e = r->event;
	json_t *fact = utf8_pack(
		"{s:o,s:s,s:s,s:s,s:I,s:I,s:I,s:o}", "key", key, "what", what,
		"node", base_json_text(e, "node"), "boot", base_json_text(e, "boot"),
		"t_ns", base_json_int(e, "t_ns"), "time_us", base_json_int(e, "time_us"),
		"after_us", (json_int_t)(r->at_us - incident_int(r->reader, "view_us")),
		"fields", json_deep_copy(json_object_get(e, "fields")) ?: json_object());

	if (cause)
		incident_int_set(fact, "lead_us",
				 r->at_us - incident_sane(json_integer_value(cause)));
	incident_fact_add(r->record, view_of(r), fact, true);
}

static void own_add(const struct reading *r, const char *what)
{
	fact_add(r, what, utf8_sprintf("%s %s %lld", what, base_json_text(r->event, "node"),
				       base_json_int(r->event, "t_ns")), NULL);
}

static void on_own(const struct reading *r)
{
	if (!base_json_flag(r->reader, "outside"))
		own_add(r, base_json_text(r->event, "what"));
}

/* ---- the life of cmcld ---- */

static void life_end(const struct reading *r, const char *what)
{
	static const char *const parts[] = { "heard", "silent", "faults", "units", "older" };

	if (incident_is_member(r->record))
		own_add(r, what);
	json_object_set_new(r->reader, "outside", json_true());
	for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++)
		json_object_del(r->reader, parts[i]);
}

static void on_left(const struct reading *r)
{
	life_end(r, fact_has(r->event, "asked", "1") ? "left" : "died");
}

/* The former cmcld has "vanished" if it has not left. Its mark of life comes before or after. */
static void on_start(const struct reading *r)
{
	json_t *last = json_object_get(r->reader, "last");
	struct reading then = { r->record, r->reader, last, incident_int(r->reader, "at_us") };

	if (incident_is_member(r->record)) {
		incident_int_set(last, "at_us", then.at_us);
		json_object_set(r->reader, "unmarked", last);
	}
	if (!base_json_flag(r->reader, "outside"))
		life_end(&then, "vanished");
}

/* It has "died" at that mark. */
static void on_mark(const struct reading *r)
{
	json_auto_t *last = NULL, *mark = NULL;
	struct reading then = *r;
	s64 us;

	on_start(r);
	last = json_incref(json_object_get(r->reader, "unmarked"));
	json_object_del(r->reader, "unmarked");
	mark = json_copy(last);
	incident_int_set(mark, "time_us", fact_number(r->event, "wall_us"));
	incident_int_set(mark, "t_ns", strtoll(fact_text(r->event, "mark_ns"), NULL, 10));
	us = elapsed_us(last, mark, true);
	then.event = us > 0 ? mark : last;
	then.at_us = incident_int(last, "at_us") + (us > 0 ? us : 0);
	if (last && us > -MARK_STALE_US)
		own_add(&then, "died");
}

/* ---- members ---- */

static void on_view(const struct reading *r)
{
	json_auto_t *head = utf8_pack(
		"{s:s,s:I,s:s,s:I,s:s,s:I}", "hash", fact_text(r->event, "hash"),
		"epoch", (json_int_t)fact_number(r->event, "epoch"),
		"members", fact_text(r->event, "members"),
		"time_us", base_json_int(r->event, "time_us"),
		"before", base_json_text(r->reader, "view"),
		"length_us", (json_int_t)(r->at_us - incident_int(r->reader, "view_us")));
	json_auto_t *members = incident_members(head);
	bool joins = base_json_flag(r->reader, "outside");
	const json_t *name;
	size_t at;

	if (joins)
		json_object_set(r->reader, "unfetched", members);
	else
		json_object_set_new(head, "continued", json_true());
	incident_view_add(r->record, head, true);
	json_object_del(r->reader, "unmarked");
	json_object_update_new(r->reader, utf8_pack(
		"{s:s,s:I,s:b,s:b,s:I,s:{}}", "view", fact_text(r->event, "hash"),
		"view_us", (json_int_t)r->at_us, "outside", false, "joined", joins,
		"joins", (json_int_t)(incident_joins(r->record) + joins), "rounds"));
	json_array_foreach(members, at, name)
		utf8_object_set_new(incident_part(r->reader, "heard"), json_string_value(name),
				    json_true());
}

/* A node that has become part of another cluster forgets the former one. */
static void on_origin(const struct reading *r)
{
	const char *cluster = fact_text(r->event, "cluster");
	json_auto_t *head = utf8_pack(
		"{s:s,s:s,s:b,s:I}", "hash", base_json_text(r->reader, "view"), "cluster", cluster,
		"empty", fact_has(r->event, "empty", "1"),
		"timeout_us", (json_int_t)(fact_number(r->event, "timeout_ns") / 1000));
	json_t *view = incident_view_add(r->record, head, false);

	if (view && strcmp(base_json_text_or(r->record, "cluster", cluster), cluster)) {
		json_object_set_new(r->record, "views", utf8_pack("[O]", view));
		json_object_del(r->record, "drills");
		json_object_del(r->record, "archive");
	}
	json_object_set_new(r->record, "cluster", utf8_string(cluster));
}

static void on_peer(const struct reading *r)
{
	const char *life = fact_text(r->event, "incarnation");
	json_t *silent = incident_part(r->reader, "silent");
	bool heard = fact_is(r->event, "peer-heard");

	utf8_object_set_new(incident_part(r->reader, "heard"), fact_text(r->event, "peer"),
			    json_boolean(heard));
	if (heard)
		json_object_del(silent, life);
	else if (!json_object_get(silent, life))
		incident_int_set(silent, life, r->at_us - fact_number(r->event, "age_ns") / 1000);
}

/* A node that joins is told of older exclusions. Later views repeat them while their wait lasts. */
static void on_excluded(const struct reading *r)
{
	const char *life = fact_text(r->event, "incarnation");
	json_t *silent = incident_part(r->reader, "silent");
	json_t *older = incident_part(r->reader, "older");

	if (base_json_flag(r->reader, "joined"))
		utf8_object_set_new(older, life, json_true());
	else if (!json_object_get(older, life))
		fact_add(r, "excluded", utf8_sprintf("excluded %s", life),
			 json_object_get(silent, life));
	json_object_del(silent, life);
}

/* ---- packages ---- */

/* "faults" has since when a subnet is down, and by package since when each part has failed. */
static json_t *faults_of(const struct reading *r)
{
	return incident_part(incident_part(r->reader, "faults"), fact_text(r->event, "package"));
}

static void on_fault(const struct reading *r)
{
	const char *subnet = fact_text(r->event, "subnet"), *part = *subnet ? subnet : "storage";
	json_t *faults = faults_of(r);

	if (fact_is(r->event, "service-exit"))
		incident_int_set(faults, "service", r->at_us);
	else if (fact_is(r->event, "package-subnet"))
		json_object_set(faults, "subnet", json_object_get(
			json_object_get(json_object_get(r->reader, "faults"), ""), subnet));
	else if (fact_is(r->event, "storage-up") || fact_is(r->event, "subnet-up"))
		json_object_del(faults, part);
	else if (!json_object_get(faults, part))
		incident_int_set(faults, part, r->at_us);
}

static const json_t *fault_of(const struct reading *r)
{
	s64 reason = fact_number(r->event, "reason");

	if (reason == PKG_WHY_SERVICE)
		return json_object_get(faults_of(r), "service");
	if (reason == PKG_WHY_DISKS || reason == PKG_WHY_STORAGE)
		return json_object_get(faults_of(r), "storage");
	return reason == PKG_WHY_SUBNET ? json_object_get(faults_of(r), "subnet") : NULL;
}

/* Return: how often @key has begun again in this view. */
static long long round_of(const struct reading *r, const char *key, bool again)
{
	json_t *rounds = incident_part(r->reader, "rounds");

	if (again)
		incident_int_set(rounds, key, incident_int(rounds, key) + 1);
	return incident_int(rounds, key);
}

/* A halt is repeated, or a package added again: then the same records come once more. */
static void on_package(const struct reading *r)
{
	const char *instance = fact_text(r->event, "instance");
	bool here = !*instance || base_json_is(r->event, "node", instance);
	json_t *units = incident_part(r->reader, "units");
	long long progress = incident_progress(r->event);
	char key[INCIDENT_KEY_MAX];
	s64 before = incident_int(units, incident_unit_key(r->event, key));

	if (progress == before)
		return;
	incident_int_set(units, key, progress);
	fact_add(r, "package-why",
		 utf8_sprintf("%s %lld %lld", key, progress, round_of(r, key, progress < before)),
		 here ? fault_of(r) : NULL);
	if (here && !fact_has(r->event, "state", "running"))
		json_object_del(json_object_get(r->reader, "faults"),
				fact_text(r->event, "package"));
}

static void on_mode(const struct reading *r)
{
	char key[INCIDENT_KEY_MAX], unit[INCIDENT_KEY_MAX];

	base_str_print(key, sizeof(key), "%s %s", incident_unit_key(r->event, unit),
		       fact_text(r->event, "mode"));
	fact_add(r, "package-mode", utf8_sprintf("%s %lld", key, round_of(r, key, true)), NULL);
}

/* spool.c has the same names. */
static const struct {
	const char *what;
	void (*take)(const struct reading *r);
} table[] = {
	{ "package-why", on_package }, { "package-mode", on_mode },
	{ "last-alive", on_mark }, { "takes-part", on_start }, { "left", on_left },
	{ "view-installed", on_view }, { "view-origin", on_origin }, { "excluded", on_excluded },
	{ "peer-heard", on_peer }, { "peer-silent", on_peer }, { "peer-gasp", on_peer },
	{ "isolated", on_own }, { "isolation-over", on_own },
	{ "service-exit", on_fault }, { "storage-down", on_fault }, { "storage-up", on_fault },
	{ "subnet-down", on_fault }, { "subnet-up", on_fault }, { "package-subnet", on_fault },
};

void incident_note(json_t *record, const json_t *event)
{
	struct reading r = { record, incident_part(record, "reader"), event, 0 };
	const json_t *last = json_object_get(r.reader, "last");
	const char *boot = base_json_text(event, "boot");
	bool same_boot = base_json_is(last, "boot", boot) && !fact_is(event, "takes-part") &&
			 !fact_is(event, "last-alive");

	for (size_t i = 0; i < sizeof(table) / sizeof(table[0]); i++) {
		if (!fact_is(event, table[i].what))
			continue;
		r.at_us = incident_int(r.reader, "at_us") + elapsed_us(last, event, same_boot);
		table[i].take(&r);
		json_object_update_new(r.reader, utf8_pack(
			"{s:I,s:{s:s,s:s,s:I,s:I}}", "at_us", (json_int_t)r.at_us, "last",
			"node", base_json_text(event, "node"), "boot", boot,
			"t_ns", base_json_int(event, "t_ns"),
			"time_us", base_json_int(event, "time_us")));
		return;
	}
}

void incident_import(json_t *record, const json_t *events)
{
	bool reasons = base_json_find(events, "what", "package-why");
	json_auto_t *theirs = json_object();
	json_t *event;
	size_t at;

	json_array_foreach(events, at, event) {
		json_auto_t *copy = json_copy(event);

		/* STORED: the events of 0.1 tell the state, but not why. */
		if (!reasons && fact_is(event, "package-state"))
			json_object_set_new(copy, "what", utf8_string("package-why"));
		if (!base_json_is(event, "program", "cmsrvassistd"))
			incident_note(theirs, copy);
	}
	/* What precedes the first view of a journal has no place in a longer record. */
	if (json_object_get(record, "reader") &&
	    base_json_is(json_array_get(json_object_get(theirs, "views"), 0), "hash", ""))
		json_array_remove(json_object_get(theirs, "views"), 0);
	incident_merge(record, json_object_get(theirs, "views"), 0);
}

void incident_note_end(json_t *record, const json_t *package, const json_t *live, s64 now_us)
{
	const char *instance = base_json_text(package, "instance");
	json_auto_t *event = utf8_pack(
		"{s:I,s:{s:s,s:s,s:o,s:s,s:s,s:s}}", "time_us", (json_int_t)now_us, "fields",
		"package", base_json_text(package, "name"), "instance", instance,
		"run", utf8_sprintf("%lld", base_json_int(live, "run")), "state", "running",
		"owner", base_json_text_or(live, "node", instance), "late", "1");
	struct reading r = { record, incident_part(record, "reader"), event, 0 };
	s64 us = elapsed_us(json_object_get(r.reader, "last"), event, false);
	char key[INCIDENT_KEY_MAX];

	r.at_us = incident_int(r.reader, "at_us") + (us > 0 ? us : 0);
	incident_unit_key(event, key);
	fact_add(&r, live ? "package-why" : "removed", utf8_sprintf(
		"%s end %s %lld", key, fact_text(event, "run"), round_of(&r, key, false)), NULL);
}

void incident_note_drill(json_t *record, const json_t *mark, s64 now_us)
{
	json_auto_t *event = utf8_pack("{s:I,s:O}", "time_us", (json_int_t)now_us, "fields", mark);
	struct reading r = { record, incident_part(record, "reader"), event, 0 };
	s64 us = elapsed_us(json_object_get(r.reader, "last"), event, false);

	r.at_us = incident_int(r.reader, "at_us") + (us > 0 ? us : 0);
	fact_add(&r, "drill", utf8_sprintf("drill %s", base_json_text(mark, "id")), NULL);
}

bool incident_is_member(const json_t *record)
{
	const json_t *reader = json_object_get(record, "reader");

	return *base_json_text(reader, "view") && !base_json_flag(reader, "outside");
}

bool incident_hears(const json_t *record, const char *node)
{
	return base_json_flag(json_object_get(json_object_get(record, "reader"), "heard"), node);
}

s64 incident_joins(const json_t *record)
{
	return incident_int(json_object_get(record, "reader"), "joins");
}

bool incident_unfetched(const json_t *record, const char *node)
{
	return base_json_has(json_object_get(json_object_get(record, "reader"), "unfetched"), node);
}

void incident_note_fetch(json_t *record, s64 joins)
{
	if (joins == incident_joins(record))
		json_object_del(json_object_get(record, "reader"), "unfetched");
}
