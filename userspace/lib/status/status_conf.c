// SPDX-License-Identifier: GPL-2.0-or-later
#include "status_conf.h"

#include <base/base.h>
#include <conf/conf_address.h>

/* @unknown: "unknown", or NULL without states, so that json_pack()'s "s*" omits the member. */
struct builder {
	const struct conf *conf;
	const char *unknown;
	const char *halted;
};

/* For json_pack()'s "o*": a value that the document has only together with the states. */
static json_t *with_states(const struct builder *builder, json_t *value)
{
	if (builder->unknown)
		return value;
	json_decref(value);
	return NULL;
}

static json_t *address_json(const struct conf_address *address)
{
	char text[CONF_ADDRESS_TEXT_MAX];

	conf_address_print(address, text);
	return utf8_string(text);
}

/* ---- nodes ---- */

static json_t *interfaces_json(const struct builder *builder, const struct conf_node *node)
{
	const struct conf_subnet *subnets = builder->conf->cluster.subnet;
	json_t *list = json_array();

	for (u8 i = 0; i < node->interface_count; i++) {
		const struct conf_interface *link = &node->interface[i];

		for (u8 k = 0; k < link->address_count; k++) {
			const struct conf_interface_address *address = &link->address[k];

			json_array_append_new(list, utf8_pack(
				"{s:s, s:o, s:s*, s:b, s:o}", "name", link->name,
				"address", address_json(&address->address),
				"status", builder->unknown, "heartbeat", (int)address->heartbeat,
				"subnet", address_json(&subnets[address->subnet].network)));
		}
	}
	return list;
}

static json_t *node_json(const struct builder *builder, const struct conf_node *node)
{
	bool halted = builder->unknown && builder->halted && !strcmp(node->name, builder->halted);

	return utf8_pack("{s:s, s:i, s:s*, s:s*, s:o, s:o*, s:s*}", "name", node->name,
			 "id", (int)node->id, "status", halted ? "down" : builder->unknown,
			 "state", halted ? "halted" : builder->unknown,
			 "interfaces", interfaces_json(builder, node),
			 "paths", with_states(builder, json_array()),
			 "site", node->placement.site[0] ? node->placement.site : NULL);
}

/* ---- packages ---- */

static json_t *services_json(const struct builder *builder, const struct conf_package *package)
{
	json_t *list = json_array();

	for (u8 i = 0; i < package->service_count; i++) {
		const struct conf_service *service = &package->service[i];
		json_t *limit = service->restart == CONF_RESTART_UNLIMITED ?
				utf8_string("unlimited") : json_integer(service->restart);

		json_array_append_new(list, utf8_pack("{s:s, s:s*, s:o}", "name", service->name,
						      "status", builder->unknown,
						      "max_restarts", limit));
	}
	return list;
}

static json_t *addresses_json(const struct conf_package *package)
{
	json_t *list = json_array();

	for (int i = 0; i < package->address_count; i++)
		json_array_append_new(list, utf8_pack(
			"{s:o, s:o, s:s}", "subnet", address_json(&package->address[i].subnet),
			"address", address_json(&package->address[i].address),
			"status", "unknown"));
	return list;
}

static json_t *package_nodes_json(const struct conf_package *package)
{
	json_t *list = json_array();

	for (int i = 0; i < package->node_count; i++)
		json_array_append_new(list, utf8_pack("{s:s, s:i}", "name", package->node[i].name,
						      "order", i));
	return list;
}

/* Return: NULL if it has none. */
static json_t *dependencies_json(const struct conf *conf, const struct conf_package_placement *own)
{
	json_t *list = own->dependency_count ? json_array() : NULL;

	for (int i = 0; i < own->dependency_count; i++)
		json_array_append_new(list, utf8_pack(
			"{s:s, s:s, s:s, s:s}", "name", own->dependency[i].name,
			"package", conf->package[own->dependency[i].package].name,
			"condition", own->dependency[i].down ? "DOWN" : "UP",
			"location", conf_location_names[own->dependency[i].location]));
	return list;
}

static json_t *package_json(const struct builder *builder, const struct conf_package *package)
{
	const struct conf *conf = builder->conf;
	bool back = package->failback_policy == CONF_FAILBACK_AUTOMATIC;

	return utf8_pack("{s:s, s:s*, s:s*, s:o*, s:s, s:b, s:s, s:s, s:s, s:s, s:s,"
			 " s:o, s:o, s:o*, s:o, s:o*}",
			 "name", package->name,
			 "status", builder->unknown, "state", builder->unknown,
			 "node", with_states(builder, json_null()),
			 "type", conf_type_names[package->type],
			 "auto_run", (int)package->auto_run,
			 "run_script", conf_text(conf, package->run_script),
			 "halt_script", conf_text(conf, package->halt_script),
			 "failover_policy", conf_failover_names[package->failover_policy],
			 "failback_policy", back ? "automatic" : "manual",
			 "description", conf_text(conf, package->description),
			 "services", services_json(builder, package),
			 "addresses", addresses_json(package),
			 "storage", with_states(builder, json_array()),
			 "nodes", package_nodes_json(package),
			 "dependencies", dependencies_json(conf, &package->placement));
}

/* ---- the document ---- */

static json_t *cluster_json(const struct builder *builder, unsigned int parts)
{
	const struct conf_cluster *cluster = &builder->conf->cluster;
	json_t *server = NULL;

	if (parts & STATUS_CONF_QUORUM && cluster->qs.host)
		server = utf8_pack("{s:s, s:s, s:s}",
				   "name", conf_text(builder->conf, cluster->qs.host),
				   "status", "unknown", "state", "unknown");
	return utf8_pack("{s:s, s:s*, s:o*, s:o*}", "name", cluster->name,
			 "status", builder->unknown, "generation",
			 with_states(builder, json_integer((json_int_t)cluster->generation)),
			 "quorum_server", server);
}

json_t *status_conf_document(const struct conf *conf, unsigned int parts, const char *halted)
{
	const struct builder builder = {
		.conf = conf, .unknown = parts & STATUS_CONF_STATES ? "unknown" : NULL,
		.halted = halted,
	};
	json_t *nodes = json_array(), *packages = json_array();

	for (u16 i = 0; i < conf->cluster.node_count; i++)
		json_array_append_new(nodes, node_json(&builder, &conf->cluster.node[i]));
	for (u16 i = 0; i < conf->package_count; i++)
		json_array_append_new(packages, package_json(&builder, &conf->package[i]));
	return utf8_pack("{s:o, s:o, s:o, s:o*}", "cluster", cluster_json(&builder, parts),
			 "nodes", nodes, "packages", packages,
			 "holds", with_states(&builder, json_array()));
}

/* ---- subnets ---- */

static void node_addresses_add(json_t *set, const struct conf_node *node, u16 subnet)
{
	char text[CONF_ADDRESS_TEXT_MAX];

	for (u8 i = 0; i < node->interface_count; i++) {
		const struct conf_interface *link = &node->interface[i];

		for (u8 k = 0; k < link->address_count; k++) {
			if (link->address[k].subnet != subnet)
				continue;
			conf_address_print(&link->address[k].address, text);
			utf8_object_set_new(set, text, json_true());
		}
	}
}

static json_t *subnet_json(const struct conf_cluster *cluster, u16 index)
{
	const struct conf_subnet *subnet = &cluster->subnet[index];
	bool heartbeat = subnet->path != CONF_NO_PATH;
	char network[CONF_ADDRESS_TEXT_MAX];
	json_t *addresses = json_object();

	for (u16 i = 0; i < cluster->node_count; i++)
		node_addresses_add(addresses, &cluster->node[i], index);
	conf_address_print(&subnet->network, network);
	return utf8_pack("{s:o, s:b, s:o, s:b, s:o}",
			 "name", utf8_sprintf("%s/%u", network, subnet->network.prefix_len),
			 "heartbeat", (int)heartbeat,
			 "path", heartbeat ? json_integer(subnet->path) : json_null(),
			 "ip_monitor", subnet->ip_monitor == CONF_IP_MONITOR_ON,
			 "addresses", addresses);
}

json_t *status_conf_subnets(const struct conf *conf)
{
	json_t *list = json_array();

	for (u16 i = 0; i < conf->cluster.subnet_count; i++)
		json_array_append_new(list, subnet_json(&conf->cluster, i));
	return list;
}
