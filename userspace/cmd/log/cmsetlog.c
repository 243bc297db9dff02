// SPDX-License-Identifier: GPL-2.0-or-later
/* cmsetlog: how much the daemons log, while they run. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf.h"
#include "cmd_events.h"

#include <string.h>
#include <time.h>

static const struct cmd_help help = {
	.usage = "[-a | -n NODE]\n[-a | -n NODE] [-t TIME] DAEMON LEVEL|default",
	.text =
	"Sets how much a daemon writes to the journal, at once and without a restart, until the\n"
	"node boots. Events are always written. Without a daemon it shows what is set.\n\n"
	"  DAEMON   cmcld, cmclconfd, cmsrvassistd, cmlvmd, cmtaped, cmomd, cmsnmpd\n"
	"  LEVEL    critical, error, warning, notice, info, debug: this and what is more urgent;\n"
	"           default: the daemon's normal level\n"
	"  -t TIME  back to the default after this time: 90s, 10min, 2h\n"
	"  -n NODE  on this node (default: here)\n"
	"  -a       on all nodes\n",
	.examples =
	"  cmsetlog -t 30min cmlvmd debug   for the next half hour\n"
	"  cmsetlog -a cmcld default        back to the default, on all nodes\n",
};

static void show(const json_t *result)
{
	const char *node = json_string_value(json_object_get(result, "node"));
	const json_t *set, *levels = json_object_get(result, "levels");
	const char *program;

	if (!json_object_size(levels))
		printf("%s: default\n", node);
	json_object_foreach((json_t *)levels, program, set) {
		time_t until = (time_t)json_integer_value(json_object_get(set, "until"));
		char text[40] = "";

		if (until)
			strftime(text, sizeof(text), " until %H:%M:%S", localtime(&until));
		printf("%s: %s %s%s\n", node, program,
		       json_string_value(json_object_get(set, "level")), text);
	}
}

/* @node: NULL: this one. */
static int ask(const char *node, json_t *args)
{
	json_t *result = NULL;
	int code = node ? cluster_node_call(node, "log-level", json_incref(args), &result) :
		   cmd_conf_call("log-level", json_incref(args), &result);

	if (!code)
		show(result);
	json_decref(result);
	return code;
}

static int ask_all(json_t *args)
{
	json_t *name, *nodes = cluster_nodes();
	int code = nodes ? CMD_OK : CMD_FAILED;
	size_t i;

	json_array_foreach(nodes, i, name)
		if (cluster_silent_check(json_string_value(name)) ||
		    ask(json_string_value(name), args))
			code = CMD_FAILED;
	json_decref(nodes);
	return code;
}

int cmsetlog_main(int argc, char **argv)
{
	const char *node = NULL;
	bool all = false;
	double past, now = (double)time(NULL), until = 0;
	json_t *args;
	int option, code;

	while ((option = cmd_option(argc, argv, "an:t:", NULL, &help)) != -1) {
		if (option == 'a')
			all = true;
		else if (option == 'n')
			node = optarg;
		else if (cmd_time_read(optarg, now, &past) || past >= now || strchr(optarg, ':'))
			return cmd_usage_error("-t %s: how long? 90s, 10min, 2h", optarg);
		else
			until = now + (now - past);
	}
	if (argc != optind && argc != optind + 2)
		return cmd_usage_error("name a daemon and a level, or nothing");
	args = json_object();
	if (argc > optind) {
		json_object_set_new(args, "program", utf8_string(argv[optind]));
		json_object_set_new(args, "until", json_integer((json_int_t)until));
		if (strcmp(argv[optind + 1], "default"))
			json_object_set_new(args, "level", utf8_string(argv[optind + 1]));
	}
	code = all ? ask_all(args) : ask(node, args);
	json_decref(args);
	return code;
}
