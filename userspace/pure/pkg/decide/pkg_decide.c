// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Coordinator half: from the committed record of a package, the newest report of
 * its owner and the view follows its next record, or none.
 *
 *	HALTED ---> STARTING ---> RUNNING
 *	  ^  ^         |  \          |
 *	  |  |failed   |   \failed   | failed, halt, leave
 *	  |  +---------+    v        v
 *	  +------------- HALTING <---+
 *	  |                 | could not
 *	  | --abandon       v
 *	  +----------- HALT_FAILED
 *
 *	owner gone from the view and known to be dead: any ---> HALTED
 *
 * pkg_recovery.c decides what follows a halt that has failed.
 * Starts, and halts for the sake of other packages, follow from the plan (pkg_drive.c).
 */
#include "pkg_decide.h"
#include "pkg_drain.h"
#include "pkg_drive.h"
#include "pkg_failback.h"
#include "pkg_heir.h"
#include "pkg_multi.h"
#include "pkg_recall.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/migrate/pkg_migrate.h>
#include <pkg/pkg_cause.h>
#include <pkg/pkg_detach.h>
#include <pkg/pkg_ready.h>
#include <pkg/place/pkg_depend.h>

/* A start of the former coordinator that is still to be committed may rule out another. */
bool pkg_may_decide(const struct pkg *pkg)
{
	return pkg_is_coordinator(pkg) && pkg->told >= pkg->view.state;
}

bool pkg_told(struct pkg *pkg, u64 sequence)
{
	bool before = pkg_may_decide(pkg);

	pkg->told = sequence;
	return !before && pkg_may_decide(pkg);
}

/* Is there room for a proposal about this slot? */
bool pkg_may_propose(const struct pkg *pkg, u16 n)
{
	return !pkg->slot[n].pending && !pkg->slot[n].record.detached &&
	       pkg->open < PKG_PROPOSALS_MAX;
}

/* The plan assumes that starts and halts succeed, and that lost nodes release packages. */
static bool plan_expects(const struct pkg_slot *slot, const struct pkg_record *next)
{
	const struct pkg_record *r = &slot->record;

	if (!slot->known)
		return true;
	if (r->auto_run != next->auto_run || r->target != next->target ||
	    r->migration != next->migration || r->recovery != next->recovery ||
	    (r->owed && !next->owner && !next->owed) ||
	    memcmp(r->disabled, next->disabled, sizeof(r->disabled)))
		return false;
	if (next->state == PKG_RUNNING)
		return r->state == PKG_STARTING;
	return next->state == PKG_HALTED && (r->state == PKG_HALTING || slot->gone_ns);
}

void pkg_propose(struct pkg *pkg, u16 n, const struct pkg_record *next)
{
	struct pkg_slot *slot = &pkg->slot[n];

	core_assert(pkg_is_coordinator(pkg));
	core_assert(!slot->pending);
	slot->proposed = *next;
	slot->proposed.writes = next->writes ?: PKG_WRITES_UNREPORTED;
	pkg_recovery_advance(pkg, n, &slot->proposed);
	pkg_move_advance(&slot->record, &slot->proposed);
	pkg_migrate_advance(slot, &slot->proposed);
	pkg_bar_advance(&slot->record, &slot->proposed);
	pkg_drain_advance(pkg, n, &slot->proposed);
	pkg->plan.valid &= plan_expects(slot, &slot->proposed) &&
			   next->detached == slot->record.detached;
	pkg->plan.stale = true;
	pkg->stirred_ns = pkg->now_ns;
	slot->round = pkg->round;
	if (next->state != PKG_RUNNING || next->detached || next->maintenance || pkg_migrates(next))
		slot->bound_for = 0;
	slot->proposed.version = slot->known ? slot->record.version + 1 : 1;
	slot->proposed_delete = false;
	slot->pending = true;
	pkg->open++;
	slot->again_ns = pkg->now_ns + PKG_PROPOSE_NS;
	slot->todo |= PKG_TODO_PROPOSE;
	pkg_wake(pkg, slot->again_ns);
}

void pkg_cluster_propose(struct pkg *pkg, enum pkg_cluster_state state, u16 owner,
			 u64 incarnation)
{
	core_assert(pkg_is_coordinator(pkg));
	core_assert(!pkg->cluster_pending);
	pkg->cluster_proposed = pkg->cluster;
	pkg->cluster_proposed.state = state;
	pkg->cluster_proposed.version = pkg->cluster.version + 1;
	pkg->cluster_proposed.owner = owner;
	pkg->cluster_proposed.incarnation = incarnation;
	pkg->cluster_pending = true;
	pkg->cluster_propose = true;
	pkg->cluster_again_ns = pkg->now_ns + PKG_PROPOSE_NS;
	pkg_wake(pkg, pkg->cluster_again_ns);
}

void pkg_record_start(struct pkg *pkg, struct pkg_record *next, u16 node)
{
	u16 index = pkg_settings_find(pkg, next->name);

	core_assert(pkg_node_member(pkg, node) && index != PKG_NOBODY);
	next->writes = pkg->settings[index].writes;
	next->definition = 0;
	pkg_tried_define(&pkg->settings[index], next, pkg->settings[index].rules.definition);
	next->state = PKG_STARTING;
	next->owner = node;
	if (node != next->receiver)
		next->migration = PKG_MIGRATION_NONE;
	if (node != next->target)
		pkg_move_cancel(next);
	if (next->move != PKG_MOVE_OUT)
		next->home = node;
	next->incarnation = pkg_node_incarnation(pkg, node);
	next->target = 0;
	next->run++;
	next->omit = 0;
	next->unguarded = 0;
	next->was_detached = false;
	next->failing = 0;
	memset(next->restarts, 0, sizeof(next->restarts));
}

/* Facts speak of one reason. */
static void why_set(struct pkg_record *next, enum pkg_reason why)
{
	if (next->why != why)
		memset(&next->fact, 0, sizeof(next->fact));
	next->why = why;
}

void pkg_record_halt(struct pkg_record *next, enum pkg_reason why, enum pkg_halt_reason reason)
{
	core_assert(next->owner);
	if (next->state != PKG_HALTING)
		next->stall = PKG_STALL_NONE;
	next->state = PKG_HALTING;
	why_set(next, why);
	next->halt_reason = reason;
	next->stayed_down = false;
}

void pkg_record_release(struct pkg_record *next, enum pkg_reason why)
{
	next->state = PKG_HALTED;
	why_set(next, why);
	next->home = next->owner;
	next->unguarded = pkg_unguarded_node(next);
	next->owner = 0;
	next->incarnation = 0;
}

void pkg_record_hold(const struct pkg_settings *settings, struct pkg_record *next)
{
	if (!next->auto_run && !next->held && !settings->auto_run)
		next->held = PKG_HELD_BY_FILE;
	next->held |= PKG_HELD_HALTED;
	next->auto_run = false;
}

void pkg_record_unhold(struct pkg_record *next)
{
	next->auto_run |= next->held == PKG_HELD_HALTED;
	next->held &= PKG_HELD_DISABLED;
}

/* Pieces of it may be left on its node. */
void pkg_record_stuck(struct pkg_record *next, enum pkg_reason why)
{
	next->state = PKG_HALT_FAILED;
	why_set(next, why);
	next->auto_run = false;
	next->target = 0;
}

void pkg_record_step(struct pkg_record *next, const struct pkg_report *report)
{
	next->fact = report->fact.service ? (struct pkg_fact){ 0 } : report->fact;
}

/* Only now has cmrunpkg undone cmhaltpkg: after a start that fails, the package stays halted. */
static void start_succeeded(struct pkg_record *next)
{
	next->state = PKG_RUNNING;
	next->failed_on &= ~pkg_ready_bit(next->owner);
	pkg_record_unhold(next);
}

/* The rows "run script ..." of the result table. */
static void start_failed(struct pkg *pkg, struct pkg_slot *slot, struct pkg_record *next)
{
	u16 n = (u16)(slot - pkg->slot);
	bool failback = pkg_failback_failed(pkg, n);
	bool goes_back = next->move == PKG_MOVE_OUT || failback;
	u16 node = next->owner;

	next->target = 0;
	next->stall = PKG_STALL_NONE;
	if (slot->report.outcome != PKG_UNABLE)
		next->failed_on |= pkg_ready_bit(node);
	if (!slot->report.clean) {
		pkg_recovery_begin(pkg, n, next);
		return;
	}
	if (failback)
		pkg_bit_set(next->disabled, (u16)(node - 1), true);
	goes_back = goes_back || pkg_retry_elsewhere(pkg, n, next);
	switch (slot->report.outcome) {
	case PKG_UNABLE:
		pkg_retry_refused(pkg, slot, node);
		pkg_record_release(next, PKG_WHY_REFUSED);
		return;
	case PKG_RESTART:
		pkg_bit_set(next->disabled, (u16)(node - 1), true);
		pkg_record_release(next, PKG_WHY_RUN_RESTART);
		break;
	case PKG_TIMEOUT:
		next->auto_run &= goes_back;
		pkg_record_release(next, PKG_WHY_RUN_TIMEOUT);
		break;
	case PKG_NO_RESTART:
	case PKG_OK:
		next->auto_run &= goes_back;
		pkg_record_release(next, PKG_WHY_RUN_NO_RESTART);
		break;
	}
	pkg_drain_return(pkg, n, next);
	pkg_record_step(next, &slot->report);
}

/* The rows "service failure" and "loss of ..." (what does not reset the node). */
void pkg_record_failed(struct pkg_record *next, const struct pkg_report *report)
{
	enum pkg_reason why = report->why;

	if (why != PKG_WHY_SUBNET && why != PKG_WHY_RESOURCE && why != PKG_WHY_DEPENDENCY &&
	    why != PKG_WHY_NODE_LOST && why != PKG_WHY_DISKS)
		pkg_bit_set(next->disabled, (u16)(next->owner - 1), true);
	pkg_record_halt(next, why, why == PKG_WHY_DEPENDENCY ? PKG_HALT_AUTOMATIC :
			PKG_HALT_FAILURE);
	if (why == PKG_WHY_SERVICE)
		next->fact = report->fact;
}

static bool report_speaks_of(const struct pkg_report *report, const struct pkg_record *record)
{
	return report->kind != PKG_REPORT_NONE && report->run == record->run &&
	       report->incarnation == record->incarnation;
}

static bool counts_take(const struct pkg_report *report, struct pkg_record *next)
{
	if (!memcmp(next->restarts, report->restarts, sizeof(next->restarts)) &&
	    next->failing == report->failing && next->writes == report->writes)
		return false;
	next->writes = report->writes;
	memcpy(next->restarts, report->restarts, sizeof(next->restarts));
	next->failing = report->failing;
	/* The other facts still say why the package runs on this node. */
	if (next->failing && report->fact.service) {
		next->fact.service = report->fact.service;
		next->fact.status = report->fact.status;
		next->fact.ran_ms = report->fact.ran_ms;
	}
	return true;
}

static bool report_apply(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	struct pkg_slot *slot = &pkg->slot[n];
	const struct pkg_report *report = &slot->report;
	bool up = next->state == PKG_STARTING || next->state == PKG_RUNNING;
	bool changed;

	if (!report_speaks_of(report, next))
		return false;
	if (report->stalled)
		return pkg_stall_answer(pkg, n, next);
	changed = pkg_stall_withdraw(next);
	if (up)
		changed |= pkg_tried_define(pkg_slot_settings(pkg, n), next, report->definition);
	if (report->reset)
		return pkg_reset_answer(pkg, n, next) || changed;
	if (up)
		changed |= counts_take(report, next);
	if (report->kind == PKG_REPORT_STARTED && next->state == PKG_STARTING)
		start_succeeded(next);
	else if (report->kind == PKG_REPORT_START_FAILED && next->state == PKG_STARTING &&
		 pkg_drain_recall(pkg, n) &&
		 (report->clean || pkg_recovery_may_begin(pkg, n)) && pkg_failback_recall(pkg, n))
		start_failed(pkg, slot, next);
	else if (report->kind == PKG_REPORT_FAILED && up)
		pkg_record_failed(next, report);
	else if (next->state == PKG_HALTING && report->kind == PKG_REPORT_HALTED)
		pkg_record_release(next, next->why);
	else if (report->kind == PKG_REPORT_HALT_FAILED && next->state == PKG_HALTING &&
		 pkg_recovery_may_begin(pkg, n))
		pkg_recovery_begin(pkg, n, next);
	else
		return pkg_migrate_report(pkg, n, next) || changed;
	next->commanded |= report->kind == PKG_REPORT_FAILED && report->commanded;
	if (report->kind == PKG_REPORT_FAILED && up && report->why == PKG_WHY_STORAGE)
		pkg_storage_failed(pkg, n, next);
	slot->report.kind = PKG_REPORT_NONE;
	return true;
}

/* The owner is a member: what it reports, and what others want of it. */
static bool owner_alive(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_node_status *status = &pkg->node[next->owner];
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);

	if (report_apply(pkg, n, next) || pkg_detach_flip(&pkg->slot[n].report, next))
		return true;
	if (next->state != PKG_STARTING && next->state != PKG_RUNNING)
		return pkg_recovery_decide(pkg, n, next);
	if (pkg->cluster.state == PKG_CLUSTER_HALTING) {
		pkg_move_cancel(next);
		pkg_record_halt(next, PKG_WHY_CLUSTER_HALT, PKG_HALT_USER);
		return true;
	}
	if (pkg_in_standby(pkg, next->owner) && pkg_drain_bars(pkg, settings, next->owner))
		return pkg_migrate_or_halt(pkg, n, next, PKG_WHY_STANDBY);
	if (status->leaving && status->incarnation == next->incarnation)
		return pkg_migrate_or_halt(pkg, n, next, PKG_WHY_NODE_LEAVE);
	if (settings && pkg_multi_stray(settings, next)) {
		pkg_record_halt(next, PKG_WHY_RECONFIGURED, PKG_HALT_AUTOMATIC);
		return true;
	}
	if (pkg_evacuate_decide(pkg, n, next))
		return true;
	return pkg_tried_decide(pkg, n, next);
}

/*
 * The owner is not a member any more.  It may still be alive somewhere until its
 * lease has run out (membership.rst, rule 5): nothing happens before.
 */
static bool owner_gone(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	struct pkg_slot *slot = &pkg->slot[n];
	struct pkg_fact lost = { .node = next->owner };
	u64 safe_ns = slot->gone_ns + pkg->takeover_wait_ns;

	if (pkg->fenced_incarnation[next->owner] == next->incarnation)
		safe_ns = UINT64_MAX;
	core_assert(slot->gone_ns);
	if (pkg->safe_incarnation[next->owner] != next->incarnation && pkg->now_ns < safe_ns) {
		pkg_wake(pkg, safe_ns);
		return false;
	}
	if (pkg_writes_delay_release(pkg, slot, next))
		return false;
	/* A node that had refused the package before this run is asked again at once. */
	slot->avoid_until_ns = 0;
	pkg_reset_gone(pkg, n, next);
	pkg_recovery_gone(next);
	lost.by = pkg_reset_by(pkg, next->incarnation);
	if (pkg_reset_granted(next) ||
	    (next->state == PKG_HALTING && next->why != PKG_WHY_SERVICE && !next->restart)) {
		pkg_record_release(next, next->why);
		return true;
	}
	pkg_record_release(next, PKG_WHY_NODE_LOST);
	next->fact = lost;
	return true;
}

static void propose_again(struct pkg *pkg, struct pkg_slot *slot)
{
	if (pkg->now_ns >= slot->again_ns) {
		slot->todo |= PKG_TODO_PROPOSE;
		slot->again_ns = pkg->now_ns + PKG_PROPOSE_NS;
	}
	pkg_wake(pkg, slot->again_ns);
}

/* Its package, or its node of a multi-node package, has left the configuration. */
static bool obsolete(struct pkg *pkg, u16 n, const struct pkg_record *record)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);

	return !record->owner && (!settings || pkg_multi_stray(settings, record));
}

static void decide(struct pkg *pkg, u16 n)
{
	struct pkg_slot *slot = &pkg->slot[n];
	struct pkg_record next;
	bool changed = false;

	if (slot->pending) {
		propose_again(pkg, slot);
		return;
	}
	if (slot->record.detached)
		pkg_detach_decide(pkg, n);
	if (!slot->known || !pkg_may_propose(pkg, n))
		return;
	next = slot->record;
	if (slot->gone_ns)
		changed = owner_gone(pkg, n, &next);
	else if (next.owner)
		changed = owner_alive(pkg, n, &next);
	else
		changed = pkg_retry_decide(pkg, n, &next);
	changed = pkg_multi_follow(pkg, n, &next) || changed;
	changed = pkg_reset_age(pkg, n, &next) || changed;
	changed = pkg_bar_decide(pkg, n, &next) || changed;
	changed = pkg_attempt_decide(pkg, &next) || changed;
	if (changed) {
		pkg_propose(pkg, n, &next);
	} else if (obsolete(pkg, n, &next)) {
		pkg_propose(pkg, n, &next);
		slot->proposed_delete = true;
	}
}

/* The room for proposals is limited, so failover packages get it in the order of their starts. */
static void decide_in_order(struct pkg *pkg)
{
	for (u16 n = 0; n < pkg->slot_count; n++) {
		const struct pkg_settings *settings = pkg_slot_settings(pkg, n);

		if (!settings || settings->multi || settings->slot != n)
			decide(pkg, n);
	}
	for (u16 i = 0; i < pkg->settings_count; i++) {
		const struct pkg_settings *settings = &pkg->settings[pkg->queue.order[i]];

		if (!settings->multi && settings->slot != PKG_NOBODY)
			decide(pkg, settings->slot);
	}
}

/* The first record of a package that the configuration names, or of its instance on @node. */
static void introduce(struct pkg *pkg, const struct pkg_settings *settings, u16 node)
{
	u16 n = pkg->open < PKG_PROPOSALS_MAX ? pkg_slot_free(pkg) : PKG_NOBODY;
	struct pkg_record next = {
		.state = PKG_HALTED,
		.why = settings->added ? PKG_WHY_ADDED : PKG_WHY_CLUSTER_START,
		.auto_run = node || settings->auto_run,
		.instance = node != 0,
		.home = node,
		.serial = node ? pkg->slot[settings->slot].record.serial : 0,
	};

	if (n == PKG_NOBODY)
		return;
	memcpy(next.name, settings->name, sizeof(next.name));
	pkg_propose(pkg, n, &next);
	pkg_slot_bind(pkg, n);
}

/*
 * No record does not mean that nobody runs it: a cluster formed anew starts with
 * none, and a member of the former one may live until its lease has run out.
 */
static void introduce_all(struct pkg *pkg)
{
	if (pkg->missed)
		return;
	if (pkg->now_ns < pkg->first_start_ns) {
		pkg_wake(pkg, pkg->first_start_ns);
		return;
	}
	if (!pkg_recall_gather(pkg))
		return;
	for (u16 i = 0; i < pkg->settings_count && pkg->open < PKG_PROPOSALS_MAX; i++) {
		const struct pkg_settings *settings = &pkg->settings[pkg->by_turn[i]];

		if (settings->slot == PKG_NOBODY)
			introduce(pkg, settings, 0);
		if (!settings->multi || settings->slot == PKG_NOBODY)
			continue;
		for (u16 k = 0; k < settings->node_count; k++)
			if (settings->instance[settings->node[k]] == PKG_NOBODY)
				introduce(pkg, settings, settings->node[k]);
	}
}

/* cmhaltcl: is everything down? Does the one who asked still wait? */
static void decide_cluster(struct pkg *pkg)
{
	const struct pkg_cluster *cluster = &pkg->cluster;
	bool stuck = false;

	if (pkg->cluster_pending) {
		if (pkg->now_ns >= pkg->cluster_again_ns) {
			pkg->cluster_propose = true;
			pkg->cluster_again_ns = pkg->now_ns + PKG_PROPOSE_NS;
		}
		pkg_wake(pkg, pkg->cluster_again_ns);
		return;
	}
	if (pkg_drain_prune(pkg) || cluster->state != PKG_CLUSTER_HALTING)
		return;
	if (!core_view_holds(&pkg->view, cluster->owner, cluster->incarnation)) {
		pkg_cluster_propose(pkg, PKG_CLUSTER_OPEN, 0, 0);
		return;
	}
	for (u16 i = 0; i < pkg->slot_count; i++) {
		const struct pkg_slot *slot = &pkg->slot[i];

		if (slot->pending)
			return;
		if (!slot->known || slot->record.state == PKG_HALTED || slot->record.detached)
			continue;
		if (slot->record.state != PKG_HALT_FAILED)
			return;
		stuck = true;
	}
	pkg_cluster_propose(pkg, stuck ? PKG_CLUSTER_OPEN : PKG_CLUSTER_HALTED,
			    cluster->owner, cluster->incarnation);
}

void pkg_decide_all(struct pkg *pkg)
{
	bool busy = false, heirs = false;

	pkg->round++;
	pkg->open = 0;
	for (u16 i = 0; i < pkg->slot_count; i++) {
		const struct pkg_slot *slot = &pkg->slot[i];

		pkg->open += slot->pending;
		heirs |= pkg_heir_wanted(slot);
		busy |= slot->record.state == PKG_STARTING || slot->record.state == PKG_HALTING ||
			slot->gone_ns;
	}
	decide_in_order(pkg);
	introduce_all(pkg);
	pkg_load_count(pkg);
	pkg_drive(pkg, !busy && !pkg->open);
	if (heirs)
		pkg_heir_choose(pkg);
	decide_cluster(pkg);
}
