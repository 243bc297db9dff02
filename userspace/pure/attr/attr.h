/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Attributes: a table of texts that every member reads and writes (package-manager.rst,
 * Attributes).  Pure: no I/O, no clock, no allocation; one event in, actions out.
 *
 * Each attribute is one replicated record.  The coordinator orders the writes.  A write of a
 * durable attribute ends when every member has saved it.  A newly formed cluster has no
 * records: its table is closed until the coordinator has read the newest file.
 *
 * The shell drives it as it drives hold/hold.h, and holds to points 1, 2, 4 and 5 there.
 */
#ifndef TOCSIN_ATTR_H
#define TOCSIN_ATTR_H

#include <conf/conf.h>

#include "view.h"

#define ATTR_FILE		"/var/lib/tocsin/attributes"

/* Records: keys from ATTR_KEY_FIRST, one for each attribute, and one that opens the table. */
#define ATTR_KEY_FIRST		0x41540000U
#define ATTR_SLOTS		512
/* The last free slots are for scores and for Tocsin's own attributes. */
#define ATTR_RESERVED		96
#define ATTR_KEYS		(ATTR_SLOTS + 1)
#define ATTR_RECORD_MAX		200
#define ATTR_MESSAGE_MAX	448
#define ATTR_FILE_MAX		(ATTR_KEYS * ATTR_RECORD_MAX)
#define ATTR_ASKS_MAX		64	/* writes at a time, per node */
/* Bytes of scope, name and value together. */
#define ATTR_TEXT_MAX		170

/**
 * struct attr_entry - one attribute; all but the value say which
 * @node: that it is about; 0: the cluster
 * @text: scope, name and value, each with a NUL; zeros fill it up
 *
 * A scope is the name of a package, or has a colon.  An empty value means "not set".
 */
struct attr_entry {
	u16 node;
	bool durable;
	char text[ATTR_TEXT_MAX + 3];
};

/* Return: 0; -EINVAL: scope or name is empty, or a text has a control character; -E2BIG. */
int attr_entry_fill(struct attr_entry *entry, const char *scope, const char *name,
		    const char *value);
const char *attr_name(const struct attr_entry *entry);
const char *attr_value(const struct attr_entry *entry);
/* The rest of the name; NULL if it does not begin with @prefix. */
const char *attr_name_after(const struct attr_entry *entry, const char *prefix);

static inline const char *attr_scope(const struct attr_entry *entry)
{
	return entry->text;
}

/**
 * struct attr_write
 * @compare: only if the value is @expected, or the new one already
 * @go_on: nothing is written; the table opens without the nodes that it waits for
 */
struct attr_write {
	struct attr_entry entry;
	bool compare;
	bool go_on;
	char expected[ATTR_TEXT_MAX + 1];
};

enum attr_event_type {
	ATTR_TIMER,
	ATTR_VIEW,
	ATTR_COMMITTED,
	ATTR_FAILED,		/* the proposal will never be committed */
	ATTR_MESSAGE,
	ATTR_ASK,		/* id, write; only while attr_room() */
	ATTR_CANCEL,		/* id; the write may still take effect */
	ATTR_SAVED,		/* the end of ATTR_SAVE; ok */
};

/* @key, @data, @length: COMMITTED; @from, @data, @length: MESSAGE; @ok: TIMER: may_update */
struct attr_event {
	enum attr_event_type type;
	const struct core_view *view;
	const struct attr_write *write;
	const void *data;
	u64 id;
	u32 key;
	u16 length;
	u16 from;
	bool ok;
};

enum attr_result {
	ATTR_DONE,
	ATTR_E_DIFFERS,		/* the value is not the expected one */
	ATTR_E_FULL,
	ATTR_E_CLOSED,
	ATTR_E_UNUSED,		/* no package uses attributes */
	ATTR_RESULTS
};

enum attr_action_type {
	ATTR_PROPOSE,		/* key, data, length */
	ATTR_SEND,		/* node, data, length */
	ATTR_SAVE,		/* replace the file durably by file, size; one at a time */
	ATTR_CHANGED,		/* something that readers see */
	ATTR_PROGRESS,		/* id: it waits until node has saved it */
	ATTR_RESULT,		/* id, result */
};

struct attr_action {
	enum attr_action_type type;
	enum attr_result result;
	u64 id;
	const void *file;
	size_t size;
	u32 key;
	u16 node;
	u16 length;
	u8 data[ATTR_MESSAGE_MAX];
};

struct attr;

/* Bytes of a struct attr, for the one allocation of its shell. */
size_t attr_size(void);
void attr_init(struct attr *attr, u16 self, u64 incarnation, u64 cluster);
/* What this node saved last; before the first event.  False: damaged, or of another cluster. */
bool attr_recall(struct attr *attr, const void *file, size_t size);
/* After attr_recall() and after each change; ATTR_TIMER is due then.  Keeps no reference. */
void attr_configure(struct attr *attr, const struct conf *conf);

void attr_step(struct attr *attr, u64 now_ns, const struct attr_event *event);
/* The next action to carry out. Return: false when there is none. */
bool attr_next(struct attr *attr, struct attr_action *action);
/* When ATTR_TIMER is due; UINT64_MAX: never. May lie in the past: due now. */
u64 attr_deadline_ns(const struct attr *attr);
bool attr_room(const struct attr *attr);

bool attr_is_open(const struct attr *attr);
/* A node that is no member and may have a newer file, while the table is closed; else 0. */
u16 attr_awaited(const struct attr *attr);
/* Has @node missed the last view before an override? Only the coordinator that opens knows. */
bool attr_is_behind(const struct attr *attr, u16 node);
/* By slot, below ATTR_SLOTS.  NULL: none, or the table is closed. */
const struct attr_entry *attr_at(const struct attr *attr, u16 slot);
/* The value, "" if it is not set.  A transient attribute hides a durable one. */
const char *attr_get(const struct attr *attr, const char *scope, u16 node, const char *name);

#endif
