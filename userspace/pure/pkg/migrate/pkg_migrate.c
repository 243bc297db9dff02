// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A migration is the prelude of an ordinary move.  The record stays "running" during the copy,
 * whose outcome only the owner decides.  The halt and the start of the handover then pass the
 * holds on as usual, and that start resumes the guest instead of booting it.
 */
#include "pkg_migrate.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_decide.h>
#include <pkg/decide/pkg_drain.h>
#include <pkg/place/pkg_depend.h>
#include <pkg/place/pkg_place.h>

/* Each step of the progress is a commit. */
#define COPIED_STEP	10

bool pkg_migrate_possible(const struct pkg *pkg, u16 n)
{
	const struct pkg_slot *slot = &pkg->slot[n];
	const struct pkg_record *r = pkg_slot_latest(slot);

	return slot->index != PKG_NOBODY && pkg->settings[slot->index].migrates &&
	       r->state == PKG_RUNNING && !slot->gone_ns && !r->instance && !r->maintenance &&
	       !r->detached && !r->failing;
}

void pkg_migrate_begin(struct pkg *pkg, struct pkg_record *next, enum pkg_reason why, u16 node)
{
	next->migration = PKG_MIGRATION_COPY;
	next->migration_why = (u8)why;
	next->attempt = (u16)(next->attempt + 1) ?: 1;
	next->receiver = node;
	next->receiver_incarnation = pkg_node_incarnation(pkg, node);
	next->setback = next->copied = 0;
	next->paused_ms = 0;
}

static bool is_saturated(const struct pkg *pkg, u16 node)
{
	u16 count = 0;

	for (u16 n = 0; n < pkg->slot_count && count < PKG_MIGRATIONS_MAX; n++) {
		const struct pkg_record *r = pkg_slot_latest(&pkg->slot[n]);

		count += pkg_migrates(r) && (r->owner == node || r->receiver == node);
	}
	return count == PKG_MIGRATIONS_MAX;
}

bool pkg_migrate_has_room(const struct pkg *pkg, u16 owner, u16 receiver)
{
	return !is_saturated(pkg, owner) && !is_saturated(pkg, receiver);
}

static bool failed_within(struct pkg *pkg, const struct pkg_slot *slot, u64 time_ns)
{
	u64 until_ns = time_ns + (slot->record.migration == PKG_MIGRATION_FAILED ?
				  slot->setback_ns : pkg->now_ns);

	if (pkg_slot_latest(slot)->migration != PKG_MIGRATION_FAILED || pkg->now_ns >= until_ns)
		return false;
	pkg_wake(pkg, until_ns);
	return true;
}

/* ---- standby and leave ---- */

/* The halt of an instance, such as the mount of the guests' images, would halt those guests. */
static bool may_carry_guests(struct pkg *pkg, u16 n)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);

	if (!settings || !settings->multi || settings->successors == PKG_NOBODY)
		return false;
	for (u16 i = 0; i < pkg->slot_count; i++) {
		const struct pkg_record *r = pkg_slot_latest(&pkg->slot[i]);

		if (r->owner == pkg->slot[n].record.owner &&
		    (pkg_migrate_possible(pkg, i) || r->migration == PKG_MIGRATION_COPY))
			return true;
	}
	return false;
}

/* A node may be unable for a moment.  A preview, which is no node, has no such moments. */
static bool awaits_receiver(struct pkg *pkg, struct pkg_slot *slot)
{
	if (slot->drain_version != pkg->cluster.version) {
		slot->drain_version = pkg->cluster.version;
		slot->drain_until_ns = pkg->now_ns + PKG_DRAIN_WAIT_NS;
	}
	if (!pkg->self || pkg->now_ns >= slot->drain_until_ns)
		return false;
	pkg_wake(pkg, slot->drain_until_ns);
	return true;
}

/* A node that leaves cannot keep the guest, so a halt follows a migration that has failed. */
static bool leave_halts(struct pkg *pkg, u16 n)
{
	const struct pkg_slot *slot = &pkg->slot[n];

	return !pkg_wanted(pkg, pkg_slot_settings(pkg, n), &slot->record) ||
	       (slot->record.migration_why == PKG_WHY_NODE_LEAVE &&
		failed_within(pkg, slot, PKG_DRAIN_WAIT_NS));
}

bool pkg_migrate_or_halt(struct pkg *pkg, u16 n, struct pkg_record *next, enum pkg_reason why)
{
	bool standby = why == PKG_WHY_STANDBY;
	struct pkg_obstacle found;

	if (pkg_migrates(next) || may_carry_guests(pkg, n))
		return false;
	if (pkg_migrate_possible(pkg, n) && (standby || !leave_halts(pkg, n))) {
		if (pkg->cluster_pending || is_saturated(pkg, next->owner))
			return false;
		pkg_load_count(pkg);
		found = pkg_start_choose(pkg, n, next);
		if (found.result == PKG_DONE) {
			if (!is_saturated(pkg, found.node))
				pkg_migrate_begin(pkg, next, why, found.node);
			return pkg_migrates(next);
		}
		if (standby && awaits_receiver(pkg, &pkg->slot[n]))
			return false;
	}
	pkg_record_halt(next, why, PKG_HALT_USER);
	return true;
}

/* ---- the plan ---- */

bool pkg_migrate_planned(struct pkg *pkg, u16 n)
{
	const struct pkg_goal *goal = &pkg->plan.goal[pkg->slot[n].index];
	struct pkg_record next = pkg->slot[n].record;
	u16 node;

	if (!pkg_migrate_possible(pkg, n) || !goal->at ||
	    (goal->why != PKG_WHY_FAILBACK && goal->why != PKG_WHY_PREFERENCE))
		return false;
	node = pkg->view.member[pkg_set_first(goal->at)].id;
	if (pkg_migrates(&next) || !pkg_migrate_has_room(pkg, next.owner, node) ||
	    pkg_start_check(pkg, n, &next, node).result != PKG_DONE)
		return true;
	pkg_migrate_begin(pkg, &next, goal->why, node);
	pkg_propose(pkg, n, &next);
	pkg_load_count(pkg);
	return true;
}

void pkg_migrate_plan(struct pkg *pkg, u16 n)
{
	const struct pkg_slot *slot = &pkg->slot[n];
	const struct pkg_record *r = pkg_slot_latest(slot);
	struct pkg_goal *goal = &pkg->plan.goal[slot->index];
	int owner, receiver;

	/* Packages that need the guest on any node do not halt for its migration. */
	goal->away |= pkg_migrate_possible(pkg, n) || r->migration == PKG_MIGRATION_HANDOVER;
	if (pkg_migrates(r) || failed_within(pkg, slot, PKG_RETRY_MAX_NS))
		goal->unchecked = UINT64_MAX;
	if (!pkg_migrates(r))
		return;
	owner = pkg_node_position(pkg, r->owner);
	receiver = pkg_node_position(pkg, r->receiver);
	if (receiver < 0)
		return;
	if (r->target) {
		goal->restarts |= 1ULL << receiver;
	} else if (r->migration == PKG_MIGRATION_COPY && owner >= 0 && !slot->gone_ns) {
		goal->stuck |= 1ULL << receiver;
		pkg_load_add(pkg, &pkg->plan.load[receiver], slot->index, 1);
	}
}

/* ---- the outcome ---- */

/* A standby ends before its failed migration is committed.  Return: it has ended. */
static bool standby_end(struct pkg *pkg, u16 node)
{
	struct pkg_cluster next = pkg->cluster;

	if (!pkg_in_standby(pkg, node))
		return true;
	pkg_bit_set(next.standby, (u16)(node - 1), false);
	if (!pkg->cluster_pending)
		pkg_drain_propose(pkg, next.standby);
	return false;
}

static void hand_over(struct pkg_record *next, const struct pkg_migration *sent)
{
	enum pkg_reason why = pkg_migrate_status(next).why;
	bool planned = why == PKG_WHY_FAILBACK || why == PKG_WHY_PREFERENCE;

	if (why == PKG_WHY_ADMIN)
		pkg_move_send(next, PKG_MOVE_OUT, next->receiver, PKG_HALT_USER);
	else
		pkg_record_halt(next, why, planned ? PKG_HALT_AUTOMATIC : PKG_HALT_USER);
	/* The standby may have ended during the copy. */
	if (why == PKG_WHY_STANDBY && !next->left)
		next->left = next->owner;
	next->target = next->receiver;
	next->migration = PKG_MIGRATION_HANDOVER;
	next->copied = 100;
	next->paused_ms = sent->paused_ms;
}

bool pkg_migrate_report(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_migration *told = &pkg->slot[n].report.migration;

	if (!pkg_migrates(next) || next->state != PKG_RUNNING || told->attempt != next->attempt)
		return false;
	if (told->stage == PKG_MIGRATION_HANDOVER) {
		hand_over(next, told);
	} else if (told->stage == PKG_MIGRATION_FAILED) {
		if (next->migration_why == PKG_WHY_STANDBY && !standby_end(pkg, next->owner))
			return false;
		next->migration = PKG_MIGRATION_FAILED;
		next->setback = told->setback;
	} else if (told->copied >= next->copied + COPIED_STEP) {
		next->copied = told->copied;
	} else {
		return false;
	}
	return true;
}

void pkg_migrate_advance(const struct pkg_slot *slot, struct pkg_record *next)
{
	bool holds;

	if (next->migration != PKG_MIGRATION_HANDOVER) {
		holds = next->state == PKG_RUNNING;
	} else if (next->state == PKG_RUNNING) {
		holds = slot->report.migration.stage == PKG_MIGRATION_DONE;
		next->migration = PKG_MIGRATION_DONE;
	} else {
		holds = next->state == PKG_STARTING ||
			(slot->record.state != PKG_STARTING && next->target == next->receiver);
	}
	if (!holds)
		next->migration = PKG_MIGRATION_NONE;
}

void pkg_migrate_seen(struct pkg *pkg, u16 n, const struct pkg_record *record)
{
	if (record->migration != PKG_MIGRATION_FAILED ||
	    pkg->slot[n].record.migration == PKG_MIGRATION_FAILED)
		return;
	pkg->slot[n].setback_ns = pkg->now_ns;
	for (u16 i = 0; i < PKG_ADMIN_MAX; i++)
		if (pkg_bit_get(pkg->ask[i].move.slots, n))
			pkg->ask[i].move.stayed = (u16)(n + 1);
}

bool pkg_migrate_ask_failed(const struct pkg *pkg, struct pkg_ask *ask)
{
	const struct pkg_slot *slot = ask->move.stayed ? &pkg->slot[ask->move.stayed - 1] : NULL;

	if (!slot || slot->record.migration != PKG_MIGRATION_FAILED)
		return false;
	ask->about = slot->index;
	ask->node = slot->record.receiver;
	ask->other = slot->record.owner;
	pkg_ask_over(ask, PKG_E_NOT_MIGRATED);
	return true;
}

struct pkg_migration pkg_migrate_status(const struct pkg_record *r)
{
	if (!r->migration || r->migration >= PKG_MIGRATION_STAGES)
		return (struct pkg_migration){ 0 };
	return (struct pkg_migration){
		.stage = r->migration, .copied = r->copied, .attempt = r->attempt,
		.setback = r->setback < PKG_SETBACKS ? r->setback : PKG_SETBACK_AGENT,
		.why = r->migration_why < PKG_WHY_COUNT ? r->migration_why : PKG_WHY_ADMIN,
		.receiver = r->receiver, .paused_ms = r->paused_ms,
	};
}
