// SPDX-License-Identifier: GPL-2.0-or-later
#include "event.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

/* A value in quotes is the last of its line and may hold anything, quotes, too. */
static char *quoted_end(char *value)
{
	char *end = value + strlen(value);

	return end > value && end[-1] == '"' ? end - 1 : end;
}

/* Cuts "key=value" off; NULL at the end. */
static char *next_pair(char *text, struct event_pair *pair)
{
	char *key = text + strspn(text, " ");
	char *equals = strchr(key, '=');
	char *end;

	if (!equals || equals == key)
		return NULL;
	*equals = '\0';
	pair->key = key;
	pair->value = equals + 1;
	if (equals[1] == '"') {
		pair->value = equals + 2;
		end = quoted_end(equals + 2);
	} else {
		end = equals + 1 + strcspn(equals + 1, " ");
	}
	if (!*end)
		return end;
	*end = '\0';
	return end + 1;		/* at most the zero behind the last byte */
}

/* Return: whether it is one of those that have a place of their own. */
static bool take_common(struct event_line *line, const struct event_pair *pair, bool *raw)
{
	if (!strcmp(pair->key, "t") || !strcmp(pair->key, "raw")) {
		if (!*raw)
			line->t_ns = strtoull(pair->value, NULL, 10);
		*raw = *raw || pair->key[0] == 'r';
	} else if (!strcmp(pair->key, "real")) {
		line->real_ns = strtoull(pair->value, NULL, 10);
	} else if (!strcmp(pair->key, "node") && !*line->node) {
		line->node = pair->value;
	} else if (!strcmp(pair->key, "what") && !*line->what) {
		line->what = pair->value;
	} else {
		return false;
	}
	return true;
}

int event_line_parse(struct event_line *line, const char *text, size_t length)
{
	const size_t prefix = strlen(EVENT_PREFIX);
	struct event_pair pair;
	bool raw = false;
	char *at;

	if (length < prefix || memcmp(text, EVENT_PREFIX, prefix))
		return -EINVAL;
	length -= prefix;
	if (length >= sizeof(line->bytes))
		length = sizeof(line->bytes) - 1;
	memcpy(line->bytes, text + prefix, length);
	line->bytes[length] = '\0';
	line->t_ns = 0;
	line->real_ns = 0;
	line->what = "";
	line->node = "";
	line->count = 0;
	for (at = next_pair(line->bytes, &pair); at; at = next_pair(at, &pair)) {
		if (take_common(line, &pair, &raw))
			continue;
		if (line->count == EVENT_KEYS_MAX)
			return -E2BIG;
		if (!strcmp(pair.key, "node"))
			pair.key = "holder";
		line->pair[line->count++] = pair;
	}
	return *line->what ? 0 : -EINVAL;
}

const char *event_line_value(const struct event_line *line, const char *key)
{
	for (unsigned int i = 0; i < line->count; i++)
		if (!strcmp(line->pair[i].key, key))
			return line->pair[i].value;
	return NULL;
}
