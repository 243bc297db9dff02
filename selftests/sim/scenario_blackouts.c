// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * All nodes lose their power and boot together, while the quorum server fails (rule 9). They
 * need no vote of it, so they must form a cluster.
 */
#include "scenario.h"

#define AHEAD_FORMATIONS	4

enum { BOOT, JUDGE, AGAIN };
/* The flag: from which request on the server gives no answer. */
enum { MUTE_FROM };
enum { NEVER, QUERY, PREPARE, ACCEPT };

static void blackout(struct sim_world *world, u32 mute_from)
{
	story(world)->flag[MUTE_FROM] = mute_from;
	for (u32 node = 0; node < world->params.nodes; node++)
		story_off(world, node);
	story_later(world, world->params.timeout_ns, BOOT);
}

static bool sees(struct sim_world *world, u32 from, u32 to, struct sim_envelope *envelope)
{
	enum member_message_type type = envelope->message.type;
	u32 mute_from = story(world)->flag[MUTE_FROM];
	u32 request = type == MEMBER_MESSAGE_ARBITER_QUERY ? QUERY :
		      type == MEMBER_MESSAGE_ARBITER_PREPARE ? PREPARE : ACCEPT;

	return to != SIM_ARBITER || mute_from == NEVER || request < mute_from;
}

static void boot(struct sim_world *world)
{
	for (u32 node = 0; node < world->params.nodes; node++)
		sim_node_power_on(world, node);
}

static void then(struct sim_world *world, u32 stage)
{
	if (stage == BOOT) {
		boot(world);
		story_later(world, 16 * world->params.timeout_ns, JUDGE);
		return;
	}
	for (u32 node = 0; node < world->params.nodes; node++)
		if (!sim_user_view(world, node))
			check_fail(world, "all nodes form a cluster without the quorum server",
				   "n%u is no member", node + 1);
}

static void down_begin(struct sim_world *world)
{
	sim_arbiter_crash(world);
	blackout(world, NEVER);
}

static void mute_begin(struct sim_world *world)
{
	blackout(world, QUERY + sim_rng_below(&world->rng_fault, 3));
}

/*
 * -- blackout-ahead: the power fails again whenever the server has promised an epoch to a
 * formation. Then the server crashes, and the nodes form at a lower epoch. It must break the tie
 * at the world's end all the same. --
 */
static bool ahead_sees(struct sim_world *world, u32 from, u32 to, struct sim_envelope *envelope)
{
	if (from != SIM_ARBITER ||
	    envelope->message.arbiter_answer.request != MEMBER_MESSAGE_ARBITER_PREPARE)
		return true;
	story_later(world, 1, AGAIN);
	return false;
}

static void ahead_then(struct sim_world *world, u32 stage)
{
	if (stage == BOOT) {
		boot(world);
		return;
	}
	if (++story(world)->count == AHEAD_FORMATIONS)
		sim_arbiter_crash(world);
	blackout(world, NEVER);
}

static void ahead_begin(struct sim_world *world)
{
	blackout(world, NEVER);
}

const struct scenario scenario_blackouts[] = {
	{ "blackout-down", "all nodes boot together, and the quorum server is down",
	  0, true, 0, down_begin, sees, then },
	{ "blackout-mute", "all nodes boot together, and the quorum server leaves requests open",
	  0, true, 0, mute_begin, sees, then },
	{ "blackout-ahead", "nodes form while the quorum server is down, and below its epoch",
	  2, true, 0, ahead_begin, ahead_sees, ahead_then },
	{ NULL, NULL, 0, false, 0, NULL, NULL, NULL },
};
