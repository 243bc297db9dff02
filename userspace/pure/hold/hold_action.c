// SPDX-License-Identifier: GPL-2.0-or-later
/* Actions out, and what people see. */
#include "hold_private.h"

static void send_to(struct hold_action *action, u16 node, const struct hold_message *message)
{
	action->type = HOLD_SEND;
	action->node = node;
	action->length = hold_message_encode(message, action->data);
}

static enum hold_state state_of(const struct hold_slot *slot)
{
	return slot->record.state == HOLD_HELD && slot->gone_ns ? HOLD_WAITING :
								  slot->record.state;
}

static void next_changed(struct hold_slot *slot, struct hold_action *action)
{
	slot->changed = false;
	action->type = HOLD_CHANGED;
	action->free = !slot->known;
	action->state = state_of(slot);
	action->node = slot->record.node;
	action->thing = slot->record.thing;
}

static void next_propose(struct hold_slot *slot, u16 n, struct hold_action *action)
{
	slot->propose = false;
	action->type = HOLD_PROPOSE;
	action->key = HOLD_KEY_FIRST + n;
	if (!slot->deletes)
		action->length = hold_record_encode(&slot->proposed, action->data);
}

static bool next_slot(struct hold *hold, u16 n, struct hold_action *action)
{
	struct hold_slot *slot = &hold->slot[n];
	struct hold_message message = {
		.type = HOLD_MSG_FREE, .incarnation = hold->incarnation,
	};

	if (slot->changed)
		return next_changed(slot, action), true;
	if (slot->propose)
		return next_propose(slot, n, action), true;
	if (!slot->let)
		return false;
	slot->let = false;
	if (!slot->letting || hold_is_coordinator(hold))
		return false;
	message.ask = slot->record.ask;
	send_to(action, hold->view.coordinator, &message);
	return true;
}

static void next_result(struct hold_ask *ask, struct hold_action *action)
{
	action->type = HOLD_RESULT;
	action->result = ask->result;
	action->release = ask->release;
	action->former = ask->former;
	action->thing = ask->thing;
	ask->id = 0;
}

static bool next_ask(struct hold *hold, struct hold_ask *ask, struct hold_action *action)
{
	struct hold_message message = {
		.type = HOLD_MSG_WANT, .incarnation = hold->incarnation, .ask = ask->id,
	};

	if (!ask->id)
		return false;
	if (ask->send) {
		ask->send = false;
		message.thing = ask->thing;
		send_to(action, hold->view.coordinator, &message);
		return true;
	}
	if (!ask->over && !ask->news)
		return false;
	action->id = ask->id;
	action->node = ask->node;
	if (ask->over) {
		next_result(ask, action);
	} else {
		ask->news = false;
		action->type = HOLD_PROGRESS;
		action->wait = ask->wait;
	}
	return true;
}

bool hold_next(struct hold *hold, struct hold_action *action)
{
	memset(action, 0, sizeof(*action));
	for (u16 n = 0; n < HOLD_SLOTS; n++)
		if (next_slot(hold, n, action))
			return true;
	if (hold->replies) {
		const struct hold_reply *reply = &hold->reply[--hold->replies];

		send_to(action, reply->to, &reply->message);
		return true;
	}
	for (u16 i = 0; i < HOLD_ASKS_MAX; i++)
		if (next_ask(hold, &hold->ask[i], action))
			return true;
	return false;
}

bool hold_status_get(const struct hold *hold, u16 n, struct hold_status *status)
{
	const struct hold_slot *slot = &hold->slot[n];

	core_assert(n < HOLD_SLOTS);
	if (!slot->known || slot->strange)
		return false;
	status->thing = slot->record.thing;
	status->state = state_of(slot);
	status->node = slot->record.node;
	return true;
}

const char *hold_kind_name(enum hold_kind kind)
{
	switch (kind) {
	case HOLD_VG:
		return "vg";
	case HOLD_TAPE:
		return "tape";
	}
	return "other";
}

const char *hold_kind_noun(enum hold_kind kind)
{
	switch (kind) {
	case HOLD_VG:
		return "volume group";
	case HOLD_TAPE:
		return "tape drive";
	}
	return "device";
}

const char *hold_state_name(enum hold_state state)
{
	switch (state) {
	case HOLD_HELD:
		return "held";
	case HOLD_WAITING:
		return "waiting";
	case HOLD_DEAD:
		return "dead";
	}
	return "unknown";
}
