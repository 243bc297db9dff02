// SPDX-License-Identifier: GPL-2.0-or-later
#include "event_redact.h"
#include "spool.h"

#include <string.h>

#define RUN_DIR	"/run/tocsin"

static const struct {
	const char *what, *key;
} quotes[] = {
	{ "package-output", "text" }, { "migration-failed", "text" }, { "amend-end", "why" },
	{ "service-failed", "why" }, { "replica-failed", "why" }, { "replica-degraded", "why" },
	{ "storage", "text" }, { "storage-silent", "text" }, { "storage-left", "text" },
	{ "storage-killed", "last" }, { "storage-given-up", "last" },
	{ "fence-failed", "why" }, { "fence-device-down", "why" },
};

const char *event_quote_key(const char *what, const char *phase)
{
	/* What a halt has left is told in Tocsin's own words. */
	if (phase && !strcmp(phase, "left"))
		return NULL;
	for (size_t i = 0; i < sizeof(quotes) / sizeof(quotes[0]); i++)
		if (!strcmp(what, quotes[i].what))
			return quotes[i].key;
	return NULL;
}

const char *event_stand_in(const char *package, char text[EVENT_STAND_IN_MAX])
{
	if (!package)
		return EVENT_HIDDEN "root sees it with cmreadlog -e)";
	snprintf(text, EVENT_STAND_IN_MAX, EVENT_HIDDEN "see tocsin logs -e %.80s)", package);
	return text;
}

bool event_is_stand_in(const char *text)
{
	return !strncmp(text, EVENT_HIDDEN, strlen(EVENT_HIDDEN));
}

void event_requote(const char *line, const char *value, char out[EVENT_TEXT_MAX])
{
	snprintf(out, EVENT_TEXT_MAX, "%.*s\"%s\"", (int)strcspn(line, "\""), line, value);
}

bool event_redact(const char *line, char out[EVENT_TEXT_MAX])
{
	char text[EVENT_STAND_IN_MAX];
	struct event_line event;
	const char *key = NULL, *value;

	if (!event_line_parse(&event, line, strlen(line)))
		key = event_quote_key(event.what, event_line_value(&event, "phase"));
	value = key ? event_line_value(&event, key) : NULL;
	if (!value || !*value) {
		snprintf(out, EVENT_TEXT_MAX, "%s", line);
		return false;
	}
	event_requote(line, event_stand_in(event_line_value(&event, "package"), text), out);
	return true;
}

void event_redact_and_keep(const char *directory, const char *line, char out[EVENT_TEXT_MAX])
{
	if (event_redact(line, out) &&
	    spool_append(directory, SPOOL_QUOTES, line, strlen(line), false))
		spool_append(RUN_DIR, SPOOL_QUOTES, line, strlen(line), false);
}
