/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ATTR_PRIVATE_H
#define ATTR_PRIVATE_H

#include "attr.h"

#define ATTR_REPEAT_NS		(200 * CORE_NS_PER_MS)
/* Until the coordinator tries again, if the membership took no update. */
#define ATTR_RETRY_NS		(10 * CORE_NS_PER_MS)
#define ATTR_SAVE_AGAIN_NS	CORE_NS_PER_S
#define ATTR_ACTIONS_MAX	(3 * CORE_VIEW_MEMBERS_MAX + ATTR_ASKS_MAX)

/* Names one write: @counter grows within an incarnation, of which @life is the low half. */
struct attr_ticket {
	u32 life;
	u32 counter;
};

/**
 * struct attr_record
 * @version: grows with each record of this cluster
 * @generation: of the writer's configuration
 * @writer: 0: the coordinator by itself
 */
struct attr_record {
	struct attr_entry entry;
	u64 version;
	u32 generation;
	u16 writer;
	struct attr_ticket ticket;
};

/* The view in which a file was saved, and the last version in it.  Zero: there is no file. */
struct attr_stamp {
	u64 epoch;
	u64 version;
};

enum attr_message_type {
	ATTR_MSG_WRITE = 1,	/* record, compare, go_on, expected */
	ATTR_MSG_REPLY,		/* record.ticket, result; stamp.version: the table's then */
	ATTR_MSG_QUESTION,	/* what has the receiver saved? */
	ATTR_MSG_SAVED,		/* all up to stamp.version */
	ATTR_MSG_RECALL,	/* index */
	ATTR_MSG_OFFER,		/* stamp, current, count; index, record */
};

/* @epoch: a message counts only in the view in which it was sent. */
struct attr_message {
	enum attr_message_type type;
	u64 epoch;
	enum attr_result result;
	bool compare, go_on, current;
	u16 index, count;
	struct attr_stamp stamp;
	struct attr_record record;
	char expected[ATTR_TEXT_MAX + 1];
};

/* @version: not 0 once the coordinator has answered */
struct attr_ask {
	u64 id;
	u32 counter;
	u64 version;
	u64 sent_ns;
	u16 told;
	enum attr_result result;
	struct attr_write write;
};

/* The last write of a node that was decided, so that a repetition gets the same answer. */
struct attr_decided {
	struct attr_ticket ticket;
	enum attr_result result;
};

/**
 * struct attr_reading - the coordinator reads the newest file; sets are of positions in the view
 * @heard: members that have told their stamp; @donor: the one with the newest
 * @epoch: of each one's stamp
 * @current: one of the files is from the last view of the former cluster
 * @next: the slot to fill; @offer: its record, if @offered
 */
struct attr_reading {
	u64 heard;
	u16 donor;
	u64 epoch[CORE_VIEW_MEMBERS_MAX];
	struct attr_stamp stamp;
	u16 count;
	bool current;
	u16 next;
	bool offered;
	struct attr_record offer;
	u64 asked_ns;
};

struct attr {
	u16 self;
	u32 life;
	u64 cluster;
	struct core_view view;
	u64 first_epoch;
	u64 now_ns;
	u64 deadline_ns;
	/* Of the configuration. */
	bool used;
	bool on_demand;				/* not used, but an agent may write */
	u32 generation;
	bool configured[CORE_NODE_ID_MAX + 1];
	bool needed[CORE_NODE_ID_MAX + 1];	/* a node of a package that uses attributes */
	u16 package_count;
	char package[CONF_PACKAGES_MAX][CONF_NAME_MAX + 1];
	/* The table. */
	bool opening;				/* its record is committed; see step_timer() */
	bool open;
	bool changed;
	u64 version;
	struct attr_record slot[ATTR_SLOTS];
	/* This node's writes, in their order. */
	u32 counter;
	u16 ask_count;
	struct attr_ask ask[ATTR_ASKS_MAX];
	u64 saved[CORE_VIEW_MEMBERS_MAX];	/* versions, by position */
	u64 questioned_ns;
	/* The coordinator. */
	bool pending;
	bool waived;				/* nobody has to be waited for */
	bool sweep;
	u64 decide_ns;
	u64 wished;
	u16 turn;
	struct attr_message wish[CORE_VIEW_MEMBERS_MAX];
	struct attr_decided decided[CORE_NODE_ID_MAX + 1];
	struct attr_reading reading;
	/* The file. */
	bool dirty;
	bool saving;
	u64 save_ns;
	u64 on_disk;				/* version */
	struct attr_stamp stamp;
	u16 file_count;
	u16 file_most;				/* the highest @file_count so far */
	u8 file[ATTR_KEYS][ATTR_RECORD_MAX];
	u16 action_first, action_count;
	struct attr_action action[ATTR_ACTIONS_MAX];
};

/* attr_entry.c */
bool attr_entry_valid(const struct attr_entry *entry);
/* The slot that has a value for @entry's key; ATTR_SLOTS: none. */
u16 attr_find(const struct attr *attr, const struct attr_entry *entry);

/* attr_codec.c */
u16 attr_record_encode(const struct attr_record *record, u8 out[ATTR_RECORD_MAX]);
bool attr_record_decode(struct attr_record *record, const u8 *data, u16 length);
u16 attr_message_encode(const struct attr_message *message, u8 out[ATTR_MESSAGE_MAX]);
bool attr_message_decode(struct attr_message *message, const u8 *data, u16 length);
/* Writes the head of attr->file.  Return: the size of the file. */
size_t attr_file_seal(struct attr *attr);

/* attr_step.c */
bool attr_is_coordinator(const struct attr *attr);
void attr_wake(struct attr *attr, u64 at_ns);
struct attr_action *attr_act(struct attr *attr, enum attr_action_type type);
/* Sets the epoch.  A message to this node is taken at once. */
void attr_send(struct attr *attr, u16 node, struct attr_message *message);

/* attr_ask.c: the writer */
void attr_ask_begin(struct attr *attr, u64 id, const struct attr_write *write);
void attr_ask_cancel(struct attr *attr, u64 id);
void attr_ask_reply(struct attr *attr, const struct attr_message *reply);
void attr_ask_view(struct attr *attr);
void attr_ask_settle(struct attr *attr);

/* attr_decide.c: the coordinator */
void attr_propose(struct attr *attr, u16 slot, const struct attr_record *record);
void attr_wish_take(struct attr *attr, u16 position, const struct attr_message *wish);
/* A write has been committed, or refused. */
void attr_wish_end(struct attr *attr, u16 node, struct attr_ticket ticket, enum attr_result result);
void attr_decide(struct attr *attr);

/* attr_save.c: the file, and what the others know of it */
void attr_save_begin(struct attr *attr);
void attr_save_settle(struct attr *attr);
void attr_save_ended(struct attr *attr, bool ok);
/* Up to this version the file has every durable attribute. */
u64 attr_saved_version(const struct attr *attr);
void attr_saved_tell(struct attr *attr, u16 node);

/* attr_open.c: a new cluster reads the newest file */
void attr_open_offer(struct attr *attr, u16 node, u16 index);
void attr_open_take(struct attr *attr, u16 position, const struct attr_message *offer);
bool attr_open_is_wanted(const struct attr *attr);
void attr_open_decide(struct attr *attr);

#endif
