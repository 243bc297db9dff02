// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A halt that hangs on storage that does not answer. Only a reset of the node ends the requests
 * in its kernel, so the owner asks for one, as with fail-fast (pkg_reset.c). The differences:
 * the halt goes on meanwhile, a refusal is reconsidered for as long as the halt hangs, and the
 * record keeps the reason for which the package is halted.
 */
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_decide.h>

/*
 * A node that cannot check its disks is no witness. One that can, and lacks them,
 * reports that it is unfit well within this time.
 */
#define UNWITNESSED_NS	(20 * CORE_NS_PER_S)

/* ---- node half ---- */

void pkg_stall_event(struct pkg *pkg, const struct pkg_event *event)
{
	struct pkg_local *local;

	if (event->stall.package >= pkg->settings_count)
		return;
	local = &pkg->settings[event->stall.package].local;
	if (local->run != event->stall.run || local->phase == PKG_IDLE)
		return;
	local->silent = event->stall.silent;
	local->was_silent |= local->silent;
	local->stalled = event->stall.stalled;
}

/* A package that is still up counts, too: its halt waits for successors that hang. */
static bool going_down(const struct pkg_record *record, const struct pkg_local *local)
{
	if (local->reset || local->run != record->run)
		return false;
	if (record->state == PKG_STARTING)
		return local->phase == PKG_BUSY_STARTING;
	return record->state == PKG_HALTING && local->phase != PKG_IDLE;
}

bool pkg_stalled(const struct pkg_record *record, const struct pkg_local *local)
{
	return local->stalled && going_down(record, local);
}

/* The other nodes are asked early, so that their answer is there when the time is over. */
void pkg_stall_settle(struct pkg *pkg, const struct pkg_slot *slot)
{
	struct pkg_settings *settings = &pkg->settings[slot->index];
	struct pkg_local *local = &settings->local;
	bool hangs = local->silent && going_down(&slot->record, local);

	if (local->hangs && !hangs)
		memset(&local->loss, 0, sizeof(local->loss));
	local->hangs = hangs;
	if (!hangs)
		return;
	if (!local->loss.since_ns)
		local->loss.since_ns = pkg->now_ns;
	pkg_storage_ask(pkg, settings);
}

/* A granted reset stays in the records of the next run, as part of its reason. */
bool pkg_stall_open(const struct pkg_record *record)
{
	return record->stall && (record->stall != PKG_STALL_RESET || pkg_reset_granted(record));
}

/* ---- coordinator half ---- */

/* The storage may be dead for all nodes. */
static bool move_helps(struct pkg *pkg, u16 n, const struct pkg_record *record, bool heir)
{
	struct pkg_slot *slot = &pkg->slot[n];

	if (!heir || !pkg_stall_open(record) || slot->heirless_ns < pkg->view_ns)
		slot->heirless_ns = pkg->now_ns;
	return heir && (slot->report.witnessed ||
			pkg->now_ns >= slot->heirless_ns + UNWITNESSED_NS);
}

static enum pkg_stall verdict(struct pkg *pkg, u16 n, const struct pkg_record *record)
{
	bool asked_for = record->state == PKG_HALTING && record->why == PKG_WHY_ADMIN;
	enum pkg_spare spare = pkg_spare_check(pkg, PKG_SPARE_STALL, n, NULL);
	bool helps = move_helps(pkg, n, record, spare != PKG_SPARE_USELESS);

	if (record->maintenance)
		return PKG_STALL_MAINTENANCE;
	if (!helps)
		return PKG_STALL_NO_NODE;
	if (spare != PKG_SPARED)
		return PKG_STALL_NEEDED;
	return record->auto_run || asked_for ? PKG_STALL_RESET : PKG_STALL_DISABLED;
}

static void grant(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	if (next->state == PKG_STARTING)
		pkg_record_halt(next, PKG_WHY_RUN_UNDO, PKG_HALT_FAILURE);
	pkg_reset_grant(next);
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
	/* A halt may hang for hours, and the plans of a verdict cost too much for each event. */
	if (pkg_stall_open(next) && pkg->now_ns < pkg->slot[n].refused_ns + PKG_REPEAT_NS)
		return false;
	stall = verdict(pkg, n, next);
	if (stall == PKG_STALL_RESET) {
		enum pkg_quorum quorum = pkg_quorum_without(pkg, next->owner);

		if (quorum == PKG_QUORUM_ASKING)
			return false;
		if (quorum == PKG_QUORUM_LOST)
			stall = PKG_STALL_NEEDED;
	}
	pkg->slot[n].refused_ns = pkg->now_ns;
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
