// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Bytes of records and messages.  Little endian, fields in a fixed order.  A later
 * format may append fields: a reader takes what it knows and ignores the rest.
 */
#include "hold_record.h"

#define FORMAT	1

/* Format, state, kind, node, former, incarnation, ask, number; three texts. */
static_assert(1 + 1 + 1 + 2 + 2 + 8 + 8 + 4 + 3 + HOLD_ID_MAX + HOLD_NAME_MAX +
	      HOLD_PURPOSE_MAX <= HOLD_RECORD_MAX, "a record has room");

struct cursor {
	u8 *out;
	const u8 *in;
	u16 at;
	u16 end;
	bool bad;
};

static void put(struct cursor *c, u64 value, u16 bytes)
{
	core_assert(c->at + bytes <= c->end);
	for (u16 i = 0; i < bytes; i++)
		c->out[c->at++] = (u8)(value >> (8 * i));
}

static u64 get(struct cursor *c, u16 bytes)
{
	u64 value = 0;

	if (c->end - c->at < bytes)
		c->bad = true;
	for (u16 i = 0; i < bytes && !c->bad; i++)
		value |= (u64)c->in[c->at++] << (8 * i);
	return value;
}

static void put_text(struct cursor *c, const char *text, u16 max)
{
	u16 length = 0;

	while (length < max && text[length])
		length++;
	put(c, length, 1);
	core_assert(c->at + length <= c->end);
	memcpy(c->out + c->at, text, length);
	c->at = (u16)(c->at + length);
}

/* Zeros fill it up: things are compared as a whole. A zero inside is no text. */
static void get_text(struct cursor *c, char *text, u16 max)
{
	u16 length = (u16)get(c, 1);

	memset(text, 0, max + 1U);
	if (length > max || c->end - c->at < length)
		c->bad = true;
	for (u16 i = 0; i < length && !c->bad; i++) {
		text[i] = (char)c->in[c->at++];
		if (!text[i])
			c->bad = true;
	}
}

static void put_thing(struct cursor *c, const struct hold_thing *thing)
{
	put_text(c, thing->id, HOLD_ID_MAX);
	put_text(c, thing->name, HOLD_NAME_MAX);
	put_text(c, thing->purpose, HOLD_PURPOSE_MAX);
}

static void get_thing(struct cursor *c, struct hold_thing *thing)
{
	get_text(c, thing->id, HOLD_ID_MAX);
	get_text(c, thing->name, HOLD_NAME_MAX);
	get_text(c, thing->purpose, HOLD_PURPOSE_MAX);
}

u16 hold_record_encode(const struct hold_record *r, u8 *out)
{
	struct cursor c = { .out = out, .end = HOLD_RECORD_MAX };

	put(&c, FORMAT, 1);
	put(&c, r->state, 1);
	put(&c, r->thing.kind, 1);
	put(&c, r->node, 2);
	put(&c, r->former, 2);
	put(&c, r->incarnation, 8);
	put(&c, r->ask, 8);
	put(&c, r->number, 4);
	put_thing(&c, &r->thing);
	return c.at;
}

bool hold_record_decode(struct hold_record *r, const u8 *data, u16 length)
{
	struct cursor c = { .in = data, .end = length };
	u64 format = get(&c, 1), state = get(&c, 1);

	memset(r, 0, sizeof(*r));
	r->state = (enum hold_state)state;
	r->thing.kind = (enum hold_kind)get(&c, 1);
	r->node = (u16)get(&c, 2);
	r->former = (u16)get(&c, 2);
	r->incarnation = get(&c, 8);
	r->ask = get(&c, 8);
	r->number = (u32)get(&c, 4);
	get_thing(&c, &r->thing);
	return !c.bad && format == FORMAT && (state == HOLD_HELD || state == HOLD_DEAD) &&
	       r->thing.kind && *r->thing.id && r->incarnation && r->node &&
	       r->node <= CORE_NODE_ID_MAX && r->former <= CORE_NODE_ID_MAX;
}

u16 hold_message_encode(const struct hold_message *m, u8 *out)
{
	struct cursor c = { .out = out, .end = HOLD_MESSAGE_MAX };

	put(&c, m->type, 1);
	put(&c, m->answer, 1);
	put(&c, m->thing.kind, 1);
	put(&c, m->node, 2);
	put(&c, m->incarnation, 8);
	put(&c, m->ask, 8);
	put_thing(&c, &m->thing);
	return c.at;
}

bool hold_message_decode(struct hold_message *m, const u8 *data, u16 length)
{
	struct cursor c = { .in = data, .end = length };
	u64 type = get(&c, 1), answer = get(&c, 1);

	memset(m, 0, sizeof(*m));
	m->type = (enum hold_message_type)type;
	m->answer = (enum hold_answer)answer;
	m->thing.kind = (enum hold_kind)get(&c, 1);
	m->node = (u16)get(&c, 2);
	m->incarnation = get(&c, 8);
	m->ask = get(&c, 8);
	get_thing(&c, &m->thing);
	if (c.bad || type < HOLD_MSG_WANT || type > HOLD_MSG_REPLY || answer >= HOLD_ANSWERS ||
	    !m->incarnation || !m->ask || m->node > CORE_NODE_ID_MAX)
		return false;
	return type != HOLD_MSG_WANT || (m->thing.kind && *m->thing.id);
}
