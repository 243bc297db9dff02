// SPDX-License-Identifier: GPL-2.0-or-later
/* One event in; then everything is settled again. */
#include "hold_private.h"

size_t hold_size(void)
{
	return sizeof(struct hold);
}

void hold_init(struct hold *hold, u16 self, u64 incarnation, u64 takeover_wait_ns)
{
	core_assert(self && self <= CORE_NODE_ID_MAX);
	core_assert(incarnation);
	memset(hold, 0, sizeof(*hold));
	hold->self = self;
	hold->incarnation = incarnation;
	hold->takeover_wait_ns = takeover_wait_ns;
	hold->decide_ns = UINT64_MAX;
	hold->deadline_ns = UINT64_MAX;
}

void hold_takeover_wait_set(struct hold *hold, u64 takeover_wait_ns)
{
	hold->takeover_wait_ns = takeover_wait_ns;
}

void hold_await_fencing(struct hold *hold, u16 node, u64 incarnation)
{
	core_assert(node <= CORE_NODE_ID_MAX);
	hold->fenced_incarnation[node] = incarnation;
}

/* ---- what both halves ask ---- */

bool hold_same(const struct hold_thing *a, const struct hold_thing *b)
{
	for (u16 i = 0; i <= HOLD_ID_MAX; i++) {
		if (a->id[i] != b->id[i])
			return false;
		if (!a->id[i])
			break;
	}
	return a->kind == b->kind;
}

bool hold_same_purpose(const struct hold_thing *a, const struct hold_thing *b)
{
	for (u16 i = 0; a->purpose[i] || b->purpose[i]; i++)
		if (a->purpose[i] != b->purpose[i])
			return false;
	return true;
}

bool hold_is_coordinator(const struct hold *hold)
{
	return hold->view.epoch && hold->view.coordinator == hold->self;
}

bool hold_is_here(const struct hold *hold, const struct hold_slot *slot)
{
	return slot->record.state == HOLD_HELD && slot->record.node == hold->self &&
	       slot->record.incarnation == hold->incarnation;
}

/* As long as nobody says so: the wait of a member without a figure (membership.rst, rule 5). */
u64 hold_assumed_dead_ns(const struct hold *hold, const struct hold_slot *slot)
{
	if (hold->fenced_incarnation[slot->record.node] == slot->record.incarnation)
		return UINT64_MAX;
	return slot->gone_ns + hold->takeover_wait_ns;
}

bool hold_is_dead(const struct hold *hold, const struct hold_slot *slot)
{
	const struct hold_record *record = &slot->record;

	if (!slot->gone_ns)
		return false;
	return hold->safe_incarnation[record->node] == record->incarnation ||
	       hold->now_ns >= hold_assumed_dead_ns(hold, slot);
}

void hold_wake(struct hold *hold, u64 at_ns)
{
	if (at_ns < hold->deadline_ns)
		hold->deadline_ns = at_ns;
}

bool hold_owns_key(u32 key)
{
	return key >= HOLD_KEY_FIRST && key < HOLD_KEY_FIRST + HOLD_SLOTS;
}

/* ---- events ---- */

static void step_view(struct hold *hold, const struct core_view *view, bool no_waits)
{
	core_assert(core_view_check(view) == 0);
	hold->view = *view;
	hold->first_ns = no_waits ? 0 : hold->now_ns + hold->takeover_wait_ns;
	/* Who is a member is not safe, whatever was said before it came in. */
	for (u16 i = 0; i < view->count; i++)
		if (hold->safe_incarnation[view->member[i].id] == view->member[i].incarnation)
			hold->safe_incarnation[view->member[i].id] = 0;
	for (u16 n = 0; n < HOLD_SLOTS; n++) {
		hold->slot[n].pending = false;
		hold->slot[n].propose = false;
	}
	hold->wishes = 0;
	hold->replies = 0;
	hold_ask_view(hold);
}

static void step_committed(struct hold *hold, const struct hold_event *event)
{
	struct hold_slot *slot = &hold->slot[event->committed.key - HOLD_KEY_FIRST];
	struct hold_record record;

	slot->pending = false;
	slot->propose = false;
	slot->strange = false;
	slot->gone_ns = 0;
	if (!event->committed.length) {
		slot->changed = slot->known;
		slot->known = false;
	} else if (hold_record_decode(&record, event->committed.data, event->committed.length)) {
		slot->record = record;
		slot->known = true;
		slot->changed = true;
		hold_wish_granted(hold, &record);
	} else {
		memset(&slot->record, 0, sizeof(slot->record));
		slot->known = true;
		slot->strange = true;
	}
	hold_ask_committed(hold, slot);
}

static void step_message(struct hold *hold, const struct hold_event *event)
{
	struct hold_message message;

	if (!hold_message_decode(&message, event->message.data, event->message.length))
		return;
	if (message.type != HOLD_MSG_REPLY)
		hold_wish_add(hold, event->message.from, &message);
	else if (event->message.from == hold->view.coordinator)
		hold_ask_reply(hold, &message);
}

static void step_timer(struct hold *hold, bool may_update)
{
	if (!hold_is_coordinator(hold) || hold->now_ns < hold->decide_ns)
		return;
	if (may_update) {
		hold_decide(hold);
		return;
	}
	hold_wishes_heard(hold);
	hold->decide_ns = hold->now_ns + HOLD_AGAIN_NS;
}

static void dispatch(struct hold *hold, const struct hold_event *event)
{
	switch (event->type) {
	case HOLD_TIMER:
		step_timer(hold, event->may_update);
		break;
	case HOLD_VIEW:
		hold->missed = event->missed;
		step_view(hold, event->view, event->no_waits);
		break;
	case HOLD_SAFE:
		hold->missed = event->missed;
		if (event->safe.node && event->safe.node <= CORE_NODE_ID_MAX &&
		    !core_view_holds(&hold->view, event->safe.node, event->safe.incarnation)) {
			hold->safe_incarnation[event->safe.node] = event->safe.incarnation;
			hold->full_ns[event->safe.node] = hold->now_ns + event->safe.rest_ns;
		}
		break;
	case HOLD_COMMITTED:
		if (hold_owns_key(event->committed.key))
			step_committed(hold, event);
		break;
	case HOLD_FAILED:
		if (hold_owns_key(event->failed.key)) {
			hold->slot[event->failed.key - HOLD_KEY_FIRST].pending = false;
			hold->slot[event->failed.key - HOLD_KEY_FIRST].propose = false;
		}
		break;
	case HOLD_MESSAGE:
		step_message(hold, event);
		break;
	case HOLD_ASK:
		hold_ask_begin(hold, event);
		break;
	case HOLD_CANCEL:
		hold_ask_cancel(hold, event->ask.id);
		break;
	}
}

/* Since when is the holder no member? Counted from this node's own installation. */
static void gone_settle(struct hold *hold)
{
	for (u16 n = 0; n < HOLD_SLOTS; n++) {
		struct hold_slot *slot = &hold->slot[n];

		if (!slot->known || slot->strange || !hold->view.epoch ||
		    core_view_holds(&hold->view, slot->record.node, slot->record.incarnation))
			slot->gone_ns = 0;
		else if (!slot->gone_ns)
			slot->gone_ns = hold->now_ns ? hold->now_ns : 1;
	}
}

void hold_step(struct hold *hold, u64 now_ns, const struct hold_event *event)
{
	core_assert(now_ns >= hold->now_ns);
	hold->now_ns = now_ns;
	if (event->type != HOLD_TIMER && event->type != HOLD_FAILED)
		hold->decide_ns = now_ns;
	else if (event->type == HOLD_FAILED && hold->decide_ns > now_ns + HOLD_AGAIN_NS)
		hold->decide_ns = now_ns + HOLD_AGAIN_NS;
	dispatch(hold, event);
	hold->deadline_ns = UINT64_MAX;
	gone_settle(hold);
	hold_ask_settle(hold);
	if (hold_is_coordinator(hold))
		hold_wake(hold, hold->decide_ns);
}

u64 hold_deadline_ns(const struct hold *hold)
{
	return hold->deadline_ns;
}
