// SPDX-License-Identifier: GPL-2.0-or-later
#include "assist_tail.h"

#include <base/base_phrase.h>
#include <base/base_utf8.h>
#include <conf/conf.h>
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
	return strstr(line, PHRASE_NOT_STOPPED) ? "" : base_str_trim(line);
}

/* Takes the last line off the @size bytes of @text.  @event: the event in it, or NULL */
static char *line_pop(char *text, size_t *size, char **event)
{
	char *newline = memrchr(text, '\n', *size), *begin = newline ? newline + 1 : text;

	text[*size] = '\0';
	*size = newline ? (size_t)(newline - text) : 0;
	*event = strstr(begin, EVENT);
	return begin;
}

u16 assist_tail_of(char *text, size_t size, const char *service, const char **line, u16 most)
{
	char start[CONF_NAME_MAX + 40];
	bool started = !service;
	u16 count = 0;

	base_str_print(start, sizeof(start), " what=service-start service=%s ", service ?: "");
	while (size && count < most) {
		char *event, *begin = line_pop(text, &size, &event);

		if (event && started && (begins_step(event) ||
					 (service && strstr(event, " what=service-exit "))))
			break;
		/* Older lines may come from a removed part. */
		if (event && strstr(event, " what=amend-end "))
			break;
		/* A service that fails at once may print before its start is recorded. */
		if (event && !started && strstr(event, start)) {
			if (count)
				break;
			started = true;
		}
		line[count] = output_of(begin, event);
		count += *line[count] != '\0';
	}
	return count;
}

u16 assist_tail(char *text, size_t size, const char *line[ASSIST_TAIL_LINES])
{
	return assist_tail_of(text, size, NULL, line, ASSIST_TAIL_LINES);
}

const char *assist_field_clean(char *text)
{
	for (char *c = base_utf8_line(text); *c; c++)
		if (*c == '"' || *c == '\\')
			*c = *c == '"' ? '\'' : '?';
	return text;
}
