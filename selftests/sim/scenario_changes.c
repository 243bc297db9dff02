// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Changes of a running cluster (rules 12 and 13). The nodes take each generation over at
 * random times, up to several leases apart.
 */
#include "scenario.h"

#define ROUND_NS	(50 * SIM_NS_PER_MS)

/**
 * struct change - what cmapplyconf and cmclconfd know
 * @plan: sets @next when all have the generation before; false: not now
 * @behind, @agreed: bit masks of the nodes that have yet to take @next; that have checked it
 */
static struct change {
	bool (*plan)(struct sim_world *world);
	struct sim_conf next;
	struct conf_timing goal;
	u32 behind, agreed;
	u64 ready_ns;
	bool faults;
} change;

static u32 roll(struct sim_world *world, u32 below)
{
	return sim_rng_below(&world->rng_fault, below);
}

static u32 everyone(const struct sim_world *world)
{
	return (1u << world->params.nodes) - 1;
}

/* What cmcld and the leader check before a commit. */
static bool agrees(struct sim_world *world, u32 node)
{
	const struct sim_user *user = &world->node[node].user;
	const struct core_view *view = sim_user_view(world, node);
	struct member_wait wait;

	if (!view || user->stopped || !sim_node_runs(world, node) ||
	    member_phase(user->member) != MEMBER_PHASE_MEMBER ||
	    member_waits(user->member, sim_node_clock(world, node), &wait, 1))
		return false;
	for (u16 i = 0; i < view->count; i++)
		if (!world->node[view->member[i].id - 1].user.alive)
			return false;
	return true;
}

static void strike(struct sim_world *world)
{
	static const enum sim_fault faults[] = {
		SIM_FAULT_ISOLATE, SIM_FAULT_ISOLATE, SIM_FAULT_CRASH, SIM_FAULT_PARTITION,
		SIM_FAULT_STOP_CMCLD, SIM_FAULT_KILL_CMCLD, SIM_FAULT_CUT_PAIR,
	};
	enum sim_fault fault = faults[roll(world, sizeof(faults) / sizeof(faults[0]))];
	u32 victim = roll(world, world->params.nodes);

	sim_nemesis_strike(world, fault, victim, (1 + roll(world, 4)) * world->params.timeout_ns);
}

/* Once the faults have ended it returns to the first configuration, and quickly. */
static void round_run(struct sim_world *world, struct sim_event *event)
{
	bool over = world->nemesis.over;

	if (!change.behind && world->now_ns >= change.ready_ns && change.plan(world))
		change.behind = everyone(world) & ~change.next.absent;
	for (u32 node = 0; node < world->params.nodes; node++) {
		u64 interval_ns = world->node[node].conf.timing.interval_ns;

		if (!(change.behind >> node & 1) || (!over && roll(world, 20)) ||
		    !sim_conf_take(world, node, &change.next))
			continue;
		change.behind &= ~(1u << node);
		/* The module restarts its timer; here a new interval begins with the next tick. */
		change.ready_ns = world->now_ns + interval_ns;
		if (change.faults && !over && !roll(world, 6))
			strike(world);
	}
	event->at_ns = world->now_ns + ROUND_NS;
	sim_queue_put(&world->queue, event);
}

static void begin(struct sim_world *world, bool (*plan)(struct sim_world *world))
{
	struct sim_event event = { .fn = round_run, .node = SIM_NOBODY, .at_ns = world->now_ns };

	change = (struct change){ .plan = plan, .next = sim_conf_first(world) };
	change.goal = change.next.timing;
	sim_queue_put(&world->queue, &event);
}

/* -- timing: L 0.5 to 3 and the margin 1 to 9 times the first one, I from L / 8 to L / 20 -- */

static bool timing_plan(struct sim_world *world)
{
	struct conf_timing *goal = &change.goal;

	for (u32 node = 0; node < world->params.nodes; node++)
		if (!agrees(world, node))
			return false;
	if (world->nemesis.over) {
		*goal = sim_conf_first(world).timing;
	} else if (conf_timing_same(change.next.timing, *goal) || !roll(world, 4)) {
		goal->timeout_ns = world->params.timeout_ns / 2 * (1 + roll(world, 6));
		goal->wait_ns = goal->timeout_ns;
		goal->interval_ns = goal->timeout_ns / (8 + roll(world, 13));
		goal->margin_ns = world->params.margin_ns * (1 + 4 * roll(world, 3));
		goal->wait_margin_ns = goal->margin_ns;
	}
	if (conf_timing_same(change.next.timing, *goal))
		return false;
	change.next.timing = conf_timing_next(change.next.timing, *goal);
	return true;
}

static void calm_begin(struct sim_world *world)
{
	begin(world, timing_plan);
	world->check.healthy = everyone(world);
}

static void faults_begin(struct sim_world *world)
{
	begin(world, timing_plan);
	change.faults = true;
	world->params.reboot = true;
}

/* -- nodes: n3 dies and is removed, but boots meanwhile; then it is added again -- */

#define REMOVED		2
#define OTHERS		0x3u

static bool nodes_plan(struct sim_world *world)
{
	const u16 id = REMOVED + 1;
	u32 node = roll(world, REMOVED);
	const struct core_view *view = sim_user_view(world, node);

	if (change.next.absent) {
		change.next.absent = 0;
		change.agreed = 0;
		return true;
	}
	if (world->nemesis.over || core_view_find(view, id) >= 0) {
		change.agreed = 0;
		for (node = 0; node < REMOVED; node++)
			member_bar(world->node[node].user.member, NULL, 0);
		if (!world->nemesis.over && check_together(world))
			story_off(world, REMOVED);
		return false;
	}
	if (!roll(world, change.agreed ? 3 : 30))
		sim_node_power_on(world, REMOVED);
	if (!roll(world, 4) && agrees(world, node) &&
	    !member_bar(world->node[node].user.member, &id, 1))
		change.agreed |= 1u << node;
	if (change.agreed == OTHERS)
		change.next.absent = 1u << REMOVED;
	return change.next.absent;
}

static void nodes_begin(struct sim_world *world)
{
	begin(world, nodes_plan);
	world->check.healthy = OTHERS;
}

const struct scenario scenario_changes[] = {
	{ "timing-calm", "the timing changes again and again, and no node goes down",
	  3, false, 0, calm_begin, NULL, NULL },
	{ "timing-faults", "nodes fail while their timings differ",
	  4, true, 0, faults_begin, NULL, NULL },
	{ "node-removed", "a dead node boots while it is being removed",
	  3, true, 0, nodes_begin, NULL, NULL },
	{ NULL, NULL, 0, false, 0, NULL, NULL, NULL },
};
