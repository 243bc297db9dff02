// SPDX-License-Identifier: GPL-2.0-or-later
/* What happens to whole nodes: one is lost, they are isolated, or all go down. */
#include "incident_fold.h"

/* cmcld writes a mark of life every 2 s, so it ended about half of that after the last one. */
#define MARK_US		INCIDENT_SECOND_US
#define MARK_ERROR_US	(3 * INCIDENT_SECOND_US / 2)
/* cmcld looks so often whether its isolation is over. */
#define LOOK_US		(INCIDENT_SECOND_US / 2)

static s64 timeout_of(const struct fold *fold)
{
	return incident_int(fold->view, "timeout_us");
}

/* Is it on its way to a node? A package that is being halted for good is not. */
static bool in_transit(const struct unit *unit)
{
	if (!unit->open || unit->open->rests)
		return false;
	if (fact_node(unit->last, "target") || fact_has(unit->last, "state", "starting"))
		return true;
	return fact_node(unit->last, "owner") && !fact_has(unit->last, "auto_run", "0") &&
	       unit->open->incident->cause != CAUSE_CLUSTER_HALT;
}

/* ---- one node is lost ---- */

static void transit_lose(struct unit *unit, struct incident *loss, const char *node)
{
	struct outage *outage = unit->open;
	struct incident *former = outage->incident;

	if (outage->from && !strcmp(outage->from, node))
		outage->lost = node;
	else
		outage->lost_target = node;
	if (!incident_planned(former)) {
		loss->elsewhere |= former != loss;
		return;
	}
	outage->spoiled = true;
	incident_outage_move(outage, loss);
	if (!former->outages)
		loss->id = former->id;
}

static void unit_lose(struct fold *fold, struct unit *unit, struct incident *loss,
		      struct moment down)
{
	const char *node = fact_text(fold->fact, "peer");
	bool there = fact_has(unit->last, "owner", node);
	struct outage *outage;

	if (!there && !fact_has(unit->last, "target", node))
		return;
	if (unit->unsure || unit->detached) {
		loss->elsewhere = true;
	} else if (in_transit(unit)) {
		transit_lose(unit, loss, node);
	} else if (there && (unit_runs(unit) || fact_has(unit->last, "state", "starting"))) {
		outage = incident_outage_open(fold, unit, loss, down);
		outage->lost = node;
		outage->vague = loss->vague;
		/* A node that is only cut off serves until it loses its lease or its power. */
		outage->halt_us += fold->now.us - down.us;
		if (fact_has(fold->fact, "tie", "1"))
			return;
		outage->halt_us += fact_number(fold->fact, "wait_ns") / 1000;
		if (timeout_of(fold) && outage->halt_us > timeout_of(fold) &&
		    outage->down.us == down.us)
			outage->halt_us = timeout_of(fold);
	} else {
		loss->elsewhere |= there;
	}
}

void incident_node_excluded(struct fold *fold)
{
	const json_t *fact = fold->fact;
	struct witness *node = incident_witness(fold, fact_text(fact, "peer"));
	struct moment down = moment_before(fold->now, incident_int(fact, "lead_us"));
	struct incident *loss = node->loss;

	if (json_object_get(fold->excluded, base_json_text(fact, "key")))
		return;
	utf8_object_set_new(fold->excluded, base_json_text(fact, "key"), json_true());
	down = moment_first(down, node->frozen);
	if (fact_has(fact, "clean", "0") && !fact_has(fact, "asked", "1")) {
		loss = loss ?: incident_open(fold, CAUSE_NODE_LOST, down);
		loss->exclusion = fact;
		loss->purged = node->purged;
		loss->isolated = node->isolated;
		loss->split = json_object_get(fold->splits, base_json_text(fold->view, "hash"));
		loss->vague = !json_object_get(fact, "lead_us") && !node->frozen.era;
		incident_node_add(loss, node->name);
		for (struct unit *unit = fold->units; unit; unit = unit->next)
			unit_lose(fold, unit, loss, down);
	}
	*node = (struct witness){ .next = node->next, .name = node->name, .lost = loss };
}

/* ---- isolation ---- */

/* The incident stays without nodes, and is not told, if they are all lost in the end. */
void incident_node_isolated(struct fold *fold)
{
	struct witness *node = incident_witness(fold, base_json_text(fold->fact, "node"));
	struct moment begin = moment_before(fold->now, timeout_of(fold));
	bool joins = fold->isolation && begin.us < fold->isolation->end.us - LOOK_US;

	for (const struct witness *other = fold->witnesses; other; other = other->next)
		joins |= other->frozen.era != 0;
	if (!joins)
		fold->isolation = incident_open(fold, CAUSE_ISOLATION, begin);
	node->frozen = begin;
	node->isolation = fold->isolation;
	node->isolated = fold->fact;
}

void incident_node_frozen(struct fold *fold, struct witness *node, bool over)
{
	struct incident *incident = node->isolation;
	struct moment down = node->frozen;

	if (!incident)
		return;
	if (over)
		down = moment_before(fold->now, fact_number(fold->fact, "outage_ns") / 1000);
	incident_node_add(incident, node->name);
	incident->begin = moment_first(incident->begin, down);
	incident->away = moment_first(incident->away, down);
	incident->end = over ? fold->now : (struct moment){ 0 };
	for (struct unit *unit = fold->units; unit; unit = unit->next) {
		struct outage *outage = unit->open;

		/* Its failure behind the gates was noted before their opening was. */
		if (outage && fact_has(outage->before, "owner", node->name) &&
		    outage->down.us > down.us + timeout_of(fold)) {
			outage->down = down;
			outage->halt_us += timeout_of(fold);
			outage->incident->begin = moment_first(outage->incident->begin, down);
		}
		if (!unit_runs(unit) || !fact_has(unit->last, "owner", node->name))
			continue;
		outage = incident_outage_open(fold, unit, incident, down);
		outage->halt_us = timeout_of(fold) + LOOK_US;
		outage->vague = incident->purged;
		if (over) {
			incident_outage_close(fold, unit, node->name);
			unit->thawed = outage;
		}
	}
	if (over) {
		node->frozen.era = 0;
		node->isolation = NULL;
		node->isolated = NULL;
	}
}

/* A node that has purged learns only when it joins what the others have made of its loss. */
void incident_node_last(struct fold *fold, struct witness *node)
{
	if (node->gone && node->purged) {
		node->frozen = moment_first(node->frozen, node->died);
		node->isolation = incident_open(fold, CAUSE_ISOLATION, node->frozen);
		node->isolation->purged = true;
	}
	incident_node_frozen(fold, node, false);
}

/* ---- all nodes went down ---- */

/* When the node stopped serving, if that is known. */
static struct moment end_of(const struct witness *node)
{
	return fact_is(node->gone, "died") ?
	       moment_first(moment_before(node->died, -MARK_US), node->frozen) : node->frozen;
}

static bool went_down(const struct fold *fold, bool gap)
{
	json_auto_t *members = incident_members(fold->view);
	bool died = false, left = false;
	size_t ended = 0;

	for (const struct witness *node = fold->witnesses; node; node = node->next) {
		/* An isolated node halts nothing when it leaves, as before --powered-off. */
		left |= fact_is(node->gone, "left") && !node->frozen.era;
		died |= fact_is(node->gone, "died");
		ended += node->gone != NULL;
	}
	/* Those that stayed may have been halted in the missing views. */
	if (gap && left && (!died || ended < json_array_size(members)))
		return false;
	for (const struct unit *unit = fold->units; unit; unit = unit->next)
		if (unit_runs(unit) && !unit->detached && !unit->unsure)
			return true;
	return died && !left;
}

static struct incident *blackout_open(struct fold *fold, bool gap)
{
	struct incident *incident = incident_open(fold, CAUSE_CLUSTER_DOWN, (struct moment){ 0 });
	json_auto_t *members = incident_members(fold->view);
	const json_t *name;
	size_t at, ended = 0;

	for (const struct witness *node = fold->witnesses; node; node = node->next) {
		if (node->gone)
			incident_node_add(incident, node->name);
		ended += node->gone != NULL;
		incident->begin = moment_first(incident->begin, end_of(node));
		incident->away = moment_last(incident->away, end_of(node));
	}
	/* Nodes that have not been heard since may have gone on in the missing views. */
	json_array_foreach(members, at, name)
		if (!gap || !ended)
			incident_node_add(incident, json_string_value(name));
	incident->vague = !incident->begin.era || (gap && ended < json_array_size(members));
	incident->begin = moment_first(incident->begin, fold->now);
	incident->away = moment_first(incident->away, fold->now);
	return incident;
}

static void unit_black_out(struct fold *fold, struct unit *unit, struct incident *incident)
{
	const struct witness *node = incident_witness(fold, fact_text(unit->last, "owner"));
	struct moment down = end_of(node);
	struct outage *outage;

	if (in_transit(unit)) {
		/* As in transit_lose(), the outage of an earlier failure stays in its incident. */
		if (incident_planned(unit->open->incident))
			incident_outage_move(unit->open, incident);
	} else if (unit_runs(unit) || fact_has(unit->last, "state", "starting")) {
		outage = incident_outage_open(fold, unit, incident,
					      down.era ? down : incident->away);
		outage->vague = incident->vague;
		outage->halt_us += MARK_ERROR_US;
		if (!down.era || node->frozen.era)
			outage->halt_us += timeout_of(fold);
	}
}

void incident_cluster_formed(struct fold *fold, bool gap, bool trimmed)
{
	struct incident *incident = fold->begin_us && !trimmed && went_down(fold, gap) ?
				    blackout_open(fold, gap) : NULL;

	for (struct unit *unit = fold->units; unit; unit = unit->next) {
		if (unit->detached)
			continue;
		if (incident && !unit->unsure)
			unit_black_out(fold, unit, incident);
		if (unit->open)
			unit->open->rests = true;
		unit->last = NULL;
	}
	fold->cluster_halt = NULL;
}
