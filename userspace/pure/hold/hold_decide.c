// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The coordinator's half: from committed records, the view and what nodes wish follow the
 * next records.  Only while nothing is open that would change what they rest on
 * (member_may_update()).
 */
#include "hold_private.h"

static void decide_at(struct hold *hold, u64 at_ns)
{
	if (at_ns < hold->decide_ns)
		hold->decide_ns = at_ns;
}

/* ---- wishes ---- */

static struct hold_wish *wish_find(struct hold *hold, u16 from, const struct hold_message *message)
{
	for (u16 i = 0; i < hold->wishes; i++) {
		struct hold_wish *wish = &hold->wish[i];

		if (wish->from == from && wish->message.type == message->type &&
		    wish->message.ask == message->ask)
			return wish;
	}
	return NULL;
}

/* One that finds no room is not missed: the node asks again. */
void hold_wish_add(struct hold *hold, u16 from, const struct hold_message *message)
{
	struct hold_wish *wish = wish_find(hold, from, message);

	if (!hold_is_coordinator(hold))
		return;
	if (!wish && hold->wishes == HOLD_QUEUE_MAX)
		return;
	if (!wish)
		wish = &hold->wish[hold->wishes++];
	wish->from = from;
	wish->heard_ns = hold->now_ns;
	wish->told = false;
	wish->message = *message;
	decide_at(hold, hold->now_ns);
}

static void wish_remove(struct hold *hold, u16 at)
{
	hold->wishes--;
	memmove(&hold->wish[at], &hold->wish[at + 1],
		(hold->wishes - at) * sizeof(hold->wish[0]));
}

/* It has been fulfilled, whatever becomes of that hold later. */
void hold_wish_granted(struct hold *hold, const struct hold_record *record)
{
	for (u16 i = hold->wishes; i > 0; i--) {
		const struct hold_wish *wish = &hold->wish[i - 1];

		if (wish->from == record->node && wish->message.type == HOLD_MSG_WANT &&
		    wish->message.ask == record->ask)
			wish_remove(hold, (u16)(i - 1));
	}
}

/* Each decision looks at all wishes: what was said is not said again until it is asked. */
static void reply(struct hold *hold, struct hold_wish *wish, enum hold_answer answer,
		  const struct hold_record *holder)
{
	struct hold_message message = {
		.type = HOLD_MSG_REPLY, .answer = answer,
		.incarnation = wish->message.incarnation, .ask = wish->message.ask,
	};

	if (wish->told && wish->answer == answer)
		return;
	wish->told = true;
	wish->answer = answer;
	if (holder) {
		message.node = holder->node;
		memcpy(message.thing.purpose, holder->thing.purpose,
		       sizeof(message.thing.purpose));
	}
	if (wish->from == hold->self) {
		hold_ask_reply(hold, &message);
	} else if (hold->replies < HOLD_REPLIES_MAX) {
		hold->reply[hold->replies].to = wish->from;
		hold->reply[hold->replies++].message = message;
	}
}

/* Nothing may be decided yet; who asks is to know that somebody is there. */
void hold_wishes_heard(struct hold *hold)
{
	for (u16 i = 0; i < hold->wishes; i++)
		if (hold->wish[i].message.type == HOLD_MSG_WANT && !hold->wish[i].told)
			reply(hold, &hold->wish[i], HOLD_ANSWER_HEARD, NULL);
}

/* ---- records ---- */

static u32 next_number(const struct hold *hold)
{
	u32 newest = 0;

	for (u16 n = 0; n < HOLD_SLOTS; n++) {
		const struct hold_slot *slot = &hold->slot[n];

		if (slot->known && slot->record.number > newest)
			newest = slot->record.number;
		if (slot->pending && slot->proposed.number > newest)
			newest = slot->proposed.number;
	}
	return newest + 1;
}

/* @next: NULL: the record is deleted. */
static void propose(struct hold *hold, u16 n, const struct hold_record *next)
{
	struct hold_slot *slot = &hold->slot[n];

	core_assert(hold_is_coordinator(hold));
	core_assert(!slot->pending);
	if (hold->open == HOLD_PROPOSALS_MAX)
		return;
	slot->deletes = !next;
	if (next) {
		slot->proposed = *next;
		slot->proposed.number = next_number(hold);
	}
	slot->pending = true;
	slot->propose = true;
	hold->open++;
}

/* The slot of a thing, also while it is to get one, or to lose it. */
static u16 slot_find(const struct hold *hold, const struct hold_thing *thing)
{
	for (u16 n = 0; n < HOLD_SLOTS; n++) {
		const struct hold_slot *slot = &hold->slot[n];

		if ((slot->known && hold_same(&slot->record.thing, thing)) ||
		    (slot->pending && !slot->deletes && hold_same(&slot->proposed.thing, thing)))
			return n;
	}
	return HOLD_NO_SLOT;
}

/* A free one, else that of the thing whose holder has been dead the longest. */
static u16 slot_new(const struct hold *hold)
{
	u16 oldest = HOLD_NO_SLOT;

	for (u16 n = 0; n < HOLD_SLOTS; n++) {
		const struct hold_slot *slot = &hold->slot[n];

		if (slot->pending || slot->strange)
			continue;
		if (!slot->known)
			return n;
		if (slot->record.state == HOLD_DEAD &&
		    (oldest == HOLD_NO_SLOT ||
		     slot->record.number < hold->slot[oldest].record.number))
			oldest = n;
	}
	return oldest;
}

/* ---- decisions; true: nothing is left of the wish ---- */

static bool grant(struct hold *hold, u16 n, struct hold_wish *wish, u16 former)
{
	struct hold_record next = {
		.state = HOLD_HELD,
		.node = wish->from,
		.incarnation = wish->message.incarnation,
		.former = former == wish->from ? 0 : former,
		.ask = wish->message.ask,
		.thing = wish->message.thing,
	};

	/* Fulfilled once it is committed; till then it may have to be proposed again. */
	propose(hold, n, &next);
	reply(hold, wish, HOLD_ANSWER_HEARD, NULL);
	return false;
}

/*
 * No record does not mean that nobody has it: a cluster formed anew starts with none, and
 * a member of the former one may live until its lease has run out.
 */
static bool want_new(struct hold *hold, struct hold_wish *wish)
{
	u16 n;

	if (hold->missed || hold->now_ns < hold->first_ns) {
		reply(hold, wish, HOLD_ANSWER_WAIT, NULL);
		decide_at(hold, hold->missed ? hold->now_ns + HOLD_AGAIN_NS : hold->first_ns);
		return false;
	}
	n = slot_new(hold);
	if (n != HOLD_NO_SLOT)
		return grant(hold, n, wish, 0);
	reply(hold, wish, HOLD_ANSWER_FULL, NULL);
	return true;
}

/* After last words the holder is dead, but storage may still have its writes in a queue. */
static bool may_write(struct hold *hold, const struct hold_record *record)
{
	if (hold->safe_incarnation[record->node] != record->incarnation ||
	    hold->now_ns >= hold->full_ns[record->node])
		return false;
	decide_at(hold, hold->full_ns[record->node]);
	return true;
}

/* The package manager has decided how long a package waits for its own former run. */
static bool same_package(const struct hold_thing *held, const struct hold_thing *wanted)
{
	static const char plain[] = HOLD_FOR_PACKAGE, mount[] = HOLD_FOR_MOUNT;

	if (!hold_same_purpose(held, wanted))
		return false;
	return !memcmp(held->purpose, plain, sizeof(plain) - 1) ||
	       !memcmp(held->purpose, mount, sizeof(mount) - 1);
}

static bool want(struct hold *hold, struct hold_wish *wish)
{
	u16 n = slot_find(hold, &wish->message.thing);
	const struct hold_record *record;
	const struct hold_slot *slot;

	if (n == HOLD_NO_SLOT)
		return want_new(hold, wish);
	slot = &hold->slot[n];
	record = &slot->record;
	if (slot->pending) {
		reply(hold, wish, HOLD_ANSWER_HEARD, NULL);
		return false;
	}
	if (record->state == HOLD_DEAD)
		return grant(hold, n, wish, record->node);
	if (record->node == wish->from && record->incarnation == wish->message.incarnation)
		return record->ask == wish->message.ask || grant(hold, n, wish, record->former);
	if (core_view_holds(&hold->view, record->node, record->incarnation)) {
		reply(hold, wish, HOLD_ANSWER_HELD, record);
		return true;
	}
	if (hold_is_dead(hold, slot) &&
	    (same_package(&record->thing, &wish->message.thing) || !may_write(hold, record)))
		return grant(hold, n, wish, record->node);
	reply(hold, wish, HOLD_ANSWER_WAIT, record);
	return false;
}

/* It names the request that the hold was granted for: a late one does not end a newer hold. */
static bool let_go(struct hold *hold, const struct hold_wish *wish)
{
	for (u16 n = 0; n < HOLD_SLOTS; n++) {
		const struct hold_slot *slot = &hold->slot[n];
		const struct hold_record *record = &slot->record;

		if (!slot->known || record->state != HOLD_HELD || record->node != wish->from ||
		    record->incarnation != wish->message.incarnation ||
		    record->ask != wish->message.ask)
			continue;
		if (!slot->pending)
			propose(hold, n, NULL);
		return false;
	}
	return true;
}

static bool answer(struct hold *hold, struct hold_wish *wish)
{
	if (!core_view_holds(&hold->view, wish->from, wish->message.incarnation) ||
	    hold->now_ns - wish->heard_ns > HOLD_STALE_NS)
		return true;
	return wish->message.type == HOLD_MSG_WANT ? want(hold, wish) : let_go(hold, wish);
}

/* So that every node, and a later coordinator, knows that it is free. */
static void bury(struct hold *hold, u16 n)
{
	const struct hold_slot *slot = &hold->slot[n];
	struct hold_record next = slot->record;

	if (!slot->known || slot->strange || slot->pending || !slot->gone_ns ||
	    next.state != HOLD_HELD)
		return;
	if (!hold_is_dead(hold, slot)) {
		decide_at(hold, hold_assumed_dead_ns(hold, slot));
		return;
	}
	if (may_write(hold, &next))
		return;
	next.state = HOLD_DEAD;
	propose(hold, n, &next);
}

void hold_decide(struct hold *hold)
{
	u16 i = 0;

	core_assert(hold_is_coordinator(hold));
	hold->decide_ns = UINT64_MAX;
	hold->open = 0;
	for (u16 n = 0; n < HOLD_SLOTS; n++)
		hold->open += hold->slot[n].pending;
	while (i < hold->wishes) {
		if (answer(hold, &hold->wish[i]))
			wish_remove(hold, i);
		else
			i++;
	}
	for (u16 n = 0; n < HOLD_SLOTS; n++)
		bury(hold, n);
	if (hold->wishes)
		decide_at(hold, hold->now_ns + HOLD_REPEAT_NS);
}
