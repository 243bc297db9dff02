// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * All nodes lose their power and boot together, while the quorum server fails (rule 9). They
 * need no vote of it, so they must form a cluster.
 */
#include "scenario.h"

enum { BOOT, JUDGE };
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

static void then(struct sim_world *world, u32 stage)
{
	for (u32 node = 0; node < world->params.nodes; node++) {
		if (stage == BOOT)
			sim_node_power_on(world, node);
		else if (!sim_user_view(world, node))
			check_fail(world, "all nodes form a cluster without the quorum server",
				   "n%u is no member", node + 1);
	}
	if (stage == BOOT)
		story_later(world, 16 * world->params.timeout_ns, JUDGE);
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

const struct scenario scenario_blackouts[] = {
	{ "blackout-down", "all nodes boot together, and the quorum server is down",
	  0, true, 0, down_begin, sees, then },
	{ "blackout-mute", "all nodes boot together, and the quorum server leaves requests open",
	  0, true, 0, mute_begin, sees, then },
	{ NULL, NULL, 0, false, 0, NULL, NULL, NULL },
};
