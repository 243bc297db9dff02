// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * cmruncl --powered-off (membership.rst, Nodes that are off). The survivors leave, and the other
 * nodes go on through more views and die. A power failure may interrupt the override at any write.
 */
#include "scenario.h"
#include "sim_handover.h"

#define GOES_ON	"the survivors go on after an override"
#define STAYS	"a node that was stated to be off forms no cluster"

enum { LEAVE, REBOOT, LOSE, INTERRUPT, STOP, OVERRIDE, FORMED, RETURN, BLACKOUT, JUDGE };

/* What the lost nodes reach when they return. */
enum reach { SURVIVORS, HALTED_SURVIVORS, ARBITER, LATE_ARBITER, ARBITER_ALONE, UNNAMED };

/* @lost, @survivors: masks */
static struct plot {
	u32 lost, survivors;
	enum reach reach;
} plot;

static u32 roll(struct sim_world *world, u32 below)
{
	return sim_rng_below(&world->rng_fault, below);
}

static void each(struct sim_world *world, u32 mask, void (*act)(struct sim_world *world, u32 node))
{
	for (; mask; mask &= mask - 1)
		act(world, __builtin_ctz(mask));
}

static void power_cycle(struct sim_world *world, u32 mask)
{
	each(world, mask, story_off);
	each(world, mask, sim_node_power_on);
}

static void cut_from_lost(struct sim_world *world, u32 end)
{
	for (u32 mask = plot.lost; mask; mask &= mask - 1)
		story_cut(world, __builtin_ctz(mask), end, true);
}

static void cut_from_arbiter(struct sim_world *world, u32 node)
{
	story_cut(world, node, SIM_ARBITER, true);
}

static void must_be_member(struct sim_world *world, u32 node)
{
	if (!sim_user_view(world, node))
		check_fail(world, GOES_ON, "n%u is no member", node + 1);
}

static void must_stay_out(struct sim_world *world, u32 node)
{
	if (sim_user_view(world, node))
		check_fail(world, STAYS, "n%u is a member", node + 1);
}

static bool override(struct sim_world *world, u32 off, u32 writes)
{
	return sim_handover_override(world, __builtin_ctz(plot.survivors), off, writes);
}

/* The lost nodes are only cut off, and run. The command names none of them. */
static void unnamed_try(struct sim_world *world)
{
	each(world, plot.survivors, cut_from_lost);
	override(world, 0, SIM_HANDOVER_WHOLE);
	each(world, plot.survivors, sim_node_power_on);
}

static void go_on(struct sim_world *world)
{
	if (!override(world, plot.lost, SIM_HANDOVER_WHOLE))
		check_fail(world, GOES_ON, "the override is refused");
	each(world, plot.survivors, plot.reach == ARBITER_ALONE ? story_off : sim_node_power_on);
}

static void formed(struct sim_world *world)
{
	if (plot.reach != ARBITER_ALONE)
		each(world, plot.survivors, must_be_member);
	if (plot.reach == HALTED_SURVIVORS)
		each(world, plot.survivors, sim_user_leave);
	sim_net_heal(&world->net);
}

static void lost_return(struct sim_world *world)
{
	if (plot.reach >= ARBITER)
		each(world, plot.survivors, cut_from_lost);
	each(world, plot.lost, sim_node_power_on);
}

static void blackout(struct sim_world *world)
{
	each(world, plot.lost, plot.reach == SURVIVORS ? must_be_member : must_stay_out);
	if (plot.reach == ARBITER)
		each(world, plot.lost, cut_from_arbiter);
	if (plot.reach == SURVIVORS)
		power_cycle(world, plot.lost | plot.survivors);
}

static void then(struct sim_world *world, u32 stage)
{
	static const u8 timeouts[] = { 3, 3, 2, 2, 2, 7, 3, 6, 6 };

	if (stage == LEAVE || stage == STOP) {
		each(world, plot.survivors, sim_user_leave);
	} else if (stage == REBOOT) {
		power_cycle(world, plot.lost);
	} else if (stage == LOSE) {
		if (plot.reach == UNNAMED)
			return unnamed_try(world);
		each(world, plot.lost, story_off);
		if (plot.reach == LATE_ARBITER)
			each(world, plot.survivors, cut_from_arbiter);
	} else if (stage == INTERRUPT) {
		override(world, plot.lost, roll(world, 2 * __builtin_popcount(plot.survivors) + 1));
		power_cycle(world, plot.survivors);
	} else if (stage == OVERRIDE) {
		go_on(world);
	} else if (stage == FORMED) {
		formed(world);
	} else if (stage == RETURN) {
		lost_return(world);
	} else if (stage == BLACKOUT) {
		blackout(world);
	} else {
		each(world, plot.lost, plot.reach == SURVIVORS ? must_be_member : must_stay_out);
		return;
	}
	story_later(world, timeouts[stage] * world->params.timeout_ns, stage + 1);
}

static void begin(struct sim_world *world, enum reach reach)
{
	u32 all = (1u << world->params.nodes) - 1, lost = 1 + roll(world, all - 1);

	plot = (struct plot){ lost, all & ~lost, reach };
	story_later(world, 1, LEAVE);
}

static void survivors_begin(struct sim_world *world)
{
	begin(world, roll(world, 2) ? SURVIVORS : HALTED_SURVIVORS);
}

static void arbiter_begin(struct sim_world *world)
{
	begin(world, ARBITER + roll(world, 3));
}

static void unnamed_begin(struct sim_world *world)
{
	begin(world, UNNAMED);
}

const struct scenario scenario_override[] = {
	{ "off-survivors", "nodes that were off return to survivors that run or are halted",
	  5, false, 0, survivors_begin, NULL, then },
	{ "off-two", "a node that was off returns, and reaches only the arbiter",
	  2, true, 0, arbiter_begin, NULL, then },
	{ "off-site", "a lost site returns, and reaches only the arbiter",
	  4, true, 0, arbiter_begin, NULL, then },
	{ "off-unnamed", "an override does not name all absent nodes",
	  3, false, 0, unnamed_begin, NULL, then },
	{ NULL, NULL, 0, false, 0, NULL, NULL, NULL },
};
