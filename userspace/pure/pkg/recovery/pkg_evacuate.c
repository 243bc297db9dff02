// SPDX-License-Identifier: GPL-2.0-or-later
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_decide.h>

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

void pkg_evacuate_begin(struct pkg *pkg, u16 n)
{
	pkg->evacuation.by[pkg->slot[n].record.owner] = (u16)(n + 1);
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
