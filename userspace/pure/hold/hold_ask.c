// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Requests of this node: told to the coordinator until it refuses or the committed record
 * says that they are fulfilled.  What was granted and nobody here waits for any more is let
 * go by itself.
 */
#include "hold_private.h"

static void over(struct hold_ask *ask, enum hold_result result)
{
	ask->over = true;
	ask->send = false;
	ask->result = result;
}

bool hold_room(const struct hold *hold)
{
	for (u16 i = 0; i < HOLD_ASKS_MAX; i++)
		if (!hold->ask[i].id)
			return true;
	return false;
}

const struct hold_thing *hold_in_use(const struct hold *hold, u16 n)
{
	core_assert(n < HOLD_SLOTS);
	return hold->slot[n].mine && !hold->slot[n].letting ? &hold->slot[n].record.thing : NULL;
}

const struct hold_thing *hold_awaited(const struct hold *hold)
{
	for (u16 i = 0; i < HOLD_ASKS_MAX; i++)
		if (hold->ask[i].id && !hold->ask[i].release && !hold->ask[i].over)
			return &hold->ask[i].thing;
	return NULL;
}

static struct hold_slot *slot_of(struct hold *hold, const struct hold_thing *thing)
{
	for (u16 n = 0; n < HOLD_SLOTS; n++)
		if (hold->slot[n].known && hold_same(&hold->slot[n].record.thing, thing))
			return &hold->slot[n];
	return NULL;
}

static void let_go(struct hold *hold, struct hold_slot *slot)
{
	if (slot->letting)
		return;
	slot->letting = true;
	slot->letting_ns = hold->now_ns;
}

static void release_begin(struct hold *hold, struct hold_ask *ask)
{
	struct hold_slot *slot = slot_of(hold, &ask->thing);

	if (slot)
		ask->thing = slot->record.thing;
	if (!slot || slot->record.state != HOLD_HELD) {
		over(ask, HOLD_E_NOT_HELD);
	} else if (!hold_is_here(hold, slot)) {
		over(ask, HOLD_E_HELD);
		ask->node = slot->record.node;
	} else if (hold->solo) {
		slot->mine = false;
		over(ask, HOLD_DONE);
	} else {
		let_go(hold, slot);
	}
}

void hold_ask_begin(struct hold *hold, const struct hold_event *event)
{
	struct hold_ask *ask = hold->ask;

	core_assert(event->ask.id);
	core_assert(hold_room(hold));
	while (ask->id)
		ask++;
	memset(ask, 0, sizeof(*ask));
	ask->id = event->ask.id;
	ask->release = event->ask.release;
	ask->thing = *event->ask.thing;
	ask->send_ns = hold->now_ns;
	ask->heard_ns = hold->now_ns;
	if (ask->release)
		release_begin(hold, ask);
}

void hold_ask_cancel(struct hold *hold, u64 id)
{
	for (u16 i = 0; i < HOLD_ASKS_MAX; i++)
		if (hold->ask[i].id == id)
			hold->ask[i].id = 0;
}

static void granted(const struct hold *hold, struct hold_ask *ask, struct hold_slot *slot)
{
	over(ask, HOLD_DONE);
	ask->node = hold->self;
	ask->former = slot->record.former;
	slot->mine = true;
}

/* A committed record, or none any more, in @slot: who waited for that? */
void hold_ask_committed(struct hold *hold, struct hold_slot *slot)
{
	bool here = slot->known && hold_is_here(hold, slot);

	if (!here) {
		slot->mine = false;
		slot->letting = false;
	}
	for (u16 i = 0; here && i < HOLD_ASKS_MAX; i++) {
		struct hold_ask *ask = &hold->ask[i];

		if (ask->id == slot->record.ask && !ask->release && !ask->over)
			granted(hold, ask, slot);
	}
}

static void wait_set(struct hold_ask *ask, enum hold_wait wait, u16 node)
{
	ask->news |= ask->wait != wait || ask->node != node;
	ask->wait = wait;
	ask->node = node;
}

static void reply_take(struct hold *hold, struct hold_ask *ask, const struct hold_message *reply)
{
	ask->heard_ns = hold->now_ns;
	switch (reply->answer) {
	case HOLD_ANSWER_WAIT:
		wait_set(ask, reply->node ? HOLD_WAIT_HOLDER : HOLD_WAIT_FORMER, reply->node);
		break;
	case HOLD_ANSWER_HELD:
		over(ask, HOLD_E_HELD);
		ask->node = reply->node;
		memcpy(ask->thing.purpose, reply->thing.purpose, sizeof(ask->thing.purpose));
		break;
	case HOLD_ANSWER_FULL:
		over(ask, HOLD_E_FULL);
		break;
	case HOLD_ANSWER_HEARD:
	case HOLD_ANSWERS:
		if (ask->wait == HOLD_WAIT_SILENT)
			wait_set(ask, HOLD_WAIT_NONE, 0);
		break;
	}
}

void hold_ask_reply(struct hold *hold, const struct hold_message *reply)
{
	for (u16 i = 0; i < HOLD_ASKS_MAX; i++) {
		struct hold_ask *ask = &hold->ask[i];

		if (ask->id == reply->ask && !ask->release && !ask->over &&
		    reply->incarnation == hold->incarnation)
			reply_take(hold, ask, reply);
	}
}

/* Another coordinator knows of no request. */
void hold_ask_view(struct hold *hold)
{
	for (u16 i = 0; i < HOLD_ASKS_MAX; i++) {
		hold->ask[i].send_ns = hold->now_ns;
		hold->ask[i].heard_ns = hold->now_ns;
	}
	for (u16 n = 0; n < HOLD_SLOTS; n++)
		hold->slot[n].letting_ns = hold->now_ns;
}

void hold_no_quorum(struct hold *hold)
{
	for (u16 i = 0; i < HOLD_ASKS_MAX; i++)
		hold->ask[i].heard_ns = hold->now_ns;
}

void hold_solo_allow(struct hold *hold, bool allow)
{
	hold->solo = allow;
}

static void ask_send(struct hold *hold, struct hold_ask *ask)
{
	const struct hold_message message = {
		.type = HOLD_MSG_WANT, .incarnation = hold->incarnation, .ask = ask->id,
		.thing = ask->thing,
	};

	ask->send_ns = hold->now_ns + HOLD_REPEAT_NS;
	if (hold_is_coordinator(hold))
		hold_wish_add(hold, hold->self, &message);
	else
		ask->send = true;
}

/* Return: true when nobody who knows of holds is there to decide. */
static bool silence_settle(struct hold *hold, struct hold_ask *ask)
{
	u64 give_up_ns = 2 * hold->takeover_wait_ns;

	if (give_up_ns < HOLD_GIVE_UP_NS)
		give_up_ns = HOLD_GIVE_UP_NS;
	if (hold->now_ns >= ask->heard_ns + give_up_ns) {
		over(ask, HOLD_E_SILENT);
		ask->node = hold->view.coordinator;
		return true;
	}
	if (hold->now_ns >= ask->heard_ns + HOLD_SILENT_NS)
		wait_set(ask, HOLD_WAIT_SILENT, hold->view.coordinator);
	return false;
}

static void ask_settle(struct hold *hold, struct hold_ask *ask)
{
	struct hold_slot *slot = slot_of(hold, &ask->thing);
	bool leaving = slot && slot->letting;

	if (ask->release && !leaving)
		over(ask, HOLD_DONE);
	/* No release of it was ever sent, so only the end of this node frees it. */
	if (!ask->release && !leaving && hold->solo && slot && hold_is_here(hold, slot) &&
	    hold_same_purpose(&slot->record.thing, &ask->thing))
		granted(hold, ask, slot);
	if (ask->over || silence_settle(hold, ask) || ask->release)
		return;
	/* One after the other: what is being released is asked for anew after that. */
	if (leaving)
		return;
	if (hold->now_ns >= ask->send_ns)
		ask_send(hold, ask);
	hold_wake(hold, ask->send_ns);
}

/* Somebody here waits for it, under another request than the one it was granted for. */
static bool wanted(const struct hold *hold, const struct hold_thing *thing)
{
	for (u16 i = 0; i < HOLD_ASKS_MAX; i++) {
		const struct hold_ask *ask = &hold->ask[i];

		if (ask->id && !ask->release && !ask->over && hold_same(&ask->thing, thing))
			return true;
	}
	return false;
}

static void slot_settle(struct hold *hold, struct hold_slot *slot)
{
	const struct hold_message message = {
		.type = HOLD_MSG_FREE, .incarnation = hold->incarnation, .ask = slot->record.ask,
	};

	if (!slot->mine && !slot->letting && !hold->solo && !wanted(hold, &slot->record.thing))
		let_go(hold, slot);
	if (!slot->letting)
		return;
	if (hold->now_ns >= slot->letting_ns) {
		slot->letting_ns = hold->now_ns + HOLD_REPEAT_NS;
		if (hold_is_coordinator(hold))
			hold_wish_add(hold, hold->self, &message);
		else
			slot->let = true;
	}
	hold_wake(hold, slot->letting_ns);
}

void hold_ask_settle(struct hold *hold)
{
	if (!hold->view.epoch)
		return;
	for (u16 n = 0; n < HOLD_SLOTS; n++)
		if (hold->slot[n].known && hold_is_here(hold, &hold->slot[n]))
			slot_settle(hold, &hold->slot[n]);
	for (u16 i = 0; i < HOLD_ASKS_MAX; i++)
		if (hold->ask[i].id && !hold->ask[i].over)
			ask_settle(hold, &hold->ask[i]);
}
