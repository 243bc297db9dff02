// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The writer.  It sends one write at a time, and repeats it until the coordinator answers.  The
 * write then waits until this node's table has it, and a durable one until all files have it.
 */
#include "attr_private.h"

/* A wait for another node's disk is reported after so long. */
#define PATIENCE_NS	CORE_NS_PER_S

bool attr_room(const struct attr *attr)
{
	return attr->ask_count < ATTR_ASKS_MAX;
}

static void result_give(struct attr *attr, u64 id, enum attr_result result)
{
	struct attr_action *action = attr_act(attr, ATTR_RESULT);

	action->id = id;
	action->result = result;
}

void attr_ask_begin(struct attr *attr, u64 id, const struct attr_write *write)
{
	core_assert(attr_room(attr));
	if (!attr->used && !attr->on_demand)
		result_give(attr, id, ATTR_E_UNUSED);
	else if (!attr->view.epoch || (!attr->open && !write->go_on && !attr->on_demand))
		result_give(attr, id, ATTR_E_CLOSED);
	else
		attr->ask[attr->ask_count++] = (struct attr_ask){
			.id = id, .counter = ++attr->counter, .write = *write,
		};
}

static void ask_remove(struct attr *attr, u16 at)
{
	attr->ask_count--;
	memmove(&attr->ask[at], &attr->ask[at + 1], (attr->ask_count - at) * sizeof(attr->ask[0]));
}

void attr_ask_cancel(struct attr *attr, u64 id)
{
	for (u16 i = attr->ask_count; i--; )
		if (attr->ask[i].id == id)
			ask_remove(attr, i);
}

void attr_ask_reply(struct attr *attr, const struct attr_message *reply)
{
	for (u16 i = 0; i < attr->ask_count; i++) {
		struct attr_ask *ask = &attr->ask[i];

		if (ask->version || ask->counter != reply->record.ticket.counter ||
		    attr->life != reply->record.ticket.life)
			continue;
		ask->version = reply->stamp.version;
		ask->result = reply->result;
		ask->sent_ns = attr->now_ns;
		attr->questioned_ns = 0;
		attr_wake(attr, attr->now_ns);
	}
}

void attr_ask_view(struct attr *attr)
{
	memset(attr->saved, 0, sizeof(attr->saved));
	attr->questioned_ns = 0;
	for (u16 i = 0; i < attr->ask_count; i++)
		if (!attr->ask[i].version)
			attr->ask[i].sent_ns = 0;
}

static void ask_send(struct attr *attr, struct attr_ask *ask)
{
	struct attr_message message = {
		.type = ATTR_MSG_WRITE, .compare = ask->write.compare, .go_on = ask->write.go_on,
		.record = {
			.entry = ask->write.entry, .generation = attr->generation,
			.ticket = { attr->life, ask->counter },
		},
	};

	if (!ask->sent_ns || attr->now_ns >= ask->sent_ns + ATTR_REPEAT_NS) {
		memcpy(message.expected, ask->write.expected, sizeof(message.expected));
		ask->sent_ns = attr->now_ns;
		attr_send(attr, attr->view.coordinator, &message);
	}
	attr_wake(attr, ask->sent_ns + ATTR_REPEAT_NS);
}

/* The positions of the members that have not saved @version. */
static u64 lacking(const struct attr *attr, u64 version)
{
	u64 set = 0;

	for (u16 i = 0; i < attr->view.count; i++)
		if ((attr->view.member[i].id == attr->self ? attr_saved_version(attr) :
		     attr->saved[i]) < version)
			set |= 1ULL << i;
	return set;
}

static void question(struct attr *attr, u64 set)
{
	if (!attr->questioned_ns || attr->now_ns >= attr->questioned_ns + ATTR_REPEAT_NS) {
		attr->questioned_ns = attr->now_ns;
		for (; set; set &= set - 1)
			attr_send(attr, attr->view.member[__builtin_ctzll(set)].id,
				  &(struct attr_message){ .type = ATTR_MSG_QUESTION });
	}
	attr_wake(attr, attr->questioned_ns + ATTR_REPEAT_NS);
}

static void progress_give(struct attr *attr, struct attr_ask *ask, u64 set)
{
	u16 node = attr->view.member[__builtin_ctzll(set)].id;
	struct attr_action *action;

	if (ask->told == node || attr->now_ns < ask->sent_ns + PATIENCE_NS)
		return;
	ask->told = node;
	action = attr_act(attr, ATTR_PROGRESS);
	action->id = ask->id;
	action->node = node;
}

void attr_ask_settle(struct attr *attr)
{
	u64 awaited = 0;

	for (u16 i = 0; i < attr->ask_count; ) {
		struct attr_ask *ask = &attr->ask[i];
		u64 set = 0;

		if (!ask->version) {
			ask_send(attr, ask);
			break;
		}
		if (ask->write.entry.durable && ask->result == ATTR_DONE)
			set = lacking(attr, ask->version);
		if (set)
			progress_give(attr, ask, set);
		awaited |= set;
		if (set || attr->version < ask->version) {
			i++;
			continue;
		}
		result_give(attr, ask->id, ask->result);
		ask_remove(attr, i);
	}
	if (awaited)
		question(attr, awaited);
}
