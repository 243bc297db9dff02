// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Node half: makes this node do what the committed records say of it, and tells
 * the coordinator what came of it.  A report is repeated until the record shows
 * that it was heard: messages may be lost, coordinators may change.
 */
#include "pkg_node.h"
#include "pkg_lack.h"
#include "pkg_service.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_maintenance.h>
#include <pkg/decide/pkg_recall.h>
#include <pkg/pkg_detach.h>
#include <pkg/pkg_ready.h>
#include <pkg/pkg_solo.h>
#include <pkg/pkg_withdraw.h>
#include <pkg/pkg_yield.h>
#include <pkg/place/pkg_depend.h>

/* No reset of the package manager may cost the quorum. Return: true while that is not known. */
static bool toc(struct pkg *pkg, u16 index, enum pkg_reason why)
{
	enum pkg_quorum quorum;

	if (pkg->toc)
		return false;
	quorum = pkg_quorum_without(pkg, pkg->self);
	pkg->toc = quorum == PKG_QUORUM_KEPT;
	pkg->toc_package = index;
	pkg->toc_why = why;
	return quorum == PKG_QUORUM_ASKING;
}

/*
 * The fault of a package shall reset this node: the coordinator is asked (pkg_reset.c).
 * Nobody is in danger meanwhile: the package starts elsewhere only when this node is dead.
 * Unless it is not ours any more, and what is left of it cannot be ended: then at once.
 */
void pkg_node_reset(struct pkg *pkg, u16 index, enum pkg_reason why)
{
	struct pkg_local *local = &pkg->settings[index].local;
	u16 n = pkg_slot_here(pkg, &pkg->settings[index]);

	if (n == PKG_NOBODY || !pkg_owned_here(pkg, &pkg->slot[n]) ||
	    pkg->slot[n].record.run != local->run) {
		pkg->toc_waits = toc(pkg, index, why);
		return;
	}
	if (local->reset)
		return;
	local->reset = true;
	local->reset_ns = pkg->now_ns;
	local->failure = why;
	local->services_due = 0;
	local->told = PKG_REPORT_NONE;
}

/* Has the coordinator failed to answer? One that is lost is replaced before @until_ns. */
static bool answer_missing(struct pkg *pkg, const struct pkg_local *local)
{
	u64 since_ns = local->reset_ns > pkg->view_ns ? local->reset_ns : pkg->view_ns;
	u64 until_ns = since_ns + 2 * pkg->takeover_wait_ns + PKG_STATUS_WAIT_NS;

	if (pkg->now_ns >= until_ns)
		return true;
	pkg_wake(pkg, until_ns);
	return false;
}

/* Return: true while nothing else may be done with the package. */
static bool reset_settle(struct pkg *pkg, struct pkg_slot *slot, struct pkg_local *local)
{
	const struct pkg_record *r = &slot->record;
	bool answered = r->reset && r->reset_run == r->run;
	bool blind = local->failure == PKG_WHY_LOST_TRACK;

	if (!local->reset || local->run != r->run || (blind && pkg->assist_ready)) {
		local->reset = false;
		return false;
	}
	if (!answered && !answer_missing(pkg, local))
		return true;
	if (answered && pkg_reset_granted(r) && toc(pkg, slot->index, local->failure))
		return true;
	/* The package is halted instead; without cmsrvassistd the node goes on asking. */
	local->reset = pkg->toc || blind;
	return local->reset;
}

void pkg_node_halt_begin(struct pkg *pkg, struct pkg_slot *slot, u32 run)
{
	pkg_run_begin(&pkg->settings[slot->index], run, PKG_BUSY_HALTING);
	pkg->settings[slot->index].local.repeats = slot->record.repeats;
	slot->todo &= ~(u32)PKG_TODO_START;
	slot->todo |= PKG_TODO_HALT;
}

void pkg_node_start_begin(struct pkg *pkg, struct pkg_slot *slot, u32 run)
{
	struct pkg_settings *settings = &pkg->settings[slot->index];
	struct pkg_local *local = &settings->local;

	pkg_run_begin(settings, run, PKG_BUSY_STARTING);
	local->resumed = pkg_receive_start(&local->reception);
	if (settings->primary)
		pkg->settings[settings->primary - 1].local.demoted = true;
	local->on_remains = local->left;
	local->left = PKG_LEFT_MAYBE;
	local->deferred = local->unmet;
	slot->todo |= PKG_TODO_START;
}

static void start_refuse(struct pkg_settings *settings, u32 run)
{
	struct pkg_local *local = &settings->local;

	pkg_run_begin(settings, run, PKG_IDLE);
	local->start_over = true;
	local->start_clean = !local->left;
	local->start_outcome = PKG_UNABLE;
}

/* Committed: "starting, owner: this incarnation". */
static void start_here(struct pkg *pkg, struct pkg_slot *slot, struct pkg_local *local)
{
	struct pkg_settings *settings = &pkg->settings[slot->index];
	u32 run = slot->record.run;
	bool unable, lacking;

	if (local->phase == PKG_BUSY_HALTING)
		return;
	if (local->run == run && (local->phase != PKG_IDLE || local->start_over))
		return;
	/*
	 * What it needs may have begun to halt since the start was proposed. The coordinator then
	 * takes the start back, unless the package is in maintenance mode.
	 */
	lacking = pkg_depend_missing(pkg, slot->index, pkg->self) != PKG_NOBODY ||
		  pkg_solo_delays_start(pkg, slot->index);
	unable = pkg->leaving || pkg->detach.stage || pkg_primary_lacks(pkg, settings) ||
		 (slot->record.maintenance ? lacking : local->unmet);
	/* No start clears away the remains of another definition: a halt has to come first. */
	if (local->left && (unable || local->outdated)) {
		if (local->left == PKG_LEFT_STUCK &&
		    (unable || (local->run == run && local->halt_over)))
			start_refuse(settings, run);
		else if (pkg->assist_ready)
			pkg_node_halt_begin(pkg, slot, run);
		return;
	}
	if (unable) {
		start_refuse(settings, run);
		return;
	}
	if (!pkg->assist_ready || lacking || pkg_receive_delays_start(&local->reception) ||
	    pkg_queue_delays_start(pkg, slot))
		return;
	pkg_node_start_begin(pkg, slot, run);
}

/* Packages that need this one halt first, for successor_halt_timeout at most. */
static bool successors_first(struct pkg *pkg, u16 index, struct pkg_local *local)
{
	u64 timeout_ns = pkg->settings[index].successor_timeout_ns;

	if (timeout_ns == CONF_NO_WAIT_NS ||
	    pkg_depend_successor(pkg, index, pkg->self) == PKG_NOBODY)
		return false;
	if (timeout_ns == CONF_NO_TIMEOUT)
		return true;
	if (!local->successors_ns)
		local->successors_ns = pkg->now_ns;
	if (pkg->now_ns >= local->successors_ns + timeout_ns)
		return false;
	pkg_wake(pkg, local->successors_ns + timeout_ns);
	return true;
}

static void halt_here(struct pkg *pkg, struct pkg_slot *slot, struct pkg_local *local)
{
	if (local->phase == PKG_BUSY_HALTING)
		return;
	if (local->run == slot->record.run && local->halt_over &&
	    local->repeats == slot->record.repeats)
		return;
	if (!pkg->assist_ready || successors_first(pkg, slot->index, local))
		return;
	if (slot->ticket.unstarted && !local->left) {
		pkg_run_begin(&pkg->settings[slot->index], slot->record.run, PKG_IDLE);
		local->repeats = slot->record.repeats;
		local->halt_over = true;
	} else if (!pkg_queue_delays_halt(pkg, slot)) {
		pkg_node_halt_begin(pkg, slot, slot->record.run);
	}
}

/* PKG_RECOVERY_RESET is committed.  A disk that hangs does not hold up the reset. */
static void sync_and_reset(struct pkg *pkg, struct pkg_slot *slot, struct pkg_local *local)
{
	if (!local->sync_ns) {
		local->sync_ns = pkg->now_ns;
		pkg->synced = false;
		slot->todo |= PKG_TODO_SYNC;
	}
	if (pkg->synced || pkg->now_ns >= local->sync_ns + PKG_SYNC_NS)
		toc(pkg, slot->index, slot->record.why);
	else
		pkg_wake(pkg, local->sync_ns + PKG_SYNC_NS);
}

/* The halt has failed, says the record. */
static void stuck_here(struct pkg_local *local)
{
	local->left = PKG_LEFT_STUCK;
	local->on_remains = false;
	local->halt_over = false;	/* cmhaltpkg may try again */
}

/* Running here says the record; is it? */
static void running_here(struct pkg *pkg, struct pkg_slot *slot, struct pkg_local *local)
{
	if (!pkg->assist_ready)
		return;
	if (local->run != slot->record.run || (local->phase != PKG_UP && !local->failure)) {
		pkg_run_begin(&pkg->settings[slot->index], slot->record.run, PKG_IDLE);
		local->failure = slot->record.detached ? PKG_WHY_NODE_LOST : PKG_WHY_LOST_TRACK;
	}
	pkg_detach_here(pkg, &slot->record, local);
}

/* What still runs here must end: the package is not ours, or this node withdraws. */
void pkg_node_halt_unasked(struct pkg *pkg, struct pkg_slot *slot, struct pkg_local *local)
{
	struct pkg_settings *settings = &pkg->settings[slot->index];

	/* The administrator has released the record, and vouches that nothing is left. */
	if (local->left == PKG_LEFT_STUCK && local->phase == PKG_IDLE)
		local->left = PKG_LEFT_NOTHING;
	if (!pkg->assist_ready || local->phase == PKG_BUSY_HALTING)
		return;
	/* The record of this node's instance is still to come; it may say "detached". */
	if (settings->multi && !slot->record.instance && pkg_place_listed(settings, pkg->self))
		return;
	if (local->left)
		pkg_node_halt_begin(pkg, slot, local->run);
	else if (local->run)
		pkg_run_begin(settings, 0, PKG_IDLE);
}

/* After an amendment, or a change just before the start. STORED: old records have no digest. */
static bool definition_is_news(const struct pkg_record *r, const struct pkg_local *local)
{
	return r->definition && local->rules.definition && r->definition != local->rules.definition;
}

static enum pkg_report_kind report_due(const struct pkg_slot *slot, const struct pkg_local *local)
{
	/* Any report tells the coordinator that a stall is over. */
	enum pkg_report_kind busy = pkg_stall_open(&slot->record) ? PKG_REPORT_RESTARTS :
				    PKG_REPORT_NONE;

	if (local->run != slot->record.run || local->solo.active)
		return PKG_REPORT_NONE;
	if (local->reset || pkg_stalled(&slot->record, local))
		return PKG_REPORT_FAILED;
	switch (slot->record.state) {
	case PKG_STARTING:
		if (local->failure)
			return PKG_REPORT_FAILED;
		if (!local->start_over || local->start_failed_ns)
			return busy;
		return local->start_outcome == PKG_OK ? PKG_REPORT_STARTED :
		       PKG_REPORT_START_FAILED;
	case PKG_RUNNING:
		if (local->failure)
			return PKG_REPORT_FAILED;
		if (memcmp(local->restarts, slot->record.restarts, sizeof(local->restarts)) ||
		    slot->record.writes != pkg_writes_here(local) ||
		    pkg_service_failing(local, &slot->record) != slot->record.failing ||
		    definition_is_news(&slot->record, local) ||
		    local->flip == slot->record.version || local->sending.state.stage)
			return PKG_REPORT_RESTARTS;
		return PKG_REPORT_NONE;
	case PKG_HALTING:
		if (!local->halt_over || local->inquiry_ns)
			return busy;
		return local->halt_outcome == PKG_OK ? PKG_REPORT_HALTED : PKG_REPORT_HALT_FAILED;
	default:
		return PKG_REPORT_NONE;
	}
}

void pkg_node_report(const struct pkg *pkg, u16 n, struct pkg_report *report)
{
	const struct pkg_slot *slot = &pkg->slot[n];
	const struct pkg_local *local = &pkg->settings[slot->index].local;

	core_assert(slot->index != PKG_NOBODY);
	memset(report, 0, sizeof(*report));
	report->kind = report_due(slot, local);
	report->slot = n;
	report->run = local->run;
	report->incarnation = pkg->incarnation;
	report->stalled = pkg_stalled(&slot->record, local);
	report->witnessed = report->stalled &&
			    pkg_storage_move_helps(pkg, &pkg->settings[slot->index]);
	report->why = report->stalled ? PKG_WHY_HALT_TIMEOUT : local->failure;
	report->clean = local->start_clean;
	report->outcome = slot->record.state == PKG_HALTING ? local->halt_outcome :
			  local->start_outcome;
	memcpy(report->restarts, local->restarts, sizeof(report->restarts));
	report->reset = local->reset || report->stalled;
	report->failing = pkg_service_failing(local, &slot->record);
	report->fact = local->fact;
	report->flip = local->flip;
	report->writes = pkg_writes_here(local);
	report->sight = (u8)local->sight;
	report->repeats = local->repeats;
	report->commanded = pkg->now_ns < local->commanded_ns;
	report->definition = local->rules.definition;
	report->migration = local->sending.state;
	if (report->kind == PKG_REPORT_STARTED && local->resumed)
		report->migration.stage = PKG_MIGRATION_DONE;
}

static void report_settle(struct pkg *pkg, u16 n, struct pkg_local *local)
{
	struct pkg_slot *slot = &pkg->slot[n];
	enum pkg_report_kind kind = report_due(slot, local);

	if (kind == PKG_REPORT_NONE) {
		local->told = PKG_REPORT_NONE;
		slot->todo &= ~(u32)PKG_TODO_REPORT;
		return;
	}
	if (kind != local->told || pkg->now_ns >= local->told_ns + PKG_REPEAT_NS) {
		local->told = kind;
		local->told_ns = pkg->now_ns;
		if (pkg_is_coordinator(pkg))
			pkg_node_report(pkg, n, &slot->report);
		else
			slot->todo |= PKG_TODO_REPORT;
	}
	pkg_wake(pkg, local->told_ns + PKG_REPEAT_NS);
}

/* Without cmsrvassistd this node can neither watch nor halt a package that it owns. */
static void assist_settle(struct pkg *pkg, const struct pkg_slot *slot)
{
	struct pkg_settings *settings = &pkg->settings[slot->index];

	if (pkg->assist_ready || !pkg->assist_lost_ns)
		return;
	if (pkg->now_ns < pkg->assist_lost_ns + PKG_ASSIST_GRACE_NS) {
		pkg_wake(pkg, pkg->assist_lost_ns + PKG_ASSIST_GRACE_NS);
		return;
	}
	if (settings->local.run != slot->record.run)
		pkg_run_begin(settings, slot->record.run, PKG_IDLE);
	pkg_node_reset(pkg, slot->index, PKG_WHY_LOST_TRACK);
}

static void settle_slot(struct pkg *pkg, u16 n)
{
	struct pkg_slot *slot = &pkg->slot[n];
	struct pkg_settings *settings = pkg_slot_settings(pkg, n);

	if (!slot->known || !settings || pkg_slot_here(pkg, settings) != n)
		return;
	pkg_receive_settle(pkg, n);
	pkg_solo_review(pkg, n);
	if (!pkg_owned_here(pkg, slot)) {
		if (!slot->record.detached || slot->record.owner != pkg->self)
			pkg_node_halt_unasked(pkg, slot, &settings->local);
		return;
	}
	assist_settle(pkg, slot);
	if (pkg->withdraws) {
		pkg_withdraw_settle(pkg, slot, &settings->local);
		return;
	}
	if (slot->record.state == PKG_RUNNING)
		pkg_send_settle(pkg, n);
	pkg_watched_settle(pkg, slot->index);
	pkg_service_settle(pkg, settings);
	pkg_primary_settle(pkg, slot->index);
	pkg_yield_settle(pkg, slot->index);
	pkg_stall_settle(pkg, slot);
	if (pkg_stalled(&slot->record, &settings->local) && pkg_reset_granted(&slot->record))
		toc(pkg, slot->index, slot->record.why);
	if (reset_settle(pkg, slot, &settings->local) || pkg_solo_settle(pkg, slot))
		;	/* a reset is asked for below */
	else if (slot->record.state == PKG_STARTING)
		start_here(pkg, slot, &settings->local);
	else if (slot->record.state == PKG_RUNNING)
		running_here(pkg, slot, &settings->local);
	else if (slot->record.recovery == PKG_RECOVERY_RESET && pkg_reset_granted(&slot->record))
		sync_and_reset(pkg, slot, &settings->local);
	else if (slot->record.state == PKG_HALTING)
		halt_here(pkg, slot, &settings->local);
	else
		stuck_here(&settings->local);
	report_settle(pkg, n, &settings->local);
}

void pkg_node_status_fill(const struct pkg *pkg, struct pkg_node_status *status)
{
	memset(status, 0, sizeof(*status));
	status->incarnation = pkg->incarnation;
	pkg_lack_fill(pkg, status);
	status->leaving = pkg->leaving;
	status->attended = pkg->attended;
	pkg_ready_fill(pkg, status);
	status->recalls = pkg->detach.recalling;
	status->arbiter_lost = pkg->arbiter_lost;
}

void pkg_node_status_take(struct pkg *pkg, u16 node, const struct pkg_node_status *status)
{
	if (pkg_ready_differs(pkg, &pkg->node[node], status)) {
		pkg->plan.valid = false;
		pkg->shared.changes++;
	}
	if (memcmp(pkg->node[node].unfit, status->unfit, sizeof(status->unfit)) ||
	    memcmp(pkg->node[node].unready, status->unready, sizeof(status->unready)))
		pkg->stirred_ns = pkg->now_ns;
	memcpy(&pkg->node[node], status, sizeof(*status));
}

void pkg_node_status_own(struct pkg *pkg)
{
	struct pkg_node_status status;

	pkg_node_status_fill(pkg, &status);
	pkg_node_status_take(pkg, pkg->self, &status);
	pkg_yield_share(pkg, &status);
}

void pkg_node_settle(struct pkg *pkg)
{
	/* Before the first view the records may be incomplete. */
	if (!pkg->view.epoch)
		return;
	pkg->toc_waits = pkg->toc_waits && pkg->toc_package < pkg->settings_count &&
			 toc(pkg, pkg->toc_package, pkg->toc_why);
	pkg_recall_settle(pkg);
	pkg_probe_settle(pkg);
	pkg_storage_settle(pkg);
	pkg_ready_settle(pkg);
	pkg_queue_count(pkg);
	for (u16 i = 0; i < pkg->settings_count; i++) {
		u16 n = pkg_slot_here(pkg, &pkg->settings[pkg->queue.order[i]]);

		if (n != PKG_NOBODY)
			settle_slot(pkg, n);
	}
	if (pkg->now_ns >= pkg->status_ns + PKG_STATUS_NS)
		pkg->tell_status = true;
	if (pkg->tell_status && pkg_is_coordinator(pkg)) {
		pkg_node_status_own(pkg);
		pkg->status_ns = pkg->now_ns;
		pkg->tell_status = false;
	}
	if (pkg->tell_status)
		pkg->status_ns = pkg->now_ns;
	pkg_wake(pkg, pkg->status_ns + PKG_STATUS_NS);
}

/* Everything is told again: the coordinator may be a new one. */
void pkg_node_view(struct pkg *pkg)
{
	for (u16 i = 0; i < pkg->settings_count; i++)
		pkg->settings[i].local.told = PKG_REPORT_NONE;
	pkg->tell_status = true;
}

/* The local half of a package, if @run is the one it works on in @phase. */
struct pkg_local *pkg_node_local(struct pkg *pkg, u16 index, u32 run, enum pkg_phase phase)
{
	struct pkg_local *local;

	if (index >= pkg->settings_count)
		return NULL;
	local = &pkg->settings[index].local;
	return local->run == run && local->phase == phase ? local : NULL;
}

void pkg_node_start_done(struct pkg *pkg, const struct pkg_event *event)
{
	struct pkg_local *local = pkg_node_local(pkg, event->done.package, event->done.run,
						 PKG_BUSY_STARTING);
	bool again = event->done.outcome == PKG_RESTART;

	if (!local)
		return;
	local->start_over = true;
	local->start_outcome = event->done.outcome;
	pkg_ready_started(pkg, event->done.package, event->done.outcome);
	if (event->done.outcome == PKG_OK) {
		local->phase = PKG_UP;
		local->start_clean = true;
		local->on_remains = false;
		pkg_service_up(pkg, &pkg->settings[event->done.package]);
		return;
	}
	local->phase = PKG_IDLE;
	local->sight = event->done.sight;
	local->start_clean = event->done.clean && !local->on_remains;
	local->left = local->start_clean ? PKG_LEFT_NOTHING : PKG_LEFT_STUCK;
	/* After a clean undo the fact names the step that failed, and not one that is left. */
	if (!local->reset && event->done.clean == local->start_clean)
		local->fact = event->done.fact;
	local->failure = local->reset ? local->failure : PKG_WHY_NONE;
	if ((again || event->done.outcome == PKG_TIMEOUT) && local->rules.node_fail_fast)
		pkg_node_reset(pkg, event->done.package,
			       again ? PKG_WHY_RUN_RESTART : PKG_WHY_RUN_TIMEOUT);
	else
		pkg_storage_start_failed(pkg, event->done.package);
}

void pkg_node_halt_done(struct pkg *pkg, const struct pkg_event *event)
{
	struct pkg_local *local = pkg_node_local(pkg, event->done.package, event->done.run,
						 PKG_BUSY_HALTING);

	if (!local)
		return;
	local->phase = PKG_IDLE;
	/* A halt that interrupts a start takes back only that start's steps: a full one follows. */
	local->halt_over = event->done.outcome != PKG_OK || !local->on_remains;
	local->on_remains = false;
	if (local->halt_over)
		local->left = event->done.outcome == PKG_OK ? PKG_LEFT_NOTHING : PKG_LEFT_STUCK;
	local->halt_outcome = event->done.outcome;
	if (event->done.commanded)
		local->commanded_ns = UINT64_MAX;
	local->sight = event->done.sight;
	local->fact = event->done.fact;
	local->start_over = false;
	local->failure = PKG_WHY_NONE;
	if (event->done.outcome == PKG_TIMEOUT && local->rules.node_fail_fast)
		pkg_node_reset(pkg, event->done.package, PKG_WHY_HALT_TIMEOUT);
	else if (event->done.outcome != PKG_OK)
		pkg_storage_halt_failed(pkg, event->done.package);
}

void pkg_node_need(struct pkg *pkg, const struct pkg_event *event)
{
	static const enum pkg_reason why[PKG_NEEDS] = {
		[PKG_NEED_SUBNET] = PKG_WHY_SUBNET,
		[PKG_NEED_ROUTE] = PKG_WHY_SUBNET,
		[PKG_NEED_RESOURCE] = PKG_WHY_RESOURCE,
		[PKG_NEED_DEPENDENCY] = PKG_WHY_DEPENDENCY,
	};
	u16 index = event->need.package;
	struct pkg_settings *settings;
	u8 mask, fatal = 1U << PKG_NEED_SUBNET | 1U << PKG_NEED_RESOURCE;

	if (index >= pkg->settings_count || event->need.need >= PKG_NEEDS)
		return;
	settings = &pkg->settings[index];
	mask = (u8)(1U << event->need.need);
	pkg->tell_status = true;
	if (event->need.met) {
		settings->local.unmet &= (u8)~mask;
		return;
	}
	settings->local.unmet |= mask;
	if (settings->local.phase != PKG_UP && settings->local.phase != PKG_BUSY_STARTING)
		return;
	if (event->need.need == PKG_NEED_START || event->need.need == PKG_NEED_DISKS)
		return;
	if (!pkg_watched(pkg, index))
		settings->local.deferred = true;
	else if (settings->local.rules.node_fail_fast && mask & fatal)
		pkg_node_reset(pkg, index, why[event->need.need]);
	else if (settings->replicas && event->need.need == PKG_NEED_RESOURCE)
		return;		/* see pkg_yield_settle() */
	else if (!settings->local.failure)
		settings->local.failure = why[event->need.need];
}

void pkg_need_set(struct pkg *pkg, u16 package, enum pkg_need need, bool met)
{
	const struct pkg_event event = { .need = { .package = package, .need = need, .met = met } };

	pkg_node_need(pkg, &event);
}
