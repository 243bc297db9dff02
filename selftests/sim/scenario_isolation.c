// SPDX-License-Identifier: GPL-2.0-or-later
/* Nodes that lose their quorum, and wait for it (rules 23 to 26). Those that give up may purge. */
#include "scenario.h"

#define GOES_ON		"a quorum that returns goes on"
#define ENDS		"an isolation without hope ends"

/* Stages; those below JUDGE bring the port of that end back. */
enum { JUDGE = SIM_ENDS_MAX, BOOT, ACT };
/* Flags: bit masks of the nodes that must stay members, and that must not. */
enum { STAY, GO, STARTS };

static u64 incarnation[SIM_NODES_MAX];

static u32 all(const struct sim_world *world)
{
	return (1u << world->params.nodes) - 1;
}

static void after(struct sim_world *world, u32 timeouts, u32 stage)
{
	story_later(world, timeouts * world->params.timeout_ns, stage);
}

static void expect(struct sim_world *world, u32 stay, u32 go, u32 timeouts)
{
	u32 *flag = story(world)->flag;

	flag[STAY] = stay;
	flag[GO] = go;
	flag[STARTS] = world->check.takeovers;
	for (u32 node = 0; node < world->params.nodes; node++)
		incarnation[node] = world->node[node].user.incarnation;
	world->check.healthy = stay | story_spared(world);
	after(world, timeouts, JUDGE);
}

static void judge(struct sim_world *world)
{
	const u32 *flag = story(world)->flag;
	u32 packages = 0;

	for (u32 node = 0; node < world->params.nodes; node++) {
		const struct sim_node *n = &world->node[node];
		bool same = n->user.alive && n->user.incarnation == incarnation[node];

		if (flag[STAY] >> node & 1 &&
		    (!same || n->kernel.gates.shut || member_quorum_lost(n->user.member)))
			check_fail(world, GOES_ON, "n%u does not", node + 1);
		if (flag[GO] >> node & 1 && same && !n->user.purge.begun)
			check_fail(world, ENDS, "n%u still waits", node + 1);
		if (check_can_act(world, node))
			packages += check_packages_of(world, node);
	}
	if (flag[STAY] && packages != world->params.packages)
		check_fail(world, GOES_ON, "%u packages run", packages);
	if (flag[STAY] == all(world) && flag[STARTS] != world->check.takeovers)
		check_fail(world, GOES_ON, "%s", "a package was restarted");
}

static void then(struct sim_world *world, u32 stage)
{
	if (stage < JUDGE)
		sim_nemesis_port(world, stage, true);
	else if (stage == JUDGE)
		judge(world);
	else
		for (u32 node = 0; node < world->params.nodes; node++)
			sim_node_power_on(world, node);
}

/* From outages that end before the lease does to long ones; the ports return together or apart. */
static void switch_begin(struct sim_world *world)
{
	u64 timeout_ns = world->params.timeout_ns;
	u64 least_ns = world->params.arbiter ? 11 * timeout_ns / 10 : 7 * timeout_ns / 10;

	sim_nemesis_switch(world, sim_rng_log(&world->rng_fault, least_ns, 8 * timeout_ns),
			   world->params.seed % 3 * 2 * timeout_ns);
	expect(world, all(world), 0, 15);
}

static u32 victim(const struct sim_world *world)
{
	return world->params.seed % world->params.nodes;
}

static void others_stay(struct sim_world *world, u32 node, u32 timeouts)
{
	expect(world, all(world) & ~(1u << node), 1u << node, timeouts);
}

static void dead_begin(struct sim_world *world)
{
	sim_nemesis_switch(world, 3 * world->params.timeout_ns, 0);
	others_stay(world, victim(world), 3 + SIM_RETURN_TIMEOUTS + 6);
	story_off(world, victim(world));
}

static void alone_begin(struct sim_world *world)
{
	sim_nemesis_port(world, victim(world), false);
	after(world, 4, victim(world));
	others_stay(world, victim(world), 6);
}

static void hang_begin(struct sim_world *world)
{
	world->params.gates_hang_ppm = SIM_PPM;
	alone_begin(world);
}

static void timeout_begin(struct sim_world *world)
{
	sim_nemesis_port(world, victim(world), false);
	others_stay(world, victim(world), SIM_ISOLATION_TIMEOUTS + 3);
}

/* With odd seeds the arbiter returns so late that there is no time for the whole wait. */
static void arbiter_begin(struct sim_world *world)
{
	u32 away = world->params.seed % 2 ? SIM_ISOLATION_TIMEOUTS - 4 : 3;
	u32 dead = world->params.seed / 2 % 2;

	sim_nemesis_port(world, SIM_ARBITER, false);
	after(world, away, SIM_ARBITER);
	others_stay(world, dead, away + SIM_RETURN_TIMEOUTS + 6);
	story_off(world, dead);
}

static void tie_cut(struct sim_world *world, u32 timeouts)
{
	u32 first = check_packages_of(world, 0), second = check_packages_of(world, 1);

	story_cut(world, 0, 1, true);
	if (first != second)
		others_stay(world, first > second, timeouts);
}

static void loser_begin(struct sim_world *world)
{
	tie_cut(world, 3);
}

static void tie_begin(struct sim_world *world)
{
	sim_nemesis_port(world, SIM_ARBITER, false);
	after(world, 3, SIM_ARBITER);
	tie_cut(world, 3 + SIM_RETURN_TIMEOUTS + 5);
}

/* The half with fewer packages gets the first answers. */
static bool tie_sees(struct sim_world *world, u32 from, u32 to, struct sim_envelope *envelope)
{
	return from != SIM_ARBITER || !(story(world)->flag[STAY] >> to & 1) ||
	       world->now_ns > story(world)->time_ns + 7 * world->params.timeout_ns / 2;
}

static void restart_others(struct sim_world *world, u32 timeouts)
{
	expect(world, 0, 1u << victim(world), timeouts);
	for (u32 node = 0; node < world->params.nodes; node++)
		if (node != victim(world))
			story_off(world, node);
	after(world, 3, BOOT);
}

static void restarted_begin(struct sim_world *world)
{
	restart_others(world, 5);
}

static void stuck_begin(struct sim_world *world)
{
	sim_arbiter_crash(world);
	restart_others(world, 11 + SIM_RETURN_TIMEOUTS);
}

/* The node reaches the arbiter, or the new cluster, only when the others have formed it. */
static void beside_begin(struct sim_world *world)
{
	sim_nemesis_port(world, victim(world), false);
	after(world, 14, victim(world));
	restart_others(world, 17);
}

/* n4 is heard, so it stays in the view without n5. But no message tells it of that view. */
static void behind_begin(struct sim_world *world)
{
	expect(world, 0x7, 0x18, 7);
	story_off(world, 4);
}

static bool behind_sees(struct sim_world *world, u32 from, u32 to, struct sim_envelope *envelope)
{
	return (from != 3 && to != 3) || world->node[3].user.incarnation != incarnation[3];
}

/* The others must not wait for the end of n4's purge, and no other timeout ends it. */
static void late_begin(struct sim_world *world)
{
	world->params.purge_fault_ppm = SIM_PPM;
	world->params.isolation_ns = CORE_ISOLATION_NS_MAX;
	behind_begin(world);
	world->check.healthy &= ~(1u << 3);
	story_later(world, 7 * world->params.timeout_ns + CORE_PURGE_NS, ACT);
}

static void late_then(struct sim_world *world, u32 stage)
{
	if (stage != ACT) {
		then(world, stage);
		return;
	}
	story_expect(world, !world->node[3].powered || !world->node[3].user.purge.begun,
		     "the node is reset");
	world->over = true;
}

static void leave_begin(struct sim_world *world)
{
	sim_nemesis_port(world, victim(world), false);
	after(world, 3, ACT);
	others_stay(world, victim(world), 5);
}

static void leave_then(struct sim_world *world, u32 stage)
{
	struct member_event leave = { .type = MEMBER_EVENT_LEAVE };

	if (stage != ACT) {
		then(world, stage);
		return;
	}
	world->node[victim(world)].user.left = true;
	sim_user_event(world, victim(world), &leave, NULL);
}

#define PLAIN	SCENARIO_ISOLATION
#define SERVER	(SCENARIO_ISOLATION | SCENARIO_ARBITER | SCENARIO_SMART)
#define LUN	(SERVER | SCENARIO_LUN)
#define PURGE	SCENARIO_PURGE

const struct scenario scenario_isolation[] = {
	{ "switch-reboots", "all ports fail, and return one by one",
	  0, PLAIN, 10, switch_begin, NULL, then },
	{ "switch-arbiter", "the same, with that of the quorum server",
	  0, SERVER, 10, switch_begin, NULL, then },
	{ "switch-lun", "the same, with a lock LUN on the network",
	  2, LUN, 10, switch_begin, NULL, then },
	{ "switch-one-dead", "a node dies while all are isolated",
	  3, PLAIN, 10, dead_begin, NULL, then },
	{ "isolated-alone", "a node is cut off, and returns after the takeover",
	  3, PLAIN | PURGE, 10, alone_begin, NULL, then },
	{ "isolated-hang", "the same, and its gates close too slowly",
	  3, PLAIN, 10, hang_begin, NULL, then },
	{ "isolated-timeout", "a node is cut off for good",
	  3, PLAIN, 10, timeout_begin, NULL, then },
	{ "isolated-leave", "a node that is cut off is told to leave",
	  3, PLAIN, 10, leave_begin, NULL, leave_then },
	{ "isolated-behind", "a member that is heard misses a view",
	  5, PLAIN | PURGE, 10, behind_begin, behind_sees, then },
	{ "purge-late", "the same, and its purge fails, hangs, or meets a crash of cmcld",
	  5, PLAIN | PURGE, 10, late_begin, behind_sees, late_then },
	{ "isolated-arbiter", "one of two nodes dies while the quorum server is away",
	  2, SERVER, 10, arbiter_begin, NULL, then },
	{ "isolated-lun", "the same with a lock LUN",
	  2, LUN, 20, arbiter_begin, NULL, then },
	{ "isolated-tie", "two nodes are cut apart while the quorum server is away",
	  2, SERVER | PURGE, 10, tie_begin, tie_sees, then },
	{ "isolated-loser", "the same while it is there",
	  2, SERVER | PURGE, 10, loser_begin, NULL, then },
	{ "isolated-restarted", "the two other nodes restart",
	  3, PLAIN | PURGE, 10, restarted_begin, NULL, then },
	{ "isolated-stuck", "the other node restarts, and the quorum server is down",
	  2, SERVER | PURGE, 10, stuck_begin, NULL, then },
	{ "isolated-beside", "the other node restarts, and forms a cluster with the server",
	  2, SERVER | PURGE, 10, beside_begin, NULL, then },
	{ NULL, NULL, 0, false, 0, NULL, NULL, NULL },
};
