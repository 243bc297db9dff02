// SPDX-License-Identifier: GPL-2.0-or-later
/* cmattr: print and set attributes. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_plain.h"
#include "cmd_replicas.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <base/base_json.h>
#include <conf/conf_replica.h>
#include <ipc/attribute.h>
#include <ipc/replica_report.h>

static const struct cmd_help help = {
	.usage = "[-p PACKAGE] [-n NODE]\n"
		 "-p PACKAGE [-n NODE] NAME\n"
		 "-p PACKAGE [-n NODE] [--transient] [--if OLD] NAME=VALUE\n"
		 "-p PACKAGE [-n NODE] [--transient] [--if OLD] -d NAME | --stdin NAME\n"
		 "--go-on",
	.text =
	"Lists, prints, sets or deletes the attributes in which the agents of replicas keep\n"
	"their scores and states. A wrong change can get a stale replica promoted.\n\n"
	"A cluster has up to 512 attributes, of which 96 are reserved for scores and for Tocsin.\n"
	"Package, name and value may have 170 bytes together. A transient attribute of a node is\n"
	"deleted when the package starts there.\n\n"
	"  -p PACKAGE   the package that they belong to, or a scope such as drbd:r0\n"
	"  -n NODE      the node that they are about; without it, the whole cluster\n"
	"  -d           delete the attribute\n"
	"  --stdin      read the value from the standard input\n"
	"  --transient  the attribute that does not outlive the cluster; it hides a durable one\n"
	"  --if OLD     fail unless the value is OLD, or the new one; '' means not set\n"
	"  --go-on      after a start of the cluster, use the members' attributes although a\n"
	"               node that is away may have newer ones; the newest data may be lost\n",
	.examples =
	"  cmattr -p db\n"
	"  cmattr -p db -n node2 master-db_postgresql=1\n",
};

enum { STDIN = 300, TRANSIENT, IF, GO_ON };

static const char *socket_path(void)
{
	return cmd_path(CMD_RUN, "cmcld.sock");
}

static void list(const json_t *table, const char *node)
{
	static const char format[] = "%-14s %-12s %-10s %-26s %s\n";
	const json_t *entry;
	size_t at;

	cmd_plain_json(json_object_get(table, "attributes"));
	printf(format, "PACKAGE", "NODE", "LIFETIME", "NAME", "VALUE");
	json_array_foreach(json_object_get(table, "attributes"), at, entry) {
		const char *own = base_json_text(entry, "node");

		if (replica_report_is_part(base_json_text(entry, "name")))
			continue;
		if (!node || !strcmp(node, own))
			printf(format, base_json_text(entry, "scope"), *own ? own : "-",
			       base_json_flag(entry, "transient") ? "transient" : "durable",
			       base_json_text(entry, "name"), base_json_text(entry, "value"));
	}
}

static int print(struct attribute wanted)
{
	char why[ATTRIBUTE_WHY_MAX];
	json_t *table = attribute_read(socket_path(), wanted.scope, NULL, 0, why);
	const char *value = NULL;
	bool durable_too = !wanted.transient;

	if (!table)
		return cmd_error("%s", why);
	wanted.transient = true;
	if (wanted.name)
		value = attribute_value(table, &wanted);
	else
		list(table, wanted.node);
	wanted.transient = false;
	if (wanted.name && !value && durable_too)
		value = attribute_value(table, &wanted);
	if (value)
		puts(value);
	json_decref(table);
	return value || !wanted.name ? CMD_OK : cmd_error("%s is not set", wanted.name);
}

static int set(struct attribute wanted, bool from_stdin)
{
	char why[ATTRIBUTE_WHY_MAX], line[512] = "";

	if (from_stdin) {
		size_t length = fread(line, 1, sizeof(line) - 1, stdin);

		while (length && (line[length - 1] == '\n' || line[length - 1] == '\r'))
			line[--length] = '\0';
		if (!*line)
			return cmd_error("the standard input has no value");
		wanted.value = line;
	}
	if (wanted.value && *wanted.value &&
	    !strncmp(wanted.name, CONF_ATTR_SCORE, strlen(CONF_ATTR_SCORE))) {
		if (!wanted.node)
			return cmd_usage_error("a score belongs to a node: name it with -n");
		if (conf_score_read(wanted.value) == CONF_NO_SCORE)
			return cmd_usage_error("a score is a whole number, INFINITY or -INFINITY");
		/* An agent knows what its scores do, and must not wait for a status. */
		if (conf_score_read(wanted.value) >= 0 && !getenv("OCF_RESOURCE_INSTANCE"))
			cmd_replica_score_note(wanted.scope, wanted.node);
	}
	return attribute_write(socket_path(), &wanted, why) ? cmd_error("%s", why) : CMD_OK;
}

int cmattr_main(int argc, char **argv)
{
	static const struct option longs[] = {
		{ "stdin", no_argument, NULL, STDIN },
		{ "transient", no_argument, NULL, TRANSIENT },
		{ "if", required_argument, NULL, IF }, { "go-on", no_argument, NULL, GO_ON }, { },
	};
	struct attribute wanted = { 0 };
	int option, verb = 0, verbs = 0;
	char *equal;

	while ((option = cmd_option(argc, argv, "p:n:d", longs, &help)) != -1) {
		if (option == 'p') {
			wanted.scope = optarg;
		} else if (option == 'n') {
			wanted.node = optarg;
		} else if (option == IF) {
			wanted.expected = optarg;
		} else if (option == TRANSIENT) {
			wanted.transient = true;
		} else {
			verb = option;
			verbs++;
		}
	}
	if (verb == GO_ON)
		return argc > 2 ? cmd_usage_error("--go-on takes no other argument") :
		       cluster_call("openattributes", NULL, NULL);
	wanted.name = argv[optind];
	equal = wanted.name ? strchr(argv[optind], '=') : NULL;
	if (argc - optind > 1 || verbs + !!equal > 1 || (verb && !wanted.name))
		return cmd_usage_error("give one of NAME, NAME=VALUE, -d NAME and --stdin NAME");
	if (wanted.name && !wanted.scope)
		return cmd_usage_error("name the package with -p");
	if (!verb && !equal)
		return wanted.expected ? cmd_usage_error("--if goes with a change") : print(wanted);
	if (equal) {
		*equal = '\0';
		wanted.value = equal + 1;
	}
	return set(wanted, verb == STDIN);
}
