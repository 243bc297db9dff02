// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads the facts of a record in their order. */
#include "incident_fold.h"
#include "incident_drill.h"
#include "incident_state.h"

void *incident_alloc(struct fold *fold, size_t size)
{
	void **block = calloc(1, 2 * sizeof(*block) + size);

	core_assert(block);
	*block = fold->memory;
	fold->memory = block;
	return block + 2;
}

struct witness *incident_witness(struct fold *fold, const char *name)
{
	struct witness **at = &fold->witnesses;

	while (*at && strcmp((*at)->name, name))
		at = &(*at)->next;
	if (!*at) {
		*at = incident_alloc(fold, sizeof(**at));
		(*at)->name = name;
	}
	return *at;
}

struct unit *incident_units(const struct fold *fold, const char *package)
{
	return (struct unit *)(intptr_t)base_json_int(fold->index, package);
}

struct unit *incident_unit(struct fold *fold, const char *name, const char *instance)
{
	struct unit *first = incident_units(fold, name), *unit;

	for (unit = first; unit; unit = unit->sibling)
		if (!strcmp(unit->instance, instance))
			return unit;
	unit = incident_alloc(fold, sizeof(*unit));
	unit->name = name;
	unit->instance = instance;
	unit->first = first ?: unit;
	unit->next = fold->units;
	fold->units = unit;
	if (first) {
		unit->sibling = first->sibling;
		first->sibling = unit;
	} else {
		incident_int_set(fold->index, name, (intptr_t)unit);
	}
	return unit;
}

static struct unit *unit_of(struct fold *fold)
{
	return incident_unit(fold, fact_text(fold->fact, "package"),
			     fact_text(fold->fact, "instance"));
}

/* FNV-1a */
static u64 digest(u64 sum, const char *text)
{
	for (; *text; text++)
		sum = (sum ^ (u8)*text) * 0x100000001b3;
	return sum;
}

static bool id_is_used(const struct fold *fold, u64 id)
{
	for (const struct incident *other = fold->incidents; other; other = other->next)
		if (other->id == id)
			return true;
	return false;
}

struct incident *incident_open(struct fold *fold, enum incident_cause cause, struct moment begin)
{
	struct incident *incident = incident_alloc(fold, sizeof(*incident));
	/* Which node is first to note an isolation differs between the records. */
	const char *key = cause == CAUSE_ISOLATION ? "isolation" :
			  cause == CAUSE_CLUSTER_DOWN ? "down" : base_json_text(fold->fact, "key");
	u64 id = digest(digest(0xcbf29ce484222325, key), base_json_text(fold->view, "hash"));

	while (cause == CAUSE_ISOLATION && id_is_used(fold, id))
		id = digest(id, key);
	*incident = (struct incident){
		.next = fold->incidents, .id = id, .cause = cause, .nodes = json_array(),
		.begin = begin, .end = fold->now, .number = ++fold->numbers,
	};
	fold->incidents = incident;
	return incident;
}

void incident_node_add(struct incident *incident, const char *node)
{
	size_t at = json_array_size(incident->nodes);

	if (base_json_has(incident->nodes, node))
		return;
	while (at && strcmp(json_string_value(json_array_get(incident->nodes, at - 1)), node) > 0)
		at--;
	json_array_insert_new(incident->nodes, at, utf8_string(node));
}

void incident_gap_add(struct fold *fold, s64 begin_us, s64 end_us)
{
	if (!fold->gap_end_us || begin_us < fold->gap_begin_us)
		fold->gap_begin_us = begin_us;
	if (end_us > fold->gap_end_us)
		fold->gap_end_us = end_us;
}

static void unit_remove(struct fold *fold, struct unit *unit)
{
	if (!unit->open)
		return;
	for (struct outage *outage = unit->open; outage; outage = outage->earlier) {
		outage->removed = fold->now;
		outage->counted = moment_first(outage->counted, fold->now);
	}
	unit->open = NULL;
	unit->last = NULL;
}

static void fact_read(struct fold *fold, const json_t *fact)
{
	struct witness *node = incident_witness(fold, base_json_text(fact, "node"));

	fold->fact = fact;
	fold->now.us = fold->view_us + incident_int(fact, "after_us");
	fold->now.wall_us = incident_int(fact, "time_us");
	if (!fold->begin_us && !base_json_flag(fact, "old"))
		fold->begin_us = fold->now.wall_us;
	if (!base_json_flag(fact, "old"))
		fold->complete_us = fold->now.wall_us;
	if (fact_is(fact, "package-why")) {
		incident_unit_step(fold, unit_of(fold));
	} else if (fact_is(fact, "package-mode")) {
		unit_of(fold)->detached = fact_has(fact, "mode", "detached");
	} else if (fact_is(fact, "removed")) {
		unit_remove(fold, unit_of(fold));
	} else if (fact_is(fact, "drill")) {
		incident_drill_read(fold);
	} else if (fact_is(fact, "excluded")) {
		incident_node_excluded(fold);
	} else if (fact_is(fact, "isolated")) {
		incident_node_isolated(fold);
	} else if (fact_is(fact, "isolation-over")) {
		incident_node_frozen(fold, node, true);
	} else if (fact_is(fact, "died") || fact_is(fact, "vanished") || fact_is(fact, "left")) {
		node->gone = fact;
		node->died = fold->now;
		node->purged = fact_has(fact, "purged", "1");
		if (*fact_text(fact, "asked"))
			node->isolated = NULL;
	}
}

static bool has_old_facts(const json_t *view)
{
	const json_t *fact;
	size_t at;

	json_array_foreach(json_object_get(view, "facts"), at, fact)
		if (base_json_flag(fact, "old"))
			return true;
	return false;
}

static void view_read(struct fold *fold, const json_t *view)
{
	bool follows = base_json_is(view, "before", base_json_text(fold->view, "hash"));
	bool continued = base_json_flag(view, "continued");
	bool formed = !continued && base_json_flag(view, "empty");
	bool gap = !(follows && continued) && incident_int(fold->view, "epoch") &&
		   incident_int(view, "epoch") != incident_int(fold->view, "epoch") + 1;
	/* STORED: old events do not say whether a node has joined, or the cluster has formed. */
	bool unsure = gap || (!continued && !json_object_get(view, "empty"));
	s64 wall_us = incident_int(view, "time_us");

	fold->view_us = incident_sane(follows ? fold->view_us + incident_int(view, "length_us") :
				      fold->now.us + wall_us - fold->now.wall_us);
	if (formed && fold->view_us < fold->now.us - INCIDENT_SECOND_US) {
		fold->view_us = incident_sane(fold->now.us);
		fold->now.era++;
	}
	fold->now.us = fold->view_us;
	fold->now.wall_us = wall_us;
	if (!fold->begin_us && !base_json_flag(view, "cut"))
		fold->begin_us = wall_us;
	if (formed)
		incident_cluster_formed(fold, gap, has_old_facts(view));
	for (struct unit *unit = fold->units; unit && unsure && !formed; unit = unit->next)
		unit->unsure = !base_json_flag(unit->last, "old");
	for (struct witness *node = fold->witnesses; node; node = node->next) {
		node->gone = NULL;
		node->lost = NULL;
		if (formed || unsure)
			*node = (struct witness){ .next = node->next, .name = node->name };
	}
	fold->view = view;
}

static void archive_read(struct fold *fold, const json_t *record, struct position horizon)
{
	const json_t *archive = json_object_get(record, "archive");

	incident_state_load(fold, json_object_get(archive, "state"));
	fold->tallies = json_object_get(archive, "tallies");
	fold->view = json_array_get(json_object_get(record, "views"), horizon.views - 1);
	fold->fact = json_array_get(json_object_get(fold->view, "facts"), horizon.facts - 1);
	fold->view_us = fold->now.us - incident_int(fold->fact, "after_us");
}

void incident_fold_until(struct fold *fold, const json_t *record, struct position end)
{
	struct position horizon = incident_horizon(record);
	const json_t *view, *fact;
	size_t i, k;

	*fold = (struct fold){ .now.era = 1, .index = json_object(), .excluded = json_object() };
	fold->splits = incident_splits(json_object_get(record, "views"));
	if (horizon.views)
		archive_read(fold, record, horizon);
	json_array_foreach(json_object_get(record, "views"), i, view) {
		if (incident_is_given_up(fold->splits, view))
			continue;
		if (i >= horizon.views && i < end.views)
			view_read(fold, view);
		json_array_foreach(json_object_get(view, "facts"), k, fact)
			if (!position_covers(horizon, i, k) && position_covers(end, i, k))
				fact_read(fold, fact);
	}
	incident_drills_find(fold);
}

void incident_fold(struct fold *fold, const json_t *record)
{
	incident_fold_until(fold, record, (struct position){ .views = SIZE_MAX });
	for (struct witness *node = fold->witnesses; node; node = node->next)
		incident_node_last(fold, node);
}

void incident_fold_free(struct fold *fold)
{
	for (struct incident *incident = fold->incidents; incident; incident = incident->next)
		json_decref(incident->nodes);
	json_decref(fold->index);
	json_decref(fold->excluded);
	json_decref(fold->splits);
	while (fold->memory) {
		void **block = fold->memory;

		fold->memory = *block;
		free(block);
	}
}
