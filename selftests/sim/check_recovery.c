// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * With --recovery: a reset follows package-manager.rst, Recovery, and nothing healthy is reset or
 * halted without need. The judgement rests on what the world has staged.
 */
#include "sim_world.h"

#define NEEDLESS	"needless"
/* The other packages get so long to leave. */
#define EVACUATE_NS	(55 * SIM_NS_PER_S)
/* An obstacle that passes within this time harms no other package. */
#define OBSTACLE_NS	(4 * SIM_NS_PER_S)

static struct sim_recovery *own(struct sim_world *world, u32 node)
{
	return &world->node[node].user.app.recovery;
}

/* Would a stop have succeeded if it had been repeated at @when_ns? */
static bool stop_works(const struct sim_recovery_run *run, u64 when_ns)
{
	return !run->stop_broken && !run->typo && run->blocked_ns <= when_ns;
}

static bool is_outranked(const struct sim_world *world, u16 package)
{
	for (u16 p = 0; p < world->params.packages; p++)
		if (check_placement_outranks(world->mix.conf, p, package))
			return true;
	return false;
}

static void evacuation_check(struct sim_world *world, u32 node, u16 package)
{
	struct sim_recovery *state = own(world, node);
	bool needed = false;

	for (u16 p = 0; p < world->params.packages; p++)
		needed |= p != package &&
			  !stop_works(&state->run[p], state->run[p].failed_ns + OBSTACLE_NS);
	if (!needed)
		check_fail(world, NEEDLESS, "n%u: package %u is moved for an obstacle that passes",
			   node + 1, package);
	if (world->recovery[package].returned_epoch == world->node[node].user.epoch &&
	    !is_outranked(world, package))
		check_fail(world, NEEDLESS, "n%u: package %u is evacuated again after its start "
			   "has failed elsewhere", node + 1, package);
	state->evacuated_ns = world->now_ns;
}

void check_recovery_changed(struct sim_world *world, u32 node, const struct pkg *pkg, u16 package)
{
	struct sim_recovery *state = own(world, node);
	struct pkg_status status, other;
	bool was_up = state->is_up[package];

	pkg_status_get(pkg, package, &status);
	state->is_up[package] = status.state == PKG_STARTING || status.state == PKG_RUNNING;
	if (!was_up || status.state != PKG_HALTING || !status.fact.by ||
	    (status.why != PKG_WHY_EXCLUDED && status.why != PKG_WHY_CAPACITY &&
	     status.why != PKG_WHY_DRAGGED))
		return;
	pkg_status_get(pkg, (u16)(status.fact.by - 1), &other);
	if (other.recovery)
		check_fail(world, NEEDLESS, "n%u: package %u makes room for package %u, which "
			   "could not be stopped", node + 1, package, status.fact.by - 1);
}

void check_recovery_script(struct sim_world *world, u32 node, const struct pkg *pkg,
			   const struct pkg_action *action)
{
	struct sim_recovery_run *run = &own(world, node)->run[action->package];
	struct sim_recovery_past *past = &world->recovery[action->package];
	struct pkg_status status;

	pkg_status_get(pkg, action->package, &status);
	if (action->type == PKG_START) {
		*run = (struct sim_recovery_run){
			.typo = !action->package && !own(world, node)->corrected &&
				sim_recovery_plot(&world->params) == SIM_PLOT_TYPO,
			.commanded = status.move,
		};
		past->evacuated = action->why == PKG_WHY_EVACUATION && status.fact.by;
		/* A new cluster counts the runs anew, and knows of no reset. */
		if (action->run <= past->reset_run)
			past->reset_run = 0;
		return;
	}
	if (run->failures)
		return;
	run->commanded = action->why == PKG_WHY_ADMIN;
	if (action->why == PKG_WHY_EVACUATION)
		evacuation_check(world, node, action->package);
}

/* Return: why the reset was not needed or could not help; or NULL. */
static const char *needless(struct sim_world *world, u32 node, u16 package)
{
	const struct sim_recovery *state = own(world, node);
	const struct sim_recovery_run *run = &state->run[package];
	bool late = run->evacuates_ns && world->now_ns >= run->evacuates_ns + EVACUATE_NS;

	if (stop_works(run, run->failed_ns + OBSTACLE_NS))
		return "its stop would have worked after a pause";
	if (!late && stop_works(run, state->evacuated_ns))
		return "its stop would have worked after the evacuation";
	/* A node that shuts down is lost in any case. */
	if (world->node[node].user.leaving)
		return NULL;
	if (run->commanded)
		return "a command has asked for the halt";
	if (run->typo || !world->recovery[package].has_run)
		return "it has never run with this definition";
	return world->recovery[package].reset_run ? "it has not run since its last reset" : NULL;
}

void check_recovery_reset(struct sim_world *world, u32 node, const struct pkg *pkg, u16 package)
{
	const struct sim_recovery *state = own(world, node);
	u64 since_ns = state->run[package].evacuates_ns;
	const char *broken = NULL;
	struct pkg_status status;

	if (state->run[package].failures < 2)
		broken = "a reset follows two failed stops";
	if (!state->synced)
		broken = "a node syncs before its reset";
	for (u16 p = 0; p < world->params.packages; p++)
		if (world->check.owner[node][p].incarnation && !state->run[p].failures &&
		    (!since_ns || world->now_ns < since_ns + EVACUATE_NS))
			broken = "the other packages leave before a reset";
	if (broken)
		check_fail(world, broken, "n%u: package %u", node + 1, package);
	if (needless(world, node, package))
		check_fail(world, NEEDLESS, "n%u is reset for package %u, but %s", node + 1,
			   package, needless(world, node, package));
	pkg_status_get(pkg, package, &status);
	world->recovery[package].reset_run = status.run;
}
