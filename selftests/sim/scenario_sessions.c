// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Sessions are blocked while heartbeats pass (rule 17).  No node may be reset in any of these
 * stories.  A cmcld learns of a blocked session a timeout later, as by its keep-alive.
 */
#include "scenario.h"

#define OUTAGE		"an outage of sessions ends in the gentlest way"
/* In timeouts: the outage is borne, then a node is dismissed, halts, and is excluded. */
#define SETTLED		(SIM_OUTAGE_TIMEOUTS + 14)

enum stage { STAGE_JUDGE, STAGE_HEAL, STAGE_JOIN };

/* @told: what each cmcld knows, in its @life.  @epoch: the view must stay, unless it is 0. */
static struct outage {
	u64 blocked_ns, epoch;
	bool told[SIM_NODES_MAX][SIM_NODES_MAX];
	u32 life[SIM_NODES_MAX];
	u32 stay;
} outage;

static u32 roll(struct sim_world *world, u32 below)
{
	return sim_rng_below(&world->rng_fault, below);
}

static u32 everyone(const struct sim_world *world)
{
	return (1u << world->params.nodes) - 1;
}

static void block(struct sim_world *world, u32 a, u32 b)
{
	world->net.blocked[a][b] = true;
	world->net.blocked[b][a] = true;
	outage.blocked_ns = world->now_ns;
	sim_trace(world, a, "story", "no session with end %u", b + 1);
}

static void block_around(struct sim_world *world, u32 node)
{
	for (u32 other = 0; other < world->params.nodes; other++)
		if (other != node)
			block(world, node, other);
}

static void sessions_tell(struct sim_world *world, u32 node)
{
	struct member_event event = { .type = MEMBER_EVENT_SESSION };

	if (outage.life[node] != world->node[node].user.life)
		memset(outage.told[node], 0, sizeof(outage.told[node]));
	outage.life[node] = world->node[node].user.life;
	for (u32 other = 0; other < world->params.nodes; other++) {
		bool down = world->net.blocked[node][other] &&
			    world->now_ns >= outage.blocked_ns + world->params.timeout_ns;

		if (down == outage.told[node][other])
			continue;
		outage.told[node][other] = down;
		event.session.id = other + 1;
		event.session.up = !down;
		sim_user_event(world, node, &event, NULL);
	}
}

static void begin(struct sim_world *world, enum stage next, u32 timeouts)
{
	outage = (struct outage){ .stay = world->params.nodes };
	world->check.healthy = everyone(world);
	story_watch(world, world->params.interval_ns / 2, sessions_tell);
	story_later(world, timeouts * world->params.timeout_ns, next);
}

static bool linked(const struct sim_world *world, u32 set)
{
	for (u32 a = 0; a < world->params.nodes; a++)
		for (u32 b = 0; b < a; b++)
			if (set >> a & set >> b & 1 && world->net.blocked[a][b])
				return false;
	return true;
}

/* By trying all sets: the largest with all sessions stays, if it is a quorum; else all stay. */
static void expect(struct sim_world *world)
{
	u32 nodes = world->params.nodes, most = 0;
	bool arbiter = world->params.arbiter && !world->net.blocked[0][SIM_ARBITER];

	for (u32 set = 1; set <= everyone(world); set++)
		if (linked(world, set) && (u32)__builtin_popcount(set) > most)
			most = __builtin_popcount(set);
	if (most < nodes && (2 * most > nodes || (2 * most == nodes && arbiter)))
		outage.stay = most;
	else
		outage.epoch = sim_user_view(world, 0)->epoch;
}

static void judge(struct sim_world *world)
{
	u32 members = 0, running = 0;

	for (u32 node = 0; node < world->params.nodes; node++) {
		const struct core_view *view = sim_user_view(world, node);

		if (!view)
			continue;
		members |= 1u << node;
		if (view->count != outage.stay || (outage.epoch && view->epoch != outage.epoch))
			check_fail(world, OUTAGE, "n%u has %s; %u are to stay", node + 1,
				   sim_view_text(view), outage.stay);
		for (u32 package = 0; package < world->params.packages; package++)
			running += world->node[node].user.app.runs[package];
	}
	if ((u32)__builtin_popcount(members) != outage.stay || running != world->params.packages ||
	    (!outage.epoch && !linked(world, members)))
		check_fail(world, OUTAGE, "members %#x run %u packages", members, running);
}

static void then(struct sim_world *world, u32 stage)
{
	u64 timeout_ns = world->params.timeout_ns;

	if (stage == STAGE_JUDGE) {
		judge(world);
	} else if (stage == STAGE_HEAL) {
		memset(world->net.blocked, 0, sizeof(world->net.blocked));
		story_later(world, SETTLED * timeout_ns, STAGE_JUDGE);
	} else {
		sim_node_power_on(world, world->params.nodes - 1);
		story(world)->flag[0] = true;
	}
}

static void any_begin(struct sim_world *world)
{
	u32 nodes = world->params.nodes, node = roll(world, nodes);

	begin(world, STAGE_JUDGE, SETTLED);
	if (!roll(world, 3))
		block_around(world, node);
	for (u32 count = roll(world, nodes + 1); count; count--) {
		u32 other = roll(world, nodes);

		node = roll(world, nodes);
		if (node != other)
			block(world, node, other);
	}
	expect(world);
}

/* The connections to the quorum server seem to stand. */
static void no_arbiter_begin(struct sim_world *world)
{
	begin(world, STAGE_JUDGE, SETTLED);
	block(world, 0, 1);
	block(world, 0, SIM_ARBITER);
	block(world, 1, SIM_ARBITER);
	expect(world);
}

static void short_begin(struct sim_world *world)
{
	begin(world, STAGE_HEAL, SIM_OUTAGE_TIMEOUTS - 1);
	block_around(world, roll(world, world->params.nodes));
	outage.epoch = sim_user_view(world, 0)->epoch;
}

static void join_begin(struct sim_world *world)
{
	begin(world, STAGE_JOIN, 4);
	story_off(world, world->params.nodes - 1);
}

/* The outage begins with the ballot for the joiner. */
static bool join_sees(struct sim_world *world, u32 from, u32 to, struct sim_envelope *envelope)
{
	if (story(world)->flag[0] && envelope->message.type == MEMBER_MESSAGE_PREPARE) {
		story(world)->flag[0] = false;
		block(world, from, to);
		story_later(world, (SIM_OUTAGE_TIMEOUTS - 1) * world->params.timeout_ns,
			    STAGE_HEAL);
	}
	return true;
}

/* They return at any moment of a withdrawal. */
static void return_begin(struct sim_world *world)
{
	begin(world, STAGE_HEAL, SIM_OUTAGE_TIMEOUTS + roll(world, 8));
	block_around(world, roll(world, world->params.nodes));
}

const struct scenario scenario_sessions[] = {
	{ "sessions-any", "any sessions are blocked; the largest group goes on",
	  0, true, 10, any_begin, NULL, then },
	{ "sessions-two", "the same with two nodes", 2, true, 10, any_begin, NULL, then },
	{ "sessions-five", "the same with five", 5, false, 10, any_begin, NULL, then },
	{ "sessions-no-arbiter", "two nodes have no session, and the quorum server is silent",
	  2, true, 10, no_arbiter_begin, NULL, then },
	{ "sessions-short", "a short outage changes nothing",
	  3, false, 10, short_begin, NULL, then },
	{ "sessions-join", "a node joins during a short outage",
	  4, true, 10, join_begin, join_sees, then },
	{ "sessions-return", "the sessions return while a node withdraws",
	  2, true, 10, return_begin, NULL, then },
	{ NULL, NULL, 0, false, 0, NULL, NULL, NULL },
};
