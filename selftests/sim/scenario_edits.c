// SPDX-License-Identifier: GPL-2.0-or-later
/* Changes of the configuration while nodes are away (rules 27 and 28). */
#include "scenario.h"
#include "sim_confd.h"

#define GOES_ON		"the members can change the configuration"
#define TICKS		4	/* to an interval */

/**
 * struct edits
 * @entered: a node's cmclconfd has entered a phase
 * @pause: ticks for which a cmclconfd is slow
 * @lost_at: the generation of the leader that edit-lost has lost
 */
static struct edits {
	void (*entered)(struct sim_world *world, u32 node, enum sim_confd_phase phase);
	u32 pause[SIM_NODES_MAX];
	bool nodes_return;
	u64 lost_at;
} edits;

static u32 roll(struct sim_world *world, u32 below)
{
	return sim_rng_below(&world->rng_fault, below);
}

static void tick(struct sim_world *world, struct sim_event *event)
{
	bool over = world->nemesis.over;

	for (u32 node = 0; node < world->params.nodes; node++) {
		enum sim_confd_phase phase;

		if (edits.nodes_return && !over && !roll(world, 200))
			sim_node_power_on(world, node);
		/* The requests of a change then meet the ballot of a join. */
		if (world->params.seed & 1 && world->node[node].user.alive &&
		    member_phase(world->node[node].user.member) == MEMBER_PHASE_RECONFIGURING)
			edits.pause[node] = 0;
		if (edits.pause[node]) {
			edits.pause[node]--;
			continue;
		}
		phase = sim_confd_step(world, node);
		if (phase && !over)
			edits.entered(world, node, phase);
	}
	if (!over && !roll(world, 20))
		sim_confd_apply(world, roll(world, world->params.nodes));
	sim_confd_check(world);
	event->at_ns = world->now_ns + world->params.interval_ns / TICKS;
	sim_queue_put(&world->queue, event);
}

static void begin(struct sim_world *world, struct edits how)
{
	struct sim_event event = { .fn = tick, .node = SIM_NOBODY, .at_ns = world->now_ns };

	edits = how;
	sim_confd_init();
	sim_queue_put(&world->queue, &event);
}

/* -- edit-faults: at any step nodes lose their power, are cut off, or return -- */

static void all_on(struct sim_world *world)
{
	for (u32 node = 0; node < world->params.nodes; node++)
		sim_node_power_on(world, node);
}

static void faults_entered(struct sim_world *world, u32 node, enum sim_confd_phase phase)
{
	u32 luck = roll(world, 40), other = roll(world, world->params.nodes);

	if (phase == SIM_CONFD_RESOLVE || phase == SIM_CONFD_ABORT)
		return;
	if (luck < 6) {
		story_off(world, luck < 4 ? node : other);
	} else if (luck < 7) {
		for (other = 0; other < world->params.nodes; other++)
			story_off(world, other);
	} else if (luck < 9) {
		sim_nemesis_strike(world, SIM_FAULT_ISOLATE, other, 2 * world->params.timeout_ns);
	} else if (luck < 15) {
		all_on(world);
		edits.pause[node] = roll(world, 15 * TICKS);
	}
}

static void faults_begin(struct sim_world *world)
{
	begin(world, (struct edits){ .entered = faults_entered, .nodes_return = true });
	world->params.reboot = true;
}

/* -- edit-lost: a leader dies at any step and stays dead; the others go on changing -- */

static void lost_entered(struct sim_world *world, u32 node, enum sim_confd_phase phase)
{
	if (edits.lost_at || roll(world, 3))
		return;
	edits.lost_at = world->node[node].conf.generation;
	story_off(world, node);
	story_later(world, 15 * world->params.timeout_ns, 0);
}

static void lost_then(struct sim_world *world, u32 stage)
{
	for (u32 node = 0; node < world->params.nodes; node++)
		if (sim_node_runs(world, node) &&
		    world->node[node].used.generation < edits.lost_at + 2)
			check_fail(world, GOES_ON, "n%u uses generation %u", node + 1,
				   (u32)world->node[node].used.generation);
}

static void lost_begin(struct sim_world *world)
{
	begin(world, (struct edits){ .entered = lost_entered });
}

const struct scenario scenario_edits[] = {
	{ "edit-faults", "nodes fail and return at each step of changes",
	  0, true, 0, faults_begin, NULL, NULL },
	{ "edit-lost-two", "the node that leads a change dies, and the other goes on",
	  2, true, 0, lost_begin, NULL, lost_then },
	{ "edit-lost-three", "the same with three nodes and no arbiter",
	  3, false, 0, lost_begin, NULL, lost_then },
	{ NULL, NULL, 0, false, 0, NULL, NULL, NULL },
};
