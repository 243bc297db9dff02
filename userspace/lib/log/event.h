/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Events: what the daemons write for time lines, as lines of text
 *
 *	tocsin-event: t=<ns> node=<name> what=<what> key=value... text="to the end"
 *
 * and as fields of the journal, with an identifier for each kind (MESSAGE_ID).
 */
#ifndef TOCSIN_EVENT_H
#define TOCSIN_EVENT_H

#include <stdio.h>
#include <sys/uio.h>

#include "core_env.h"

#define EVENT_PREFIX		"tocsin-event: "
#define EVENT_TEXT_MAX		1024
#define EVENT_KEYS_MAX		24

/**
 * struct event_kind - one kind of event, or the head of a group of them
 * @id: MESSAGE_ID of the journal, 32 hexadecimal digits
 * @priority: of the entry in the journal, as in syslog(3)
 * @keys: names, separated by ", "
 * @subject: for the journal's catalog, with @FIELD@
 * @cause, @remedy: sentences; the remedy may be ""
 * @group: headline of those that follow; then all else is NULL
 */
struct event_kind {
	const char *what;
	const char *id;
	int priority;
	const char *keys;
	const char *subject;
	const char *cause;
	const char *remedy;
	const char *group;
};

/* The entry after @kind; with NULL the first one. Return: NULL after the last one. */
const struct event_kind *event_kind_next(const struct event_kind *kind);
/* Its second table, which is ended by an entry with neither what nor group. */
extern const struct event_kind event_package_kinds[];

/* NULL: there is no such event. */
const struct event_kind *event_kind_find(const char *what);

struct event_pair {
	const char *key;
	const char *value;
};

/**
 * struct event_line - a line taken apart
 * @t_ns: the clock of leases: raw= where t= is another clock
 * @real_ns: real=, or 0
 * @what, @node: of who wrote it; "" when missing
 * @pair: the other keys, in their order. A second node= is called holder.
 */
struct event_line {
	u64 t_ns;
	u64 real_ns;
	const char *what;
	const char *node;
	unsigned int count;
	struct event_pair pair[EVENT_KEYS_MAX];
	char bytes[EVENT_TEXT_MAX];
};

/* Return: 0; -EINVAL: this is no line of an event; -E2BIG: it has too many keys. */
int event_line_parse(struct event_line *line, const char *text, size_t length);

/* Value of a key, or NULL. */
const char *event_line_value(const struct event_line *line, const char *key);

/**
 * struct event_fields - an event as the journal wants it: FIELD=value, one an iovec
 * TOCSIN_WHAT, TOCSIN_NODE, TOCSIN_T_NS, MESSAGE_ID and TOCSIN_<KEY> for each key.
 */
struct event_fields {
	unsigned int count;
	struct iovec field[EVENT_KEYS_MAX + 16];
	size_t used;
	char bytes[2 * EVENT_TEXT_MAX + 1024];
};

/* Add one more; what does not fit is left out. */
void event_fields_add(struct event_fields *fields, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
void event_fields_take(struct event_fields *fields, const struct event_line *line);

/**
 * event_journal_send - hand fields to journald, or not: it never waits
 * Return: 0 or -errno; -EAGAIN: journald does not keep up.
 */
int event_journal_send(const struct event_fields *fields);

#define EVENT_TIE_NOTE		"cmcld: tie: "
#define EVENT_TIE_NOTE_MAX	160

/* Tells cmcrash what the arbiter has said, if the module is loaded. It may wait for a console. */
void event_tie_note(const char *text);

/* The journal's catalog, and events.rst. */
void event_catalog_write(FILE *out);
void event_messages_write(FILE *out);
/* Explains one kind at a terminal. */
void event_kind_write(FILE *out, const struct event_kind *kind);

#endif
