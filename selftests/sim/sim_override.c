// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The networks between the nodes are whole until the lost nodes have met the survivors. Otherwise
 * both sides may run, which no rule can help.
 */
#include "sim_handover.h"
#include "sim_world.h"

#define ENDS	"an override comes to an end"
#define ADVICE	"one restart lets every node in"

/* The moments of a return lie within so many timeouts. */
#define RETURN_TIMEOUTS	24
/* A conflict is reported after so many. */
#define REPORT_TIMEOUTS	2

enum stage { LEAVE, LOSE, OVERRIDE, RETURN, FAULTS };
enum act { POWER_ON, POWER_OFF, EDIT, ARBITER_RETURNS };

static u32 everyone(const struct sim_world *world)
{
	return (1u << world->params.nodes) - 1;
}

static u64 roll(struct sim_world *world, u64 below)
{
	return sim_rng_below(&world->rng_fault, below);
}

static u32 members(const struct sim_world *world)
{
	u32 mask = 0;

	for (u32 node = 0; node < world->params.nodes; node++)
		mask |= (u32)!!sim_user_view(world, node) << node;
	return mask;
}

static void each(struct sim_world *world, u32 mask, void (*act)(struct sim_world *world, u32 node))
{
	for (; mask; mask &= mask - 1)
		act(world, __builtin_ctz(mask));
}

struct member_conflict sim_override_conflict(const struct sim_world *world, u32 node)
{
	for (u32 at = 0; at < world->params.nodes; at++) {
		const struct sim_user *user = &world->node[at].user;
		struct member_conflict conflict;

		if (!user->alive)
			continue;
		conflict = member_conflict_find(user->member, node + 1);
		if (conflict.cause && sim_node_clock(world, at) >=
		    conflict.since_ns + REPORT_TIMEOUTS * world->params.timeout_ns)
			return conflict;
	}
	return (struct member_conflict){ 0 };
}

/* ---- the return ---- */

/* The nodes that stay may lose their quorum by that. */
static void power_off(struct sim_world *world, u32 mask)
{
	each(world, mask, sim_node_power_off);
	for (u32 node = 0; node < world->params.nodes; node++)
		if (world->node[node].powered)
			world->check.healthy = 0;
}

static void act(struct sim_world *world, struct sim_event *event)
{
	u32 node = event->arg[1];

	if (event->arg[0] == POWER_ON)
		sim_node_power_on(world, node);
	else if (event->arg[0] == POWER_OFF)
		power_off(world, event->arg[1]);
	else if (event->arg[0] == EDIT)
		sim_conf_edit(world, node, roll(world, 2));
	else
		sim_net_isolate(&world->net, SIM_ARBITER, false);
}

/* @node: a mask for POWER_OFF */
static void act_in(struct sim_world *world, u64 delay_ns, enum act what, u32 node)
{
	struct sim_event event = {
		.fn = act, .node = SIM_NOBODY, .at_ns = world->now_ns + delay_ns,
		.arg = { what, node },
	};

	sim_queue_put(&world->queue, &event);
}

/* The survivors are away for a part of the time in which the others return. */
static void return_at_random(struct sim_world *world, u64 span_ns)
{
	u64 gone_ns = roll(world, span_ns / 4), back_ns = gone_ns + roll(world, span_ns / 2);
	u64 site_ns = roll(world, span_ns / 2);
	u64 spread_ns = sim_rng_log(&world->rng_fault, world->params.interval_ns, span_ns / 4);
	u32 away = world->override.survivors;

	if (!roll(world, 4))
		away &= roll(world, everyone(world) + 1);
	act_in(world, gone_ns, POWER_OFF, away);
	for (u32 node = 0; node < world->params.nodes; node++) {
		if (world->override.lost >> node & 1)
			act_in(world, site_ns + roll(world, spread_ns), POWER_ON, node);
		else if (away >> node & 1)
			act_in(world, back_ns + 1 + roll(world, spread_ns), POWER_ON, node);
	}
}

static void return_plan(struct sim_world *world, u64 span_ns)
{
	u32 survivor = __builtin_ctz(world->override.survivors);

	for (u32 count = roll(world, 3); count; count--)
		sim_conf_edit(world, survivor, roll(world, 2));
	for (u32 count = roll(world, 3); count; count--)
		act_in(world, roll(world, span_ns), EDIT, roll(world, world->params.nodes));
	act_in(world, roll(world, span_ns), ARBITER_RETURNS, 0);
	if (world->params.override == SIM_OVERRIDE_RANDOM_RETURN)
		return_at_random(world, span_ns);
	else
		each(world, world->override.lost, sim_node_power_on);
}

/* ---- the stages; each returns the time until the next, or 0 while it has to wait ---- */

static u64 survivors_leave(struct sim_world *world)
{
	struct sim_override *o = &world->override;

	if (!check_together(world))
		return 0;
	o->lost = 1 + roll(world, everyone(world) - 1);
	o->survivors = everyone(world) & ~o->lost;
	each(world, o->survivors, sim_user_leave);
	return 3 * world->params.timeout_ns;
}

static u64 others_die(struct sim_world *world)
{
	for (u32 count = roll(world, 3); count; count--)
		sim_conf_edit(world, __builtin_ctz(world->override.lost), roll(world, 2));
	world->params.reboot = false;
	each(world, everyone(world), sim_node_power_off);
	if (roll(world, 2))
		sim_net_isolate(&world->net, SIM_ARBITER, true);
	return 2 * world->params.timeout_ns;
}

static u64 survivors_go_on(struct sim_world *world)
{
	const struct sim_override *o = &world->override;

	each(world, o->survivors, sim_node_power_on);
	each(world, o->survivors, sim_user_kill);
	if (!sim_handover_override(world, __builtin_ctz(o->survivors), o->lost, SIM_HANDOVER_WHOLE))
		check_fail(world, ENDS, "the command is refused");
	each(world, o->survivors, sim_node_power_on);
	return world->params.timeout_ns;
}

static u64 others_return(struct sim_world *world)
{
	u64 span_ns = RETURN_TIMEOUTS * world->params.timeout_ns;

	each(world, world->override.survivors, sim_node_power_on);
	if (members(world) != world->override.survivors)
		return 0;
	return_plan(world, span_ns);
	return span_ns + 1;
}

static bool all_have_met(struct sim_world *world)
{
	u32 out = everyone(world) & ~members(world);

	each(world, everyone(world), sim_node_power_on);
	for (u32 node = 0; node < world->params.nodes; node++)
		if (out >> node & 1 && !sim_override_conflict(world, node).cause)
			return false;
	world->check.kept_out += out != 0;
	return true;
}

static void faults_begin(struct sim_world *world, const struct sim_params *drawn)
{
	sim_trace(world, SIM_NOBODY, "override", "all nodes have met");
	world->check.overrides++;
	world->check.random_returns += drawn->override == SIM_OVERRIDE_RANDOM_RETURN;
	world->params = *drawn;
	/* The newest epoch no longer tells which disk the cluster can do without. */
	world->params.disk_empty_ppm = 0;
	world->params.faults_end_ns += world->now_ns;
	world->net.quality = drawn->quality;
	sim_nemesis_start(world);
	check_live_start(world);
}

static void stage_run(struct sim_world *world, struct sim_event *event)
{
	static u64 (*const stages[])(struct sim_world *world) = {
		[LEAVE] = survivors_leave, [LOSE] = others_die, [OVERRIDE] = survivors_go_on,
		[RETURN] = others_return,
	};
	struct sim_override *o = &world->override;
	u64 stage = event->arg[0], delay_ns = stage == FAULTS ? 0 : stages[stage](world);

	if (stage == FAULTS && all_have_met(world)) {
		faults_begin(world, &o->drawn);
		return;
	}
	if (delay_ns) {
		event->arg[0]++;
		o->due_ns = world->now_ns + delay_ns + world->params.converge_ns;
	} else if (world->now_ns > o->due_ns) {
		check_fail(world, ENDS, "stage %u lasts, with members %#x", (u32)stage,
			   members(world));
	}
	event->at_ns = world->now_ns + (delay_ns ?: world->params.interval_ns);
	sim_queue_put(&world->queue, event);
}

void sim_override_start(struct sim_world *world)
{
	struct sim_event event = { .fn = stage_run, .node = SIM_NOBODY, .arg = { LEAVE } };
	struct sim_params *params = &world->params;

	world->override.drawn = *params;
	world->override.advised = true;
	world->override.due_ns = params->boot_ns + params->converge_ns;
	params->faults = params->disk_empty_ppm = 0;
	if (params->disk_max_ns > params->interval_ns / 2)
		params->disk_max_ns = params->interval_ns / 2;
	sim_net_calm(&world->net, params->interval_ns);
	world->check.healthy = everyone(world);
	sim_queue_put(&world->queue, &event);
}

/* ---- the operator ---- */

/* cmhaltcl -f && cmruncl. The latter needs all nodes, which fetch the newest configuration. */
static void restart_advance(struct sim_world *world)
{
	each(world, members(world), sim_user_leave);
	for (u32 node = 0; node < world->params.nodes; node++)
		if (world->node[node].powered &&
		    (world->node[node].kernel.armed || world->node[node].frozen))
			return;
	world->override.halting = false;
	/* The former members count as heard for a while. */
	world->override.due_ns = world->now_ns + world->params.timeout_ns;
	sim_handover_halt(world, 0, SIM_HANDOVER_WHOLE);
	for (u32 node = 0; node < world->params.nodes; node++) {
		if (!world->node[node].user.alive)
			sim_conf_fetch(world, node);
		sim_node_power_on(world, node);
	}
}

static void conf_replace(struct sim_world *world, u32 node, u32 from)
{
	sim_trace(world, node, "operator", "gives it the configuration of n%u", from + 1);
	sim_user_kill(world, node);
	world->node[node].conf = world->node[from].conf;
	sim_node_power_on(world, node);
}

bool sim_override_operate(struct sim_world *world)
{
	struct sim_override *o = &world->override;

	if (!o->advised || (o->restarts && world->now_ns < o->due_ns && !o->halting))
		return false;
	for (u32 node = 0; !o->halting && node < world->params.nodes; node++) {
		struct member_conflict conflict = sim_override_conflict(world, node);

		if (conflict.cause == MEMBER_CONFLICT_CONTENT) {
			conf_replace(world, node, conflict.with - 1);
		} else if (conflict.cause) {
			if (o->restarts++)
				check_fail(world, ADVICE, "n%u is kept out again", node + 1);
			sim_trace(world, node, "operator", "restarts the cluster");
			o->halting = true;
		}
	}
	if (!o->halting)
		return false;
	restart_advance(world);
	return true;
}
