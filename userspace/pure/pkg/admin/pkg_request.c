// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What the coordinator answers to the wish of an administrator: not now, no (and
 * why), or accepted.  Accepted means proposed; the node that asked watches the
 * committed records itself, so that nothing is lost with the coordinator.
 */
#include "pkg_request.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_decide.h>
#include <pkg/decide/pkg_drain.h>
#include <pkg/decide/pkg_maintenance.h>
#include <pkg/decide/pkg_move_check.h>
#include <pkg/decide/pkg_multi.h>
#include <pkg/decide/pkg_recall.h>
#include <pkg/decide/pkg_restart.h>
#include <pkg/decide/pkg_target.h>
#include <pkg/migrate/pkg_migrate.h>
#include <pkg/pkg_detach.h>
#include <pkg/place/pkg_after.h>
#include <pkg/place/pkg_answers.h>
#include <pkg/place/pkg_depend.h>

struct work {
	struct pkg *pkg;
	struct pkg_slot *slot;
	struct pkg_settings *settings;
	const struct pkg_request *request;
	struct pkg_reply *reply;
	struct pkg_record next;
	u16 from;
	u16 n;
};

static void refuse(struct work *w, enum pkg_result result, u16 node)
{
	w->reply->answer = PKG_ANSWER_RESULT;
	w->reply->result = result;
	w->reply->node = node;
}

/*
 * No node to start on.  Soon after a view that may only mean that the nodes have
 * not yet said that they are able: then the answer is to ask again.
 */
void pkg_request_refuse(const struct pkg *pkg, const struct pkg_obstacle *obstacle,
			struct pkg_reply *reply)
{
	if (obstacle->result == PKG_E_NODE_UNABLE &&
	    pkg->now_ns < pkg->view_ns + PKG_STATUS_WAIT_NS)
		return;
	reply->other = obstacle->other;
	if (obstacle->result == PKG_E_DEPENDENCY || obstacle->result == PKG_E_EXCLUDED) {
		const struct pkg_settings *other = &pkg->settings[obstacle->other];

		/* The same if the other package is on its way to what this one needs. */
		if (pkg_record_on(pkg, other, obstacle->node)->state ==
		    (obstacle->result == PKG_E_DEPENDENCY ? PKG_STARTING : PKG_HALTING))
			return;
		reply->other = other->slot;
	}
	if (obstacle->result == PKG_E_STRANDS)
		reply->other = pkg->settings[obstacle->other].slot;
	reply->answer = PKG_ANSWER_RESULT;
	reply->result = obstacle->result;
	reply->node = obstacle->node;
}

void pkg_request_refuse_move(const struct pkg *pkg, const struct pkg_obstacle *obstacle,
			     u16 package, struct pkg_reply *reply)
{
	u16 slot = package == PKG_NOBODY ? reply->slot : pkg->settings[package].slot;

	/* A node that has refused the package is avoided for a moment: then ask again. */
	if (obstacle->result == PKG_RESULTS || pkg->now_ns < pkg->slot[slot].avoid_until_ns)
		return;
	pkg_request_refuse(pkg, obstacle, reply);
	if (slot != reply->slot)
		reply->about = (u16)(slot + 1);
}

/* Checks @node, or chooses one if it is 0. Return: the node; 0: the request is answered. */
static u16 node_for(struct work *w, const struct pkg_record *record, u16 node)
{
	struct pkg_obstacle found;

	pkg_load_count(w->pkg);
	found = node ? pkg_start_check(w->pkg, w->n, record, node) :
		pkg_start_choose(w->pkg, w->n, record);
	if (found.result == PKG_DONE)
		return found.node;
	pkg_request_refuse(w->pkg, &found, w->reply);
	return 0;
}

/* Under way already, or done: the records from now on will tell. */
static void follow(struct work *w)
{
	w->reply->answer = PKG_ANSWER_ACCEPTED;
	w->reply->version = w->slot->record.version;
	w->reply->run = w->slot->record.run;
}

static void accept_next(struct work *w)
{
	w->next.attempts = 0;
	pkg_propose(w->pkg, w->n, &w->next);
	w->pkg->plan.valid = false;
	w->reply->answer = PKG_ANSWER_ACCEPTED;
	w->reply->version = w->slot->proposed.version;
	w->reply->run = w->next.run;
}

static bool owner_lost(const struct work *w)
{
	return w->next.owner && !core_view_holds(&w->pkg->view, w->next.owner,
						 w->next.incarnation);
}

/* With one instance the package is started again.  Return: false if that has to wait. */
static bool common_release(struct work *w)
{
	const struct pkg_record *before = &w->pkg->slot[w->settings->slot].record;
	struct pkg_record common = *before;

	pkg_multi_unhold(w->pkg, w->settings, w->next.home, &common);
	if (common.held == before->held && common.auto_run == before->auto_run)
		return true;
	if (w->pkg->open + 2 > PKG_PROPOSALS_MAX)
		return false;
	pkg_propose(w->pkg, w->settings->slot, &common);
	return true;
}

static void request_run(struct work *w)
{
	u16 node = w->request->node;

	if (w->pkg->cluster.state != PKG_CLUSTER_OPEN)
		return refuse(w, PKG_E_HALTING, 0);
	if (w->request->manual.omit && !w->next.maintenance)
		return refuse(w, PKG_E_NO_MAINTENANCE, 0);
	if (w->next.state == PKG_STARTING || w->next.state == PKG_RUNNING) {
		if (w->request->again && (!node || w->next.owner == node))
			return follow(w);
		return refuse(w, PKG_E_RUNNING, w->next.owner);
	}
	if (w->next.state == PKG_HALTING || owner_lost(w) ||
	    !pkg_maintenance_vacate(w->pkg, w->n, node))
		return;
	if (w->next.state == PKG_HALT_FAILED) {
		/* Only where the pieces are can a start clear them away. */
		if (node && node != w->next.owner)
			return refuse(w, PKG_E_HALT_FAILED, w->next.owner);
		node = w->next.owner;
	}
	node = node_for(w, &w->next, node);
	if (!node || pkg_after_delays_run(w->pkg, w->slot->index, node) ||
	    (w->next.instance && !common_release(w)))
		return;
	if (w->next.instance) {
		w->next.held = PKG_HELD_NO;
		w->next.auto_run = true;
	}
	w->next.why = PKG_WHY_ADMIN;
	w->next.commanded = true;
	pkg_move_cancel(&w->next);
	pkg_record_start(w->pkg, &w->next, node);
	w->next.omit = w->request->manual.omit;
	accept_next(w);
}

/* With @force the package gets back the AUTO_RUN that the failed halt has disabled. */
static void request_recover(struct work *w)
{
	if (w->next.state == PKG_HALTING)
		return;
	if (w->next.state != PKG_HALT_FAILED || owner_lost(w))
		return follow(w);
	if (!pkg_recovery_is_automatic(w->pkg, w->n) || w->next.held & PKG_HELD_HALTED)
		return refuse(w, PKG_E_HALT_FAILED, w->next.owner);
	w->next.auto_run |= w->request->force;
	pkg_recovery_take_over(&w->next);
	accept_next(w);
}

/* See pkg_request.repeat. The record of a lost owner is released after its takeover wait. */
static void request_repeat(struct work *w)
{
	if (owner_lost(w))
		return;
	if (w->next.state != PKG_HALT_FAILED)
		return follow(w);
	pkg_recovery_repeat(&w->next);
	accept_next(w);
}

/*
 * --abandon and a discard let a halt that has failed count as done. The first vouches only for
 * the failure that it has seen.  Return: false while the request has to wait, or if it is refused.
 */
static bool failed_halt_release(struct work *w)
{
	const struct pkg_manual *manual = &w->request->manual;
	bool failed = w->next.state == PKG_HALT_FAILED;

	if (!manual->discard && !(manual->abandon && failed && w->request->run == w->next.run))
		return true;
	if (!failed || owner_lost(w))
		return !failed && w->next.state != PKG_HALTING;
	if (manual->discard && !(w->next.untried && w->next.sight == PKG_SIGHT_NOTHING)) {
		refuse(w, PKG_E_HALT_FAILED, w->next.owner);
		return false;
	}
	pkg_record_release(&w->next, PKG_WHY_ADMIN);
	return true;
}

static void request_halt(struct work *w)
{
	bool wanted = w->next.auto_run || w->next.target || w->next.owed;

	if (w->request->node && w->next.owner != w->request->node && !w->next.instance)
		return refuse(w, PKG_E_NOT_RUNNING, w->request->node);
	/* A paused guest cannot shut down. */
	if (w->next.migration == PKG_MIGRATION_HANDOVER || !failed_halt_release(w))
		return;
	pkg_record_hold(w->settings, &w->next);
	w->next.owed = false;
	pkg_move_cancel(&w->next);
	if (w->slot->record.state == PKG_HALTED && !wanted)
		return refuse(w, w->request->again ? PKG_DONE : PKG_E_NOT_RUNNING, 0);
	if (w->next.state == PKG_HALTED || owner_lost(w))
		w->next.why = PKG_WHY_ADMIN;
	else if (w->next.state == PKG_HALTING && !wanted && w->slot->record.held == w->next.held)
		return follow(w);
	else if (w->next.state != PKG_HALTING || w->next.recovery <= PKG_RECOVERY_REPEAT)
		pkg_record_halt(&w->next, PKG_WHY_ADMIN, PKG_HALT_USER);
	accept_next(w);
}

/* Is what it asks for under way, or done since it was first asked? */
static bool move_follow(struct work *w)
{
	const struct pkg_request *request = w->request;
	const struct pkg_record *r = &w->next;
	u16 going = r->target ?: pkg_receiver(r) ?: r->owner;

	if ((r->move == PKG_MOVE_OUT || pkg_migrates(r)) &&
	    (!request->node || request->node == going)) {
		follow(w);
		w->reply->node = going;
		w->reply->run += r->state != PKG_STARTING;
		return true;
	}
	if (!request->again || r->state == PKG_HALTED)
		return false;
	if (request->node ? request->node != going : r->target || r->run == request->run)
		return false;
	follow(w);
	return true;
}

static void request_move(struct work *w)
{
	struct pkg_moves own = { 1, { { .id = w->slot->index, .node = w->request->node } } };
	struct pkg_obstacle found;
	u16 about;

	if (w->pkg->cluster.state != PKG_CLUSTER_OPEN)
		return refuse(w, PKG_E_HALTING, 0);
	if (w->request->moves.count)
		return pkg_target_request(w->pkg, w->request, w->reply);
	if (move_follow(w) || w->next.target)
		return;
	if (w->next.state == PKG_HALTED || w->next.state == PKG_HALT_FAILED)
		return refuse(w, w->next.state == PKG_HALTED ? PKG_E_NOT_RUNNING :
			      PKG_E_HALT_FAILED, w->next.owner);
	if (w->next.state != PKG_RUNNING || owner_lost(w))
		return;
	if (pkg_migrates(&w->next))
		return refuse(w, PKG_E_MIGRATING, w->next.receiver);
	if (w->request->node == w->next.owner)
		return refuse(w, PKG_E_RUNNING, w->next.owner);
	found = pkg_move_check(w->pkg, &own, &about);
	if (found.result != PKG_DONE)
		return pkg_request_refuse_move(w->pkg, &found, about, w->reply);
	if (pkg_migrate_possible(w->pkg, w->n))
		pkg_migrate_begin(w->pkg, &w->next, PKG_WHY_ADMIN, found.node);
	else
		pkg_move_send(&w->next, PKG_MOVE_OUT, found.node, PKG_HALT_USER);
	accept_next(w);
	w->reply->node = found.node;
	w->reply->run++;
}

static void request_restart(struct work *w)
{
	struct pkg_record *r = &w->next;
	struct pkg_obstacle found;
	u16 about = w->n;

	if (w->pkg->cluster.state != PKG_CLUSTER_OPEN)
		return refuse(w, PKG_E_HALTING, 0);
	/* A start that comes after the request is all that it asks for. */
	if ((r->restart && r->target) || (w->request->run && r->run > w->request->run)) {
		w->reply->node = w->request->node ?: r->home;
		return follow(w);
	}
	if (r->target || r->state == PKG_HALTING)
		return;
	if (r->state == PKG_HALT_FAILED)
		return refuse(w, PKG_E_HALT_FAILED, r->owner);
	if (!r->owner || (w->request->node && w->request->node != r->owner))
		return refuse(w, PKG_E_NOT_RUNNING, w->request->node);
	found = pkg_restart_check(w->pkg, w->n, &about);
	if (found.result == PKG_RESULTS)
		return;
	if (found.result != PKG_DONE) {
		w->reply->about = (u16)(about + 1);
		return pkg_request_refuse(w->pkg, &found, w->reply);
	}
	pkg_move_send(r, PKG_MOVE_NONE, r->owner, PKG_HALT_USER);
	r->restart = true;
	accept_next(w);
	w->reply->node = r->owner;
}

/* Notes what is to outlive the cluster, in @w->next and in @barred.  Return: it has changed. */
static bool switch_keep(struct work *w, bool enable, u8 barred[PKG_NODE_BYTES])
{
	u16 node = w->request->node;
	bool news;

	pkg_bar_ordered(&w->next, barred);
	news = node && pkg_bit_get(barred, (u16)(node - 1)) == enable;
	if (node)
		pkg_bit_set(barred, (u16)(node - 1), !enable);
	else
		w->next.owed &= enable;
	if (!node || (enable && w->next.instance))
		w->next.held = enable ? PKG_HELD_NO : w->next.held | PKG_HELD_DISABLED;
	return news || w->next.held != w->slot->record.held || w->next.owed != w->slot->record.owed;
}

/* cmmodpkg -e, -d */
static void request_switch(struct work *w, bool enable)
{
	u16 node = w->request->node;
	bool whole = !node || w->next.instance;
	u8 barred[PKG_NODE_BYTES];
	bool now;

	if (node && !pkg_place_listed(w->settings, node))
		return refuse(w, PKG_E_NODE, node);
	/* An abort may come too late, and the guest would then have to boot. */
	if (!enable && pkg_migrates(&w->next) && node == w->next.receiver)
		return refuse(w, PKG_E_MIGRATING, node);
	now = node ? !pkg_bit_get(w->next.disabled, (u16)(node - 1)) : w->next.auto_run;
	/* The halt has failed since the request began. */
	if (whole && enable && w->next.state == PKG_HALT_FAILED)
		return refuse(w, PKG_E_HALT_FAILED, w->next.owner);
	if (enable && w->next.instance && !w->next.auto_run) {
		w->next.auto_run = true;
		now = false;
	}
	/* From now on the switch is the administrator's, whoever has set it. */
	if (node && pkg_bit_get(w->next.expiring, (u16)(node - 1))) {
		pkg_bit_set(w->next.expiring, (u16)(node - 1), false);
		now = !enable;
	}
	w->next.expired = false;
	if (!switch_keep(w, enable, barred) && now == enable && !w->next.attempts)
		return refuse(w, PKG_DONE, node);
	if (!node && enable)
		w->next.resets = 0;
	if (node)
		pkg_bit_set(w->next.disabled, (u16)(node - 1), !enable);
	else
		w->next.auto_run = enable;
	accept_next(w);
	pkg_bar_order(&w->slot->proposed, barred);
}

/* Of a halted package: the named node, else one with an active service, else the asker's. */
static bool unguarded_choose(struct work *w)
{
	u16 named = w->request->node;
	u16 node = named ?: pkg_place_listed(w->settings, w->from) ? w->from : w->next.home;
	struct pkg_obstacle found;

	if (!pkg_maintenance_vacate(w->pkg, w->n, node))
		return false;
	found = pkg_answers_check(w->pkg, w->slot->index, node, NULL);
	w->next.unguarded = found.node;
	if (!named || found.result == PKG_DONE)
		return true;
	pkg_request_refuse(w->pkg, &found, w->reply);
	return false;
}

/* cmmodpkg -m */
static void request_maintenance(struct work *w, bool on)
{
	struct pkg_obstacle found = pkg_maintenance_set(w->pkg, w->slot->index, &w->next, on);

	if (found.result != PKG_DONE)
		pkg_request_refuse(w->pkg, &found, w->reply);
	else if (!on || w->next.owner || unguarded_choose(w))
		accept_next(w);
}

static bool any_owned(const struct pkg *pkg, u16 *which)
{
	for (u16 i = 0; i < pkg->slot_count; i++) {
		const struct pkg_slot *slot = &pkg->slot[i];

		if (slot->index != PKG_NOBODY && pkg->settings[slot->index].system)
			continue;
		if ((slot->known || slot->pending) && pkg_slot_latest(slot)->owner) {
			*which = i;
			return true;
		}
	}
	return false;
}

static void request_cluster(struct work *w)
{
	struct pkg *pkg = w->pkg;
	bool open = w->request->op == PKG_OP_OPEN_CLUSTER || w->request->cancel;
	u16 which;

	if (pkg->cluster_pending || (!open && pkg_recall_awaits_standby(pkg)))
		return;
	w->reply->answer = PKG_ANSWER_RESULT;
	w->reply->result = PKG_DONE;
	if (open ? pkg->cluster.state == PKG_CLUSTER_OPEN :
		   pkg->cluster.state == PKG_CLUSTER_HALTED)
		return;
	if (!open && !w->request->force && any_owned(pkg, &which)) {
		w->reply->result = PKG_E_HAS_PACKAGES;
		w->reply->slot = which;
		return;
	}
	w->reply->answer = PKG_ANSWER_ACCEPTED;
	w->reply->version = pkg->cluster.version;
	if (!open && pkg->cluster.state == PKG_CLUSTER_HALTING)
		return;
	pkg_cluster_propose(pkg, open ? PKG_CLUSTER_OPEN : PKG_CLUSTER_HALTING, w->from,
			    pkg_node_incarnation(pkg, w->from));
	w->reply->version = pkg->cluster_proposed.version;
}

/* A multi-node package does not move, and a system package runs on all nodes or on none. */
static bool suits_type(const struct work *w)
{
	enum pkg_op op = w->request->op;

	if (w->request->manual.maintenance || w->request->manual.omit)
		return !w->settings->multi;
	if (op == PKG_OP_MOVE && w->request->manual.restart)
		return !w->settings->multi || w->request->node;
	if (op == PKG_OP_HALT || op == PKG_OP_DISABLE)
		return !w->settings->system || !w->request->node ||
		       w->next.state == PKG_HALT_FAILED;
	return !w->settings->multi || op == PKG_OP_RUN || op == PKG_OP_ENABLE;
}

/* See pkg_slot_is_left(). cmmodpkg -e waits for the end of a halt. */
static void request_left(struct work *w)
{
	struct pkg_request whole = *w->request;
	struct work own = *w;

	whole.node = 0;
	own.request = &whole;
	if (whole.op == PKG_OP_HALT)
		request_halt(&own);
	else if (own.next.state == PKG_HALT_FAILED)
		request_switch(&own, true);
}

static void request_package(struct work *w)
{
	if (w->request->repeat)
		return request_repeat(w);
	if (pkg_request_clears(w->request) && pkg_slot_is_left(w->pkg, w->n))
		return request_left(w);
	/* The sender has not seen yet that this record is obsolete. */
	if (pkg_multi_stray(w->settings, &w->next) && w->next.instance && !w->next.owner)
		return;
	if (!suits_type(w))
		return refuse(w, PKG_E_TYPE, 0);
	if (w->settings->multi && !pkg_multi_in_step(w->pkg, w->settings))
		return;
	if (w->settings->multi && !w->next.instance)
		return pkg_multi_request(w->pkg, w->request, w->reply);
	if (w->next.instance && w->request->node != w->next.home)
		return refuse(w, PKG_E_NODE, w->request->node);
	if (w->request->manual.maintenance && pkg_migrates(&w->next))
		return refuse(w, PKG_E_MIGRATING, w->next.receiver);
	if (w->request->manual.maintenance)
		return request_maintenance(w, w->request->op == PKG_OP_ENABLE);
	switch (w->request->op) {
	case PKG_OP_RUN:
		return request_run(w);
	case PKG_OP_HALT:
		return w->request->manual.recover ? request_recover(w) : request_halt(w);
	case PKG_OP_MOVE:
		return w->request->manual.restart ? request_restart(w) : request_move(w);
	case PKG_OP_ENABLE:
		return request_switch(w, true);
	case PKG_OP_DISABLE:
		return request_switch(w, false);
	default:
		return;
	}
}

void pkg_request_answer(struct pkg *pkg, u16 from, const struct pkg_request *request,
			struct pkg_reply *reply)
{
	struct work w = {
		.pkg = pkg, .request = request, .reply = reply, .from = from,
		.n = request->slot,
	};

	memset(reply, 0, sizeof(*reply));
	reply->id = request->id;
	reply->slot = request->slot;
	reply->repeat = request->repeat;
	reply->answer = PKG_ANSWER_RETRY;
	if (!pkg_may_decide(pkg) || !pkg_node_member(pkg, from))
		return;
	if (request->op >= PKG_OP_STANDBY)
		return pkg_drain_request(pkg, request, reply);
	if (request->op >= PKG_OP_HALT_CLUSTER) {
		request_cluster(&w);
		return;
	}
	core_assert(request->slot < PKG_SLOTS);
	w.slot = &pkg->slot[request->slot];
	w.settings = pkg_slot_settings(pkg, request->slot);
	if (!w.slot->known || !w.settings || pkg_detach_request(pkg, request, reply) ||
	    !pkg_may_propose(pkg, request->slot))
		return;
	w.next = w.slot->record;
	request_package(&w);
}
