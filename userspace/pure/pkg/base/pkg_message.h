/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the package managers of the nodes send each other. */
#ifndef PKG_MESSAGE_H
#define PKG_MESSAGE_H

#include "pkg_record.h"

enum pkg_report_kind {
	PKG_REPORT_NONE,
	PKG_REPORT_STARTED,
	PKG_REPORT_START_FAILED,
	PKG_REPORT_HALTED,
	PKG_REPORT_HALT_FAILED,
	PKG_REPORT_FAILED,	/* while it was starting or up */
	PKG_REPORT_RESTARTS,	/* only the counts are news */
	PKG_REPORT_KINDS
};

/* What the owner says about a run.  @reset, with FAILED: it wants to reset its node. */
struct pkg_report {
	enum pkg_report_kind kind;
	enum pkg_outcome outcome;
	enum pkg_reason why;
	bool clean;
	u16 slot;
	u32 run;
	u64 incarnation;
	u16 restarts[CONF_SERVICES_MAX];
	bool reset;
	bool witnessed;		/* with @stalled: another node reads the storage */
	bool stalled;		/* with @reset: because its halt hangs on storage */
	u32 failing;
	struct pkg_fact fact;	/* of the service that ended last */
	u32 flip;		/* version of the record whose mark "detached" is to be flipped */
	enum pkg_writes writes;
	u8 sight;		/* enum pkg_sight */
	u8 repeats;		/* pkg_record.repeats when the halt began */
	bool commanded;		/* a command on the owner has caused the failure, and sees it */
	struct pkg_migration migration;
	u32 definition;		/* of the run, as in struct pkg_rules */
};

#define PKG_LACKS_NAMED	8

/**
 * struct pkg_lacks - why a node is unable or unfit, as enum pkg_lack
 * @node: why it takes no package at all
 * @usual: why it is unfit for the slots that are not among the first @count of @slot
 */
struct pkg_lacks {
	u8 node, usual, count;
	u8 lack[PKG_LACKS_NAMED];
	u16 slot[PKG_LACKS_NAMED];
};

/* What a node says about itself. @able: cmsrvassistd is there, not leaving */
struct pkg_node_status {
	u64 incarnation;
	bool able;
	bool leaving;
	bool arbiter_lost;		/* it does not reach the quorum server */
	bool recalls;			/* it has saved records to offer, or a stamp */
	bool attended;			/* a command waits on this node, and no shutdown */
	struct pkg_lacks lacks;
	u8 unfit[PKG_SLOT_BYTES];	/* bit slot: a need of it is not met */
	u8 unready[PKG_SLOT_BYTES];	/* its start would probably fail */
	u8 unchecked[PKG_SLOT_BYTES];	/* it is not to move here by choice; must be last */
};

enum pkg_answer {
	PKG_ANSWER_RETRY,	/* not now: ask again */
	PKG_ANSWER_ACCEPTED,	/* proposed: watch the record from @version on */
	PKG_ANSWER_RESULT,	/* settled: @result */
	PKG_ANSWERS
};

struct pkg_request {
	u64 id;
	enum pkg_op op;
	u16 slot;
	u16 node;
	u32 run;		/* HALT: the run whose failed halt was seen, 0: none;
				 * MOVE: the run that was seen */
	bool force;
	bool again;		/* asked before: what it wants may be done already */
	bool cancel;
	bool repeat;		/* for now it asks only that a failed halt be repeated */
	struct pkg_manual manual;
	struct pkg_moves moves;	/* MOVE: release 0.6 sees only the first, in @slot and @node */
};

struct pkg_reply {
	u64 id;
	enum pkg_answer answer;
	enum pkg_result result;
	u16 slot;
	u16 node;
	u32 version;		/* ACCEPTED: the records speak of it from here on */
	u32 run;
	u16 other;		/* as in struct pkg_obstacle, but a package by its slot */
	u16 about;		/* slot plus 1 of the package that @result concerns; 0: @slot */
	bool repeat;		/* as in the request */
};

/* To the heir of a package: prepare @run; 0: not any more. */
struct pkg_hint {
	u16 slot;
	u32 run;
};

/* A node's answer. @digest: pkg_settings.probed; @active: number of a service, from 1; 0: none */
struct pkg_probed {
	u64 incarnation;
	u16 slot;
	u32 digest;
	u8 active;
};

/* Can the receiver read the package's disks? The answer repeats @stamp, the asker's clock. */
struct pkg_question {
	u16 slot;
	u64 stamp;
	bool reads;
};

/*
 * A coordinator of release 0.6 asks what a failed halt has left, before it lets cmmodpkg -e release
 * the package. The answer repeats @stamp; @found.step 0: nothing.
 */
struct pkg_remains {
	u16 slot;
	u64 stamp;
	struct pkg_fact found;
};

/* From the receiver of a migration to the owner.  @setback: enum pkg_setback; none: send it */
struct pkg_welcome {
	u16 slot;
	u16 attempt;
	u8 setback;
};

/* Which saved records a new cluster asks for, in this order. */
enum pkg_pass {
	PKG_PASS_RUNNING,	/* of each member: its detached packages that really run */
	PKG_PASS_NEWEST,	/* of the members with the newest stamp: all */
	PKG_PASS_UNSTAMPED,	/* of members whose file an earlier release wrote */
	PKG_PASSES
};

/**
 * struct pkg_offer - the question for a saved record (up to @index), and its answer
 * @epoch: of the view in which it is asked
 * @index: the first record of the pass from this position of the file on
 * @next: the position after @record; 0: there is no further record
 * @standby: the saved nodes in standby; only in an answer without a record
 */
struct pkg_offer {
	u64 epoch;
	enum pkg_pass pass;
	u16 index;
	u16 next;
	struct pkg_stamp stamp;
	struct pkg_record record;
	u8 standby[PKG_NODE_BYTES];
};

enum pkg_message_type {
	PKG_MSG_REPORT = 1,
	PKG_MSG_STATUS,
	PKG_MSG_REQUEST,
	PKG_MSG_REPLY,
	PKG_MSG_HINT,
	PKG_MSG_RECALL,
	PKG_MSG_OFFER,
	PKG_MSG_PROBED,
	PKG_MSG_DISKS_QUESTION,
	PKG_MSG_DISKS_ANSWER,
	PKG_MSG_INSPECT,
	PKG_MSG_INSPECTED,
	PKG_MSG_WELCOME,
};

struct pkg_message {
	enum pkg_message_type type;
	union {
		struct pkg_report report;
		struct pkg_node_status status;
		struct pkg_request request;
		struct pkg_reply reply;
		struct pkg_hint hint;
		struct pkg_offer offer;
		struct pkg_probed probed;
		struct pkg_question question;
		struct pkg_remains remains;
		struct pkg_welcome welcome;
	};
};

/* pkg_codec_message.c */
int pkg_message_encode(const struct pkg_message *message, u8 *out);
bool pkg_message_decode(struct pkg_message *message, const u8 *data, u16 length);

#endif
