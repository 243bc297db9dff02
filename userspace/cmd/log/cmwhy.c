// SPDX-License-Identifier: GPL-2.0-or-later
/* cmwhy: the story of the last failover. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf.h"
#include "cmd_events.h"

#include <errno.h>
#include <string.h>
#include <base/base_json.h>
#include <ipc/ipc.h>
#include <status/story.h>
#include <unistd.h>

#define SINCE		"7d"
#define LIMIT		4000
/* A dump is written within minutes of the crash. */
#define DUMP_BEFORE_S	60
#define DUMP_AFTER_S	3600
#define CRASH_NS_MAX	(130 * CORE_NS_PER_S)

static const struct cmd_help help = {
	.usage = "[-v] [-f text|json] [--since TIME] [--until TIME] [PACKAGE]",
	.text =
	"Explains why a package moved, failed or is down: PACKAGE, or the most recent one. It\n"
	"prints the cause and what to do, then a time line from the journals of all\n"
	"nodes. For root it also reads the crash dump of a node that was lost and is back.\n"
	"cmreadlog shows the complete log. TIME is 03:10, '2026-12-24 03:10:30', or how long\n"
	"ago: 10min, 2h, 3d.\n\n"
	"  --since TIME   look no further back (default: 7d)\n"
	"  --until TIME   what happened before then\n"
	"  -f FORMAT      text (default), json\n"
	"  -v             the whole time line\n",
	.examples =
	"  cmwhy                    explain the latest failover or failure\n"
	"  cmwhy --until 06:00 web  what happened to web last night?\n",
};

struct options {
	double since;
	double until;
	bool json;
	bool all;
};

/* The lost node's dump, if it is back and has one; without a word if not. */
static bool add_dump(json_t *nodes, const json_t *story)
{
	const char *lost = json_string_value(json_object_get(story, "lost"));
	double begin = (double)json_integer_value(json_object_get(story, "begin_us")) / 1e6;
	json_t *node = lost ? base_json_named(nodes, lost) : NULL, *crash = NULL;
	struct ipc_call call = { .op = "node-call", .timeout_ns = CRASH_NS_MAX };

	if (!node || json_object_get(node, "error") || geteuid())
		return false;
	cmd_progress("looking for a crash dump on %s", lost);
	call.args = json_pack("{s:s,s:s,s:{s:f,s:f}}", "node", lost, "op", "crash", "args",
			      "since", begin - DUMP_BEFORE_S, "until", begin + DUMP_AFTER_S);
	if (!ipc_call_path(cmd_path(CMD_RUN, "cmclconfd.sock"), &call, &crash))
		json_object_set(node, "crash", crash);
	json_decref(call.args);
	json_decref(crash);
	cmd_progress_end();
	return json_object_get(node, "crash") != NULL;
}

static int show(const json_t *story, const char *package, const struct options *options)
{
	const char *kind = json_string_value(json_object_get(story, "kind"));

	if (options->json) {
		json_dumpf(story, stdout, JSON_INDENT(2));
		putchar('\n');
	} else {
		story_page_write(stdout, story, options->all);
	}
	if (kind && strcmp(kind, "none"))
		return CMD_OK;
	return package ? cmd_error("cmviewcl names the packages; --since looks further back") :
	       CMD_FAILED;
}

static int tell(const struct options *options, const char *package)
{
	json_t *args = json_pack("{s:f,s:i}", "since", options->since, "limit", LIMIT);
	json_t *nodes = NULL, *story;
	int code;

	if (options->until > 0)
		json_object_set_new(args, "until", json_real(options->until));
	cmd_progress("asking the nodes for their journals");
	code = cmd_events_ask(args, &nodes);
	if (code)
		return code;
	story = story_tell(nodes, package);
	if (add_dump(nodes, story)) {
		json_decref(story);
		story = story_tell(nodes, package);
	}
	code = story ? show(story, package, options) : cmd_error("out of memory");
	json_decref(story);
	json_decref(nodes);
	return code;
}

int cmwhy_main(int argc, char **argv)
{
	static const struct option longs[] = {
		{ "since", required_argument, NULL, 's' },
		{ "until", required_argument, NULL, 'u' },
		{ }
	};
	struct options options = { .until = 0 };
	int option, code = cmd_time_parse(SINCE, &options.since);

	while (!code && (option = cmd_option(argc, argv, "vf:", longs, &help)) != -1) {
		if (option == 's')
			code = cmd_time_parse(optarg, &options.since);
		else if (option == 'u')
			code = cmd_time_parse(optarg, &options.until);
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
	return tell(&options, argv[optind]);
}
