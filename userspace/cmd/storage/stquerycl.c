// SPDX-License-Identifier: GPL-2.0-or-later
/* stquerycl: a file of the tape drives that the nodes see. */
#include "cmd.h"
#include "cmd_conf.h"
#include "cmd_outdated.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <base/base.h>
#include <base/base_json.h>

#define COLUMN	32

static const struct cmd_help help = {
	.usage = "[-C FILE]",
	.text =
	"Asks all nodes of the cluster which tape drives and libraries they see, and writes a\n"
	"file for stapplyconf. What is configured keeps its name.\n\n"
	"  -C FILE   write to this file instead of standard output\n",
	.examples =
	"  stquerycl -C tapes.ascii\n",
};

/**
 * struct found - a device, once for all nodes
 * @seen: "node1 (nst0), node2 (nst1)"
 */
struct found {
	struct conf_tape tape;
	char product[64];
	char seen[400];
};

struct query {
	struct conf *conf;
	unsigned int count;
	struct found found[CONF_TAPES_MAX];
};

static bool name_taken(const struct query *query, const char *name)
{
	for (unsigned int i = 0; i < query->count; i++)
		if (!strcmp(query->found[i].tape.name, name) ||
		    !strcmp(query->found[i].tape.serial, name))
			return true;
	return false;
}

static struct found *find(struct query *query, const char *serial, bool library)
{
	struct found *found;
	unsigned int number = 1;

	for (unsigned int i = 0; i < query->count; i++)
		if (!strcmp(query->found[i].tape.serial, serial))
			return &query->found[i];
	if (query->count == CONF_TAPES_MAX || strlen(serial) > CONF_SERIAL_MAX)
		return NULL;
	found = &query->found[query->count];
	found->tape.library = library;
	base_str_copy(found->tape.serial, sizeof(found->tape.serial), serial);
	do {
		base_str_print(found->tape.name, sizeof(found->tape.name), "%s%u",
			       library ? "library" : "drive", number++);
	} while (name_taken(query, found->tape.name));
	query->count++;
	return found;
}

static int take_node(struct query *query, const char *node, const json_t *tapes)
{
	const json_t *item;
	int code = CMD_OK;
	size_t i;

	json_array_foreach(tapes, i, item) {
		bool library = !strcmp(base_json_text(item, "type"), "library");
		const char *serial = base_json_text(item, "serial"),
			   *file = base_json_text(item, "file");
		struct found *found = find(query, serial, library);
		size_t used;

		if (!found) {
			code = cmd_error("%s: %s with serial number %s is left out: there is room "
					 "for %d devices, with serial numbers of up to %d "
					 "characters",
					 node, base_json_text(item, "product"), serial,
					 CONF_TAPES_MAX, CONF_SERIAL_MAX);
			continue;
		}
		base_str_print(found->product, sizeof(found->product), "%s",
			       base_json_text(item, "product"));
		used = strlen(found->seen);
		base_str_print(found->seen + used, sizeof(found->seen) - used, "%s%s (%s)",
			       used ? ", " : "", node, *file ? file : "no driver");
	}
	return code;
}

/* A node that does not answer may see more: what the others see is written all the same. */
static int ask_nodes(struct query *query)
{
	json_t *nodes = json_array(), *answers = NULL, *answer;
	int code;
	size_t i;

	for (u16 n = 0; n < query->conf->cluster.node_count; n++)
		json_array_append_new(nodes, cmd_conf_node(&query->conf->cluster.node[n]));
	code = cmd_conf_call("survey", utf8_pack("{s:o,s:[s]}", "nodes", nodes, "facts", "tapes"),
			     &answers);
	if (code)
		return code;
	json_array_foreach(json_object_get(answers, "nodes"), i, answer) {
		const json_t *facts = json_object_get(answer, "facts");
		const char *node = base_json_text(answer, "name");

		if (!facts)
			code = cmd_error("node %s: %s", node, base_json_text(answer, "error"));
		else if (json_array_size(json_object_get(facts, "late")))
			code = cmd_error("node %s: its kernel does not report its tape drives: one "
					 "may hang; see dmesg there", node);
		else if (take_node(query, node, json_object_get(facts, "tapes")))
			code = CMD_FAILED;
	}
	json_decref(answers);
	return code;
}

static void write_file(const struct query *query, FILE *out)
{
	fprintf(out, "# Tape drives and libraries that the nodes of cluster %s share.\n"
		"# Choose names, remove what is not to be shared, then: stapplyconf -C FILE\n",
		query->conf->cluster.name);
	if (!query->count)
		fprintf(out, "# No node sees any.\n");
	for (unsigned int i = 0; i < query->count; i++) {
		const struct found *found = &query->found[i];

		if (found->seen[0])
			fprintf(out, "\n# %s, seen by %s\n", found->product, found->seen);
		else
			fprintf(out, "\n# configured, but seen by no node that answered\n");
		fprintf(out, "%-*s%s\n", COLUMN, found->tape.library ? "TAPE_LIBRARY" :
			"TAPE_DRIVE", found->tape.name);
		fprintf(out, "  %-*s\"", COLUMN - 2, "SERIAL_NUMBER");
		for (const char *c = found->tape.serial; *c; c++)
			fprintf(out, "%s%c", strchr("\"\\", *c) ? "\\" : "", *c);
		fprintf(out, "\"\n");
	}
}

static int query_nodes(struct query *query, const char *path)
{
	FILE *out = stdout;
	int code;

	for (u16 i = 0; i < query->conf->tape_count; i++)
		query->found[query->count++].tape = query->conf->tape[i];
	code = ask_nodes(query);
	if (path)
		out = fopen(path, "w");
	if (!out)
		return cmd_error("%s: %s", path, strerror(errno));
	write_file(query, out);
	if (path && fclose(out))
		return cmd_error("%s: %s", path, strerror(errno));
	return code;
}

int stquerycl_main(int argc, char **argv)
{
	static struct query query;
	const char *path = NULL;
	int code;

	while (cmd_option(argc, argv, "C:", NULL, &help) != -1)
		path = optarg;
	if (optind < argc)
		return cmd_usage_error("'%s' is not expected; the file needs -C", argv[optind]);
	cmd_outdated_warn();
	code = cmd_conf_installed(&query.conf);
	if (code)
		return code;
	if (!query.conf)
		return cmd_error("no cluster is configured on this node; see tocsin help deploy");
	code = query_nodes(&query, path);
	free(query.conf);
	return code;
}
