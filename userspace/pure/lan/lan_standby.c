// SPDX-License-Identifier: GPL-2.0-or-later
/* Local LAN failover: which interface is to carry the addresses of which. */
#include "lan_private.h"

/* In polling intervals: a primary has worked before failback; a failed move is not repeated. */
#define STEADY		2
#define BARRED		5

/* Sockets with a link-local address are bound to its interface. */
static bool is_movable(const struct conf_interface *primary)
{
	for (u8 k = 0; k < primary->address_count; k++) {
		const struct conf_address *address = &primary->address[k].address;

		if (address->family == 6 && address->byte[0] == 0xfe &&
		    (address->byte[1] & 0xc0) == 0x80)
			return false;
	}
	return primary->address_count;
}

static bool is_free_for(const struct lan_node *node, u8 primary, u8 i)
{
	return i == primary || !lan_node_serves(node, i);
}

static bool can_take(const struct lan_node *node, u64 now_ns, u8 primary, u8 i)
{
	return lan_usable(node, i) && is_free_for(node, primary, i) &&
	       now_ns >= node->interface[i].barred_ns &&
	       (i == primary || node->interface[i].lan & lan_configured(node, primary));
}

/* Subnets of @primary that are not proven to work on @i. */
static u32 doubts(const struct lan_node *node, u8 primary, u8 i)
{
	const struct lan_interface *own = &node->interface[i];

	return lan_configured(node, primary) & lan_polled(node) & (own->silent | ~own->hit);
}

/* Its link alone is not enough: a switch port forwards nothing while spanning tree learns. */
static bool has_recovered(const struct lan_node *node, u64 now_ns, u8 primary)
{
	const struct lan_interface *own = &node->interface[primary];

	return own->heard && own->lan & lan_configured(node, primary) &&
	       !doubts(node, primary, primary) &&
	       now_ns - own->unwell_ns >= STEADY * node->plan.interval_ns;
}

static u8 choose(const struct lan_node *node, u64 now_ns, u8 primary)
{
	u8 count = node->plan.node.interface_count, at = node->interface[primary].at, best = at;
	u32 dead = doubts(node, primary, at) & node->interface[at].silent &
		   ~node->interface[at].hit;
	bool any = !lan_usable(node, at);

	if (at != primary && can_take(node, now_ns, primary, primary) &&
	    (node->back == primary ||
	     (node->plan.auto_failback && has_recovered(node, now_ns, primary))))
		return primary;
	for (u8 k = 0; k < count; k++) {
		u8 i = (u8)((primary + k) % count);
		u32 left = doubts(node, primary, i);

		if (i == at || !can_take(node, now_ns, primary, i))
			continue;
		/* A target that is silent on all interfaces is no reason to move. */
		if (any || (left != dead && !(left & ~dead))) {
			best = i;
			dead = left;
			any = false;
		}
	}
	return best;
}

/* Another interface that has addresses of @primary, or LAN_NONE. */
static u8 stray(const struct lan_node *node, u8 primary)
{
	for (u8 i = 0; i < node->plan.node.interface_count; i++)
		if (i != node->interface[primary].at && node->interface[i].link.has[primary] &&
		    is_free_for(node, primary, i))
			return i;
	return LAN_NONE;
}

static bool move_of(struct lan_node *node, u64 now_ns, u8 primary, struct lan_move *move)
{
	struct lan_interface *own = &node->interface[primary];
	u8 other = stray(node, primary);

	/* An earlier cmcld, or an administrator, has moved them. */
	if (other != LAN_NONE && !node->interface[own->at].link.has[primary]) {
		own->at = other;
		other = stray(node, primary);
	}
	*move = (struct lan_move){ primary, own->at, choose(node, now_ns, primary) };
	if (move->to != move->from)
		return true;
	if (!lan_usable(node, own->at) || now_ns < node->interface[own->at].barred_ns)
		return false;
	/* Another program has put them back on the primary, or has cleared the standby. */
	if (other != LAN_NONE)
		move->from = other;
	return other != LAN_NONE || (own->at != primary &&
		node->interface[own->at].link.has[primary] != lan_configured(node, primary));
}

bool lan_node_move(struct lan_node *node, u64 now_ns, struct lan_move *move)
{
	for (u8 i = 0; i < node->plan.node.interface_count; i++)
		if (is_movable(&node->plan.node.interface[i]) && move_of(node, now_ns, i, move))
			return true;
	node->back = LAN_NONE;
	return false;
}

void lan_node_moved(struct lan_node *node, u64 now_ns, const struct lan_move *move, bool done)
{
	struct lan_interface *to = &node->interface[move->to];

	if (!done) {
		to->barred_ns = now_ns + BARRED * node->plan.interval_ns;
		return;
	}
	node->interface[move->primary].at = move->to;
	node->interface[move->from].link.has[move->primary] = 0;
	to->link.has[move->primary] = lan_configured(node, move->primary);
	/* The administrator knows better than old polls. */
	if (node->back == move->to) {
		to->silent = 0;
		memset(to->run, 0, sizeof(to->run));
		node->back = LAN_NONE;
	}
}
