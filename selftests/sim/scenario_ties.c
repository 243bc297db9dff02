// SPDX-License-Identifier: GPL-2.0-or-later
/* Ties: the preferred half wins (rule 19), and a lock LUN is an acceptor (rule 20). */
#include "scenario.h"

#define BUSY	"the preferred half wins a tie"
#define PROMPT	"the other half takes over in time"
#define ONE	"one half wins a tie"
#define GRANTS	"the lock LUN grants ballots"
#define SMART	(SCENARIO_ARBITER | SCENARIO_SMART)

enum { SIDE, KIND, ONE_WAY };
enum kind { KIND_CUT, KIND_DEAF, KIND_OFF, KIND_ONE_WAY };
enum stage { STAGE_SPLIT, STAGE_JUDGE };

static u32 weight_of(const struct sim_world *world, u32 side)
{
	u32 weight = 0;

	for (u32 node = 0; node < world->params.nodes; node++)
		weight += side >> node & 1 ? check_packages_of(world, node) : 0;
	return weight;
}

static void pair_split(struct sim_world *world, u32 busy, u32 idle, enum kind kind)
{
	if (kind == KIND_CUT) {
		story_cut(world, busy, idle, true);
	} else if (kind == KIND_ONE_WAY) {
		story_one_way(world, busy, idle);
	} else {
		story_deaf(world, busy, idle, true);
		story_deaf(world, idle, busy, true);
	}
}

static void split(struct sim_world *world)
{
	u32 nodes = world->params.nodes, all = (1u << nodes) - 1, side;
	enum kind kind = sim_rng_below(&world->rng_fault, KIND_ONE_WAY);

	if (story(world)->flag[ONE_WAY])
		kind = KIND_ONE_WAY;
	do
		side = sim_rng_below(&world->rng_fault, all);
	while (2 * (u32)__builtin_popcount(side) != nodes);
	if (weight_of(world, side) == weight_of(world, ~side)) {
		world->node[0].user.app.wish[0] = true;
		story_later(world, 2 * world->params.timeout_ns, STAGE_SPLIT);
		return;
	}
	if (weight_of(world, side) < weight_of(world, ~side))
		side ^= all;
	for (u32 busy = 0; busy < nodes; busy++) {
		if (side >> busy & 1 && kind == KIND_OFF)
			story_off(world, busy);
		for (u32 idle = 0; idle < nodes && kind != KIND_OFF; idle++)
			if (side >> busy & ~side >> idle & 1)
				pair_split(world, busy, idle, kind);
	}
	story(world)->flag[SIDE] = kind == KIND_OFF ? side ^ all : side;
	story(world)->flag[KIND] = kind;
	world->check.healthy = story(world)->flag[SIDE];
	/* No takeover wait ends before a timeout has passed since the last heartbeat. */
	story_later(world, kind == KIND_OFF ? world->params.timeout_ns - world->params.interval_ns :
		    3 * world->params.timeout_ns, STAGE_JUDGE);
}

static void tie_then(struct sim_world *world, u32 stage)
{
	u32 side = story(world)->flag[SIDE];

	if (stage == STAGE_SPLIT) {
		split(world);
		return;
	}
	for (u32 node = 0; node < world->params.nodes; node++) {
		const struct core_view *view = sim_user_view(world, node);

		if (side >> node & 1 && (!view || 2 * view->count != world->params.nodes))
			check_fail(world, story(world)->flag[KIND] == KIND_OFF ? PROMPT : BUSY,
				   "n%u has no view of its half %#x", node + 1, side);
	}
}

static void tie_begin(struct sim_world *world)
{
	story_later(world, world->params.timeout_ns +
		    sim_rng_below(&world->rng_fault, world->params.timeout_ns), STAGE_SPLIT);
}

static void one_way_begin(struct sim_world *world)
{
	story(world)->flag[ONE_WAY] = true;
	tie_begin(world);
}

/* -- lun-slow: a read and a write take up to half of the limit of lock_lun_slow -- */

static void slow_begin(struct sim_world *world)
{
	u64 limit_ns = lun_probe_limit_ns(world->params.interval_ns, world->params.timeout_ns);

	world->lun->slow_ns = sim_rng_range(&world->rng_fault, limit_ns / 8, limit_ns / 4);
	tie_begin(world);
}

/* -- *-stranded: a half, both halves or some survivors cannot reach the clients -- */

enum strand { STRAND_BUSY, STRAND_IDLE, STRAND_BOTH, STRAND_SOME, STRANDS };

static void stranded_then(struct sim_world *world, u32 stage)
{
	u32 all = (1u << world->params.nodes) - 1, side, stranded;
	enum strand strand = world->params.seed % STRANDS;

	tie_then(world, stage);
	side = story(world)->flag[SIDE];
	if (stage != STAGE_SPLIT || !side)
		return;
	if (story(world)->flag[KIND] == KIND_OFF) {
		stranded = strand == STRAND_SOME ? sim_rng_below(&world->rng_fault, all) : all;
	} else if (strand == STRAND_BOTH && world->params.smart_quorum) {
		stranded = all;
	} else {
		stranded = strand == STRAND_IDLE ? side ^ all : side;
		world->check.healthy = story(world)->flag[SIDE] = stranded ^ all;
	}
	world->params.stranded = stranded;
}

/* -- lun-close: both nodes ask the lock LUN at about the same time, and one must win -- */

static void close_then(struct sim_world *world, u32 stage)
{
	if (stage == STAGE_SPLIT) {
		world->params.stranded = world->params.seed % 4;
		story_cut(world, 0, 1, true);
		story_later(world, 3 * world->params.timeout_ns, STAGE_JUDGE);
		return;
	}
	for (u32 node = 0; node < 2; node++) {
		const struct core_view *view = sim_user_view(world, node);

		if (sim_node_runs(world, node) && view && view->count == 1)
			return;
	}
	check_fail(world, ONE, "neither node has a view of its own");
}

/* -- lun-late: the node with more packages asks only when the other has ended its wait -- */

static void late_then(struct sim_world *world, u32 stage)
{
	u64 interval_ns = world->params.interval_ns;

	close_then(world, stage);
	if (stage != STAGE_SPLIT)
		return;
	world->params.stranded = 0;
	sim_user_stop(world, weight_of(world, 2) > weight_of(world, 1),
		      world->params.timeout_ns / 2 +
		      sim_rng_range(&world->rng_fault, 3 * interval_ns / 2, 3 * interval_ns));
}

/* -- lun-copy: a node gets a copy of the LUN, or all get a snapshot; then they are cut apart -- */

enum copy_kind { COPY_RUNNING, COPY_AWAY, COPY_ALL_DOWN, COPY_ROLLBACK, COPY_KINDS };
enum copy_stage { COPY_MAKE, COPY_USE, COPY_CUT, COPY_REBOOT, COPY_RESTORE };

static void all_on(struct sim_world *world)
{
	for (u32 node = 0; node < 2; node++)
		if (!sim_node_runs(world, node))
			sim_node_power_on(world, node);
}

/* A copy under the same WWID shows only when the nodes have talked to each other. */
static void copy_use(struct sim_world *world, enum copy_kind kind, u32 node)
{
	bool renamed = kind == COPY_ALL_DOWN || sim_rng_below(&world->rng_fault, 2);
	u64 timeout_ns = world->params.timeout_ns;

	if (kind != COPY_ROLLBACK)
		sim_lun_migrate(world, node, renamed);
	if (kind == COPY_AWAY || (kind == COPY_RUNNING && renamed))
		world->check.healthy = 1u << !node;
	all_on(world);
	story_later(world, renamed && kind != COPY_AWAY ? 0 : 4 * timeout_ns, COPY_CUT);
}

static void copy_then(struct sim_world *world, u32 stage)
{
	enum copy_kind kind = world->params.seed % COPY_KINDS;
	u32 node = world->params.seed / COPY_KINDS % 2;
	u64 pause_ns = 3 * world->params.timeout_ns;

	if (stage == COPY_MAKE) {
		if (kind == COPY_AWAY || kind == COPY_ALL_DOWN)
			story_off(world, node);
		if (kind == COPY_ALL_DOWN)
			story_off(world, !node);
		sim_lun_copy(world);
		story_later(world, kind == COPY_RUNNING ? 0 : pause_ns, COPY_USE);
	} else if (stage == COPY_USE) {
		copy_use(world, kind, node);
	} else if (stage == COPY_CUT) {
		story_cut(world, 0, 1, true);
		story_later(world, pause_ns, kind == COPY_ROLLBACK ? COPY_RESTORE : COPY_REBOOT);
	} else if (stage == COPY_RESTORE) {
		memcpy(world->lun->disk, world->lun->copy, LUN_BYTES);
		world->lun->grant_count = 0;
		story_later(world, pause_ns, COPY_REBOOT);
	} else {
		all_on(world);
	}
}

/* -- lun-duel: the members do not use the LUN; all nodes ask it all the time, and restart -- */

#define DUEL_ROUNDS	2000

static void duel_ask(struct sim_world *world, u32 node)
{
	static struct member_message request;
	const struct lun *lun = &world->lun->node[node].lun;
	const struct member_arbiter_answer *last = &lun->answer.arbiter_answer;
	const struct core_view *view = sim_user_view(world, node);

	memset(&request, 0, sizeof(request));
	if (last->granted && last->request == MEMBER_MESSAGE_ARBITER_PREPARE) {
		request.type = MEMBER_MESSAGE_ARBITER_ACCEPT;
		request.arbiter_accept.ballot = last->ballot;
		request.arbiter_accept.view = *view;
	} else {
		request.type = MEMBER_MESSAGE_ARBITER_PREPARE;
		request.arbiter_prepare.ballot.counter = ++story(world)->flag[0];
		request.arbiter_prepare.ballot.node = node + 1;
		request.arbiter_prepare.epoch = view->epoch;
	}
	sim_lun_request(world, node, sim_rng_below(&world->rng_fault, 4) ? &request : NULL);
}

static void duel_then(struct sim_world *world, u32 stage)
{
	u32 node = sim_rng_below(&world->rng_fault, world->params.nodes);

	if (!sim_rng_below(&world->rng_fault, 50)) {
		struct lun_peers peers = world->lun->node[node].peers;

		sim_lun_restart(world, node);
		world->lun->node[node].peers = peers;
	}
	if (!world->lun->node[node].busy)
		duel_ask(world, node);
	if (++story(world)->count < DUEL_ROUNDS)
		story_later(world, sim_rng_below(&world->rng_fault, world->params.interval_ns / 10),
			    0);
	else if (world->lun->grant_count < DUEL_ROUNDS / 100)
		check_fail(world, GRANTS, "only %u", (u32)world->lun->grant_count);
}

static void duel_begin(struct sim_world *world)
{
	world->lun->error_ppm = SIM_PPM / 20;
	world->lun->stall_ppm = SIM_PPM / 10;
	story_later(world, world->params.timeout_ns, 0);
}

const struct scenario scenario_ties[] = {
	{ "tie-two", "two nodes are split, or the one with more packages dies",
	  2, SMART, 10, tie_begin, NULL, tie_then },
	{ "tie-four", "the same with two halves of four",
	  4, SMART, 10, tie_begin, NULL, tie_then },
	{ "lun-two", "as tie-two, with a lock LUN",
	  2, SMART | SCENARIO_LUN, 10, tie_begin, NULL, tie_then },
	{ "lun-four", "as tie-four, with a lock LUN",
	  4, SMART | SCENARIO_LUN, 10, tie_begin, NULL, tie_then },
	{ "tie-one-way", "two nodes lose packets in one direction",
	  2, SMART, 10, one_way_begin, NULL, tie_then },
	{ "tie-one-way-four", "the same with two halves of four",
	  4, SMART, 10, one_way_begin, NULL, tie_then },
	{ "lun-one-way", "as tie-one-way, with a lock LUN",
	  2, SMART | SCENARIO_LUN, 10, one_way_begin, NULL, tie_then },
	{ "lun-slow", "as lun-two, with a slow LUN and the timing of virtual machines",
	  2, SMART | SCENARIO_LUN, 40, slow_begin, NULL, tie_then },
	{ "tie-stranded", "as tie-two, and one node or both cannot reach the clients",
	  2, SMART, 10, tie_begin, NULL, stranded_then },
	{ "lun-stranded", "the same with a lock LUN",
	  2, SMART | SCENARIO_LUN, 10, tie_begin, NULL, stranded_then },
	{ "lun-stranded-four", "the same with two halves of four",
	  4, SMART | SCENARIO_LUN, 10, tie_begin, NULL, stranded_then },
	{ "lun-stranded-one-way", "the same with two nodes that lose packets in one direction",
	  2, SMART | SCENARIO_LUN, 10, one_way_begin, NULL, stranded_then },
	{ "lun-stranded-slow", "the requests of stranded and other nodes meet at a slow LUN",
	  2, SMART | SCENARIO_LUN, 40, slow_begin, NULL, close_then },
	{ "lun-stranded-plain", "as lun-stranded, without QS_SMART_QUORUM",
	  2, SCENARIO_ARBITER | SCENARIO_LUN, 16, tie_begin, NULL, stranded_then },
	{ "lun-close", "two nodes are split, and their packages do not count",
	  2, SCENARIO_ARBITER | SCENARIO_LUN, 10, tie_begin, NULL, close_then },
	{ "lun-late", "two nodes are split, and the cmcld of the busy one is late",
	  2, SMART | SCENARIO_LUN, 10, tie_begin, NULL, late_then },
	{ "tie-long", "as tie-four, with a timeout that lets a tie forgive a pause",
	  4, SMART | SCENARIO_LONG, 20, tie_begin, NULL, tie_then },
	{ "tie-long-one-way", "as tie-one-way, with that timeout",
	  2, SMART | SCENARIO_LONG, 10, one_way_begin, NULL, tie_then },
	{ "lun-long-slow", "as lun-slow, with that timeout",
	  2, SMART | SCENARIO_LUN | SCENARIO_LONG, 40, slow_begin, NULL, tie_then },
	{ "lun-long-stranded", "as lun-stranded, with that timeout",
	  2, SMART | SCENARIO_LUN | SCENARIO_LONG, 16, tie_begin, NULL, stranded_then },
	{ "lun-copy", "a node has a copy of the lock LUN in a tie, or a snapshot is rolled back",
	  2, SMART | SCENARIO_LUN, 10, tie_begin, NULL, copy_then },
	{ "lun-duel", "three nodes contend for a lock LUN whose writes fail, tear and land late",
	  3, SCENARIO_LUN, 10, duel_begin, NULL, duel_then },
	{ NULL, NULL, 0, false, 0, NULL, NULL, NULL },
};
