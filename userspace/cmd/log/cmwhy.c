// SPDX-License-Identifier: GPL-2.0-or-later
/* cmwhy: the story of an incident, or the list of all. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf.h"
#include "cmd_events.h"
#include "cmd_plain.h"

#include <errno.h>
#include <string.h>
#include <base/base_json.h>
#include <status/redact.h>
#include <status/reports.h>
#include <status/story.h>
#include <unistd.h>

#define SINCE		"7d"
#define LIMIT		4000
/* A dump is written within minutes of the crash. */
#define DUMP_BEFORE_S	60
#define DUMP_AFTER_S	3600
#define RECORD_NS	(10 * CORE_NS_PER_S)
#define STATUS_NS	(3 * CORE_NS_PER_S)
#define REPORTS_NS	BASE_NS_PER_S
/* The journals are read from so long before an older incident, until so long after it. */
#define AROUND_S	3600
/* If newer events have crowded an incident out, the journals are read until so long after it. */
#define AFTER_END_S	5
#define CRASH_NS_MAX	(130 * CORE_NS_PER_S)

static const struct cmd_help help = {
	.usage = "[-v] [-f text|json] [--since TIME] [--until TIME] "
		 "[--list | --incident ID] [PACKAGE]",
	.text =
	"Explains why a package moved, failed or is down: PACKAGE, or the most recent one. It\n"
	"prints the error, the cause and the next step on one screen, from the journals of all\n"
	"nodes. For root it also reads the crash dump of a node that was lost and is back.\n"
	"cmreadlog shows the complete log. TIME is 03:10, '2026-12-24 03:10:30', or how long\n"
	"ago: 10min, 2h, 3d.\n\n"
	"  --list         all incidents, planned or not, and each package's downtime\n"
	"  --incident ID  explain that incident of the list\n"
	"  --since TIME   look no further back (default: 7d)\n"
	"  --until TIME   what happened before then\n"
	"  --redact       leave out what packages and agents have printed, as for other users\n"
	"  -f FORMAT      text (default), json\n"
	"  -v             all details, further steps and the time line\n",
	.examples =
	"  cmwhy                    explain the latest failover or failure\n"
	"  cmwhy --until 06:00 web  what happened to web last night?\n"
	"  cmwhy --list --since 30d how long was each package down in the last 30 days?\n",
};

struct options {
	double since;
	double until;
	const char *incident;
	bool list;
	bool json;
	bool all;
	bool redact;
};

/* The lost node's dump, if it is back and has one; without a word if not. */
static bool add_dump(json_t *nodes, const json_t *story)
{
	const char *lost = json_string_value(json_object_get(story, "lost"));
	double begin = (double)json_integer_value(json_object_get(story, "begin_us")) / 1e6;
	json_t *node = lost ? base_json_named(nodes, lost) : NULL, *crash;

	if (!node || json_object_get(node, "error") || geteuid() || base_json_flag(story, "purged"))
		return false;
	cmd_progress("looking for a crash dump on %s", lost);
	crash = cluster_answer(lost, "cmclconfd", "crash",
			       utf8_pack("{s:f,s:f}", "since", begin - DUMP_BEFORE_S,
					 "until", begin + DUMP_AFTER_S), CRASH_NS_MAX);
	cmd_progress_end();
	return crash && !json_object_set_new(node, "crash", crash);
}

static int show(json_t *story, const char *package, const struct options *options)
{
	if (options->json) {
		json_dumpf(story, stdout, JSON_INDENT(2));
		putchar('\n');
	} else {
		cmd_plain_json(story);
		story_page_write(stdout, story, options->all);
	}
	if (!base_json_is(story, "kind", "none"))
		return CMD_OK;
	if (options->incident)
		return cmd_error("tocsin why --list names the incidents");
	return package ? cmd_error("tocsin status names the packages; --since looks further back") :
	       CMD_FAILED;
}

static json_t *record_args(const struct options *options, const char *package)
{
	return utf8_pack("{s:f,s:f,s:s*,s:s*,s:b}", "since", options->since,
			 "until", options->until, "package", package,
			 "incident", options->incident, "case", !options->list);
}

static int list(const struct options *options, const char *package)
{
	json_auto_t *answer = NULL;
	int code = cmd_conf_call("incidents", record_args(options, package), &answer);

	if (code)
		return code;
	if (options->json) {
		json_dumpf(answer, stdout, JSON_INDENT(2));
		putchar('\n');
	} else {
		cmd_plain_json(answer);
		story_list_write(stdout, answer);
	}
	return CMD_OK;
}

/*
 * A member's, else this node's, or an empty one. Only nodes that have just answered are asked.
 * @only: the one package that matters, or NULL
 */
static json_t *status_get(const json_t *nodes, const char *only)
{
	json_t *args = only ? utf8_pack("{s:[s],s:b}", "packages", only, "failover", true) : NULL;
	json_auto_t *own = cluster_answer(NULL, "cmcld", "status", args, STATUS_NS);
	json_auto_t *reports = NULL;
	json_auto_t *reachable = utf8_pack("{s:s,s:[]}", "self", cluster_self(), "nodes");
	json_t *node;
	size_t at;

	if (reports_is_member(own))
		return json_incref(own);
	json_array_foreach(nodes, at, node)
		if (!json_object_get(node, "error"))
			json_array_append(json_object_get(reachable, "nodes"), node);
	reports = reports_ask(cmd_path(CMD_RUN, "."), reachable, STATUS_NS);
	return json_incref(reports_member(reports, reachable) ?: own) ?: json_object();
}

/* cmmovepkg repeats this check of the node, and refuses if it finds an error. */
static bool fails_checks(const char *package, const char *node)
{
	json_auto_t *only = utf8_pack("{s:s,s:[{s:s}]}", "self", cluster_self(), "nodes", "name",
				      node);
	json_auto_t *reports = reports_ask_briefly(cmd_path(CMD_RUN, "."), only, STATUS_NS);
	const json_t *all = json_object_get(reports_get(reports, node, "cmclconfd"), "packages");

	return base_json_int(json_object_get(all, package), "errors");
}

/* The coordinator tries the move on a copy of its state. */
static bool may_move(const char *package, const char *node)
{
	json_t *move = utf8_pack("{s:s,s:{s:s,s:s}}", "op", "movepkg", "args", "package", package,
				 "node", node);
	json_auto_t *preview = cluster_answer(NULL, "cmcld", "preview", move, STATUS_NS);

	return base_json_is(base_json_find(json_object_get(preview, "effects"), "package", package),
			    "to", node) && !fails_checks(package, node);
}

/* Return: the package of a story in which no other has a part. A node may be reset for any. */
static const char *sole_package(const json_t *found)
{
	const json_t *package = json_object_get(found, "package");

	if (*base_json_text(package, "lost") || base_json_is(package, "kind", "cluster_down") ||
	    !json_array_size(json_object_get(package, "steps")))
		return NULL;
	return base_json_text_or(package, "name", NULL);
}

static json_t *events_args(const struct options *options, const json_t *found)
{
	const json_t *incident = json_object_get(found, "incident");
	double begin = base_json_real(incident, "begin_us") / 1e6;
	double since = begin > 0 && begin - AROUND_S < options->since ? begin - AROUND_S :
		       options->since;
	double until = options->incident && begin > 0 ? begin + AROUND_S : options->until;

	return utf8_pack("{s:f,s:o*,s:i,s:s*}", "since", since, "until",
			 until > 0 ? json_real(until) : NULL, "limit", LIMIT,
			 "about", sole_package(found));
}

/* A node answers with its newest events. Do they begin only after the incident has begun? */
static bool is_crowded_out(const json_t *node, const json_t *incident)
{
	const json_t *oldest = json_array_get(json_object_get(node, "events"), 0);

	return base_json_flag(node, "cut") &&
	       base_json_real(oldest, "time_us") > base_json_real(incident, "begin_us");
}

/* A package that keeps failing fills the answers with its own events within minutes. */
static void crowded_out_events_fetch(const struct options *options, const json_t *found,
				     json_t *nodes)
{
	const json_t *incident = json_object_get(found, "incident");
	double end = base_json_real(incident, "end_us") / 1e6;
	json_auto_t *earlier = NULL;
	json_t *node, *args, *answer;
	size_t at;

	json_array_foreach(nodes, at, node) {
		if (end <= 0 || !is_crowded_out(node, incident))
			continue;
		if (!earlier) {
			args = events_args(options, found);
			json_object_set_new(args, "until", json_real(end + AFTER_END_S));
			if (cmd_events_ask(args, &earlier))
				return;
		}
		answer = base_json_named(earlier, base_json_text(node, "name"));
		if (json_array_size(json_object_get(answer, "events")))
			json_object_set(node, "events", json_object_get(answer, "events"));
	}
}

/*
 * A dead node delays the journals by seconds, in which its takeover may begin or end. If so, update
 * @found and the journals in @nodes. Only the nodes that have answered are asked again.
 * @found is NULL if the other nodes' records have taken too long; this node's then serves.
 */
static void incident_refresh(const struct options *options, const char *package, json_t **found,
			     json_t *nodes)
{
	json_auto_t *latest = NULL, *answers = NULL;
	json_t *args = record_args(options, package), *names, *node, *answer;
	const json_t *incident;
	size_t at;

	json_object_set_new(args, "local", json_true());
	latest = cluster_answer(NULL, "cmclconfd", "incidents", args, RECORD_NS);
	incident = json_object_get(latest, "incident");
	if (!incident && !*found)
		*found = json_incref(latest);
	if (!incident || json_equal(incident, json_object_get(*found, "incident")))
		return;
	names = json_array();
	json_array_foreach(nodes, at, node)
		if (!json_object_get(node, "error"))
			json_array_append(names, json_object_get(node, "name"));
	args = events_args(options, latest);
	json_object_set_new(args, "nodes", names);
	if (cmd_events_ask(args, &answers))
		return;
	json_array_foreach(nodes, at, node) {
		answer = base_json_named(answers, base_json_text(node, "name"));
		if (answer)
			json_array_set(nodes, at, answer);
	}
	json_object_set(latest, "missing", json_object_get(*found, "missing"));
	json_decref(*found);
	*found = json_incref(latest);
}

static void sources_redact(json_t *nodes, json_t **status, json_t **reports)
{
	json_auto_t *whole = *reports;
	json_t *node;
	size_t at;

	json_array_foreach(nodes, at, node)
		json_array_set_new(nodes, at, redact(NULL, node) ?: json_null());
	redact_replace(NULL, status);
	*reports = redact_reports(NULL, whole);
}

static int tell(const struct options *options, const char *package)
{
	json_auto_t *found = cluster_answer(NULL, "cmclconfd", "incidents",
					    record_args(options, package), RECORD_NS);
	json_auto_t *nodes = NULL, *status = NULL, *story = NULL, *history = NULL, *reports = NULL;
	struct story_question question;
	int code;

	cmd_progress("asking the nodes for their journals");
	code = cmd_events_ask(events_args(options, found), &nodes);
	if (code)
		return code;
	incident_refresh(options, package, &found, nodes);
	crowded_out_events_fetch(options, found, nodes);
	status = status_get(nodes, strcmp(package ?: "", sole_package(found) ?: "") ? NULL :
				   package);
	if (reports_is_member(status))
		reports = reports_ask_briefly(cmd_path(CMD_RUN, "."), status, REPORTS_NS);
	if (options->redact)
		sources_redact(nodes, &status, &reports);
	history = cluster_answer(NULL, "cmclconfd", "history-list", json_object(), STATUS_NS);
	question = (struct story_question){ nodes, package, options->incident, found, status,
					    json_object_get(history, "history"), may_move,
					    reports };
	story = story_ask(&question);
	if (add_dump(nodes, story)) {
		json_decref(story);
		story = story_ask(&question);
	}
	return story ? show(story, package, options) : cmd_error("out of memory");
}

int cmwhy_main(int argc, char **argv)
{
	static const struct option longs[] = {
		{ "since", required_argument, NULL, 's' },
		{ "until", required_argument, NULL, 'u' },
		{ "list", no_argument, NULL, 'l' },
		{ "incident", required_argument, NULL, 'i' },
		{ "redact", no_argument, NULL, 'r' },
		{ }
	};
	struct options options = { .until = 0 };
	int option, code = cmd_time_parse(SINCE, &options.since);

	while (!code && (option = cmd_option(argc, argv, "vf:", longs, &help)) != -1) {
		if (option == 's')
			code = cmd_time_parse(optarg, &options.since);
		else if (option == 'u')
			code = cmd_time_parse(optarg, &options.until);
		else if (option == 'l')
			options.list = true;
		else if (option == 'i')
			options.incident = optarg;
		else if (option == 'r')
			options.redact = true;
		else if (option == 'v')
			options.all = cmd_verbose();
		else if (!strcmp(optarg, "json"))
			options.json = true;
		else if (strcmp(optarg, "text"))
			code = cmd_usage_error("-f %s: the formats are text and json", optarg);
	}
	if (code)
		return code;
	if (argc - optind > 1)
		return cmd_usage_error("name one package, or none");
	if (options.list && options.incident)
		return cmd_usage_error("give --list or --incident, not both");
	return (options.list ? list : tell)(&options, argv[optind]);
}
