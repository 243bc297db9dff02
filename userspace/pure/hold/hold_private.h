/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Inside of exclusive holds.  What is to be done follows from committed records, requests
 * and the view after each event, and is put into words only when it is fetched.
 */
#ifndef HOLD_PRIVATE_H
#define HOLD_PRIVATE_H

#include "hold_record.h"

/* A request or release that has had no effect is repeated. */
#define HOLD_REPEAT_NS		(500 * CORE_NS_PER_MS)
/* One that is not repeated for so long is given up by who asked. */
#define HOLD_STALE_NS		(4 * HOLD_REPEAT_NS)
/* A coordinator that may not decide yet looks again. */
#define HOLD_AGAIN_NS		(10 * CORE_NS_PER_MS)
/* A coordinator that says nothing for so long is worth a word. */
#define HOLD_SILENT_NS		(3 * CORE_NS_PER_S)
/* And for so long, or twice the takeover wait, in which a dead one is replaced: refused. */
#define HOLD_GIVE_UP_NS		(10 * CORE_NS_PER_S)

#define HOLD_QUEUE_MAX		128
#define HOLD_REPLIES_MAX	64
#define HOLD_NO_SLOT		0xffff

/**
 * struct hold_slot - slot n has key HOLD_KEY_FIRST + n
 * @known: @record is committed; @strange: it is of a later release, and left alone
 * @pending: @proposed (or, @deletes, none) is under way
 * @mine: who asked on this node was told that the hold is his
 * @letting: this node wants to be rid of it; asked for at @letting_ns
 * @gone_ns: since when the holder is out of the view; 0: it is in
 */
struct hold_slot {
	bool known;
	bool strange;
	bool pending;
	bool deletes;
	bool mine;
	bool letting;
	bool propose;		/* to be told: PROPOSE */
	bool let;		/* to be told: SEND a FREE */
	bool changed;		/* to be told: CHANGED */
	u64 letting_ns;
	u64 gone_ns;
	struct hold_record record;
	struct hold_record proposed;
};

/* A request of this node. */
struct hold_ask {
	u64 id;			/* 0: free */
	bool release;
	bool over;
	bool send;
	bool news;
	u64 send_ns;		/* when to send (again) */
	u64 heard_ns;		/* when the coordinator answered last */
	enum hold_wait wait;
	enum hold_result result;
	u16 node;
	u16 former;
	struct hold_thing thing;
};

/* What the coordinator has still to decide. @told: it was answered since it was heard last */
struct hold_wish {
	u16 from;
	u64 heard_ns;
	bool told;
	enum hold_answer answer;
	struct hold_message message;
};

struct hold_reply {
	u16 to;
	struct hold_message message;
};

struct hold {
	u16 self;
	u64 incarnation;
	u64 takeover_wait_ns;
	struct core_view view;		/* epoch 0: none yet */
	u64 first_ns;			/* from then on what has no record is free */
	bool missed;			/* but not before a node is off */
	bool solo;			/* see hold_solo_allow() */
	u64 safe_incarnation[CORE_NODE_ID_MAX + 1];
	u64 fenced_incarnation[CORE_NODE_ID_MAX + 1];	/* see hold_await_fencing() */
	u64 full_ns[CORE_NODE_ID_MAX + 1];	/* the end of the full wait for it */
	struct hold_slot slot[HOLD_SLOTS];
	struct hold_ask ask[HOLD_ASKS_MAX];
	struct hold_wish wish[HOLD_QUEUE_MAX];
	u16 wishes;
	struct hold_reply reply[HOLD_REPLIES_MAX];
	u16 replies;
	u16 open;			/* proposals under way */
	u64 decide_ns;			/* coordinator: when to decide */
	u64 now_ns;
	u64 deadline_ns;
};

bool hold_same(const struct hold_thing *a, const struct hold_thing *b);
bool hold_same_purpose(const struct hold_thing *a, const struct hold_thing *b);
bool hold_is_coordinator(const struct hold *hold);
/* Held by this incarnation of this node, as committed. */
bool hold_is_here(const struct hold *hold, const struct hold_slot *slot);
/* The holder is out of the view and known to be dead. */
u64 hold_assumed_dead_ns(const struct hold *hold, const struct hold_slot *slot);
bool hold_is_dead(const struct hold *hold, const struct hold_slot *slot);
void hold_wake(struct hold *hold, u64 at_ns);

/* hold_decide.c: the coordinator's half */
void hold_wish_add(struct hold *hold, u16 from, const struct hold_message *message);
void hold_wish_granted(struct hold *hold, const struct hold_record *record);
void hold_wishes_heard(struct hold *hold);
void hold_decide(struct hold *hold);

/* hold_ask.c: requests of this node */
void hold_ask_begin(struct hold *hold, const struct hold_event *event);
void hold_ask_cancel(struct hold *hold, u64 id);
void hold_ask_committed(struct hold *hold, struct hold_slot *slot);
void hold_ask_reply(struct hold *hold, const struct hold_message *reply);
void hold_ask_view(struct hold *hold);
void hold_ask_settle(struct hold *hold);

#endif
