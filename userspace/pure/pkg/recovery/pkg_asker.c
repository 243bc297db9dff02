// SPDX-License-Identifier: GPL-2.0-or-later
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/place/pkg_place.h>

bool pkg_asker_is_systemd(const struct pkg *pkg, u16 node)
{
	const struct pkg_node_status *status = &pkg->node[node];

	return status->incarnation == pkg_node_incarnation(pkg, node) && status->leaving &&
	       !status->attended;
}

static bool is_ordered_halt(const struct pkg *pkg, const struct pkg_record *r)
{
	if (r->state != PKG_HALTING)
		return false;
	if (r->why == PKG_WHY_NODE_LEAVE)
		return pkg->node[r->owner].leaving && pkg->node[r->owner].attended;
	return r->why == PKG_WHY_ADMIN || r->why == PKG_WHY_STANDBY ||
	       r->why == PKG_WHY_CLUSTER_HALT || r->why == PKG_WHY_RECONFIGURED;
}

/* cmhaltnode does not wait for the start elsewhere. After a failed halt the command has ended. */
static bool start_belongs_to_command(struct pkg *pkg, u16 n, const struct pkg_record *next)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);
	const struct pkg_record *before = &pkg->slot[n].record;

	return settings && (next->target || pkg_wanted(pkg, settings, next)) &&
	       next->why != PKG_WHY_NODE_LEAVE && before->state != PKG_HALT_FAILED &&
	       !before->recovery && before->retries == next->retries;
}

void pkg_asker_advance(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	next->commanded |= is_ordered_halt(pkg, next);
	if (next->state == PKG_RUNNING || (pkg->slot[n].gone_ns && !next->move) ||
	    (next->state == PKG_HALTED && !start_belongs_to_command(pkg, n, next)))
		next->commanded = false;
}

bool pkg_asker_starts(const struct pkg *pkg, u16 n)
{
	const struct pkg_slot *slot = &pkg->slot[n];
	const struct pkg_record *r = pkg_slot_latest(slot);

	return r->commanded &&
	       (r->move || slot->pending || pkg->now_ns < slot->since_ns + PKG_DRAIN_WAIT_NS);
}

static bool is_commanded(const struct pkg *pkg, const struct pkg_settings *settings, u16 node)
{
	if (pkg_record_on(pkg, settings, node)->owner)
		return pkg_record_on(pkg, settings, node)->commanded;
	for (u16 i = 0; i < (settings->multi ? settings->node_count : 1); i++)
		if (pkg_record_on(pkg, settings, settings->node[i])->commanded)
			return true;
	return false;
}

/* The packages in between may be halted later in this round, so their records cannot tell yet. */
bool pkg_asker_inherited(const struct pkg *pkg, u16 package, u16 node)
{
	for (u16 hops = 0; hops < pkg->settings_count; hops++) {
		const struct pkg_goal *goal = &pkg->plan.goal[package];

		if (!goal->why || goal->by == package)
			break;
		package = goal->by;
		if (is_commanded(pkg, &pkg->settings[package], node))
			return true;
	}
	return false;
}

bool pkg_asker_is_told(const struct pkg *pkg, u16 n, const struct pkg_record *record)
{
	if (pkg->slot[n].report.commanded || record->why == PKG_WHY_RECONFIGURED)
		return true;
	for (u16 i = 0; record->commanded && i < pkg->view.count; i++)
		if (pkg->node[pkg->view.member[i].id].attended)
			return true;
	return false;
}
