// SPDX-License-Identifier: GPL-2.0-or-later
/* The incidents as JSON: the list with the downtimes, and one case for a story. */
#include "incident_tally.h"

#include <pkg/pkg_cause.h>

/* The members learn of a change within that time. */
#define NOTING_US	(INCIDENT_SECOND_US / 10)
#define ID_MAX		16

static const char *const cause_names[] = {
	[CAUSE_UNKNOWN] = "unknown", [CAUSE_NODE_LOST] = "node_lost",
	[CAUSE_CLUSTER_DOWN] = "cluster_down", [CAUSE_ISOLATION] = "isolation",
	[CAUSE_SERVICE] = "service_failed", [CAUSE_START] = "start_failed",
	[CAUSE_HALT] = "halt_failed", [CAUSE_RESOURCE] = "resource_failed",
	[CAUSE_COMMAND] = "command", [CAUSE_NODE_HALT] = "node_halt",
	[CAUSE_CLUSTER_HALT] = "cluster_halt", [CAUSE_POLICY] = "policy",
};

const char *incident_cause_name(enum incident_cause cause)
{
	return cause_names[cause];
}

static const char *id_of(const struct incident *incident, char text[ID_MAX])
{
	base_str_print(text, ID_MAX, "%012llx", (unsigned long long)(incident->id >> 16));
	return text;
}

static json_t *time_json(struct moment moment)
{
	return moment.era ? json_integer(moment.wall_us) : json_null();
}

static json_t *length_json(struct moment from, struct moment to, bool vague)
{
	return vague || !to.era || from.era != to.era || to.us < from.us ? json_null() :
	       json_integer(to.us - from.us);
}

static s64 error_of(const struct outage *outage)
{
	return llabs(outage->halt_us) + llabs(outage->start_us) + NOTING_US;
}

/* Was the package down after a failure until an administrator started or enabled it? */
static bool ended_by_hand(const struct outage *outage)
{
	const struct steps *steps = &outage->steps;
	const json_t *start = steps->count > 2 ? steps->fact[steps->count - 2] : NULL;

	return outage->up.era && start &&
	       (fact_has(start, "enabled", "1") ||
		(fact_number(start, "reason") == PKG_WHY_ADMIN &&
		 fact_number(steps->fact[0], "reason") != PKG_WHY_ADMIN));
}

static json_t *outage_json(const struct outage *outage)
{
	const json_t *fact = incident_deciding(outage);
	enum pkg_reason why = fact ? (enum pkg_reason)fact_number(fact, "reason") :
			      outage->incident->cause == CAUSE_ISOLATION ? PKG_WHY_NONE :
			      PKG_WHY_NODE_LOST;
	json_auto_t *reason = incident_outage_reason(outage);

	return utf8_pack(
		"{s:s,s:s?,s:s?,s:s?,s:s,s:O,s:s,s:s,s:o,s:o,s:o,s:I,s:o,s:o*}",
		"name", outage->unit->name,
		"instance", *outage->unit->instance ? outage->unit->instance : NULL,
		"from", outage->from, "to", outage->to, "kind", incident_kind(outage),
		"reason", reason, "cause", pkg_reason_id(why),
		"why", fact ? fact_text(fact, "text") : json_string_value(reason),
		"down_us", time_json(outage->down), "up_us", time_json(outage->up),
		"outage_us", length_json(outage->down, outage->up, outage->vague),
		"error_us", (json_int_t)error_of(outage), "removed_us", time_json(outage->removed),
		"by_hand", ended_by_hand(outage) ? json_true() : NULL);
}

static struct moment end_of(const struct incident *incident)
{
	struct moment end = incident->end;

	for (const struct outage *o = incident->outages; o && end.era; o = o->next) {
		struct moment own = o->up.era ? o->up : o->removed;

		if (!own.era || own.us > end.us)
			end = own;
	}
	return end;
}

static bool is_of(const struct outage *outage, const char *package)
{
	return !package || !strcmp(outage->unit->name, package);
}

static json_t *incident_json(const struct incident *incident, const char *package)
{
	json_t *packages = json_array();
	char id[ID_MAX];

	for (const struct outage *outage = incident->outages; outage; outage = outage->next)
		if (is_of(outage, package))
			json_array_append_new(packages, outage_json(outage));
	return utf8_pack("{s:s,s:s,s:b,s:o*,s:o*,s:o,s:O,s:o,s:o,s:o}", "id", id_of(incident, id),
			 "cause", cause_names[incident->cause],
			 "planned", incident_planned(incident),
			 "drill", incident->drill ? json_true() : NULL,
			 "purged", incident->purged ? json_true() : NULL,
			 "headline", incident_headline(incident), "nodes", incident->nodes,
			 "begin_us", time_json(incident->begin),
			 "end_us", time_json(end_of(incident)), "packages", packages);
}

/* A story is rather of a failover package than of an instance, and of one that is still down. */
static int weight(const struct outage *outage)
{
	return 2 * !*outage->unit->instance + !outage->up.era;
}

static const struct outage *foremost(const struct incident *incident, const char *package)
{
	const struct outage *best = NULL;

	for (const struct outage *outage = incident->outages; outage; outage = outage->next)
		if (is_of(outage, package) && (!best || weight(outage) > weight(best)))
			best = outage;
	return best;
}

bool incident_is_told(const struct incident *incident)
{
	return incident->outages ||
	       (incident->cause >= CAUSE_NODE_LOST && incident->cause <= CAUSE_ISOLATION &&
		json_array_size(incident->nodes));
}

static bool matches(const struct incident *incident, const struct incident_query *query)
{
	struct moment end = end_of(incident);
	char id[ID_MAX];

	if (!incident_is_told(incident) || (query->recent && incident->settled))
		return false;
	if (query->package && !foremost(incident, query->package))
		return false;
	if (query->id)
		return !strcmp(id_of(incident, id), query->id);
	return (!end.era || end.wall_us >= query->since_us) &&
	       (!query->until_us || incident->begin.wall_us <= query->until_us);
}

/* Names in @answer a member of the last view that is known to have gone down, or to have purged. */
static void died_add(json_t *answer, const struct fold *fold)
{
	for (const struct witness *node = fold->witnesses; node; node = node->next)
		if (fact_is(node->gone, "died"))
			json_object_update_new(answer, utf8_pack("{s:s,s:b}", "died", node->name,
								 "purged", node->purged));
}

/* ---- the list ---- */

static void add(json_t *sum, const char *name, s64 number)
{
	incident_int_set(sum, name, incident_int(sum, name) + number);
}

/* A drill's outage is not if the package has stayed down. */
static bool is_intended(const struct outage *outage)
{
	return incident_planned(outage->incident) ||
	       (outage->incident->drill && outage->up.era && !outage->rests &&
		!ended_by_hand(outage));
}

void incident_downtime_add(json_t *sum, const struct outage *outage,
			   const struct incident_query *query)
{
	s64 from_us = outage->counts.wall_us;
	s64 to_us = outage->counted.era ? from_us + outage->counted.us - outage->counts.us :
		    query->now_us;

	if (outage->vague || (outage->counted.era && outage->counted.era != outage->down.era)) {
		add(sum, "unknown", 1);
		return;
	}
	if (from_us < query->since_us)
		from_us = query->since_us;
	if (query->until_us && to_us > query->until_us)
		to_us = query->until_us;
	if (to_us <= from_us)
		return;
	add(sum, is_intended(outage) ? "planned_us" : "unplanned_us", to_us - from_us);
	add(sum, "error_us", error_of(outage));
}

static json_t *sum_of(json_t *sums, const char *name)
{
	if (!json_object_get(sums, name))
		utf8_object_set_new(sums, name, utf8_pack(
			"{s:s,s:i,s:i,s:i,s:i,s:i}", "package", name, "planned_us", 0,
			"unplanned_us", 0, "error_us", 0, "incidents", 0, "unknown", 0));
	return json_object_get(sums, name);
}

static void downtimes_add(json_t *sums, const struct incident *incident,
			  const struct incident_query *query)
{
	json_auto_t *seen = json_object();

	for (const struct outage *outage = incident->outages; outage; outage = outage->next) {
		const char *name = outage->unit->name;

		if (!is_of(outage, query->package))
			continue;
		add(sum_of(sums, name), "incidents", !json_object_get(seen, name));
		utf8_object_set_new(seen, name, json_true());
		if (outage->counts.era)
			incident_downtime_add(sum_of(sums, name), outage, query);
	}
}

static json_t *by_name(json_t *sums)
{
	json_t *list = json_array(), *sum;
	const char *name;

	json_object_foreach(sums, name, sum) {
		size_t at = json_array_size(list);

		while (at && strcmp(base_json_text(json_array_get(list, at - 1),
						   "package"),
				    name) > 0)
			at--;
		json_array_insert(list, at, sum);
	}
	return list;
}

/* Return: the list "folded", or NULL if it would be empty. */
static json_t *folded_add(json_t *sums, const struct fold *fold, const struct incident_query *query)
{
	json_auto_t *folded = query->recent ? NULL : incident_tallies_list(fold->tallies, query);
	const json_t *tally;
	size_t at;

	json_array_foreach(folded, at, tally)
		if (json_object_get(tally, "package") && !base_json_flag(tally, "partly"))
			incident_tally_sum(sum_of(sums, base_json_text(tally, "package")), tally);
	return json_array_size(folded) ? json_incref(folded) : NULL;
}

static json_t *gap_json(const struct fold *fold, s64 since_us, s64 until_us)
{
	if (!fold->gap_end_us || fold->gap_end_us < since_us || fold->gap_begin_us > until_us)
		return NULL;
	return utf8_pack("{s:I,s:I}", "begin_us", (json_int_t)fold->gap_begin_us,
			 "end_us", (json_int_t)fold->gap_end_us);
}

/* A planned halt was meant to leave it down, unless it was part of a move. */
static bool is_left_down(const struct outage *outage)
{
	const json_t *first = outage->steps.fact[0];

	if (!fact_has(steps_last(&outage->steps), "state", "halt_aborted"))
		return false;
	return outage->incident->cause != CAUSE_HALT || fact_node(first, "target") ||
	       (fact_has(first, "auto_run", "1") && incident_cause_of(first) != CAUSE_CLUSTER_HALT);
}

static json_t *left_down_json(const struct fold *fold)
{
	json_t *packages = json_object();

	for (const struct unit *unit = fold->units; unit; unit = unit->next)
		if (unit->open && !*unit->instance && is_left_down(unit->open))
			utf8_object_set_new(packages, unit->name, utf8_pack(
				"{s:I,s:o}", "run", (json_int_t)fact_number(unit->last, "run"),
				"why", incident_outage_reason(unit->open)));
	return packages;
}

json_t *incident_list(const json_t *record, const struct incident_query *query)
{
	s64 since_us, until_us = query->until_us ?: query->now_us;
	json_auto_t *sums = json_object();
	json_t *incidents = json_array(), *answer, *folded, *gap;
	struct fold fold;

	incident_fold(&fold, record);
	for (const struct incident *one = fold.incidents; one; one = one->next) {
		if (!matches(one, query))
			continue;
		json_array_insert_new(incidents, 0, incident_json(one, query->package));
		downtimes_add(sums, one, query);
	}
	since_us = fold.begin_us > query->since_us ? fold.begin_us : query->since_us;
	if (!fold.begin_us || since_us > until_us)
		since_us = until_us;
	folded = folded_add(sums, &fold, query);
	gap = gap_json(&fold, since_us, until_us);
	answer = utf8_pack("{s:I,s:I,s:o,s:o,s:[],s:o*,s:o*}", "since_us", (json_int_t)since_us,
			   "until_us", (json_int_t)until_us, "incidents", incidents,
			   "downtime", by_name(sums), "missing", "folded", folded, "gap", gap);
	if (query->left_down)
		json_object_set_new(answer, "left_down", left_down_json(&fold));
	if (!incident_is_member(record))
		died_add(answer, &fold);
	incident_fold_free(&fold);
	return answer;
}

/* ---- one case ---- */

static json_t *steps_json(const struct steps *steps)
{
	json_t *list = json_array();

	for (unsigned int i = 0; i < steps->count; i++)
		json_array_append_new(list, json_deep_copy(steps->fact[i]));
	return list;
}

static json_t *case_json(const struct incident *incident, const struct outage *outage)
{
	json_t *found = utf8_pack("{s:o,s:b,s:o}", "incident", incident_json(incident, NULL),
				  "elsewhere", incident->elsewhere, "length_us",
				  length_json(incident->away, incident->end, incident->vague));
	json_t *package = outage ? outage_json(outage) : NULL;

	if (incident->split)
		json_object_set_new(found, "split", json_true());
	json_object_set_new(found, "over_us", time_json(incident->end));
	json_object_set_new(found, "exclusion", json_deep_copy(incident->exclusion));
	json_object_set_new(found, "isolated", json_deep_copy(incident->isolated));
	if (!outage)
		return found;
	json_object_update_new(package, utf8_pack(
		"{s:o,s:s*,s:s*,s:b}", "steps", steps_json(&outage->steps), "lost", outage->lost,
		"lost_target", outage->lost_target,
		"latest", steps_last(&outage->steps) == outage->unit->last));
	json_object_set_new(package, "before", json_deep_copy(outage->before));
	if (outage->earlier)
		json_object_set_new(package, "earlier", incident_outage_reason(outage->earlier));
	json_object_set_new(found, "package", package);
	return found;
}

static json_t *start_json(const struct fold *fold, const struct incident_query *query)
{
	const struct unit *best = NULL;

	for (const struct unit *u = incident_units(fold, query->package); u; u = u->sibling)
		if (u->last && u->last == steps_last(&u->start) &&
		    fact_has(u->start.fact[0], "state", "starting") &&
		    u->since.wall_us >= query->since_us &&
		    (!query->until_us || u->since.wall_us <= query->until_us) &&
		    (!best || u->since.us > best->since.us))
			best = u;
	if (!best)
		return json_object();
	return utf8_pack("{s:{s:s,s:s,s:s?,s:o}}", "package", "name", best->name,
			 "kind", unit_runs(best) ? "start" :
			 fact_node(best->last, "owner") ? "under_way" : "halt",
			 "to", fact_node(best->last, "owner"), "steps", steps_json(&best->start));
}

/* The loss of a node is told with the package that was on its way there, or from there. */
static bool is_told_elsewhere(const struct incident *loss)
{
	const char *node = fact_text(loss->exclusion, "peer");

	for (const struct outage *o = loss->next ? loss->next->outages : NULL; o; o = o->next)
		if (!loss->outages && (o->lost == node || o->lost_target == node))
			return true;
	return false;
}

/* @told: the newest incident that matches and has its details, or NULL */
static bool has_later_tally(const struct fold *fold, const struct incident *told,
			    const struct incident_query *query)
{
	struct incident_query later = *query;
	json_auto_t *folded = NULL;

	if (query->id)
		return false;
	if (told)
		later.since_us = moment_last(told->begin, end_of(told)).wall_us + 1;
	folded = incident_tallies_list(fold->tallies, &later);
	return json_array_size(folded);
}

json_t *incident_case(const json_t *record, const struct incident_query *query)
{
	const struct incident *one;
	struct fold fold;
	json_t *found;

	incident_fold(&fold, record);
	for (one = fold.incidents; one; one = one->next)
		if (matches(one, query) && (query->id || !is_told_elsewhere(one)))
			break;
	found = one ? case_json(one, foremost(one, query->package)) :
		query->package && !query->id ? start_json(&fold, query) : json_object();
	died_add(found, &fold);
	if (has_later_tally(&fold, one, query))
		json_object_set_new(found, "folded", json_true());
	incident_fold_free(&fold);
	return found;
}
