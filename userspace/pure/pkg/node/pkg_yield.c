// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A plan needs the status of all members, which normally only the coordinator gets.  So a member
 * that has once been unable to take a package sends its status to all.  The rest count as able.
 */
#include <pkg/pkg_yield.h>

#include "pkg_lack.h"
#include "pkg_node.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_decide.h>
#include <pkg/place/pkg_place.h>

void pkg_yield_share(struct pkg *pkg, const struct pkg_node_status *status)
{
	struct pkg_shared *shared = &pkg->shared;

	if (!shared->status.incarnation && pkg_node_takes_all(status))
		return;
	if (shared->epoch != pkg->view.epoch || memcmp(&shared->status, status, sizeof(*status)))
		shared->due = pkg->view.count;
	else if (!shared->due)
		shared->due = 1;	/* repeated in turn, because messages can be lost */
	shared->changes += !!memcmp(&shared->status, status, sizeof(*status));
	shared->epoch = pkg->view.epoch;
	memcpy(&shared->status, status, sizeof(*status));
}

u16 pkg_yield_next(struct pkg *pkg)
{
	struct pkg_shared *shared = &pkg->shared;

	while (shared->due && pkg->view.count) {
		u16 node;

		shared->due--;
		shared->position = (u16)((shared->position + 1) % pkg->view.count);
		node = pkg->view.member[shared->position].id;
		if (node != pkg->self && node != pkg->view.coordinator)
			return node;
	}
	return 0;
}

static void plan_after_failure(struct pkg *pkg, struct pkg_slot *slot)
{
	struct pkg_record *record = slot->pending ? &slot->proposed : &slot->record;
	const struct pkg_record real = *record;

	pkg_record_failed(record, &(struct pkg_report){ .why = PKG_WHY_SERVICE });
	pkg->shared.planning = !pkg_is_coordinator(pkg);
	pkg_plan_make(pkg);
	pkg->shared.planning = false;
	*record = real;
}

/* Peers leave an unfit node with the package when all is calm, and a reset takes all along. */
static void plan_after_lack(struct pkg *pkg, const struct pkg_settings *settings)
{
	struct core_member *self = &pkg->view.member[pkg_node_position(pkg, pkg->self)];
	struct pkg_node_status *status = &pkg->node[pkg->self];
	const struct pkg_node_status real = *status;
	const u64 incarnation = self->incarnation, stirred_ns = pkg->stirred_ns;

	pkg_bit_set(status->unfit, settings->slot, true);
	pkg->stirred_ns = 0;
	if (settings->local.rules.node_fail_fast) {
		status->incarnation = ++self->incarnation;
		status->leaving = true;
	}
	plan_after_failure(pkg, &pkg->slot[settings->slot]);
	self->incarnation = incarnation;
	pkg->stirred_ns = stirred_ns;
	*status = real;
}

bool pkg_yield_helps(struct pkg *pkg, u16 package, enum pkg_yield why)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	bool helps = true;

	if (settings->multi || settings->slot == PKG_NOBODY || !pkg_node_member(pkg, pkg->self) ||
	    pkg_slot_latest(&pkg->slot[settings->slot])->owner != pkg->self)
		return false;
	pkg_node_status_own(pkg);
	if (why == PKG_YIELD_LACKS)
		plan_after_lack(pkg, settings);
	else
		plan_after_failure(pkg, &pkg->slot[settings->slot]);
	for (u16 i = 0; i < pkg->settings_count && helps; i++) {
		const struct pkg_goal *goal = &pkg->plan.goal[i];

		if (i == package || goal->why == PKG_WHY_DRAGGED ||
		    (why == PKG_YIELD_WORKS && goal->why == PKG_WHY_DEPENDENCY))
			helps = goal->at & ~goal->unready && !goal->unsure;
	}
	/* Requests read the coordinator's last plan. */
	if (pkg_is_coordinator(pkg))
		pkg_plan_make(pkg);
	pkg->plan.valid = false;
	return helps;
}

/* ---- primaries: replicas catch up only while one runs ---- */

bool pkg_yield_may_promote(struct pkg *pkg, u16 package, u16 node)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct pkg_record *replica;
	enum pkg_result result;

	if (!settings->replicas || pkg_primary_score(pkg, settings, node) < 0)
		return false;
	replica = pkg_record_on(pkg, &pkg->settings[settings->replicas - 1], node);
	pkg->shared.planning = true;
	result = pkg_place_able(pkg, PKG_NOBODY, settings, pkg_record_on(pkg, settings, 0), node);
	pkg->shared.planning = false;
	/* A replica that starts is worth a wait, but not a halt. */
	return result == PKG_DONE && (replica->state == PKG_RUNNING ||
				      (replica->state == PKG_STARTING && !settings->local.phase));
}

static bool has_needs(const struct pkg *pkg, const struct pkg_settings *settings, u16 node)
{
	const struct pkg_node_status *status = &pkg->node[node];

	return pkg_node_member(pkg, node) &&
	       (status->incarnation != pkg_node_incarnation(pkg, node) ||
		!pkg_bit_get(status->unfit, settings->slot));
}

/* A resource that no member has asks for no move.  It may mean that this site must not write. */
static bool awaits_target(struct pkg *pkg, u16 package)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	bool better = false, target = false;

	for (u16 i = 0; i < settings->node_count; i++) {
		u16 node = settings->node[i];

		if (node == pkg->self || !has_needs(pkg, settings, node))
			continue;
		better = true;
		target |= pkg_yield_may_promote(pkg, package, node);
	}
	return better && !(target && pkg_yield_helps(pkg, package, PKG_YIELD_FAILS));
}

void pkg_yield_settle(struct pkg *pkg, u16 package)
{
	struct pkg_local *local = &pkg->settings[package].local;

	if (!pkg->settings[package].replicas || !(local->unmet >> PKG_NEED_RESOURCE & 1) ||
	    (local->phase != PKG_UP && local->phase != PKG_BUSY_STARTING) || local->failure ||
	    !pkg_watched(pkg, package))
		return;
	/* A plan costs too much for each event. */
	if ((pkg->tell_status || pkg->now_ns >= pkg->status_ns + PKG_STATUS_NS) &&
	    !awaits_target(pkg, package))
		local->failure = PKG_WHY_RESOURCE;
}
