// SPDX-License-Identifier: GPL-2.0-or-later
/* The installed configuration in the form of cmcld's status, with nothing known. */
#include "cmsnmpd.h"

#include <conf/conf_address.h>
#include <installed/installed_conf.h>

#include <stdlib.h>

static json_t *interfaces(const struct conf_node *node)
{
	json_t *list = json_array();
	char text[CONF_ADDRESS_TEXT_MAX];

	for (int i = 0; i < node->interface_count; i++)
		for (int k = 0; k < node->interface[i].address_count; k++) {
			const struct conf_interface_address *address =
				&node->interface[i].address[k];

			conf_address_print(&address->address, text);
			json_array_append_new(list, json_pack(
				"{s:s, s:s, s:s, s:b}", "name", node->interface[i].name,
				"address", text, "status", "unknown",
				"heartbeat", (int)address->heartbeat));
		}
	return list;
}

static json_t *nodes(const struct conf *conf)
{
	json_t *list = json_array();

	for (u16 i = 0; i < conf->cluster.node_count; i++) {
		const struct conf_node *node = &conf->cluster.node[i];

		json_array_append_new(list, json_pack(
			"{s:s, s:i, s:s, s:s, s:o}", "name", node->name, "id", (int)node->id,
			"status", "unknown", "state", "unknown", "interfaces", interfaces(node)));
	}
	return list;
}

static json_t *subnets(const struct conf *conf)
{
	json_t *list = json_array();

	for (u16 i = 0; i < conf->cluster.subnet_count; i++) {
		const struct conf_subnet *subnet = &conf->cluster.subnet[i];
		char text[CONF_ADDRESS_TEXT_MAX], name[CONF_ADDRESS_TEXT_MAX + 8];

		conf_address_print(&subnet->network, text);
		base_str_print(name, sizeof(name), "%s/%u", text, subnet->network.prefix_len);
		json_array_append_new(list, json_pack("{s:s, s:b}", "name", name, "heartbeat",
						      subnet->path != CONF_NO_PATH));
	}
	return list;
}

static json_t *services(const struct conf_package *package)
{
	json_t *list = json_array();

	for (int i = 0; i < package->service_count; i++) {
		u32 limit = package->service[i].restart;

		json_array_append_new(list, json_pack(
			"{s:s, s:s, s:i, s:o}", "name", package->service[i].name,
			"status", "unknown", "restarts", 0, "max_restarts",
			limit == CONF_RESTART_UNLIMITED ? json_string("unlimited") :
							  json_integer(limit)));
	}
	return list;
}

static json_t *addresses(const struct conf_package *package)
{
	json_t *list = json_array();

	for (int i = 0; i < package->address_count; i++) {
		char subnet[CONF_ADDRESS_TEXT_MAX], text[CONF_ADDRESS_TEXT_MAX];

		conf_address_print(&package->address[i].subnet, subnet);
		conf_address_print(&package->address[i].address, text);
		json_array_append_new(list, json_pack("{s:s, s:s, s:s}", "subnet", subnet,
						      "address", text, "status", "unknown"));
	}
	return list;
}

static json_t *packages(const struct conf *conf)
{
	json_t *list = json_array();

	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_package *package = &conf->package[i];

		json_array_append_new(list, json_pack(
			"{s:s, s:s, s:s, s:s, s:b, s:s, s:o, s:o}", "name", package->name,
			"description", conf_text(conf, package->description),
			"status", "unknown", "state", "unknown",
			"auto_run", (int)package->auto_run,
			"why", "cmcld does not run on the node that answers",
			"services", services(package), "addresses", addresses(package)));
	}
	return list;
}

json_t *snmpd_conf_read(const char *etc)
{
	char path[BASE_PATH_MAX];
	struct conf *conf;
	json_t *out = NULL;

	base_str_print(path, sizeof(path), "%s/cmclconfig", etc);
	if (!installed_conf_load(path, &conf, NULL))
		out = json_pack("{s:{s:s, s:I}, s:o, s:o, s:o}", "cluster",
				"name", conf->cluster.name,
				"generation", (json_int_t)conf->cluster.generation,
				"nodes", nodes(conf), "packages", packages(conf),
				"subnets", subnets(conf));
	free(conf);
	return out;
}
