// SPDX-License-Identifier: GPL-2.0-or-later
/* The table of events as text: for journald, and for people. */
#include "event.h"

#include <string.h>
#include <syslog.h>

#define COLUMNS		95

/* Words, in lines of at most COLUMNS. */
static void wrap(FILE *out, const char *indent, const char *text)
{
	size_t used = 0;

	while (*text) {
		size_t word = strcspn(text, " ");

		if (used && used + 1 + word > COLUMNS - strlen(indent)) {
			fputc('\n', out);
			used = 0;
		}
		used += fprintf(out, "%s%.*s", used ? " " : indent, (int)word, text);
		text += word + strspn(text + word, " ");
	}
	fputc('\n', out);
}

void event_catalog_write(FILE *out)
{
	const struct event_kind *kind;

	fputs("# Catalog of the cluster manager's events; made from userspace/lib/log.\n", out);
	for (kind = NULL; (kind = event_kind_next(kind)); ) {
		if (!kind->what)
			continue;
		fprintf(out, "\n-- %s\nSubject: %s\nDefined-By: tocsin\n\n", kind->id,
			kind->subject);
		wrap(out, "", kind->cause);
		if (*kind->remedy) {
			fputc('\n', out);
			wrap(out, "", kind->remedy);
		}
	}
}

/* "@TOCSIN_PEER@" reads as "PEER". */
static void plain(char *text, size_t size, const char *subject)
{
	const char field[] = "@TOCSIN_";
	size_t used = 0;

	for (; *subject && used + 1 < size; subject++) {
		if (!strncmp(subject, field, strlen(field)))
			subject += strlen(field) - 1;
		else if (*subject != '@')
			text[used++] = *subject;
	}
	text[used] = '\0';
}

static void heading_write(FILE *out, const char *title, char underline)
{
	fprintf(out, "\n%s\n", title);
	for (size_t i = 0; title[i]; i++)
		fputc(underline, out);
	fputc('\n', out);
}

/* Writes one field. With the @mark ":" it belongs to a field list of reStructuredText. */
static void field_write(FILE *out, const char *mark, const char *name, const char *value)
{
	char text[1024];

	plain(text, sizeof(text), value);
	fprintf(out, "%s%s:\n", mark, name);
	wrap(out, "    ", text);
}

static void fields_write(FILE *out, const char *mark, const struct event_kind *kind)
{
	field_write(out, mark, kind->priority == LOG_CRIT ? "Message (critical)" : "Message",
		    kind->subject);
	field_write(out, mark, "Meaning", kind->cause);
	if (*kind->remedy)
		field_write(out, mark, "What to do", kind->remedy);
	field_write(out, mark, "Keys", kind->keys);
}

void event_kind_write(FILE *out, const struct event_kind *kind)
{
	fprintf(out, "%s: an event in the journal (MESSAGE_ID=%s)\n", kind->what, kind->id);
	fields_write(out, "  ", kind);
}

static void message_write(FILE *out, const struct event_kind *kind)
{
	fprintf(out, "\n.. _event-%s:\n", kind->what);
	heading_write(out, kind->what, '~');
	fputc('\n', out);
	fields_write(out, ":", kind);
	fprintf(out, ":MESSAGE_ID: `%s`\n", kind->id);
}

static const char head[] =
".. Generated from userspace/lib/log/event_table.c by cmlogd --messages. Do not edit.\n"
"\n"
"Events in the journal\n"
"=====================\n"
"\n"
"This page lists every event that the daemons write to the journal, what it means and what to\n"
"do. cmwhy builds the story of a failover from them, and `cmreadlog -e` shows them for all\n"
"nodes. journalctl shows the same explanations, and selects events by their fields::\n"
"\n"
"    journalctl -x -t cmcld -t cmsrvassistd\n"
"    journalctl MESSAGE_ID=7c8ee207118f42beb6000cfaf5062371\n"
"    journalctl TOCSIN_PACKAGE=web TOCSIN_WHAT=package-state -o json\n"
"\n"
"Every event has these fields:\n"
"\n"
"===========  =====================================================================\n"
"Field        Meaning\n"
"===========  =====================================================================\n"
"MESSAGE_ID   The event's identifier, which never changes.\n"
"TOCSIN_WHAT  The event's name: its heading on this page.\n"
"TOCSIN_NODE  The node that wrote it.\n"
"TOCSIN_T_NS  Its time on the clock that measures the leases.\n"
"===========  =====================================================================\n"
"\n"
"Each key of an event is a field too: the key peer is TOCSIN_PEER, and appears as PEER in the\n"
"texts below. Keys that end in `_ns` or `_ms` are times. Scripts should use the fields, because\n"
"the wording of a message can change between releases. Where an event quotes a package or an\n"
"agent, the journal has \"(hidden)\", and `cmreadlog -e` shows the text to administrators.\n"
"\n"
"After a critical event journald syncs the journal to disk, so that the event survives a reset\n"
"of the node. The :doc:`glossary` explains the terms.\n"
"\n"
".. contents::\n"
"   :local:\n"
"   :depth: 1\n";

void event_messages_write(FILE *out)
{
	const struct event_kind *kind;

	fputs(head, out);
	for (kind = NULL; (kind = event_kind_next(kind)); ) {
		if (kind->what)
			message_write(out, kind);
		else
			heading_write(out, kind->group, '-');
	}
}
