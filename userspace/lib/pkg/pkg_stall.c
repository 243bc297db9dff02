// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A halt that hangs on storage that does not answer. Only a reset of the node ends the requests
 * in its kernel, so the owner asks for one, as with fail-fast (pkg_reset.c). The differences:
 * the halt goes on meanwhile, a refusal is reconsidered for as long as the halt hangs, and the
 * record keeps the reason for which the package is halted.
 */
#include "pkg_private.h"

/* ---- node half ---- */

void pkg_stall_event(struct pkg *pkg, const struct pkg_event *event)
{
	struct pkg_local *local;

	if (event->stall.package >= pkg->settings_count)
		return;
	local = &pkg->settings[event->stall.package].local;
	if (local->run == event->stall.run && local->phase != PKG_IDLE)
		local->stalled = event->stall.stalled;
}

/* A package that is still up counts, too: its halt waits for successors that hang. */
bool pkg_stalled(const struct pkg_record *record, const struct pkg_local *local)
{
	if (!local->stalled || local->reset || local->run != record->run)
		return false;
	if (record->state == PKG_STARTING)
		return local->phase == PKG_BUSY_STARTING;
	return record->state == PKG_HALTING && local->phase != PKG_IDLE;
}

/* A granted reset stays in the records of the next run, as part of its reason. */
bool pkg_stall_open(const struct pkg_record *record)
{
	return record->stall && (record->stall != PKG_STALL_RESET || pkg_reset_granted(record));
}

/* ---- coordinator half ---- */

static bool has_heir(struct pkg *pkg, u16 n, const struct pkg_record *record)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);

	if (!settings || settings->multi || pkg->cluster.state != PKG_CLUSTER_OPEN)
		return false;
	for (u16 i = 0; i < settings->node_count; i++) {
		u16 id = settings->node[i];

		if (id != record->owner && !pkg_reset_going_down(pkg, id) &&
		    pkg_place_check(pkg, n, settings, record, id) == PKG_DONE)
			return true;
	}
	return false;
}

static enum pkg_stall verdict(struct pkg *pkg, u16 n, const struct pkg_record *record)
{
	bool asked_for = record->state == PKG_HALTING && record->why == PKG_WHY_ADMIN;

	if (record->maintenance)
		return PKG_STALL_MAINTENANCE;
	if (!has_heir(pkg, n, record))
		return PKG_STALL_NO_NODE;
	if (!pkg_reset_dispensable(pkg, n, record->owner))
		return PKG_STALL_NEEDED;
	return record->auto_run || asked_for ? PKG_STALL_RESET : PKG_STALL_DISABLED;
}

static void grant(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	if (next->state == PKG_STARTING)
		pkg_record_halt(next, PKG_WHY_RUN_UNDO, PKG_HALT_FAILURE);
	next->reset = PKG_RESET_NOW;
	next->reset_run = next->run;
	next->fact.node = next->owner;
	/* The package is not at fault and stays enabled, but it must not reset nodes in turns. */
	if (pkg_reset_count(pkg, n, next))
		pkg_bit_set(next->disabled, (u16)(next->owner - 1), true);
}

bool pkg_stall_answer(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	u64 known_ns = pkg->view_ns + PKG_STATUS_WAIT_NS;
	enum pkg_stall stall;

	if (pkg_reset_granted(next) || (next->state != PKG_STARTING && next->state != PKG_HALTING))
		return false;
	stall = verdict(pkg, n, next);
	if (stall == PKG_STALL_RESET) {
		grant(pkg, n, next);
	} else if (pkg->now_ns < known_ns) {
		pkg_wake(pkg, known_ns);
		return false;
	} else if (stall == next->stall) {
		return false;
	}
	next->stall = stall;
	return true;
}

bool pkg_stall_withdraw(struct pkg_record *next)
{
	if (!pkg_stall_open(next))
		return false;
	if (next->stall == PKG_STALL_RESET) {
		next->reset = PKG_RESET_NONE;
		next->reset_incarnation = 0;
		next->fact.node = 0;
	}
	next->stall = PKG_STALL_NONE;
	return true;
}
