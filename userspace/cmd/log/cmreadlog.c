// SPDX-License-Identifier: GPL-2.0-or-later
/* cmreadlog: what the daemons of all nodes have written, in one list. */
#include "cmd.h"
#include "cmd_events.h"
#include "cmd_output.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <base/base_json.h>
#include <base/base_level.h>
#include <base/base_utf8.h>
#include <status/output.h>
#include <status/story.h>
#include <unistd.h>

#define SINCE		"1h"
#define LIMIT_MAX	10000
#define TEXT_MAX	600

static const struct cmd_help help = {
	.usage = "[-a | -n NODE] [-ew] [-p PACKAGE] [-l LEVEL] [-f text|json]\n"
		 "[--since TIME] [--until TIME] [--limit N]\n"
		 "-o PACKAGE [-ew] [-n NODE]... [-f text|json] [--since TIME] [--limit N]",
	.text =
	"Shows what the cluster's daemons wrote to the journal, of several nodes in order of\n"
	"time. Users other than root see events only. TIME is 03:10, '2026-12-24 03:10:30', or\n"
	"how long ago: 10min, 2h, 3d.\n\n"
	"With -o it shows what a package's scripts and units have printed on all nodes: the last\n"
	"200 lines of its log on each, and as many of its units. A time with ~ is estimated.\n"
	"That needs the role PACKAGE_ADMIN.\n\n"
	"  -a             of all nodes (default: this one)\n"
	"  -n NODE        of this node; may be given several times\n"
	"  -e             events only, in words; with -o: events too\n"
	"  -o PACKAGE     the output of this package instead\n"
	"  -p PACKAGE     only lines about this package\n"
	"  -l LEVEL       only this and what is more urgent: critical, error, warning, notice,\n"
	"                 info, debug\n"
	"  -w             wait for more, until interrupted\n"
	"  -f FORMAT      text (default); json: one object a line, events with their fields\n"
	"  --since TIME   look no further back (default: 1h)\n"
	"  --until TIME   only what was written before then\n"
	"  --limit N      at most N lines of each node, the newest (default 2000, at most 10000)\n",
	.examples =
	"  cmreadlog -a -l warning --since 1d   what went wrong since yesterday?\n"
	"  cmreadlog -aew -p web                follow the events of web\n"
	"  cmreadlog -w -o web                  follow what web prints\n",
};

struct options {
	json_t *args;
	const char *package;
	bool output;
	bool events;
	bool wait;
	bool json;
};

/* ---- which ---- */

static bool is_part_of_name(char c)
{
	return isalnum((unsigned char)c) || c == '_' || c == '-' || c == '.';
}

/* Lines for people name the package among other words. */
static bool speaks_of(const json_t *event, const char *package)
{
	const char *text = base_json_text(event, "text");
	size_t length = strlen(package);

	if (*base_json_text(event, "what"))
		return !strcmp(base_json_text(json_object_get(event, "fields"), "package"),
			       package);
	for (const char *at = text; length && (at = strstr(at, package)); at += length)
		if ((at == text || !is_part_of_name(at[-1])) && !is_part_of_name(at[length]))
			return true;
	return false;
}

/* An event has a line for people beside it, but for those who only see events. */
static bool is_wanted(const json_t *event, const struct options *options)
{
	bool is_event = *base_json_text(event, "what");

	if (options->package && !speaks_of(event, options->package))
		return false;
	return options->json ? is_event || !options->events : is_event == options->events;
}

/* ---- printing ---- */

static void print_text(const json_t *event)
{
	json_int_t us = json_integer_value(json_object_get(event, "time_us"));
	time_t seconds = (time_t)(us / 1000000);
	char clock[40] = "", text[TEXT_MAX];
	struct tm when;

	if (!*base_json_text(event, "what"))
		snprintf(text, sizeof(text), "%s", base_json_text(event, "text"));
	else if (!story_event_words(event, text, sizeof(text)))
		return;
	for (char *at = base_utf8_plain(text); *at; at++)
		if (*at == '\n' || *at == '\t')
			*at = '?';
	if (localtime_r(&seconds, &when))
		strftime(clock, sizeof(clock), "%F %T", &when);
	printf("%s.%03d %-10s %-12s %s\n", clock, (int)(us / 1000 % 1000),
	       base_json_text(event, "node"), base_json_text(event, "program"), text);
}

static void print(const json_t *event, const struct options *options)
{
	if (!options->json) {
		print_text(event);
		return;
	}
	json_dumpf(event, stdout, JSON_COMPACT);
	putchar('\n');
}

static int print_nodes(const json_t *nodes, const struct options *options)
{
	json_auto_t *events = output_merge(nodes);
	const json_t *event;
	size_t i, count = 0;

	if (!events)
		return cmd_error("out of memory");
	json_array_foreach(events, i, event) {
		if (!is_wanted(event, options))
			continue;
		print(event, options);
		count++;
	}
	if (!count && !options->wait && !options->json)
		cmd_error("nothing was written in that time; --since looks further back, -a at all "
			  "nodes");
	return fflush(stdout) ? CMD_FAILED : CMD_OK;
}

/* Levels that somebody has set, and nodes that did not answer: once. */
static int tell_nodes(const json_t *nodes)
{
	const char *program;
	const json_t *node;
	json_t *set;
	int code = CMD_OK;
	size_t i;

	json_array_foreach(nodes, i, node) {
		if (*base_json_text(node, "error"))
			code = cmd_error("%s: %s", base_json_text(node, "name"),
					 base_json_text(node, "error"));
		if (json_is_true(json_object_get(node, "cut")))
			cmd_error("%s has more, older lines: see --limit, --until",
				  base_json_text(node, "name"));
		json_object_foreach(json_object_get(node, "levels"), program, set)
			cmd_error("%s: the log level of %s is set to %s (cmsetlog)",
				  base_json_text(node, "name"), program,
				  base_json_text(set, "level"));
	}
	return code;
}

/* ---- asking ---- */

static int read_log(const struct options *options)
{
	const struct timespec pause = { .tv_sec = 1 };
	json_t *nodes = NULL;
	int code = cmd_events_ask(json_incref(options->args), &nodes), told;

	if (code)
		return code;
	code = print_nodes(nodes, options);
	told = tell_nodes(nodes);
	while (!code && options->wait) {
		cmd_events_go_on(options->args, nodes);
		json_decref(nodes);
		nodes = NULL;
		while (nanosleep(&pause, NULL) && errno != EINTR)
			;
		code = cmd_events_ask(json_incref(options->args), &nodes);
		if (!code)
			code = print_nodes(nodes, options);
	}
	json_decref(nodes);
	return code ? code : told;
}

/* ---- options ---- */

static int set_time(struct options *options, const char *name, const char *text)
{
	double seconds;
	int code = cmd_time_parse(text, &seconds);

	if (!code)
		utf8_object_set_new(options->args, name, json_real(seconds));
	return code;
}

static int set_number(struct options *options, int option, const char *text)
{
	char *end;
	long number = option == 'l' ? base_level_parse(text) : strtol(text, &end, 10);

	if (option == 'l' && number < 0)
		return cmd_usage_error("-l %s: the levels are critical, error, warning, notice, "
				       "info, debug", text);
	if (option != 'l' && (*end || number < 1 || number > LIMIT_MAX))
		return cmd_usage_error("--limit %s: 1 to %d is allowed", text, LIMIT_MAX);
	utf8_object_set_new(options->args, option == 'l' ? "level" : "limit", json_integer(number));
	return CMD_OK;
}

static int take_option(struct options *options, json_t *nodes, int option)
{
	switch (option) {
	case 'a':
		json_object_del(options->args, "nodes");
		return CMD_OK;
	case 'n':
		return json_array_append_new(nodes, utf8_string(optarg));
	case 'e':
		options->events = true;
		return CMD_OK;
	case 'w':
		options->wait = true;
		return CMD_OK;
	case 'p':
		options->package = optarg;
		return CMD_OK;
	case 'o':
		options->output = true;
		return json_object_set_new(options->args, "package", utf8_string(optarg));
	case 's':
		return set_time(options, "since", optarg);
	case 'u':
		return set_time(options, "until", optarg);
	case 'f':
		options->json = !strcmp(optarg, "json");
		return options->json || !strcmp(optarg, "text") ? CMD_OK :
		       cmd_usage_error("-f %s: the formats are text and json", optarg);
	default:
		return set_number(options, option, optarg);
	}
}

static int show_output(const struct options *options)
{
	json_t *args = options->args;

	if (options->package || json_object_get(args, "level") || json_object_get(args, "until"))
		return cmd_usage_error("-p, -l and --until do not go with -o");
	if (!json_object_get(args, "limit"))
		json_object_set_new(args, "limit", json_integer(OUTPUT_LINES));
	json_object_set_new(args, "events", json_boolean(options->events));
	return cmd_output_show(args, options->wait, options->json);
}

static int show_daemons(struct options *options)
{
	options->events |= geteuid() != 0;
	json_object_set_new(options->args, "lines", json_boolean(!options->events));
	if (!json_object_get(options->args, "since") && set_time(options, "since", SINCE))
		return CMD_USAGE;
	return read_log(options);
}

int cmreadlog_main(int argc, char **argv)
{
	static const struct option longs[] = {
		{ "since", required_argument, NULL, 's' },
		{ "until", required_argument, NULL, 'u' },
		{ "limit", required_argument, NULL, 'm' },
		{ }
	};
	struct options options = { .args = json_object() };
	json_t *nodes = json_array();
	int option, code = CMD_OK;

	json_object_set(options.args, "nodes", nodes);
	while (!code && (option = cmd_option(argc, argv, "an:ewo:p:l:f:", longs, &help)) != -1)
		code = take_option(&options, nodes, option);
	if (!code && optind < argc)
		code = cmd_usage_error("%s: -p names a package, -n a node", argv[optind]);
	if (!code)
		code = options.output ? show_output(&options) : show_daemons(&options);
	json_decref(nodes);
	json_decref(options.args);
	return code;
}
