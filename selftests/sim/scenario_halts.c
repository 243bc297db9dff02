// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A halted cluster (rules 9 and 13): handovers, removals and older configurations. In each
 * story the nodes first leave one by one, in an order that the seed draws.
 */
#include "scenario.h"
#include "sim_handover.h"

#define FORMS	"who may form a halted cluster does"

enum { LEAVE, HALTED, JUDGE };

/**
 * struct halt
 * @order: of leaving; the first @leavers of them leave
 * @halted: they have left
 * @must_form: mask of the nodes that have to be members when the story is judged
 */
static struct halt {
	u32 order[SIM_NODES_MAX];
	u32 leavers, left;
	void (*halted)(struct sim_world *world);
	u32 must_form;
} halt;

static u32 roll(struct sim_world *world, u32 below)
{
	return sim_rng_below(&world->rng_fault, below);
}

static u32 everyone(const struct sim_world *world)
{
	return (1u << world->params.nodes) - 1;
}

static u32 last(const struct sim_world *world)
{
	return halt.order[world->params.nodes - 1];
}

static u32 writes(struct sim_world *world)
{
	return roll(world, 2) ? SIM_HANDOVER_WHOLE : roll(world, 2 * world->params.nodes);
}

static void begin(struct sim_world *world, u32 leavers, void (*halted)(struct sim_world *world))
{
	halt = (struct halt){ .leavers = leavers, .halted = halted };
	for (u32 node = 0; node < world->params.nodes; node++) {
		u32 at = roll(world, node + 1);

		halt.order[node] = halt.order[at];
		halt.order[at] = node;
	}
	story_later(world, 1, LEAVE);
}

static void split(struct sim_world *world, u32 side)
{
	for (u32 a = 0; a < world->params.nodes; a++)
		for (u32 b = 0; b < world->params.nodes; b++)
			if (side >> a & 1 && !(side >> b & 1))
				story_cut(world, a, b, true);
}

static void start(struct sim_world *world, u32 mask)
{
	for (u32 node = 0; node < world->params.nodes; node++)
		if (mask >> node & 1)
			sim_node_power_on(world, node);
}

/* Then all are configured again, for the calm end of the world. */
static void judge(struct sim_world *world)
{
	for (u32 node = 0; node < world->params.nodes; node++)
		if (halt.must_form >> node & 1 && !sim_user_view(world, node))
			check_fail(world, FORMS, "n%u of mask %#x", node + 1, halt.must_form);
	for (u32 node = 0; node < world->params.nodes; node++) {
		story_off(world, node);
		world->node[node].conf = sim_conf_first(world);
	}
	sim_net_heal(&world->net);
}

static void then(struct sim_world *world, u32 stage)
{
	if (stage == JUDGE) {
		judge(world);
	} else if (stage == HALTED) {
		halt.halted(world);
		story_later(world, 16 * world->params.timeout_ns, JUDGE);
	} else if (halt.left == halt.leavers) {
		story_later(world, world->params.interval_ns, HALTED);
	} else {
		sim_user_leave(world, halt.order[halt.left]);
		halt.left += !world->node[halt.order[halt.left]].user.alive;
		story_later(world, world->params.interval_ns, LEAVE);
	}
}

/* -- halt-any: cmhaltcl, perhaps interrupted; all start on two sides of any cut -- */

static void any_halted(struct sim_world *world)
{
	bool done = sim_handover_halt(world, last(world), writes(world));
	u32 side = roll(world, everyone(world) + 1);

	if (2 * (u32)__builtin_popcount(side) < world->params.nodes)
		side = everyone(world) & ~side;
	if (done)
		halt.must_form = side;
	split(world, side);
	for (u32 node = 0; node < world->params.nodes && done; node++)
		if (!(side >> node & 1))
			story_cut(world, node, SIM_ARBITER, true);
	start(world, everyone(world));
}

static void any_begin(struct sim_world *world)
{
	begin(world, world->params.nodes, any_halted);
}

/* -- halt-beside: the others try a handover while the last member runs on, cut off -- */

static void beside_halted(struct sim_world *world)
{
	split(world, 1u << last(world));
	sim_handover_halt(world, halt.order[0], SIM_HANDOVER_WHOLE);
	start(world, everyone(world));
	halt.must_form = 1u << last(world);
}

static void beside_begin(struct sim_world *world)
{
	begin(world, world->params.nodes - 1, beside_halted);
}

/* -- removed-down: any nodes are removed, some out of reach; they start, cut off -- */

static void down_halted(struct sim_world *world)
{
	u32 removed = 1 + roll(world, everyone(world) - 1), away = removed & roll(world, ~0u);
	u32 leader = __builtin_ctz(~removed);

	if (roll(world, 2))
		sim_handover_halt(world, last(world), writes(world));
	split(world, away);
	if (sim_handover_remove(world, leader, removed, 0, writes(world)))
		halt.must_form = everyone(world) & ~removed;
	sim_net_heal(&world->net);
	split(world, removed);
	start(world, everyone(world));
}

static void down_begin(struct sim_world *world)
{
	begin(world, world->params.nodes, down_halted);
}

/* -- removed-tie: one of two is removed; it reaches the arbiter, and the other does not -- */

static void tie_halted(struct sim_world *world)
{
	sim_handover_halt(world, 0, SIM_HANDOVER_WHOLE);
	split(world, 1);
	sim_handover_remove(world, 0, 2, 0, SIM_HANDOVER_WHOLE);
	story_cut(world, 0, SIM_ARBITER, true);
	start(world, everyone(world));
	halt.must_form = 1;
}

static void tie_begin(struct sim_world *world)
{
	begin(world, world->params.nodes, tie_halted);
}

/* -- lost-site: the last member is off and removed by the override; it boots again -- */

static void site_halted(struct sim_world *world)
{
	u32 lost = 1u << last(world);

	story_off(world, last(world));
	sim_handover_remove(world, halt.order[0], lost, lost, SIM_HANDOVER_WHOLE);
	start(world, everyone(world));
	halt.must_form = everyone(world) & ~lost;
}

static void site_begin(struct sim_world *world)
{
	begin(world, world->params.nodes, site_halted);
}

/* -- restored: one node has an older configuration, and joins or forms -- */

static void restored_halted(struct sim_world *world)
{
	struct sim_conf first = sim_conf_first(world);
	struct sim_conf next = sim_conf_next(world, &first, first.generation + 1);

	for (u32 at = 1; at < world->params.nodes; at++)
		sim_conf_take(world, halt.order[at], &next);
	start(world, everyone(world));
	halt.must_form = everyone(world);
}

static void restored_begin(struct sim_world *world)
{
	begin(world, 1 + roll(world, world->params.nodes), restored_halted);
}

const struct scenario scenario_halts[] = {
	{ "halt-any", "after a planned halt any majority forms, and no minority",
	  0, true, 0, any_begin, NULL, then },
	{ "halt-beside", "a handover is tried while the last member still runs",
	  3, false, 0, beside_begin, NULL, then },
	{ "removed-down", "nodes that were removed from a halted cluster start again",
	  5, false, 0, down_begin, NULL, then },
	{ "removed-tie", "a node that was removed with the arbiter's vote asks for that vote",
	  2, true, 0, tie_begin, NULL, then },
	{ "lost-site", "a node that was stated to be off comes back",
	  3, false, 0, site_begin, NULL, then },
	{ "restored", "a node with an older configuration joins or forms",
	  3, false, 0, restored_begin, NULL, then },
	{ NULL, NULL, 0, false, 0, NULL, NULL, NULL },
};
