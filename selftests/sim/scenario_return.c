// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A node returns to a cluster with another history (rule 30). n1 leaves, the other nodes die, and
 * n1 goes on by an override. Then the sides take turns. The operator acts when the faults are over.
 */
#include "scenario.h"
#include "sim_handover.h"

#define OUT	"a node with another history is kept out, and both sides say so"
#define IN	"the members catch up if they can"
#define TOLD	"an arbiter that would refuse is reported"

#define SURVIVOR	0

enum { LOSE, OVERRIDE, TURN, RETURN, MEET, JUDGE, CUT, LAST };

enum plot {
	OVERTAKEN,	/* the lost nodes form while the survivor is away */
	BOTH,		/* they need an override of their own for that */
	MISSED,		/* they return to the survivor, which has missed their changes */
	WIPED,		/* as OVERTAKEN, and only the arbiter remembers the override */
	RESTORED,	/* no override: n1 has their generation with another content */
};

static enum plot plot;
static bool prepared;

static u32 roll(struct sim_world *world, u32 below)
{
	return sim_rng_below(&world->rng_fault, below);
}

static void others(struct sim_world *world, void (*act)(struct sim_world *world, u32 node))
{
	for (u32 node = SURVIVOR + 1; node < world->params.nodes; node++)
		act(world, node);
}

static void cut_from_survivor(struct sim_world *world, u32 node)
{
	story_cut(world, SURVIVOR, node, true);
}

static void lose(struct sim_world *world)
{
	struct sim_conf *own = &world->node[SURVIVOR].conf;

	for (u32 count = plot == MISSED ? 1 + roll(world, 2) : plot == RESTORED; count; count--)
		sim_conf_edit(world, SURVIVOR + 1, prepared);
	if (plot == RESTORED)
		*own = sim_conf_next(world, own, own->generation + 1);
	if (plot != RESTORED || roll(world, 2))
		others(world, story_off);
}

static void override(struct sim_world *world)
{
	sim_net_isolate(&world->net, SIM_ARBITER, plot == BOTH);
	sim_handover_override(world, SURVIVOR, ~(1u << SURVIVOR), SIM_HANDOVER_WHOLE);
	sim_node_power_on(world, SURVIVOR);
}

static void turn(struct sim_world *world)
{
	if (plot == MISSED)
		return;
	for (u32 count = plot == WIPED ? 0 : roll(world, 3); count; count--)
		sim_conf_edit(world, SURVIVOR, prepared);
	story_off(world, SURVIVOR);
	if (plot == WIPED)
		world->node[SURVIVOR].user.disk.synced.there = false;
	sim_net_isolate(&world->net, SIM_ARBITER, true);
}

/* One node of the other side is too few to form, and so overrides. */
static void others_return(struct sim_world *world)
{
	if (plot != BOTH) {
		others(world, sim_node_power_on);
		return;
	}
	sim_node_power_on(world, 1);
	sim_user_kill(world, 1);
	sim_handover_override(world, 1, ~(1u << 1), SIM_HANDOVER_WHOLE);
	sim_node_power_on(world, 1);
}

static void meet(struct sim_world *world)
{
	if (plot == BOTH && roll(world, 2))
		sim_conf_edit(world, 1, prepared);
	sim_net_heal(&world->net);
	sim_node_power_on(world, SURVIVOR);
	others(world, sim_node_power_on);
}

static void must_be_out(struct sim_world *world, u32 node, u32 member)
{
	const struct member *own = world->node[node].user.member;
	const struct member *theirs = world->node[member].user.member;

	if (sim_user_view(world, node) || !member_conflict_find(own, node + 1).cause ||
	    (sim_user_view(world, member) && !member_conflict_find(theirs, node + 1).cause))
		check_fail(world, OUT, "n%u is %s", node + 1, member_phase_name(member_phase(own)));
}

static void refusal_judge(struct sim_world *world)
{
	struct sim_arbiter *arbiter = world->arbiter;

	for (u32 node = 0; node < world->params.nodes; node++)
		if (member_arbiter_refusal(world->node[node].user.member) != MEMBER_REFUSAL_ERA)
			check_fail(world, TOLD, "not by n%u", node + 1);
	/* The advice. The calm part shows that it breaks a tie again. */
	sim_arbiter_crash(world);
	arbiter_init(&arbiter->state, SIM_CLUSTER, arbiter->state.identity + 1);
	arbiter->length = arbiter_encode(&arbiter->state, arbiter->bytes);
	story_later(world, world->params.timeout_ns, LAST);
}

static void judge(struct sim_world *world)
{
	if (plot == WIPED)
		refusal_judge(world);
	else if (plot == MISSED && prepared)
		must_be_out(world, 1, SURVIVOR);
	else if (plot == MISSED && !check_together(world))
		check_fail(world, IN, "n1 uses generation %u", (u32)world->node[0].used.generation);
	else if (plot == OVERTAKEN || plot == RESTORED)
		must_be_out(world, SURVIVOR, 1);
}

/* A side that is kept out reboots where it hears nobody. check_owner.c sees a second cluster. */
static void cut(struct sim_world *world)
{
	bool survivor_runs = sim_user_view(world, SURVIVOR);

	if (check_together(world))
		return;
	world->check.healthy = 0;
	others(world, cut_from_survivor);
	for (u32 node = 0; node < world->params.nodes; node++) {
		if (survivor_runs == (node == SURVIVOR))
			continue;
		story_off(world, node);
		sim_node_power_on(world, node);
	}
}

static void then(struct sim_world *world, u32 stage)
{
	static void (*const stages[])(struct sim_world *world) = {
		[LOSE] = lose, [OVERRIDE] = override, [TURN] = turn, [RETURN] = others_return,
		[MEET] = meet, [JUDGE] = judge, [CUT] = cut, [LAST] = sim_arbiter_start,
	};
	static const u8 timeouts[] = {
		[LOSE] = 2, [OVERRIDE] = 3, [TURN] = 2, [RETURN] = 7, [MEET] = 7, [JUDGE] = 3,
	};

	stages[stage](world);
	if (stage < CUT)
		story_later(world, timeouts[stage] * world->params.timeout_ns,
			    plot == RESTORED && stage == LOSE ? MEET : stage + 1);
}

static void begin(struct sim_world *world, enum plot chosen)
{
	plot = chosen;
	prepared = roll(world, 2);
	world->override.advised = true;
	world->check.healthy = (1u << world->params.nodes) - 1;
	sim_user_leave(world, SURVIVOR);
	story_later(world, 2 * world->params.timeout_ns, LOSE);
}

static void overtaken_begin(struct sim_world *world)
{
	begin(world, OVERTAKEN);
}

static void both_begin(struct sim_world *world)
{
	begin(world, BOTH);
}

static void missed_begin(struct sim_world *world)
{
	begin(world, MISSED);
}

static void wiped_begin(struct sim_world *world)
{
	begin(world, WIPED);
}

static void restored_begin(struct sim_world *world)
{
	begin(world, RESTORED);
}

const struct scenario scenario_return[] = {
	{ "join-overtaken", "the lost nodes form while the survivor of an override is away",
	  3, false, 0, overtaken_begin, NULL, then },
	{ "join-overtaken-two", "the same with two nodes, while the arbiter is away, too",
	  2, true, 0, overtaken_begin, NULL, then },
	{ "join-both", "each side goes on by an override of its own",
	  3, false, 0, both_begin, NULL, then },
	{ "join-missed", "the lost nodes bring changes that the survivor has missed",
	  3, false, 0, missed_begin, NULL, then },
	{ "join-refusal", "only the arbiter remembers an override",
	  2, true, 0, wiped_begin, NULL, then },
	{ "join-restored", "a node has the others' generation with another content",
	  3, false, 0, restored_begin, NULL, then },
	{ NULL, NULL, 0, false, 0, NULL, NULL, NULL },
};
