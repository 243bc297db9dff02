// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Nothing of an excluded incarnation takes effect after its successor's start, and a node is
 * spared the reset exactly where a purge is as good (membership.rst, rule 35). Until the gates
 * open, check_owner.c judges a node that purges like any other.
 */
#include "core_state.h"
#include "sim_world.h"

#define NO_EFFECT	"nothing of an excluded incarnation takes effect"
#define AS_GOOD		"a purge is as good as a reset"
#define SPARED		"a node that can purge is not reset"

static bool may_purge(const struct sim_world *world, u32 node)
{
	const struct sim_kernel *kernel = &world->node[node].kernel;

	return kernel->gates.mode == CORE_MODE_PURGE && !kernel->gates.stood &&
	       !core_view_by_power(&kernel->core->installed);
}

void check_purge_begins(struct sim_world *world, u32 node)
{
	if (!may_purge(world, node))
		check_fail(world, AS_GOOD, "n%u needs a reset", node + 1);
}

void check_purge_stops(struct sim_world *world, u32 node)
{
	if (!world->node[node].kernel.gates.shut)
		check_fail(world, NO_EFFECT, "n%u stops its packages with open gates", node + 1);
}

void check_purge_opens(struct sim_world *world, u32 node)
{
	if (world->node[node].user.purge.begun)
		check_fail(world, NO_EFFECT, "the gates of n%u open during its purge", node + 1);
}

void check_purged(struct sim_world *world, u32 node)
{
	world->check.purges++;
	if (check_packages_of(world, node) || check_holds_any(world, node))
		check_fail(world, NO_EFFECT, "old work of n%u goes on after its purge", node + 1);
}

/* With open gates it may have missed no heartbeat, but only a ballot. Stories judge that case. */
void check_purge_denied(struct sim_world *world, u32 node)
{
	const struct sim_gates *gates = &world->node[node].kernel.gates;

	if (may_purge(world, node) && (gates->shut || gates->closing))
		check_fail(world, SPARED, "n%u has closed its gates", node + 1);
}
