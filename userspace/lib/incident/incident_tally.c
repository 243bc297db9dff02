// SPDX-License-Identifier: GPL-2.0-or-later
#include "incident_tally.h"

#define HOUR_US		(3600 * INCIDENT_SECOND_US)
/* While there is room, a tally spans at most an hour plus this fraction of its age. */
#define AGE_DIVISOR	8
/* An hour that is doubled so often exceeds any time in a record. */
#define DOUBLINGS_MAX	26

void incident_tally_sum(json_t *sum, const json_t *tally)
{
	static const char *const counters[] = {
		"planned_us", "unplanned_us", "error_us", "incidents", "unknown",
	};

	for (size_t i = 0; i < sizeof(counters) / sizeof(counters[0]); i++)
		incident_int_set(sum, counters[i],
				 incident_int(sum, counters[i]) + incident_int(tally, counters[i]));
}

static s64 begin_of(const json_t *tally)
{
	return incident_int(tally, "begin_us");
}

static s64 end_of(const json_t *tally)
{
	return incident_int(tally, "end_us");
}

static void extend(json_t *tally, s64 begin_us, s64 end_us)
{
	if (!begin_of(tally) || begin_us < begin_of(tally))
		incident_int_set(tally, "begin_us", begin_us);
	if (end_us > end_of(tally))
		incident_int_set(tally, "end_us", end_us);
}

static void join(json_t *tally, const json_t *other)
{
	incident_tally_sum(tally, other);
	extend(tally, begin_of(other), end_of(other));
}

static void insert_in_order(json_t *list, json_t *tally)
{
	size_t at = json_array_size(list);

	while (at && begin_of(json_array_get(list, at - 1)) > begin_of(tally))
		at--;
	json_array_insert(list, at, tally);
}

/* ---- counting ---- */

/* @own: the incident's tallies so far, by series; @subject: "package" or "node" */
static json_t *tally_for(json_t *own, const struct incident *incident, const char *subject,
			 const char *name)
{
	const char *cause = incident_cause_name(incident->cause);
	char key[INCIDENT_KEY_MAX];

	base_str_print(key, sizeof(key), "%s %d %s %s", cause, incident->drill, subject, name);
	if (!json_object_get(own, key))
		utf8_object_set_new(own, key, utf8_pack(
			"{s:s,s:s,s:b,s:o*,s:i}", subject, name, "cause", cause,
			"planned", incident_planned(incident),
			"drill", incident->drill ? json_true() : NULL, "incidents", 1));
	return json_object_get(own, key);
}

/* If the package has not run since, its next outage has continued this one. */
static s64 outage_end_us(const struct outage *outage)
{
	struct moment end = moment_first(moment_first(outage->up, outage->removed),
					 *outage->unit->instance ? outage->up : outage->counted);

	return moment_last(outage->down, end).wall_us;
}

void incident_tally_add(json_t *tallies, const struct incident *incident)
{
	const struct incident_query always = { 0 };
	json_auto_t *own = json_object();
	json_t *tally, *node;
	const char *key;
	size_t at;

	for (const struct outage *outage = incident->outages; outage; outage = outage->next) {
		tally = tally_for(own, incident, "package", outage->unit->name);
		extend(tally, outage->down.wall_us, outage_end_us(outage));
		if (outage->counts.era)
			incident_downtime_add(tally, outage, &always);
	}
	json_array_foreach(incident->nodes, at, node)
		if (!incident_planned(incident))
			extend(tally_for(own, incident, "node", json_string_value(node)),
			       incident->begin.wall_us, incident->end.wall_us);
	json_object_foreach(own, key, tally) {
		if (!json_is_array(json_object_get(tallies, key)))
			utf8_object_set_new(tallies, key, json_array());
		insert_in_order(json_object_get(tallies, key), tally);
	}
}

/* ---- bounding ---- */

/* Return: how many tallies are left. */
static size_t coarsen(json_t *tallies, s64 now_us, unsigned int doublings)
{
	size_t count = 0;
	const char *key;
	json_t *series;

	json_object_foreach(tallies, key, series) {
		for (size_t at = json_array_size(series); at-- > 1;) {
			json_t *tally = json_array_get(series, at - 1);
			const json_t *next = json_array_get(series, at);
			s64 span_us = llabs(end_of(next) - begin_of(tally));
			s64 age_us = llabs(now_us - end_of(next));

			if (span_us >> doublings > HOUR_US + age_us / AGE_DIVISOR)
				continue;
			join(tally, next);
			json_array_remove(series, at);
		}
		count += json_array_size(series);
	}
	return count;
}

static bool goes_before(const json_t *tally, const json_t *other)
{
	bool planned = base_json_flag(tally, "planned");

	if (planned != base_json_flag(other, "planned"))
		return planned;
	return end_of(tally) < end_of(other);
}

/* Each series has only one tally by now. */
static void series_drop(json_t *tallies, struct fold *fold)
{
	const char *key, *first_key = NULL;
	const json_t *series, *first = NULL;

	json_object_foreach(tallies, key, series) {
		if (first_key && !goes_before(json_array_get(series, 0), first))
			continue;
		first = json_array_get(series, 0);
		first_key = key;
	}
	incident_gap_add(fold, begin_of(first), end_of(first));
	json_object_del(tallies, first_key);
}

void incident_tallies_bound(json_t *tallies, size_t most, struct fold *fold)
{
	for (unsigned int doublings = 0; doublings <= DOUBLINGS_MAX; doublings++)
		if (coarsen(tallies, fold->now.wall_us, doublings) <= most)
			return;
	for (size_t count = json_object_size(tallies); count > most; count--)
		series_drop(tallies, fold);
}

/* ---- listing ---- */

/* The tallies within the period become one. A tally across its edge cannot be divided. */
static void series_list(json_t *list, const json_t *series, const struct incident_query *query)
{
	s64 until_us = query->until_us ?: INT64_MAX;
	json_t *within = NULL, *tally;
	size_t at;

	json_array_foreach(series, at, tally) {
		bool partly = begin_of(tally) < query->since_us || end_of(tally) > until_us;
		json_auto_t *copy = NULL;

		if (end_of(tally) < query->since_us || begin_of(tally) > until_us ||
		    (query->package && !base_json_is(tally, "package", query->package)))
			continue;
		if (within && !partly) {
			join(within, tally);
			continue;
		}
		copy = json_deep_copy(tally);
		/* Stored tallies lack the counters that are 0. */
		incident_tally_sum(copy, NULL);
		json_object_set_new(copy, "partly", json_boolean(partly));
		insert_in_order(list, copy);
		if (!partly)
			within = json_incref(copy);
	}
	json_decref(within);
}

json_t *incident_tallies_list(const json_t *tallies, const struct incident_query *query)
{
	json_t *list = json_array();
	const json_t *series;
	const char *key;

	json_object_foreach((json_t *)tallies, key, series)
		series_list(list, series, query);
	return list;
}
