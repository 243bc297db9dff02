// SPDX-License-Identifier: GPL-2.0-or-later
/* The story as a page: first the answer, then the evidence. */
#include "story.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "story_error.h"

#include <assist/assist.h>
#include <base/base_json.h>

#define COLUMNS		96
#define INDENT		2

/* Words behind @column, in lines of at most COLUMNS. The first line has begun already. */
static void put(FILE *out, unsigned int column, const char *text)
{
	unsigned int used = column;

	while (*text) {
		size_t word = strcspn(text, " \n");

		if (used > column && used + 1 + word > COLUMNS) {
			fprintf(out, "\n%*s", (int)column, "");
			used = column;
		}
		/* What others wrote must not steer the terminal. */
		fprintf(out, "%s", used > column ? " " : "");
		for (size_t i = 0; i < word; i++)
			fputc((unsigned char)text[i] < ' ' || text[i] == 0x7f ? '?' : text[i], out);
		used += (used > column) + (unsigned int)word;
		text += word + strspn(text + word, " \n");
	}
	fputc('\n', out);
}

/* @head: NULL: of the part before. */
static void list(FILE *out, const json_t *story, const char *name, const char *head,
		 unsigned int column)
{
	const json_t *item, *items = json_object_get(story, name);
	size_t i;

	if (json_array_size(items) && head)
		fprintf(out, "\n%s\n", head);
	json_array_foreach(items, i, item) {
		fprintf(out, "%*s", (int)column, "");
		put(out, column, json_string_value(item));
	}
}

static const char *clock_text(s64 us, const char *format, char *text, size_t size)
{
	time_t seconds = (time_t)(us / 1000000);
	struct tm when;

	if (!localtime_r(&seconds, &when) || !strftime(text, size, format, &when))
		text[0] = '\0';
	return text;
}

static void write_when(FILE *out, const json_t *story)
{
	char text[80];

	if (json_is_integer(json_object_get(story, "begin_us")))
		fprintf(out, "It began at %s.\n", clock_text(base_json_int(story, "begin_us"),
							      "%H:%M:%S on %a %d %b %Y (%Z)",
							      text, sizeof(text)));
}

static void phases(FILE *out, const json_t *story)
{
	const json_t *phase, *all = json_object_get(story, "phases");
	char span[24], text[500];
	size_t i;

	if (!json_array_size(all))
		return;
	fprintf(out, "\n%s\n", json_is_integer(json_object_get(story, "up_us")) ?
		"Why it could not run earlier" : "What took how long");
	json_array_foreach(all, i, phase) {
		fprintf(out, "%*s%8s  ", INDENT, "", story_span(base_json_int(phase, "us"), span));
		snprintf(text, sizeof(text), "%s%s", base_json_text(phase, "text"),
			 json_is_true(json_object_get(phase, "longest")) ? " <- the longest" : "");
		put(out, INDENT + 10, text);
	}
}

static void step(FILE *out, const json_t *item, const char *head)
{
	char text[1400];

	if (!item)
		return;
	snprintf(text, sizeof(text), "%s%s", head, base_json_text(item, "text"));
	fprintf(out, "%*s", *head ? 0 : INDENT, "");
	put(out, *head ? 0 : INDENT, text);
	if (*base_json_text(item, "command")) {
		fprintf(out, "%*s", INDENT + 4, "");
		put(out, INDENT + 4, base_json_text(item, "command"));
	}
}

static void further_steps(FILE *out, const json_t *story)
{
	const json_t *all = json_object_get(story, "todo");

	if (json_array_size(all) > 1)
		fprintf(out, "\nWhat else to do\n");
	for (size_t i = 1; i < json_array_size(all); i++)
		step(out, json_array_get(all, i), "");
}

static void clocks(FILE *out, const json_t *story)
{
	const json_t *error = json_object_get(story, "clocks_error_us");
	char span[24], text[200];

	if (json_is_integer(error))
		snprintf(text, sizeof(text), "Times of different nodes may differ by up to %s.",
			 story_span(json_integer_value(error), span));
	else
		snprintf(text, sizeof(text), "How well the nodes' clocks agree is not known.");
	fprintf(out, "%*s", INDENT, "");
	put(out, INDENT, text);
	list(out, story, "clocks", NULL, INDENT);
}

static void time_line(FILE *out, const json_t *story)
{
	const json_t *row, *rows = json_object_get(story, "timeline");
	size_t i;

	if (!json_array_size(rows))
		return;
	fprintf(out, "\nTime line (ms)\n");
	json_array_foreach(rows, i, row) {
		fprintf(out, "%+9lld  %-10s ",
			(long long)(base_json_int(row, "after_us") / US_PER_MS),
			base_json_text(row, "node"));
		put(out, 22, base_json_text(row, "text"));
	}
	clocks(out, story);
}

static void missing(FILE *out, const json_t *story)
{
	const json_t *node;
	size_t i;

	json_array_foreach(json_object_get(story, "missing"), i, node) {
		fprintf(out, "%*sMissing: %s: ", INDENT, "", base_json_text(node, "node"));
		put(out, INDENT + 4, base_json_text(node, "why"));
	}
}

static void evidence(FILE *out, const json_t *story)
{
	char since[40], until[40];

	list(out, story, "evidence", "Evidence", INDENT);
	missing(out, story);
	if (!json_is_integer(json_object_get(story, "begin_us")))
		return;
	clock_text(base_json_int(story, "begin_us") - 5000000, "%F %T", since, sizeof(since));
	clock_text(base_json_int(story, "end_us") + 5000000, "%F %T", until, sizeof(until));
	fprintf(out, "%*scmreadlog -a --since '%s' --until '%s'\n", INDENT, "", since, until);
}

static bool has_items(const json_t *story, const char *name)
{
	return json_array_size(json_object_get(story, name));
}

/* The next step follows the sentence that it answers, and only a current error precedes it. */
static void beginning(FILE *out, const json_t *story)
{
	const json_t *next = json_array_get(json_object_get(story, "todo"), 0);
	const json_t *errors = json_object_get(story, "errors");
	const char *recovered = base_json_text(story, "recovered");
	bool leads = !*recovered && json_array_size(errors);
	bool urgent = has_items(story, "urgent"), early = !urgent && leads;

	list(out, story, "urgent", NULL, 0);
	if (urgent) {
		step(out, next, "Next step: ");
		fputc('\n', out);
	}
	if (*recovered) {
		put(out, 0, recovered);
		fputc('\n', out);
	}
	if (leads)
		put(out, 0, json_string_value(json_array_get(errors, 0)));
	put(out, 0, base_json_text(story, "headline"));
	if (early) {
		step(out, next, "Next step: ");
		fputc('\n', out);
	}
	for (size_t i = leads; i < json_array_size(errors); i++)
		put(out, 0, json_string_value(json_array_get(errors, i)));
	list(out, story, "answer", NULL, 0);
	write_when(out, story);
	if (!urgent && !early)
		step(out, next, "Next step: ");
}

static void body(FILE *out, const json_t *story)
{
	char head[200];

	beginning(out, story);
	list(out, story, "seen", "What was seen", INDENT);
	list(out, story, "printed", "What was printed", INDENT);
	list(out, story, "guess", "What that may mean (a guess)", INDENT);
	phases(out, story);
	snprintf(head, sizeof(head), "Why %s", base_json_text(story, "to"));
	list(out, story, "placed", head, INDENT);
	list(out, story, "now", "Now", INDENT);
}

/* ---- the page of one screen ---- */

static void brief_write(FILE *out, const json_t *story)
{
	body(out, story);
	fputc('\n', out);
	missing(out, story);
	fprintf(out, "With -v, tocsin why shows all details, further steps and the time line.\n");
}

static bool fits(const json_t *story)
{
	size_t size, lines = 0;
	char *text = NULL;
	FILE *out = open_memstream(&text, &size);

	if (!out)
		return true;
	brief_write(out, story);
	fclose(out);
	for (size_t i = 0; i < size; i++)
		lines += text[i] == '\n';
	free(text);
	return lines <= STORY_LINES;
}

/* The page has the errors on top.  It repeats only one that may have been cut short there. */
static void quotes_drop(json_t *story)
{
	json_t *items = json_object_get(story, "seen");

	for (size_t i = json_array_size(items); i--;) {
		const char *text = json_string_value(json_array_get(items, i)) ?: "";

		if (strlen(text) < ASSIST_OUTPUT_MAX && story_error_is_in(story, text))
			json_array_remove(items, i);
	}
}

/* Takes items off the ends of the lists, the least needed first, until the page fits. */
static void shorten(json_t *story)
{
	static const struct {
		const char *name;
		size_t kept;
	} cuts[] = {
		{ "printed", 0 }, { "missing", 1 }, { "placed", 0 }, { "phases", 0 }, { "now", 6 },
		{ "seen", 4 }, { "now", 2 }, { "answer", 3 }, { "seen", 0 }, { "now", 0 },
		{ "guess", 0 }, { "missing", 0 }, { "errors", 1 }, { "urgent", 1 }, { "answer", 0 },
	};

	quotes_drop(story);
	if (has_items(story, "errors"))
		json_array_clear(json_object_get(story, "printed"));
	for (size_t i = 0; i < sizeof(cuts) / sizeof(cuts[0]); i++) {
		json_t *items = json_object_get(story, cuts[i].name);

		/* A part of the phases would not add up to the outage. */
		if (!strcmp(cuts[i].name, "phases") && !fits(story))
			json_array_clear(items);
		while (json_array_size(items) > cuts[i].kept &&
		       (json_array_size(items) > STORY_LINES || !fits(story)))
			json_array_remove(items, json_array_size(items) - 1);
	}
}

void story_page_write(FILE *out, const json_t *story, bool all)
{
	json_auto_t *copy = json_deep_copy(story);

	if (copy)
		json_object_set_new(copy, "seen", story_observations(story));
	if (copy && !all) {
		shorten(copy);
		brief_write(out, copy);
		return;
	}
	body(out, copy ?: story);
	further_steps(out, story);
	time_line(out, story);
	evidence(out, story);
}

/* ---- the list of incidents ---- */

/* @ended: the record does not reach until now */
static void outage_write(FILE *out, const json_t *item, bool ended)
{
	const char *from = base_json_text_or(item, "from", "?"), *to = base_json_text(item, "to");
	bool moved = *to && strcmp(from, to);
	char length[80], text[300], span[24], error[24];
	s64 outage_us = story_sane(base_json_int(item, "outage_us"));
	s64 error_us = story_sane(base_json_int(item, "error_us"));

	/* A large error is time in which it may still, or already, have served. */
	if (error_us < outage_us)
		snprintf(length, sizeof(length), "down for %s (+/- %s)",
			 story_span(outage_us, span), story_span(error_us, error));
	else
		snprintf(length, sizeof(length), "down for about %s at most",
			 story_span(outage_us, span));
	snprintf(text, sizeof(text), "%s %s %s%s%s: %s", base_json_text(item, "name"),
		 moved ? "from" : "on", from, moved ? " to " : "", moved ? to : "",
		 json_is_integer(json_object_get(item, "outage_us")) ? length :
		 base_json_int(item, "up_us") ? "down for an unknown time" :
		 base_json_int(item, "removed_us") ? "down until it was removed" :
		 ended ? "has no recorded start since" : "has not run since");
	fprintf(out, "%*s", 2 * INDENT, "");
	put(out, 2 * INDENT, text);
}

static void downtimes_write(FILE *out, const json_t *all)
{
	char planned[24], unplanned[24], error[24];
	const json_t *sum;
	int width = 12;
	size_t at;

	json_array_foreach(all, at, sum)
		if ((int)strlen(base_json_text(sum, "package")) > width)
			width = (int)strlen(base_json_text(sum, "package"));
	if (json_array_size(all))
		fprintf(out, "\nDowntime\n  %-*s %10s %10s %10s %10s\n", width,
			"PACKAGE", "UNPLANNED", "PLANNED", "ERROR",
			"INCIDENTS");
	json_array_foreach(all, at, sum) {
		fprintf(out, "  %-*s %10s %10s %10s %10lld", width, base_json_text(sum, "package"),
			story_span(base_json_int(sum, "unplanned_us"), unplanned),
			story_span(base_json_int(sum, "planned_us"), planned),
			story_span(base_json_int(sum, "error_us"), error),
			base_json_int(sum, "incidents"));
		if (base_json_int(sum, "unknown"))
			fprintf(out, " (%lld of unknown length)", base_json_int(sum, "unknown"));
		fputc('\n', out);
	}
}

static const char *period_text(const json_t *item, char *text, size_t size)
{
	char begin[48], end[48];

	snprintf(text, size, "from %s to %s",
		 clock_text(base_json_int(item, "begin_us"), "%F %T", begin, sizeof(begin)),
		 clock_text(base_json_int(item, "end_us"), "%F %T", end, sizeof(end)));
	return text;
}

static void folded_write(FILE *out, const json_t *all)
{
	char period[120], text[400];
	const json_t *tally;
	size_t at;

	if (json_array_size(all))
		fprintf(out, "\nFurther incidents, of which only the number is kept\n");
	json_array_foreach(all, at, tally) {
		snprintf(text, sizeof(text), "%s%s: %lld %s (%s) %s%s",
			 base_json_text_or(tally, "package", "node "),
			 base_json_text(tally, "node"), base_json_int(tally, "incidents"),
			 base_json_flag(tally, "drill") ? "in drills" :
			 base_json_flag(tally, "planned") ? "planned" : "unplanned",
			 base_json_text(tally, "cause"), period_text(tally, period, sizeof(period)),
			 base_json_flag(tally, "partly") ?
			 "; partly outside the period, so not in the downtime below" : "");
		fprintf(out, "%*s", INDENT, "");
		put(out, 2 * INDENT, text);
	}
}

void story_list_write(FILE *out, const json_t *answer)
{
	const json_t *incident, *item, *all = json_object_get(answer, "incidents");
	const json_t *folded = json_object_get(answer, "folded");
	const json_t *gap = json_object_get(answer, "gap");
	bool any = json_array_size(all) || json_array_size(folded);
	bool ended = json_object_get(answer, "died");
	char since[48], until[48], period[120];
	size_t i, k;

	fprintf(out, "%s from %s to %s%s\n", any ? "Incidents" : "No incident is recorded",
		clock_text(base_json_int(answer, "since_us"), "%F %T", since, sizeof(since)),
		clock_text(base_json_int(answer, "until_us"), "%F %T (%Z)", until, sizeof(until)),
		any ? "" : ".");
	json_array_foreach(all, i, incident) {
		fprintf(out, "\n%s  %-9s  %s\n%*s",
			clock_text(base_json_int(incident, "begin_us"), "%F %T",
				   since, sizeof(since)),
			base_json_flag(incident, "drill") ? "drill" :
			base_json_flag(incident, "planned") ? "planned" : "unplanned",
			base_json_text(incident, "id"), INDENT, "");
		put(out, INDENT, base_json_text(incident, "headline"));
		json_array_foreach(json_object_get(incident, "packages"), k, item)
			outage_write(out, item, ended);
	}
	folded_write(out, folded);
	downtimes_write(out, json_object_get(answer, "downtime"));
	if (gap)
		fprintf(out, "\nThis node's record may lack incidents %s.\n",
			period_text(gap, period, sizeof(period)));
	if (ended) {
		fprintf(out, "\n" STORY_RECORD_ENDS(answer));
		fputc('\n', out);
	}
	if (json_array_size(json_object_get(answer, "missing")))
		fputc('\n', out);
	evidence(out, answer);
}
