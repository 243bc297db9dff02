// SPDX-License-Identifier: GPL-2.0-or-later
/* Disks of members fail or hang (rule 22).  These stories play cmcld's trial writes. */
#include "scenario.h"

#define RETIRE		"a member that cannot write leaves if it can be spared, and no other"
/* In timeouts. */
#define HUNG_AFTER	5
#define SETTLED		22

enum stage { STAGE_JUDGE, STAGE_JOIN, STAGE_STORM };

/**
 * struct faults
 * @kind: the fault of each disk, which lasts from @from_ns to @until_ns
 * @stay: the nodes that are members in the end
 * @epoch: the view must stay, unless it is 0
 * @needed: a package has no other node
 * @provable: the nodes have last words or fence devices
 * @goes: the member of two whose disk fails
 */
static struct faults {
	enum member_disk_state kind[SIM_NODES_MAX];
	u64 from_ns[SIM_NODES_MAX], until_ns[SIM_NODES_MAX];
	u32 stay;
	u64 epoch;
	bool needed, pinned, provable;
	struct core_member goes;
} faults;

static u64 roll(struct sim_world *world, u64 below)
{
	return sim_rng_below(&world->rng_fault, below);
}

static void health_tell(struct sim_world *world, u32 node)
{
	struct sim_disk *disk = &world->node[node].user.disk;
	struct member_event event = { .type = MEMBER_EVENT_HEALTH };
	bool bad = !world->nemesis.over && world->now_ns >= faults.from_ns[node] &&
		   world->now_ns < faults.until_ns[node];

	disk->state = bad ? faults.kind[node] : MEMBER_DISK_WORKS;
	event.health = (struct member_health){
		disk->state, !bad, !faults.needed, faults.pinned, faults.provable,
	};
	if (disk->state == MEMBER_DISK_HANGS &&
	    world->now_ns < faults.from_ns[node] + HUNG_AFTER * world->params.timeout_ns)
		event.health.disk = MEMBER_DISK_WORKS;
	sim_user_event(world, node, &event, NULL);
}

/* Unless the story says otherwise, nothing may change. */
static void begin(struct sim_world *world, enum stage next, u32 timeouts)
{
	faults = (struct faults){
		.stay = (1u << world->params.nodes) - 1, .epoch = sim_user_view(world, 0)->epoch,
	};
	world->check.healthy = faults.stay;
	story_watch(world, world->params.timeout_ns / 4, health_tell);
	story_later(world, timeouts * world->params.timeout_ns, next);
}

static void spoil(struct sim_world *world, u32 node)
{
	u64 timeout_ns = world->params.timeout_ns;

	faults.kind[node] = roll(world, 2) ? MEMBER_DISK_FAILS : MEMBER_DISK_HANGS;
	faults.from_ns[node] = world->now_ns + 3 * timeout_ns + roll(world, timeout_ns / 2);
	faults.until_ns[node] = ~0ULL;
	sim_trace(world, node, "story", "its disk will fail or hang");
}

static void judge(struct sim_world *world)
{
	u32 members = 0, running = 0;

	for (u32 node = 0; node < world->params.nodes; node++) {
		const struct core_view *view = sim_user_view(world, node);

		if (!view)
			continue;
		members |= 1u << node;
		if (view->count != __builtin_popcount(faults.stay) ||
		    (faults.epoch && view->epoch != faults.epoch) ||
		    member_phase(world->node[node].user.member) != MEMBER_PHASE_MEMBER)
			check_fail(world, RETIRE, "n%u has %s, or changes it; %#x are to stay",
				   node + 1, sim_view_text(view), faults.stay);
		for (u32 package = 0; package < world->params.packages; package++)
			running += world->node[node].user.app.runs[package];
	}
	if (members != faults.stay || running != world->params.packages)
		check_fail(world, RETIRE, "members %#x run %u packages", members, running);
}

static void storm(struct sim_world *world)
{
	u32 node = roll(world, world->params.nodes), other = roll(world, world->params.nodes);
	u64 timeout_ns = world->params.timeout_ns;

	if (roll(world, 4)) {
		spoil(world, node);
		faults.until_ns[node] = faults.from_ns[node] + roll(world, 16 * timeout_ns);
	} else if (node == other) {
		story_off(world, node);
	} else {
		story_cut(world, node, other, true);
	}
	story_later(world, roll(world, 8 * timeout_ns), STAGE_STORM);
}

static void then(struct sim_world *world, u32 stage)
{
	if (stage == STAGE_JUDGE)
		judge(world);
	else if (stage == STAGE_JOIN)
		sim_node_power_on(world, 2);
	else
		storm(world);
}

static void any_begin(struct sim_world *world)
{
	u32 nodes = world->params.nodes, good, votes;

	begin(world, STAGE_JUDGE, SETTLED);
	good = faults.stay;
	for (u32 count = 1 + roll(world, nodes); count; count--) {
		u32 node = roll(world, nodes);

		spoil(world, node);
		good &= ~(1u << node);
	}
	votes = __builtin_popcount(good);
	if (2 * votes > nodes || (2 * votes == nodes && world->params.arbiter)) {
		faults.stay = good;
		faults.epoch = 0;
	}
}

/* The proof is last words, a device, both or neither; without one the node stays. */
static void partner_begin(struct sim_world *world)
{
	bool words = world->params.seed & 1, device = world->params.seed & 2;
	u32 node = roll(world, 2);

	begin(world, STAGE_JUDGE, SETTLED);
	spoil(world, node);
	world->params.gasp_ppm = words ? SIM_PPM : 0;
	world->params.power.fail_ppm = device ? 0 : SIM_PPM;
	faults.provable = words || device;
	faults.goes = (struct core_member){ world->node[node].user.incarnation, node + 1 };
	if (faults.provable)
		world->check.healthy &= ~(1u << node);
}

/* A device switches the node on again, so it may be back as another incarnation. */
static void partner_then(struct sim_world *world, u32 stage)
{
	const struct core_view *view = check_newest(world);

	if (!faults.provable)
		judge(world);
	else if (core_view_holds(view, faults.goes.id, faults.goes.incarnation) ||
		 !check_packages_of(world, 2 - faults.goes.id))
		check_fail(world, RETIRE, "nothing is taken over in %s", sim_view_text(view));
}

/* The connections to the quorum server seem to stand. */
static void no_arbiter_begin(struct sim_world *world)
{
	begin(world, STAGE_JUDGE, SETTLED);
	spoil(world, roll(world, 2));
	world->net.blocked[0][SIM_ARBITER] = true;
	world->net.blocked[1][SIM_ARBITER] = true;
}

static void pause_begin(struct sim_world *world)
{
	u64 timeout_ns = world->params.timeout_ns;

	begin(world, STAGE_JUDGE, SETTLED);
	for (u32 node = 0; node < world->params.nodes; node++) {
		faults.kind[node] = MEMBER_DISK_HANGS;
		faults.from_ns[node] = world->now_ns + timeout_ns + roll(world, 4 * timeout_ns);
		faults.until_ns[node] = world->now_ns + 16 * timeout_ns +
					roll(world, 3 * timeout_ns / 2);
	}
}

static void needed_begin(struct sim_world *world)
{
	begin(world, STAGE_JUDGE, SETTLED);
	spoil(world, roll(world, world->params.nodes));
	faults.needed = roll(world, 2);
	faults.pinned = !faults.needed;
}

static void join_begin(struct sim_world *world)
{
	begin(world, STAGE_JUDGE, SETTLED);
	story_off(world, 2);
	faults.stay = 3;
	faults.epoch = 0;
	spoil(world, roll(world, 2));
	story_later(world, (HUNG_AFTER + 6) * world->params.timeout_ns, STAGE_JOIN);
}

static void storm_begin(struct sim_world *world)
{
	begin(world, STAGE_STORM, 1);
	world->check.healthy = 0;
}

const struct scenario scenario_retire[] = {
	{ "retire-any", "any disks fail or hang; their nodes leave if the others are a quorum",
	  0, true, 10, any_begin, NULL, then },
	{ "retire-alone", "the same without an arbiter", 0, false, 10, any_begin, NULL, then },
	{ "retire-lun", "the same with two nodes and a lock LUN",
	  2, SCENARIO_ARBITER | SCENARIO_SMART | SCENARIO_LUN, 10, any_begin, NULL, then },
	{ "retire-partner", "one of two disks fails without an arbiter; the reset is the proof",
	  2, SCENARIO_POWER, 10, partner_begin, NULL, partner_then },
	{ "retire-partner-gates", "the same with isolation",
	  2, SCENARIO_POWER | SCENARIO_ISOLATION, 10, partner_begin, NULL, partner_then },
	{ "retire-no-arbiter", "one of two disks fails, and the quorum server is silent",
	  2, true, 10, no_arbiter_begin, NULL, then },
	{ "retire-pause", "all disks pause at about the same time",
	  0, true, 10, pause_begin, NULL, then },
	{ "retire-needed", "a package or a hold needs the node",
	  3, false, 10, needed_begin, NULL, then },
	{ "retire-join", "a node wants to join members that cannot choose a view",
	  3, false, 10, join_begin, NULL, then },
	{ "retire-storm", "disks fail and return while nodes are lost and cut off",
	  0, true, 10, storm_begin, NULL, then },
	{ NULL, NULL, 0, false, 0, NULL, NULL, NULL },
};
