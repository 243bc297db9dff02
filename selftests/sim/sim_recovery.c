// SPDX-License-Identifier: GPL-2.0-or-later
#include <stdio.h>

#include "sim_world.h"

#define STREAM		113
#define PERCENT		10000U
#define ADMIN_ENABLE	5000
/* recovery.rst: the other packages get so long to leave. */
#define EVACUATE_NS	(55 * SIM_NS_PER_S)

static struct sim_recovery *own(struct sim_world *world, u32 node)
{
	return &world->node[node].user.app.recovery;
}

static bool has_faults(const struct sim_world *world)
{
	return !world->nemesis.over && !world->params.healthy;
}

void sim_recovery_configure(const struct sim_params *params, struct conf *conf)
{
	for (u32 p = 0; p < params->packages; p++) {
		conf->package[p].recovery_policy = CONF_RECOVERY_AUTOMATIC;
		conf->package[p].service[0].fail_fast = false;
	}
}

void sim_recovery_outcome(struct sim_world *world, u32 node, struct pkg_event *done)
{
	static const enum pkg_outcome failures[] = { PKG_NO_RESTART, PKG_TIMEOUT, PKG_RESTART };
	struct sim_recovery_run *run = &own(world, node)->run[done->done.package];
	struct sim_rng rng;

	sim_rng_init(&rng, world->params.seed ^ world->now_ns, STREAM + node);
	if (done->type == PKG_START_DONE) {
		*run = (struct sim_recovery_run){
			.stop_broken = sim_rng_chance(&rng, PERCENT *
						      (done->done.package ? 15 : 60)),
		};
		if (!has_faults(world) || !sim_rng_chance(&rng, 15 * PERCENT))
			return;
		done->done.outcome = failures[sim_rng_below(&rng, 3)];
		done->done.clean = !run->stop_broken;
	} else if (has_faults(world) && (run->stop_broken || sim_rng_chance(&rng, 20 * PERCENT))) {
		done->done.outcome = failures[sim_rng_below(&rng, 2)];
		done->done.clean = false;
	}
	run->failures = done->done.clean ? 0 : run->failures + 1;
}

/* Nobody helps a package that is down.  Only its spare nodes are enabled, for the next loss. */
static bool enable_node(struct sim_world *world, u32 node, u16 package,
			const struct pkg_status *status, struct pkg_event *event)
{
	if (!world->nemesis.over || !status->disabled[0] ||
	    !member_may_update(world->node[node].user.member))
		return false;
	*event = (struct pkg_event){ .type = PKG_ADMIN, .admin = {
		.id = ADMIN_ENABLE + world->node[node].user.app.asked++, .op = PKG_OP_ENABLE,
		.node = (u16)__builtin_ffs(status->disabled[0]) } };
	snprintf(event->admin.package, sizeof(event->admin.package), "p%u", package);
	return true;
}

bool sim_recovery_event(struct sim_world *world, u32 node, const struct pkg *pkg,
			struct pkg_event *event)
{
	struct sim_recovery *state = own(world, node);
	struct pkg_status status;
	bool happens = false;
	struct sim_rng rng;

	sim_rng_init(&rng, world->params.seed ^ world->now_ns, STREAM + SIM_NODES_MAX + node);
	state->restless = false;
	for (u16 p = 0; p < world->params.packages; p++) {
		pkg_status_get(pkg, p, &status);
		state->restless |= status.state != PKG_RUNNING || status.disabled[0];
		if (status.recovery == PKG_RECOVERY_EVACUATE && !state->run[p].evacuates_ns)
			state->run[p].evacuates_ns = world->now_ns;
		if (happens || status.state != PKG_RUNNING)
			continue;
		*event = (struct pkg_event){ .type = PKG_SERVICE_EXIT, .exited = {
			.package = p, .run = status.run } };
		happens = has_faults(world) ?
			  status.node == node + 1 &&
			  sim_rng_chance(&rng, p ? PERCENT / 5 : PERCENT) :
			  pkg_admin_room(pkg) && enable_node(world, node, p, &status, event);
	}
	return happens;
}

void sim_recovery_reset(struct sim_world *world, u32 node, u16 package)
{
	const struct sim_recovery *state = own(world, node);
	u64 since_ns = state->run[package].evacuates_ns;
	const char *broken = NULL;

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
}
