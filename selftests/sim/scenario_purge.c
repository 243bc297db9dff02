// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * An excluded node purges, or is reset (rule 35). The stories of scenario_isolation.c have the
 * nodes that give up. These end their worlds themselves.
 */
#include "scenario.h"

#define ROUNDS	3

enum { NODE, ROUND };
enum stage { STAGE_FAULT, STAGE_HEAL, STAGE_ACT, STAGE_JUDGE };
enum kind { KIND_PORT, KIND_BEATS, KIND_ONE_WAY, KIND_PARTIAL, KIND_SWITCH, KINDS };

static void after(struct sim_world *world, u32 tenths, enum stage stage)
{
	story_later(world, tenths * world->params.timeout_ns / 10, stage);
}

static u32 victim(struct sim_world *world)
{
	return story(world)->flag[NODE];
}

static void heal(struct sim_world *world)
{
	sim_trace(world, SIM_NOBODY, "story", "healed");
	sim_net_heal(&world->net);
}

static void begin(struct sim_world *world)
{
	story(world)->flag[NODE] = story_owner(world);
	story_later(world, sim_rng_below(&world->rng_fault, world->params.timeout_ns), STAGE_FAULT);
}

static void reset_judge(struct sim_world *world)
{
	story_expect(world, !world->node[victim(world)].powered, "the node is reset");
	world->over = true;
}

/* -- silences of each kind and length, after which all come together -- */

static void links_cut(struct sim_world *world, enum kind kind)
{
	u32 node = victim(world), nodes = world->params.nodes;
	u32 peers = kind == KIND_PARTIAL ? nodes / 2 : nodes - 1;

	for (u32 step = 1; step <= peers; step++) {
		u32 peer = (node + step) % nodes;

		if (kind == KIND_ONE_WAY) {
			story_one_way(world, node, peer);
		} else if (kind == KIND_BEATS) {
			story_deaf(world, node, peer, true);
			story_deaf(world, peer, node, true);
		} else {
			story_cut(world, node, peer, true);
		}
	}
	if (kind == KIND_PORT && sim_rng_below(&world->rng_fault, 2))
		story_cut(world, node, SIM_ARBITER, true);
}

/* Most silences end about the time of the exclusion, when the gates may still be open. */
static void silence(struct sim_world *world)
{
	struct sim_rng *rng = &world->rng_fault;
	u64 timeout_ns = world->params.timeout_ns;
	u64 length_ns = sim_rng_range(rng, timeout_ns * 4 / 10, timeout_ns * 11 / 10);
	enum kind kind = sim_rng_below(rng, KINDS);

	if (!sim_rng_below(rng, 3))
		length_ns = sim_rng_log(rng, timeout_ns, 6 * timeout_ns);
	if (kind == KIND_SWITCH) {
		sim_nemesis_switch(world, 2 * timeout_ns, 0);
		length_ns += (3 + SIM_RETURN_TIMEOUTS) * timeout_ns;
		story_later(world, 2 * timeout_ns + 1, STAGE_ACT);
	} else {
		links_cut(world, kind);
	}
	story_later(world, length_ns, STAGE_HEAL);
}

static void silence_then(struct sim_world *world, u32 stage)
{
	if (stage == STAGE_FAULT) {
		world->params.reboot = true;
		world->check.healthy = world->params.gates_hang_ppm ? 0 : story_spared(world);
		silence(world);
	} else if (stage == STAGE_ACT) {
		links_cut(world, KIND_PORT);
	} else if (stage == STAGE_HEAL) {
		heal(world);
		after(world, 30, STAGE_JUDGE);
	} else if (!check_together(world)) {
		after(world, 10, STAGE_JUDGE);
	} else if (++story(world)->flag[ROUND] < ROUNDS) {
		begin(world);
	} else {
		world->over = true;
	}
}

static void slow_begin(struct sim_world *world)
{
	world->params.gates_hang_ppm = SIM_PPM;
	begin(world);
}

/* -- the node gets a hold, perhaps too late for its mode to follow -- */

static void hold_then(struct sim_world *world, u32 stage)
{
	if (stage == STAGE_FAULT) {
		links_cut(world, KIND_PORT);
		after(world, sim_rng_below(&world->rng_fault, 7), STAGE_ACT);
		after(world, 20, STAGE_HEAL);
	} else if (stage == STAGE_ACT) {
		check_granted(world, victim(world), 0);
	} else if (stage == STAGE_HEAL) {
		heal(world);
		after(world, 30, STAGE_JUDGE);
	} else {
		reset_judge(world);
	}
}

/* -- after a silence that is forgiven, the machine is paused beyond the takeover -- */

static void paused_then(struct sim_world *world, u32 stage)
{
	struct sim_node *n = &world->node[victim(world)];
	u64 pause_ns = 3 * world->params.timeout_ns;

	if (stage == STAGE_FAULT) {
		links_cut(world, KIND_BEATS);
		after(world, 5, STAGE_HEAL);
	} else if (stage == STAGE_HEAL) {
		heal(world);
		after(world, 20, STAGE_ACT);
	} else if (stage == STAGE_JUDGE) {
		reset_judge(world);
	} else if (!n->frozen) {
		sim_node_freeze(world, victim(world), pause_ns + SIM_NS_PER_MS);
		if (world->params.seed % 4)
			story_later(world, pause_ns, STAGE_ACT);
		after(world, 50, STAGE_JUDGE);
	} else {
		/* Its clock has stood still, too. So it runs beside its successor for a moment. */
		n->clock.start_global_ns += pause_ns;
		n->kernel.gates.stood = true;
		world->check.forked = true;
	}
}

/* -- the partner goes on by a false word, so no lease has covered the takeover -- */

static void power_then(struct sim_world *world, u32 stage)
{
	if (stage == STAGE_FAULT) {
		world->params.power.fail_ppm = SIM_PPM;
		story_cut(world, 0, 1, true);
		after(world, 30, STAGE_ACT);
	} else if (stage == STAGE_ACT) {
		world->check.forked = true;
		sim_power_vouch(world, !victim(world), victim(world));
		after(world, 30, STAGE_HEAL);
	} else {
		hold_then(world, stage);
	}
}

#define PLAIN	(SCENARIO_ISOLATION | SCENARIO_PURGE)
#define SERVER	(PLAIN | SCENARIO_ARBITER | SCENARIO_SMART)

const struct scenario scenario_purge[] = {
	{ "purge-three", "one of three nodes is silent, cut from one peer, or has a late port",
	  3, PLAIN, 10, begin, NULL, silence_then },
	{ "purge-five", "the same with five nodes", 5, PLAIN, 10, begin, NULL, silence_then },
	{ "purge-server", "with two nodes and a quorum server",
	  2, SERVER, 10, begin, NULL, silence_then },
	{ "purge-lun", "with a lock LUN", 2, SERVER | SCENARIO_LUN, 10, begin, NULL, silence_then },
	{ "purge-slow", "with gates that close too slowly",
	  3, PLAIN, 10, slow_begin, NULL, silence_then },
	{ "purge-hold", "a node with a hold is reset", 3, PLAIN, 10, begin, NULL, hold_then },
	{ "purge-paused", "so is a paused machine", 3, PLAIN, 10, begin, NULL, paused_then },
	{ "purge-power", "and the loser of a tie that power breaks",
	  2, PLAIN | SCENARIO_POWER, 10, begin, NULL, power_then },
	{ NULL },
};
