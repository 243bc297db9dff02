// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_output.h"
#include "cmd.h"
#include "cmd_events.h"

#include <stdlib.h>
#include <time.h>
#include <unistd.h>
#include <status/output.h>

#include <base/base_utf8.h>

/* Each line of an entry gets the prefix, so that no text can pass for another node's. */
static void text_print(const json_t *line)
{
	time_t seconds = (time_t)(base_json_int(line, "time_us") / 1000000);
	char *text = strdup(base_json_text(line, "text")), *rest = text;
	char clock[40] = "", program[64];
	struct tm when;

	if (localtime_r(&seconds, &when))
		strftime(clock, sizeof(clock), "%F %T", &when);
	base_str_print(program, sizeof(program), "%s", base_json_text(line, "program"));
	program[strcspn(base_utf8_plain(program), "\n")] = '\0';
	while (rest && *rest)
		printf("%s%c %s %s: %s\n", clock, base_json_flag(line, "estimated") ? '~' : ' ',
		       base_json_text(line, "node"), program,
		       base_utf8_plain(strsep(&rest, "\n")));
	free(text);
}

/* @missing: the nodes that have been named as such. Return: has a node answered? */
static bool nodes_tell(const json_t *nodes, json_t *missing, bool first)
{
	bool answered = false;
	const json_t *node;
	size_t at;

	json_array_foreach(nodes, at, node) {
		const char *name = base_json_text(node, "name");
		const char *error = base_json_text(node, "error");

		if (*error && !json_object_get(missing, name))
			cmd_error("warning: the output of node %s is missing: %s", name, error);
		if (*error)
			utf8_object_set_new(missing, name, json_true());
		else
			json_object_del(missing, name);
		if (first && base_json_flag(node, "cut"))
			cmd_note("%s has older lines; see --limit", name);
		answered |= !*error;
	}
	return answered;
}

static int round_show(json_t *args, json_t *missing, bool follow, bool json)
{
	bool first = !json_object_get(args, "after"), answered;
	json_auto_t *nodes = NULL, *lines = NULL;
	const json_t *line;
	size_t at;

	if (cmd_output_ask(json_incref(args), &nodes))
		return CMD_FAILED;
	lines = output_merge(nodes);
	if (!lines)
		return cmd_error("out of memory");
	json_array_foreach(lines, at, line) {
		if (json && !json_dumpf(line, stdout, JSON_COMPACT | JSON_ENSURE_ASCII))
			putchar('\n');
		if (!json)
			text_print(line);
	}
	answered = nodes_tell(nodes, missing, first);
	if (answered && !follow && !json_array_size(lines))
		cmd_note("nothing that %s has printed was found; tocsin why %s says what happened "
			 "to it", base_json_text(args, "package"), base_json_text(args, "package"));
	cmd_events_go_on(args, nodes);
	return fflush(stdout) || !(answered || follow) ? CMD_FAILED : CMD_OK;
}

int cmd_output_show(json_t *args, bool follow, bool json)
{
	json_auto_t *missing = json_object();
	int code;

	while (!(code = round_show(args, missing, follow, json)) && follow)
		sleep(1);
	return code;
}
