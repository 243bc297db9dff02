// SPDX-License-Identifier: GPL-2.0-or-later
/* The table of problems as text: a page of the manual, and the entries of "tocsin help". */
#include "problem_detail.h"
#include "problem_private.h"

#include <ctype.h>
#include <string.h>

#define COLUMNS	100

static const char head[] =
	".. Generated from userspace/lib/status/problem_table.c by \"cmomd --problems\".\n\n"
	"Problems\n========\n\n"
	"cmviewcl, the web page, SNMP and the metrics show one list of problems;\n"
	":doc:`/admin-guide/monitoring` says how to read it in each. A problem has an identifier,\n"
	"which never changes, and one of three severities:\n\n"
	"critical\n"
	"   A package is out of service or its data are at risk, or nothing would take over.\n"
	"warning\n"
	"   The packages run, but something needs attention.\n"
	"notice\n"
	"   An administrator chose this state, or it passes by itself. It raises no alarm.\n\n"
	"Sentences and remedies are for people, and may change. The list adds the cause to the\n"
	"sentence, and names a more specific remedy where it knows one. Below, words in capitals\n"
	"stand for names; PART is an interface, service, address, device or other node.\n\n"
	"The field ``takeover`` says whether another node could take over. The web page's answer\n"
	"to \"May one more node fail?\" and the waits of ``cmdo --rolling`` follow from it:\n\n";

/* Placeholders become capitals; long lines are wrapped. */
static void paragraph(FILE *out, const struct problem_row *row, const char *label,
		      const char *text, const char *quote)
{
	size_t column;

	if (!*text)
		return;
	column = (size_t)fprintf(out, "   %s%s", label, quote);
	for (const char *at = text; *at; at++) {
		size_t length = strcspn(at + 1, *at == '{' ? "}" : " ");

		if (*at == '{') {
			const char *name = strncmp(at, "{object}", 8) ? at + 1 : row->kind;

			for (; isalpha((unsigned char)*name); name++, column++)
				fputc(toupper((unsigned char)*name), out);
			at += length + 1;
		} else if (*at == ' ' && column + length >= COLUMNS - 4) {
			column = (size_t)fprintf(out, "\n%s", *label ? "      " : "   ");
		} else {
			fputc(*at, out);
			column++;
		}
	}
	fprintf(out, "%s\n%s", quote, *label ? "" : "\n");
}

const char *problem_kind_name(size_t index)
{
	return problem_table[index].id;
}

void problem_kind_print(FILE *out, size_t index)
{
	const struct problem_row *row = &problem_table[index];

	fprintf(out, "%s: a problem of a %s (%s)\n", row->id, row->kind,
		problem_severity_name(row->severity));
	paragraph(out, row, "", row->meaning, "");
	paragraph(out, row, "", problem_detail(row->id), "");
	paragraph(out, row, "Sentence: ", row->text, "");
	paragraph(out, row, "Remedy:   ", row->remedy, "");
	paragraph(out, row, "Command:  ", row->command, "");
	paragraph(out, row, "Takeover: ", problem_takeovers[row->takeover].meaning, "");
}

void problem_page_print(FILE *out)
{
	const char *kind = "";

	fputs(head, out);
	for (int i = 0; i < TAKEOVER_VALUES; i++)
		fprintf(out, "%s\n   %s\n", problem_takeovers[i].name,
			problem_takeovers[i].meaning);
	for (const struct problem_row *row = problem_table; row->id; row++) {
		if (strcmp(kind, row->kind))
			fprintf(out, "\nProblems of a %s\n%.*s\n", row->kind,
				(int)strlen(row->kind) + 14, "------------------------------");
		kind = row->kind;
		fprintf(out, "\n``%s`` (%s)\n", row->id, problem_severity_name(row->severity));
		paragraph(out, row, "", row->meaning, "");
		paragraph(out, row, "", problem_detail(row->id), "");
		paragraph(out, row, ":Sentence: ", row->text, "");
		paragraph(out, row, ":Remedy: ", row->remedy, "");
		paragraph(out, row, ":Command: ", row->command, "``");
		paragraph(out, row, ":Takeover: ", problem_takeovers[row->takeover].name, "");
	}
}
