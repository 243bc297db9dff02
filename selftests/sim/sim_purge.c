// SPDX-License-Identifier: GPL-2.0-or-later
#include "core_state.h"
#include "sim_act.h"
#include "sim_world.h"

/* cmcld looks for obstacles about once in so many intervals. */
#define LOOK_INTERVALS	5

/* Would a purge leave something of this package, such as a write on its way to a shared disk? */
static bool has_storage(const struct sim_world *world, u32 package)
{
	return world->params.guests || world->params.storage >> package & 1;
}

static bool has_obstacle(const struct sim_world *world, u32 node)
{
	for (u32 package = 0; package < SIM_PACKAGES_MAX; package++)
		if (world->check.owner[node][package].incarnation && has_storage(world, package))
			return true;
	return check_holds_any(world, node);
}

static bool kernel_purges(const struct sim_world *world, u32 node)
{
	return world->node[node].kernel.core->isolation.state == CORE_ISOLATION_PURGING;
}

void sim_purge_tick(struct sim_world *world, u32 node)
{
	struct sim_purge *purge = &world->node[node].user.purge;

	if (world->params.purge && !sim_rng_below(&world->rng_purge, LOOK_INTERVALS))
		purge->qualifies = !has_obstacle(world, node);
	if (!purge->begun && kernel_purges(world, node))
		sim_user_event(world, node, &(struct member_event){ .type = MEMBER_EVENT_EXCLUDED },
			       NULL);
}

static void fail(struct sim_world *world, u32 node, const char *why)
{
	sim_act_toc(world, node, why);
	sim_kernel_after(world, node);
}

/* Has cmsrvassistd end the packages. It cannot end a hold, or what a package with storage left. */
static void ask(struct sim_world *world, u32 node)
{
	struct sim_purge *purge = &world->node[node].user.purge;
	const struct sim_params *params = &world->params;
	struct sim_rng *rng = &world->rng_purge;

	check_purge_stops(world, node);
	if (!world->nemesis.over && sim_rng_chance(rng, params->purge_fault_ppm))
		purge->fate = sim_rng_range(rng, SIM_PURGE_FAILS, SIM_PURGE_FATES - 1);
	purge->done_ns = world->now_ns + sim_rng_log(rng, params->interval_ns / 10,
						     2 * params->timeout_ns);
	sim_trace(world, node, "purge", "fate %u", purge->fate);
}

static void finish(struct sim_world *world, u32 node)
{
	struct sim_kernel *kernel = &world->node[node].kernel;

	for (u32 package = 0; package < SIM_PACKAGES_MAX; package++)
		if (world->check.owner[node][package].incarnation && !has_storage(world, package))
			check_halted(world, node, package);
	if (core_purge_end(kernel->core, sim_node_clock(world, node))) {
		fail(world, node, "the kernel refuses the end of the purge");
		return;
	}
	sim_trace(world, node, "purged", " ");
	kernel->armed = false;
	kernel->gates.shut = false;
	check_purged(world, node);
	sim_act_left(world, node, false);
}

/* Return: false while the purge goes on. */
static bool advance(struct sim_world *world, u32 node)
{
	const struct sim_purge *purge = &world->node[node].user.purge;

	if (!purge->done_ns && kernel_purges(world, node))
		ask(world, node);
	if (!purge->done_ns || world->now_ns < purge->done_ns ||
	    (purge->fate == SIM_PURGE_HANGS && !world->nemesis.over))
		return false;
	if (purge->fate == SIM_PURGE_WORKS)
		finish(world, node);
	else if (purge->fate == SIM_PURGE_CRASHES && !world->nemesis.over)
		sim_user_kill(world, node);
	else
		fail(world, node, "the purge has failed");
	return true;
}

static void look(struct sim_world *world, struct sim_event *event)
{
	if (!world->node[event->node].user.stopped && advance(world, event->node))
		return;
	event->at_ns = world->now_ns + world->params.interval_ns / 4;
	sim_queue_put(&world->queue, event);
}

void sim_purge_begin(struct sim_world *world, u32 node)
{
	struct sim_node *n = &world->node[node];
	struct sim_event event = {
		.fn = look, .node = node, .boot = n->boot, .life = n->user.life,
		.at_ns = world->now_ns,
	};

	sim_trace(world, node, "purge", "begins");
	n->user.purge.begun = true;
	check_purge_begins(world, node);
	if (has_obstacle(world, node))
		fail(world, node, "the mode is out of date");
	else
		sim_queue_put(&world->queue, &event);
}
