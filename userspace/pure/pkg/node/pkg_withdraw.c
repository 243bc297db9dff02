// SPDX-License-Identifier: GPL-2.0-or-later
#include <pkg/pkg_withdraw.h>

#include "pkg_node.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/decide/pkg_decide.h>
#include <pkg/pkg_detach.h>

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

bool pkg_withdraw_harmless(struct pkg *pkg)
{
	bool any = false;

	for (u16 i = 0; i < pkg->view.count; i++)
		any |= pkg->voteless[pkg->view.member[i].id];
	return any && pkg_may_decide(pkg) && pkg->now_ns >= pkg->view_ns + PKG_STATUS_WAIT_NS &&
	       pkg_spare_check(pkg, PKG_SPARE_OWN_DISK, PKG_NOBODY, NULL) == PKG_SPARED;
}
