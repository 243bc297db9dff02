// SPDX-License-Identifier: GPL-2.0-or-later
#include "incident_archive.h"
#include "incident_choose.h"
#include "incident_state.h"
#include "incident_tally.h"

static s64 serial_raise(s64 serial, const json_t *part)
{
	return incident_serial(part) > serial ? incident_serial(part) : serial;
}

static s64 serial_until(const json_t *record, struct position horizon)
{
	s64 serial = incident_serial(json_object_get(record, "archive"));
	const json_t *fact;
	size_t k;

	for (size_t i = 0; i < horizon.views; i++) {
		const json_t *view = json_array_get(json_object_get(record, "views"), i);

		serial = serial_raise(serial, view);
		json_array_foreach(json_object_get(view, "facts"), k, fact)
			if (position_covers(horizon, i, k))
				serial = serial_raise(serial, fact);
	}
	return serial;
}

/* Return: @horizon, or the end of an earlier view if its view is of a side that was given up. */
static struct position last_read(const json_t *views, struct position horizon)
{
	json_auto_t *splits = incident_splits(views);

	while (incident_is_given_up(splits, json_array_get(views, horizon.views - 1))) {
		horizon.views--;
		horizon.facts = json_array_size(
			json_object_get(json_array_get(views, horizon.views - 1), "facts"));
	}
	return horizon;
}

void incident_archive_advance(json_t *record, struct position horizon, size_t room)
{
	json_t *archive, *tallies;
	struct fold fold;

	horizon = last_read(json_object_get(record, "views"), horizon);
	incident_fold_until(&fold, record, horizon);
	incident_choose(&fold, room);
	tallies = json_is_object(fold.tallies) ? json_deep_copy(fold.tallies) : json_object();
	for (const struct incident *one = fold.incidents; one; one = one->next) {
		if (!one->dropped || !incident_is_told(one))
			continue;
		incident_tally_add(tallies, one);
		fold.tallied++;
	}
	incident_tallies_bound(tallies, room, &fold);
	archive = utf8_pack("{s:s,s:s*,s:o,s:o,s:I}", "view", base_json_text(fold.view, "hash"),
			    "key", horizon.facts ? base_json_text(fold.fact, "key") : NULL,
			    "state", incident_state_save(&fold), "tallies", tallies,
			    "serial", (json_int_t)serial_until(record, horizon));
	incident_fold_free(&fold);
	json_object_set_new(record, "archive", archive);
}

/* ---- between nodes ---- */

json_t *incident_export_archive(const json_t *record, s64 serial)
{
	const json_t *archive = json_object_get(record, "archive");

	return incident_serial(archive) > serial ? json_deep_copy(archive) : NULL;
}

static void wall_times_shift(json_t *value, s64 us)
{
	static const char *const names[] = {
		"time_us", "begin_us", "end_us", "complete_us", "gap_begin_us", "gap_end_us",
	};
	const char *name;
	json_t *member;
	size_t at;

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (incident_int(value, names[i]))
			incident_int_set(value, names[i], incident_int(value, names[i]) + us);
	json_object_foreach(value, name, member)
		wall_times_shift(member, us);
	json_array_foreach(value, at, member)
		wall_times_shift(member, us);
}

/* Return: a number that grows with the incidents that the record knows of. A gap breaks a tie. */
static s64 completeness(const json_t *record)
{
	struct fold fold;
	s64 count;

	incident_fold(&fold, record);
	count = fold.tallied;
	for (const struct incident *one = fold.incidents; one; one = one->next)
		count += incident_is_told(one);
	count = 2 * count + !fold.gap_end_us;
	incident_fold_free(&fold);
	return count;
}

/* An archive is taken whole or not at all, so that no incident is counted twice. */
void incident_merge_archive(json_t *record, const json_t *archive, s64 behind_us)
{
	json_auto_t *trial = utf8_pack("{s:O,s:O}", "views", json_object_get(record, "views"),
				       "archive", archive);
	struct position theirs = incident_horizon(trial);
	json_t *copy;

	if (!theirs.views || position_is_before(theirs, incident_horizon(record)) ||
	    completeness(trial) <= completeness(record))
		return;
	copy = json_deep_copy(archive);
	wall_times_shift(copy, incident_sane(behind_us));
	incident_int_set(record, "serial", incident_serial(record) + 1);
	incident_int_set(copy, "serial", incident_serial(record));
	json_object_set_new(record, "archive", copy);
}
