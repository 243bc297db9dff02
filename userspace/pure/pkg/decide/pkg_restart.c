// SPDX-License-Identifier: GPL-2.0-or-later
#include "pkg_restart.h"

#include <pkg/admin/pkg_status.h>
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/place/pkg_depend.h>

static u16 record_count(const struct pkg_settings *settings)
{
	return settings->multi ? settings->node_count : 1;
}

/* Is @edge of a run on @node met only by runs in @slots? */
static bool edge_breaks(const struct pkg *pkg, const struct pkg_edge *edge, u16 node,
			const u8 *slots)
{
	const struct pkg_settings *other = &pkg->settings[edge->to];
	bool breaks = false;

	for (u16 i = 0; i < record_count(other) && !edge->down; i++) {
		u16 owner = pkg_record_on(pkg, other, other->node[i])->owner;

		if (!owner || (edge->location != CONF_ANY_NODE &&
			       (edge->location == CONF_SAME_NODE) != (owner == node)))
			continue;
		if (!pkg_bit_get(slots, pkg_slot_on(other, owner)))
			return false;
		breaks = true;
	}
	return breaks;
}

/* Adds @first to @slots, and the runs that its halt takes down. */
static void collect(const struct pkg *pkg, u16 first, u8 *slots)
{
	pkg_bit_set(slots, first, true);
	for (u16 p = 0; p < pkg->settings_count; p++) {
		const struct pkg_settings *settings = &pkg->settings[pkg->by_depth[p]];

		for (u16 i = 0; i < record_count(settings); i++) {
			const struct pkg_record *r;

			r = pkg_record_on(pkg, settings, settings->node[i]);
			if ((r->state != PKG_STARTING && r->state != PKG_RUNNING) ||
			    r->maintenance || r->detached)
				continue;
			pkg_for_each_edge(edge, settings)
				if (edge_breaks(pkg, edge, r->owner, slots))
					pkg_bit_set(slots, pkg_slot_on(settings, r->owner), true);
		}
	}
}

static struct pkg_obstacle run_check(struct pkg *pkg, u16 n)
{
	const struct pkg_slot *slot = &pkg->slot[n];
	const struct pkg_record *r = &slot->record;

	/* A start is cut short, unless it resumes a guest that has migrated. */
	if (slot->pending || slot->gone_ns || r->migration == PKG_MIGRATION_HANDOVER)
		return (struct pkg_obstacle){ PKG_RESULTS, 0, PKG_NOBODY };
	if (r->omit)
		return (struct pkg_obstacle){ PKG_E_PARTIAL, r->owner, PKG_NOBODY };
	if (pkg->hung[r->owner])
		return (struct pkg_obstacle){ PKG_E_NODE_UNABLE, r->owner, PKG_LACK_OWN_DISK };
	/* A new configuration may have raised a weight, or lowered a capacity. */
	for (u8 c = 0; c < pkg->capacity_count; c++)
		if (pkg_weight(pkg, slot->index, c) &&
		    pkg_load_over(pkg, r->owner, c, pkg_capacity_used(pkg, r->owner, c)))
			return (struct pkg_obstacle){ PKG_E_CAPACITY, r->owner, c };
	return pkg_start_check(pkg, n, r, r->owner);
}

struct pkg_obstacle pkg_restart_check(struct pkg *pkg, u16 slot, u16 *about)
{
	struct pkg_obstacle found = { PKG_DONE, 0, PKG_NOBODY };
	u8 slots[PKG_SLOT_BYTES] = { 0 };

	collect(pkg, slot, slots);
	pkg_load_count(pkg);
	for (u16 n = 0; n < pkg->slot_count && found.result == PKG_DONE; n++) {
		*about = n;
		if (pkg_bit_get(slots, n))
			found = run_check(pkg, n);
	}
	return found;
}

bool pkg_restart_interrupts(const struct pkg *pkg, u16 package, u16 position)
{
	const struct pkg_goal *goal = &pkg->plan.goal[package];

	for (; goal->why == PKG_WHY_DEPENDENCY; goal = &pkg->plan.goal[goal->by]) {
		const struct pkg_goal *other = &pkg->plan.goal[goal->by];

		/* An instance may fail here while one on another node is restarted. */
		if (other->restarts >> position & 1 || (other->restarts && !other->keep))
			return true;
	}
	return false;
}

void pkg_restart_ask_begin(const struct pkg *pkg, struct pkg_ask *ask)
{
	const struct pkg_record *r;

	if (ask->request.slot == PKG_NOBODY)
		return;
	r = &pkg->slot[ask->request.slot].record;
	/* With the run, a request that is repeated restarts the package only once. */
	ask->request.run = ask->request.run ?: r->run;
	/* A restart is a move to the node where the package runs. */
	ask->request.node = ask->request.node ?: r->target ?: r->owner;
	collect(pkg, ask->request.slot, ask->move.slots);
}

static void end_unless_back(const struct pkg *pkg, struct pkg_ask *ask, u16 n)
{
	const struct pkg_record *r = &pkg->slot[n].record;
	bool own = n == ask->request.slot;

	if (r->state == PKG_RUNNING && (!own || r->owner == ask->move.node))
		return;
	ask->about = pkg->slot[n].index;
	ask->node = r->state == PKG_RUNNING ? ask->move.node : r->owner ?: r->home;
	ask->why = r->why;
	ask->fact = r->fact;
	if (r->state == PKG_HALT_FAILED && r->why != PKG_WHY_RUN_UNDO)
		pkg_ask_over(ask, PKG_E_HALT_FAILED);
	else
		pkg_ask_over(ask, pkg_reason_failed(r->why) ? PKG_E_RUN_FAILED :
			     PKG_E_NOT_RESTARTED);
}

void pkg_restart_ask_end(const struct pkg *pkg, struct pkg_ask *ask)
{
	end_unless_back(pkg, ask, ask->request.slot);
	for (u16 n = 0; n < pkg->slot_count && ask->phase == PKG_ASK_ACCEPTED; n++)
		if (pkg_bit_get(ask->move.slots, n) && pkg->slot[n].known)
			end_unless_back(pkg, ask, n);
	if (ask->phase != PKG_ASK_ACCEPTED)
		return;
	ask->node = ask->move.node;
	pkg_ask_over(ask, PKG_DONE);
}
