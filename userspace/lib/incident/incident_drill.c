// SPDX-License-Identifier: GPL-2.0-or-later
#include "incident_drill.h"

#define LIMIT_MAX_S	86400
/* The times of two nodes' facts may be so far apart. */
#define SKEW_US		(INCIDENT_SECOND_US / 2)
/* A loss begins with the node's last heartbeat, which precedes the reset. */
#define HEARTBEAT_US	(2 * INCIDENT_SECOND_US)

void incident_drill_read(struct fold *fold)
{
	s64 limit_s = incident_int(json_object_get(fold->fact, "fields"), "limit_s");
	struct drill_mark *mark;

	if (fold->marks && fold->marks->end_us > fold->now.us)
		fold->marks->end_us = fold->now.us;
	if (limit_s <= 0 || limit_s > LIMIT_MAX_S)
		return;
	mark = incident_alloc(fold, sizeof(*mark));
	*mark = (struct drill_mark){
		fold->marks, fold->fact, fold->now, fold->now.us + limit_s * INCIDENT_SECOND_US,
	};
	fold->marks = mark;
}

static bool is_kill(const json_t *mark, const struct outage *outage)
{
	const json_t *first = outage->steps.fact[0];

	if (outage->incident->cause != CAUSE_SERVICE || !fact_has(mark, "node", outage->from ?: ""))
		return false;
	if (fact_number(first, "reason") == PKG_WHY_DEPENDENCY)
		return fact_has(first, "primary", "1");
	return fact_says(first, "service", fact_text(mark, "service"));
}

/* A move that fails at its halt or start is still the drill's. */
static bool is_move(const json_t *mark, const struct outage *outage)
{
	const json_t *first = outage->steps.fact[0];

	return fact_number(first, "reason") == PKG_WHY_FAILBACK ||
	       (incident_cause_of(first) == CAUSE_COMMAND &&
		fact_has(first, "target", fact_text(mark, "node")));
}

static bool announces(const struct drill_mark *mark, const struct incident *incident)
{
	const json_t *fact = mark->fact;
	const json_t *packages = json_object_get(json_object_get(fact, "fields"), "packages");
	bool loss = incident->cause == CAUSE_NODE_LOST;

	if (incident->begin.era != mark->begin.era || incident->begin.us > mark->end_us ||
	    incident->begin.us < mark->begin.us - (loss ? HEARTBEAT_US : SKEW_US))
		return false;
	if (incident->cause <= CAUSE_ISOLATION)
		return loss && fact_has(fact, "action", "reset") &&
		       base_json_has(incident->nodes, fact_text(fact, "node"));
	for (const struct outage *outage = incident->outages; outage; outage = outage->next)
		if (base_json_has(packages, outage->unit->name) &&
		    (fact_has(fact, "action", "move") ? is_move(fact, outage) :
							is_kill(fact, outage)))
			return true;
	return false;
}

void incident_drills_find(struct fold *fold)
{
	for (struct incident *incident = fold->incidents; incident; incident = incident->next)
		for (const struct drill_mark *mark = fold->marks; mark; mark = mark->next)
			incident->drill |= announces(mark, incident);
}

static json_t *texts_copy(const json_t *object, const char *member)
{
	json_t *text, *list = json_array();
	size_t at;

	json_array_foreach(json_object_get(object, member), at, text)
		if (json_is_string(text))
			json_array_append(list, text);
	return list;
}

/* The digest is left out, because it covers passwords. */
json_t *incident_drill_summary(const json_t *drill, const char *digest)
{
	const json_t *passed = json_object_get(drill, "passed");
	json_t *summary = utf8_pack("{s:s,s:I}", "result", base_json_text(drill, "result"),
				    "time_us", base_json_int(drill, "time_us"));

	/* Up to 0.6 a drill has "passed" without a test of the data. */
	if (base_json_is(drill, "result", "passed") && !base_json_flag(passed, "data_tested"))
		json_object_set_new(summary, "result", utf8_string("data_not_tested"));
	if (passed)
		json_object_update_new(summary, utf8_pack(
			"{s:I,s:b,s:b,s:b,s:b,s:I}", "passed_us", base_json_int(passed, "time_us"),
			"changed", !base_json_is(passed, "digest", digest),
			"data_tested", base_json_flag(passed, "data_tested"),
			"client", base_json_flag(passed, "client"),
			"reset", base_json_flag(passed, "reset"),
			"skipped", base_json_int(passed, "skipped")));
	if (json_is_string(json_object_get(passed, "checked")))
		json_object_update_new(summary, utf8_pack(
			"{s:s,s:o,s:o}", "checked", base_json_text(passed, "checked"),
			"warnings", texts_copy(passed, "warnings"),
			"skipped_steps", texts_copy(passed, "skipped_steps")));
	return summary;
}
