// SPDX-License-Identifier: GPL-2.0-or-later
/* Puts views and facts in their order, each once. */
#include "incident_fact.h"

#include <member/member_value.h>

json_t *incident_part(json_t *object, const char *name)
{
	if (!json_is_object(json_object_get(object, name)))
		utf8_object_set_new(object, name, json_object());
	return json_object_get(object, name);
}

json_t *incident_members(const json_t *view)
{
	json_t *names = json_array();

	for (const char *at = base_json_text(view, "members"); *at; at += *at == ',') {
		size_t length = strcspn(at, ",");

		json_array_append_new(names, utf8_stringn(at, length));
		at += length;
	}
	return names;
}

const char *incident_unit_key(const json_t *fact, char key[INCIDENT_KEY_MAX])
{
	base_str_print(key, INCIDENT_KEY_MAX, "%s/%s", fact_text(fact, "package"),
		       fact_text(fact, "instance"));
	return key;
}

s64 incident_progress(const json_t *fact)
{
	static const char *const states[] = { "starting", "running", "halting", "halt_aborted" };
	s64 rank = 0;

	while (rank < 4 && !fact_has(fact, "state", states[rank]))
		rank++;
	/* A halted package may lose its target, and only that record says that it stays down. */
	if (rank == 4 && *fact_text(fact, "target"))
		rank--;
	return (s64)(u32)fact_number(fact, "run") * 5 + rank;
}

s64 incident_serial(const json_t *record)
{
	return incident_int(record, "serial");
}

static void touch(json_t *record, json_t *part)
{
	incident_int_set(record, "serial", incident_serial(record) + 1);
	incident_int_set(part, "serial", incident_serial(record));
}

/* What this node has seen itself replaces what it was told. */
static void complete(json_t *record, json_t *known, json_t *other, bool replace)
{
	size_t size = json_object_size(known);

	if (replace)
		json_object_update(known, other);
	else
		json_object_update_missing(known, other);
	if (replace || json_object_size(known) != size)
		touch(record, known);
}

static json_t *find_from_end(const json_t *list, const char *name, const json_t *like)
{
	const char *wanted = base_json_text(like, name);

	for (size_t i = json_array_size(list); i-- > 0;)
		if (base_json_is(json_array_get(list, i), name, wanted))
			return json_array_get(list, i);
	return NULL;
}

/* Return: the index after the item whose member @name is @text, or 0. */
static size_t index_after(const json_t *list, const char *name, const char *text)
{
	for (size_t i = 0; text && i < json_array_size(list); i++)
		if (base_json_is(json_array_get(list, i), name, text))
			return i + 1;
	return 0;
}

static const char *archive_text(const json_t *record, const char *name)
{
	return base_json_text_or(json_object_get(record, "archive"), name, NULL);
}

struct position incident_horizon(const json_t *record)
{
	const json_t *views = json_object_get(record, "views");
	const char *key = archive_text(record, "key");
	size_t view = index_after(views, "hash", archive_text(record, "view"));
	size_t fact = index_after(json_object_get(json_array_get(views, view - 1), "facts"), "key",
				  key);

	return (struct position){ key && !fact ? 0 : view, fact };
}

/* Epochs repeat or go back after a forced formation, and a node knows its own order. */
static bool is_later(const json_t *known, const json_t *view, bool own)
{
	s64 ahead = incident_int(known, "epoch") - incident_int(view, "epoch");

	if (base_json_is(view, "before", base_json_text(known, "hash")) && (own || ahead <= 0))
		return false;
	return ahead > 0 ||
	       (!ahead && incident_int(known, "time_us") > incident_int(view, "time_us"));
}

json_t *incident_view_add(json_t *record, const json_t *view, bool own)
{
	json_t *views = json_object_get(record, "views");
	json_t *known = find_from_end(views, "hash", view);
	json_auto_t *head = json_copy((json_t *)view);
	size_t at = json_array_size(views);

	if (!json_is_string(json_object_get(head, "hash")))
		return NULL;
	json_object_del(head, "facts");
	json_object_del(head, "cut");
	if (known) {
		bool had = base_json_flag(known, "continued");
		bool has = base_json_flag(head, "continued");

		complete(record, known, head, had == has ? own : has);
		return known;
	}
	if (!json_is_array(views))
		json_object_set_new(record, "views", json_array());
	views = json_object_get(record, "views");
	while (at && is_later(json_array_get(views, at - 1), head, own))
		at--;
	json_object_set_new(head, "facts", json_array());
	touch(record, head);
	return json_array_insert(views, at, head) ? NULL : json_array_get(views, at);
}

s64 incident_fact_add(json_t *record, json_t *view, json_t *fact, bool own)
{
	json_t *facts = json_object_get(view, "facts"), *known = find_from_end(facts, "key", fact);
	s64 after_us = incident_int(fact, "after_us");
	size_t at = json_array_size(facts);

	if (known && !own) {
		/* A node for which it is not old also has the facts that lead up to it. */
		if (!base_json_flag(fact, "old") && !json_object_del(known, "old"))
			touch(record, known);
		json_object_del(fact, "old");
		complete(record, known, fact, false);
		json_decref(fact);
		return incident_int(known, "after_us");
	}
	if (known) {
		json_object_update_missing(fact, known);
		while (json_array_get(facts, --at) != known)
			continue;
		json_array_remove(facts, at);
		at = json_array_size(facts);
	}
	while (at && incident_int(json_array_get(facts, at - 1), "after_us") > after_us)
		at--;
	touch(record, fact);
	json_array_insert_new(facts, at, fact);
	return after_us;
}

json_t *incident_export(const json_t *record, s64 serial)
{
	json_t *views = json_array(), *view, *fact;
	size_t i, k;

	json_array_foreach(json_object_get(record, "views"), i, view) {
		json_auto_t *facts = json_array(), *head = json_copy(view);

		json_array_foreach(json_object_get(view, "facts"), k, fact)
			if (incident_int(fact, "serial") > serial)
				json_array_append(facts, fact);
		json_object_set(head, "facts", facts);
		if (json_array_size(facts) || incident_int(view, "serial") > serial)
			json_array_append_new(views, json_deep_copy(head));
	}
	return views;
}

static json_t *shifted(const json_t *part, s64 us)
{
	json_t *copy = json_copy((json_t *)part);

	incident_int_set(copy, "time_us", incident_int(part, "time_us") + incident_sane(us));
	return copy;
}

/*
 * Return: how many of another node's @facts of the view are archived here. Their times cannot tell,
 * because the clocks drift apart during a long view.
 */
static size_t facts_archived(const json_t *record, const json_t *view, const json_t *facts,
			     s64 *skew_us)
{
	struct position horizon = incident_horizon(record);
	size_t count = 0;

	if (view != json_array_get(json_object_get(record, "views"), horizon.views - 1))
		return 0;
	for (size_t i = 0; i < horizon.facts; i++) {
		const json_t *known = json_array_get(json_object_get(view, "facts"), i);
		size_t end = index_after(facts, "key", base_json_text(known, "key"));

		if (end <= count)
			continue;
		count = end;
		*skew_us = incident_int(known, "after_us") -
			   incident_int(json_array_get(facts, end - 1), "after_us");
	}
	return count;
}

static void facts_merge(json_t *record, json_t *view, const json_t *facts, s64 behind_us)
{
	s64 skew_us = 0;
	size_t at = facts_archived(record, view, facts, &skew_us);

	/* A new fact keeps its distance from the last one that both nodes have. */
	for (; at < json_array_size(facts); at++) {
		const json_t *fact = json_array_get(facts, at);
		s64 after_us = incident_int(fact, "after_us");
		json_t *copy = shifted(fact, behind_us);

		incident_int_set(copy, "after_us", after_us + skew_us);
		skew_us = incident_fact_add(record, view, copy, false) - after_us;
	}
}

void incident_merge(json_t *record, const json_t *views, s64 behind_us)
{
	const char *cluster = base_json_text(record, "cluster");
	size_t horizon = index_after(views, "hash", archive_text(record, "view"));

	for (size_t at = horizon ? horizon - 1 : 0; at < json_array_size(views); at++) {
		const json_t *view = json_array_get(views, at);
		json_auto_t *head = shifted(view, behind_us);

		if (!*cluster || !strcmp(cluster, base_json_text_or(view, "cluster", cluster)))
			facts_merge(record, incident_view_add(record, head, false),
				    json_object_get(view, "facts"), behind_us);
	}
}

void incident_merge_drills(json_t *record, json_t *drills)
{
	const char *package;
	json_t *drill;

	json_object_foreach(drills, package, drill) {
		json_t *known = incident_part(record, "drills");

		if (incident_int(drill, "serial") <=
		    incident_int(json_object_get(known, package), "serial"))
			continue;
		utf8_object_set_new(known, package, json_deep_copy(drill));
		incident_int_set(record, "serial", incident_serial(record) + 1);
	}
}

bool incident_lacks(const json_t *record, const char *node)
{
	const json_t *view;
	bool lacks = false;
	u64 former = 0;
	size_t i;

	json_array_foreach(json_object_get(record, "views"), i, view) {
		json_auto_t *members = incident_members(view);
		u64 epoch = (u64)incident_int(view, "epoch");

		lacks = (lacks || member_era_later(epoch, former)) && !base_json_has(members, node);
		if (epoch)
			former = epoch;
	}
	return lacks;
}
