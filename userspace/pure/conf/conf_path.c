// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Paths are not stored. Every node derives them, so these rules must never change for a
 * configuration that runs. The order of the HEARTBEAT_IP lines decides which subnets belong
 * together, and the order of the list of subnets gives the numbers.
 */
#include "conf_path.h"
#include "conf_address.h"
#include "conf_step.h"

static_assert(CONF_NODES_MAX <= 64 && CONF_SUBNETS_MAX <= 32, "sets are bit masks");

/* @nodes: by index, those with a HEARTBEAT_IP in one of the @subnets */
struct group {
	u64 nodes;
	u32 subnets;
	u8 family;
};

static void group_add(struct group *group, u16 node, const struct conf_interface_address *address)
{
	if (!address->heartbeat || address->subnet == CONF_NO_SUBNET)
		return;
	while (group->subnets && group->subnets != 1U << address->subnet)
		group++;
	group->nodes |= 1ULL << node;
	group->subnets = 1U << address->subnet;
	group->family = address->address.family;
}

/* Each subnet joins the first earlier one that has none of its nodes. */
static void groups_merge(struct group *all)
{
	for (struct group *own = all; own < all + CONF_SUBNETS_MAX; own++) {
		for (struct group *other = all; other < own && own->subnets; other++) {
			if (other->family != own->family || other->nodes & own->nodes)
				continue;
			other->nodes |= own->nodes;
			other->subnets |= own->subnets;
			*own = (struct group){ 0 };
		}
	}
}

u32 conf_paths_derive(struct conf_cluster *cluster)
{
	struct group group[CONF_SUBNETS_MAX] = { 0 };
	u32 beyond = 0;
	u8 next = 0;

	for (u16 n = 0; n < cluster->node_count; n++)
		for (u8 i = 0; i < cluster->node[n].interface_count; i++)
			for (u8 k = 0; k < cluster->node[n].interface[i].address_count; k++)
				group_add(group, n, &cluster->node[n].interface[i].address[k]);
	groups_merge(group);
	for (u16 s = 0; s < cluster->subnet_count; s++) {
		cluster->subnet[s].path = CONF_NO_PATH;
		for (u8 g = 0; g < CONF_SUBNETS_MAX; g++) {
			int first;

			if (!(group[g].subnets >> s & 1))
				continue;
			first = __builtin_ctz(group[g].subnets);
			if (first < s)
				cluster->subnet[s].path = cluster->subnet[first].path;
			else if (next < CORE_PATHS_MAX)
				cluster->subnet[s].path = next++;
			else
				beyond |= 1U << s;
		}
	}
	return beyond;
}

bool conf_has_routed_path(const struct conf *conf)
{
	u8 subnets = 0;

	for (u16 s = 0; s < conf->cluster.subnet_count; s++)
		subnets += conf->cluster.subnet[s].path != CONF_NO_PATH;
	return subnets > conf_path_count(conf);
}

bool conf_path_routes(const struct conf *conf, const struct conf_interface_address *a,
		      const struct conf_interface_address *b)
{
	return a->heartbeat && b->heartbeat && a->subnet != b->subnet &&
	       conf->cluster.subnet[a->subnet].path == conf->cluster.subnet[b->subnet].path;
}

/* ---- keeping the numbers ---- */

/* The path that has the subnet @former exchanges its number for the one that it had. */
static void number_keep(struct conf_cluster *cluster, const struct conf_subnet *former)
{
	u8 now = CONF_NO_PATH;

	for (u16 s = 0; s < cluster->subnet_count; s++)
		if (conf_address_same(&cluster->subnet[s].network, &former->network))
			now = cluster->subnet[s].path;
	for (u16 s = 0; now != CONF_NO_PATH && s < cluster->subnet_count; s++) {
		u8 *path = &cluster->subnet[s].path;

		*path = *path == now ? former->path : *path == former->path ? now : *path;
	}
}

/* So that conf_paths_derive() gives each subnet the number that it has now. */
static void subnets_order(struct conf_cluster *cluster)
{
	struct conf_subnet *end = cluster->subnet + cluster->subnet_count;
	u8 next = 0;

	for (struct conf_subnet *place = cluster->subnet; place < end; place++) {
		struct conf_subnet *due = place, moved = *place;

		if (place->path == CONF_NO_PATH || place->path < next)
			continue;
		while (due < end - 1 && due->path != next)
			due++;
		*place = *due;
		*due = moved;
		next++;
	}
}

void conf_paths_keep(struct conf *conf, const struct conf *old)
{
	u8 count = conf_path_count(conf);

	for (u16 s = 0; s < old->cluster.subnet_count; s++)
		if (old->cluster.subnet[s].path < count)
			number_keep(&conf->cluster, &old->cluster.subnet[s]);
	subnets_order(&conf->cluster);
}
