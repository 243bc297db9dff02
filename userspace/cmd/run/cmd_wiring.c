// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_wiring.h"

#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf_load.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <base/base_json.h>
#include <conf/conf_address.h>
#include <conf/conf_path.h>

int cmd_wiring_option(const char *text, bool *full)
{
	*full = !strcmp(text, "full");
	if (*full || !strcmp(text, "none"))
		return CMD_OK;
	return cmd_usage_error("-w '%.60s': none and full are allowed", text);
}

/* Adds the addresses of @peer that @own must reach, as the request "probe" takes them. */
static void targets_add(json_t *targets, const struct conf *conf, const char *interface,
			const struct conf_interface_address *own, const struct conf_node *peer)
{
	char from[CONF_ADDRESS_TEXT_MAX], to[CONF_ADDRESS_TEXT_MAX];

	conf_address_print(&own->address, from);
	for (u8 i = 0; i < peer->interface_count; i++) {
		for (u8 k = 0; k < peer->interface[i].address_count; k++) {
			const struct conf_interface_address *other = &peer->interface[i].address[k];
			bool routed = conf_path_routes(conf, own, other);

			if (!routed && other->subnet != own->subnet)
				continue;
			conf_address_print(&other->address, to);
			json_array_append_new(targets, utf8_pack("[s,s,s,s*]", interface, to,
								 peer->name, routed ? from : NULL));
		}
	}
}

static json_t *targets_of(const struct conf *conf, const struct conf_node *node,
			  const json_t *peers)
{
	json_t *targets = json_array();

	for (u16 n = 0; n < conf->cluster.node_count; n++) {
		const struct conf_node *peer = &conf->cluster.node[n];

		if (peer == node || !base_json_has(peers, peer->name))
			continue;
		for (u8 i = 0; i < node->interface_count; i++)
			for (u8 k = 0; k < node->interface[i].address_count; k++)
				targets_add(targets, conf, node->interface[i].name,
					    &node->interface[i].address[k], peer);
	}
	return targets;
}

static int check_node(const struct conf *conf, const struct conf_node *node, const json_t *peers)
{
	json_auto_t *targets = targets_of(conf, node, peers);
	json_auto_t *result = NULL;
	const json_t *answer;
	int code = CMD_OK;
	size_t at;

	cmd_progress("probing the networks of %s", node->name);
	if (cluster_node_call(node->name, "probe", utf8_pack("{s:O}", "targets", targets), &result))
		return CMD_FAILED;
	json_array_foreach(json_object_get(result, "answers"), at, answer) {
		const json_t *target = json_array_get(targets, at);

		if (target && json_object_get(answer, "error"))
			code = cmd_error("%s (%s) does not reach %s at %s: %s", node->name,
					 json_string_value(json_array_get(target, 0)),
					 json_string_value(json_array_get(target, 2)),
					 json_string_value(json_array_get(target, 1)),
					 base_json_text(answer, "error"));
	}
	return code;
}

int cmd_wiring_check(const json_t *nodes, const json_t *peers)
{
	struct conf *conf;
	int code = CMD_OK;

	if (geteuid())
		return cmd_error("only root may probe the networks; leave out -w full");
	conf = cmd_conf_load(cmd_path(CMD_ETC, "cmclconfig"));
	if (!conf)
		return CMD_FAILED;
	for (u16 n = 0; n < conf->cluster.node_count; n++)
		if (base_json_has(nodes, conf->cluster.node[n].name) &&
		    check_node(conf, &conf->cluster.node[n], peers))
			code = CMD_FAILED;
	free(conf);
	return code ? cmd_error("nothing was started: repair that, or leave out -w full") : CMD_OK;
}
