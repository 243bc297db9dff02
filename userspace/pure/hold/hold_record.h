/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What nodes tell each other of holds: replicated records, and messages. */
#ifndef HOLD_RECORD_H
#define HOLD_RECORD_H

#include "hold.h"

/**
 * struct hold_record - the replicated record of one thing
 * @state: HELD or DEAD; WAITING follows from the view
 * @node, @incarnation: that hold it, or did so last
 * @former: another node that had it before and never released it; 0: none
 * @ask: the request that it was granted for
 * @number: grows with each record
 */
struct hold_record {
	enum hold_state state;
	u16 node;
	u16 former;
	u64 incarnation;
	u64 ask;
	u32 number;
	struct hold_thing thing;
};

enum hold_message_type {
	HOLD_MSG_WANT = 1,	/* thing, for request ask */
	HOLD_MSG_FREE,		/* the hold that was granted for request ask is over */
	HOLD_MSG_REPLY,		/* to WANT */
};

enum hold_answer {
	HOLD_ANSWER_HEARD,	/* in hand: the record will say */
	HOLD_ANSWER_WAIT,	/* for node, or (0) for nodes of a former cluster */
	HOLD_ANSWER_HELD,	/* by node, for thing.purpose */
	HOLD_ANSWER_FULL,
	HOLD_ANSWERS
};

/**
 * struct hold_message
 * @incarnation: of who asks; replies have it back
 * @thing: WANT all of it; REPLY the purpose of the holder
 */
struct hold_message {
	enum hold_message_type type;
	u64 incarnation;
	u64 ask;
	enum hold_answer answer;
	u16 node;
	struct hold_thing thing;
};

/* hold_codec.c; @out has HOLD_RECORD_MAX or HOLD_MESSAGE_MAX bytes. Return: length. */
u16 hold_record_encode(const struct hold_record *record, u8 *out);
bool hold_record_decode(struct hold_record *record, const u8 *data, u16 length);
u16 hold_message_encode(const struct hold_message *message, u8 *out);
bool hold_message_decode(struct hold_message *message, const u8 *data, u16 length);

#endif
