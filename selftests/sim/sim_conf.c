// SPDX-License-Identifier: GPL-2.0-or-later
#include "core_change.h"
#include "sim_world.h"

struct sim_conf sim_conf_first(const struct sim_world *world)
{
	const struct sim_params *params = &world->params;

	return (struct sim_conf){
		.timing = { params->interval_ns, params->timeout_ns, params->timeout_ns },
	};
}

void sim_conf_fill(const struct sim_world *world, u32 node, struct member_config *config)
{
	const struct sim_params *params = &world->params;
	const struct sim_conf *conf = &world->node[node].conf;

	*config = (struct member_config){
		.cluster = SIM_CLUSTER,
		.incarnation = world->node[node].user.incarnation,
		.interval_ns = conf->timing.interval_ns,
		.timeout_ns = conf->timing.timeout_ns,
		.wait_timeout_ns = conf->timing.wait_ns,
		.toc_margin_ns = params->margin_ns,
		.form_wait_ns = 4 * params->timeout_ns,
		.node_id = node + 1,
		.has_arbiter = params->arbiter,
	};
	for (u32 i = 0; i < params->nodes; i++)
		if (!(conf->absent >> i & 1))
			config->node[config->node_count++] = i + 1;
}

static void peers_take(struct sim_world *world, u32 node, u32 absent)
{
	struct core *core = world->node[node].kernel.core;

	for (u32 peer = 0; peer < world->params.nodes; peer++) {
		if (peer == node)
			continue;
		if (!(absent >> peer & 1))
			core_peer_set(core, peer + 1, world->params.paths);
		else if (core_peer_remove(core, peer + 1) == -EBUSY)
			check_fail(world, "a removed node is no member", "n%u at n%u", peer + 1,
				   node + 1);
	}
}

bool sim_conf_take(struct sim_world *world, u32 node, const struct sim_conf *conf)
{
	struct sim_node *n = &world->node[node];
	struct member_config config;
	int err;

	if (!n->user.alive) {
		n->conf = *conf;
		return true;
	}
	if (n->user.stopped || n->frozen)
		return false;
	err = core_timing_set(n->kernel.core, conf->timing.interval_ns, conf->timing.timeout_ns,
			      sim_node_clock(world, node));
	sim_kernel_after(world, node);
	if (err)
		return false;
	peers_take(world, node, conf->absent);
	n->conf = *conf;
	sim_conf_fill(world, node, &config);
	err = member_configure(n->user.member, &config);
	core_assert(!err);
	sim_trace(world, node, "conf", "L %u ms, W %u ms, absent %#x",
		  (u32)(conf->timing.timeout_ns / SIM_NS_PER_MS),
		  (u32)(conf->timing.wait_ns / SIM_NS_PER_MS), conf->absent);
	return true;
}
