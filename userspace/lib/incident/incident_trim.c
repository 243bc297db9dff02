// SPDX-License-Identifier: GPL-2.0-or-later
/* Bounds the record by moving its oldest facts into the archive. A view counts as a fact. */
#include "incident_archive.h"

/* A halt and a start of the cluster take four. */
#define FACTS_PER_UNIT	8
/* The facts and the archive must fit into one answer to another node. */
#define FACTS_MAX	12000

static void remove_marked(json_t *view)
{
	json_t *kept = json_array(), *fact;
	size_t at;

	json_array_foreach(json_object_get(view, "facts"), at, fact)
		if (json_is_object(fact) && !base_json_flag(fact, "drop"))
			json_array_append(kept, fact);
	json_object_set_new(view, "facts", kept);
}

/* A node that joins repeats the state of each package. */
static void repeats_drop(const json_t *views)
{
	json_auto_t *units = json_object();
	char key[INCIDENT_KEY_MAX];
	json_t *view, *fact;
	size_t i, k;

	json_array_foreach(views, i, view) {
		json_array_foreach(json_object_get(view, "facts"), k, fact) {
			if (!fact_is(fact, "package-why"))
				continue;
			incident_unit_key(fact, key);
			if (base_json_flag(view, "continued") && !base_json_flag(fact, "old") &&
			    incident_int(units, key) == incident_progress(fact))
				json_object_set_new(fact, "drop", json_true());
			incident_int_set(units, key, incident_progress(fact));
		}
		remove_marked(view);
	}
}

/* Return: how many facts may follow the horizon. The count ends when there is room for all. */
static size_t capacity(const json_t *views)
{
	json_auto_t *units = json_object();
	size_t i, k, all = 0, most = INCIDENT_FACTS;
	char key[INCIDENT_KEY_MAX];
	json_t *view, *fact;

	json_array_foreach(views, i, view)
		all += 1 + json_array_size(json_object_get(view, "facts"));
	json_array_foreach(views, i, view) {
		json_array_foreach(json_object_get(view, "facts"), k, fact) {
			if (most >= all)
				break;
			if (fact_is(fact, "package-why"))
				incident_int_set(units, incident_unit_key(fact, key), 0);
			most = INCIDENT_FACTS + FACTS_PER_UNIT * json_object_size(units);
		}
	}
	return most < FACTS_MAX ? most : FACTS_MAX;
}

/* Return: the position that @count facts follow, or else the beginning. */
static struct position position_from_end(const json_t *views, size_t count)
{
	for (size_t end = json_array_size(views); end; end--) {
		const json_t *facts = json_object_get(json_array_get(views, end - 1), "facts");

		if (json_array_size(facts) >= count)
			return (struct position){ end, json_array_size(facts) - count };
		count -= json_array_size(facts) + 1;
	}
	return (struct position){ 0 };
}

/* The last record of each package stays, for nodes that do not take over the archive. */
static void retire(json_t *fact, json_t *states, bool is_horizon)
{
	char key[INCIDENT_KEY_MAX];
	json_t *former = json_object_get(states, incident_unit_key(fact, key));
	bool is_state = fact_is(fact, "package-why");

	if (former && (is_state || fact_is(fact, "removed"))) {
		json_object_set_new(former, "drop", json_true());
		json_object_del(states, key);
	}
	if (is_state) {
		json_object_set_new(fact, "old", json_true());
		utf8_object_set(states, key, fact);
	} else if (!is_horizon) {
		json_object_set_new(fact, "drop", json_true());
	}
}

static void retire_until(json_t *views, struct position horizon)
{
	json_auto_t *states = json_object();
	json_t *view, *fact;
	size_t i, k;

	for (i = 0; i < horizon.views; i++) {
		view = json_array_get(views, i);
		json_object_set_new(view, "cut", json_true());
		json_array_foreach(json_object_get(view, "facts"), k, fact)
			if (position_covers(horizon, i, k))
				retire(fact, states, !position_covers(horizon, i, k + 1));
	}
	while (i-- > 0) {
		view = json_array_get(views, i);
		remove_marked(view);
		if (!json_array_size(json_object_get(view, "facts")) && i + 1 < horizon.views)
			json_array_remove(views, i);
	}
}

void incident_trim(json_t *record)
{
	json_t *views = json_object_get(record, "views");
	struct position horizon;
	size_t most;

	/* Another node may have sent facts that are archived already. */
	retire_until(views, incident_horizon(record));
	most = capacity(views);
	if (!position_is_before(incident_horizon(record), position_from_end(views, most)))
		return;
	repeats_drop(views);
	/* The archive is rebuilt each time, so a quarter of the room is freed at once. */
	horizon = position_from_end(views, most - most / 4);
	if (!position_is_before(incident_horizon(record), horizon))
		return;
	incident_archive_advance(record, horizon, most / 2);
	retire_until(views, incident_horizon(record));
}
