// SPDX-License-Identifier: GPL-2.0-or-later
/* Bounds the record. A view counts as a fact. */
#include "incident_fact.h"

/* A halt and a start of the cluster take four. */
#define FACTS_PER_UNIT	8
#define FACTS_MAX	20000

static void remove_marked(json_t *view)
{
	json_t *kept = json_array(), *fact;
	size_t at;

	json_array_foreach(json_object_get(view, "facts"), at, fact)
		if (json_is_object(fact) && !base_json_flag(fact, "drop"))
			json_array_append(kept, fact);
	json_object_set_new(view, "facts", kept);
}

/* Return: how many facts are too many. A node that joins repeats the state of each package. */
static s64 excess(const json_t *views, bool drop_repeats)
{
	json_auto_t *units = json_object();
	char key[INCIDENT_KEY_MAX];
	json_t *view, *fact;
	size_t i, k, most;
	s64 count = 0;

	json_array_foreach(views, i, view) {
		json_array_foreach(json_object_get(view, "facts"), k, fact) {
			if (!fact_is(fact, "package-why"))
				continue;
			incident_unit_key(fact, key);
			if (drop_repeats && base_json_flag(view, "continued") &&
			    incident_int(units, key) == incident_progress(fact))
				json_object_set_new(fact, "drop", json_true());
			incident_int_set(units, key, incident_progress(fact));
		}
		if (drop_repeats)
			remove_marked(view);
		count += 1 + (s64)json_array_size(json_object_get(view, "facts"));
	}
	most = INCIDENT_FACTS + FACTS_PER_UNIT * json_object_size(units);
	return count - (s64)(most < FACTS_MAX ? most : FACTS_MAX);
}

/* The last record of each package stays. Return: how many facts go. */
static s64 retire(json_t *fact, json_t *states)
{
	char key[INCIDENT_KEY_MAX];
	json_t *former = json_object_get(states, incident_unit_key(fact, key));
	bool stays = fact_is(fact, "package-why");
	bool replaces = former && (stays || fact_is(fact, "removed"));

	json_object_set_new(fact, stays ? "old" : "drop", json_true());
	if (replaces) {
		json_object_set_new(former, "drop", json_true());
		json_object_del(states, key);
	}
	if (stays)
		json_object_set(states, key, fact);
	return !stays + replaces;
}

void incident_trim(json_t *record)
{
	json_t *views = json_object_get(record, "views"), *view, *fact;
	s64 count = excess(views, false) > 0 ? excess(views, true) : 0;
	json_auto_t *states = json_object();
	size_t end, k;

	for (end = 0; count > 0 && (view = json_array_get(views, end)); end++) {
		json_object_set_new(view, "cut", json_true());
		count -= !json_array_size(json_object_get(view, "facts"));
		json_array_foreach(json_object_get(view, "facts"), k, fact)
			if (count > 0)
				count -= retire(fact, states);
	}
	while (end-- > 0) {
		view = json_array_get(views, end);
		remove_marked(view);
		if (!json_array_size(json_object_get(view, "facts")) &&
		    end + 1 < json_array_size(views))
			json_array_remove(views, end);
	}
}
