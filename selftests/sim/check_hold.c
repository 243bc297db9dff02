// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * One live holder of each thing at a time, in real time: from the moment that it was
 * told so until it lets go, its last CPU has stopped, or it has left the cluster.
 */
#include "sim_world.h"

static void one_holder(struct sim_world *world, u32 node, u32 thing)
{
	u32 other;

	if (sim_gates_block(world, node) || world->check.forked)
		return;
	for (other = 0; other < world->params.nodes; other++)
		if (other != node && world->check.holds[other][thing] &&
		    check_can_act(world, other))
			check_fail(world, "one holder of a thing",
				   "thing %u is held by n%u and n%u", thing, node + 1, other + 1);
}

void check_granted(struct sim_world *world, u32 node, u32 thing)
{
	sim_trace(world, node, "holds", "thing %u", thing);
	if (!world->node[node].kernel.armed)
		check_fail(world, "a member is armed", "n%u holds thing %u disarmed", node + 1,
			   thing);
	one_holder(world, node, thing);
	world->check.holds[node][thing] = true;
	world->check.grants++;
	sim_gates_mode(world, node);
}

void check_released(struct sim_world *world, u32 node, u32 thing)
{
	world->check.holds[node][thing] = false;
}

bool check_holds_any(const struct sim_world *world, u32 node)
{
	return memchr(world->check.holds[node], true, sizeof(world->check.holds[node]));
}

void check_holds_end(struct sim_world *world, u32 node)
{
	memset(world->check.holds[node], 0, sizeof(world->check.holds[node]));
}

void check_holds_thawed(struct sim_world *world, u32 node)
{
	u32 thing;

	for (thing = 0; thing < SIM_THINGS_MAX; thing++)
		if (world->check.holds[node][thing])
			one_holder(world, node, thing);
}
