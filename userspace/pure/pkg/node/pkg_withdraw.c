// SPDX-License-Identifier: GPL-2.0-or-later
#include <pkg/pkg_withdraw.h>

#include "pkg_node.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/decide/pkg_decide.h>
#include <pkg/pkg_detach.h>

#define TRAPPED_NS	(20 * CORE_NS_PER_S)

/* The records cannot tell: they do not change without the coordinator. */
static bool successor_runs(const struct pkg *pkg, u16 index)
{
	pkg_for_each_successor(edge, pkg, &pkg->settings[index])
		if (pkg->settings[edge->from].local.phase != PKG_IDLE)
			return true;
	return false;
}

void pkg_withdraw_settle(struct pkg *pkg, struct pkg_slot *slot, struct pkg_local *local)
{
	if (!pkg_detach_unleashed(pkg) && !successor_runs(pkg, slot->index) &&
	    local->phase != PKG_IDLE)
		pkg_node_halt_unasked(pkg, slot, local);
}

void pkg_withdraw(struct pkg *pkg, bool withdraw)
{
	pkg->withdraws = withdraw;
	pkg->tell_status = true;
	for (u16 i = 0; i < pkg->settings_count && !withdraw; i++) {
		struct pkg_local *local = &pkg->settings[i].local;

		/* It is no fault of the package, which may start here again. */
		if (local->halt_over && !local->failure)
			local->failure = PKG_WHY_NODE_LOST;
	}
}

bool pkg_withdraw_busy(const struct pkg *pkg)
{
	if (pkg->assist_lost_ns && pkg->now_ns >= pkg->assist_lost_ns + PKG_ASSIST_GRACE_NS)
		return false;
	for (u16 i = 0; i < pkg->settings_count; i++)
		if (pkg->settings[i].local.phase != PKG_IDLE)
			return !pkg_detach_unleashed(pkg);
	return false;
}

void pkg_withdraw_expect(struct pkg *pkg, u16 node, bool voteless, bool hung)
{
	pkg->plan.valid &= pkg->voteless[node] == voteless && pkg->hung[node] == hung;
	for (u16 n = 0; hung && !pkg->hung[node] && n < pkg->slot_count; n++)
		pkg->slot[n].trapped_ns = 0;
	pkg->hung[node] = hung;
	pkg->voteless[node] = voteless;
}

/* A member with another incarnation has lost its packages, and has not said that it takes any. */
static void plan_without(struct pkg *pkg, u64 going)
{
	const struct core_view view = pkg->view;

	for (; going; going &= going - 1)
		pkg->view.member[pkg_set_first(going)].incarnation++;
	pkg->trial.voteless = true;
	pkg_plan_make(pkg);
	pkg->trial.voteless = false;
	pkg->view = view;
}

static u64 would_run(const struct pkg_goal *goal)
{
	return goal->at & ~goal->unready;
}

/* Return: the members of @hung that have long held up a package that is @placed without them. */
static u64 traps_find(struct pkg *pkg, u64 hung, const bool *placed)
{
	u64 traps = 0;

	for (u16 n = 0; n < pkg->slot_count; n++) {
		struct pkg_slot *slot = &pkg->slot[n];
		const struct pkg_record *r = &slot->record;
		int position = pkg_node_position(pkg, r->owner);

		if (position < 0 || !(hung >> position & 1) || r->instance ||
		    slot->index == PKG_NOBODY || !placed[slot->index] ||
		    (r->state != PKG_STARTING && r->state != PKG_HALTING))
			slot->trapped_ns = 0;
		else if (slot->trapped_ns <= pkg->view_ns)
			slot->trapped_ns = pkg->now_ns;
		else if (pkg->now_ns >= slot->trapped_ns + TRAPPED_NS)
			traps |= 1ULL << position;
	}
	return traps;
}

bool pkg_withdraw_harmless(struct pkg *pkg)
{
	bool placed[CONF_PACKAGES_MAX];
	u64 going = 0, hung = 0, traps;

	for (u16 i = 0; i < pkg->view.count; i++) {
		going |= (u64)pkg->voteless[pkg->view.member[i].id] << i;
		hung |= (u64)pkg->hung[pkg->view.member[i].id] << i;
	}
	if (!going || !pkg_may_decide(pkg) || pkg->now_ns < pkg->view_ns + PKG_STATUS_WAIT_NS)
		return false;
	plan_without(pkg, going);
	for (u16 i = 0; i < pkg->settings_count; i++)
		placed[i] = would_run(&pkg->plan.goal[i]);
	traps = traps_find(pkg, hung, placed);
	pkg_plan_make(pkg);
	pkg->plan.valid = false;
	for (u16 i = 0; i < pkg->settings_count; i++) {
		const struct pkg_goal *goal = &pkg->plan.goal[i];
		u64 runs = would_run(goal) & ~traps & (goal->running | ~hung);

		if ((runs && !placed[i]) || (goal->stuck | goal->pinned) & going)
			return false;
	}
	return true;
}
