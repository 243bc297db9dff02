// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads the lines that cmlogd has spooled. */
#include "incident_fact.h"

#include <log/event.h>

static const json_t *last_of(const json_t *record)
{
	return json_object_get(json_object_get(record, "reader"), "last");
}

/* Return: the end of the line that was noted last, or NULL. */
static const char *position(const json_t *record, const char *text)
{
	char head[INCIDENT_KEY_MAX];
	const char *found = NULL;

	base_str_print(head, sizeof(head), " %s " EVENT_PREFIX "t=%lld ",
		       base_json_text(last_of(record), "boot"),
		       base_json_int(last_of(record), "t_ns"));
	for (; (text = strstr(text, head)); text++)
		found = text;
	return found ? strchr(found, '\n') : NULL;
}

bool incident_spool_continues(const json_t *record, const char *text)
{
	return position(record, text);
}

static json_t *event_of(const char *text, const char *end)
{
	const char *boot = memchr(text, ' ', (size_t)(end - text));
	const char *rest = boot ? memchr(boot + 1, ' ', (size_t)(end - boot - 1)) : NULL;
	struct event_line line;
	json_t *fields;

	/* A line that a crash has cut off lacks its last character. */
	if (!rest || end[-1] != ';' || event_line_parse(&line, rest + 1, (size_t)(end - rest - 2)))
		return NULL;
	fields = json_object();
	for (unsigned int i = 0; i < line.count; i++)
		utf8_object_set_new(fields, line.pair[i].key, utf8_string(line.pair[i].value));
	return utf8_pack("{s:I,s:o,s:s,s:s,s:I,s:o}", "time_us", strtoll(text, NULL, 10),
			 "boot", utf8_stringn(boot + 1, (size_t)(rest - boot - 1)),
			 "what", line.what, "node", line.node, "t_ns", (json_int_t)line.t_ns,
			 "fields", fields);
}

void incident_spool_note(json_t *record, const char *text)
{
	const char *end, *noted = position(record, text);
	const json_t *last = last_of(record);
	/* If that line is missing among those of its boot, the clock tells which ones are new. */
	s64 known_us = !noted && strstr(text, base_json_text(last, "boot")) ?
		       incident_int(last, "time_us") : 0;

	for (text = noted ? noted : text; (end = strchr(text, '\n')); text = end + 1) {
		json_auto_t *event = event_of(text, end);

		if (incident_int(event, "time_us") <= known_us)
			continue;
		known_us = 0;
		incident_note(record, event);
	}
}
