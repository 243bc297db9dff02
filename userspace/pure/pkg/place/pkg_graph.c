// SPDX-License-Identifier: GPL-2.0-or-later
/* Builds the graph of dependencies and the order of placement, once for each configuration. */
#include "pkg_after.h"
#include "pkg_prefer.h"
#include <pkg/base/pkg_private.h>

static_assert(CONF_PACKAGES_MAX * CONF_DEPENDENCIES_MAX < PKG_NOBODY, "edges have 16 bits");

const struct pkg_edge *pkg_edge_at(const struct pkg *pkg, u16 number)
{
	if (number == PKG_NOBODY)
		return NULL;
	return &pkg->settings[number / CONF_DEPENDENCIES_MAX].edge[number % CONF_DEPENDENCIES_MAX];
}

static void nodes_take(struct pkg *pkg, const struct conf_cluster *cluster)
{
	for (u16 id = 1; id <= CORE_NODE_ID_MAX; id++)
		pkg->node_settings[id].configured = false;
	pkg->capacity_count = cluster->placement.capacities.count;
	for (u16 i = 0; i < cluster->node_count; i++) {
		const struct conf_node *node = &cluster->node[i];
		struct pkg_node_settings *own = &pkg->node_settings[node->id];

		own->configured = true;
		own->site = node->placement.site_number;
		memcpy(own->capacity, node->placement.capacity, sizeof(own->capacity));
	}
}

/* Return: the number of packages that it needs. */
static u8 edges_take(struct pkg *pkg, u16 index, const struct conf_package_placement *from)
{
	struct pkg_settings *settings = &pkg->settings[index];
	u8 needs = 0;

	settings->edge_count = from->dependency_count;
	for (u16 i = 0; i < settings->edge_count; i++) {
		const struct conf_dependency *dependency = &from->dependency[i];
		struct pkg_edge *edge = &settings->edge[i];

		core_assert(dependency->package < pkg->settings_count);
		*edge = (struct pkg_edge){
			.from = index, .to = dependency->package, .next = PKG_NOBODY,
			.location = dependency->location, .down = dependency->down,
		};
		if (edge->down)
			continue;
		edge->next = pkg->settings[edge->to].successors;
		pkg->settings[edge->to].successors = (u16)(index * CONF_DEPENDENCIES_MAX + i);
		needs++;
	}
	return needs;
}

/* Kahn's algorithm. conf_check() has refused cycles. */
static void sort_by_depth(struct pkg *pkg, const struct conf *conf)
{
	u8 needs[CONF_PACKAGES_MAX];
	u16 count = 0;

	for (u16 i = 0; i < pkg->settings_count; i++) {
		needs[i] = edges_take(pkg, i, &conf->package[i].placement);
		if (!needs[i])
			pkg->by_depth[count++] = i;
	}
	for (u16 i = 0; i < count; i++) {
		const struct pkg_settings *settings = &pkg->settings[pkg->by_depth[i]];

		pkg_for_each_successor(edge, pkg, settings) {
			if (--needs[edge->from])
				continue;
			pkg->settings[edge->from].depth = (u16)(settings->depth + 1);
			pkg->by_depth[count++] = edge->from;
		}
	}
	core_assert(count == pkg->settings_count);
}

/* A multi-node package has its turn after the failover packages that it needs. */
static void ranks_inherit(const struct pkg *pkg, u32 *rank)
{
	for (u16 i = 0; i < pkg->settings_count; i++) {
		const struct pkg_settings *settings = &pkg->settings[pkg->by_depth[i]];

		rank[pkg->by_depth[i]] = settings->rank;
		pkg_for_each_edge(edge, settings)
			if (settings->multi && !edge->down && rank[edge->to] > rank[edge->from])
				rank[edge->from] = rank[edge->to];
	}
}

/* By rank, then by depth, then those without preferences, then as in the configuration. */
static void sort_by_turn(struct pkg *pkg)
{
	u32 key[CONF_PACKAGES_MAX];

	ranks_inherit(pkg, key);
	for (u16 i = 0; i < pkg->settings_count; i++) {
		u16 at = i;

		key[i] = key[i] << 16 | (u32)pkg->settings[i].depth << 1 |
			 !!pkg->settings[i].preference_count;
		for (; at && key[pkg->by_turn[at - 1]] > key[i]; at--)
			pkg->by_turn[at] = pkg->by_turn[at - 1];
		pkg->by_turn[at] = i;
	}
	for (u16 i = 0; i < pkg->settings_count; i++)
		pkg->settings[pkg->by_turn[i]].turn = i;
}

void pkg_graph_build(struct pkg *pkg, const struct conf *conf)
{
	nodes_take(pkg, &conf->cluster);
	for (u16 i = 0; i < pkg->settings_count; i++) {
		const struct conf_package *from = &conf->package[i];
		struct pkg_settings *settings = &pkg->settings[i];

		settings->rank = from->priority ? from->priority : PKG_RANK_NONE;
		if (settings->multi)
			settings->rank = PKG_RANK_MULTI_NODE;
		settings->successors = PKG_NOBODY;
		settings->successor_timeout_ns = from->successor_halt_timeout_ns;
		memcpy(settings->weight, from->placement.weight, sizeof(settings->weight));
	}
	pkg_after_build(pkg, conf);
	pkg_prefer_build(pkg, conf);
	sort_by_depth(pkg, conf);
	sort_by_turn(pkg);
}
