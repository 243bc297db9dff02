// SPDX-License-Identifier: GPL-2.0-or-later
/* All members have one era and one history of the configuration (membership.rst, rule 30). */
#include "sim_world.h"

#define ONE_HISTORY	"members are at most one step apart in one history"
#define ONE_ERA		"no member has come from a later era"

static bool is_step(const struct sim_conf *older, const struct sim_conf *newer)
{
	return newer->generation > older->generation && newer->parent == older->change &&
	       newer->steps == older->steps + 1;
}

static bool fit(const struct sim_conf *a, const struct sim_conf *b)
{
	if (a->generation == b->generation)
		return a->change == b->change;
	return is_step(a, b) || is_step(b, a);
}

void check_configurations(struct sim_world *world, u32 node)
{
	const struct core_view *view = sim_user_view(world, node);
	const struct sim_node *n = &world->node[node];

	if (!view)
		return;
	if (n->start_epoch / MEMBER_ERA_EPOCHS > view->epoch / MEMBER_ERA_EPOCHS)
		check_fail(world, ONE_ERA, "n%u had epoch %u, and acts on %s", node + 1,
			   (u32)n->start_epoch, sim_view_text(view));
	for (u32 peer = 0; peer < world->params.nodes; peer++) {
		const struct core_view *theirs = sim_user_view(world, peer);
		const struct sim_conf *used = &world->node[peer].used;

		if (theirs && theirs->hash == view->hash && !fit(&n->used, used))
			check_fail(world, ONE_HISTORY, "in %s n%u uses change %u as generation %u, "
				   "n%u change %u as %u", sim_view_text(view), node + 1,
				   n->used.change, (u32)n->used.generation, peer + 1, used->change,
				   (u32)used->generation);
	}
}
