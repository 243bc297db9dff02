// SPDX-License-Identifier: GPL-2.0-or-later
#include <pkg/pkg_solo.h>

#include "pkg_node.h"
#include <pkg/admin/pkg_status.h>
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/migrate/pkg_migrate.h>

#define NEVER	UINT64_MAX

void pkg_solo_allow(struct pkg *pkg, bool allow)
{
	pkg->solo = allow;
}

static bool is_recorded_running(const struct pkg *pkg, const struct pkg_slot *slot)
{
	return pkg_owned_here(pkg, slot) && slot->record.state == PKG_RUNNING &&
	       slot->record.run == pkg->settings[slot->index].local.run;
}

/* Replicated data need the partner. The record must not promise too short a takeover wait. */
static bool needs_no_partner(const struct pkg *pkg, const struct pkg_slot *slot)
{
	const struct pkg_settings *settings = &pkg->settings[slot->index];
	const struct pkg_record *r = &slot->record;

	return !settings->replicas && !settings->primary && !*settings->data.scope &&
	       !r->detached && !pkg_migrates(r) &&
	       settings->writes <= (r->writes == PKG_WRITES_RESERVED ? PKG_WRITES_UNRESERVED :
								       r->writes);
}

/* The slot of @package's run on this node, or NULL. A coordinator's proposals do not count. */
static const struct pkg_slot *owned_slot(const struct pkg *pkg, u16 package)
{
	u16 n = pkg_slot_here(pkg, &pkg->settings[package]);

	return n != PKG_NOBODY && pkg_owned_here(pkg, &pkg->slot[n]) ? &pkg->slot[n] : NULL;
}

/* Can only a run on this node meet the dependency? */
static bool is_met_only_here(const struct pkg *pkg, const struct pkg_edge *edge)
{
	return !edge->down && (edge->location == CONF_SAME_NODE ||
			       (!pkg->settings[edge->to].multi && owned_slot(pkg, edge->to)));
}

static bool needs_one_of(const struct pkg *pkg, u16 package, const u8 *slots)
{
	pkg_for_each_edge(edge, &pkg->settings[package]) {
		const struct pkg_slot *other = owned_slot(pkg, edge->to);

		if (other && is_met_only_here(pkg, edge) &&
		    pkg_bit_get(slots, (u16)(other - pkg->slot)))
			return true;
	}
	return false;
}

/* Finds this node's runs that a halt of @first ends. Return: may it halt and start them all? */
static bool party_find(const struct pkg *pkg, u16 first, u8 slots[PKG_SLOT_BYTES])
{
	if (!pkg->solo || pkg->withdraws || pkg->detach.stage ||
	    !is_recorded_running(pkg, &pkg->slot[first]) ||
	    !needs_no_partner(pkg, &pkg->slot[first]))
		return false;
	memset(slots, 0, PKG_SLOT_BYTES);
	pkg_bit_set(slots, first, true);
	if (pkg->settings[pkg->slot[first].index].successors == PKG_NOBODY)
		return true;
	for (u16 i = 0; i < pkg->settings_count; i++) {
		const struct pkg_slot *slot = owned_slot(pkg, pkg->by_depth[i]);

		if (!slot || slot->record.maintenance || slot->record.state > PKG_RUNNING ||
		    !needs_one_of(pkg, slot->index, slots))
			continue;
		if (!is_recorded_running(pkg, slot) || !needs_no_partner(pkg, slot))
			return false;
		pkg_bit_set(slots, (u16)(slot - pkg->slot), true);
	}
	return true;
}

/* Marks the packages in @slots for a halt. Those that are down already keep their reason. */
static void party_halt(struct pkg *pkg, u16 first, const u8 *slots)
{
	for (u16 n = 0; n < pkg->slot_count; n++) {
		struct pkg_solo *solo;

		if (!pkg_bit_get(slots, n))
			continue;
		solo = &pkg->settings[pkg->slot[n].index].local.solo;
		if (!solo->active) {
			solo->why = PKG_WHY_DEPENDENCY;
			solo->fact = (struct pkg_fact){ .by = (u16)(pkg->slot[first].index + 1) };
			solo->failed = solo->restart = false;
			solo->retry_ns = 0;
			solo->shown = PKG_RUNNING;
		}
		solo->active = solo->halts = true;
	}
	pkg_wake(pkg, pkg->now_ns);
}

/* Keeps the reason of a failure, and sets the same pause as the coordinator would. */
static void failure_note(struct pkg *pkg, struct pkg_slot *slot, enum pkg_reason why, bool retry)
{
	struct pkg_local *local = &pkg->settings[slot->index].local;
	struct pkg_solo *solo = &local->solo;

	solo->failed = true;
	solo->why = why;
	solo->fact = local->fact;
	if (why == PKG_WHY_SUBNET || why == PKG_WHY_RESOURCE)
		return;
	solo->retry_ns = retry && pkg_recovery_is_automatic(pkg, (u16)(slot - pkg->slot)) ?
			 pkg->now_ns + pkg_retry_pause_after(solo->retries) : NEVER;
	solo->retries += solo->retries < UINT8_MAX;
}

/* Looks at what has failed since the last event. */
static void failures_take(struct pkg *pkg, struct pkg_slot *slot, struct pkg_local *local)
{
	u16 n = (u16)(slot - pkg->slot);
	u8 slots[PKG_SLOT_BYTES];

	if (local->failure && !local->solo.halts && party_find(pkg, n, slots)) {
		party_halt(pkg, n, slots);
		failure_note(pkg, slot, local->failure, true);
	} else if (local->solo.active && local->phase == PKG_IDLE && local->start_over) {
		local->start_over = false;
		failure_note(pkg, slot, local->start_outcome == PKG_TIMEOUT ?
			     PKG_WHY_RUN_TIMEOUT : PKG_WHY_RUN_RESTART,
			     !pkg_retry_protects_data(local->start_outcome, &local->fact));
	}
}

static bool successor_halts(const struct pkg *pkg, u16 package)
{
	pkg_for_each_successor(edge, pkg, &pkg->settings[package]) {
		const struct pkg_local *other = &pkg->settings[edge->from].local;
		const struct pkg_slot *slot = owned_slot(pkg, edge->from);

		if (other->solo.halts || other->phase == PKG_BUSY_HALTING ||
		    (slot && slot->record.state == PKG_HALTING && other->phase != PKG_IDLE))
			return true;
	}
	return false;
}

/* Return: true until the halt is over, whether it has worked or not. */
static bool halt_settle(struct pkg *pkg, struct pkg_slot *slot, struct pkg_local *local)
{
	struct pkg_solo *solo = &local->solo;

	if (local->phase == PKG_BUSY_HALTING)
		return true;
	solo->halts |= local->phase == PKG_IDLE && local->left && !local->halt_over;
	if (!solo->halts)
		return false;
	if (local->left && !local->halt_over) {
		if (pkg->assist_ready && !successor_halts(pkg, slot->index))
			pkg_node_halt_begin(pkg, slot, local->run);
		return true;
	}
	solo->halts = false;
	local->failure = PKG_WHY_NONE;
	if (local->left)
		failure_note(pkg, slot, solo->failed ? solo->why : PKG_WHY_HALT_SCRIPT, true);
	pkg_wake(pkg, pkg->now_ns);
	return false;
}

/* A package that @package needs on this node, and that is down; or PKG_NOBODY. */
static u16 predecessor_down(const struct pkg *pkg, u16 package)
{
	pkg_for_each_edge(edge, &pkg->settings[package]) {
		const struct pkg_local *local = &pkg->settings[edge->to].local;
		const struct pkg_slot *slot = owned_slot(pkg, edge->to);

		if (is_met_only_here(pkg, edge) &&
		    (!slot || slot->record.state != PKG_RUNNING || local->solo.active ||
		     local->failure || local->phase != PKG_UP))
			return edge->to;
	}
	return PKG_NOBODY;
}

bool pkg_solo_delays_start(const struct pkg *pkg, u16 package)
{
	u16 needed = predecessor_down(pkg, package);

	return needed != PKG_NOBODY &&
	       (pkg->settings[needed].local.solo.active || pkg->settings[needed].local.failure);
}

static bool may_start(const struct pkg *pkg, u16 package)
{
	const struct pkg_local *local = &pkg->settings[package].local;

	return pkg->assist_ready && !pkg->leaving && !local->unmet && !local->left &&
	       predecessor_down(pkg, package) == PKG_NOBODY;
}

/* The node half reports a failure, so the coordinator halts the package and places it anew. */
static void hand_over(struct pkg *pkg, u16 package)
{
	struct pkg_local *local = &pkg->settings[package].local;

	if (local->solo.failed && local->solo.why != PKG_WHY_HALT_SCRIPT)
		local->failure = local->solo.why;
	else if (predecessor_down(pkg, package) != PKG_NOBODY)
		local->failure = PKG_WHY_DEPENDENCY;
	else
		local->failure = PKG_WHY_NODE_LOST;	/* it is no fault of the package */
	if (local->solo.failed && !local->left)
		local->fact = local->solo.fact;
	local->solo.active = false;
	pkg_wake(pkg, pkg->now_ns);
}

static void start_settle(struct pkg *pkg, struct pkg_slot *slot, struct pkg_local *local)
{
	u16 needed = predecessor_down(pkg, slot->index);
	struct pkg_solo *solo = &local->solo;

	if (!pkg->solo && (solo->failed || !may_start(pkg, slot->index))) {
		if (solo->failed || needed == PKG_NOBODY ||
		    !pkg->settings[needed].local.solo.active)
			hand_over(pkg, slot->index);
	} else if (pkg->now_ns < solo->retry_ns) {
		pkg_wake(pkg, solo->retry_ns);
	} else if (local->left) {
		local->halt_over = false;
		pkg_wake(pkg, pkg->now_ns);
	} else if (may_start(pkg, slot->index)) {
		solo->failed = false;
		pkg_node_start_begin(pkg, slot, local->run);
	}
}

static enum pkg_state state_of(const struct pkg_local *local)
{
	if (local->solo.halts || local->phase == PKG_BUSY_HALTING)
		return PKG_HALTING;
	if (local->phase != PKG_IDLE)
		return local->phase == PKG_UP ? PKG_RUNNING : PKG_STARTING;
	return local->left ? PKG_HALT_FAILED : PKG_HALTED;
}

bool pkg_solo_settle(struct pkg *pkg, struct pkg_slot *slot)
{
	struct pkg_local *local = &pkg->settings[slot->index].local;
	struct pkg_solo *solo = &local->solo;

	if (!is_recorded_running(pkg, slot))
		return false;
	failures_take(pkg, slot, local);
	if (!solo->active)
		return false;
	if (!halt_settle(pkg, slot, local) && local->phase == PKG_IDLE && !solo->held)
		start_settle(pkg, slot, local);
	if (solo->shown != state_of(local))
		slot->todo |= PKG_TODO_CHANGED;
	solo->shown = state_of(local);
	if (solo->shown == PKG_RUNNING) {
		solo->active = false;
		pkg_wake(pkg, pkg->now_ns);
	}
	return solo->active;
}

void pkg_solo_review(struct pkg *pkg, u16 n)
{
	struct pkg_slot *slot = &pkg->slot[n];
	struct pkg_solo *solo = &pkg->settings[slot->index].local.solo;

	if (solo->untold && !pkg->solo && pkg_admin_room(pkg)) {
		solo->untold = false;
		pkg_ask_silently(pkg, solo->enabled ? PKG_OP_ENABLE : PKG_OP_HALT, slot->index);
	}
	if (!is_recorded_running(pkg, slot) || (!solo->active && !pkg->solo))
		*solo = (struct pkg_solo){ .untold = solo->untold,
					   .enabled = solo->untold && solo->enabled };
}

/* ---- requests ---- */

bool pkg_solo_commands(const struct pkg *pkg, u16 package)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	u8 slots[PKG_SLOT_BYTES];

	return !settings->multi && settings->slot != PKG_NOBODY &&
	       party_find(pkg, settings->slot, slots);
}

/* Notes what @op does to AUTO_RUN. That is saved, and asked of the coordinator later. */
static void switch_take(struct pkg *pkg, u16 package, enum pkg_op op)
{
	struct pkg_solo *solo = &pkg->settings[package].local.solo;

	solo->held = op == PKG_OP_HALT;
	solo->enabled = !solo->held && (solo->enabled || op == PKG_OP_ENABLE);
	solo->untold = solo->held || solo->enabled;
	pkg->detach.changes++;
}

static void ask_take(struct pkg *pkg, struct pkg_ask *ask)
{
	struct pkg_local *local = &pkg->settings[ask->package].local;
	u16 n = pkg->settings[ask->package].slot;
	enum pkg_op op = ask->request.op;
	struct pkg_solo *solo = &local->solo;

	ask->solo = true;
	ask->send = false;
	ask->phase = PKG_ASK_ACCEPTED;
	ask->node = pkg->self;
	if (op == PKG_OP_RUN && !solo->active)
		return pkg_ask_over(ask, PKG_E_RUNNING);
	if (op == PKG_OP_MOVE && solo->held)
		return pkg_ask_over(ask, PKG_E_NOT_RUNNING);
	switch_take(pkg, ask->package, op);
	if (op == PKG_OP_ENABLE && !solo->active)
		return pkg_ask_over(ask, PKG_DONE);
	party_find(pkg, n, ask->move.slots);
	if (op == PKG_OP_HALT || op == PKG_OP_MOVE)
		party_halt(pkg, n, ask->move.slots);
	local->halt_over &= !local->left;
	solo->restart = op == PKG_OP_MOVE;
	solo->why = PKG_WHY_ADMIN;
	solo->fact = (struct pkg_fact){ 0 };
	solo->failed = false;
	solo->retry_ns = 0;
	pkg_wake(pkg, pkg->now_ns);
	if (op == PKG_OP_ENABLE)
		pkg_ask_over(ask, PKG_DONE);
}

static bool is_busy(const struct pkg_local *local)
{
	return local->solo.halts || local->phase == PKG_BUSY_STARTING ||
	       local->phase == PKG_BUSY_HALTING ||
	       (local->phase == PKG_IDLE && local->left && !local->halt_over);
}

/* Return: what has come of @ask for the package at @index, which is at rest. */
static enum pkg_result result_of(const struct pkg *pkg, struct pkg_ask *ask, u16 index)
{
	const struct pkg_local *local = &pkg->settings[index].local;
	bool own = index == ask->package;

	ask->about = index;
	ask->why = local->solo.why;
	ask->fact = local->solo.fact;
	if (local->phase == PKG_IDLE && local->left)
		return PKG_E_HALT_FAILED;
	if (ask->request.op == PKG_OP_HALT)
		return !own || local->phase == PKG_IDLE ? PKG_DONE : PKG_E_CANCELLED;
	if (local->phase == PKG_UP || (!own && ask->request.op == PKG_OP_RUN))
		return PKG_DONE;
	if (local->solo.held)
		return own ? PKG_E_CANCELLED : PKG_DONE;
	if (local->solo.failed)
		return PKG_E_RUN_FAILED;
	ask->other = predecessor_down(pkg, index);
	if (ask->other == PKG_NOBODY)
		return PKG_E_NOT_RESTARTED;
	return own ? PKG_E_DEPENDENCY : PKG_DONE;
}

static void ask_watch(struct pkg *pkg, struct pkg_ask *ask)
{
	enum pkg_result result;

	/* A step that has just ended may let the next one begin. */
	if (pkg->deadline_ns <= pkg->now_ns)
		return;
	for (u16 n = 0; n < pkg->slot_count; n++)
		if (pkg_bit_get(ask->move.slots, n) && pkg->slot[n].index != PKG_NOBODY &&
		    is_busy(&pkg->settings[pkg->slot[n].index].local))
			return;
	result = result_of(pkg, ask, ask->package);
	for (u16 n = 0; n < pkg->slot_count && result == PKG_DONE; n++)
		if (pkg_bit_get(ask->move.slots, n) && pkg->slot[n].index != PKG_NOBODY)
			result = result_of(pkg, ask, pkg->slot[n].index);
	if (result == PKG_DONE)
		ask->about = ask->package;
	pkg_ask_over(ask, result);
}

bool pkg_solo_ask(struct pkg *pkg, struct pkg_ask *ask)
{
	const struct pkg_request *request = &ask->request;

	if (ask->phase == PKG_ASK_OVER)
		return ask->solo;
	if (ask->solo)
		ask_watch(pkg, ask);
	else if (pkg->solo && ask->package != PKG_NOBODY &&
		 (!request->node || request->node == pkg->self) &&
		 pkg_solo_covers(request->op, &request->manual, ask->move.all.count) &&
		 pkg_solo_commands(pkg, ask->package))
		ask_take(pkg, ask);
	return ask->solo;
}

bool pkg_solo_status(const struct pkg *pkg, u16 package, struct pkg_status *status)
{
	const struct pkg_local *local = &pkg->settings[package].local;
	const struct pkg_solo *solo = &local->solo;
	u16 needed = solo->active ? predecessor_down(pkg, package) : PKG_NOBODY;

	if (status->state != PKG_RUNNING || status->node != pkg->self)
		return false;
	status->auto_run = solo->enabled || (status->auto_run && !solo->held);
	if (!solo->why)
		return false;
	status->why = solo->why;
	status->fact = solo->fact;
	if (!solo->active)
		return false;
	status->state = state_of(local);
	status->failing = 0;
	status->restart = solo->restart;
	status->status = PKG_STATUS_DOWN;
	if (status->state == PKG_HALTING) {
		status->status = solo->failed ? PKG_STATUS_FAILING : PKG_STATUS_HALTING;
	} else if (status->state == PKG_HALT_FAILED) {
		status->failed = true;
		status->last_halt_failed_node = pkg->self;
		status->why = PKG_WHY_HALT_SCRIPT;
		status->fact = local->fact;
		status->sight = local->sight;
	} else if (status->state == PKG_HALTED) {
		status->failed = solo->failed && pkg_reason_failed(solo->why);
		status->node = 0;
		if (!solo->held && solo->retry_ns != NEVER)
			status->status = PKG_STATUS_START_WAIT;
		if (!solo->held && needed != PKG_NOBODY)
			status->waits = (struct pkg_obstacle){ PKG_E_DEPENDENCY, pkg->self,
							       needed };
	} else {
		status->status = PKG_STATUS_STARTING;
	}
	if (status->failed && !solo->held && solo->retry_ns && solo->retry_ns != NEVER)
		status->retry_s = (u16)(pkg_retry_pause_after(solo->retries - 1) / CORE_NS_PER_S);
	return true;
}
