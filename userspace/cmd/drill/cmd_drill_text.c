// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_text.h"

#include <stdarg.h>
#include <stdlib.h>

void drill_set(json_t *object, const char *member, const char *format, ...)
{
	char text[2 * DRILL_TEXT_MAX];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	utf8_object_set_new(object, member, utf8_string(text));
}

bool drill_is_below(const char *path, const char *directory)
{
	size_t length = strlen(directory);

	return !strncmp(path, directory, length) && (!path[length] || path[length] == '/');
}

void drill_fact_add(json_t *facts, const char *kind, const char *name, const char *value)
{
	if (!json_object_get(facts, kind))
		utf8_object_set_new(facts, kind, json_object());
	utf8_object_set_new(json_object_get(facts, kind), name, utf8_string(value));
}

const char *drill_fact(const json_t *facts, const char *kind, const char *name)
{
	return base_json_text_or(json_object_get(facts, kind), name, NULL);
}

const char *drill_fact_first(const json_t *facts, const char *kind)
{
	return json_object_iter_key(json_object_iter(json_object_get(facts, kind)));
}

json_t *drill_facts_parse(char *text)
{
	json_t *facts = json_object();

	while (text) {
		char *line = strsep(&text, "\n");
		const char *kind = strsep(&line, "\t"), *name = strsep(&line, "\t");

		if (line && *name)
			drill_fact_add(facts, kind, name, line);
	}
	return facts;
}

bool drill_socket_is_reachable(const char *hosts, const json_t *needs)
{
	char host[DRILL_TEXT_MAX];

	for (; *hosts; hosts += *hosts == ' ') {
		size_t length = strcspn(hosts, " ");

		base_str_print(host, sizeof(host), "%.*s", (int)length, hosts);
		if (!strcmp(host, "*") || drill_fact(needs, "address", host))
			return true;
		hosts += length;
	}
	return false;
}

void drill_tally_add(struct drill_tally *tally, const char *line)
{
	char *why;
	u64 ms;

	if (*line != '+' && *line != '-')
		return;
	ms = strtoull(line + 1, &why, 10);
	if (tally->attempts++ && ms > tally->served_ms && ms - tally->served_ms > tally->outage_ms)
		tally->outage_ms = ms - tally->served_ms;
	tally->served = *line == '+';
	if (tally->served) {
		tally->served_ms = ms;
		return;
	}
	tally->errors++;
	base_str_print(tally->why, sizeof(tally->why), "%s", why + (*why == ' '));
}
