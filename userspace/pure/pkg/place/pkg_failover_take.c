// SPDX-License-Identifier: GPL-2.0-or-later
/* Collects the facts for pkg_failover_find().  It runs in the real-time thread of cmcld. */
#include "pkg_answers.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/node/pkg_lack.h>
#include <pkg/pkg_failover.h>
#include <pkg/pkg_ready.h>

/* What the member at @position has reported.  One that has not counts as able: pkg_yield.c. */
static const struct pkg_node_status *report_of(const struct pkg *pkg, u16 position)
{
	static const struct pkg_node_status able = { .able = true };
	const struct core_member *member = &pkg->view.member[position];
	const struct pkg_node_status *status = member->id == pkg->self ? &pkg->shared.status :
					       &pkg->node[member->id];

	return status->incarnation == member->incarnation ? status : &able;
}

static void node_take(const struct pkg *pkg, u16 package, u16 position,
		      struct pkg_failover_facts *facts)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct pkg_node_status *report = report_of(pkg, position);
	const struct core_member *member = &pkg->view.member[position];
	const u16 node = member->id;
	const struct pkg_record *r = pkg_record_on(pkg, settings, node);
	const enum pkg_lack lack = pkg_lack_read(report, settings->slot);
	const enum pkg_result primary = pkg_primary_check(pkg, settings, node);
	const u64 here = 1ULL << position;

	if (r->owner == node && (r->incarnation == member->incarnation || r->detached)) {
		if (r->state == PKG_HALT_FAILED || r->recovery)
			facts->stuck |= here;
		else if (r->state != PKG_HALTING)
			facts->on |= here;
	}
	if (pkg_bit_get(r->disabled, (u16)(node - 1)) || (settings->multi && !r->auto_run))
		facts->disabled |= here;
	if ((lack != PKG_LACK_NOTHING && lack != PKG_LACK_REPLICA) || primary == PKG_E_ATTRIBUTES ||
	    pkg->evacuation.by[node] || pkg_data_code(settings, node) ||
	    pkg_answers_check(pkg, package, node, NULL).result != PKG_DONE)
		facts->unable |= here;
	if (facts->on & here)
		return;
	if (pkg_bit_get(report->unready, settings->slot) || pkg->voteless[node])
		facts->unready |= here;
	if (r->failed_on & pkg_ready_bit(node))
		facts->failed |= here;
	if (settings->replicas &&
	    (lack == PKG_LACK_REPLICA || primary != PKG_DONE ||
	     pkg_record_on(pkg, &pkg->settings[settings->replicas - 1], node)->state !=
	     PKG_RUNNING))
		facts->unpromotable |= here;
}

/* A primary goes to the best score, ready or not.  So a node with a lower one is of no use. */
static void scores_take(const struct pkg *pkg, const struct pkg_settings *settings, u64 standby,
			struct pkg_failover_facts *facts)
{
	u64 out = facts->on | facts->disabled | facts->unable | facts->unpromotable | standby;
	s32 best = 0;

	for (u64 set = (facts->unready | facts->failed) & ~out; set; set &= set - 1) {
		u16 node = pkg->view.member[pkg_set_first(set)].id;

		if (pkg_place_listed(settings, node) &&
		    pkg_primary_score(pkg, settings, node) > best)
			best = pkg_primary_score(pkg, settings, node);
	}
	for (u16 i = 0; i < pkg->view.count; i++)
		if (!(out >> i & 1) &&
		    pkg_primary_score(pkg, settings, pkg->view.member[i].id) < best)
			facts->unable |= 1ULL << i;
}

/* The members about which there is something to say; @lacking: those that lack anything. */
static u64 of_interest(const struct pkg *pkg, const struct pkg_settings *settings, u64 lacking)
{
	const struct pkg_slot *slot = &pkg->slot[settings->slot];
	const struct pkg_record *r = pkg_slot_latest(slot);
	int owner = pkg_node_position(pkg, r->owner);

	if (settings->multi || settings->replicas || settings->attributes ||
	    *settings->data.scope || slot->answers.heard_ns || r->failed_on ||
	    !pkg_nodes_none(r->disabled))
		return UINT64_MAX;
	return owner < 0 ? lacking : lacking | 1ULL << owner;
}

void pkg_failover_take(const struct pkg *pkg, struct pkg_failover_members *members,
		       struct pkg_failover_facts *facts)
{
	u64 all = 0, lacking = 0;

	memset(members, 0, sizeof(*members));
	memset(facts, 0, pkg->settings_count * sizeof(*facts));
	members->count = pkg->view.count;
	for (u16 i = 0; i < pkg->view.count; i++) {
		u16 node = members->id[i] = pkg->view.member[i].id;

		all |= 1ULL << i;
		members->standby |= (u64)pkg_in_standby(pkg, node) << i;
		lacking |= (u64)(!pkg_node_takes_all(report_of(pkg, i)) || pkg->voteless[node] ||
				 pkg->evacuation.by[node]) << i;
	}
	for (u16 i = 0; i < pkg->settings_count; i++) {
		const struct pkg_settings *settings = &pkg->settings[i];
		const struct pkg_record *r;

		if (settings->slot == PKG_NOBODY)
			continue;
		r = pkg_slot_latest(&pkg->slot[settings->slot]);
		facts[i].home = r->owner ?: r->home;
		/* What has no place now finds none with a node less, and would cost the most. */
		facts[i].auto_run = r->auto_run && (settings->multi || r->owner || r->target);
		facts[i].maintenance = r->maintenance;
		facts[i].detached = r->detached;
		for (u64 set = of_interest(pkg, settings, lacking) & all; set; set &= set - 1)
			node_take(pkg, i, pkg_set_first(set), &facts[i]);
		if (settings->replicas)
			scores_take(pkg, settings, members->standby, &facts[i]);
	}
}

u32 pkg_failover_reports(const struct pkg *pkg)
{
	return pkg->shared.changes;
}
