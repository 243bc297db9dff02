// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_hold.h"

#include <stdlib.h>

#include <base/base_pause.h>
#include <conf/conf_step.h>

#include "cmcld_admin.h"
#include "cmcld_inherit.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_publish.h"

static_assert(HOLD_RECORD_MAX <= MEMBER_VALUE_BYTES_MAX, "a record is a value");

/*
 * Carrying out an action can bring the next event (a proposal is committed at once in a
 * view of one).  Whoever carries out actions goes on with those that it brings.
 */
struct cmcld_holds {
	struct hold *hold;
	int timer;
	bool acting;
};

/* ---- words ---- */

static void result_print(const struct cmcld *cmcld, const struct hold_action *action,
			 struct cmcld_reply *reply)
{
	const struct hold_thing *thing = &action->thing;
	const char *noun = hold_kind_noun(thing->kind);
	const char *name = *thing->name ? thing->name : thing->id;
	const char *node = cmcld_node_name(cmcld, action->node);
	size_t size = sizeof(reply->text);

	switch (action->result) {
	case HOLD_DONE:
		if (action->release)
			base_str_print(reply->text, size, "%s %s is released", noun, name);
		else
			base_str_print(reply->text, size, "%s %s is held by node %s", noun, name,
				       node);
		break;
	case HOLD_E_HELD:
		base_str_print(reply->text, size, "%s %s is held by node %s%s%s", noun, name, node,
			       *thing->purpose ? " for " : "", thing->purpose);
		break;
	case HOLD_E_NOT_HELD:
		base_str_print(reply->text, size, "%s %s is not held", noun, name);
		break;
	case HOLD_E_FULL:
		base_str_print(reply->text, size, "%d holds exist, and there is no room for %s %s; "
			       "release what is not in use (tocsin status -v)", HOLD_SLOTS, noun,
			       name);
		break;
	case HOLD_E_SILENT:
		base_str_print(reply->text, size, "%s %s: node %s, the coordinator, does not "
			       "answer", noun, name, node);
		break;
	}
}

static int result_code(const struct hold_action *action)
{
	switch (action->result) {
	case HOLD_DONE:
		return 0;
	case HOLD_E_HELD:
		return action->release ? EPERM : EBUSY;
	case HOLD_E_NOT_HELD:
		return EALREADY;
	case HOLD_E_SILENT:
		return EOPNOTSUPP;
	case HOLD_E_FULL:
		break;
	}
	return ENOSPC;
}

/* ---- actions ---- */

static void do_result(struct cmcld *cmcld, const struct hold_action *action)
{
	struct cmcld_reply reply = {
		.id = action->id, .final = true, .code = result_code(action),
		.node = action->node, .former = action->former,
	};

	if (cmcld_inherit_result(cmcld, action))
		return;
	result_print(cmcld, action, &reply);
	cmcld_admin_hold(cmcld, &reply);
}

static void do_progress(struct cmcld *cmcld, const struct hold_action *action)
{
	const char *node = cmcld_node_name(cmcld, action->node);
	struct cmcld_reply reply = { .id = action->id };

	switch (action->wait) {
	case HOLD_WAIT_NONE:
		return;
	case HOLD_WAIT_HOLDER:
		base_str_print(reply.text, sizeof(reply.text), "waiting until node %s, which holds "
			       "it, is known to be dead", node);
		break;
	case HOLD_WAIT_FORMER:
		base_str_print(reply.text, sizeof(reply.text), "waiting until all nodes that have "
			       "left the cluster are known to be dead");
		break;
	case HOLD_WAIT_SILENT:
		base_str_print(reply.text, sizeof(reply.text), "waiting for node %s, the "
			       "coordinator, to answer", node);
		break;
	}
	cmcld_admin_hold(cmcld, &reply);
}

static void do_changed(struct cmcld *cmcld, const struct hold_action *action)
{
	const struct hold_thing *thing = &action->thing;
	const char *node = cmcld_node_name(cmcld, action->node);

	if (action->free)
		cmcld_log(LOG_INFO, "Node %s has released %s %s", node,
			  hold_kind_noun(thing->kind), thing->name);
	else if (action->state == HOLD_DEAD)
		cmcld_log(LOG_NOTICE, "Node %s is dead or has left: %s %s, which it held, is free",
			  node, hold_kind_noun(thing->kind), thing->name);
	else
		cmcld_log(LOG_INFO, "Node %s holds %s %s for %s", node,
			  hold_kind_noun(thing->kind), thing->name, thing->purpose);
	cmcld_event("hold", "kind=%s node=%s state=%s name=%s", hold_kind_name(thing->kind), node,
		    action->free ? "free" : hold_state_name(action->state), thing->name);
	cmcld_publish_mark(cmcld);
}

static void carry_out(struct cmcld *cmcld, const struct hold_action *action)
{
	switch (action->type) {
	case HOLD_PROPOSE:
		cmcld_member_propose(cmcld, action->key, action->data, action->length);
		break;
	case HOLD_SEND:
		cmcld_session_send(cmcld->session, action->node, NET_SESSION_HOLD, action->data,
				   action->length);
		break;
	case HOLD_CHANGED:
		do_changed(cmcld, action);
		break;
	case HOLD_PROGRESS:
		do_progress(cmcld, action);
		break;
	case HOLD_RESULT:
		do_result(cmcld, action);
		break;
	}
}

/* ---- events ---- */

/* Holds run on the packages' clock, so that a start does not fail for an isolation. */
static void give(struct cmcld *cmcld, const struct hold_event *event)
{
	struct cmcld_holds *holds = cmcld->holds;
	struct hold_action action;

	hold_step(holds->hold, base_pause_clock_ns(), event);
	if (holds->acting)
		return;
	holds->acting = true;
	while (hold_next(holds->hold, &action))
		carry_out(cmcld, &action);
	holds->acting = false;
	cmcld_inherit_changed(cmcld);
	cmcld_loop_timer_set(cmcld->loop, holds->timer,
			     base_pause_wake_ns(hold_deadline_ns(holds->hold)));
}

void cmcld_hold_no_quorum(struct cmcld *cmcld)
{
	hold_no_quorum(cmcld->holds->hold);
}

/* From the loop: the membership is not at work. */
static void on_timer(void *arg, u64 now_ns)
{
	struct hold_event event = { .type = HOLD_TIMER };

	event.may_update = cmcld_member_may_update(arg);
	give(arg, &event);
}

void cmcld_hold_solo_allow(struct cmcld *cmcld, bool allow)
{
	hold_solo_allow(cmcld->holds->hold, allow);
	on_timer(cmcld, 0);
}

void cmcld_hold_committed(struct cmcld *cmcld, const struct member_record *record)
{
	struct hold_event event = { .type = HOLD_COMMITTED };

	event.committed.key = record->key;
	event.committed.data = record->value;
	event.committed.length = record->length;
	give(cmcld, &event);
}

void cmcld_hold_failed(struct cmcld *cmcld, u32 key)
{
	struct hold_event event = { .type = HOLD_FAILED };

	event.failed.key = key;
	give(cmcld, &event);
}

void cmcld_hold_view(struct cmcld *cmcld, const struct core_view *view,
		     const struct member_wait *left, u16 left_count)
{
	struct hold_event event = { .type = HOLD_VIEW, .view = view };
	u16 i;

	event.missed = member_fence_missed(cmcld_member_library(cmcld));
	event.no_waits = !cmcld_member_any_waiting(cmcld, base_clock_ns());
	give(cmcld, &event);
	for (i = 0; i < left_count; i++) {
		const struct core_member gone = {
			.id = left[i].id, .incarnation = left[i].incarnation,
		};

		if (left[i].fencing)
			hold_await_fencing(cmcld->holds->hold, gone.id, gone.incarnation);
		else if (left[i].clean || !left[i].remaining_ns)
			cmcld_hold_safe(cmcld, &gone);
	}
}

void cmcld_hold_safe(struct cmcld *cmcld, const struct core_member *peer)
{
	struct hold_event event = { .type = HOLD_SAFE };

	event.missed = member_fence_missed(cmcld_member_library(cmcld));
	event.safe.node = peer->id;
	event.safe.incarnation = peer->incarnation;
	event.safe.rest_ns = cmcld_member_rest_ns(cmcld, peer);
	give(cmcld, &event);
}

void cmcld_hold_message(struct cmcld *cmcld, u16 from, const void *data, size_t size)
{
	struct hold_event event = { .type = HOLD_MESSAGE };

	if (size > HOLD_MESSAGE_MAX)
		return;
	event.message.from = from;
	event.message.data = data;
	event.message.length = (u16)size;
	give(cmcld, &event);
}

/* ---- requests ---- */

bool cmcld_hold_room(const struct cmcld *cmcld)
{
	return hold_room(cmcld->holds->hold);
}

void cmcld_hold_ask(struct cmcld *cmcld, const struct cmcld_request *request)
{
	struct hold_event event = { .type = HOLD_ASK };

	event.ask.id = request->id;
	event.ask.release = request->op == CMCLD_OP_RELEASE;
	event.ask.thing = &request->thing;
	give(cmcld, &event);
}

void cmcld_hold_cancel(struct cmcld *cmcld, u64 id)
{
	struct hold_event event = { .type = HOLD_CANCEL };

	event.ask.id = id;
	give(cmcld, &event);
}

const struct hold *cmcld_hold_library(const struct cmcld *cmcld)
{
	return cmcld->holds->hold;
}

void cmcld_hold_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot)
{
	u16 n;

	for (n = 0; n < HOLD_SLOTS; n++)
		if (hold_status_get(cmcld->holds->hold, n, &snapshot->hold[snapshot->hold_count]))
			snapshot->hold_count++;
}

void cmcld_hold_configure(struct cmcld *cmcld)
{
	hold_takeover_wait_set(cmcld->holds->hold, conf_takeover_wait_ns(cmcld->conf));
}

int cmcld_hold_create(struct cmcld *cmcld)
{
	u64 wait_ns = conf_takeover_wait_ns(cmcld->conf);

	cmcld->holds = calloc(1, sizeof(*cmcld->holds));
	if (!cmcld->holds)
		return -ENOMEM;
	cmcld->holds->hold = aligned_alloc(64, (hold_size() + 63) & ~(size_t)63);
	if (!cmcld->holds->hold)
		return -ENOMEM;
	hold_init(cmcld->holds->hold, cmcld->self, cmcld->incarnation, wait_ns);
	cmcld->holds->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	return cmcld->holds->timer < 0 ? cmcld->holds->timer : 0;
}

void cmcld_hold_destroy(struct cmcld *cmcld)
{
	if (!cmcld->holds)
		return;
	free(cmcld->holds->hold);
	free(cmcld->holds);
	cmcld->holds = NULL;
}
