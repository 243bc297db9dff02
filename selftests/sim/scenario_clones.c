// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A copy of a member sends heartbeats and asks to join (rule 18).  A cmcld that was cut off while
 * it started does that.
 */
#include "scenario.h"

#include <stdlib.h>

#include "core_state.h"

static struct core copy;

static void join_send(struct sim_world *world, u32 from, u32 to)
{
	struct sim_envelope *envelope = calloc(1, sizeof(*envelope));

	core_assert(envelope);
	envelope->kind = SIM_ENVELOPE_MEMBER;
	envelope->message.cluster = SIM_CLUSTER;
	envelope->message.incarnation = copy.config.incarnation;
	envelope->message.from = copy.config.node_id;
	envelope->message.type = MEMBER_MESSAGE_JOIN;
	sim_net_post(world, from, to, envelope, sizeof(*envelope));
}

static void clone_speaks(struct sim_world *world, u32 node)
{
	u8 buf[CORE_HB_SIZE];

	for (u32 peer = 0; peer < world->params.nodes; peer++) {
		if (peer == node)
			continue;
		for (u32 path = 0; path < world->params.paths; path++)
			if (core_transmit(&copy, peer + 1, path, world->now_ns, buf) > 0)
				sim_net_datagram(world, node, peer, path, buf, sizeof(buf));
		join_send(world, node, peer);
	}
	story_later(world, world->params.interval_ns, node);
}

static void clone_boots(struct sim_world *world)
{
	u32 node = sim_rng_below(&world->rng_fault, world->params.nodes);
	struct core_config config = world->node[node].kernel.core->config;

	config.incarnation = sim_rng_next(&world->rng_fault) | 1;
	core_assert(!core_init(&copy, &config, world->now_ns));
	for (u32 peer = 0; peer < world->params.nodes; peer++)
		if (peer != node)
			core_assert(!core_peer_add(&copy, peer + 1, world->params.paths));
	world->check.healthy = (1u << world->params.nodes) - 1;
	clone_speaks(world, node);
}

const struct scenario scenario_clones[] = {
	{ "clone-speaks", "a copy of a member speaks, and no node goes down",
	  0, true, 0, clone_boots, NULL, clone_speaks },
	{ NULL, NULL, 0, false, 0, NULL, NULL, NULL },
};
