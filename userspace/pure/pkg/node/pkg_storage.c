// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Failures of storage (storage.rst, When storage fails).
 *
 * A package with a broken mount fails at once.  One that has lost its disks fails only if a move
 * helps: its node asks the others to read the disks, and one of them must do so throughout a
 * settling time in which the owner still cannot.  Each question carries the asker's clock, and
 * the answer repeats it, so a late answer proves nothing.
 */
#include "pkg_node.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_drain.h>
#include <pkg/place/pkg_place.h>

#define ASK_NS		(1 * CORE_NS_PER_S)
/* Settling time: the witness has had the disks all along, or it has only just got them back. */
#define SETTLE_NS	(5 * CORE_NS_PER_S)
#define RETURN_NS	(20 * CORE_NS_PER_S)
/* An answer that takes longer may have waited for the disks; a witness is replaced then. */
#define PROMPT_NS	(10 * CORE_NS_PER_S)
/* A node whose check takes longer is passed over. Less than SETTLE_NS. */
#define SLOW_NS		(4 * CORE_NS_PER_S)
/* A node without the disks checks again so often; a standby until FORGET_NS after a question. */
#define RECHECK_NS	(5 * CORE_NS_PER_S)
#define FORGET_NS	(30 * CORE_NS_PER_S)
/* A fault from maintenance mode may just have been repaired; it is checked each second. */
#define REPAIR_NS	(3 * CORE_NS_PER_S)
/* A failed halt is reported after this time at the latest. More than RETURN_NS. */
#define INQUIRY_NS	(30 * CORE_NS_PER_S)
/* So long after an outage a failure may still be its result: a monitor finds it late. */
#define AFTERMATH_NS	(120 * CORE_NS_PER_S)

#define UNFIT		(1U << PKG_NEED_DISKS)

static bool may_fail(const struct pkg *pkg, u16 index)
{
	const struct pkg_local *local = &pkg->settings[index].local;

	return local->phase == PKG_UP && !local->failure && pkg_watched(pkg, index);
}

static void fit_set(struct pkg *pkg, u16 index, bool fit)
{
	if (fit != !(pkg->settings[index].local.unmet & UNFIT))
		pkg_need_set(pkg, index, PKG_NEED_DISKS, fit);
}

static void check_begin(struct pkg *pkg, struct pkg_standby *standby)
{
	standby->check_due = true;
	standby->checking = true;
	standby->check_ns = pkg->now_ns;
}

/* ---- the owner ---- */

/* The other nodes that may start the package now, by position in its list. */
static u64 alternates(const struct pkg *pkg, const struct pkg_settings *settings)
{
	const struct pkg_record *record;
	bool wanted = settings->multi || settings->local.hangs;
	u64 set = 0;

	if (settings->slot == PKG_NOBODY)
		return 0;
	record = &pkg->slot[settings->slot].record;
	for (u16 i = 0; i < settings->node_count && (record->auto_run || wanted); i++) {
		u16 node = settings->node[i];

		if (node != pkg->self && pkg_node_member(pkg, node) &&
		    !pkg_data_code(settings, node) && !pkg_drain_bars(pkg, settings, node) &&
		    !pkg_bit_get(record->disabled, (u16)(node - 1)))
			set |= 1ULL << i;
	}
	return set;
}

static u64 position_bit(const struct pkg_settings *settings, u16 node)
{
	for (u16 i = 0; i < settings->node_count; i++)
		if (settings->node[i] == node)
			return 1ULL << i;
	return 0;
}

static void answer_take(struct pkg *pkg, struct pkg_settings *settings, u16 from,
			const struct pkg_question *answer)
{
	struct pkg_loss *loss = &settings->local.loss;
	u64 bit = position_bit(settings, from);
	bool returned;

	if (!loss->since_ns || answer->stamp < loss->since_ns || answer->stamp > pkg->now_ns)
		return;
	if (!answer->reads) {
		loss->lacked |= bit;
		if (loss->witness == from)
			loss->witness = 0;
		return;
	}
	/* A gap between its answers may have been a gap in its access to the disks. */
	if (!loss->witness ||
	    pkg->now_ns - loss->heard_ns > (loss->witness == from ? RETURN_NS : PROMPT_NS)) {
		loss->witness = from;
		loss->witness_ns = pkg->now_ns;
	}
	if (loss->witness != from)
		return;
	returned = loss->lacked & bit || loss->witness_ns - loss->since_ns > PROMPT_NS;
	loss->heard_ns = pkg->now_ns;
	loss->proven = answer->stamp >= loss->witness_ns + (returned ? RETURN_NS : SETTLE_NS);
}

bool pkg_storage_move_helps(const struct pkg *pkg, const struct pkg_settings *settings)
{
	const struct pkg_loss *loss = &settings->local.loss;

	return loss->witness && loss->proven && pkg->now_ns - loss->heard_ns <= SETTLE_NS &&
	       alternates(pkg, settings) & position_bit(settings, loss->witness);
}

static void give_up(struct pkg *pkg, u16 index)
{
	struct pkg_local *local = &pkg->settings[index].local;

	local->standby.gave_up = true;
	fit_set(pkg, index, false);
	if (local->rules.node_fail_fast)
		pkg_node_reset(pkg, index, PKG_WHY_DISKS);
	else
		local->failure = PKG_WHY_DISKS;
	local->services_due = 0;
}

/* If another node has read the disks from the beginning, the fault was this node's own. */
static void loss_end(const struct pkg *pkg, struct pkg_local *local)
{
	const struct pkg_loss *loss = &local->loss;
	bool own = loss->witness && !loss->lacked && loss->witness_ns - loss->since_ns <= SLOW_NS;

	if (loss->asked_ns && !own) {
		local->returned_ns = pkg->now_ns;
		local->excused = 0;
	}
	memset(&local->loss, 0, sizeof(local->loss));
}

bool pkg_storage_just_returned(const struct pkg *pkg, const struct pkg_settings *settings)
{
	u64 returned_ns = settings->local.returned_ns;

	return returned_ns && pkg->now_ns < returned_ns + AFTERMATH_NS;
}

/* Only a fresh report of the loss ends the run: the disks may be back since the last one. */
static void run_news(struct pkg *pkg, u16 index, enum pkg_storage state)
{
	struct pkg_settings *settings = &pkg->settings[index];
	struct pkg_local *local = &settings->local;

	local->broken = state == PKG_STORAGE_BROKEN;
	if (state != PKG_STORAGE_LOST && state != PKG_STORAGE_SILENT)
		loss_end(pkg, local);
	else if (!local->loss.since_ns)
		local->loss.since_ns = pkg->now_ns;
	else if (state == PKG_STORAGE_LOST && may_fail(pkg, index) &&
		 pkg_storage_move_helps(pkg, settings))
		give_up(pkg, index);
}

void pkg_storage_ask(struct pkg *pkg, struct pkg_settings *settings)
{
	struct pkg_loss *loss = &settings->local.loss;

	if (!loss->asked_ns || pkg->now_ns >= loss->asked_ns + ASK_NS) {
		loss->asked_ns = pkg->now_ns;
		loss->to_ask = alternates(pkg, settings);
	}
	pkg_wake(pkg, loss->asked_ns + ASK_NS);
}

static void broken_settle(struct pkg *pkg, u16 index)
{
	struct pkg_local *local = &pkg->settings[index].local;
	bool watched = pkg_watched(pkg, index);

	if (local->broken_unwatched && watched)
		local->broken_due_ns = pkg->now_ns + REPAIR_NS;
	local->broken_unwatched = !watched;
	if (!may_fail(pkg, index))
		return;
	if (pkg->now_ns < local->broken_due_ns) {
		pkg_wake(pkg, local->broken_due_ns);
		return;
	}
	local->failure = pkg_storage_just_returned(pkg, &pkg->settings[index]) ? PKG_WHY_DISKS :
			 PKG_WHY_STORAGE;
	local->services_due = 0;
}

static void run_settle(struct pkg *pkg, u16 index)
{
	struct pkg_settings *settings = &pkg->settings[index];

	settings->local.broken_unwatched &= settings->local.broken;
	if (settings->local.broken)
		broken_settle(pkg, index);
	else if (settings->local.loss.since_ns && may_fail(pkg, index))
		pkg_storage_ask(pkg, settings);
}

/*
 * ---- a halt that has failed ----
 *
 * Scripts and agents that need their files cannot succeed without the disks, so only a reset lets
 * the package move. A service often ends before the loss is noticed or settled. Then the failed
 * halt is not reported until this node and the others have checked the disks.
 */

/* Return: the record, if the package is halted here after a failure and is to move; or NULL. */
static const struct pkg_record *failover_of(const struct pkg *pkg,
					    const struct pkg_settings *settings)
{
	const struct pkg_slot *slot;
	const struct pkg_record *record;

	if (settings->multi || settings->slot == PKG_NOBODY)
		return NULL;
	slot = &pkg->slot[settings->slot];
	record = &slot->record;
	return pkg_owned_here(pkg, slot) && record->run == settings->local.run &&
	       record->state == PKG_HALTING && record->halt_reason == PKG_HALT_FAILURE &&
	       record->auto_run && !record->maintenance ? record : NULL;
}

static void halt_reset(struct pkg *pkg, u16 index)
{
	pkg_node_reset(pkg, index, pkg->settings[index].local.halt_outcome == PKG_TIMEOUT ?
		       PKG_WHY_HALT_TIMEOUT : PKG_WHY_HALT_SCRIPT);
}

void pkg_storage_halt_failed(struct pkg *pkg, u16 index)
{
	struct pkg_settings *settings = &pkg->settings[index];
	const struct pkg_record *record = failover_of(pkg, settings);

	if (record && record->why == PKG_WHY_DISKS)
		halt_reset(pkg, index);
	else if (record && settings->storage)
		settings->local.inquiry_ns = pkg->now_ns;
}

static void inquiry_end(struct pkg_local *local)
{
	local->inquiry_ns = 0;
	memset(&local->loss, 0, sizeof(local->loss));
}

static void inquiry_news(struct pkg *pkg, u16 index, enum pkg_storage state)
{
	struct pkg_settings *settings = &pkg->settings[index];

	if (state != PKG_STORAGE_LOST) {
		inquiry_end(&settings->local);
	} else if (failover_of(pkg, settings) && pkg_storage_move_helps(pkg, settings)) {
		inquiry_end(&settings->local);
		halt_reset(pkg, index);
	}
}

static void inquiry_settle(struct pkg *pkg, struct pkg_settings *settings)
{
	struct pkg_local *local = &settings->local;
	struct pkg_standby *standby = &local->standby;

	if (pkg->now_ns >= local->inquiry_ns + INQUIRY_NS || !failover_of(pkg, settings) ||
	    !alternates(pkg, settings)) {
		inquiry_end(local);
		return;
	}
	if (!local->loss.since_ns)
		local->loss.since_ns = pkg->now_ns;
	pkg_storage_ask(pkg, settings);
	if (pkg->assist_ready && !standby->checking && standby->check_ns < local->loss.asked_ns)
		check_begin(pkg, standby);
}

/*
 * ---- a start that has failed ----
 *
 * It is not reported until this node has checked the disks. Without them the node refuses the
 * package until it reads them, and is not disabled. An administrator gets the failure as it is.
 */

static void start_excuse(struct pkg *pkg, u16 index)
{
	struct pkg_local *local = &pkg->settings[index].local;

	local->start_failed_ns = 0;
	local->start_outcome = PKG_UNABLE;
	local->standby.gave_up = true;
	fit_set(pkg, index, false);
}

void pkg_storage_start_failed(struct pkg *pkg, u16 index)
{
	struct pkg_settings *settings = &pkg->settings[index];
	struct pkg_local *local = &settings->local;
	u16 n = pkg_slot_here(pkg, settings);

	if (!settings->storage || !local->start_clean || n == PKG_NOBODY ||
	    local->start_outcome == PKG_UNABLE)
		return;
	if (local->was_silent) {
		local->start_outcome = PKG_UNABLE;
	} else if (!settings->attaches && pkg->slot[n].record.why != PKG_WHY_ADMIN) {
		local->start_failed_ns = pkg->now_ns;
		check_begin(pkg, &local->standby);
	}
}

static void start_settle(struct pkg *pkg, u16 index)
{
	u64 due_ns = pkg->settings[index].local.start_failed_ns + PROMPT_NS;

	if (pkg->now_ns < due_ns)
		pkg_wake(pkg, due_ns);
	else
		start_excuse(pkg, index);
}

/* ---- the others ---- */

static bool able(const struct pkg *pkg, const struct pkg_local *local)
{
	return pkg->assist_ready && !pkg->leaving && !pkg->withdraws &&
	       !pkg->detach.stage && !(local->unmet & ~UNFIT) && !local->loss.since_ns;
}

static void question_take(struct pkg *pkg, struct pkg_local *local, u16 from, u64 stamp)
{
	struct pkg_standby *standby = &local->standby;

	standby->asked_ns = pkg->now_ns;
	if (standby->checking || !able(pkg, local))
		return;
	standby->asker = from;
	standby->stamp = stamp;
	check_begin(pkg, standby);
}

static bool matters(const struct pkg *pkg, const struct pkg_standby *standby)
{
	return standby->gave_up ||
	       (standby->asked_ns && pkg->now_ns < standby->asked_ns + FORGET_NS);
}

static void check_news(struct pkg *pkg, u16 index, enum pkg_storage state)
{
	struct pkg_standby *standby = &pkg->settings[index].local.standby;

	standby->checking = false;
	standby->reads = state == PKG_STORAGE_OK;
	standby->answer_due = standby->asker != 0;
	standby->gave_up &= state == PKG_STORAGE_LOST || pkg_run_here(pkg, index);
	fit_set(pkg, index, !standby->gave_up &&
		(state != PKG_STORAGE_LOST || !matters(pkg, standby)));
	if (pkg->settings[index].local.inquiry_ns)
		inquiry_news(pkg, index, state);
	if (pkg->settings[index].local.start_failed_ns && state == PKG_STORAGE_LOST)
		start_excuse(pkg, index);
	pkg->settings[index].local.start_failed_ns = 0;
}

static void standby_settle(struct pkg *pkg, u16 index)
{
	struct pkg_local *local = &pkg->settings[index].local;
	struct pkg_standby *standby = &local->standby;
	u64 due_ns = standby->check_ns + (standby->checking ? SLOW_NS : RECHECK_NS);

	if (!standby->checking && !(local->unmet & UNFIT))
		return;
	if (!matters(pkg, standby)) {
		fit_set(pkg, index, true);
		return;
	}
	if (pkg->now_ns >= due_ns && standby->checking)
		fit_set(pkg, index, false);
	else if (pkg->now_ns >= due_ns && pkg->assist_ready && local->phase != PKG_BUSY_HALTING &&
		 !local->failure)
		check_begin(pkg, standby);
	pkg_wake(pkg, pkg->now_ns < due_ns ? due_ns : pkg->now_ns + SLOW_NS);
}

/* ---- events and actions ---- */

void pkg_storage_news(struct pkg *pkg, const struct pkg_event *event)
{
	u16 index = event->storage.package;

	if (index >= pkg->settings_count)
		return;
	if (!event->storage.run) {
		check_news(pkg, index, event->storage.state);
	} else if (pkg_node_local(pkg, index, event->storage.run, PKG_UP)) {
		pkg->settings[index].local.reserved = event->storage.reserved;
		run_news(pkg, index, event->storage.state);
	}
}

void pkg_storage_message(struct pkg *pkg, u16 from, const struct pkg_message *message)
{
	struct pkg_settings *settings = pkg_slot_settings(pkg, message->question.slot);

	if (settings && message->type == PKG_MSG_DISKS_QUESTION)
		question_take(pkg, &settings->local, from, message->question.stamp);
	else if (settings)
		answer_take(pkg, settings, from, &message->question);
}

/* A new cmsrvassistd knows of no check, and reports the runs anew. */
void pkg_storage_assist_ready(struct pkg *pkg)
{
	for (u16 i = 0; i < pkg->settings_count; i++) {
		struct pkg_local *local = &pkg->settings[i].local;

		local->reserved = false;
		local->start_failed_ns = 0;
		local->broken = false;
		loss_end(pkg, local);
		local->standby = (struct pkg_standby){ .gave_up = local->standby.gave_up };
	}
}

void pkg_storage_settle(struct pkg *pkg)
{
	for (u16 i = 0; i < pkg->settings_count; i++) {
		run_settle(pkg, i);
		if (pkg->settings[i].local.inquiry_ns)
			inquiry_settle(pkg, &pkg->settings[i]);
		if (pkg->settings[i].local.start_failed_ns)
			start_settle(pkg, i);
		standby_settle(pkg, i);
	}
}

bool pkg_storage_next_check(struct pkg *pkg, u16 index)
{
	struct pkg_standby *standby = &pkg->settings[index].local.standby;
	bool due = standby->check_due;

	standby->check_due = false;
	return due;
}

u16 pkg_storage_next_message(struct pkg *pkg, u16 index, struct pkg_message *message)
{
	struct pkg_settings *settings = &pkg->settings[index];
	struct pkg_standby *standby = &settings->local.standby;
	struct pkg_loss *loss = &settings->local.loss;
	u16 node = standby->asker, position;

	if ((!standby->answer_due && !loss->to_ask) || settings->slot == PKG_NOBODY)
		return 0;
	if (standby->answer_due) {
		message->type = PKG_MSG_DISKS_ANSWER;
		message->question = (struct pkg_question){ settings->slot, standby->stamp,
							   standby->reads };
		standby->answer_due = false;
		standby->asker = 0;
		return node;
	}
	position = pkg_set_first(loss->to_ask);
	loss->to_ask &= loss->to_ask - 1;
	message->type = PKG_MSG_DISKS_QUESTION;
	message->question = (struct pkg_question){ settings->slot, loss->asked_ns, false };
	return settings->node[position];
}

/* ---- the coordinator ---- */

/* A new start checks and mounts the file system, so the last node of a package gets one. */
void pkg_storage_failed(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);
	const struct pkg_record *before = &pkg->slot[n].record;

	next->fact.node = next->owner;
	if (!settings || (before->why == PKG_WHY_STORAGE && before->fact.node == next->owner))
		return;
	for (u16 i = 0; i < settings->node_count && !settings->multi; i++)
		if (pkg_place_able(pkg, n, settings, next, settings->node[i]) == PKG_DONE)
			return;
	pkg_bit_set(next->disabled, (u16)(next->owner - 1),
		    pkg_bit_get(before->disabled, (u16)(next->owner - 1)));
}
