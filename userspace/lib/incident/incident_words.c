// SPDX-License-Identifier: GPL-2.0-or-later
/* The kind of an outage, and sentences about the past. */
#include "incident_fold.h"

#include <base/base_phrase.h>

#define NAMES_SHOWN	4
#define NAMES_MAX	256

const char *incident_reason(int reason, const char *text)
{
	switch (reason) {
	case PKG_WHY_ADMIN:
		return "an administrator requested it";
	case PKG_WHY_NODE_LEAVE:
		return "its node was halted";
	case PKG_WHY_STANDBY:
		return "its node was put in standby";
	case PKG_WHY_CLUSTER_HALT:
		return "the cluster was halted";
	case PKG_WHY_CLUSTER_START:
		return "the cluster was started, or the package is new";
	case PKG_WHY_FAILBACK:
		return "a preferred node rejoined";
	default:
		return *text ? text : "the reason is not recorded";
	}
}

static const char *kind_running(const struct outage *outage)
{
	if (outage->lost)
		return "failover";
	if (outage->spoiled)
		return "move_failed";
	if (outage->from && outage->to && !strcmp(outage->from, outage->to))
		return "restart";
	return incident_planned(outage->incident) ? "move" : "failover";
}

const char *incident_kind(const struct outage *outage)
{
	const json_t *last = steps_last(&outage->steps);

	if (outage->incident->cause == CAUSE_CLUSTER_DOWN)
		return "cluster_down";
	if (outage->incident->cause == CAUSE_ISOLATION)
		return "isolation";
	if (fact_has(last, "state", "running"))
		return kind_running(outage);
	if (fact_has(last, "state", "halt_aborted"))
		return "halt_failed";
	if (!outage->rests && !outage->removed.era &&
	    (!fact_has(last, "state", "halted") || fact_node(last, "target")))
		return "under_way";
	if (fact_has(last, "auto_run", "0") && fact_says(last, "limit", "1"))
		return "disabled";
	if (incident_cause_of(last) == CAUSE_START)
		return "start_failed";
	return incident_planned(outage->incident) ? "halt" : "down";
}

const json_t *incident_deciding(const struct outage *outage)
{
	const struct steps *steps = &outage->steps;

	if (outage->incident->cause == CAUSE_CLUSTER_DOWN)
		return NULL;
	/* The record of a start has the reason of the halt before it. */
	for (unsigned int i = !outage->before; i < steps->count; i++)
		if (incident_cause_of(steps->fact[i]) == outage->incident->cause)
			return steps->fact[i];
	return steps->count ? steps->fact[0] : NULL;
}

json_t *incident_outage_reason(const struct outage *outage)
{
	const char *lost = outage->lost ?: outage->lost_target;
	const json_t *fact = incident_deciding(outage);

	if (outage->incident->cause == CAUSE_CLUSTER_DOWN)
		return utf8_string("the whole cluster went down");
	if (outage->incident->cause == CAUSE_ISOLATION)
		return utf8_string(outage->incident->purged ? "its node was excluded" :
				   "its node had no quorum");
	if (outage->incident->cause == CAUSE_NODE_LOST && lost)
		return utf8_sprintf("node %s was lost", lost);
	if (outage->incident->cause == CAUSE_SERVICE && fact_has(fact, "primary", "1") &&
	    fact_number(fact, "reason") == PKG_WHY_DEPENDENCY)
		return utf8_string("its replica failed");
	return utf8_string(incident_reason((int)fact_number(fact, "reason"),
					   fact_text(fact, "text")));
}

static const char *names_of(const json_t *names, char text[NAMES_MAX])
{
	size_t count = json_array_size(names);

	base_str_print(text, NAMES_MAX, "%s", count ? "" : "(not recorded)");
	for (size_t i = 0; i < count && i <= NAMES_SHOWN; i++) {
		size_t used = strlen(text);

		if (i == NAMES_SHOWN)
			base_str_print(text + used, NAMES_MAX - used, " and %zu more", count - i);
		else
			base_str_print(text + used, NAMES_MAX - used, "%s%s",
				       !i ? "" : i + 1 < count ? ", " : " and ",
				       json_string_value(json_array_get(names, i)));
	}
	return text;
}

/* It was halted to start again on the same node. */
static bool was_to_restart(const struct outage *outage)
{
	return outage->steps.count && outage->from &&
	       fact_has(outage->steps.fact[0], "target", outage->from);
}

static json_t *package_headline(const struct outage *outage)
{
	const char *name = outage->unit->name, *from = outage->from ?: "its node";
	const char *kind = incident_kind(outage);
	json_auto_t *reason = incident_outage_reason(outage);
	const char *why = json_string_value(reason) ?: "";
	enum incident_cause cause = outage->incident->cause;

	if (cause == CAUSE_HALT)
		return utf8_sprintf("Package %s could not be halted on %s (%s).", name, from, why);
	if (outage->spoiled && was_to_restart(outage))
		return utf8_sprintf("The restart of package %s on %s failed (%s).", name, from,
				    why);
	if (outage->spoiled)
		return utf8_sprintf("The move of package %s from %s failed (%s).", name, from, why);
	if (cause == CAUSE_START)
		return utf8_sprintf("Package %s could not start on %s (%s).", name, from, why);
	if (!incident_planned(outage->incident))
		return utf8_sprintf("Package %s %s on %s (%s).", name,
				    cause == CAUSE_UNKNOWN ? "stopped" : "failed", from, why);
	if (!strcmp(kind, "move") && outage->to)
		return utf8_sprintf("Package %s was moved from %s to %s (%s).", name, from,
				    outage->to, why);
	return utf8_sprintf("Package %s was %s on %s (%s).", name,
			    strcmp(kind, "restart") ? "halted" : "restarted", from, why);
}

static json_t *cause_headline(const struct incident *incident)
{
	bool many = json_array_size(incident->nodes) > 1;
	char names[NAMES_MAX];

	names_of(incident->nodes, names);
	if (incident->purged && !incident->split)
		return utf8_sprintf("Node %s was %sexcluded, and ended its packages without a "
				    "reset.", names, incident->exclusion ? "lost: it was " : "");
	switch (incident->cause) {
	case CAUSE_NODE_LOST:
		return utf8_sprintf("Node %s %s.", names,
				    incident->split ? "ran as a cluster of its own" : "was lost");
	case CAUSE_NODE_HALT:
		return utf8_sprintf("Node %s was asked to halt.", names);
	case CAUSE_CLUSTER_HALT:
		return utf8_string("The cluster was halted.");
	case CAUSE_CLUSTER_DOWN:
		return utf8_sprintf("The whole cluster went down: %s stopped without being halted.",
				    names);
	case CAUSE_ISOLATION:
		return utf8_sprintf("%s %s lost the quorum, and waited for it.",
				    many ? "Nodes" : "Node", names);
	default:
		return package_headline(incident->outages);
	}
}

json_t *incident_headline(const struct incident *incident)
{
	json_auto_t *text = cause_headline(incident);

	return utf8_sprintf("%s%s", incident->drill ? PHRASE_DRILL : "",
			    json_string_value(text) ?: "");
}
