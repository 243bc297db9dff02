// SPDX-License-Identifier: GPL-2.0-or-later
/* The status document as far as the configuration can fill it. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf_load.h"
#include "cmd_view.h"

#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>

static json_t *address_json(const struct conf_address *address)
{
	char text[INET6_ADDRSTRLEN] = "";

	if (address->family)
		inet_ntop(address->family == 6 ? AF_INET6 : AF_INET, address->byte, text,
			  sizeof(text));
	return json_string(text);
}

static json_t *interfaces_json(const struct conf *conf, const struct conf_node *node)
{
	json_t *list = json_array();

	for (int i = 0; i < node->interface_count; i++) {
		const struct conf_interface *link = &node->interface[i];

		for (int k = 0; k < link->address_count; k++) {
			const struct conf_interface_address *address = &link->address[k];
			u8 subnet = address->subnet;

			json_array_append_new(list, json_pack(
				"{s:s,s:o,s:b,s:o}", "name", link->name,
				"address", address_json(&address->address),
				"heartbeat", (int)address->heartbeat, "subnet",
				address_json(&conf->cluster.subnet[subnet].network)));
		}
	}
	return list;
}

static json_t *nodes_json(const struct conf *conf, bool down)
{
	json_t *list = json_array();

	for (u16 i = 0; i < conf->cluster.node_count; i++) {
		const struct conf_node *node = &conf->cluster.node[i];
		bool here = !strcmp(node->name, cluster_self());
		json_t *item = json_pack("{s:s,s:i}", "name", node->name, "id", node->id);

		if (down) {
			json_object_set_new(item, "status",
					    json_string(here ? "down" : "unknown"));
			json_object_set_new(item, "state",
					    json_string(here ? "halted" : "unknown"));
		}
		json_object_set_new(item, "interfaces", interfaces_json(conf, node));
		json_array_append_new(list, item);
	}
	return list;
}

static json_t *services_json(const struct conf_package *package)
{
	json_t *list = json_array();

	for (int i = 0; i < package->service_count; i++) {
		const struct conf_service *service = &package->service[i];
		json_t *limit = service->restart == CONF_RESTART_UNLIMITED ?
				json_string("unlimited") : json_integer(service->restart);

		json_array_append_new(list, json_pack("{s:s,s:o}", "name", service->name,
						      "max_restarts", limit));
	}
	return list;
}

static json_t *addresses_json(const struct conf_package *package)
{
	json_t *list = json_array();

	for (int i = 0; i < package->address_count; i++)
		json_array_append_new(list, json_pack(
			"{s:o,s:o,s:s}", "subnet", address_json(&package->address[i].subnet),
			"address", address_json(&package->address[i].address),
			"status", "unknown"));
	return list;
}

static json_t *package_nodes_json(const struct conf_package *package)
{
	json_t *list = json_array();

	for (int i = 0; i < package->node_count; i++)
		json_array_append_new(list, json_pack("{s:s,s:i}", "name", package->node[i].name,
						      "order", i));
	return list;
}

/* NULL: it has none. */
static json_t *dependencies_json(const struct conf *conf, const struct conf_package_placement *own)
{
	json_t *list = own->dependency_count ? json_array() : NULL;

	for (int i = 0; i < own->dependency_count; i++)
		json_array_append_new(list, json_pack(
			"{s:s,s:s,s:s,s:s}", "name", own->dependency[i].name,
			"package", conf->package[own->dependency[i].package].name,
			"condition", own->dependency[i].down ? "DOWN" : "UP",
			"location", conf_location_names[own->dependency[i].location]));
	return list;
}

/* A program finds what it finds in cmcld's answer, with nothing in it. */
static void nobody_knows(json_t *package)
{
	json_object_set_new(package, "status", json_string("unknown"));
	json_object_set_new(package, "state", json_string("unknown"));
	json_object_set_new(package, "node", json_null());
}

static json_t *package_json(const struct conf *conf, const struct conf_package *package)
{
	bool back = package->failback_policy == CONF_FAILBACK_AUTOMATIC;

	return json_pack("{s:s,s:s,s:b,s:s,s:s,s:s,s:s,s:s,s:o,s:o,s:o,s:o*}",
			 "name", package->name, "type", conf_type_names[package->type],
			 "auto_run", (int)package->auto_run,
			 "run_script", conf_text(conf, package->run_script),
			 "halt_script", conf_text(conf, package->halt_script),
			 "failover_policy", conf_failover_names[package->failover_policy],
			 "failback_policy", back ? "automatic" : "manual",
			 "description", conf_text(conf, package->description),
			 "services", services_json(package),
			 "addresses", addresses_json(package),
			 "nodes", package_nodes_json(package),
			 "dependencies", dependencies_json(conf, &package->placement));
}

json_t *view_from_configuration(bool down)
{
	struct conf *conf = cmd_conf_load(cmd_path(CMD_ETC, "cmclconfig"));
	json_t *status, *packages;

	if (!conf)
		return NULL;
	packages = json_array();
	for (u16 i = 0; i < conf->package_count; i++) {
		json_t *package = package_json(conf, &conf->package[i]);

		if (down)
			nobody_knows(package);
		json_array_append_new(packages, package);
	}
	status = json_pack("{s:{s:s},s:o,s:o}", "cluster", "name", conf->cluster.name,
			   "nodes", nodes_json(conf, down), "packages", packages);
	if (down)
		json_object_set_new(json_object_get(status, "cluster"), "status",
				    json_string("unknown"));
	if (conf->cluster.qs.host)
		json_object_set_new(json_object_get(status, "cluster"), "quorum_server",
				    json_pack("{s:s,s:s,s:s}", "name",
					      conf_text(conf, conf->cluster.qs.host),
					      "status", "unknown", "state", "unknown"));
	free(conf);
	return status;
}
