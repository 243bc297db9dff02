// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Facts about this node's interfaces, and the IP monitor.  It counts polls, not time: a
 * thread that was kept from running has missed nothing.
 */
#include "lan_private.h"

#include <conf/conf_address.h>

u32 lan_polled(const struct lan_node *node)
{
	u32 subnets = 0;

	for (u8 s = 0; s < CONF_SUBNETS_MAX; s++)
		if (node->plan.polled[s].count)
			subnets |= 1U << s;
	return subnets;
}

void lan_node_plan(struct lan_node *node, const struct lan_plan *plan)
{
	if (plan->layout != node->plan.layout) {
		memset(node, 0, sizeof(*node));
		node->back = LAN_NONE;
		for (u8 i = 0; i < CONF_INTERFACES_MAX; i++)
			node->interface[i].at = i;
	} else if (plan->order != node->plan.order) {
		node->back = plan->back;
		if (plan->back != LAN_NONE)
			node->once_routed = 0;
	}
	node->plan = *plan;
}

void lan_node_links(struct lan_node *node, u64 now_ns, const struct lan_link *links)
{
	for (u8 i = 0; i < node->plan.node.interface_count; i++) {
		struct lan_interface *own = &node->interface[i];

		if (!lan_usable(node, i) || links[i].status != LAN_UP)
			own->unwell_ns = now_ns;
		if (links[i].status != LAN_UP)
			own->heard = false;
		own->link = links[i];
	}
}

void lan_node_routes(struct lan_node *node, const struct lan_routes *routes)
{
	node->routes = *routes;
	node->once_routed |= routes->routed;
}

void lan_node_answer(struct lan_node *node, u8 interface, const struct conf_address *from)
{
	for (u8 s = 0; s < CONF_SUBNETS_MAX; s++)
		for (u8 k = 0; k < node->plan.polled[s].count; k++)
			if (conf_address_same(&node->plan.polled[s].address[k], from))
				node->interface[interface].answered |= 1U << s;
}

void lan_node_beacon(struct lan_node *node, u8 interface, u32 subnets)
{
	struct lan_interface *own = &node->interface[interface];

	/* While its link was down, the cable may have been plugged into another LAN. */
	own->lan = own->heard ? own->lan | subnets : subnets;
	own->heard = true;
	own->unheard = 0;
}

u32 lan_node_serves(const struct lan_node *node, u8 interface)
{
	for (u8 i = 0; i < node->plan.node.interface_count; i++)
		if (i != interface && node->interface[i].at == interface)
			return lan_configured(node, i);
	return lan_configured(node, interface);
}

const struct conf_address *lan_node_source(const struct lan_node *node, u8 interface, u8 subnet)
{
	for (u8 i = 0; i < node->plan.node.interface_count; i++) {
		const struct conf_interface *primary = &node->plan.node.interface[i];

		if (node->interface[i].at != interface ||
		    !(node->interface[interface].link.has[i] >> subnet & 1))
			continue;
		for (u8 k = 0; k < primary->address_count; k++)
			if (primary->address[k].subnet == subnet)
				return &primary->address[k].address;
	}
	return NULL;
}

static u32 watched(const struct lan_node *node, u8 i)
{
	u32 serves = lan_node_serves(node, i);

	return (serves ? serves : node->interface[i].lan) & lan_polled(node);
}

static void round_end(struct lan_interface *own)
{
	own->hit = own->asked & own->answered;
	own->silent &= own->asked;
	for (u8 s = 0; s < CONF_SUBNETS_MAX; s++) {
		bool silent = own->silent >> s & 1, hit = own->hit >> s & 1;

		if (!(own->asked >> s & 1) || silent != hit) {
			own->run[s] = 0;
		} else if (++own->run[s] == (silent ? LAN_HITS : LAN_MISSES)) {
			own->silent ^= 1U << s;
			own->run[s] = 0;
		}
	}
}

/* A standby that no longer hears its working primary is on another LAN now. */
static void lan_expire(struct lan_node *node, u8 standby)
{
	struct lan_interface *own = &node->interface[standby];
	bool expected = false;

	for (u8 i = 0; i < node->plan.node.interface_count; i++)
		expected |= lan_configured(node, i) & own->lan && lan_usable(node, i);
	if (expected && lan_usable(node, standby) && !lan_node_serves(node, standby) &&
	    ++own->unheard > 3 * LAN_MISSES)
		own->lan = 0;
}

bool lan_node_tick(struct lan_node *node, u64 now_ns)
{
	bool again = !node->in_round || node->plan.hurry;

	for (u8 i = 0; node->in_round && i < node->plan.node.interface_count; i++) {
		struct lan_interface *own = &node->interface[i];

		round_end(own);
		lan_expire(node, i);
		if (lan_usable(node, i) && (watched(node, i) & (~own->hit | own->silent)))
			again = true;
	}
	if (node->in_round)
		node->checked_ns = node->round_ns;
	node->in_round = again;
	node->round_ns = now_ns;
	for (u8 i = 0; i < node->plan.node.interface_count; i++) {
		node->interface[i].asked = again ? watched(node, i) : 0;
		node->interface[i].answered = 0;
	}
	return again;
}

u32 lan_node_polls(const struct lan_node *node, u8 interface)
{
	return node->interface[interface].asked;
}

static u8 status_of(const struct lan_node *node, u8 i)
{
	const struct lan_interface *own = &node->interface[i];

	if (node->plan.disabled >> i & 1)
		return LAN_DISABLED;
	if (own->link.status != LAN_UP)
		return own->link.status;
	if (own->at == i && own->link.has[i] != lan_configured(node, i))
		return LAN_NO_ADDRESS;
	if (own->at == i && lan_node_serves(node, i) & node->routes.missing)
		return LAN_NO_ROUTE;
	return own->silent & watched(node, i) ? LAN_SILENT : LAN_UP;
}

void lan_node_state(const struct lan_node *node, struct lan_state *state)
{
	u32 polled = lan_polled(node);

	memset(state, 0, sizeof(*state));
	state->layout = node->plan.layout;
	for (u8 i = 0; i < node->plan.node.interface_count; i++) {
		u8 at = node->interface[i].at;
		const struct lan_interface *carrier = &node->interface[at];
		u32 linked = lan_usable(node, at) ? carrier->link.has[i] : 0;

		state->status[i] = status_of(node, i);
		state->at[i] = at;
		state->lan[i] = lan_configured(node, i) ? 0 : node->interface[i].lan;
		memcpy(state->dead_port[i], node->interface[i].link.dead_port, LAN_NAME_SIZE);
		state->linked |= linked;
		linked &= ~node->routes.missing;
		state->up |= linked & ~(carrier->silent & polled);
		state->answering |= linked & (carrier->hit | ~polled);
	}
	state->routed = state->up & node->routes.routed;
	state->gateway = state->up & node->routes.gateway;
	state->unrouted = state->up & ~state->routed & (node->once_routed | node->plan.gateways);
}

const char *lan_status_name(enum lan_status status)
{
	static const char *const names[LAN_STATUSES] = {
		[LAN_UP] = "up",
		[LAN_NO_LINK] = "no link",
		[LAN_ABSENT] = "no such interface",
		[LAN_PORT] = "port of a bond, team or bridge",
		[LAN_DISABLED] = "disabled by cmmodnet",
		[LAN_SILENT] = "no answer to polls",
		[LAN_NO_ADDRESS] = "its address is missing",
		[LAN_NO_UPLINK] = "no uplink",
		[LAN_NO_ROUTE] = "no route to its subnet",
	};

	return status < LAN_STATUSES ? names[status] : "failed";
}

const char *lan_status_id(enum lan_status status)
{
	static const char *const ids[LAN_STATUSES] = {
		[LAN_UP] = "up", [LAN_NO_LINK] = "no_link", [LAN_ABSENT] = "absent",
		[LAN_PORT] = "port", [LAN_DISABLED] = "disabled", [LAN_SILENT] = "silent",
		[LAN_NO_ADDRESS] = "no_address", [LAN_NO_UPLINK] = "no_uplink",
		[LAN_NO_ROUTE] = "no_route",
	};

	return status < LAN_STATUSES ? ids[status] : "failed";
}
