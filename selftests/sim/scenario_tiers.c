// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Packages that depend on each other meet one command or fault at a time. The next one comes when
 * they are at rest, so each halt has a known cause.
 */
#include <stdio.h>

#include "scenario.h"

#define ONCE		"one command, or one fault, halts no package twice"
#define STREAM		93
#define ADMIN_FIRST	500
#define LOOK_NS		(100 * SIM_NS_PER_MS)
/* The nodes compare their files anew after a move, which may allow a failback. */
#define REST_NS		(SIM_MIX_REST_NS + LOOK_NS)
/* No deed begins so late that the end of the faults could meet its effects. */
#define MARGIN_NS	(12 * SIM_NS_PER_S)

enum { NEXT, BRING_BACK };

/* @standby: that node's id, or 0; @asker: the node that gives the commands, and is never lost */
static struct {
	struct sim_rng rng;
	struct pkg_moves moves;
	const char *deed;
	u32 asker, asked, standby;
	bool lost;
} play;

static u32 draw(u32 count)
{
	return sim_rng_below(&play.rng, count);
}

static struct pkg_event command(enum pkg_op op, u32 package, u32 node)
{
	struct pkg_event event = { PKG_ADMIN, .admin = {
		.id = ADMIN_FIRST + play.asked++, .op = op, .node = (u16)node } };

	snprintf(event.admin.package, sizeof(event.admin.package), "p%u", package);
	return event;
}

static void moves_give(struct sim_world *world)
{
	struct pkg_event event = command(PKG_OP_MOVE, 0, 0);

	if (!play.moves.count)
		return;
	sim_mix_moves(&event, &play.moves);
	sim_pkg_give(world, play.asker, &event);
}

static void move_several(struct sim_world *world)
{
	u32 node = draw(2) ? 1 + draw(world->params.nodes) : 0;

	play.deed = "cmmovepkg";
	play.moves.count = 0;
	for (u32 p = 0; p < world->params.packages; p++)
		if (world->mix.seen[play.asker][p].state == PKG_RUNNING && draw(4))
			play.moves.item[play.moves.count++] =
				(struct pkg_move_item){ .id = p, .node = node };
	moves_give(world);
}

/* The command needs some time between the end of the standby and its moves. */
static void standby_flip(struct sim_world *world)
{
	u32 node = play.standby ?: 1 + draw(world->params.nodes);
	struct pkg_event event = command(play.standby ? PKG_OP_RESUME : PKG_OP_STANDBY, 0, node);

	play.deed = play.standby ? "cmrunnode --bring-back" : "cmhaltnode --standby";
	event.admin.force = true;
	sim_pkg_give(world, play.asker, &event);
	if (play.standby)
		story_later(world, 2 * SIM_NS_PER_S, BRING_BACK);
	else
		play.standby = node;
}

static void bring_back(struct sim_world *world)
{
	play.moves.count = 0;
	for (u32 p = 0; p < world->params.packages; p++) {
		const struct sim_seen *seen = &world->mix.seen[play.asker][p];

		if (seen->left == play.standby && seen->state == PKG_RUNNING)
			play.moves.item[play.moves.count++] =
				(struct pkg_move_item){ .id = p, .node = play.standby };
	}
	play.standby = 0;
	world->mix.changed_ns = world->now_ns;
	moves_give(world);
}

static void restart(struct sim_world *world)
{
	struct pkg_event event = command(PKG_OP_MOVE, draw(world->params.packages), 0);

	play.deed = "cmrestartpkg";
	event.admin.manual.restart = true;
	sim_pkg_give(world, play.asker, &event);
}

static void lose_node(struct sim_world *world)
{
	play.deed = "the loss of a node";
	play.lost = true;
	story_off(world, (play.asker + 1 + draw(world->params.nodes - 1)) % world->params.nodes);
	world->mix.changed_ns = world->now_ns + 2 * world->params.timeout_ns;
}

/* A failback or a preference that the new placement allows is a cause of its own. */
static void judge(struct sim_world *world)
{
	struct sim_tally *tally = &world->mix.tally;

	for (u32 p = 0; p < world->params.packages && !tally->chose; p++) {
		u32 halts = 0;

		/* Each instance of a multi-node package counts by itself. */
		for (u32 n = 0; n < world->params.nodes; n++) {
			halts = tally->halts[n][p] + (sim_mix_is_multi(world, p) ? 0 : halts);
			if (halts > 1)
				check_fail(world, ONCE, "%s: package %u", play.deed, p);
		}
	}
	*tally = (struct sim_tally){ 0 };
}

static void next(struct sim_world *world)
{
	static void (*const deeds[])(struct sim_world *world) = {
		move_several, move_several, standby_flip, standby_flip, restart,
	};

	story_later(world, LOOK_NS, NEXT);
	if (world->now_ns < world->mix.changed_ns + REST_NS)
		return;
	judge(world);
	if (play.lost || world->now_ns + MARGIN_NS > world->params.faults_end_ns)
		return;
	world->mix.changed_ns = world->now_ns;
	if (!play.standby && world->now_ns + 2 * MARGIN_NS > world->params.faults_end_ns)
		lose_node(world);
	else
		deeds[draw(sizeof(deeds) / sizeof(deeds[0]))](world);
	sim_trace(world, play.asker, "story", "%s", play.deed);
}

static void then(struct sim_world *world, u32 stage)
{
	(stage == NEXT ? next : bring_back)(world);
}

static void begin(struct sim_world *world)
{
	memset(&play, 0, sizeof(play));
	world->mix.tally = (struct sim_tally){ 0 };
	sim_rng_init(&play.rng, world->params.seed, STREAM);
	play.asker = draw(world->params.nodes);
	next(world);
}

const struct scenario scenario_tiers[] = {
	{ "tiers", "one command or fault at a time halts no package twice",
	  3, SCENARIO_TIERS, 10, .begin = begin, .then = then },
	{ 0 },
};
