// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf_history.h"
#include "cmd.h"
#include "cmd_conf_diff.h"
#include "cmd_conf_pgconf.h"
#include "cmd_plain.h"

#include <stdlib.h>
#include <time.h>
#include <base/base.h>
#include <base/base_json.h>
#include <member/member_value.h>
#include <conf/conf_binary.h>
#include <conf/conf_check.h>
#include <ipc/ipc_bytes.h>

/* What the log and the list have of one change. */
#define LINES_KEPT	20
#define LINES_LISTED	3
#define LINE_BYTES	400
#define TIME_BYTES	32

int cmd_history_number(const char *text, u64 *generation)
{
	if (base_str_u64(text, 1, INT64_MAX, generation))
		return cmd_usage_error("'%s' is not the number of a generation; tocsin undo --list "
				       "lists them", text);
	return CMD_OK;
}

json_t *cmd_history_origin(const struct cmd_conf *run, const json_t *changes, bool last)
{
	json_t *lines = json_array();
	char text[LINE_BYTES];

	for (size_t i = 0; i < json_array_size(changes) && i < LINES_KEPT; i++) {
		const char *line = json_string_value(json_array_get(changes, i));

		base_str_print(text, sizeof(text), "%s", line);
		if (strlen(line) >= sizeof(text))
			memcpy(text + sizeof(text) - sizeof("..."), "...", sizeof("..."));
		json_array_append_new(lines, utf8_string(text));
	}
	base_str_print(text, sizeof(text), "%.63s", getenv("SUDO_USER") ?: "");
	return utf8_pack("{s:o,s:I,s:b,s:b,s:I,s:o}", "user", utf8_string(text),
			 "before", (json_int_t)run->before, "undo", run->undo && last,
			 "step", !last,
			 "more", (json_int_t)(json_array_size(changes) - json_array_size(lines)),
			 "changes", lines);
}

/* The origins, the newest first; NULL after a message. This node fetches what it has missed. */
static json_t *origins_get(void)
{
	json_auto_t *result = NULL;

	if (cmd_conf_call("history", json_object(), &result))
		return NULL;
	return json_incref(json_object_get(result, "history"));
}

static const json_t *origin_of(const json_t *origins, u64 generation)
{
	const json_t *origin;
	size_t i;

	json_array_foreach(origins, i, origin)
		if ((u64)base_json_int(origin, "generation") == generation)
			return origin;
	return NULL;
}

static int fetch(u64 generation, struct conf *conf)
{
	const char *reason = "out of memory";
	json_auto_t *result = NULL;
	int code = cmd_conf_call("history-get",
				 utf8_pack("{s:I}", "generation", (json_int_t)generation), &result);
	size_t size;
	char *data = ipc_bytes_read(json_object_get(result, "data"), &size);

	if (!code && (!data || !conf || conf_decode(conf, data, size, &reason)))
		code = cmd_error("generation %llu: %s", (unsigned long long)generation, reason);
	free(data);
	return code;
}

int cmd_history_load(u64 generation, struct conf **conf)
{
	json_auto_t *origins = origins_get();

	*conf = malloc(sizeof(**conf));
	return origins ? fetch(generation, *conf) : CMD_FAILED;
}

bool cmd_history_find(struct conf *conf, bool (*fits)(const struct conf *conf, const void *arg),
		      const void *arg)
{
	json_auto_t *origins = origins_get();
	const json_t *origin;
	size_t i;

	json_array_foreach(origins, i, origin)
		if (!fetch((u64)base_json_int(origin, "generation"), conf) && fits(conf, arg))
			return true;
	return false;
}

/* ---- for people ---- */

static const char *time_of(const json_t *origin, char text[TIME_BYTES])
{
	time_t seconds = (time_t)base_json_int(origin, "time");
	struct tm parts;

	if (!seconds || !localtime_r(&seconds, &parts) ||
	    !strftime(text, TIME_BYTES, "%F %T", &parts))
		return "not known";
	return text;
}

static void title_print(const char *lead, const json_t *origins, u64 generation)
{
	const json_t *origin = origin_of(origins, generation);
	char text[TIME_BYTES];

	printf("%sgeneration %llu", lead, (unsigned long long)generation);
	if (json_object_get(origin, "time"))
		printf(" (%s, by %s on %s)", time_of(origin, text), base_json_text(origin, "user"),
		       base_json_text(origin, "node"));
	putchar('\n');
}

/* The changes of cmpgconf have no generation of their own. */
static void settings_print(const json_t *settings)
{
	for (size_t i = json_array_size(settings); i; i--) {
		const json_t *change = json_array_get(settings, i - 1), *line;
		char text[TIME_BYTES];
		size_t at;

		printf("%-11s %-20s %-12s %s\n", "cmpgconf", time_of(change, text),
		       base_json_text(change, "user"), base_json_text(change, "node"));
		json_array_foreach(json_object_get(change, "changes"), at, line)
			printf("  %s\n", json_string_value(line));
	}
}

static void row_print(const json_t *origin)
{
	const json_t *lines = json_object_get(origin, "changes");
	json_int_t all = (json_int_t)json_array_size(lines) + base_json_int(origin, "more");
	json_int_t generation = base_json_int(origin, "generation");
	char text[TIME_BYTES];

	printf("%-11lld %-20s %-12s %s\n", generation, time_of(origin, text),
	       base_json_text_or(origin, "user", "-"), base_json_text_or(origin, "node", "-"));
	if (base_json_flag(origin, "step"))
		puts("  a step towards:");
	if (base_json_flag(origin, "undo"))
		printf("  undo, back to generation %lld\n", base_json_int(origin, "before"));
	for (size_t i = 0; i < json_array_size(lines) && i < LINES_LISTED; i++)
		printf("  %s\n", json_string_value(json_array_get(lines, i)) ?: "");
	if (all > LINES_LISTED)
		printf("  and %lld more: tocsin undo --list %lld\n", all - LINES_LISTED,
		       generation);
	settings_print(json_object_get(origin, "settings"));
}

int cmd_history_list(const struct conf *conf, bool json)
{
	json_auto_t *origins = origins_get();

	if (!origins)
		return CMD_FAILED;
	cmd_conf_pgconf_history(conf, origins);
	if (json) {
		json_dumpf(origins, stdout, JSON_INDENT(2));
		putchar('\n');
		return CMD_OK;
	}
	cmd_plain_json(origins);
	printf("%-11s %-20s %-12s %s\n", "GENERATION", "TIME", "USER", "NODE");
	for (size_t i = json_array_size(origins); i; i--)
		row_print(json_array_get(origins, i - 1));
	return CMD_OK;
}

/* The generation before the first step of the change that has made @generation. */
static u64 start_of(const json_t *origins, u64 generation)
{
	json_int_t before = base_json_int(origin_of(origins, generation), "before");
	const json_t *origin;

	do {
		origin = origin_of(origins, --generation);
	} while (base_json_flag(origin, "step") && base_json_int(origin, "before") == before);
	/* The numbers leap after cmruncl --powered-off. */
	return origin || generation % MEMBER_ERA_EPOCHS ? generation : (u64)before;
}

int cmd_history_show(u64 from, u64 to)
{
	struct conf *old = malloc(sizeof(*old)), *new = malloc(sizeof(*new));
	json_auto_t *origins = origins_get();
	struct cmd_changes changes = { .past = true };
	int code;

	from = from ?: start_of(origins, to);
	code = !origins || fetch(to, new) || (from && fetch(from, old)) ? CMD_FAILED : CMD_OK;
	if (!code) {
		cmd_plain_json(origins);
		if (from)
			title_print("from ", origins, from);
		title_print(from ? "to   " : "", origins, to);
		cmd_changes_show(&changes, from ? old : NULL, new);
		if (!json_array_size(changes.lines))
			puts("  no difference");
	}
	cmd_changes_free(&changes);
	free(old);
	free(new);
	return code;
}

/* ---- undo ---- */

/* Where the change that made @generation began. It may have taken several generations. */
static u64 before_of(const json_t *origins, u64 generation)
{
	u64 before = (u64)base_json_int(origin_of(origins, generation), "before");

	return before && before < generation ? before : generation - 1;
}

static void ignore(void *arg, const struct conf_change *change)
{
}

/* An undo stands for the generation that it went back to. One without a difference is skipped. */
static int step_back(struct cmd_conf *run, const json_t *origins)
{
	u64 undone, target = run->old->cluster.generation;

	do {
		undone = target;
		while (undone > 1 && base_json_flag(origin_of(origins, undone), "undo"))
			undone = before_of(origins, undone);
		target = before_of(origins, undone);
		if (!origin_of(origins, target))
			return cmd_error("nothing was changed: the history has no configuration "
					 "from just before generation %llu",
					 (unsigned long long)undone);
		if (fetch(target, run->conf))
			return CMD_FAILED;
	} while (!conf_diff(run->old, run->conf, ignore, NULL));
	title_print("undo of ", origins, undone);
	run->before = target;
	run->undo = true;
	return CMD_OK;
}

/* The later check warns only of faults that have a place in a file. */
static void tolerated_print(const struct cmd_conf *run)
{
	struct conf_report report = { .file = run->file };
	char text[CONF_ERROR_TEXT_MAX];

	conf_check_new(run->conf, run->old, &report);
	for (u16 i = 0; i < report.count; i++) {
		report.error[i].severity = CONF_WARNING;
		conf_print_error(&report, &report.error[i], text, sizeof(text));
		fprintf(stderr, "%s\n", text);
	}
}

static int compose(struct cmd_conf *run)
{
	json_auto_t *origins = origins_get();
	u64 generation = *(const u64 *)run->arg;

	cmd_plain_json(origins);
	if (!origins || (generation ? fetch(generation, run->conf) : step_back(run, origins)))
		return CMD_FAILED;
	if (run->taking_back) {
		run->before = generation;
		run->undo = true;
	}
	title_print("back to ", origins, run->conf->cluster.generation);
	fflush(stdout);
	if (!generation)
		cmd_conf_pgconf_undo_warn(run, origins);
	tolerated_print(run);
	return CMD_OK;
}

int cmd_history_undo(struct cmd_conf *run, u64 generation, bool force)
{
	run->returning = true;
	return cmd_conf_apply_with(run, compose, &generation, force);
}
