// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_pkg_snapshot.h"

#include <pkg/pkg_run.h>
#include <pkg/pkg_solo.h>

#include "cmcld_member.h"
#include "cmcld_publish.h"

static void unlisted_add(const struct cmcld *cmcld, u16 index, struct cmcld_snapshot *snapshot)
{
	const struct conf_package *package = &cmcld->conf->package[index];
	const struct conf_cluster *cluster = &cmcld->conf->cluster;

	for (u16 i = 0; i < cluster->node_count && snapshot->unlisted_count < CONF_NODES_MAX; i++) {
		struct pkg_status *status = &snapshot->unlisted[snapshot->unlisted_count].status;
		u16 node = cluster->node[i].id, k = 0;

		while (k < package->node_count && package->node[k].id != node)
			k++;
		if (k < package->node_count)
			continue;
		pkg_status_on(cmcld_pkg_library(cmcld), index, node, status);
		if (status->node == node)
			snapshot->unlisted[snapshot->unlisted_count++].package = index;
	}
}

void cmcld_pkg_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot)
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;
	const struct pkg *pkg = cmcld_pkg_library(cmcld);
	/* Nothing is committed in an open tie, which can last, but this node's packages run on. */
	bool tie_is_open = member_power_awaits(cmcld_member_library(cmcld)) &&
			   !snapshot->isolated.now;
	u16 count = 0;

	for (u16 i = 0; i < cmcld->conf->package_count; i++) {
		const struct conf_package *package = &cmcld->conf->package[i];

		pkg_status_get(pkg, i, &snapshot->package[i]);
		snapshot->observed[i] = tie_is_open &&
					pkg_run_observe(pkg, i, &snapshot->package[i]);
		snapshot->solo_commands[i] = pkg_solo_commands(pkg, i);
		if (package->type == CONF_FAILOVER)
			continue;
		core_assert(count + package->node_count <= CONF_INSTANCES_MAX);
		snapshot->instance_first[i] = count;
		for (u16 k = 0; k < package->node_count; k++)
			pkg_status_on(pkg, i, package->node[k].id, &snapshot->instance[count++]);
		unlisted_add(cmcld, i, snapshot);
	}
	pkg_failover_take(pkg, &snapshot->failover_members, snapshot->failover);
	for (u16 i = 0; i < cluster->node_count; i++) {
		snapshot->node[i].standby = pkg_in_standby(pkg, cluster->node[i].id);
		for (u8 c = 0; c < cluster->placement.capacities.count; c++)
			snapshot->node[i].used[c] = pkg_capacity_used(pkg, cluster->node[i].id, c);
	}
}
