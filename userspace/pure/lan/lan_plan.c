// SPDX-License-Identifier: GPL-2.0-or-later
/* What this node is to watch, from the configuration and the other nodes' reports. */
#include <bytes/bytes_sum.h>
#include <conf/conf_address.h>
#include <conf/conf_subnet.h>
#include "lan_cluster.h"

static u64 numbering(const struct conf_cluster *cluster)
{
	u64 hash = cluster->id;

	for (u16 s = 0; s < cluster->subnet_count; s++)
		hash = bytes_fnv64(hash, &cluster->subnet[s].network, sizeof(struct conf_address));
	return hash;
}

u64 lan_layout(const struct conf *conf, const struct conf_node *node)
{
	u64 hash = numbering(&conf->cluster);

	for (u8 i = 0; i < node->interface_count; i++) {
		const struct conf_interface *own = &node->interface[i];

		hash = bytes_fnv64(hash, own->name, sizeof(own->name));
		for (u8 k = 0; k < own->address_count; k++)
			hash = bytes_fnv64(hash, &own->address[k].address,
					   sizeof(struct conf_address));
	}
	return hash | 1;
}

static bool is_own(const struct conf_node *node, const struct conf_address *address)
{
	for (u8 i = 0; i < node->interface_count; i++)
		for (u8 k = 0; k < node->interface[i].address_count; k++)
			if (conf_address_same(&node->interface[i].address[k].address, address))
				return true;
	return false;
}

static void node_add(struct lan_polled *polled, const struct conf_node *node, u8 subnet)
{
	for (u8 i = 0; i < node->interface_count; i++)
		for (u8 k = 0; k < node->interface[i].address_count; k++)
			if (node->interface[i].address[k].subnet == subnet &&
			    polled->count < CONF_TARGETS_MAX)
				polled->address[polled->count++] =
					node->interface[i].address[k].address;
}

/* The members behind this one, in a ring. One without a link says nothing by its silence. */
static void members_add(struct lan_polled *polled, const struct lan_cluster *lan,
			const struct conf *conf, u8 subnet)
{
	const struct conf_cluster *cluster = &conf->cluster;
	u16 own = (u16)(conf_node_by_id(conf, lan->self) - cluster->node);

	for (u16 k = 1; k < cluster->node_count && polled->count < CONF_TARGETS_MAX; k++) {
		const struct conf_node *node = &cluster->node[(own + k) % cluster->node_count];
		const struct lan_state *state = lan_cluster_state(lan, node->id);

		if (state && state->linked >> subnet & 1)
			node_add(polled, node, subnet);
	}
}

void lan_cluster_plan(const struct lan_cluster *lan, const struct conf *conf,
		      struct lan_plan *plan)
{
	const struct conf_cluster *cluster = &conf->cluster;

	plan->numbering = numbering(cluster);
	plan->layout = lan->peer[lan->self].layout;
	plan->interval_ns = cluster->network_polling_interval_ns;
	plan->auto_failback = cluster->network_auto_failback;
	plan->node = *conf_node_by_id(conf, lan->self);
	plan->beacons = false;
	plan->hurry = false;
	plan->gateways = 0;
	plan->targeted = 0;
	plan->by_gateway = 0;
	for (u16 i = 0; i < cluster->node_count; i++) {
		const struct lan_peer *peer = &lan->peer[cluster->node[i].id];
		const struct lan_state *state = lan_cluster_state(lan, cluster->node[i].id);

		if (state && cluster->node[i].id != lan->self)
			plan->gateways |= state->gateway;
		plan->beacons |= conf_node_has_standby(&cluster->node[i]);
		plan->hurry |= peer->member && peer->report.question;
	}
	memset(plan->polled, 0, sizeof(plan->polled));
	for (u8 s = 0; s < cluster->subnet_count; s++) {
		const struct conf_subnet *subnet = &cluster->subnet[s];
		struct lan_polled *polled = &plan->polled[s];

		plan->by_gateway |= (u32)(subnet->ip_monitor == CONF_IP_MONITOR_GATEWAY) << s;
		if (subnet->ip_monitor != CONF_IP_MONITOR_ON ||
		    !(lan->peer[lan->self].configured >> s & 1))
			continue;
		for (u8 k = 0; k < subnet->target_count; k++)
			if (!is_own(&plan->node, &subnet->target[k]))
				polled->address[polled->count++] = subnet->target[k];
		if (polled->count)
			plan->targeted |= 1U << s;
		else
			members_add(polled, lan, conf, s);
	}
}
