// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Each step is a committed record, so any coordinator takes the next one.
 *
 *	halt fails ---> REPEAT ---> EVACUATE ---> RESET ---> owner known to be dead: HALTED
 *	    |            ^  |          |            |
 *	    | command,   |  +----------+------------+
 *	    | or manual  |             | a guard forbids the reset (pkg_guard.c)
 *	    v            |             v
 *	HALT_FAILED      +------- HALT_FAILED, until the guard passes or a pause is over
 *
 * The stop is repeated at once, after a pause, and at the end of EVACUATE (enum pkg_recheck).
 * The package is released by a halt that succeeds, or by the end of the takeover wait. The one
 * exception is a definition that has never run, and has been corrected: see after_repeat().
 */
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_decide.h>
#include <pkg/pkg_shutdown.h>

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

bool pkg_recovery_awaited(const struct pkg *pkg, bool shutdown)
{
	if (shutdown && pkg_shutdown_is_last(pkg))
		return true;
	/* The last member is not reset. If only its cmcld is to stop, the leave is refused. */
	for (u16 n = 0; n < pkg->slot_count; n++)
		if (pkg_owned_here(pkg, &pkg->slot[n]) && pkg_recovery_is_automatic(pkg, n) &&
		    ((shutdown && pkg->view.count > 1) || pkg->slot[n].record.state == PKG_HALTING))
			return true;
	return false;
}

/* ---- changes of the record ---- */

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

static void repeat(struct pkg_record *next, enum pkg_recheck recheck)
{
	pkg_record_halt(next, next->why,
			next->state == PKG_STARTING ? PKG_HALT_FAILURE : next->halt_reason);
	next->recovery = recheck == PKG_RECHECK_LAST ? PKG_RECOVERY_EVACUATE : PKG_RECOVERY_REPEAT;
	next->recheck = (u8)recheck;
	next->repeats++;
}

static void grant(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	next->recovery = PKG_RECOVERY_RESET;
	next->has_reset = true;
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
		next->has_reset = false;
		next->fact.node = next->fact.by = 0;
	}
	next->state = PKG_HALT_FAILED;
	next->recovery = (u8)refusal;
	next->owed |= next->target != 0;
	next->target = 0;
}

/* ---- the steps ---- */

bool pkg_recovery_may_begin(struct pkg *pkg, u16 n)
{
	return !pkg->slot[n].record.recovery &&
	       (!pkg_recovery_is_automatic(pkg, n) || pkg_guard_statuses_are_current(pkg));
}

void pkg_recovery_begin(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_report *report = &pkg->slot[n].report;

	/* A coordinator of an earlier release may have written the record of the halt. */
	pkg_asker_advance(pkg, n, next);
	next->commanded |= report->commanded;
	pkg_tried_define(pkg_slot_settings(pkg, n), next, report->definition);
	/* cmrestartpkg -s has broken a service that was running. */
	next->untried &= !(report->commanded && next->why == PKG_WHY_SERVICE);
	/* An untried package keeps its AUTO_RUN, so that a corrected definition is all it needs. */
	if (pkg_recovery_is_automatic(pkg, n) &&
	    (next->untried || !pkg_asker_is_told(pkg, n, next))) {
		next->undoes = next->state == PKG_STARTING;
		if (next->undoes) {
			failure_take(report, next);
			pkg_bit_set(next->disabled, (u16)(next->owner - 1), true);
		}
		next->sight = report->sight;
		repeat(next, PKG_RECHECK_AT_ONCE);
		return;
	}
	/* A reset without an evacuation would have let this package fail over. */
	if (next->state == PKG_HALTING && next->evacuated)
		refuse(next, PKG_RECOVERY_MANUAL);
	else
		pkg_record_stuck(next, next->why);
	failure_take(report, next);
}

void pkg_recovery_take_over(struct pkg_record *next)
{
	next->commanded = false;
	next->owed = true;
	pkg_bit_set(next->disabled, (u16)(next->owner - 1), true);
	repeat(next, PKG_RECHECK_AT_ONCE);
}

void pkg_recovery_repeat(struct pkg_record *next)
{
	if (next->recovery)
		repeat(next, PKG_RECHECK_REFUSED);
	else
		pkg_record_halt(next, PKG_WHY_ADMIN, PKG_HALT_USER);
}

static bool repeat_has_failed(const struct pkg_report *report, const struct pkg_record *next)
{
	return report->kind == PKG_REPORT_HALT_FAILED && report->run == next->run &&
	       report->repeats == next->repeats;
}

static bool after_repeat(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_report *report = &pkg->slot[n].report;
	enum pkg_recovery refusal;

	if (!repeat_has_failed(report, next))
		return false;
	/* The stop may have failed only because of the processes that were killed after it. */
	if (next->sight == PKG_SIGHT_REMAINS && report->sight == PKG_SIGHT_NOTHING &&
	    report->outcome != PKG_TIMEOUT) {
		next->sight = report->sight;
		repeat(next, (enum pkg_recheck)next->recheck);
		return true;
	}
	/* The stop has the same mistake as the start, so it will never succeed. */
	if (report->sight == PKG_SIGHT_NOTHING && pkg_recovery_is_automatic(pkg, n) &&
	    pkg_tried_is_corrected(pkg, n, next)) {
		failure_take(report, next);
		pkg_record_release(next, next->why);
		pkg_retry_enable(pkg, next);
		return true;
	}
	if (next->recheck == PKG_RECHECK_AT_ONCE && !pkg_guard_record(pkg, n, next)) {
		if (!pkg_retry_lasted(pkg, n, PKG_RECHECK_NS))
			return false;
		/* A stop that has timed out was waiting all that time. */
		if (report->outcome != PKG_TIMEOUT) {
			repeat(next, PKG_RECHECK_PAUSED);
			return true;
		}
	}
	failure_take(report, next);
	refusal = pkg_guard_verdict(pkg, n, next);
	if (refusal == PKG_GUARD_UNDECIDED)
		return false;
	if (refusal) {
		refuse(next, refusal);
		return true;
	}
	next->recovery = PKG_RECOVERY_EVACUATE;
	next->recheck = PKG_RECHECK_PAUSED;
	pkg_evacuate_begin(pkg, n);
	return true;
}

/* Even a node without other packages waits a moment, in which the reset can be called off. */
static bool evacuation_is_over(struct pkg *pkg, u16 n, const struct pkg_record *next)
{
	if (next->recheck == PKG_RECHECK_LAST)
		return repeat_has_failed(&pkg->slot[n].report, next);
	return pkg_retry_lasted(pkg, n, pkg_evacuate_busy(pkg, next->owner) ? PKG_EVACUATE_NS :
				PKG_RECHECK_NS);
}

static bool after_evacuation(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	bool last = next->recheck == PKG_RECHECK_LAST;
	enum pkg_recovery refusal;

	/* The owner must not find the state halt_aborted while its last stop still runs. */
	if ((last || !pkg_guard_record(pkg, n, next)) && !evacuation_is_over(pkg, n, next))
		return false;
	if (last)
		failure_take(&pkg->slot[n].report, next);
	refusal = pkg_guard_verdict(pkg, n, next);
	if (refusal == PKG_GUARD_UNDECIDED)
		return false;
	if (refusal)
		refuse(next, refusal);
	else if (last)
		grant(pkg, n, next);
	else
		repeat(next, PKG_RECHECK_LAST);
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
	bool corrected = pkg_recovery_is_automatic(pkg, n) && pkg_tried_is_corrected(pkg, n, next);
	enum pkg_recovery refusal;

	if ((corrected && next->recheck != PKG_RECHECK_CORRECTED) ||
	    pkg_retry_decide(pkg, n, next)) {
		repeat(next, corrected ? PKG_RECHECK_CORRECTED : PKG_RECHECK_REFUSED);
		return true;
	}
	if (!pkg_retry_lasted(pkg, n, PKG_RECONSIDER_NS))
		return false;
	if (pkg->now_ns < slot->refused_ns + PKG_RECONSIDER_NS) {
		pkg_wake(pkg, slot->refused_ns + PKG_RECONSIDER_NS);
		return false;
	}
	refusal = pkg_guard_verdict(pkg, n, next);
	if (refusal == PKG_GUARD_UNDECIDED)
		return false;
	slot->refused_ns = pkg->now_ns;
	if (refusal)
		refuse(next, refusal);
	else
		repeat(next, PKG_RECHECK_AT_ONCE);
	return next->recovery != slot->record.recovery || next->blocker != slot->record.blocker;
}

static bool step(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	/* Fail-fast, or storage that hangs, has caused a reset of its own. */
	if (pkg_reset_granted(next) && next->recovery != PKG_RECOVERY_RESET)
		return false;
	if (pkg_shutdown_decide(pkg, next))
		return true;
	switch (next->recovery) {
	case PKG_RECOVERY_NONE:
		return next->state == PKG_HALT_FAILED && pkg_asker_is_systemd(pkg, next->owner) &&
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

void pkg_recovery_advance(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	if (next->state != (is_refusal(next->recovery) ? PKG_HALT_FAILED : PKG_HALTING))
		next->recovery = PKG_RECOVERY_NONE;
	if (!is_refusal(next->recovery))
		next->blocker = 0;
	if (next->state != PKG_HALTING && next->state != PKG_HALT_FAILED)
		next->sight = next->repeats = 0;
	if (next->recovery == PKG_RECOVERY_NONE)
		next->recheck = 0;
	next->undoes &= next->recovery != PKG_RECOVERY_NONE;
	next->evacuated &= next->owed && next->state != PKG_RUNNING;
	pkg_asker_advance(pkg, n, next);
	pkg_tried_advance(pkg, n, next);
	pkg_attempt_advance(pkg, n, next);
	if (pkg_retry_is_steady(pkg, n))
		next->retries = 0;
}

/* A stop that is repeated while a guard forbids the reset announces none. */
static bool reset_is_pending(const struct pkg_record *r)
{
	if (r->recovery != PKG_RECOVERY_REPEAT)
		return r->recovery && !is_refusal(r->recovery);
	return r->recheck <= PKG_RECHECK_PAUSED && !r->commanded && !r->untried && !r->has_reset &&
	       (r->auto_run || r->owed);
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
	pkg_retry_status(pkg, n, status);
	status->reset_pending = reset_is_pending(r) && !pkg->slot[n].gone_ns;
	status->untried = r->untried && r->state != PKG_STARTING && r->state != PKG_RUNNING;
}
