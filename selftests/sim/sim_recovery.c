// SPDX-License-Identifier: GPL-2.0-or-later
#include <stdio.h>
#include <sys/wait.h>

#include <pkg/base/pkg_private.h>

#include "sim_world.h"

#define STREAM		113
#define PERCENT		10000U
#define ADMIN_FIRST	5000
#define OBSTACLE_MAX_NS	(12 * SIM_NS_PER_S)

static const enum pkg_outcome failures[] = { PKG_NO_RESTART, PKG_TIMEOUT, PKG_RESTART };

static struct sim_recovery *own(struct sim_world *world, u32 node)
{
	return &world->node[node].user.app.recovery;
}

static bool has_faults(const struct sim_world *world)
{
	return !world->nemesis.over && !world->params.healthy;
}

enum sim_recovery_plot sim_recovery_plot(const struct sim_params *params)
{
	if (!params->recovery || params->placement || params->healthy || params->packages < 2)
		return SIM_PLOT_NONE;
	return (enum sim_recovery_plot)(params->seed % SIM_PLOTS);
}

void sim_recovery_configure(const struct sim_world *world, struct conf *conf)
{
	enum sim_recovery_plot plot = sim_recovery_plot(&world->params);

	for (u32 p = 0; p < world->params.packages; p++) {
		conf->package[p].recovery_policy = CONF_RECOVERY_AUTOMATIC;
		conf->package[p].service[0].fail_fast = false;
	}
	/* Any difference in the definition can stand for the typo. */
	conf->package[0].halt_script_timeout_ns = plot == SIM_PLOT_TYPO && has_faults(world);
	if (plot != SIM_PLOT_DEPENDENT)
		return;
	conf->package[0].priority = 10;
	conf->package[1].priority = 20;
	conf->package[0].placement.dependency_count = 1;
	conf->package[0].placement.dependency[0].package = 1;
}

static void start_end(struct sim_world *world, u32 node, struct sim_rng *rng,
		      struct pkg_event *done)
{
	const u16 package = done->done.package;
	enum sim_recovery_plot plot = package ? SIM_PLOT_NONE : sim_recovery_plot(&world->params);
	struct sim_recovery_run *run = &own(world, node)->run[package];
	struct sim_recovery_past *past = &world->recovery[package];
	bool broken = past->has_run && (plot == SIM_PLOT_BAD_PATCH || plot == SIM_PLOT_DEPENDENT);

	run->stop_broken = plot != SIM_PLOT_DEPENDENT &&
			   (broken || sim_rng_chance(rng, PERCENT * (package ? 15 : 60)));
	if (!run->typo && !(has_faults(world) && (broken || sim_rng_chance(rng, 15 * PERCENT)))) {
		past->has_run = true;
		past->reset_run = 0;
		return;
	}
	done->done.outcome = failures[sim_rng_below(rng, 3)];
	done->done.clean = !run->stop_broken && !run->typo;
	if (past->evacuated)
		past->returned_epoch = world->node[node].user.epoch;
}

static void halt_end(struct sim_world *world, struct sim_recovery_run *run, struct sim_rng *rng,
		     struct pkg_event *done)
{
	if (!run->blocked_ns)
		run->blocked_ns = world->now_ns + (sim_rng_chance(rng, 30 * PERCENT) ?
						   sim_rng_range(rng, 1, OBSTACLE_MAX_NS) : 0);
	if (run->typo || (has_faults(world) && run->stop_broken))
		done->done.outcome = failures[sim_rng_below(rng, 2)];
	else if (has_faults(world) && world->now_ns < run->blocked_ns)
		done->done.outcome = PKG_NO_RESTART;
	done->done.clean = done->done.outcome == PKG_OK;
}

void sim_recovery_outcome(struct sim_world *world, u32 node, struct pkg_event *done)
{
	struct sim_recovery_run *run = &own(world, node)->run[done->done.package];
	struct sim_rng rng;

	/* A halt has overtaken this start. */
	if (done->type == PKG_START_DONE && run->failures)
		return;
	sim_rng_init(&rng, world->params.seed ^ world->now_ns, STREAM + node);
	if (done->type == PKG_START_DONE)
		start_end(world, node, &rng, done);
	else
		halt_end(world, run, &rng, done);
	if (!done->done.clean && !run->failures)
		run->failed_ns = world->now_ns;
	run->failures = done->done.clean ? 0 : run->failures + 1;
	if (!run->typo)
		return;
	/* Nothing was started, so nothing is left. */
	done->done.sight = PKG_SIGHT_NOTHING;
	check_halted(world, node, done->done.package);
}

static bool command(struct sim_world *world, u32 node, u16 package, enum pkg_op op,
		    struct pkg_event *event)
{
	*event = (struct pkg_event){ .type = PKG_ADMIN, .admin = {
		.id = ADMIN_FIRST + world->node[node].user.app.asked++, .op = op } };
	snprintf(event->admin.package, sizeof(event->admin.package), "p%u", package);
	return true;
}

/*
 * Nobody helps a package that is down, unless its halt has failed under a command. Only its spare
 * nodes are enabled, for the next loss.
 */
static bool repair(struct sim_world *world, u32 node, u16 package, const struct pkg_status *status,
		   struct pkg_event *event)
{
	if (status->state == PKG_RUNNING && status->disabled[0]) {
		command(world, node, package, PKG_OP_ENABLE, event);
		event->admin.node = (u16)__builtin_ffs(status->disabled[0]);
		return true;
	}
	if (!world->recovery[package].moved || status->auto_run || status->state == PKG_HALTING)
		return false;
	return command(world, node, package, PKG_OP_ENABLE, event);
}

static bool disturb(struct sim_world *world, u32 node, u16 package, const struct pkg_status *status,
		    struct sim_rng *rng, struct pkg_event *event)
{
	/* cmmodpkg -e is given without any cleaning up. */
	if (status->state == PKG_HALT_FAILED && !status->auto_run && sim_rng_chance(rng, PERCENT))
		return command(world, node, package, PKG_OP_ENABLE, event);
	if (status->state != PKG_RUNNING || status->node != node + 1 ||
	    !sim_rng_chance(rng, package ? PERCENT / 5 : PERCENT))
		return false;
	if (sim_recovery_plot(&world->params) == SIM_PLOT_COMMANDS && sim_rng_below(rng, 2)) {
		world->recovery[package].moved = true;
		command(world, node, package, PKG_OP_MOVE, event);
		own(world, node)->command = sim_rng_below(rng, 2) ? event->admin.id : 0;
		return true;
	}
	*event = (struct pkg_event){ .type = PKG_SERVICE_EXIT, .exited = {
		.package = package, .run = status->run,
		.status = sim_rng_below(rng, 2) ? SIGKILL : W_EXITCODE(1, 0) } };
	return true;
}

/* After repeated refusals a package that is down lets a pause pass before it moves others. */
static bool awaits_room(const struct pkg *pkg, u16 package)
{
	u16 n = pkg->settings[package].slot;
	const struct pkg_slot *slot = &pkg->slot[n == PKG_NOBODY ? 0 : n];

	return n != PKG_NOBODY && slot->refusals >= 2 && !slot->record.owner &&
	       pkg->now_ns <= slot->avoid_until_ns + pkg_retry_pause_after(slot->refusals - 2);
}

bool sim_recovery_event(struct sim_world *world, u32 node, const struct pkg *pkg,
			struct pkg_event *event)
{
	struct sim_recovery *state = own(world, node);
	const struct member *member = world->node[node].user.member;
	bool may_ask = pkg_admin_room(pkg) && sim_user_view(world, node) &&
		       (member_may_update(member) || member_power_blocked(member));
	bool happens = state->command;
	struct pkg_status status;
	struct sim_rng rng;

	*event = (struct pkg_event){ .type = PKG_ADMIN_CANCEL, .admin.id = state->command };
	state->command = 0;
	sim_rng_init(&rng, world->params.seed ^ world->now_ns, STREAM + SIM_NODES_MAX + node);
	state->restless = false;
	for (u16 p = 0; p < world->params.packages; p++) {
		pkg_status_get(pkg, p, &status);
		state->restless |= status.disabled[0] || !status.auto_run || status.recovery ||
				   awaits_room(pkg, p) ||
				   (status.state != PKG_RUNNING && !world->params.placement);
		if (status.recovery == PKG_RECOVERY_EVACUATE && !state->run[p].evacuates_ns)
			state->run[p].evacuates_ns = world->now_ns;
		if (happens || !may_ask)
			continue;
		happens = has_faults(world) ? disturb(world, node, p, &status, &rng, event) :
			  world->nemesis.over && repair(world, node, p, &status, event);
	}
	return happens;
}
