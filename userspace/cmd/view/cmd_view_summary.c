// SPDX-License-Identifier: GPL-2.0-or-later
/* The list of problems as cmviewcl shows it: in one word, and around the tables. */
#include "cmd_view.h"

#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>
#include <status/problem.h>
#include <status/problem_probe.h>

#define NAMED_MAX	10
#define LEAD_MAX	3

static const json_t *problems_of(const json_t *status)
{
	return json_object_get(status, "problems");
}

/* ---- in one word ---- */

/* Without a member, or of a bare configuration, there are only states to tell. */
static bool is_judged(const json_t *status)
{
	const json_t *problem;
	size_t at;

	json_array_foreach(problems_of(status), at, problem)
		if (problem_has(problem, PROBLEM_NO_MEMBER))
			return false;
	return problems_of(status);
}

const char *view_summary(const json_t *status, const char *kind, const json_t *object)
{
	if (!is_judged(status))
		return view_text(object, "status");
	switch (problem_worst(problems_of(status), kind, view_text(object, "name"))) {
	case PROBLEM_CRITICAL:
		return "failed";
	case PROBLEM_WARNING:
		return "degraded";
	default:
		return "ok";
	}
}

static enum problem_severity worst_of(const json_t *status, const char *kind,
				      const char *const *names, enum problem_severity worst)
{
	for (; names && *names; names++)
		worst = MAX(worst, problem_worst(problems_of(status), kind, *names));
	return worst;
}

int view_nagios_code(const json_t *status, const struct view_filter *filter)
{
	enum problem_severity worst = PROBLEM_OK;

	if (!is_judged(status))
		worst = PROBLEM_CRITICAL;
	else if (!filter->nodes && !filter->packages)
		worst = problem_worst(problems_of(status), NULL, NULL);
	worst = worst_of(status, "node", filter->nodes, worst);
	worst = worst_of(status, "package", filter->packages, worst);
	return worst == PROBLEM_CRITICAL ? 2 : worst == PROBLEM_WARNING;
}

/* ---- above the tables ---- */

/* A text may quote a script: its line feeds and escape sequences do not reach the terminal. */
static void print_line(FILE *out, const char *before, const char *text)
{
	if (!*text)
		return;
	fputs(before, out);
	for (; *text; text++)
		fputc((unsigned char)*text < ' ' ? ' ' : *text, out);
	fputc('\n', out);
}

static bool is_wanted(const json_t *problem, const json_t *status, const struct view_filter *filter)
{
	for (const char *const *name = filter->packages; name && *name; name++)
		if (problem_concerns(problem, status, *name))
			return true;
	return !filter->packages;
}

/* An error comes first, because other packages may only wait for the one that has it. */
static int lead_rank(const json_t *problem)
{
	return 2 * (problem_severity(problem) == PROBLEM_CRITICAL) +
	       (json_object_get(problem, "error") || problem_awaits_probe(problem));
}

/* The overview of named packages has no list, so the lead has to say why one is degraded. */
static bool is_only_place(const json_t *problem, const struct view_filter *filter)
{
	return filter->packages && problem_severity(problem) == PROBLEM_WARNING;
}

/* Scripts count the lines of the tables, so a pipe gets nothing before them. */
static json_t *lead_of(const json_t *status, const struct view_filter *filter)
{
	json_t *lead = json_array(), *problem;
	size_t at;

	if (filter->piped || filter->level != VIEW_ALL || filter->nodes)
		return lead;
	for (int rank = 3; rank >= 0; rank--)
		json_array_foreach(problems_of(status), at, problem)
			if (lead_rank(problem) == rank && json_array_size(lead) < LEAD_MAX &&
			    is_wanted(problem, status, filter) &&
			    (rank || is_only_place(problem, filter)))
				json_array_append(lead, problem);
	return lead;
}

void view_lead_print(FILE *out, const json_t *status, const struct view_filter *filter)
{
	json_auto_t *lead = lead_of(status, filter);
	const json_t *problem;
	size_t at;

	json_array_foreach(lead, at, problem) {
		print_line(out, "", base_json_text(problem, "text"));
		print_line(out, at ? "  Remedy:    " : "  Next step: ",
			   base_json_text(problem, "remedy"));
		print_line(out, "  Command:   ", base_json_text(problem, "command"));
	}
}

/* ---- below the tables ---- */

static bool is_in(const json_t *problems, const json_t *problem)
{
	for (size_t at = 0; at < json_array_size(problems); at++)
		if (json_array_get(problems, at) == problem)
			return true;
	return false;
}

static void print_problem(FILE *out, const json_t *problem, bool whole)
{
	print_line(out, "  ", base_json_text(problem, "text"));
	if (!whole)
		return;
	fprintf(out, "    Severity: %s (%s)\n", base_json_text(problem, "severity"),
		base_json_text(problem, "id"));
	print_line(out, "    Remedy:   ", base_json_text(problem, "remedy"));
	print_line(out, "    Command:  ", base_json_text(problem, "command"));
}

/* The problems that have @flag, or with !@wanted those that lack it; but not those @told. */
static void print_section(FILE *out, const json_t *status, const json_t *told, const char *title,
			  enum problem_flag flag, bool wanted, bool whole)
{
	const json_t *problem;
	size_t at;

	json_array_foreach(problems_of(status), at, problem) {
		if (problem_has(problem, flag) != wanted || is_in(told, problem))
			continue;
		if (title)
			fprintf(out, "\n%s\n", title);
		title = NULL;
		print_problem(out, problem, whole);
	}
}

static void print_counts(FILE *out, const json_t *status)
{
	unsigned int count[PROBLEM_CRITICAL + 1] = { 0 };
	const json_t *problem;
	size_t at;

	json_array_foreach(problems_of(status), at, problem)
		count[problem_severity(problem)]++;
	if (count[PROBLEM_CRITICAL] || count[PROBLEM_WARNING])
		fprintf(out, "\nPROBLEMS\n  %u critical, %u warning; more: cmviewcl -v\n",
			count[PROBLEM_CRITICAL], count[PROBLEM_WARNING]);
}

static bool outputs_are_joined(void)
{
	struct stat out, err;

	return !fstat(STDOUT_FILENO, &out) && !fstat(STDERR_FILENO, &err) &&
	       out.st_dev == err.st_dev && out.st_ino == err.st_ino;
}

/* Standard error names what was only counted. After 2>&1 it must not name a node or package. */
static void print_counted(const json_t *status)
{
	const char *member = outputs_are_joined() ? "id" : "text";
	const json_t *problem;
	size_t at, named = 0;

	fflush(stdout);
	json_array_foreach(problems_of(status), at, problem) {
		enum problem_severity severity = problem_severity(problem);

		if (severity >= PROBLEM_WARNING && !problem_has(problem, PROBLEM_REDUNDANCY) &&
		    named++ < NAMED_MAX)
			print_line(stderr,
				   severity == PROBLEM_CRITICAL ? "  critical: " : "  warning: ",
				   base_json_text(problem, member));
	}
}

void view_problems_print(FILE *out, const json_t *status, const struct view_filter *filter)
{
	/* Scripts grep the brief tables for the name of a node or package, and expect one line. */
	bool whole = filter->verbose || !filter->piped;
	json_auto_t *told = filter->verbose ? NULL : lead_of(status, filter);

	if (whole)
		print_section(out, status, told, "PROBLEMS", PROBLEM_REDUNDANCY, false, true);
	else
		print_counts(out, status);
	if (!whole && out == stdout)
		print_counted(status);
	print_section(out, status, told, "REDUNDANCY_LOST", PROBLEM_REDUNDANCY, true, whole);
}

void view_lost_nodes_print(FILE *out, const json_t *status)
{
	print_section(out, status, NULL, "REDUNDANCY_LOST", PROBLEM_MEMBERSHIP, true, false);
}
