// SPDX-License-Identifier: GPL-2.0-or-later
#include "output.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <time.h>

#define US_PER_S	1000000ULL
/* cmsrvassistd_record.c writes the events, and a stamp before those of each second. */
#define EVENT		"tocsin-event: "
#define STAMP		"[0-9]???[-]??[-]?? ??:??:?? [+-][0-9][0-9][0-9][0-9]"
#define STAMP_LENGTH	25
#define DATE_LENGTH	19

/* ---- one log ---- */

/* @now_us: the last time above the line; 0: there is none */
struct reading {
	const struct output_log *log;
	json_t *lines;
	u64 now_us;
};

/* cmservice and many applications begin a line with the local time. Return: it, or 0. */
static u64 leading_time_us(const char *text)
{
	struct tm when = { .tm_isdst = -1 };
	const char *end = strptime(text, "%Y-%m-%d %H:%M:%S", &when);
	time_t seconds = end && end - text == DATE_LENGTH ? mktime(&when) : 0;
	u64 us, digit_us = US_PER_S / 10;

	if (seconds <= 0)
		return 0;
	us = (u64)seconds * US_PER_S;
	if (*end != '.' && *end != ',')
		return us;
	for (end++; *end >= '0' && *end <= '9'; end++, digit_us /= 10)
		us += (u64)(*end - '0') * digit_us;
	return us;
}

/* "DATE SERVICE: UNIT: TEXT", from cmservice_output.c. */
static bool is_copy(const struct output_log *log, const char *text)
{
	const char *unit = strstr(text + DATE_LENGTH, ": ");
	const char *end = unit ? strstr(unit + 2, ": ") : NULL;
	char name[256];

	if (!end || end - unit >= (ptrdiff_t)sizeof(name))
		return false;
	base_str_print(name, sizeof(name), "%.*s", (int)(end - unit - 2), unit + 2);
	return json_object_get(log->units, name);
}

/* An application may log in another time zone, so its time counts only if it fits. */
static void printed_take(struct reading *reading, const char *text)
{
	const struct output_log *log = reading->log;
	u64 own_us = leading_time_us(text);
	bool fits = own_us && own_us + US_PER_S > reading->now_us &&
		    own_us < log->modified_us + US_PER_S;

	if (!text[strspn(text, " \t\r")] ||
	    (own_us && own_us + US_PER_S > log->journal_us && is_copy(log, text)))
		return;
	if (fits && own_us > reading->now_us)
		reading->now_us = own_us;
	json_array_append_new(reading->lines, utf8_pack(
		"{s:I,s:s,s:s,s:o*}", "time_us", (json_int_t)reading->now_us, "program", "log",
		"text", text, "estimated", fits ? NULL : json_true()));
}

static void event_take(struct reading *reading, const char *real, const char *what)
{
	u64 us = strtoull(real + strlen(" real="), NULL, 10) / 1000;
	const char *text = what + strlen(" what=");

	reading->now_us = us ?: reading->now_us;
	json_array_append_new(reading->lines, utf8_pack(
		"{s:I,s:s,s:s,s:o}", "time_us", (json_int_t)reading->now_us, "program",
		"tocsin-event", "text", text, "what", utf8_stringn(text, strcspn(text, " "))));
}

/* After output without a final newline, an event or its stamp is on the same line. */
static void line_take(struct reading *reading, char *line)
{
	char *event = strstr(line, EVENT);
	const char *real = event ? strstr(event, " real=") : NULL;
	const char *what = real ? strstr(real, " what=") : NULL;
	size_t length = strlen(line);

	if (what)
		*event = '\0';
	else if (length >= STAMP_LENGTH && !fnmatch(STAMP, line + length - STAMP_LENGTH, 0))
		line[length - STAMP_LENGTH] = '\0';
	printed_take(reading, line);
	if (what)
		event_take(reading, real, what);
}

/* No line is newer than a time that stands below it. Return: the wanted lines, newest first. */
static json_t *wanted_lines(const struct reading *reading)
{
	const struct output_log *log = reading->log;
	u64 latest_us = log->modified_us + US_PER_S, next_us = latest_us;
	json_t *wanted = json_array();

	for (size_t at = json_array_size(reading->lines); at--; ) {
		json_t *line = json_array_get(reading->lines, at);
		u64 us = (u64)base_json_int(line, "time_us") ?: log->modified_us;

		next_us = us < next_us ? us : next_us;
		json_object_set_new(line, "time_us", json_integer((json_int_t)next_us));
		if (!base_json_flag(line, "estimated"))
			latest_us = next_us;
		if (latest_us >= log->since_us && (log->events || !json_object_get(line, "what")))
			json_array_append(wanted, line);
	}
	return wanted;
}

json_t *output_log_lines(const struct output_log *log)
{
	struct reading reading = { .log = log, .lines = json_array() };
	json_auto_t *wanted = NULL;
	char *rest = log->text;

	/* A program that writes without O_APPEND leaves a hole when the log is rotated. */
	for (size_t at = 0; at < log->size; at++)
		if (!rest[at])
			rest[at] = '\n';
	rest[log->size] = '\0';
	while (rest)
		line_take(&reading, strsep(&rest, "\n"));
	wanted = wanted_lines(&reading);
	json_array_clear(reading.lines);
	for (size_t at = json_array_size(wanted); at--; )
		json_array_append(reading.lines, json_array_get(wanted, at));
	return reading.lines;
}

/* ---- several nodes ---- */

struct entry {
	json_int_t time_us;
	size_t position;
	json_t *line;
};

static int by_time(const void *one, const void *other)
{
	const struct entry *a = one, *b = other;

	if (a->time_us != b->time_us)
		return a->time_us < b->time_us ? -1 : 1;
	return a->position < b->position ? -1 : a->position > b->position;
}

json_t *output_merge(const json_t *nodes)
{
	size_t i, k, count = 0;
	struct entry *entries;
	json_t *node, *line, *merged;

	json_array_foreach(nodes, i, node)
		count += json_array_size(json_object_get(node, "events"));
	entries = calloc(count + 1, sizeof(*entries));
	if (!entries)
		return NULL;
	count = 0;
	json_array_foreach(nodes, i, node) {
		json_array_foreach(json_object_get(node, "events"), k, line) {
			json_object_set(line, "node", json_object_get(node, "name"));
			entries[count] = (struct entry){
				base_json_int(line, "time_us"), count, line
			};
			count++;
		}
	}
	qsort(entries, count, sizeof(*entries), by_time);
	merged = json_array();
	for (i = 0; i < count; i++)
		json_array_append(merged, entries[i].line);
	free(entries);
	return merged;
}
