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
	for (kind = event_kinds; kind->what || kind->group; kind++) {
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

static void message_write(FILE *out, const struct event_kind *kind)
{
	char text[1024];

	fprintf(out, "\n%s%s\n", kind->what, kind->priority == LOG_CRIT ? "  (critical)" : "");
	plain(text, sizeof(text), kind->subject);
	wrap(out, "    ", text);
	plain(text, sizeof(text), kind->cause);
	wrap(out, "    ", text);
	if (*kind->remedy) {
		const char todo[] = "What to do: ";

		memcpy(text, todo, sizeof(todo));
		plain(text + strlen(todo), sizeof(text) - strlen(todo), kind->remedy);
		wrap(out, "    ", text);
	}
	fprintf(out, "    Keys: %s\n    %s\n", kind->keys, kind->id);
}

static const char head[] =
"Messages\n"
"========\n"
"\n"
"Every event of the cluster, as the daemons write them to the journal: what it means, and\n"
"what to do. cmwhy puts them together to the story of a failover, cmreadlog shows them, and\n"
"\n"
"    journalctl -x -t cmcld -t cmsrvassistd\n"
"\n"
"has these texts beside them. The last line of each is its MESSAGE_ID, which never changes:\n"
"\n"
"    journalctl MESSAGE_ID=7c8ee207118f42beb6000cfaf5062371\n"
"    journalctl TOCSIN_PACKAGE=web TOCSIN_WHAT=package-state -o json\n"
"\n"
"Each has the fields TOCSIN_WHAT (its name here), TOCSIN_NODE (who writes it), TOCSIN_T_NS\n"
"(the clock that leases are measured with) and one for each key: TOCSIN_PEER, TOCSIN_RUN.\n"
"Words in capitals below are such fields. Times end in _ns or _ms. After a critical one\n"
"journald writes all that it has to disk at once, so that a node that is about to go down\n"
"leaves its last words there.\n"
"\n"
"This page is made from userspace/lib/log/event_table.c: cmlogd --messages writes it.\n";

void event_messages_write(FILE *out)
{
	const struct event_kind *kind;
	size_t i, length;

	fputs(head, out);
	for (kind = event_kinds; kind->what || kind->group; kind++) {
		if (kind->what) {
			message_write(out, kind);
			continue;
		}
		length = strlen(kind->group);
		fprintf(out, "\n%s\n", kind->group);
		for (i = 0; i < length; i++)
			fputc('-', out);
		fputc('\n', out);
	}
}
