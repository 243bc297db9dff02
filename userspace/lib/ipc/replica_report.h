/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What an agent reports about its replica (agent-tools.rst, Reports). cmservice reads it from
 * the agent's file and writes it into transient attributes of the node, from which cmcld reads it.
 * Part 0 is "RUN ROLE DIGEST TIMELINE LAG PROGRESS STATE DETAIL", with "-" for what is missing. The
 * other parts are the problem in pieces. The digest shows whether they belong together. That of a
 * critical problem has a leading zero.
 */
#ifndef TOCSIN_REPLICA_REPORT_H
#define TOCSIN_REPLICA_REPORT_H

#include <base/base.h>

/* The number of the part follows.  Unlike "tocsin-", this name takes no reserved slot. */
#define REPORT_ATTRIBUTE	"tocsin.r"
#define REPORT_PARTS		6
/* Sizes with the NUL.  A part fits into an attribute beside the longest name of a package. */
#define REPORT_PART_SIZE	123
#define REPORT_PROBLEM_SIZE	580

enum { REPORT_TIMELINE, REPORT_LAG, REPORT_PROGRESS, REPORT_NUMBERS };

/* Texts are UTF-8 without control characters, or empty.  A number is -1 if it is missing. */
struct replica_report {
	s64 number[REPORT_NUMBERS];
	char state[24];
	char detail[80];
	char problem[REPORT_PROBLEM_SIZE];
	bool critical;
};

/* Copies any bytes as such a text; it is cut between two characters if it does not fit. */
void replica_report_text(char *out, size_t size, const char *text);
/* Reads the lines of the agent's file, and changes @text.  Wrong lines are left out. */
void replica_report_parse(struct replica_report *report, char *text);

/* Unused parts are empty. */
void replica_report_encode(const struct replica_report *report, u32 run, u8 role,
			   char parts[REPORT_PARTS][REPORT_PART_SIZE]);
/* Unused parts may be NULL.  Return: false if there is no report of this run and role. */
bool replica_report_decode(struct replica_report *report, u32 run, u8 role,
			   const char *const parts[REPORT_PARTS]);

static inline bool replica_report_is_part(const char *attribute)
{
	return !strncmp(attribute, REPORT_ATTRIBUTE, strlen(REPORT_ATTRIBUTE));
}

#endif
