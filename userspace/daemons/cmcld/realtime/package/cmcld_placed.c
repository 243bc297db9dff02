// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_placed.h"

#include <inttypes.h>
#include <stdio.h>

#include <pkg/pkg_run.h>

#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_pkg.h"
#include "cmcld_why.h"
#include "cmcld_why_recovery.h"

#define PASSED_MAX	200

/* May other packages have a say in where it runs? */
static bool is_tied(const struct conf *conf, const struct conf_package *package)
{
	if (package->placement.dependency_count || package->placement.preference_count ||
	    conf->cluster.placement.capacities.count)
		return true;
	for (u16 p = 0; p < conf->package_count; p++) {
		const struct conf_package_placement *other = &conf->package[p].placement;

		for (u8 i = 0; i < other->dependency_count; i++)
			if (&conf->package[other->dependency[i].package] == package)
				return true;
	}
	return false;
}

/* What each member can tell from what all of them hold; the rest the coordinator knows. */
static const char *against(const struct cmcld *cmcld, const struct pkg_status *now, u16 node)
{
	const struct core_view *view = cmcld_member_view(cmcld);

	if (!view || core_view_find(view, node) < 0)
		return "down";
	if (now->disabled[(node - 1) / 8] & 1 << (node - 1) % 8)
		return "disabled";
	if (pkg_in_standby(cmcld_pkg_library(cmcld), node))
		return "standby";
	return NULL;
}

/* "n1:down,n2:disabled": those that come before its node in its list. */
static void passed_text(const struct cmcld *cmcld, const struct conf_package *package,
			const struct pkg_status *now, char text[PASSED_MAX])
{
	const char *otherwise = now->why == PKG_WHY_ADMIN || now->move || now->restart ? "command" :
				is_tied(cmcld->conf, package) ? "placement" : "unable";
	size_t used = 0;

	text[0] = '\0';
	for (u16 i = 0; i < package->node_count && package->node[i].id != now->node; i++) {
		int length = snprintf(text + used, PASSED_MAX - used, "%s%s:%s", i ? "," : "",
				      package->node[i].name,
				      against(cmcld, now, package->node[i].id) ?: otherwise);

		if (length < 0 || (size_t)length >= PASSED_MAX - used) {
			text[used] = '\0';
			return;
		}
		used += (size_t)length;
	}
}

/* "n1:down,n2:1000,n3:none": the score of each replica, or why it has none that counts. */
static void scores_text(const struct cmcld *cmcld, const struct conf_package *replicas,
			const struct pkg_status *now, char text[PASSED_MAX])
{
	text[0] = '\0';
	for (u16 i = 0; i < replicas->node_count; i++) {
		const char *word = against(cmcld, now, replicas->node[i].id);
		size_t used = strlen(text);
		struct pkg_status one;
		char score[16];

		pkg_status_on(cmcld_pkg_library(cmcld), (u16)(replicas - cmcld->conf->package),
			      replicas->node[i].id, &one);
		snprintf(score, sizeof(score), "%d", one.score);
		if (!word)
			word = !one.role ? "stopped" : one.score == CONF_NO_SCORE ? "none" : score;
		if ((size_t)snprintf(text + used, PASSED_MAX - used, "%s%s:%s", i ? "," : "",
				     replicas->node[i].name, word) >= PASSED_MAX - used)
			text[used] = '\0';
	}
}

/* The keys that only some records have. */
static void more_text(const struct cmcld *cmcld, const struct conf_package *replicas,
		      const struct pkg_status *now, char text[PASSED_MAX])
{
	const struct conf_package *by = now->fact.by ? &cmcld->conf->package[now->fact.by - 1] :
					now->why == PKG_WHY_DEPENDENCY ? replicas : NULL;

	base_str_print(text, PASSED_MAX, "%s%s%s%s%s%s%s",
		       now->instance ? " instance=" : "",
		       now->instance ? cmcld_node_name(cmcld, now->instance)
				     : "",
		       now->target ? " target=" : "",
		       now->target ? cmcld_node_name(cmcld, now->target) : "",
		       by ? " by=" : "", by ? by->name : "",
		       by && by == replicas ? " primary=1" : "");
}

/* Appends the keys for what the sentence says. */
static void facts_append(const struct cmcld_why_facts *facts, char text[PASSED_MAX])
{
	size_t used = strlen(text);
	char cause[32] = "";

	if (facts->cause_bytes)
		base_str_print(cause, sizeof(cause), " cause_bytes=%zu", facts->cause_bytes);
	base_str_print(text + used, PASSED_MAX - used, "%s%s%s%s%s%s%s",
		       facts->service ? " service=" : "", facts->service ?: "",
		       facts->reset ? " reset=" : "", facts->reset ?: "",
		       facts->stalled ? " stalled=1" : "", facts->limit ? " limit=1" : "", cause);
}

bool cmcld_placed_enabled(const u8 *disabled, u8 retries, const struct pkg_status *now)
{
	for (size_t i = 0; i < sizeof(now->disabled); i++)
		if (disabled[i] & ~now->disabled[i])
			return !now->expired && now->retries <= retries;
	return false;
}

void cmcld_placed_event(const struct cmcld *cmcld, u16 package, const struct pkg_status *now,
			bool enabled)
{
	const struct conf_package *conf = &cmcld->conf->package[package];
	const struct conf_package *replicas = conf_replicas_of(cmcld->conf, conf);
	bool configured = conf->failover_policy == CONF_CONFIGURED_NODE && !now->instance;
	char passed[PASSED_MAX], more[PASSED_MAX], why[CMCLD_WHY_MAX];
	const struct cmcld_why_facts facts = cmcld_why_print(cmcld->conf, package, now, why);

	more_text(cmcld, replicas, now, more);
	facts_append(&facts, more);
	cmcld_event("package-why", "package=%s run=%u state=%s owner=%s reason=%d auto_run=%d "
		    "lost=%s%s%s text=\"%s\"", conf->name, now->run, pkg_state_name(now->state),
		    now->node ? cmcld_node_name(cmcld, now->node) : "-", now->why,
		    now->auto_run, now->fact.node ? cmcld_node_name(cmcld, now->fact.node) : "-",
		    more, enabled ? " enabled=1" : "", why);
	if (now->state != PKG_STARTING)
		return;
	if (replicas)
		scores_text(cmcld, replicas, now, passed);
	else
		passed_text(cmcld, conf, now, passed);
	cmcld_event("package-placed", "package=%s run=%u owner=%s policy=%s passed=%s "
		    "generation=%" PRIu64, conf->name, now->run, cmcld_node_name(cmcld, now->node),
		    now->instance ? "multi_node" :
		    replicas ? "score" : conf_failover_names[conf->failover_policy],
		    configured && passed[0] ? passed : "-", cmcld->conf->cluster.generation);
}

void cmcld_placed_recovery(const struct cmcld *cmcld, u16 package, const struct pkg_status *now)
{
	const char *name = cmcld->conf->package[package].name;
	char text[CMCLD_WHY_MAX];

	cmcld_why_recovery(cmcld->conf, now, text);
	cmcld_log(LOG_WARNING, "Package %s: %s", name, text);
	cmcld_event("package-recovery", "package=%s run=%u owner=%s step=%s text=\"%s\"", name,
		    now->run, now->node ? cmcld_node_name(cmcld, now->node) : "-",
		    cmcld_why_recovery_id(now), text);
}

void cmcld_placed_expired(const struct cmcld *cmcld, u16 package, const u8 *expiring,
			  const struct pkg_status *now)
{
	const struct conf_package *conf = &cmcld->conf->package[package];

	for (u16 i = 0; i < conf->node_count && now->expired; i++) {
		u16 bit = (u16)(conf->node[i].id - 1);

		if (!((expiring[bit / 8] & ~now->disabled[bit / 8]) >> bit % 8 & 1))
			continue;
		cmcld_log(LOG_NOTICE, "Package %s may run on %s again: its failure_timeout has "
			  "passed", conf->name, conf->node[i].name);
		cmcld_event("package-allowed", "package=%s peer=%s", conf->name,
			    conf->node[i].name);
	}
}

void cmcld_placed_waits(const struct cmcld *cmcld, const struct core_member *peer)
{
	u64 rest_ns = cmcld_member_rest_ns(cmcld, peer);
	const char *node = cmcld_node_name(cmcld, peer->id);
	const char *reasons[CONF_PACKAGES_MAX] = { NULL };

	pkg_writes_why_wait(cmcld_pkg_library(cmcld), peer, reasons);
	for (u16 i = 0; i < cmcld->conf->package_count; i++) {
		const char *name = cmcld->conf->package[i].name, *why = reasons[i];
		u64 wait_ns = rest_ns + pkg_writes_queue_ns(cmcld_pkg_library(cmcld), i);

		if (!why || !wait_ns)
			continue;
		cmcld_log(LOG_NOTICE, "Package %s waits %" PRIu64 " ms more for queued writes of "
			  "node %s: %s", name, (u64)(wait_ns / BASE_NS_PER_MS), node, why);
		cmcld_event("package-wait", "package=%s peer=%s wait_ns=%" PRIu64 " why=\"%s\"",
			    name, node, wait_ns, why);
	}
}
