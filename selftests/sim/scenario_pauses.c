// SPDX-License-Identifier: GPL-2.0-or-later
/* A silent member is excluded as late as possible, and no takeover is later for it (rule 29). */
#include <member/member_pause.h>

#include "scenario.h"

#define FORGIVEN	"a member stays after the longest pause"
#define ONE		"no healthy member is excluded"
#define IN_TIME		"a silent member is excluded in time"
#define PAIR		(SCENARIO_ARBITER | SCENARIO_SMART | SCENARIO_LONG)

enum { NODE, KIND };
enum kind { KIND_CUT, KIND_FREEZE, KIND_BEATS, KIND_MUTE, KIND_DEAF, KIND_ONE_PEER, KINDS };
enum stage { STAGE_FAULT, STAGE_HEAL, STAGE_JUDGE };

static struct core_view before;

static u32 everyone(const struct sim_world *world)
{
	return (1u << world->params.nodes) - 1;
}

static u32 others(struct sim_world *world)
{
	return everyone(world) & ~(1u << story(world)->flag[NODE]);
}

/* What cmcheckconf promises. A cut also drops the heartbeat that is under way, which counts. */
static u64 pause_ns(struct sim_world *world)
{
	const struct member_pause timing = {
		.interval_ns = world->params.interval_ns,
		.timeout_ns = world->params.timeout_ns,
		.tie = world->params.nodes == 2,
		.isolation = world->params.isolation_ns,
	};

	return member_pause_ns(&timing) - world->params.quality.delay_max_ns;
}

static void links_set(struct sim_world *world, bool lost)
{
	u32 node = story(world)->flag[NODE], nodes = world->params.nodes;
	enum kind kind = story(world)->flag[KIND];

	for (u32 step = 1; step < nodes; step++) {
		u32 peer = (node + step) % nodes;

		if (kind == KIND_CUT || (kind == KIND_ONE_PEER && step == 1))
			story_cut(world, node, peer, lost);
		if (kind == KIND_BEATS || kind == KIND_MUTE)
			story_deaf(world, node, peer, lost);
		if (kind == KIND_BEATS || kind == KIND_DEAF)
			story_deaf(world, peer, node, lost);
	}
}

static void silence(struct sim_world *world, enum kind kind, u64 length_ns, u32 healthy)
{
	story(world)->flag[KIND] = kind;
	world->check.healthy = healthy;
	links_set(world, true);
	if (kind == KIND_FREEZE)
		sim_node_freeze(world, story(world)->flag[NODE], length_ns);
	story_later(world, length_ns, STAGE_HEAL);
	story_later(world, 6 * world->params.timeout_ns, STAGE_JUDGE);
}

/* An idle node is not reset when it is excluded, so the incarnations are compared. */
static void healthy_judge(struct sim_world *world, const char *property)
{
	for (u32 node = 0; node < world->params.nodes; node++) {
		const struct core_view *view = sim_user_view(world, node);

		if (world->check.healthy >> node & 1 &&
		    (!view || !core_view_holds(view, node + 1, before.member[node].incarnation)))
			check_fail(world, property, "n%u was excluded", node + 1);
	}
}

static void excluded_judge(struct sim_world *world)
{
	for (u32 node = 0; node < world->params.nodes; node++) {
		const struct core_view *view = sim_user_view(world, node);

		if (others(world) >> node & 1 && (!view || view->count == world->params.nodes))
			check_fail(world, IN_TIME, "n%u has no new view", node + 1);
	}
}

static void begin(struct sim_world *world)
{
	before = *sim_user_view(world, 0);
	story(world)->flag[NODE] = sim_rng_below(&world->rng_fault, world->params.nodes);
	story_later(world, 2 * world->params.timeout_ns +
		    sim_rng_below(&world->rng_fault, world->params.timeout_ns), STAGE_FAULT);
}

/* -- pause-*: three silences, each of another node and kind; the last may be shorter -- */

static void pause_then(struct sim_world *world, u32 stage)
{
	u64 length_ns = pause_ns(world);

	if (stage == STAGE_FAULT) {
		if (++story(world)->count == 3)
			length_ns = sim_rng_range(&world->rng_fault, length_ns / 2, length_ns);
		silence(world, sim_rng_below(&world->rng_fault, KINDS), length_ns, everyone(world));
	} else if (stage == STAGE_HEAL) {
		links_set(world, false);
	} else {
		healthy_judge(world, FORGIVEN);
		if (!check_together(world))
			check_fail(world, FORGIVEN, "the members have not come to rest");
		if (story(world)->count < 3)
			begin(world);
	}
}

/* -- pause-over: the node returns at about the time of its exclusion -- */

static void over_then(struct sim_world *world, u32 stage)
{
	if (stage == STAGE_FAULT)
		silence(world, sim_rng_below(&world->rng_fault, KIND_ONE_PEER), pause_ns(world) +
			sim_rng_below(&world->rng_fault, 3 * world->params.interval_ns),
			others(world));
	else if (stage == STAGE_HEAL)
		links_set(world, false);
	else
		healthy_judge(world, ONE);
}

/* -- pause-stalled: the node returns with half of its safety lease gone, and cmcld follows -- */

static void stalled_then(struct sim_world *world, u32 stage)
{
	u64 stall_ns = world->params.safety_ns / 2;

	if (stage != STAGE_FAULT) {
		over_then(world, stage);
	} else if (story(world)->count++) {
		silence(world, KIND_CUT, pause_ns(world), everyone(world));
	} else {
		sim_user_stop(world, story(world)->flag[NODE],
			      stall_ns + world->params.timeout_ns * 5 / 4);
		story_later(world, stall_ns, STAGE_FAULT);
	}
}

/* -- pause-late: the node returns in time, and the report of another member is late -- */

static void late_then(struct sim_world *world, u32 stage)
{
	if (stage == STAGE_HEAL)
		sim_user_stop(world, story(world)->flag[NODE] == 2 ? 1 : 2,
			      7 * world->params.interval_ns);
	if (stage == STAGE_FAULT)
		silence(world, KIND_CUT, pause_ns(world), everyone(world));
	else
		over_then(world, stage);
}

/* -- dead-*: the node loses its power, or panics while it is awaited -- */

/* In a tie the limit is the earliest closing of the survivor's gates. */
static void dead_then(struct sim_world *world, u32 stage)
{
	u64 timeout_ns = world->params.timeout_ns, interval_ns = world->params.interval_ns;

	if (stage == STAGE_JUDGE) {
		excluded_judge(world);
		return;
	}
	world->check.healthy = others(world);
	story_off(world, story(world)->flag[NODE]);
	story_later(world, world->params.nodes == 2 ? timeout_ns * 4 / 5 - 2 * interval_ns :
		    timeout_ns - interval_ns, STAGE_JUDGE);
}

static void words_then(struct sim_world *world, u32 stage)
{
	u64 interval_ns = world->params.interval_ns;

	if (stage == STAGE_FAULT) {
		silence(world, KIND_DEAF, world->params.timeout_ns / 2 + 4 * interval_ns,
			others(world));
	} else if (stage == STAGE_HEAL) {
		world->params.gasp_ppm = SIM_PPM;
		sim_node_panic(world, story(world)->flag[NODE]);
		story_later(world, world->params.margin_ns / 2 + 2 * interval_ns, STAGE_JUDGE);
	} else {
		excluded_judge(world);
	}
}

const struct scenario scenario_pauses[] = {
	{ "pause-three", "one of three nodes is silent for 0.7 of the default timeout",
	  3, 0, 10, begin, NULL, pause_then },
	{ "pause-four", "the same with four nodes and a quorum server",
	  4, SCENARIO_ARBITER | SCENARIO_SMART, 10, begin, NULL, pause_then },
	{ "pause-five", "with five nodes and the timing of virtual machines",
	  5, 0, 16, begin, NULL, pause_then },
	{ "pause-sparse", "with the longest interval", 3, 0, 8, begin, NULL, pause_then },
	{ "pause-gates", "with gates", 3, SCENARIO_ISOLATION, 13, begin, NULL, pause_then },
	{ "pause-two", "one of two nodes is silent for 6 s of 10",
	  2, PAIR, 40, begin, NULL, pause_then },
	{ "pause-lun", "the same with a lock LUN and gates",
	  2, PAIR | SCENARIO_LUN | SCENARIO_ISOLATION, 20, begin, NULL, pause_then },
	{ "pause-short", "one of two nodes is silent for 0.4 of the default timeout",
	  2, SCENARIO_ARBITER | SCENARIO_SMART, 10, begin, NULL, pause_then },
	{ "pause-over", "one of three nodes returns as it is being excluded",
	  3, 0, 20, begin, NULL, over_then },
	{ "pause-stalled", "the heartbeats of a silent node return before its cmcld does",
	  3, 0, 20, begin, NULL, stalled_then },
	{ "pause-late", "a silent node returns, and another node's cmcld is slow to say so",
	  3, 0, 20, begin, NULL, late_then },
	{ "dead-three", "the new view comes before the end of the takeover wait",
	  3, 0, 10, begin, NULL, dead_then },
	{ "dead-two", "the survivor of a tie is done before its gates close",
	  2, PAIR | SCENARIO_ISOLATION, 40, begin, NULL, dead_then },
	{ "dead-words", "last words end the wait for a silent member",
	  3, 0, 40, begin, NULL, words_then },
	{ NULL, NULL, 0, false, 0, NULL, NULL, NULL },
};
