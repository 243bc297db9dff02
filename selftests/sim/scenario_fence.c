// SPDX-License-Identifier: GPL-2.0-or-later
/* Stories of a quorum that switches a vanished node off (membership.rst, rule 31). */
#include "scenario.h"

enum { VICTIM };
enum { STAGE_END = 10, STAGE_LOOK, STAGE_WORD, STAGE_RESTART };

#define REQUIRED	(SCENARIO_POWER | SCENARIO_REQUIRED)

static void after(struct sim_world *world, u32 timeouts, u32 stage)
{
	story_later(world, timeouts * world->params.timeout_ns, stage);
}

static u32 victim_choose(struct sim_world *world, u32 node)
{
	story(world)->flag[VICTIM] = node;
	world->check.healthy = ((1u << world->params.nodes) - 1) & ~(1u << node);
	return node;
}

/* The owner is paused, and would write again at any moment. Its device outlasts the lease. */
static void owner_pause(struct sim_world *world)
{
	u32 owner = victim_choose(world, story_owner(world));

	world->params.power.unstoppable = 1u << owner;
	world->params.power.percent_min = 250;
	world->params.power.percent_max = 300;
	sim_node_freeze(world, owner, 25 * world->params.timeout_ns);
}

static void taken_then(struct sim_world *world, u32 stage)
{
	u32 victim = story(world)->flag[VICTIM];
	bool taken = false;

	for (u32 node = 0; node < world->params.nodes; node++)
		taken |= world->check.owner[node][0].since_ns > story(world)->time_ns;
	story_expect(world, taken, "the package has been taken over");
	story_expect(world, !world->node[victim].frozen || !world->params.power.unstoppable,
		     "the paused node is off");
	world->params.power.unstoppable = 0;
	world->params.reboot = true;
}

static void paused_begin(struct sim_world *world)
{
	owner_pause(world);
	after(world, 12, STAGE_END);
}

/* -- the coordinator dies while its agent logs in -- */

static void heir_begin(struct sim_world *world)
{
	owner_pause(world);
	story_later(world, 0, STAGE_LOOK);
}

static void heir_then(struct sim_world *world, u32 stage)
{
	u32 coordinator = check_newest(world)->coordinator - 1;

	if (stage == STAGE_END) {
		taken_then(world, stage);
	} else if (!world->power.requests) {
		story_later(world, world->params.interval_ns, STAGE_LOOK);
	} else {
		world->check.healthy &= ~(1u << coordinator);
		story_off(world, coordinator);
		after(world, 14, STAGE_END);
	}
}

/* -- no device answers -- */

static void fails_begin(struct sim_world *world)
{
	world->params.power.fail_ppm = SIM_PPM;
	story_off(world, victim_choose(world, story_owner(world)));
	after(world, 6, STAGE_END);
}

static void required_begin(struct sim_world *world)
{
	owner_pause(world);
	world->params.power.fail_ppm = SIM_PPM;
	after(world, 12, STAGE_WORD);
}

/* The administrator switches the node off himself, and tells any member. */
static void required_then(struct sim_world *world, u32 stage)
{
	u32 victim = story(world)->flag[VICTIM];

	if (stage == STAGE_END) {
		taken_then(world, stage);
		return;
	}
	story_off(world, victim);
	sim_power_vouch(world, (victim + 1 + world->params.seed / 2 % 2) % 3, victim);
	after(world, 4, STAGE_END);
}

/* -- the other nodes restart, before or after they have excluded the paused one -- */

static void restart_begin(struct sim_world *world)
{
	owner_pause(world);
	world->params.power.fail_ppm = SIM_PPM;
	after(world, world->params.seed & 4 ? 0 : 4, STAGE_RESTART);
}

static void restart_then(struct sim_world *world, u32 stage)
{
	u32 victim = story(world)->flag[VICTIM];

	if (stage != STAGE_RESTART) {
		required_then(world, stage);
		return;
	}
	for (u32 node = 0; node < world->params.nodes; node++) {
		if (node == victim)
			continue;
		story_off(world, node);
		sim_node_power_on(world, node);
	}
	after(world, 18, STAGE_WORD);
}

/* -- a node that panics or leaves is not switched off -- */

static void spared_begin(struct sim_world *world)
{
	u32 owner = victim_choose(world, story_owner(world));

	world->params.gasp_ppm = SIM_PPM;
	if (world->params.seed & 2)
		sim_node_panic(world, owner);
	else
		sim_user_leave(world, owner);
	after(world, 8, STAGE_END);
}

static void spared_then(struct sim_world *world, u32 stage)
{
	story_expect(world, !world->power.requests, "no device is asked");
	taken_then(world, stage);
}

/* -- the node boots while the request is under way -- */

static void returns_striking(struct sim_world *world, u32 node)
{
	story_expect(world, !sim_user_view(world, node), "no member is switched off");
	world->power.striking = NULL;
}

static void returns_begin(struct sim_world *world)
{
	world->params.power.percent_min = 350;
	world->params.power.percent_max = 400;
	world->power.striking = returns_striking;
	story_off(world, victim_choose(world, story_owner(world)));
	story_later(world, 0, STAGE_LOOK);
}

static void returns_then(struct sim_world *world, u32 stage)
{
	if (world->power.requests)
		sim_node_power_on(world, story(world)->flag[VICTIM]);
	else
		story_later(world, world->params.interval_ns, STAGE_LOOK);
}

const struct scenario scenario_fence[] = {
	{ "fence-paused", "a paused node is off before its takeover", 3, SCENARIO_POWER, 10,
	  paused_begin, NULL, taken_then },
	{ "fence-heir", "a new coordinator repeats the request", 5, SCENARIO_POWER, 10,
	  heir_begin, NULL, heir_then },
	{ "fence-fails", "without a device the lease counts", 3, SCENARIO_POWER, 10,
	  fails_begin, NULL, taken_then },
	{ "fence-required", "or the cluster waits for an administrator's word", 3, REQUIRED, 10,
	  required_begin, NULL, required_then },
	{ "fence-restart", "also after a restart of the others", 3, REQUIRED, 10,
	  restart_begin, NULL, restart_then },
	{ "fence-spared", "a node that panics or leaves keeps its power", 3, REQUIRED, 10,
	  spared_begin, NULL, spared_then },
	{ "fence-returns", "no node joins while a request may hit it", 3, SCENARIO_POWER, 10,
	  returns_begin, NULL, returns_then },
	{ NULL },
};
