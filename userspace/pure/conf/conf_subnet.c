// SPDX-License-Identifier: GPL-2.0-or-later
/* Subnets of nodes and packages.  An ip_subnet_node is kept as an item "<network> <node>". */
#include "conf_subnet.h"
#include "conf_address.h"
#include <conf/keyword/conf_store.h>

static u32 bit(u8 subnet)
{
	return subnet < CONF_SUBNETS_MAX ? 1U << subnet : 0;
}

u32 conf_interface_subnets(const struct conf_interface *interface)
{
	u32 subnets = 0;

	for (u8 k = 0; k < interface->address_count; k++)
		subnets |= bit(interface->address[k].subnet);
	return subnets;
}

u32 conf_node_subnets(const struct conf_node *node)
{
	u32 subnets = 0;

	for (u8 i = 0; i < node->interface_count; i++)
		subnets |= conf_interface_subnets(&node->interface[i]);
	return subnets;
}

u32 conf_monitored_subnets(const struct conf_package *package)
{
	u32 subnets = 0;

	for (u8 i = 0; i < package->monitored_count; i++)
		subnets |= bit(package->monitored[i].subnet_index);
	return subnets;
}

bool conf_node_has_standby(const struct conf_node *node)
{
	for (u8 i = 0; i < node->interface_count; i++)
		if (!node->interface[i].address_count)
			return true;
	return false;
}

int conf_subnet_node_add(struct conf_cursor *cursor, const struct conf_keyword *keyword,
			 const struct conf_value *value, struct conf_place place)
{
	char network[CONF_ADDRESS_TEXT_MAX], text[CONF_ADDRESS_TEXT_MAX + CONF_NAME_MAX + 2];
	struct conf_out out = conf_out_start(text, sizeof(text));
	struct conf_value both = { .text = text };
	int err;

	conf_address_print(&cursor->ip_subnet, network);
	conf_out_text(&out, network);
	conf_out_text(&out, " ");
	conf_out_bytes(&out, value->text, value->length);
	both.length = out.used;
	err = conf_item_add(cursor, keyword, &both, place);
	/* Files repeat the whole block for each address. */
	return err == -EEXIST ? 0 : err;
}

const char *conf_subnet_node_next(const struct conf *conf, const struct conf_package *package,
				  const struct conf_address *subnet, const struct conf_item **item)
{
	while ((*item = conf_item_next(conf, package, *item, NULL))) {
		struct conf_address network;
		const char *text, *blank;

		if ((*item)->tag != CONF_TAG_IP_SUBNET_NODE)
			continue;
		text = conf_text(conf, (*item)->value);
		blank = memchr(text, ' ', strlen(text));
		if (blank && !conf_address_parse(text, (size_t)(blank - text), &network) &&
		    conf_address_same(&network, subnet))
			return blank + 1;
	}
	return NULL;
}

bool conf_subnet_applies(const struct conf *conf, const struct conf_package *package,
			 const struct conf_address *subnet, const char *node)
{
	const struct conf_item *item = NULL;
	bool everywhere = true;
	const char *name;

	while ((name = conf_subnet_node_next(conf, package, subnet, &item))) {
		if (!strcmp(name, node))
			return true;
		everywhere = false;
	}
	return everywhere;
}
