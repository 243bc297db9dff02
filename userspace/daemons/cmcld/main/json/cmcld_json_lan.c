// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_json_lan.h"

#include <conf/conf_address.h>
#include <conf/conf_subnet.h>

#include "cmcld_link.h"

static json_t *address_json(const struct conf_address *address)
{
	char text[CONF_ADDRESS_TEXT_MAX];

	conf_address_print(address, text);
	return utf8_string(text);
}

static const char *status_word(const struct lan_state *lan, u8 i)
{
	if (!lan->layout)
		return "unknown";
	return lan->status[i] == LAN_UP ? "up" : "down";
}

static const char *why_down(const struct lan_state *lan, u8 i)
{
	return lan->status[i] == LAN_UP ? NULL : lan_status_name(lan->status[i]);
}

static const char *fault_of(const struct lan_state *lan, u8 i)
{
	return lan->status[i] == LAN_UP ? NULL : lan_status_id(lan->status[i]);
}

static const char *dead_port(const struct lan_state *lan, u8 i)
{
	return *lan->dead_port[i] ? lan->dead_port[i] : NULL;
}

static bool has_other_members(const struct cmcld_snapshot *snapshot, u16 self)
{
	for (int i = 0; i < snapshot->conf->cluster.node_count; i++)
		if (snapshot->conf->cluster.node[i].id != self &&
		    snapshot->node[i].state == CMCLD_NODE_RUNNING)
			return true;
	return false;
}

/* An interface is down if the node says so, or if its heartbeats do not get through. */
static const char *interface_status(const struct cmcld_snapshot *snapshot, int index, u8 i,
				    u8 path, const struct cmcld_paths *paths)
{
	const struct conf_node *node = &snapshot->conf->cluster.node[index];
	const struct lan_state *lan = &snapshot->node[index].lan;
	const char *heard = cmcld_paths_status(paths, node->id, path);
	bool self = node->id == snapshot->self;

	if (!strcmp(heard, "down") && (!self || has_other_members(snapshot, node->id)))
		return heard;
	if (lan->layout)
		return status_word(lan, i);
	if (!self || !strcmp(heard, "up"))
		return heard;
	return cmcld_link_status(CMCLD_LINK_DIR, node->interface[i].name);
}

json_t *cmcld_json_interfaces(const struct cmcld_snapshot *snapshot, int index,
			      const struct cmcld_paths *paths)
{
	const struct conf_cluster *cluster = &snapshot->conf->cluster;
	const struct conf_interface *all = cluster->node[index].interface;
	const struct lan_state *lan = &snapshot->node[index].lan;
	json_t *list = json_array();

	for (u8 i = 0; i < cluster->node[index].interface_count; i++) {
		const char *standby = lan->layout && lan->at[i] != i ? all[lan->at[i]].name : NULL;

		for (u8 k = 0; k < all[i].address_count; k++) {
			const struct conf_interface_address *address = &all[i].address[k];
			const struct conf_subnet *subnet = &cluster->subnet[address->subnet];

			json_array_append_new(list, utf8_pack(
				"{s:s, s:o, s:s, s:b, s:o, s:s*, s:s*, s:s*, s:s*, s:s*}",
				"name", all[i].name,
				"address", address_json(&address->address),
				"status", interface_status(snapshot, index, i, subnet->path, paths),
				"heartbeat", (int)address->heartbeat,
				"subnet", address_json(&subnet->network),
				"why", why_down(lan, i), "fault", fault_of(lan, i),
				"moved_to", standby, "dead_port", dead_port(lan, i),
				"standby_status", standby ? status_word(lan, lan->at[i]) : NULL));
		}
	}
	return list;
}

static json_t *standby_json(const struct conf_node *node, const struct lan_state *lan, u8 own)
{
	json_t *covers = json_array();
	const char *carries = NULL;

	for (u8 i = 0; lan->layout && i < node->interface_count; i++) {
		if (conf_interface_subnets(&node->interface[i]) & lan->lan[own])
			json_array_append_new(covers, utf8_string(node->interface[i].name));
		if (i != own && lan->at[i] == own)
			carries = node->interface[i].name;
	}
	return utf8_pack("{s:s, s:s, s:s*, s:s*, s:s*, s:o, s:s*}",
			 "name", node->interface[own].name,
			 "status", status_word(lan, own), "why", why_down(lan, own),
			 "fault", fault_of(lan, own),
			 "carries", carries, "covers", covers, "dead_port", dead_port(lan, own));
}

json_t *cmcld_json_standbys(const struct cmcld_snapshot *snapshot, int index)
{
	const struct conf_node *node = &snapshot->conf->cluster.node[index];
	const struct lan_state *lan = &snapshot->node[index].lan;
	json_t *list = conf_node_has_standby(node) ? json_array() : NULL;

	for (u8 i = 0; i < node->interface_count; i++)
		if (!node->interface[i].address_count)
			json_array_append_new(list, standby_json(node, lan, i));
	return list;
}

json_t *cmcld_json_subnets(const struct cmcld_snapshot *snapshot, int index)
{
	const struct conf_cluster *cluster = &snapshot->conf->cluster;
	const struct lan_state *lan = &snapshot->node[index].lan;
	u32 configured = conf_node_subnets(&cluster->node[index]);
	json_t *list = lan->layout ? json_array() : NULL;

	for (u16 s = 0; list && s < cluster->subnet_count; s++)
		if (configured >> s & 1)
			json_array_append_new(list, utf8_pack(
				"{s:o, s:s, s:s*}",
				"name", address_json(&cluster->subnet[s].network),
				"status", lan->up >> s & 1 ? "up" : "down",
				"default_route", lan->unrouted >> s & 1 ? "missing" : NULL));
	return list;
}
