// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Coordinator half: proposes the halts and starts that lead to the plan.  All halts are
 * proposed at once; the nodes keep their order (pkg_depend_successor()).
 */
#include "pkg_drive.h"
#include "pkg_decide.h"
#include "pkg_failback.h"
#include "pkg_recall.h"
#include "pkg_restart.h"
#include "pkg_room.h"
#include "pkg_target.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/migrate/pkg_migrate.h>
#include <pkg/place/pkg_after.h>
#include <pkg/place/pkg_answers.h>
#include <pkg/place/pkg_depend.h>
#include <pkg/place/pkg_place.h>

static void propose_planned(struct pkg *pkg, u16 n, const struct pkg_record *next)
{
	bool valid = pkg->plan.valid;

	pkg_propose(pkg, n, next);
	pkg->plan.valid = valid;
}

/*
 * A record that was proposed in this very round has not left the library, so the start
 * can go into it: a failover takes one round of agreement, not two.
 */
static bool amendable(const struct pkg *pkg, const struct pkg_slot *slot)
{
	return slot->pending && slot->round == pkg->round && !slot->proposed_delete;
}

static void halt(struct pkg *pkg, u16 package, u16 position)
{
	u16 n = pkg_slot_on(&pkg->settings[package], pkg->view.member[position].id);
	struct pkg_goal *goal = &pkg->plan.goal[package];
	struct pkg_record next;

	if (n == PKG_NOBODY || !pkg_may_propose(pkg, n))
		return;
	next = pkg->slot[n].record;
	if ((next.state != PKG_STARTING && next.state != PKG_RUNNING) ||
	    pkg_migrate_planned(pkg, n))
		return;
	pkg_record_halt(&next, goal->why, PKG_HALT_AUTOMATIC);
	/* A guest that is halted in any case moves without its migration. */
	if (pkg->slot[n].bound_for) {
		next.home = next.owner;
		pkg_move_send(&next, PKG_MOVE_OUT, pkg->slot[n].bound_for, PKG_HALT_AUTOMATIC);
		pkg->plan.valid = false;
	}
	next.commanded |= pkg_asker_inherited(pkg, package, next.owner);
	next.restart = !next.move && pkg_restart_interrupts(pkg, package, position);
	if (next.restart || (!next.move && pkg_move_interrupts(pkg, package))) {
		next.target = next.home = next.owner;
		pkg->plan.valid = false;
	}
	if (goal->by != package)
		next.fact.by = (u16)(pkg->settings[goal->by].slot + 1);
	goal->now &= ~(1ULL << position);
	propose_planned(pkg, n, &next);
}

static void start(struct pkg *pkg, u16 package, u16 position)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	u16 node = pkg->view.member[position].id, n = pkg_slot_on(settings, node);
	u64 here = 1ULL << position;
	struct pkg_record next;
	struct pkg_slot *slot;

	if (n == PKG_NOBODY)
		return;
	slot = &pkg->slot[n];
	if ((!amendable(pkg, slot) && !pkg_may_propose(pkg, n)) || pkg_slot_latest(slot)->owner)
		return;
	/* After a recovery the former owner must see the state halted: it may have given up. */
	if (slot->record.recovery)
		return;
	/* A saved record that is still to come may exclude it. */
	if (!slot->record.run && pkg_recall_gathers(pkg))
		return;
	/* What it needs may run now, but be about to halt. */
	pkg_for_each_edge(edge, settings)
		if (!edge->down &&
		    !(pkg_plan_allows(pkg, edge, pkg->plan.goal[edge->to].keep) & here))
			return;
	if (pkg_answers_awaited(pkg, package) || pkg_primary_awaits(pkg, settings) ||
	    pkg_after_delays_start(pkg, package, node) ||
	    pkg_depend_check(pkg, package, node).result != PKG_DONE ||
	    pkg_place_able(pkg, n, settings, pkg_slot_latest(slot), node) != PKG_DONE)
		return;
	next = *pkg_slot_latest(slot);
	next.commanded = pkg_asker_starts(pkg, n);
	pkg_record_start(pkg, &next, node);
	if (slot->pending)
		slot->proposed = next;
	else
		propose_planned(pkg, n, &next);
	pkg->plan.goal[package].keep |= here;
	pkg_load_add(pkg, &pkg->load[position], package, 1);
}

/* A package that cannot go where it was sent goes back, or by its AUTO_RUN again. */
static bool drop_target(struct pkg *pkg, u16 n)
{
	const struct pkg_slot *slot = &pkg->slot[n];
	struct pkg_record next;
	int position;
	u64 at;

	if (!slot->record.target || slot->record.owner || slot->index == PKG_NOBODY ||
	    !pkg_may_propose(pkg, n) || pkg->cluster.state != PKG_CLUSTER_OPEN)
		return false;
	at = pkg->plan.goal[slot->index].at;
	position = pkg_node_position(pkg, slot->record.target);
	if (slot->record.instance ? position >= 0 && at >> position & 1 : at != 0)
		return false;
	next = slot->record;
	if (!pkg_move_give_up(pkg, slot->index, &next))
		return false;
	pkg_propose(pkg, n, &next);
	return true;
}

/* A halted package for which the plan has no place ends its failback, or its drain. */
static void mark_stayed_down(struct pkg *pkg, u16 n)
{
	struct pkg_slot *slot = &pkg->slot[n];
	const struct pkg_record *r = pkg_slot_latest(slot);

	if (r->owner || r->instance || r->stayed_down || !(r->owed || pkg_failback_possible(r)) ||
	    slot->index == PKG_NOBODY || pkg->plan.goal[slot->index].at)
		return;
	if (pkg_may_propose(pkg, n))
		propose_planned(pkg, n, r);
	if (amendable(pkg, slot))
		slot->proposed.stayed_down = true;
}

void pkg_drive(struct pkg *pkg, bool quiet)
{
	struct pkg_plan *plan = &pkg->plan;
	bool settled = pkg_target_send(pkg), gathered = pkg_move_gather(pkg) && settled;
	struct pkg_room room = { .known = false };

	if (!plan->valid || pkg->now_ns >= plan->until_ns ||
	    (plan->stale && (quiet || pkg->now_ns >= plan->made_ns + PKG_REPLAN_NS)))
		pkg_plan_make(pkg);
	for (u16 i = 0; i < pkg->settings_count; i++)
		for (u64 set = plan->goal[i].now & ~plan->goal[i].keep; set; set &= set - 1)
			if (!pkg_room_waits(pkg, &room, i))
				halt(pkg, i, pkg_set_first(set));
	if (gathered)
		pkg_target_migrate(pkg, quiet);
	for (u16 n = 0; n < pkg->slot_count && gathered; n++)
		settled &= !drop_target(pkg, n);
	/* While the plan lacks a change of some target, what it starts might be halted again. */
	for (u16 i = 0; i < pkg->settings_count && settled; i++) {
		const struct pkg_goal *goal = &plan->goal[pkg->by_turn[i]];

		for (u64 set = goal->at & ~goal->keep; set; set &= set - 1)
			start(pkg, pkg->by_turn[i], pkg_set_first(set));
	}
	for (u16 n = 0; n < pkg->slot_count && gathered; n++)
		mark_stayed_down(pkg, n);
	pkg_wake(pkg, plan->until_ns);
	if (plan->stale)
		pkg_wake(pkg, plan->made_ns + PKG_REPLAN_NS);
}
