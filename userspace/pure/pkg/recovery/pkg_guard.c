// SPDX-License-Identifier: GPL-2.0-or-later
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/place/pkg_place.h>

bool pkg_guard_statuses_are_current(struct pkg *pkg)
{
	u64 current_ns = pkg->view_ns + PKG_STATUS_WAIT_NS;

	if (pkg->now_ns < current_ns)
		pkg_wake(pkg, current_ns);
	return pkg->now_ns >= current_ns;
}

enum pkg_recovery pkg_guard_record(struct pkg *pkg, u16 n, const struct pkg_record *r)
{
	if (!pkg_recovery_is_automatic(pkg, n))
		return PKG_RECOVERY_MANUAL;
	if (pkg_asker_is_systemd(pkg, r->owner))
		return PKG_RECOVERY_NONE;
	if (r->untried)
		return PKG_RECOVERY_UNTRIED;
	if (!r->target && !pkg_wanted(pkg, pkg_slot_settings(pkg, n), r))
		return PKG_RECOVERY_DISABLED;
	if (r->commanded)
		return PKG_RECOVERY_COMMANDED;
	return pkg->cluster.state == PKG_CLUSTER_OPEN ? PKG_RECOVERY_NONE : PKG_RECOVERY_NO_NODE;
}

/* Return: the slot plus 1 of a package that the owner of @next would run after a boot; or 0. */
static u16 lasting_find(const struct pkg *pkg, u16 n, const struct pkg_record *next)
{
	for (u16 i = 0; i < pkg->slot_count; i++) {
		const struct pkg_record *r = i == n ? next : pkg_slot_latest(&pkg->slot[i]);

		if (r->owner == next->owner && r->sight == PKG_SIGHT_LASTING)
			return (u16)(i + 1);
	}
	return 0;
}

static enum pkg_recovery packages_forbid(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	enum pkg_spare spare;

	next->blocker = lasting_find(pkg, n, next);
	if (next->blocker)
		return PKG_RECOVERY_LASTING;
	if (pkg_tried_has_reset(pkg, n))
		return PKG_RECOVERY_HAS_RESET;
	if (pkg_reset_at_limit(pkg, n))
		return PKG_RECOVERY_LIMIT;
	spare = pkg_spare_check(pkg, PKG_SPARE_RECOVERY, n, &next->blocker);
	if (spare == PKG_SPARED)
		return PKG_RECOVERY_NONE;
	if (spare == PKG_SPARE_RETURNED)
		return PKG_RECOVERY_RETURNED;
	return next->blocker ? PKG_RECOVERY_NEEDED : PKG_RECOVERY_NO_NODE;
}

enum pkg_recovery pkg_guard_verdict(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	enum pkg_recovery refusal = pkg_guard_record(pkg, n, next);
	enum pkg_quorum quorum;

	if (!pkg_guard_statuses_are_current(pkg))
		return PKG_GUARD_UNDECIDED;
	next->blocker = 0;
	if (!refusal && pkg->view.count == 1)
		return PKG_RECOVERY_NO_NODE;
	/* A node that shuts down is lost for the packages in any case. */
	if (!refusal && !pkg_asker_is_systemd(pkg, next->owner))
		refusal = packages_forbid(pkg, n, next);
	if (refusal)
		return refusal;
	quorum = pkg_quorum_without(pkg, next->owner);
	if (quorum == PKG_QUORUM_ASKING)
		return PKG_GUARD_UNDECIDED;
	return quorum == PKG_QUORUM_KEPT ? PKG_RECOVERY_NONE : PKG_RECOVERY_QUORUM;
}
