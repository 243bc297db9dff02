// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Heartbeats between two sides are cut, in one direction or both, while sessions work (rule 6).
 * All members promise at once, when each has missed only some of the others.  Or the cut is
 * partial, and the largest set stays (rule 2).
 */
#include "scenario.h"

#define SPLIT	"one whole side survives a cut of heartbeats"
#define ONE	"loss in one direction costs one node"
#define LARGEST	"the largest set that can choose a view survives a partial cut"
#define SMART	(SCENARIO_ARBITER | SCENARIO_SMART)

enum stage { STAGE_CUT, STAGE_JUDGE, STAGE_HEAL };

static u32 everyone(const struct sim_world *world)
{
	return (1u << world->params.nodes) - 1;
}

static void cut(struct sim_world *world)
{
	u32 nodes = world->params.nodes, side;
	bool both_ways = sim_rng_below(&world->rng_fault, 2);
	bool outwards = sim_rng_below(&world->rng_fault, 2);

	do
		side = 1 + sim_rng_below(&world->rng_fault, everyone(world));
	while (2 * (u32)__builtin_popcount(side) > nodes);
	story(world)->flag[0] = side;
	if (2 * (u32)__builtin_popcount(side) < nodes)
		world->check.healthy = everyone(world) & ~side;
	for (u32 from = 0; from < nodes; from++)
		for (u32 to = 0; to < nodes; to++)
			if ((side >> from ^ side >> to) & 1 &&
			    (both_ways || outwards == (side >> from & 1)))
				story_deaf(world, from, to, true);
	story_later(world, 4 * world->params.timeout_ns, STAGE_JUDGE);
}

static void judge(struct sim_world *world)
{
	u32 side = story(world)->flag[0], members = 0;

	for (u32 node = 0; node < world->params.nodes; node++)
		if (sim_user_view(world, node))
			members |= 1u << node;
	if (members != side && members != (everyone(world) & ~side))
		check_fail(world, SPLIT, "the side %#x was cut off, %#x are members", side,
			   members);
}

static void then(struct sim_world *world, u32 stage)
{
	if (stage == STAGE_CUT)
		cut(world);
	else
		judge(world);
}

static void begin(struct sim_world *world)
{
	story_later(world, sim_rng_below(&world->rng_fault, world->params.timeout_ns), STAGE_CUT);
}

/* -- one-way-*: a node cannot send or cannot receive -- */

static void one_way_judge(struct sim_world *world)
{
	u32 members = 0;

	for (u32 node = 0; node < world->params.nodes; node++) {
		const struct core_view *view = sim_user_view(world, node);

		members += view && view->count == world->params.nodes - 1;
	}
	if (members != world->params.nodes - 1)
		check_fail(world, ONE, "%u members are left", members);
}

static void node_then(struct sim_world *world, u32 stage)
{
	u32 faulty = sim_rng_below(&world->rng_fault, world->params.nodes);

	if (stage == STAGE_JUDGE) {
		one_way_judge(world);
		return;
	}
	for (u32 node = 0; node < world->params.nodes; node++)
		if (node != faulty)
			story_one_way(world, faulty, node);
	if (world->params.nodes == 2)
		story_cut(world, faulty, SIM_ARBITER, true);
	world->check.healthy = everyone(world) & ~(1u << faulty);
	story_later(world, 4 * world->params.timeout_ns, STAGE_JUDGE);
}

static void pair_then(struct sim_world *world, u32 stage)
{
	u32 third = sim_rng_below(&world->rng_fault, 3);

	if (stage == STAGE_JUDGE) {
		one_way_judge(world);
		return;
	}
	story_one_way(world, (third + 1) % 3, (third + 2) % 3);
	world->check.healthy = 1u << third;
	story_later(world, 4 * world->params.timeout_ns, STAGE_JUDGE);
}

/* -- partial-*: a node loses some of the others, and the rest hear everybody -- */

enum { SURVIVORS, SIZE };

/* Draws @count nodes of @among. */
static u32 some_of(struct sim_world *world, u32 among, u32 count)
{
	u32 drawn = 0;

	while ((u32)__builtin_popcount(drawn) < count)
		drawn |= among & 1u << sim_rng_below(&world->rng_fault, world->params.nodes);
	return drawn;
}

/* Cuts @node from @others. The seed decides the directions, and whether sessions are lost. */
static void partial_cut(struct sim_world *world, u32 node, u32 others)
{
	for (u32 other = 0; other < world->params.nodes; other++) {
		if (!(others >> other & 1))
			continue;
		story_one_way(world, node, other);
		if (world->params.seed % 3 == 0)
			story_one_way(world, other, node);
	}
}

/* Expects a view of @size members with all of @survivors, by @timeouts from now. */
static void partial_expect(struct sim_world *world, u32 survivors, u32 size, u32 timeouts)
{
	world->check.healthy = story(world)->flag[SURVIVORS] = survivors;
	story(world)->flag[SIZE] = size;
	story_later(world, timeouts * world->params.timeout_ns, STAGE_JUDGE);
}

static void partial_judge(struct sim_world *world)
{
	u32 size = story(world)->flag[SIZE], members = 0;

	for (u32 node = 0; node < world->params.nodes; node++) {
		const struct core_view *view = sim_user_view(world, node);

		if (sim_node_runs(world, node) && view && view->count == size)
			members |= 1u << node;
	}
	if ((u32)__builtin_popcount(members) != size || story(world)->flag[SURVIVORS] & ~members)
		check_fail(world, LARGEST, "%#x have a view of %u", members, size);
}

/* Draws the faulty node, with a preference for the first one, which is the coordinator. */
static u32 partial_faulty(struct sim_world *world)
{
	if (sim_rng_below(&world->rng_fault, 2))
		return 0;
	return sim_rng_below(&world->rng_fault, world->params.nodes);
}

static void partial_then(struct sim_world *world, u32 stage)
{
	u32 nodes = world->params.nodes, faulty, rest, lost;

	if (stage == STAGE_JUDGE) {
		partial_judge(world);
		return;
	}
	faulty = partial_faulty(world);
	rest = everyone(world) & ~(1u << faulty);
	lost = some_of(world, rest, nodes == 4 ? 2 :
		       1 + sim_rng_below(&world->rng_fault, nodes - 2));
	partial_cut(world, faulty, lost);
	/* Either end of a single link may go. */
	partial_expect(world, __builtin_popcount(lost) == 1 ? rest & ~lost : rest, nodes - 1, 2);
}

/* The cut ends within the longest pause that a majority forgives (rule 29). */
static void heals_then(struct sim_world *world, u32 stage)
{
	u64 timeout_ns = world->params.timeout_ns;

	if (stage == STAGE_JUDGE) {
		partial_judge(world);
	} else if (stage == STAGE_HEAL) {
		sim_net_heal(&world->net);
	} else {
		partial_cut(world, 0, some_of(world, everyone(world) & ~1u, 2));
		story_later(world, sim_rng_range(&world->rng_fault, timeout_ns / 2,
						 timeout_ns / 10 * 7), STAGE_HEAL);
		partial_expect(world, everyone(world), world->params.nodes, 2);
	}
}

/* The two that are lost look like a part of a larger set, but their cmclds have stopped. */
static void stopped_then(struct sim_world *world, u32 stage)
{
	u32 lost;

	if (stage == STAGE_JUDGE) {
		partial_judge(world);
		return;
	}
	lost = some_of(world, everyone(world) & ~1u, 2);
	partial_cut(world, 0, lost);
	for (u32 node = 0; node < world->params.nodes; node++)
		if (lost >> node & 1)
			story_stop(world, node, 4);
	partial_expect(world, everyone(world) & ~lost, world->params.nodes - 2, 2);
}

/* Three of four nodes hear only the fourth. Each of them may take the others for a larger set. */
static void star_then(struct sim_world *world, u32 stage)
{
	u32 middle;

	if (stage == STAGE_JUDGE) {
		partial_judge(world);
		return;
	}
	middle = some_of(world, everyone(world), 1);
	for (u32 node = 0; node < world->params.nodes; node++)
		if (!(middle >> node & 1))
			partial_cut(world, node, ((1u << node) - 1) & ~middle);
	partial_expect(world, middle, 2, 2);
}

const struct scenario scenario_beats[] = {
	{ "beats-two", "heartbeats between two nodes are cut, sessions are not",
	  2, true, 10, begin, NULL, then },
	{ "beats-four", "the same between any two sides of four", 4, true, 10, begin, NULL, then },
	{ "beats-five", "and of five", 5, false, 10, begin, NULL, then },
	{ "one-way-two", "one of two nodes cannot send or receive, and loses the quorum server",
	  2, SCENARIO_ARBITER | SCENARIO_SMART, 10, begin, NULL, node_then },
	{ "one-way-three", "one of three nodes cannot send or receive",
	  3, false, 10, begin, NULL, node_then },
	{ "one-way-pair", "packets from one of three nodes to one other are lost",
	  3, false, 10, begin, NULL, pair_then },
	{ "partial-four", "one of four nodes loses two others, in one direction or both",
	  4, SCENARIO_ARBITER, 10, begin, NULL, partial_then },
	{ "partial-smart", "the same with QS_SMART_QUORUM and isolation",
	  4, SMART | SCENARIO_ISOLATION, 10, begin, NULL, partial_then },
	{ "partial-lun", "the same with a lock LUN, without isolation",
	  4, SMART | SCENARIO_LUN, 10, begin, NULL, partial_then },
	{ "partial-long", "as partial-four, with a timeout that lets a tie forgive a pause",
	  4, SMART | SCENARIO_LONG, 40, begin, NULL, partial_then },
	{ "partial-five", "one of five nodes loses some others",
	  5, false, 10, begin, NULL, partial_then },
	{ "partial-six", "and one of six", 6, SMART, 10, begin, NULL, partial_then },
	{ "partial-seven", "and one of seven", 7, false, 10, begin, NULL, partial_then },
	{ "partial-heals", "one of four nodes loses two others for a moment",
	  4, SCENARIO_ARBITER, 20, begin, NULL, heals_then },
	{ "partial-stopped", "one of four nodes loses two others, whose cmclds have stopped",
	  4, SCENARIO_ARBITER, 20, begin, NULL, stopped_then },
	{ "partial-star", "three of four nodes hear only the fourth",
	  4, SCENARIO_ARBITER, 20, begin, NULL, star_then },
	{ NULL, NULL, 0, false, 0, NULL, NULL, NULL },
};
