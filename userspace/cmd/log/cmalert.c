// SPDX-License-Identifier: GPL-2.0-or-later
/* cmalert: who gets alerts, and a test of the way to them. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_plain.h"
#include "cmd_conf.h"

#include <stdlib.h>
#include <alert/alert.h>
#include <ipc/ipc.h>

#define ANSWER_NS	(10 * BASE_NS_PER_S)

static const struct cmd_help help = {
	.usage = "\n--test [-a | -n NODE] [-p PACKAGE]",
	.text =
	"Shows who gets the cluster's alerts, which node sends them, and which ones wait for\n"
	"another attempt. ALERT_COMMAND and ALERT_MAIL_ID in the cluster file, and email_id in a\n"
	"package file, turn alerts on.\n\n"
	"  --test      send a test alert by mail and by the command, and say how that went\n"
	"  -n NODE     send it from that node (default: here)\n"
	"  -a          send one from each node; any of them may become the sender\n"
	"  -p PACKAGE  mail it to the addresses of this package, too\n",
	.examples =
	"  cmalert             is anybody told, and does anything wait?\n"
	"  cmalert --test -a   can every node deliver?\n",
};

static void print_addresses(const json_t *list)
{
	const json_t *address;
	size_t at;

	json_array_foreach(list, at, address)
		printf(" %s", json_string_value(address));
	putchar('\n');
}

/* ---- what is set, and what waits ---- */

/* Return: the node's answer to "alert-get", or NULL. Only a member can be asked quickly. */
static json_t *state_of(const char *node)
{
	return cluster_answer(node, "cmclconfd", "alert-get", NULL, ANSWER_NS);
}

static void print_outbox(const json_t *book)
{
	static const char *const channels[] = { ALERT_MAIL, ALERT_COMMAND };
	const json_t *entry;
	size_t at;

	cmd_plain_json(json_object_get(book, "outbox"));
	json_array_foreach(json_object_get(book, "outbox"), at, entry) {
		printf("Waiting:  %s\n",
		       base_json_text(json_object_get(entry, "message"), "subject"));
		for (size_t i = 0; i < sizeof(channels) / sizeof(channels[0]); i++)
			if (json_object_get(entry, channels[i]))
				printf("          by %s: %s\n", channels[i],
				       base_json_text_or(json_object_get(entry, channels[i]),
							 "error", "it is under way"));
	}
}

static int show_sender(void)
{
	json_auto_t *status = NULL;
	const json_t *node;
	size_t at;

	if (cluster_status(&status))
		return CMD_FAILED;
	json_array_foreach(json_object_get(status, "nodes"), at, node) {
		const char *name = base_json_text(node, "name");
		json_auto_t *state = base_json_is(node, "status", "up") ? state_of(name) : NULL;

		if (!base_json_flag(state, "sender"))
			continue;
		printf("Sender:   %s\n", name);
		print_outbox(json_object_get(state, "book"));
		return CMD_OK;
	}
	printf("Sender:   %s\n", base_json_is(json_object_get(status, "cluster"), "status", "up") ?
	       "none at the moment" : "not known, because this node is no member");
	return CMD_OK;
}

static int show(const json_t *settings)
{
	const char *package;
	json_t *list;

	if (*base_json_text(settings, "command"))
		printf("Command:  %s\n", base_json_text(settings, "command"));
	if (json_array_size(json_object_get(settings, "mail"))) {
		printf("Mail:    ");
		print_addresses(json_object_get(settings, "mail"));
	}
	json_object_foreach(json_object_get(settings, "packages"), package, list) {
		printf("Mail:     about %s:", package);
		print_addresses(list);
	}
	return show_sender();
}

/* ---- the test ---- */

static int deliver(const char *node, const char *channel, json_t *message, json_t *to)
{
	json_auto_t *answer = NULL;
	int code = cluster_node_call(node, "alert-deliver", utf8_pack(
		"{s:s, s:O, s:O}", "channel", channel, "message", message, "to", to), &answer);

	if (code)
		return code;
	if (strcmp(channel, ALERT_MAIL)) {
		printf("%s: ALERT_COMMAND has succeeded\n", node);
	} else if (json_object_get(answer, "through")) {
		printf("%s: %s is not running; sendmail on %s has accepted the mail to", node,
		       base_json_text(answer, "stopped"), base_json_text(answer, "through"));
		print_addresses(to);
	} else {
		printf("%s: sendmail has accepted the mail to", node);
		print_addresses(to);
	}
	fflush(stdout);
	return CMD_OK;
}

static int test(const json_t *settings, const char *node, json_t *to)
{
	json_auto_t *message = alert_message(settings, NULL, NULL, node, time(NULL));
	int code = json_array_size(to) ? deliver(node, ALERT_MAIL, message, to) : CMD_OK;

	if (*base_json_text(settings, "command") && deliver(node, ALERT_COMMAND, message, to))
		return CMD_FAILED;
	return code;
}

/* @node: NULL: all */
static int test_nodes(const struct conf *conf, const json_t *settings, const char *node,
		      const char *package)
{
	json_auto_t *news = utf8_pack("{s:[{s:s*}]}", "takeovers", "package", package);
	json_auto_t *to = alert_recipients(settings, news);
	int code = CMD_OK;

	if (package && !conf_package_by_name(conf, package))
		return cmd_error("%s is not a configured package name", package);
	if (node && !conf_node_by_name(conf, node))
		return cmd_error("%s is not a configured node name", node);
	if (!json_array_size(to) && !*base_json_text(settings, "command"))
		return cmd_error("only packages have addresses; name one with -p, such as %s",
				 json_object_iter_key(json_object_iter(
					json_object_get(settings, "packages"))));
	for (u16 i = 0; i < conf->cluster.node_count; i++) {
		const char *name = conf->cluster.node[i].name;

		if ((!node || !strcmp(node, name)) && test(settings, name, to))
			code = CMD_FAILED;
	}
	return code;
}

static int run(bool testing, const char *node, const char *package)
{
	static const char off[] = "the cluster file has neither ALERT_COMMAND nor ALERT_MAIL_ID, "
				  "and no package has an email_id; see tocsin help ALERT_COMMAND";
	json_auto_t *settings = NULL;
	struct conf *conf;
	int code = cmd_conf_installed(&conf);

	if (code)
		return code;
	if (!conf)
		return cmd_error("no cluster is configured on this node; see tocsin help deploy");
	settings = alert_settings(conf);
	if (alert_is_wanted(settings))
		code = testing ? test_nodes(conf, settings, node, package) : show(settings);
	else if (testing)
		code = cmd_error("alerts are off: %s", off);
	else
		printf("Alerts are off: %s\n", off);
	free(conf);
	return code;
}

int cmalert_main(int argc, char **argv)
{
	static const struct option longs[] = { { "test", no_argument, NULL, 't' }, { } };
	const char *node = NULL, *package = NULL;
	bool testing = false, all = false;
	int option;

	while ((option = cmd_option(argc, argv, "an:p:", longs, &help)) != -1) {
		if (option == 't')
			testing = true;
		else if (option == 'a')
			all = true;
		else if (option == 'n')
			node = optarg;
		else
			package = optarg;
	}
	if (optind < argc)
		return cmd_usage_error("%s: no operand is expected", argv[optind]);
	if (!testing && (all || node || package))
		return cmd_usage_error("-a, -n and -p need --test");
	if (all && node)
		return cmd_usage_error("give -a or -n, not both");
	return run(testing, all ? NULL : node ?: cluster_self(), package);
}
