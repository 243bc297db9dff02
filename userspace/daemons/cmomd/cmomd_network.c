// SPDX-License-Identifier: GPL-2.0-or-later
/* Interfaces, heartbeat paths and subnets: cmcld's status, and the configuration. */
#include "cmomd_class.h"

static const struct omd_field interface_fields[] = {
	{ "node", "string", "The node that it belongs to." },
	{ }
};

static const struct omd_field path_fields[] = {
	{ "node", "string", "The answering node." },
	{ }
};

/* The entries of a list that each node has. */
static void of_nodes(const struct omd_view *view, const char *list, json_t *items)
{
	const json_t *node, *entry;
	size_t i, k;

	json_array_foreach(json_object_get(view->status, "nodes"), i, node)
		json_array_foreach(json_object_get(node, list), k, entry)
			json_array_append_new(items, omd_object_with(
				"node", json_object_get(node, "name"), entry));
}

static void interface_list(const struct omd_view *view, json_t *items)
{
	of_nodes(view, "interfaces", items);
}

/* They are listed at their peer, and seen by the node that answers. */
static void path_list(const struct omd_view *view, json_t *items)
{
	const json_t *self = json_object_get(view->status, "self");
	const json_t *node, *path;
	size_t i, k;

	json_array_foreach(json_object_get(view->status, "nodes"), i, node)
		json_array_foreach(json_object_get(node, "paths"), k, path)
			json_array_append_new(items, omd_object_with("node", self, path));
}

const struct omd_class omd_class_interface = {
	.name = "interface", .text = "addresses of the nodes' interfaces",
	.sources = OMD_CMCLD, .key = { "node", "name", "address" }, .fields = interface_fields,
	.object = &status_interface, .list = interface_list,
};

const struct omd_class omd_class_path = {
	.name = "path", .text = "heartbeat paths, as the node that answers sees them",
	.sources = OMD_CMCLD, .key = { "node", "peer", "path" }, .fields = path_fields,
	.object = &status_path, .list = path_list,
};

/* ---- subnets ---- */

static const struct omd_field subnet_fields[] = {
	{ "name", "string", "network and prefix length" },
	{ "status", "string", "up: at all nodes; partial; down: at none; unknown" },
	{ "heartbeat", "boolean", "heartbeats go that way" },
	{ "path", "integer", "number of the heartbeat path, or null" },
	{ "ip_monitor", "boolean", "its targets are polled" },
	{ "interfaces", "array", "node, name, address, status" },
	{ }
};

static const char *status_of(const json_t *interfaces)
{
	size_t i, up = 0, down = 0;
	const json_t *interface;

	json_array_foreach(interfaces, i, interface) {
		bool moved = json_object_get(interface, "moved_to");
		const char *status = base_json_text(interface, moved ? "standby_status" : "status");

		up += !strcmp(status, "up");
		down += !strcmp(status, "down");
	}
	if (up && down)
		return "partial";
	return up ? "up" : down ? "down" : "unknown";
}

static json_t *subnet_of(const json_t *subnet, const json_t *interfaces)
{
	const json_t *addresses = json_object_get(subnet, "addresses");
	json_t *item = json_copy((json_t *)subnet), *own = json_array();
	json_t *interface;
	size_t i;

	json_array_foreach(interfaces, i, interface)
		if (json_object_get(addresses, base_json_text(interface, "address")))
			json_array_append(own, interface);
	json_object_del(item, "addresses");
	json_object_set_new(item, "status", utf8_string(status_of(own)));
	json_object_set_new(item, "interfaces", own);
	return item;
}

static void subnet_list(const struct omd_view *view, json_t *items)
{
	json_t *interfaces = json_array();
	const json_t *subnet;
	size_t i;

	interface_list(view, interfaces);
	json_array_foreach(view->subnets, i, subnet)
		json_array_append_new(items, subnet_of(subnet, interfaces));
	json_decref(interfaces);
}

const struct omd_class omd_class_subnet = {
	.name = "subnet", .text = "subnets that the nodes have in common",
	.sources = OMD_CMCLD, .key = { "name" }, .fields = subnet_fields, .list = subnet_list,
};
