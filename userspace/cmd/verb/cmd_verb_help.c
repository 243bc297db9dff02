// SPDX-License-Identifier: GPL-2.0-or-later
/* "tocsin help NAME" for the problems, keywords and events, each from its own table. */
#include "cmd_verb.h"

#include <ctype.h>
#include <stdlib.h>
#include <base/base.h>
#include <conf/conf_explain.h>
#include <log/event.h>
#include <status/problem.h>

#define SIMILAR_MAX	12

/* @name: of the entry with this number; NULL after the last one. @print: returns an exit status. */
struct topic {
	const char *plural;
	const char *(*name)(size_t index);
	int (*print)(size_t index);
};

static int problem_print(size_t index)
{
	problem_kind_print(stdout, index);
	return CMD_OK;
}

static int keyword_print(size_t index)
{
	struct conf *scratch = malloc(sizeof(*scratch));
	char text[4 * CONF_COMMENT_MAX];

	if (!scratch)
		return cmd_error("out of memory");
	conf_explain_entry(index, scratch, text, sizeof(text));
	fputs(text, stdout);
	free(scratch);
	return CMD_OK;
}

static const struct event_kind *event_at(size_t index)
{
	const struct event_kind *kind = NULL;

	while ((kind = event_kind_next(kind)) && (!kind->what || index--))
		;
	return kind;
}

static const char *event_name(size_t index)
{
	const struct event_kind *kind = event_at(index);

	return kind ? kind->what : NULL;
}

static int event_print(size_t index)
{
	event_kind_write(stdout, event_at(index));
	return CMD_OK;
}

static const struct topic topics[] = {
	{ "problems", problem_kind_name, problem_print },
	{ "keywords", conf_explain_name, keyword_print },
	{ "events", event_name, event_print },
	{ }
};

static int folded(char letter)
{
	return letter == '-' ? '_' : tolower((unsigned char)letter);
}

/* The tables differ in case and in their use of - and _, which nobody should have to remember. */
static bool is_same(const char *typed, const char *name)
{
	for (; *typed && folded(*typed) == folded(*name); name++)
		typed++;
	return !*typed && !*name;
}

static int names_list(const struct topic *topic)
{
	for (size_t i = 0; topic->name(i); i++)
		puts(topic->name(i));
	return CMD_OK;
}

/* Adds the names that @fits to the keys of @similar. */
static void similar_add(json_t *similar, const char *typed,
			bool (*fits)(const char *typed, const char *name))
{
	for (const struct cmd_verb *verb = cmd_verbs; verb->name; verb++)
		if (fits(typed, verb->name))
			utf8_object_set_new(similar, verb->name, json_true());
	for (const struct topic *topic = topics; topic->plural; topic++)
		for (size_t i = 0; topic->name(i); i++)
			if (fits(typed, topic->name(i)))
				utf8_object_set_new(similar, topic->name(i), json_true());
}

static bool is_part(const char *typed, const char *name)
{
	return *typed && strcasestr(name, typed);
}

static int unknown(const char *typed)
{
	json_auto_t *similar = json_object();
	unsigned int count = 0;
	const char *name;
	json_t *unused;

	similar_add(similar, typed, conf_explain_is_near);
	similar_add(similar, typed, is_part);
	cmd_error("'%.80s' is no verb, command, problem, keyword or event%s", typed,
		  json_object_size(similar) ? "; these names are similar:" : "");
	json_object_foreach(similar, name, unused)
		if (count++ < SIMILAR_MAX)
			fprintf(stderr, "  %s\n", name);
	fprintf(stderr, "%sThe lists: tocsin help [problems|keywords|events]\n",
		count > SIMILAR_MAX ? "  ...\n" : "");
	return CMD_USAGE;
}

int cmd_verb_explain(const char *typed, bool known)
{
	int code = CMD_OK;

	for (const struct topic *topic = topics; topic->plural; topic++) {
		if (!strcmp(typed, topic->plural))
			return names_list(topic);
		for (size_t i = 0; topic->name(i); i++) {
			if (!is_same(typed, topic->name(i)))
				continue;
			if (known)
				putchar('\n');
			known = true;
			code |= topic->print(i);
		}
	}
	return known ? code : unknown(typed);
}
