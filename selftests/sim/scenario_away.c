// SPDX-License-Identifier: GPL-2.0-or-later
/* Cold starts while a node is away, with an AUTO_START_TIMEOUT that outlasts the story (rule 9). */
#include "scenario.h"
#include "sim_handover.h"

#define SOON	"the last members form a cluster soon"
#define AWAITS	"a last member is awaited"

static u32 roll(struct sim_world *world, u32 below)
{
	return sim_rng_below(&world->rng_fault, below);
}

static void later(struct sim_world *world, u32 timeouts, u32 stage)
{
	story_later(world, timeouts * world->params.timeout_ns, stage);
}

/* The seed decides which node has which role. The node of role 0 goes first. */
static u32 node_of(const struct sim_world *world, u32 role)
{
	return (role + world->params.seed) % world->params.nodes;
}

static void survivors(struct sim_world *world, void (*act)(struct sim_world *world, u32 node))
{
	for (u32 role = 1; role < world->params.nodes; role++)
		act(world, node_of(world, role));
}

static void must_be_member(struct sim_world *world, u32 node)
{
	if (!sim_user_view(world, node))
		check_fail(world, SOON, "n%u is no member", node + 1);
}

static void begin(struct sim_world *world)
{
	world->params.patient = true;
	story_off(world, node_of(world, 0));
	later(world, 4, 0);
}

/* -- away-two, away-three: the power fails again and again, also during the formations -- */

static void blackout_then(struct sim_world *world, u32 stage)
{
	if (stage == 5) {
		survivors(world, must_be_member);
		return;
	}
	survivors(world, story_off);
	survivors(world, sim_node_power_on);
	if (stage == 4)
		later(world, 3, stage + 1);
	else
		story_later(world, (1 + roll(world, 300)) * world->params.interval_ns / 10,
			    stage + 1);
}

/* -- away-halted: the same after cmhaltcl, which may be interrupted -- */

static void leave(struct sim_world *world, u32 node)
{
	sim_user_leave(world, node);
}

static void halted_then(struct sim_world *world, u32 stage)
{
	if (!stage) {
		survivors(world, leave);
		later(world, 4, stage + 1);
		return;
	}
	if (stage == 1)
		sim_handover_halt(world, node_of(world, 1), roll(world, 6));
	blackout_then(world, stage);
}

/* -- away-stale: the disk of role 1 has the view {1, 2}, but the last members are {0, 2} -- */

static void stale_then(struct sim_world *world, u32 stage)
{
	if (stage == 0) {
		story_off(world, node_of(world, 1));
	} else if (stage == 1) {
		sim_node_power_on(world, node_of(world, 0));
	} else if (stage == 2) {
		story_off(world, node_of(world, 0));
		survivors(world, story_off);
		survivors(world, sim_node_power_on);
	} else if (sim_user_view(world, node_of(world, 1))) {
		check_fail(world, AWAITS, "a cluster runs without n%u", node_of(world, 0) + 1);
	}
	later(world, 4, stage + 1);
}

const struct scenario scenario_away[] = {
	{ "away-two", "the only survivor loses its power",
	  2, true, 0, begin, NULL, blackout_then },
	{ "away-three", "two survivors without an arbiter lose their power",
	  3, false, 0, begin, NULL, blackout_then },
	{ "away-halted", "the survivors halt the cluster, and boot",
	  3, true, 0, begin, NULL, halted_then },
	{ "away-stale", "a node with an old disk takes the nodes that are up for the last members",
	  3, true, 0, begin, NULL, stale_then },
	{ NULL, NULL, 0, false, 0, NULL, NULL, NULL },
};
