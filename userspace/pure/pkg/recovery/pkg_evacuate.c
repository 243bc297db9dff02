// SPDX-License-Identifier: GPL-2.0-or-later
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_decide.h>
#include <pkg/place/pkg_depend.h>
#include <pkg/place/pkg_place.h>

static bool is_up(const struct pkg_record *r)
{
	return r->state == PKG_STARTING || r->state == PKG_RUNNING;
}

/* A system package stays until the reset, as it does in a standby. */
static bool is_movable(const struct pkg *pkg, const struct pkg_slot *slot)
{
	return slot->index != PKG_NOBODY && !pkg->settings[slot->index].system;
}

void pkg_evacuate_survey(struct pkg *pkg)
{
	u16 by[CORE_NODE_ID_MAX + 1] = { 0 };

	for (u16 n = 0; n < pkg->slot_count; n++) {
		const struct pkg_record *r = pkg_slot_latest(&pkg->slot[n]);

		if ((r->recovery == PKG_RECOVERY_EVACUATE || r->recovery == PKG_RECOVERY_RESET) &&
		    !pkg->slot[n].gone_ns)
			by[r->owner] = (u16)(n + 1);
	}
	pkg->plan.valid &= !memcmp(pkg->evacuation.by, by, sizeof(by));
	memcpy(pkg->evacuation.by, by, sizeof(by));
}

/* A member with another incarnation has lost its packages, and has not said that it takes any. */
static void plan_without(struct pkg *pkg, u16 node)
{
	struct core_member *member = &pkg->view.member[pkg_node_position(pkg, node)];

	member->incarnation++;
	pkg->trial.node = node;
	pkg_plan_make(pkg);
	pkg->trial.node = 0;
	member->incarnation--;
}

/* Does the package run on @node, or would it start there if the node were not emptied? */
static bool relies_on(struct pkg *pkg, u16 n, u16 node)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);
	const struct pkg_record *r = pkg_slot_latest(&pkg->slot[n]);

	if (!settings || r->recovery || r->state == PKG_HALT_FAILED)
		return false;
	if (is_up(r))
		return r->owner == node;
	return !settings->multi && pkg_wanted(pkg, settings, r) &&
	       pkg_start_check(pkg, n, r, node).result == PKG_DONE;
}

static bool has_place(const struct pkg *pkg, u16 n)
{
	const struct pkg_goal *goal = &pkg->plan.goal[pkg->slot[n].index];

	return goal->at & ~goal->unready && !pkg->slot[n].record.detached;
}

enum pkg_recovery pkg_evacuate_check(struct pkg *pkg, u16 n, u16 *blocker)
{
	const u16 node = pkg->slot[n].record.owner, by = pkg->evacuation.by[node];
	enum pkg_recovery refusal;

	plan_without(pkg, node);
	refusal = has_place(pkg, n) ? PKG_RECOVERY_NONE : PKG_RECOVERY_NO_NODE;
	pkg->evacuation.by[node] = 0;
	for (u16 i = 0; i < pkg->slot_count && !refusal; i++) {
		if (i == n || !relies_on(pkg, i, node) || has_place(pkg, i))
			continue;
		refusal = PKG_RECOVERY_NEEDED;
		*blocker = (u16)(i + 1);
	}
	pkg->evacuation.by[node] = by;
	/* Requests read the coordinator's last plan. */
	pkg_plan_make(pkg);
	pkg->plan.valid = false;
	return refusal;
}

bool pkg_evacuate_begin(struct pkg *pkg, u16 n)
{
	u16 node = pkg->slot[n].record.owner;

	pkg->evacuation.by[node] = (u16)(n + 1);
	return pkg_evacuate_busy(pkg, node);
}

/* The start elsewhere is awaited, too: if it fails, the package may need this node again. */
bool pkg_evacuate_busy(const struct pkg *pkg, u16 node)
{
	for (u16 n = 0; n < pkg->slot_count; n++) {
		const struct pkg_slot *slot = &pkg->slot[n];
		const struct pkg_record *r = &slot->record;

		if (!is_movable(pkg, slot) || pkg->evacuation.by[node] == n + 1)
			continue;
		if (r->owner == node ?
		    r->state != PKG_HALT_FAILED && r->recovery <= PKG_RECOVERY_REPEAT :
		    r->evacuated && (slot->pending || r->state == PKG_STARTING))
			return true;
	}
	return false;
}

bool pkg_evacuate_decide(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	u16 by = pkg->evacuation.by[next->owner];

	if (!by || pkg->slot[by - 1].pending || next->maintenance ||
	    !is_movable(pkg, &pkg->slot[n]))
		return false;
	pkg_record_halt(next, PKG_WHY_EVACUATION, PKG_HALT_AUTOMATIC);
	next->fact.by = by;
	next->owed = next->evacuated = true;
	return true;
}
