// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Each of two members is told that the other is off, and goes on alone. Then they meet again
 * (membership.rst, rule 34). The other properties assume one history, so these stories suspend
 * them, and end their worlds themselves.
 */
#include "scenario.h"

/* Bit masks of nodes: the side of n2, and those that are to be left. */
enum { SECOND, STAY };
enum { STAGE_SPLIT, STAGE_WORDS, STAGE_APART, STAGE_MEET, STAGE_END };

static void after(struct sim_world *world, u32 timeouts, u32 stage)
{
	u64 timeout_ns = world->params.timeout_ns;

	story_later(world, timeouts * timeout_ns + sim_rng_below(&world->rng_fault, timeout_ns),
		    stage);
}

static u32 everyone(const struct sim_world *world)
{
	return (1u << world->params.nodes) - 1;
}

static void sides_cut(struct sim_world *world, bool cut)
{
	u32 second = story(world)->flag[SECOND];

	for (u32 a = 0; a < world->params.nodes; a++)
		for (u32 b = 0; b < a; b++)
			if ((second >> a ^ second >> b) & 1)
				story_cut(world, a, b, cut);
}

/* n3 and n4 leave. During the split they join the sides of n2 and n1, and raise their epochs. */
static void begin(struct sim_world *world, u32 stay)
{
	story(world)->flag[SECOND] = 0x6 & everyone(world);
	story(world)->flag[STAY] = stay;
	world->params.gasp_ppm = world->params.seed & 1 ? SIM_PPM : 0;
	for (u32 node = 2; node < world->params.nodes; node++)
		sim_user_leave(world, node);
	after(world, 6, STAGE_SPLIT);
}

static void first_begin(struct sim_world *world)
{
	begin(world, 0x9 & everyone(world));
}

static void second_begin(struct sim_world *world)
{
	begin(world, 0x6 & everyone(world));
}

static void meet(struct sim_world *world)
{
	u32 *flag = story(world)->flag, first = everyone(world) & ~flag[SECOND];

	for (u32 node = 0; node < world->params.nodes; node++) {
		const struct core_view *view = sim_user_view(world, node);
		u32 side = flag[SECOND] >> node & 1 ? flag[SECOND] : first;

		story_expect(world, view && view->count == __builtin_popcount(side),
			     "each side has a view of its own");
	}
	/* The order holds only between equal epochs. */
	if (sim_user_view(world, 0)->epoch > sim_user_view(world, 1)->epoch)
		flag[STAY] = first;
	if (sim_user_view(world, 0)->epoch < sim_user_view(world, 1)->epoch)
		flag[STAY] = flag[SECOND];
	world->check.healthy = flag[STAY];
	sides_cut(world, false);
	after(world, 6, STAGE_END);
}

static void judge(struct sim_world *world)
{
	u32 stay = story(world)->flag[STAY], copies = 0;

	for (u32 node = 0; node < world->params.nodes; node++) {
		const struct core_view *view = sim_user_view(world, node);

		story_expect(world, view || !(stay >> node & 1), "one side stays");
		story_expect(world, !view || view->hash == sim_user_view(world,
			     __builtin_ctz(stay))->hash, "one view is left");
		copies += check_packages_of(world, node);
	}
	story_expect(world, copies == 1, "the package runs once");
	world->over = true;
}

static void then(struct sim_world *world, u32 stage)
{
	if (stage == STAGE_SPLIT) {
		world->params.power.fail_ppm = SIM_PPM;
		sides_cut(world, true);
		after(world, 3, STAGE_WORDS);
	} else if (stage == STAGE_WORDS) {
		world->check.forked = true;
		sim_power_vouch(world, 0, 1);
		sim_power_vouch(world, 1, 0);
		after(world, 3, STAGE_APART);
	} else if (stage == STAGE_APART) {
		for (u32 node = 2; node < world->params.nodes; node++)
			sim_node_power_on(world, node);
		after(world, 6, STAGE_MEET);
	} else if (stage == STAGE_MEET) {
		meet(world);
	} else {
		judge(world);
	}
}

/* n1 comes first, but chooses no view, like a node whose release lacks the rule. */
static void passive_then(struct sim_world *world, u32 stage)
{
	struct member_event health = {
		.type = MEMBER_EVENT_HEALTH, .health.disk = MEMBER_DISK_FAILS,
	};

	if (stage == STAGE_MEET)
		sim_user_event(world, 0, &health, NULL);
	then(world, stage);
}

/* n1 halts its copy, and starts none. */
static void idle_then(struct sim_world *world, u32 stage)
{
	if (stage == STAGE_APART)
		check_halted(world, 0, 0);
	then(world, stage);
}

const struct scenario scenario_rival[] = {
	{ "rival-pair", "two survivors meet, and the lower id stays", 2, SCENARIO_POWER, 10,
	  first_begin, NULL, then },
	{ "rival-gates", "the same with isolation", 2, SCENARIO_POWER | SCENARIO_ISOLATION, 10,
	  first_begin, NULL, then },
	{ "rival-passive", "the other stays if that one does nothing", 2, SCENARIO_POWER, 10,
	  second_begin, NULL, passive_then },
	{ "rival-idle", "or runs no package", 2, SCENARIO_POWER, 10,
	  second_begin, NULL, idle_then },
	{ "rival-ahead", "a side that has moved on stays", 3, SCENARIO_POWER, 10,
	  first_begin, NULL, then },
	{ "rival-both-ahead", "both have moved on, often to the same epoch", 4, SCENARIO_POWER, 10,
	  first_begin, NULL, then },
	{ NULL },
};
