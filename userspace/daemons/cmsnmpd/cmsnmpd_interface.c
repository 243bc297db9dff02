// SPDX-License-Identifier: GPL-2.0-or-later
/* Interfaces and their subnets: what a node's silence says of them. */
#include "cmsnmpd_state.h"

#include <conf/conf_address.h>

/* The subnet that an address is in, as the configuration has it; "": none of them. */
static const char *subnet_of(const json_t *state, const char *address)
{
	struct conf_address host, network;
	const json_t *subnet;
	size_t i;

	if (conf_address_parse(address, strlen(address), &host))
		return "";
	json_array_foreach(json_object_get(state, "subnets"), i, subnet) {
		const char *name = base_json_text(subnet, "name");

		if (!conf_address_parse(name, strlen(name), &network) &&
		    conf_address_within(&host, &network))
			return name;
	}
	return "";
}

/* A member that is heard; by the status, and by news that may be older or newer. */
static bool is_heard(const json_t *state, const json_t *node)
{
	const json_t *now =
		base_json_named(json_object_get(state, "nodes"), base_json_text(node, "name"));

	return !strcmp(base_json_text(node, "state"), "running") &&
	       !strcmp(base_json_text(now, "state"), "running");
}

/* How many members each subnet has. */
static json_t *members_of(const json_t *state, const json_t *nodes)
{
	json_t *members = json_object();
	const json_t *node, *entry;
	size_t i, k;

	json_array_foreach(nodes, i, node) {
		if (!is_heard(state, node))
			continue;
		json_array_foreach(json_object_get(node, "interfaces"), k, entry) {
			const char *subnet = subnet_of(state, base_json_text(entry, "address"));
			json_int_t count = json_integer_value(json_object_get(members, subnet));

			utf8_object_set_new(members, subnet, json_integer(count + 1));
		}
	}
	return members;
}

/* An address is listed with the interface that has it now. */
static void standby_take(json_t *entry)
{
	if (!json_object_get(entry, "moved_to"))
		return;
	json_object_set(entry, "name", json_object_get(entry, "moved_to"));
	json_object_set(entry, "status", json_object_get(entry, "standby_status"));
}

json_t *snmpd_interfaces(const json_t *state)
{
	const json_t *nodes = json_object_get(json_object_get(state, "status"), "nodes"), *node;
	json_t *list = json_array(), *members = members_of(state, nodes);
	json_t *entry;
	size_t i, k;

	json_array_foreach(nodes, i, node)
		json_array_foreach(json_object_get(node, "interfaces"), k, entry) {
			const char *subnet = subnet_of(state, base_json_text(entry, "address"));
			/* A cmcld that tells the subnet has looked at the link itself. */
			bool alone = !json_object_get(entry, "subnet") &&
				     json_integer_value(json_object_get(members, subnet)) < 2;
			json_t *copy = json_copy(entry);

			json_object_set(copy, "node", json_object_get(node, "name"));
			json_object_set_new(copy, "subnet", utf8_string(subnet));
			standby_take(copy);
			if (alone || !is_heard(state, node))
				json_object_set_new(copy, "status", utf8_string("unknown"));
			json_array_append_new(list, copy);
		}
	json_decref(members);
	return list;
}
