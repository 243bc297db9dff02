// SPDX-License-Identifier: GPL-2.0-or-later
#include "pkg_drain.h"

#include "pkg_decide.h"
#include "pkg_recall.h"
#include <pkg/admin/pkg_status.h>
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/migrate/pkg_migrate.h>
#include <pkg/place/pkg_place.h>

/* Once a package has waited for a node, the work on its former node may have begun. */
void pkg_drain_seen(const struct pkg *pkg, struct pkg_slot *slot, const struct pkg_record *record)
{
	if (!record->owed || record->stayed_down || record->move || record->instance) {
		slot->drained = 0;
	} else if (record->state == PKG_HALTING && pkg_in_standby(pkg, record->owner)) {
		slot->drained = record->owner;
		slot->tried = 0;
	} else if (record->state == PKG_STARTING) {
		slot->tried = record->owner;
	}
}

/* ---- coordinator half ---- */

/* A dependent may be halted for its predecessor before its own turn has come. */
static bool is_drained(struct pkg *pkg, u16 n, const struct pkg_record *next)
{
	const struct pkg_record *before = &pkg->slot[n].record;

	return (before->state == PKG_STARTING || before->state == PKG_RUNNING) &&
	       next->state == PKG_HALTING && !next->maintenance &&
	       (next->why == PKG_WHY_STANDBY || next->why == PKG_WHY_DEPENDENCY) &&
	       pkg_drain_bars(pkg, pkg_slot_settings(pkg, n), next->owner);
}

void pkg_drain_advance(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	if (next->state == PKG_RUNNING || next->maintenance ||
	    (next->state == PKG_HALT_FAILED && !next->recovery) ||
	    (!pkg_recovery_is_automatic(pkg, n) && !next->evacuated &&
	     (next->why == PKG_WHY_RUN_NO_RESTART || next->why == PKG_WHY_RUN_TIMEOUT)) ||
	    (next->reset == PKG_RESET_LAST && next->reset_run == next->run))
		next->owed = false;
	if (next->state == PKG_RUNNING && next->owner == next->left)
		next->left = 0;
	/* The administrator has chosen another node, though that one was available. */
	if (next->move == PKG_MOVE_OUT && next->target && next->target != next->left &&
	    !pkg_in_standby(pkg, next->left))
		next->left = 0;
	/* A restart, a return or cmrunpkg has sent it to a node that takes nothing now. */
	if (next->move != PKG_MOVE_OUT && !next->maintenance &&
	    pkg_drain_bars(pkg, pkg_slot_settings(pkg, n), next->target))
		next->owed = true;
	if (!is_drained(pkg, n, next))
		return;
	next->owed = true;
	if (!next->instance && !pkg_in_standby(pkg, next->left))
		next->left = next->owner;
}

void pkg_drain_plan(struct pkg *pkg)
{
	u64 awaited = 0;

	for (u16 n = 0; n < pkg->slot_count; n++) {
		u16 node = pkg_slot_latest(&pkg->slot[n])->left;

		if (!pkg_node_member(pkg, node) || pkg->now_ns >= pkg->return_ns[node])
			continue;
		awaited |= 1ULL << pkg_node_position(pkg, node);
		pkg_wake(pkg, pkg->return_ns[node]);
	}
	for (u16 i = 0; i < pkg->settings_count && awaited; i++)
		pkg->plan.goal[i].unchecked |= awaited;
}

void pkg_drain_propose(struct pkg *pkg, const u8 standby[PKG_NODE_BYTES])
{
	pkg_cluster_propose(pkg, pkg->cluster.state, pkg->cluster.owner, pkg->cluster.incarnation);
	memcpy(pkg->cluster_proposed.standby, standby, PKG_NODE_BYTES);
	pkg->plan.valid = false;
}

static bool has_third_node(struct pkg *pkg, u16 n, const struct pkg_settings *settings)
{
	const struct pkg_slot *slot = &pkg->slot[n];

	for (u16 i = 0; i < settings->node_count; i++) {
		u16 node = settings->node[i];

		if (node != slot->drained && node != slot->record.owner &&
		    (pkg_place_check(pkg, n, settings, &slot->record, node) == PKG_DONE ||
		     pkg_place_wait(pkg, &slot->record, node)))
			return true;
	}
	return false;
}

/* The node to which the package returns after the failed start that was reported; 0: none. */
static u16 origin_of(struct pkg *pkg, u16 n)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);
	const struct pkg_slot *slot = &pkg->slot[n];
	bool goes_on = slot->report.outcome == PKG_RESTART || pkg_recovery_is_automatic(pkg, n);
	u16 node = slot->drained;

	if (!settings || !node || node == slot->record.owner || !pkg_node_member(pkg, node) ||
	    pkg_bit_get(slot->record.disabled, (u16)(node - 1)) ||
	    pkg->cluster.state != PKG_CLUSTER_OPEN)
		return 0;
	if (!slot->report.clean || slot->report.outcome == PKG_UNABLE ||
	    (goes_on && pkg_in_standby(pkg, node) && has_third_node(pkg, n, settings)))
		return 0;
	return node;
}

bool pkg_drain_recall(struct pkg *pkg, u16 n)
{
	struct pkg_cluster next = pkg->cluster;
	u16 node = origin_of(pkg, n);

	if (!pkg_in_standby(pkg, node))
		return true;
	pkg_bit_set(next.standby, (u16)(node - 1), false);
	if (!pkg->cluster_pending)
		pkg_drain_propose(pkg, next.standby);
	return false;
}

void pkg_drain_return(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	u16 node = origin_of(pkg, n);

	if (!node)
		return;
	next->auto_run = pkg->slot[n].record.auto_run;
	pkg_move_send(next, PKG_MOVE_BACK, node, PKG_HALT_FAILURE);
}

bool pkg_drain_prune(struct pkg *pkg)
{
	u8 standby[PKG_NODE_BYTES] = { 0 };

	if (pkg_nodes_none(pkg->cluster.standby))
		return false;
	for (u16 node = 1; node <= CORE_NODE_ID_MAX; node++)
		if (pkg_in_standby(pkg, node) && pkg->node_settings[node].configured)
			pkg_bit_set(standby, (u16)(node - 1), true);
	if (!memcmp(standby, pkg->cluster.standby, sizeof(standby)))
		return false;
	pkg_drain_propose(pkg, standby);
	return true;
}

static bool receives_guest(const struct pkg *pkg, u16 node)
{
	for (u16 n = 0; n < pkg->slot_count; n++) {
		const struct pkg_record *r = pkg_slot_latest(&pkg->slot[n]);

		if (pkg_migrates(r) && r->receiver == node)
			return true;
	}
	return false;
}

void pkg_drain_request(struct pkg *pkg, const struct pkg_request *request,
		       struct pkg_reply *reply)
{
	struct pkg_cluster next = pkg->cluster;
	bool on = request->op == PKG_OP_STANDBY;

	if (pkg->cluster_pending || pkg_recall_awaits_standby(pkg))
		return;
	/* A guest that arrives on a node in standby could not be resumed. */
	if (on && receives_guest(pkg, request->node))
		return;
	if (!pkg->node_settings[request->node].configured) {
		reply->answer = PKG_ANSWER_RESULT;
		reply->result = PKG_E_CANCELLED;
		return;
	}
	reply->answer = PKG_ANSWER_ACCEPTED;
	reply->version = pkg->cluster.version;
	if (on == pkg_in_standby(pkg, request->node))
		return;
	pkg->return_ns[request->node] = !on && request->force ? pkg->now_ns + PKG_RETURN_NS : 0;
	pkg_bit_set(next.standby, (u16)(request->node - 1), on);
	pkg_drain_propose(pkg, next.standby);
	reply->version = pkg->cluster_proposed.version;
}

/* ---- the node that has asked ---- */

static bool has_to_go(struct pkg *pkg, u16 n, u16 node)
{
	const struct pkg_record *r = &pkg->slot[n].record;

	return r->owner == node && !r->detached &&
	       pkg_drain_bars(pkg, pkg_slot_settings(pkg, n), node);
}

/* Notes in @ask the packages that the drain concerns.  Return: true while one is on its way. */
static bool under_way(struct pkg *pkg, struct pkg_ask *ask)
{
	u16 node = ask->request.node;
	bool any = false;

	for (u16 n = 0; n < pkg->slot_count; n++) {
		const struct pkg_record *r = &pkg->slot[n].record;
		bool moves = r->state == PKG_STARTING || r->state == PKG_HALTING;
		bool follows = r->why == PKG_WHY_DEPENDENCY && r->fact.by &&
			       pkg_bit_get(ask->move.slots, (u16)(r->fact.by - 1));
		bool here = has_to_go(pkg, n, node);

		if (here || (moves && (follows || (r->owed && r->left == node))))
			pkg_bit_set(ask->move.slots, n, true);
		any |= pkg_bit_get(ask->move.slots, n) &&
		       (moves || (here && r->state == PKG_RUNNING));
	}
	return any;
}

static enum pkg_result outcome_of(struct pkg *pkg, u16 n)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);
	const struct pkg_record *r = &pkg->slot[n].record;

	if (r->state == PKG_HALT_FAILED)
		return PKG_E_HALT_FAILED;
	if (!settings || r->owner || r->instance)
		return PKG_DONE;
	if (pkg_reason_failed(r->why))
		return PKG_E_RUN_FAILED;
	return pkg_wanted(pkg, settings, r) ? PKG_E_STAYS_DOWN : PKG_DONE;
}

/* Return: the worst outcome, of which @ask gets the details. */
static enum pkg_result outcome(struct pkg *pkg, struct pkg_ask *ask)
{
	enum pkg_result worst = PKG_DONE;

	for (u16 n = 0; n < pkg->slot_count; n++) {
		const struct pkg_record *r = &pkg->slot[n].record;
		enum pkg_result own = outcome_of(pkg, n);

		if (!pkg_bit_get(ask->move.slots, n) || own == PKG_DONE ||
		    (worst != PKG_DONE && worst <= own))
			continue;
		worst = own;
		ask->about = pkg->slot[n].index;
		ask->node = own == PKG_E_STAYS_DOWN ? ask->request.node : r->owner ?: r->home;
		ask->why = r->why;
		ask->fact = r->fact;
	}
	return worst;
}

/* A command has ended the standby, or a package that goes back has. */
static void recall_watch(struct pkg *pkg, struct pkg_ask *ask)
{
	enum pkg_result result = PKG_E_CANCELLED;

	for (u16 n = 0; n < pkg->slot_count; n++) {
		const struct pkg_slot *slot = &pkg->slot[n];
		const struct pkg_record *r = &slot->record;

		if (!pkg_bit_get(ask->move.slots, n))
			continue;
		if (r->move == PKG_MOVE_BACK || (slot->drained && r->state == PKG_STARTING) ||
		    pkg_migrates(r))
			return;
		if (!slot->tried || !pkg_reason_failed(r->why) ||
		    (r->owner && (r->owner != ask->request.node || r->state != PKG_RUNNING)))
			continue;
		result = PKG_E_NOT_MOVED;
		ask->about = slot->index;
		ask->node = slot->tried;
		ask->other = r->owner;
		ask->why = r->why;
		ask->fact = r->fact;
	}
	if (!pkg_migrate_ask_failed(pkg, ask))
		pkg_ask_over(ask, result);
}

/* Only the coordinator knows whether a start will follow, so the end waits for a quiet time. */
void pkg_drain_watch(struct pkg *pkg, struct pkg_ask *ask)
{
	enum pkg_result result;
	u64 until_ns;

	if (ask->request.op == PKG_OP_RESUME)
		return pkg_ask_over(ask, PKG_DONE);
	if (!pkg_in_standby(pkg, ask->request.node))
		return recall_watch(pkg, ask);
	if (under_way(pkg, ask)) {
		ask->quiet_ns = 0;
		return;
	}
	ask->quiet_ns = ask->quiet_ns ?: pkg->now_ns;
	result = outcome(pkg, ask);
	until_ns = ask->quiet_ns + (result == PKG_E_STAYS_DOWN && !ask->request.force ?
				    PKG_DRAIN_WAIT_NS : PKG_REPLAN_NS);
	if (result != PKG_DONE && pkg->now_ns < until_ns)
		return pkg_wake(pkg, until_ns);
	pkg_ask_over(ask, result == PKG_E_STAYS_DOWN && ask->request.force ? PKG_DONE : result);
}
