// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Coordinator half: a start fails after the cluster has halted a healthy package, for a failback
 * or a preference. The target is then disabled, and AUTO_RUN stays. So the plan takes the package
 * back, and does not try that node again. A record keeps the reason of its halt during the next
 * start, which is how any coordinator knows such a start. A package that has stayed down since its
 * halt keeps the reason too, but its next start is an ordinary one.
 */
#include "pkg_failback.h"
#include "pkg_decide.h"
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/place/pkg_place.h>

static bool leads(const struct pkg_record *r)
{
	return r->why == PKG_WHY_FAILBACK || r->why == PKG_WHY_PREFERENCE;
}

static bool follows(const struct pkg_record *r)
{
	return (r->why == PKG_WHY_DRAGGED || r->why == PKG_WHY_DEPENDENCY) && r->fact.by;
}

bool pkg_failback_possible(const struct pkg_record *r)
{
	return !r->stayed_down && (leads(r) || follows(r));
}

/* The slot of the package whose voluntary move has halted slot @n; or PKG_NOBODY. */
static u16 leader_of(const struct pkg *pkg, u16 n)
{
	for (u16 hops = 0; hops < pkg->slot_count; hops++) {
		const struct pkg_record *r = &pkg->slot[n].record;

		if (!pkg_failback_possible(r))
			break;
		if (leads(r))
			return n;
		n = (u16)(r->fact.by - 1);
	}
	return PKG_NOBODY;
}

/* It is leaving, or has lost a subnet: the plan avoids the node for as long as that lasts. */
static bool refusal_is_explained(struct pkg *pkg, u16 n)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);
	const struct pkg_record *r = &pkg->slot[n].record;

	return !settings || settings->replicas ||
	       pkg_place_able(pkg, PKG_NOBODY, settings, r, r->owner) != PKG_DONE;
}

bool pkg_failback_failed(struct pkg *pkg, u16 n)
{
	const struct pkg_slot *slot = &pkg->slot[n];

	return slot->report.clean && !slot->record.move && leader_of(pkg, n) != PKG_NOBODY &&
	       (slot->report.outcome != PKG_UNABLE || !refusal_is_explained(pkg, n));
}

static bool has_node(struct pkg *pkg, u16 n, const struct pkg_record *record)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);

	for (u16 i = 0; settings && i < settings->node_count; i++)
		if (pkg_place_able(pkg, n, settings, record, settings->node[i]) == PKG_DONE &&
		    !pkg_place_off_site(pkg, settings, record, settings->node[i]))
			return true;
	return false;
}

bool pkg_failback_recall(struct pkg *pkg, u16 n)
{
	u16 leader = leader_of(pkg, n);
	struct pkg_record next;

	if (leader == n || !pkg_failback_failed(pkg, n))
		return true;
	next = *pkg_slot_latest(&pkg->slot[leader]);
	if (next.state != PKG_RUNNING || next.owner != pkg->slot[n].record.owner ||
	    !next.auto_run || next.maintenance || next.detached)
		return true;
	if (!pkg_may_propose(pkg, leader) || pkg->open + 2 > PKG_PROPOSALS_MAX)
		return false;
	pkg_bit_set(next.disabled, (u16)(next.owner - 1), true);
	/* A package that runs is not halted if it has nowhere to go. */
	if (!has_node(pkg, leader, &next))
		return true;
	pkg_record_halt(&next, PKG_WHY_DRAGGED, PKG_HALT_AUTOMATIC);
	next.fact.by = (u16)(n + 1);
	pkg_bar_decide(pkg, leader, &next);
	pkg_propose(pkg, leader, &next);
	return true;
}
