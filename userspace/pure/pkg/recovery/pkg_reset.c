// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Coordinator half: a package whose fault shall reset its node (fail-fast) asks first.
 * The answer is a committed record: when the node goes down all others know which
 * package wanted it, that it may not run there again, and how often that has happened.
 */
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_decide.h>

bool pkg_reset_granted(const struct pkg_record *record)
{
	return record->reset_run == record->run &&
	       (record->reset == PKG_RESET_NOW || record->reset == PKG_RESET_LAST);
}

static bool answered(const struct pkg_record *record)
{
	return record->reset && record->reset_run == record->run;
}

static u64 age_s(const struct pkg *pkg, const struct pkg_slot *slot)
{
	return slot->record.reset_age_s + (pkg->now_ns - slot->aged_ns) / CORE_NS_PER_S;
}

/* Long enough ago? A package that is configured no more has nothing to remember. */
static bool forgotten(struct pkg *pkg, u16 n)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);

	return !settings || age_s(pkg, &pkg->slot[n]) >= settings->reset_memory_s;
}

/* Is this member on its way down? */
bool pkg_reset_going_down(const struct pkg *pkg, u16 node)
{
	for (u16 i = 0; i < pkg->slot_count; i++) {
		const struct pkg_record *r = pkg_slot_latest(&pkg->slot[i]);

		if ((pkg->slot[i].known || pkg->slot[i].pending) && r->owner == node &&
		    pkg_reset_granted(r))
			return true;
	}
	return false;
}

void pkg_arbiter_set(struct pkg *pkg, bool reachable)
{
	pkg->arbiter_lost = !reachable;
	pkg->tell_status = true;
}

/* A multi-node package runs on the other nodes already: only this keeps it from resetting all. */
static bool instances_at_limit(struct pkg *pkg, u16 n)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);
	u32 resets = 0;

	if (!settings || !settings->multi)
		return false;
	for (u16 i = 0; i < settings->node_count; i++)
		resets += pkg_record_on(pkg, settings, settings->node[i])->resets;
	return resets >= settings->reset_limit;
}

bool pkg_reset_at_limit(struct pkg *pkg, u16 n)
{
	if (instances_at_limit(pkg, n))
		return true;
	return !forgotten(pkg, n) &&
	       pkg->slot[n].record.resets >= pkg_slot_settings(pkg, n)->reset_limit;
}

void pkg_reset_grant(struct pkg_record *next)
{
	next->reset = PKG_RESET_NOW;
	next->reset_run = next->run;
	next->fact.node = next->owner;
}

bool pkg_reset_count(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);

	next->reset_incarnation = next->incarnation;
	next->reset_age_s = 0;
	if (forgotten(pkg, n))
		next->resets = 0;
	if (next->resets < UINT8_MAX)
		next->resets++;
	return settings && settings->reset_limit && next->resets >= settings->reset_limit;
}

/* The owner resets its node, or has done so. */
static void grant(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_report *report = &pkg->slot[n].report;

	pkg_record_halt(next, report->why, PKG_HALT_FAILURE);
	next->fact = report->fact;
	next->fact.by = (u16)(n + 1);
	pkg_reset_grant(next);
	/* The loss of cmsrvassistd is no fault of the package. */
	if (report->why == PKG_WHY_LOST_TRACK)
		return;
	/* A node without the subnet says so itself, and is fit again when it has it. */
	if (report->why != PKG_WHY_SUBNET && report->why != PKG_WHY_RESOURCE &&
	    report->why != PKG_WHY_DISKS)
		pkg_bit_set(next->disabled, (u16)(next->owner - 1), true);
	if (!pkg_reset_count(pkg, n, next))
		return;
	next->reset = PKG_RESET_LAST;
	next->auto_run = false;
	pkg_move_cancel(next);
}

static void deny(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_report *report = &pkg->slot[n].report;

	next->reset = PKG_RESET_DENIED;
	next->reset_run = next->run;
	/* Otherwise the owner goes on to report the failed halt. */
	if (report->why == PKG_WHY_HALT_TIMEOUT && !pkg_recovery_is_automatic(pkg, n))
		pkg_record_stuck(next, PKG_WHY_HALT_TIMEOUT);
	else if (next->state == PKG_STARTING || next->state == PKG_RUNNING)
		pkg_record_failed(next, report);
}

/* Return: false: was answered before, or the answer has to wait for the nodes' reports. */
bool pkg_reset_answer(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_report *report = &pkg->slot[n].report;
	u64 known_ns = pkg->view_ns + PKG_STATUS_WAIT_NS;
	enum pkg_quorum quorum = PKG_QUORUM_LOST;

	/* Without cmsrvassistd no halt is possible, so a denial lasts only as long as it must. */
	if (report->why == PKG_WHY_LOST_TRACK && !pkg_reset_granted(next))
		quorum = pkg_quorum_without(pkg, next->owner);
	if (quorum == PKG_QUORUM_KEPT) {
		grant(pkg, n, next);
		return true;
	}
	if (quorum == PKG_QUORUM_ASKING || answered(next))
		return false;
	/* It is being halted already, and can be. */
	if (next->state == PKG_HALTING && report->why != PKG_WHY_HALT_TIMEOUT &&
	    report->why != PKG_WHY_HALT_SCRIPT) {
		deny(pkg, n, next);
		return true;
	}
	if (!instances_at_limit(pkg, n) &&
	    !(pkg_recovery_is_automatic(pkg, n) && pkg_tried_fails(pkg, n)) &&
	    pkg_spare_check(pkg, PKG_SPARE_FAIL_FAST, n, NULL) == PKG_SPARED)
		quorum = pkg_quorum_without(pkg, next->owner);
	if (quorum == PKG_QUORUM_ASKING)
		return false;
	if (quorum == PKG_QUORUM_KEPT) {
		grant(pkg, n, next);
		return true;
	}
	if (pkg->now_ns < known_ns) {
		pkg_wake(pkg, known_ns);
		return false;
	}
	deny(pkg, n, next);
	return true;
}

/* The owner is gone: it may have wanted that, before there was an answer. */
void pkg_reset_gone(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_report *report = &pkg->slot[n].report;

	if (!pkg_reset_granted(next))
		next->stall = PKG_STALL_NONE;
	if (report->reset && !report->stalled && report->run == next->run &&
	    report->incarnation == next->incarnation && !answered(next))
		grant(pkg, n, next);
}

/* Slot plus 1 of the package that had this incarnation reset; 0: none. */
u16 pkg_reset_by(const struct pkg *pkg, u64 incarnation)
{
	for (u16 i = 0; i < pkg->slot_count; i++)
		if ((pkg->slot[i].known || pkg->slot[i].pending) &&
		    pkg_slot_latest(&pkg->slot[i])->reset_incarnation == incarnation)
			return (u16)(i + 1);
	return 0;
}

/* A record is committed: does it tell a new age of the last reset? */
void pkg_reset_seen(struct pkg *pkg, struct pkg_slot *slot, const struct pkg_record *record)
{
	const struct pkg_record *before = &slot->record;

	if (!slot->known || before->reset_age_s != record->reset_age_s ||
	    before->reset_incarnation != record->reset_incarnation)
		slot->aged_ns = pkg->now_ns;
}

/* Replicates the age, and forgets the resets at last. Return: @next was changed. */
bool pkg_reset_age(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_slot *slot = &pkg->slot[n];
	u64 due_ns = slot->aged_ns + PKG_AGE_NS;

	if (!next->resets || next->reset_incarnation != slot->record.reset_incarnation)
		return false;
	if (pkg->now_ns < due_ns) {
		pkg_wake(pkg, due_ns);
		return false;
	}
	next->reset_age_s = (u32)age_s(pkg, slot);
	if (forgotten(pkg, n)) {
		next->reset_age_s = 0;
		next->resets = 0;
	}
	return true;
}
