// SPDX-License-Identifier: GPL-2.0-or-later
#include "assist_tail.h"

#include <base/base_utf8.h>

#include <fnmatch.h>

#define EVENT	"tocsin-event: "
#define STAMP	"[0-9]???[-]??[-]?? ??:??:?? [+-][0-9][0-9][0-9][0-9]"
#define STAMP_LENGTH	25

static bool begins_step(const char *event)
{
	static const char *const begins[] = {
		" what=start-begin ", " what=halt-begin ", " what=script-begin ",
		" what=service-start ", " what=service-stop ", " what=service-stopped ",
		" what=script-end exit=0 ", " what=amend-begin ",
	};

	for (size_t i = 0; i < sizeof(begins) / sizeof(begins[0]); i++)
		if (strstr(event, begins[i]))
			return true;
	return false;
}

/* After output without a final newline, an event or its time stamp is on the same line. */
static const char *output_of(char *line, char *event)
{
	size_t length = strlen(line);

	if (event)
		*event = '\0';
	else if (length >= STAMP_LENGTH && !fnmatch(STAMP, line + length - STAMP_LENGTH, 0))
		line[length - STAMP_LENGTH] = '\0';
	/* This advice of cmservice is outdated by the time of an alert. */
	return strstr(line, ": not stopped, it may still be active") ? "" : base_str_trim(line);
}

u16 assist_tail(char *text, size_t size, const char *line[ASSIST_TAIL_LINES])
{
	u16 count = 0;

	while (size && count < ASSIST_TAIL_LINES) {
		char *newline = memrchr(text, '\n', size), *begin = newline ? newline + 1 : text;
		char *event;

		text[size] = '\0';
		size = newline ? (size_t)(newline - text) : 0;
		event = strstr(begin, EVENT);
		if (event && begins_step(event))
			break;
		line[count] = output_of(begin, event);
		count += *line[count] != '\0';
	}
	return count;
}

const char *assist_field_clean(char *text)
{
	for (char *c = base_utf8_line(text); *c; c++)
		if (*c == '"' || *c == '\\')
			*c = *c == '"' ? '\'' : '?';
	return text;
}
