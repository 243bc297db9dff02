// SPDX-License-Identifier: GPL-2.0-or-later
/* Maintenance mode: the cluster neither starts, moves nor watches the package. */
#include "pkg_maintenance.h"
#include "pkg_decide.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/place/pkg_answers.h>
#include <pkg/place/pkg_depend.h>

/* A service that has ended here may have been started by hand elsewhere: agents have no guard. */
static bool may_be_elsewhere(struct pkg *pkg, u16 package)
{
	return pkg_answers_due(pkg, package) ||
	       pkg_answers_check(pkg, package, pkg->self, NULL).result != PKG_DONE;
}

/* Services that have ended meanwhile start again, and that counts as no restart. */
void pkg_watched_settle(struct pkg *pkg, u16 package)
{
	struct pkg_local *local = &pkg->settings[package].local;

	if (!local->deferred || !pkg_watched(pkg, package) || local->broken ||
	    (local->ended && may_be_elsewhere(pkg, package)))
		return;
	local->deferred = false;
	for (enum pkg_need need = 0; need < PKG_NEEDS; need++)
		if (local->unmet >> need & 1)
			pkg_need_set(pkg, package, need, false);
	if (!local->failure)
		local->services_due |= local->ended;
	local->ended = 0;
}

bool pkg_maintenance_vacate(struct pkg *pkg, u16 n, u16 node)
{
	struct pkg_record next = pkg->slot[n].record;
	u16 package = pkg->slot[n].index;

	if (!pkg->settings[package].probed || !next.unguarded || next.unguarded == node)
		return !pkg_answers_awaited(pkg, package);
	next.unguarded = 0;
	pkg_propose(pkg, n, &next);
	return false;
}

struct pkg_obstacle pkg_maintenance_set(struct pkg *pkg, u16 package, struct pkg_record *next,
					bool on)
{
	const u32 *weight = pkg->settings[package].weight;
	u16 node = next->owner;

	if (node && next->maintenance && !on) {
		if (next->omit)
			return (struct pkg_obstacle){ PKG_E_PARTIAL, node, PKG_NOBODY };
		pkg_load_count(pkg);
		for (u8 c = 0; c < pkg->capacity_count; c++)
			if (weight[c] && pkg_load_over(pkg, node, c,
						       pkg_capacity_used(pkg, node, c) + weight[c]))
				return (struct pkg_obstacle){ PKG_E_CAPACITY, node, c };
	}
	next->maintenance = on;
	if (!on)
		next->unguarded = 0;
	if (on)
		pkg_move_cancel(next);
	return (struct pkg_obstacle){ PKG_DONE, node, PKG_NOBODY };
}
