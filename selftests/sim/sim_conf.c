// SPDX-License-Identifier: GPL-2.0-or-later
#include "core_change.h"
#include "sim_world.h"

struct sim_conf sim_conf_first(const struct sim_world *world)
{
	const struct sim_params *params = &world->params;

	return (struct sim_conf){
		.timing = { params->interval_ns, params->timeout_ns, params->timeout_ns,
			    params->margin_ns, params->margin_ns },
		.generation = 1,
	};
}

struct sim_conf sim_conf_next(struct sim_world *world, const struct sim_conf *conf, u64 generation)
{
	struct sim_conf next = *conf;

	next.generation = generation;
	next.parent = conf->change;
	next.change = ++world->changes;
	next.steps++;
	return next;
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
		.toc_margin_ns = conf->timing.wait_margin_ns,
		.outage_ns = SIM_OUTAGE_TIMEOUTS * world->params.timeout_ns,
		.disk_ns = 2 * params->timeout_ns,
		.form_wait_ns = (params->patient ? 600 : 4) * params->timeout_ns,
		.isolation_ns = world->params.isolation_ns,
		.return_ns = SIM_RETURN_TIMEOUTS * params->timeout_ns,
		.generation = conf->generation,
		.checksum = conf->change + 1,
		.arbiter_check_ns = 5 * params->timeout_ns,
		.fencing = params->power.fencing,
		.asks = true,
		.node_id = node + 1,
		.has_arbiter = params->arbiter,
		.smart_quorum = params->smart_quorum,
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
	n->used = *conf;
	sim_conf_fill(world, node, &config);
	err = member_configure(n->user.member, &config);
	core_assert(!err);
	sim_trace(world, node, "conf", "L %u ms, W %u ms, absent %#x",
		  (u32)(conf->timing.timeout_ns / SIM_NS_PER_MS),
		  (u32)(conf->timing.wait_ns / SIM_NS_PER_MS), conf->absent);
	check_configurations(world, node);
	return true;
}

/* The members of the view of @node, if all are at rest and in reach of @from; else 0. */
static u32 members_at_rest(struct sim_world *world, u32 from, u32 node)
{
	const struct core_view *view = sim_user_view(world, node);
	u32 mask = 0;

	for (u16 i = 0; view && i < view->count; i++) {
		u32 peer = view->member[i].id - 1;
		const struct core_view *theirs = sim_user_view(world, peer);
		const struct sim_node *n = &world->node[peer];

		if (!theirs || theirs->hash != view->hash || n->user.stopped || n->frozen ||
		    n->staged || n->used.generation != n->conf.generation ||
		    world->net.cut[from][peer][0] || member_quorum_lost(n->user.member) ||
		    member_phase(n->user.member) != MEMBER_PHASE_MEMBER)
			return 0;
		mask |= 1u << peer;
	}
	return mask;
}

static void members_take(struct sim_world *world, u32 members, const struct sim_conf *conf)
{
	for (; members; members &= members - 1) {
		sim_trace(world, __builtin_ctz(members), "conf", "change %u is generation %u",
			  conf->change, (u32)conf->generation);
		sim_conf_take(world, __builtin_ctz(members), conf);
	}
}

void sim_conf_edit(struct sim_world *world, u32 node, bool prepared)
{
	u32 members = members_at_rest(world, node, node);
	const struct sim_conf *own = &world->node[node].conf;
	struct sim_conf next;
	u64 era;

	/* The command would fetch a newer one first. */
	for (u32 peer = 0; peer < world->params.nodes; peer++)
		if (sim_node_runs(world, peer) &&
		    world->node[peer].conf.generation > own->generation)
			return;
	if (!members)
		return;
	era = sim_user_view(world, node)->epoch / MEMBER_ERA_EPOCHS * MEMBER_ERA_EPOCHS;
	next = sim_conf_next(world, own, (era > own->generation ? era : own->generation) + 1);
	if (prepared)
		next.prepared = next.generation;
	members_take(world, members, &next);
}

void sim_conf_fetch(struct sim_world *world, u32 node)
{
	struct sim_node *n = &world->node[node];

	for (u32 peer = 0; peer < world->params.nodes; peer++)
		if (sim_node_runs(world, peer) && !world->net.cut[node][peer][0] && !n->staged &&
		    world->node[peer].conf.generation > n->conf.generation)
			n->conf = world->node[peer].conf;
}

static void offer(struct sim_world *world, u32 node)
{
	const struct sim_conf *conf = &world->node[node].conf;

	for (u32 peer = 0; peer < world->params.nodes; peer++) {
		const struct sim_node *n = &world->node[peer];

		if (sim_user_view(world, peer) && n->used.generation < conf->generation &&
		    conf->prepared <= n->used.generation && conf->absent == n->used.absent &&
		    member_may_catch_up(n->user.member, conf->generation))
			members_take(world, members_at_rest(world, node, peer), conf);
	}
}

static void epochs_tell(struct sim_world *world, u32 node)
{
	struct member_event seen = { .type = MEMBER_EVENT_EPOCH_SEEN };
	struct member_disk disk;

	for (u32 peer = 0; peer < world->params.nodes; peer++)
		if (sim_node_runs(world, peer) && !world->net.cut[node][peer][0] &&
		    sim_disk_read(world, peer, &disk) && member_disk_epoch(&disk) > seen.epoch)
			seen.epoch = member_disk_epoch(&disk);
	if (member_era_later(seen.epoch, 0))
		sim_user_event(world, node, &seen, NULL);
}

static void answered(struct sim_world *world, struct sim_event *event)
{
	struct member_event answer = { .type = MEMBER_EVENT_GENERATION };
	u32 node = event->node;
	struct sim_node *n = &world->node[node];

	if (n->kernel.armed)
		return;
	sim_conf_fetch(world, node);
	offer(world, node);
	epochs_tell(world, node);
	answer.generation = n->conf.generation;
	sim_user_event(world, node, &answer, NULL);
}

void sim_conf_ask(struct sim_world *world, u32 node)
{
	struct sim_node *n = &world->node[node];
	struct sim_event event = {
		.fn = answered, .node = node, .boot = n->boot, .life = n->user.life,
		.at_ns = world->now_ns + world->params.interval_ns / 4,
	};

	sim_trace(world, node, "conf", "asks for a generation above %u", (u32)n->conf.generation);
	sim_queue_put(&world->queue, &event);
}
