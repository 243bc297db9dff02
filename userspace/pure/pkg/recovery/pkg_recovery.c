// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Each step is a committed record, so any coordinator takes the next one.
 *
 *	halt fails ---> REPEAT ---> EVACUATE ---> RESET ---> owner known to be dead: HALTED
 *	    |            ^  |          |            |
 *	    | command,   |  +----------+------------+
 *	    | or manual  |             | a guard forbids the reset
 *	    v            |             v
 *	HALT_FAILED      +------- HALT_FAILED, until the guard passes or a pause is over
 *
 * No step releases the package.  Only a halt that succeeds does, or the end of the takeover wait.
 */
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_decide.h>
#include <pkg/place/pkg_place.h>

/* In place of a verdict: the members' answers are still to come. */
#define UNDECIDED	PKG_RECOVERIES

bool pkg_recovery_is_automatic(const struct pkg *pkg, u16 n)
{
	const struct pkg_slot *slot = &pkg->slot[n];

	return slot->index != PKG_NOBODY && pkg->settings[slot->index].recovers &&
	       !slot->record.maintenance;
}

static bool is_refusal(u8 recovery)
{
	return recovery > PKG_RECOVERY_RESET;
}

static bool shuts_down(const struct pkg *pkg, u16 node)
{
	const struct pkg_node_status *status = &pkg->node[node];

	return status->incarnation == pkg_node_incarnation(pkg, node) && status->leaving &&
	       !status->attended;
}

/* After a change of the view, the coordinator has the members' statuses only a moment later. */
static bool statuses_are_current(struct pkg *pkg)
{
	u64 current_ns = pkg->view_ns + PKG_STATUS_WAIT_NS;

	if (pkg->now_ns < current_ns)
		pkg_wake(pkg, current_ns);
	return pkg->now_ns >= current_ns;
}

/* ---- does a command wait? ---- */

/* The record of the package for whose sake @r is halted, through all dependencies. */
static const struct pkg_record *origin_of(const struct pkg *pkg, const struct pkg_record *r)
{
	const u16 node = r->owner;

	for (u16 hops = 0; hops < pkg->slot_count; hops++) {
		if (r->why != PKG_WHY_DEPENDENCY || !r->fact.by || r->restart ||
		    pkg->slot[r->fact.by - 1].index == PKG_NOBODY)
			break;
		r = pkg_record_on(pkg, &pkg->settings[pkg->slot[r->fact.by - 1].index], node);
	}
	return r;
}

static bool command_waits(const struct pkg *pkg, const struct pkg_record *record)
{
	const struct pkg_record *r = origin_of(pkg, record);

	if (r->why == PKG_WHY_RECONFIGURED)
		return true;
	if (r->why == PKG_WHY_NODE_LEAVE)
		return pkg->node[r->owner].attended;
	if (r->why != PKG_WHY_ADMIN && r->why != PKG_WHY_STANDBY &&
	    r->why != PKG_WHY_CLUSTER_HALT && !r->move && !r->restart)
		return false;
	for (u16 i = 0; i < pkg->view.count; i++)
		if (pkg->node[pkg->view.member[i].id].attended)
			return true;
	return false;
}

bool pkg_recovery_awaited(const struct pkg *pkg, bool shutdown)
{
	for (u16 n = 0; n < pkg->slot_count; n++)
		if (pkg_owned_here(pkg, &pkg->slot[n]) && pkg_recovery_is_automatic(pkg, n) &&
		    (shutdown || pkg->slot[n].record.state == PKG_HALTING))
			return true;
	return false;
}

/* ---- the guards of a reset ---- */

enum pkg_quorum pkg_recovery_quorum(struct pkg *pkg, u16 node)
{
	for (u16 n = 0; pkg->view.count == 1 && shuts_down(pkg, node) && n < pkg->slot_count; n++)
		if (pkg_recovery_is_automatic(pkg, n) && pkg->slot[n].record.owner == node)
			return PKG_QUORUM_KEPT;
	return pkg_quorum_without(pkg, node);
}

/* The guards that an administrator sets.  They also end a recovery that is under way. */
static enum pkg_recovery switches_forbid(struct pkg *pkg, u16 n, const struct pkg_record *r)
{
	if (!pkg_recovery_is_automatic(pkg, n))
		return PKG_RECOVERY_MANUAL;
	if (shuts_down(pkg, r->owner))
		return PKG_RECOVERY_NONE;
	if (!r->target && !pkg_wanted(pkg, pkg_slot_settings(pkg, n), r))
		return PKG_RECOVERY_DISABLED;
	return pkg->cluster.state == PKG_CLUSTER_OPEN ? PKG_RECOVERY_NONE : PKG_RECOVERY_NO_NODE;
}

static enum pkg_recovery packages_forbid(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	enum pkg_spare spare;

	for (u16 i = 0; i < pkg->slot_count; i++) {
		const struct pkg_record *r = i == n ? next : pkg_slot_latest(&pkg->slot[i]);

		if (r->owner == next->owner && r->sight == PKG_SIGHT_LASTING) {
			next->blocker = (u16)(i + 1);
			return PKG_RECOVERY_LASTING;
		}
	}
	if (pkg_reset_at_limit(pkg, n))
		return PKG_RECOVERY_LIMIT;
	spare = pkg_spare_check(pkg, PKG_SPARE_RECOVERY, n, &next->blocker);
	if (spare == PKG_SPARED)
		return PKG_RECOVERY_NONE;
	return next->blocker ? PKG_RECOVERY_NEEDED : PKG_RECOVERY_NO_NODE;
}

/* Return: a refusal, UNDECIDED, or PKG_RECOVERY_NONE if the owner may be reset. */
static enum pkg_recovery verdict(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	enum pkg_recovery refusal = switches_forbid(pkg, n, next);
	enum pkg_quorum quorum;

	if (!statuses_are_current(pkg))
		return UNDECIDED;
	next->blocker = 0;
	/* A node that shuts down is lost for the packages in any case. */
	if (!refusal && !shuts_down(pkg, next->owner))
		refusal = packages_forbid(pkg, n, next);
	if (refusal)
		return refusal;
	quorum = pkg_recovery_quorum(pkg, next->owner);
	if (quorum == PKG_QUORUM_ASKING)
		return UNDECIDED;
	return quorum == PKG_QUORUM_KEPT ? PKG_RECOVERY_NONE : PKG_RECOVERY_QUORUM;
}

/* ---- the steps ---- */

static void failure_take(const struct pkg_report *report, struct pkg_record *next)
{
	if (report->kind == PKG_REPORT_START_FAILED)
		next->why = PKG_WHY_RUN_UNDO;
	else if (report->outcome == PKG_TIMEOUT)
		next->why = PKG_WHY_HALT_TIMEOUT;
	else
		next->why = PKG_WHY_HALT_SCRIPT;
	pkg_record_step(next, report);
	next->sight = report->sight;
}

static void repeat(struct pkg_record *next)
{
	pkg_record_halt(next, next->why,
			next->state == PKG_STARTING ? PKG_HALT_FAILURE : next->halt_reason);
	next->recovery = PKG_RECOVERY_REPEAT;
	next->repeats++;
}

static void grant(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	next->recovery = PKG_RECOVERY_RESET;
	pkg_reset_grant(next);
	next->fact.by = (u16)(n + 1);
	pkg_reset_count(pkg, n, next);
}

/* AUTO_RUN stays, so the package starts elsewhere after a halt that succeeds, or a reboot. */
static void refuse(struct pkg_record *next, enum pkg_recovery refusal)
{
	if (next->recovery == PKG_RECOVERY_RESET) {
		next->reset = PKG_RESET_NONE;
		next->reset_incarnation = 0;
		next->resets -= next->resets > 0;
		next->fact.node = next->fact.by = 0;
	}
	next->state = PKG_HALT_FAILED;
	next->recovery = (u8)refusal;
	next->owed |= next->target != 0;
	next->target = 0;
}

bool pkg_recovery_may_begin(struct pkg *pkg, u16 n)
{
	return !pkg->slot[n].record.recovery &&
	       (!pkg_recovery_is_automatic(pkg, n) || statuses_are_current(pkg));
}

void pkg_recovery_begin(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_report *report = &pkg->slot[n].report;

	if (pkg_recovery_is_automatic(pkg, n) && !command_waits(pkg, next) && !report->commanded) {
		next->undoes = next->state == PKG_STARTING;
		if (next->undoes) {
			failure_take(report, next);
			pkg_bit_set(next->disabled, (u16)(next->owner - 1), true);
		}
		next->sight = report->sight;
		repeat(next);
		return;
	}
	/* A reset without an evacuation would have let this package fail over. */
	if (next->state == PKG_HALTING && next->evacuated)
		refuse(next, PKG_RECOVERY_MANUAL);
	else
		pkg_record_stuck(next, next->why);
	failure_take(report, next);
}

static bool after_repeat(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_report *report = &pkg->slot[n].report;
	enum pkg_recovery refusal;

	if (report->kind != PKG_REPORT_HALT_FAILED || report->run != next->run ||
	    report->repeats != next->repeats)
		return false;
	/* The stop may have failed only because of the processes that were killed after it. */
	if (next->sight == PKG_SIGHT_REMAINS && report->sight == PKG_SIGHT_NOTHING &&
	    report->outcome != PKG_TIMEOUT) {
		next->sight = report->sight;
		repeat(next);
		return true;
	}
	failure_take(report, next);
	refusal = verdict(pkg, n, next);
	if (refusal == UNDECIDED)
		return false;
	if (refusal)
		refuse(next, refusal);
	else if (pkg_evacuate_begin(pkg, n))
		next->recovery = PKG_RECOVERY_EVACUATE;
	else
		grant(pkg, n, next);
	return true;
}

static bool after_evacuation(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	enum pkg_recovery refusal;

	if (!switches_forbid(pkg, n, next) && pkg_evacuate_busy(pkg, next->owner) &&
	    !pkg_retry_lasted(pkg, n, PKG_EVACUATE_NS))
		return false;
	refusal = verdict(pkg, n, next);
	if (refusal == UNDECIDED)
		return false;
	if (refusal)
		refuse(next, refusal);
	else
		grant(pkg, n, next);
	return true;
}

/* The owner checks the quorum once more.  If the owner stays, it has to take packages again. */
static bool after_grant(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	if (!pkg_retry_lasted(pkg, n, 2 * (PKG_SYNC_NS + pkg->takeover_wait_ns)))
		return false;
	refuse(next, PKG_RECOVERY_QUORUM);
	return true;
}

static bool after_refusal(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	struct pkg_slot *slot = &pkg->slot[n];
	enum pkg_recovery refusal;

	if (pkg_retry_decide(pkg, n, next)) {
		repeat(next);
		return true;
	}
	if (!pkg_retry_lasted(pkg, n, PKG_RECONSIDER_NS))
		return false;
	if (pkg->now_ns < slot->refused_ns + PKG_RECONSIDER_NS) {
		pkg_wake(pkg, slot->refused_ns + PKG_RECONSIDER_NS);
		return false;
	}
	refusal = verdict(pkg, n, next);
	if (refusal == UNDECIDED)
		return false;
	slot->refused_ns = pkg->now_ns;
	if (refusal)
		refuse(next, refusal);
	else
		repeat(next);
	return next->recovery != slot->record.recovery || next->blocker != slot->record.blocker;
}

static bool step(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	/* Fail-fast, or storage that hangs, has caused a reset of its own. */
	if (pkg_reset_granted(next) && next->recovery != PKG_RECOVERY_RESET)
		return false;
	switch (next->recovery) {
	case PKG_RECOVERY_NONE:
		return next->state == PKG_HALT_FAILED && shuts_down(pkg, next->owner) &&
		       pkg_recovery_is_automatic(pkg, n) && after_refusal(pkg, n, next);
	case PKG_RECOVERY_REPEAT:
		return after_repeat(pkg, n, next);
	case PKG_RECOVERY_EVACUATE:
		return after_evacuation(pkg, n, next);
	case PKG_RECOVERY_RESET:
		return after_grant(pkg, n, next);
	default:
		return after_refusal(pkg, n, next);
	}
}

bool pkg_recovery_decide(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	struct pkg_record draft = *next;

	if (!step(pkg, n, &draft))
		return false;
	*next = draft;
	pkg->slot[n].report.kind = PKG_REPORT_NONE;
	return true;
}

void pkg_recovery_gone(struct pkg_record *next)
{
	/* The node will run a part of the package again when it boots. */
	if (next->sight == PKG_SIGHT_LASTING) {
		next->auto_run = next->owed = false;
		pkg_move_cancel(next);
	}
}

void pkg_recovery_advance(const struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_slot *slot = &pkg->slot[n];

	if (next->state != (is_refusal(next->recovery) ? PKG_HALT_FAILED : PKG_HALTING))
		next->recovery = PKG_RECOVERY_NONE;
	if (!is_refusal(next->recovery))
		next->blocker = 0;
	if (next->state != PKG_HALTING && next->state != PKG_HALT_FAILED)
		next->sight = next->repeats = 0;
	next->undoes &= next->recovery != PKG_RECOVERY_NONE;
	next->evacuated &= next->owed && next->state != PKG_RUNNING;
	if (slot->record.state == PKG_RUNNING && pkg->now_ns >= slot->since_ns + PKG_STEADY_NS)
		next->retries = 0;
}

void pkg_recovery_status(const struct pkg *pkg, u16 n, struct pkg_status *status)
{
	const struct pkg_record *r = &pkg->slot[n].record;

	if (r->recovery < PKG_RECOVERIES)
		status->recovery = (enum pkg_recovery)r->recovery;
	if (r->sight < PKG_SIGHTS)
		status->sight = (enum pkg_sight)r->sight;
	if (r->blocker && r->blocker <= PKG_SLOTS && pkg->slot[r->blocker - 1].index != PKG_NOBODY)
		status->blocker = (u16)(pkg->slot[r->blocker - 1].index + 1);
	status->retries = r->retries;
	status->retry_s = (u16)(pkg_retry_pause_ns(pkg, n) / CORE_NS_PER_S);
}
