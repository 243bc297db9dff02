// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Requests of administrators on this node: sent to the coordinator until it
 * answers, asked again after a change of coordinator, then judged by what the
 * committed records say.
 */
#include "pkg_move_ask.h"
#include "pkg_request.h"
#include "pkg_target_ask.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_drain.h>
#include <pkg/decide/pkg_multi.h>
#include <pkg/pkg_detach.h>
#include <pkg/pkg_solo.h>
#include <pkg/place/pkg_answers.h>

void pkg_ask_over(struct pkg_ask *ask, enum pkg_result result)
{
	ask->phase = ask->silent ? PKG_ASK_FREE : PKG_ASK_OVER;
	ask->send = false;
	ask->result = result;
}

bool pkg_admin_room(const struct pkg *pkg)
{
	for (u16 i = 0; i < PKG_ADMIN_MAX; i++)
		if (pkg->ask[i].phase == PKG_ASK_FREE)
			return true;
	return false;
}

u16 pkg_owned_by(const struct pkg *pkg, u16 node, u64 incarnation, bool failed_only)
{
	for (u16 i = 0; i < pkg->slot_count; i++) {
		const struct pkg_slot *slot = &pkg->slot[i];

		if (!slot->known || slot->record.owner != node ||
		    slot->record.incarnation != incarnation)
			continue;
		if (slot->record.state == PKG_HALT_FAILED ||
		    (!failed_only && slot->index != PKG_NOBODY &&
		     !pkg->settings[slot->index].system))
			return slot->index;
	}
	return PKG_NOBODY;
}

/* What of ours keeps this node from leaving; PKG_NOBODY: nothing. */
static u16 owned_in(const struct pkg *pkg, bool failed_only)
{
	return pkg_owned_by(pkg, pkg->self, pkg->incarnation, failed_only);
}

static void leave_begin(struct pkg *pkg, struct pkg_ask *ask)
{
	ask->phase = PKG_ASK_ACCEPTED;
	ask->about = owned_in(pkg, false);
	if (!ask->request.force && ask->about != PKG_NOBODY && !pkg_detach_unleashed(pkg)) {
		pkg_ask_over(ask, PKG_E_HAS_PACKAGES);
		return;
	}
	/* Of several who ask the first counts: only its end undoes the leaving. */
	if (!pkg->leaving)
		pkg->leave_id = ask->request.id;
	pkg->leaving = true;
	pkg->tell_status = true;
}

/* The service may just have been stopped, so a refusal waits for the next probe. */
static void leave_unless_active(struct pkg *pkg, struct pkg_ask *ask)
{
	u64 until_ns = ask->send_ns + 2 * PKG_PROBE_AGAIN_NS;

	ask->about = pkg_answers_keeps(pkg, pkg->self, &ask->other);
	if (ask->about == PKG_NOBODY) {
		leave_begin(pkg, ask);
	} else if (pkg->now_ns < until_ns) {
		pkg_wake(pkg, until_ns);
	} else {
		ask->node = pkg->self;
		pkg_ask_over(ask, PKG_E_ACTIVE);
	}
}

/* Who asked is gone; while another one waits for the same the leaving goes on. */
static void leave_cancel(struct pkg *pkg)
{
	for (u16 i = 0; i < PKG_ADMIN_MAX; i++) {
		const struct pkg_ask *ask = &pkg->ask[i];

		if (ask->phase == PKG_ASK_FREE || ask->request.op != PKG_OP_LEAVE ||
		    ask->phase == PKG_ASK_SEND || ask->request.id == pkg->leave_id)
			continue;
		pkg->leave_id = ask->request.id;
		return;
	}
	pkg->leaving = false;
	pkg->tell_status = true;
}

void pkg_ask_prepare(const struct pkg *pkg, u16 package, struct pkg_request *request)
{
	u16 n = pkg_slot_asked(pkg, package, request);
	bool whole;

	if (n == PKG_NOBODY || !pkg->slot[n].known || !pkg_request_clears(request) ||
	    pkg->slot[n].record.state != PKG_HALT_FAILED)
		return;
	if (request->op == PKG_OP_HALT)
		request->run = pkg->slot[n].record.run;
	/* The switch of one node of a failover package has no bearing on the failed halt. */
	whole = !request->node || pkg->slot[n].record.instance || pkg_slot_is_left(pkg, n);
	request->repeat = request->op == PKG_OP_ENABLE ? whole : request->manual.discard;
}

static bool any_recovers(const struct pkg *pkg)
{
	for (u16 i = 0; i < pkg->settings_count; i++)
		if (pkg->settings[i].recovers)
			return true;
	return false;
}

/* The coordinator resets no node for a halt that a command waits for. */
static void attended_update(struct pkg *pkg)
{
	bool attended = false, shutdown = false;

	for (u16 i = 0; i < PKG_ADMIN_MAX; i++) {
		const struct pkg_ask *ask = &pkg->ask[i];

		if (ask->phase != PKG_ASK_SEND && ask->phase != PKG_ASK_ACCEPTED)
			continue;
		attended |= !ask->silent;
		shutdown |= ask->shutdown;
	}
	attended = attended && !shutdown && any_recovers(pkg);
	pkg->tell_status |= attended != pkg->attended;
	pkg->attended = attended;
}

static struct pkg_ask *ask_new(struct pkg *pkg)
{
	struct pkg_ask *ask = pkg->ask;

	core_assert(pkg_admin_room(pkg));
	while (ask->phase != PKG_ASK_FREE)
		ask++;
	memset(ask, 0, sizeof(*ask));
	ask->phase = PKG_ASK_SEND;
	ask->send_ns = pkg->now_ns;
	ask->request.slot = PKG_NOBODY;
	ask->about = PKG_NOBODY;
	ask->package = PKG_NOBODY;
	return ask;
}

void pkg_ask_silently(struct pkg *pkg, enum pkg_op op, u16 package)
{
	struct pkg_ask *ask = ask_new(pkg);

	/* The shell counts its ids up from 1. A late reply must not fit a later request. */
	ask->request.id = ~(pkg->now_ns + package);
	ask->request.op = op;
	ask->package = ask->about = package;
	ask->silent = true;
}

void pkg_ask_begin(struct pkg *pkg, const struct pkg_event *event)
{
	struct pkg_ask *ask = ask_new(pkg);

	ask->request.id = event->admin.id;
	ask->request.op = event->admin.op;
	ask->request.node = event->admin.node;
	ask->request.force = event->admin.force;
	ask->request.manual = event->admin.manual;
	ask->shutdown = event->admin.shutdown;
	if (ask->request.op == PKG_OP_LEAVE && event->admin.refusable) {
		leave_unless_active(pkg, ask);
	} else if (ask->request.op == PKG_OP_LEAVE) {
		leave_begin(pkg, ask);
	} else if (ask->request.op < PKG_OP_LEAVE) {
		ask->package = pkg_settings_find(pkg, event->admin.package);
		ask->about = ask->package;
		if (ask->package == PKG_NOBODY)
			pkg_ask_over(ask, PKG_E_NO_PACKAGE);
		else if (event->admin.moves && event->admin.moves->count)
			pkg_target_ask_begin(pkg, ask, event->admin.moves);
		else
			pkg_ask_prepare(pkg, ask->package, &ask->request);
	}
	attended_update(pkg);
}

void pkg_ask_cancel(struct pkg *pkg, u64 id)
{
	if (pkg->leaving && pkg->leave_id == id)
		leave_cancel(pkg);
	for (u16 i = 0; i < PKG_ADMIN_MAX; i++) {
		struct pkg_ask *ask = &pkg->ask[i];

		if (ask->phase == PKG_ASK_FREE || ask->request.id != id || ask->silent)
			continue;
		if (ask->request.op != PKG_OP_HALT_CLUSTER || ask->phase == PKG_ASK_OVER) {
			ask->phase = PKG_ASK_FREE;
			continue;
		}
		ask->phase = PKG_ASK_SEND;
		ask->send_ns = pkg->now_ns;
		ask->request.cancel = true;
		ask->silent = true;
	}
}

u16 pkg_reply_other(const struct pkg *pkg, const struct pkg_reply *reply)
{
	if (reply->result == PKG_E_CAPACITY || reply->result == PKG_E_ACTIVE ||
	    reply->result == PKG_E_DATA || reply->result == PKG_E_NODE_UNABLE)
		return reply->other;
	return reply->other < PKG_SLOTS ? pkg->slot[reply->other].index : PKG_NOBODY;
}

u16 pkg_reply_about(const struct pkg *pkg, const struct pkg_reply *reply)
{
	return pkg->slot[reply->about ? reply->about - 1 : reply->slot].index;
}

void pkg_ask_reply(struct pkg *pkg, const struct pkg_reply *reply)
{
	for (u16 i = 0; i < PKG_ADMIN_MAX; i++) {
		struct pkg_ask *ask = &pkg->ask[i];

		if (ask->phase != PKG_ASK_SEND || ask->request.id != reply->id)
			continue;
		/* A late reply, about a record that the request is done with. */
		if (ask->package != PKG_NOBODY && reply->slot != ask->request.slot)
			continue;
		/* The same, about the repeated halt that came first. */
		if (reply->repeat && !ask->request.repeat)
			continue;
		ask->request.again = true;
		if (reply->answer == PKG_ANSWER_RETRY) {
			ask->send_ns = pkg->now_ns + PKG_RETRY_NS;
			continue;
		}
		ask->version = reply->version;
		ask->run = reply->run;
		ask->node = reply->node;
		ask->other = pkg_reply_other(pkg, reply);
		if (reply->slot < PKG_SLOTS)
			ask->about = pkg_reply_about(pkg, reply);
		if (reply->answer == PKG_ANSWER_ACCEPTED && ask->request.op == PKG_OP_MOVE)
			pkg_move_ask_accepted(ask, reply);
		if (reply->answer == PKG_ANSWER_ACCEPTED)
			ask->phase = PKG_ASK_ACCEPTED;
		else
			pkg_ask_over(ask, reply->result);
	}
}

/* What this request waits for is committed, or it was lost with the coordinator. */
static bool reached(const struct pkg *pkg, const struct pkg_ask *ask)
{
	if (ask->request.op >= PKG_OP_HALT_CLUSTER)
		return pkg->cluster.version >= ask->version;
	return ask->request.slot < PKG_SLOTS && pkg->slot[ask->request.slot].known &&
	       pkg->slot[ask->request.slot].record.version >= ask->version;
}

void pkg_ask_view(struct pkg *pkg)
{
	for (u16 i = 0; i < PKG_ADMIN_MAX; i++) {
		struct pkg_ask *ask = &pkg->ask[i];

		if (ask->request.op == PKG_OP_LEAVE || ask->solo)
			continue;
		if (ask->phase == PKG_ASK_ACCEPTED && !reached(pkg, ask))
			ask->phase = PKG_ASK_SEND;
		if (ask->phase == PKG_ASK_SEND)
			ask->send_ns = pkg->now_ns;
	}
}

void pkg_ask_news(struct pkg *pkg, u16 n)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);

	if (settings && settings->multi && settings->slot == n)
		return;
	for (u16 i = 0; i < PKG_ADMIN_MAX; i++) {
		struct pkg_ask *ask = &pkg->ask[i];

		if (ask->phase == PKG_ASK_FREE || ask->phase == PKG_ASK_OVER || ask->silent)
			continue;
		if (ask->request.op == PKG_OP_MOVE)
			pkg_move_ask_news(pkg, ask, n);
		pkg_target_ask_news(pkg, ask);
		if (ask->request.op >= PKG_OP_LEAVE || ask->request.slot == n ||
		    pkg_bit_get(ask->move.slots, n) ||
		    (!ask->request.node && pkg->slot[n].bound_node &&
		     pkg->slot[n].index == ask->package))
			pkg_bit_set(ask->news, n, true);
	}
}

static void send_now(struct pkg *pkg, struct pkg_ask *ask)
{
	struct pkg_reply reply;

	if (!pkg->view.epoch || (ask->move.all.count && !pkg_target_ask_next(pkg, ask)))
		return;
	if (ask->package != PKG_NOBODY)
		ask->request.slot = pkg_slot_asked(pkg, ask->package, &ask->request);
	if (ask->request.op == PKG_OP_MOVE)
		pkg_move_ask_begin(pkg, ask);
	ask->left = pkg_request_clears(&ask->request) && pkg_slot_is_left(pkg, ask->request.slot);
	if (ask->request.slot == PKG_NOBODY && ask->package != PKG_NOBODY) {
		ask->send_ns = pkg->now_ns + PKG_RETRY_NS;
		return;
	}
	if (pkg_is_coordinator(pkg)) {
		pkg_request_answer(pkg, pkg->self, &ask->request, &reply);
		pkg_ask_reply(pkg, &reply);
		return;
	}
	ask->send = true;
	ask->send_ns = pkg->now_ns + PKG_REPEAT_NS;
}

static void watch_run(struct pkg_ask *ask, const struct pkg_record *record)
{
	if (record->state == PKG_RUNNING && record->run >= ask->run)
		pkg_ask_over(ask, PKG_DONE);
	else if (record->state == PKG_HALT_FAILED)
		pkg_ask_over(ask, record->run >= ask->run ? PKG_E_RUN_FAILED : PKG_E_HALT_FAILED);
	else if (record->state == PKG_HALTED && !record->target)
		pkg_ask_over(ask, PKG_E_RUN_FAILED);
	/* Nobody owns it any more; the log is there. */
	if (ask->phase == PKG_ASK_OVER && !ask->node)
		ask->node = ask->starter;
}

static void watch_halt(struct pkg_ask *ask, const struct pkg_record *record)
{
	if (record->state == PKG_HALTED)
		pkg_ask_over(ask, PKG_DONE);
	else if (record->state == PKG_HALT_FAILED)
		pkg_ask_over(ask, PKG_E_HALT_FAILED);
	else if (record->run != ask->run)
		pkg_ask_over(ask, ask->request.manual.recover ? PKG_DONE : PKG_E_CANCELLED);
}

/* After the repeated halt the request itself is sent. */
static void watch_repeat(struct pkg *pkg, struct pkg_ask *ask, const struct pkg_record *record)
{
	if (record->state == PKG_HALTING)
		return;
	if (record->state == PKG_HALT_FAILED && ask->request.op == PKG_OP_ENABLE)
		return pkg_ask_over(ask, PKG_E_HALT_FAILED);
	ask->request.repeat = false;
	ask->phase = PKG_ASK_SEND;
	ask->send_ns = pkg->now_ns;
	pkg_wake(pkg, ask->send_ns);
}

static void watch_package(struct pkg *pkg, struct pkg_ask *ask)
{
	const struct pkg_record *record = &pkg->slot[ask->request.slot].record;

	ask->node = record->owner;
	ask->why = record->why;
	ask->fact = record->fact;
	if (record->state == PKG_STARTING)
		ask->starter = record->owner;
	if (ask->request.repeat)
		return watch_repeat(pkg, ask, record);
	switch (ask->request.op) {
	case PKG_OP_RUN:
		watch_run(ask, record);
		break;
	case PKG_OP_HALT:
		watch_halt(ask, record);
		break;
	default:
		pkg_ask_over(ask, PKG_DONE);
		break;
	}
}

static void watch_cluster(struct pkg *pkg, struct pkg_ask *ask)
{
	bool open = ask->request.op == PKG_OP_OPEN_CLUSTER || ask->request.cancel;

	if (open || pkg->cluster.state == PKG_CLUSTER_HALTED) {
		pkg_ask_over(ask, PKG_DONE);
		return;
	}
	if (pkg->cluster.state != PKG_CLUSTER_OPEN)
		return;
	pkg_ask_over(ask, PKG_E_CANCELLED);
	for (u16 i = 0; i < pkg->slot_count; i++) {
		if (!pkg->slot[i].known || pkg->slot[i].record.state != PKG_HALT_FAILED)
			continue;
		ask->result = PKG_E_HALT_FAILED;
		ask->about = pkg->slot[i].index;
		ask->node = pkg->slot[i].record.owner;
	}
}

static void watch_leave(struct pkg *pkg, struct pkg_ask *ask)
{
	ask->about = owned_in(pkg, true);
	if (ask->about != PKG_NOBODY) {
		if (pkg_recovery_awaited(pkg, ask->shutdown))
			return;
		ask->node = pkg->self;
		pkg_ask_over(ask, PKG_E_HALT_FAILED);
		pkg->leaving = false;
		pkg->tell_status = true;
	} else if (pkg_node_idle(pkg) || pkg_detach_unleashed(pkg)) {
		pkg_ask_over(ask, PKG_DONE);
	}
}

/* What was left over is gone: the request goes on with the package as it is configured now. */
static void left_settle(struct pkg *pkg, struct pkg_ask *ask)
{
	if (!ask->left || ask->phase == PKG_ASK_OVER || pkg_slot_is_left(pkg, ask->request.slot))
		return;
	ask->left = false;
	ask->request.run = 0;
	ask->request.repeat = false;
	ask->request.again = true;
	ask->send_ns = pkg->now_ns;
	ask->phase = PKG_ASK_SEND;
	if (ask->request.node && !pkg_place_listed(&pkg->settings[ask->package], ask->request.node))
		pkg_ask_over(ask, PKG_DONE);
}

static void settle(struct pkg *pkg, struct pkg_ask *ask)
{
	if (ask->request.op == PKG_OP_LEAVE && ask->phase == PKG_ASK_SEND) {
		leave_unless_active(pkg, ask);
		/* The node half has settled before it was told to leave. */
		if (ask->phase == PKG_ASK_ACCEPTED)
			pkg_wake(pkg, pkg->now_ns + PKG_RETRY_NS);
		return;
	}
	if ((ask->solo || ask->phase == PKG_ASK_SEND || !reached(pkg, ask)) &&
	    pkg_solo_ask(pkg, ask))
		return;
	left_settle(pkg, ask);
	if (ask->phase == PKG_ASK_SEND && pkg->now_ns >= ask->send_ns)
		send_now(pkg, ask);
	if (ask->phase == PKG_ASK_SEND)
		pkg_wake(pkg, ask->send_ns);
	if (ask->phase != PKG_ASK_ACCEPTED)
		return;
	if (ask->request.op == PKG_OP_LEAVE)
		watch_leave(pkg, ask);
	else if (!reached(pkg, ask))
		return;
	else if (ask->move.all.count)
		pkg_target_ask_watch(pkg, ask);
	else if (ask->request.op >= PKG_OP_STANDBY)
		pkg_drain_watch(pkg, ask);
	else if (ask->request.op >= PKG_OP_HALT_CLUSTER)
		watch_cluster(pkg, ask);
	else if (ask->request.op == PKG_OP_MOVE)
		pkg_move_ask_watch(pkg, ask);
	else if (pkg->settings[ask->package].multi && !ask->request.node && !ask->left)
		pkg_multi_watch(pkg, ask);
	else
		watch_package(pkg, ask);
}

void pkg_ask_settle(struct pkg *pkg)
{
	for (u16 i = 0; i < PKG_ADMIN_MAX; i++)
		if (pkg->ask[i].phase != PKG_ASK_FREE)
			settle(pkg, &pkg->ask[i]);
	attended_update(pkg);
}
