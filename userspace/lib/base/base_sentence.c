// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The sentences here are frozen: they are what released programs have written. Do not change them
 * with today's messages, and add none. A new fact gets an id from its first day.
 */
#include "base_sentence.h"
#include "base.h"

#include <fnmatch.h>
#include <string.h>

#define RETRY	"; the cluster tries again"

/* @member matches @pattern. In a row for any @value, the value and @rest follow the pattern. */
static const struct sentence {
	const char *key, *value, *member, *pattern, *rest;
} released[] = {
	/* The event package-why */
	{ "reset", NULL, "text", "* ", " was reset*" },
	{ "reset", NULL, "text", "* had ", " reset*" },
	{ "stalled", "1", "text", "*its halt hung on storage*", "" },
	{ "limit", "1", "text", "*; disabled *", "" },
	{ "service", NULL, "text", "*: ", " *" },
	/* The event interface-down, and an interface in the status */
	{ "fault", "absent", "why", "no such interface", "" },
	{ "fault", "port", "why", "port of a bond, team or bridge", "" },
	{ "fault", "disabled", "why", "disabled by cmmodnet", "" },
	{ "fault", "no_address", "why", "its address is missing", "" },
	{ "fault", "no_route", "why", "no route to its subnet", "" },
	/* A node in the answer of cmclconfd to "check" */
	{ "fault", "unreadable", "error", "*a record in it is damaged or unknown*", "" },
	{ "fault", "unreadable", "error", "*its content does not pass the checks*", "" },
};

static bool says(const json_t *object, const struct sentence *row, const char *value)
{
	const char *text = base_json_text(object, row->member);
	char pattern[200];

	if (row->value)
		return !strcmp(row->value, value) && !fnmatch(row->pattern, text, 0);
	base_str_print(pattern, sizeof(pattern), "%s%s%s", row->pattern, value, row->rest);
	return !fnmatch(pattern, text, 0);
}

bool base_sentence_is(const json_t *object, const char *key, const char *value)
{
	if (!value || !*value)
		return false;
	if (json_object_get(object, key))
		return base_json_is(object, key, value);
	for (size_t i = 0; i < sizeof(released) / sizeof(released[0]); i++)
		if (!strcmp(released[i].key, key) && says(object, &released[i], value))
			return true;
	return false;
}

size_t base_sentence_cause_length(const json_t *fields)
{
	const char *text = base_json_text(fields, "text"), *retry = strstr(text, RETRY);
	u64 bytes;

	if (!base_str_u64(base_json_text(fields, "cause_bytes"), 0, strlen(text), &bytes))
		return (size_t)bytes;
	return retry ? (size_t)(retry - text) : strlen(text);
}
