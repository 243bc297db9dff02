/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Requests of administrators on this node. */
#ifndef PKG_ASK_H
#define PKG_ASK_H

#include <pkg/base/pkg_message.h>

enum pkg_ask_phase {
	PKG_ASK_FREE,
	PKG_ASK_SEND,		/* to be sent, or sent and not answered */
	PKG_ASK_ACCEPTED,	/* waits for what the records will say */
	PKG_ASK_OVER,		/* the result is to be given out */
};

/**
 * struct pkg_ask_move - what is seen of a move
 * @node: its target; 0: not known
 * @turned: it goes back, because of the package in @slot
 * @stayed: slot plus 1 of a package whose migration has failed
 * @slots: of the packages that it halts
 * @all: of a request with several moves; @begun has a bit for each that was seen in its record
 */
struct pkg_ask_move {
	u16 node;
	bool turned;
	u16 slot, stayed;
	u8 slots[PKG_SLOT_BYTES];
	struct pkg_moves all;
	u64 begun;
};

/* A request of an administrator on this node. */
struct pkg_ask {
	enum pkg_ask_phase phase;
	struct pkg_request request;
	u16 package;
	u32 version;
	u32 run;
	u64 send_ns;		/* when to send (again) */
	u64 quiet_ns;		/* STANDBY: since when none of its packages moves */
	bool send;
	bool left;		/* it is about a slot of pkg_slot_is_left() for now */
	bool silent;		/* nobody waits for the result */
	bool solo;		/* see pkg_solo.h */
	bool shutdown;		/* LEAVE: as in struct pkg_event */
	enum pkg_result result;
	enum pkg_reason why;
	struct pkg_fact fact;
	u16 about;		/* package the result is about */
	u16 node;
	u16 other;		/* as in struct pkg_obstacle */
	u16 starter;		/* the node that was last seen to start it; 0: none */
	u8 news[PKG_SLOT_BYTES];	/* slots with progress to tell */
	struct pkg_ask_move move;
};

void pkg_ask_begin(struct pkg *pkg, const struct pkg_event *event);
/* Makes a request for which no command waits. */
void pkg_ask_silently(struct pkg *pkg, enum pkg_op op, u16 package);
void pkg_ask_cancel(struct pkg *pkg, u64 id);
void pkg_ask_reply(struct pkg *pkg, const struct pkg_reply *reply);
void pkg_ask_view(struct pkg *pkg);
void pkg_ask_news(struct pkg *pkg, u16 slot);
void pkg_ask_settle(struct pkg *pkg);
void pkg_ask_over(struct pkg_ask *ask, enum pkg_result result);
/* Completes @request by the failed halt that its administrator can see, if there is one. */
void pkg_ask_prepare(const struct pkg *pkg, u16 package, struct pkg_request *request);
/* pkg_reply.other as in struct pkg_obstacle. */
u16 pkg_reply_other(const struct pkg *pkg, const struct pkg_reply *reply);
/* The package that a reply about a slot concerns. */
u16 pkg_reply_about(const struct pkg *pkg, const struct pkg_reply *reply);
/* A package that the node has (system_multi_node aside), or could not halt; PKG_NOBODY: none. */
u16 pkg_owned_by(const struct pkg *pkg, u16 node, u64 incarnation, bool failed_only);

#endif
