// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_json_reach.h"

#include <conf/conf_address.h>
#include <conf/conf_subnet.h>

static void add(json_t *list, const struct conf_address *address)
{
	char text[CONF_ADDRESS_TEXT_MAX];

	if (!address)
		return;
	conf_address_print(address, text);
	if (!base_json_has(list, text))
		json_array_append_new(list, utf8_string(text));
}

static void add_within(json_t *list, const struct conf_interface *interface, u32 subnets)
{
	for (u8 i = 0; i < interface->address_count; i++) {
		const struct conf_interface_address *one = &interface->address[i];

		if (one->subnet < CONF_SUBNETS_MAX && subnets >> one->subnet & 1)
			add(list, &one->address);
	}
}

json_t *cmcld_json_reach_node(const struct conf *conf, u16 self, u16 id)
{
	const struct conf_node *own = conf_node_by_id(conf, self);
	const struct conf_node *node = conf_node_by_id(conf, id);
	json_t *list = json_array();

	if (!own || !node)
		return list;
	for (u8 path = 0; path < conf_path_count(conf); path++)
		if (conf_node_path_address(conf, own, path))
			add(list, conf_node_path_address(conf, node, path));
	for (u8 i = 0; i < node->interface_count; i++)
		add_within(list, &node->interface[i], conf_node_subnets(own));
	return list;
}

json_t *cmcld_json_reach_package(const struct conf *conf, u16 self,
				 const struct conf_package *package)
{
	const struct conf_node *own = conf_node_by_id(conf, self);
	json_t *list = json_array();

	for (u8 i = 0; own && package && i < package->address_count; i++)
		if (conf_subnet_applies(conf, package, &package->address[i].subnet, own->name))
			add(list, &package->address[i].address);
	return list;
}
