// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf_routes.h"
#include "cmd.h"
#include "cmd_plain.h"

#include <base/base_json.h>
#include <conf/conf_address.h>
#include <conf/conf_path.h>

/* Eight nodes a request keep it below the size limit in the largest cluster. */
#define BATCH	8

/* One node's probes. The same walk makes the request (@targets) and reads the @answers. */
struct walk {
	const struct cmd_conf *run;
	const struct conf_node *node;
	json_t *targets;
	const json_t *answers;
	size_t next;
	bool failed;
};

static u8 installed_path(const struct conf *old, const char *name,
			 const struct conf_address *address)
{
	const struct conf_node *node = old ? conf_node_by_name(old, name) : NULL;

	for (u8 path = 0; node && path < CORE_PATHS_MAX; path++) {
		const struct conf_address *had = conf_node_path_address(old, node, path);

		if (had && conf_address_same(had, address))
			return path;
	}
	return CONF_NO_PATH;
}

static void judge(struct walk *walk, const char *from, const char *to, const char *peer,
		  bool is_new)
{
	const json_t *answer = json_array_get(walk->answers, walk->next++);
	bool lost = json_object_get(answer, "error");

	if (lost)
		fprintf(stderr, "node %s: %s: HEARTBEAT_IP %s does not reach %s in another subnet: "
			"%s; if that node is up, check the routes of both\n",
			walk->node->name,
			is_new ? "error" : "warning", from, peer, base_json_text(answer, "error"));
	if (json_object_get(answer, "detour"))
		fprintf(stderr, "node %s: warning: heartbeats from %s to %s leave through %s, and "
			"fail with that interface; add a route to %s through the interface of %s\n",
			walk->node->name, from, to, base_json_text(answer, "detour"), to, from);
	walk->failed |= lost && is_new;
}

static void walk_pair(struct walk *walk, const struct conf_node *peer, u8 path)
{
	const struct cmd_conf *run = walk->run;
	const struct conf_address *own = conf_node_path_address(run->conf, walk->node, path);
	const struct conf_address *other = conf_node_path_address(run->conf, peer, path);
	const struct conf_address subnet = conf_address_network(own);
	char from[CONF_ADDRESS_TEXT_MAX], to[CONF_ADDRESS_TEXT_MAX];
	u8 had = installed_path(run->old, walk->node->name, own);
	bool is_new = had == CONF_NO_PATH || had != installed_path(run->old, peer->name, other);

	if (conf_address_within(other, &subnet) ||
	    (!is_new && (run->applying || run->package_files || run->tape_file)))
		return;
	conf_address_print(own, from);
	conf_address_print(other, to);
	if (walk->targets)
		json_array_append_new(walk->targets,
				      utf8_pack("[s,s,s,s]", "", to, peer->name, from));
	else
		judge(walk, from, to, peer->name, is_new);
}

static void walk_node(struct walk *walk)
{
	const struct conf *conf = walk->run->conf;

	for (u8 path = 0; path < conf_path_count(conf); path++)
		for (u16 n = 0; n < conf->cluster.node_count; n++)
			walk_pair(walk, &conf->cluster.node[n], path);
}

static int answer_read(const struct cmd_conf *run, const json_t *answer)
{
	const json_t *facts = json_object_get(answer, "facts");
	const char *name = base_json_text(answer, "name");
	struct walk walk = {
		.run = run, .node = conf_node_by_name(run->conf, name),
		.answers = json_object_get(facts, "answers"),
	};

	if (!facts || !walk.node) {
		fprintf(stderr, "node %s: error: its routes cannot be tried: %s\n", name,
			base_json_text(answer, "error"));
		return CMD_FAILED;
	}
	walk_node(&walk);
	return walk.failed ? CMD_FAILED : CMD_OK;
}

static int batch_check(const struct cmd_conf *run, u16 first)
{
	json_auto_t *nodes = json_array();
	json_auto_t *result = NULL;
	const json_t *answer;
	size_t i;
	int code;

	for (i = first; i < first + (size_t)BATCH && i < run->conf->cluster.node_count; i++) {
		json_auto_t *targets = json_array();
		struct walk walk = {
			.run = run, .node = &run->conf->cluster.node[i], .targets = targets,
		};
		json_auto_t *node = cmd_conf_node(walk.node);

		walk_node(&walk);
		json_object_set_new(node, "probe", utf8_pack("{s:O}", "targets", targets));
		if (json_array_size(targets))
			json_array_append(nodes, node);
	}
	if (!json_array_size(nodes))
		return CMD_OK;
	cmd_progress("trying the routes of the heartbeats");
	code = cmd_conf_call("survey", utf8_pack("{s:O}", "nodes", nodes), &result);
	cmd_plain_json(result);
	json_array_foreach(json_object_get(result, "nodes"), i, answer)
		if (answer_read(run, answer))
			code = CMD_FAILED;
	return code;
}

int cmd_conf_routes_check(const struct cmd_conf *run)
{
	int code = CMD_OK;

	if (!conf_has_routed_path(run->conf))
		return CMD_OK;
	for (u16 first = 0; !code && first < run->conf->cluster.node_count; first += BATCH)
		code = batch_check(run, first);
	return code;
}
