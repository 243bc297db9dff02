// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * --placement: starts on the target of cmmovepkg or a failback fail, nodes have old files, and
 * what must follow.
 */
#include "sim_world.h"

#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/pkg_ready.h>

#define STREAM		91
#define FILES_STREAM	191
#define AGREED_NS	(15 * CORE_NS_PER_S)

/* Half of the nodes, for each package. The administrator runs cmsync when the faults are over. */
static bool has_old_files(const struct sim_world *world, u32 node, u32 package)
{
	struct sim_rng rng;

	sim_rng_init(&rng, world->params.seed, FILES_STREAM + node * SIM_PACKAGES + package);
	return !world->nemesis.over && sim_rng_below(&rng, 2);
}

bool sim_move_compare(const struct sim_world *world, u32 node, struct pkg *pkg)
{
	bool news = false;

	for (u16 p = 0; p < world->params.packages; p++) {
		const struct sim_seen *seen = &world->mix.seen[node][p];

		if (seen->state == PKG_RUNNING && seen->owner != node + 1)
			news |= pkg_ready_agree(pkg, p, seen->owner,
						has_old_files(world, node, p) ? 0 : AGREED_NS);
	}
	return news;
}

static bool leaves_for_old_files(const struct sim_world *world, u32 package,
				 const struct pkg_status *now)
{
	if (now->state != PKG_HALTING ||
	    (now->why != PKG_WHY_FAILBACK && now->why != PKG_WHY_PREFERENCE))
		return false;
	for (u32 n = 0; n < world->params.nodes; n++)
		if (n + 1 != now->node && !has_old_files(world, n, package))
			return false;
	return true;
}

/* A package that has stayed down keeps the reason of its halt, but its next start is ordinary. */
static bool fails_back(const struct pkg *pkg, u16 package, const struct pkg_status *status)
{
	return status->state == PKG_STARTING && !status->move &&
	       !pkg_record_on(pkg, &pkg->settings[package], status->node)->stayed_down &&
	       (status->why == PKG_WHY_FAILBACK || status->why == PKG_WHY_PREFERENCE);
}

enum pkg_outcome sim_move_outcome(struct sim_world *world, u32 node, const struct pkg *pkg,
				  const struct pkg_event *done)
{
	static const enum pkg_outcome outcomes[] = {
		PKG_OK, PKG_OK, PKG_OK, PKG_NO_RESTART, PKG_RESTART, PKG_TIMEOUT,
	};
	struct pkg_status status;
	struct sim_rng rng;

	if (!world->params.placement || world->params.undisturbed || world->nemesis.over ||
	    done->type != PKG_START_DONE)
		return PKG_OK;
	pkg_status_get(pkg, done->done.package, &status);
	if ((status.move != PKG_MOVE_OUT && !fails_back(pkg, done->done.package, &status)) ||
	    status.state != PKG_STARTING || status.run != done->done.run)
		return PKG_OK;
	sim_rng_init(&rng, world->params.seed ^ world->now_ns, STREAM + node);
	return outcomes[sim_rng_below(&rng, sizeof(outcomes) / sizeof(outcomes[0]))];
}

static bool start_has_failed(const struct sim_seen *before, const struct pkg_status *now)
{
	return before->move == PKG_MOVE_OUT && before->state == PKG_STARTING &&
	       now->move != PKG_MOVE_OUT && now->state != PKG_RUNNING &&
	       now->why >= PKG_WHY_RUN_NO_RESTART && now->why <= PKG_WHY_RUN_TIMEOUT;
}

/* Another node may have started it in the same record, if its origin cannot take it. */
static const char *return_breaks(const struct sim_seen *before, const struct pkg_status *now)
{
	if (before->auto_run != now->auto_run)
		return "a move keeps AUTO_RUN";
	if (now->state == PKG_HALTED && now->move != PKG_MOVE_BACK)
		return "a failed move goes back";
	if (now->move == PKG_MOVE_BACK && before->origin &&
	    (now->target ? now->target : now->node) != before->origin)
		return "a failed move goes back to where it began";
	return NULL;
}

static const char *failback_breaks(const struct sim_seen *before, const struct pkg_status *now)
{
	u16 bit = (u16)(before->failback - 1);

	if (now->why < PKG_WHY_RUN_NO_RESTART || now->why > PKG_WHY_RUN_TIMEOUT)
		return NULL;
	if (before->auto_run != now->auto_run)
		return "a failed failback keeps AUTO_RUN";
	return now->disabled[bit / 8] >> bit % 8 & 1 ? NULL : "a failed failback is not repeated";
}

bool sim_move_only_ages(struct sim_world *world, u32 node, const struct pkg *pkg, u16 package)
{
	const struct pkg_record *r = pkg_record_on(pkg, &pkg->settings[package], 0);
	struct sim_seen *seen = &world->mix.seen[node][package];
	bool ages = r->reset_age_s > seen->reset_age_s && r->run == seen->run &&
		    r->state == seen->state;

	seen->reset_age_s = r->reset_age_s;
	return ages;
}

/* Does cmrunpkg propose this start itself, and not the plan for a target or an order? */
static bool is_by_command(const struct pkg_slot *slot)
{
	return slot->proposed.why == PKG_WHY_ADMIN && !slot->record.target &&
	       slot->proposed.serial == slot->record.serial;
}

/*
 * Returns the packages that were starting on the node of @own when its start was decided.
 * @before: the run of each slot before that step.  Within a step a command may come before or after
 * any other start, and the records do not tell which.
 */
static u32 starts_met(const struct pkg *pkg, const struct pkg_slot *own, const u32 *before)
{
	u32 met = 0;

	for (u16 n = 0; n < pkg->slot_count; n++) {
		const struct pkg_slot *other = &pkg->slot[n];
		const struct pkg_record *r = pkg_slot_latest(other);

		if (r->state == PKG_STARTING && r->owner == own->proposed.owner &&
		    (r->run == before[n] || (!is_by_command(own) && !is_by_command(other))))
			met |= 1U << other->index;
	}
	return met;
}

void sim_move_step(struct sim_world *world, u32 node, struct pkg *pkg,
		   const struct pkg_event *event)
{
	u32 before[SIM_PACKAGES_MAX * (SIM_NODES_MAX + 1)] = { 0 };

	for (u16 n = 0; world->params.placement && n < pkg->slot_count; n++)
		before[n] = pkg_slot_latest(&pkg->slot[n])->run;
	pkg_step(pkg, sim_node_clock(world, node), event);
	for (u16 n = 0; world->params.placement && n < pkg->slot_count; n++) {
		const struct pkg_slot *slot = &pkg->slot[n];

		if (slot->pending && slot->proposed.run != before[n])
			world->mix.met[slot->index] = starts_met(pkg, slot, before);
	}
}

/*
 * Does a new run begin on @node, while the start of a package of its start_after goes on there?
 * Records are not committed in the order of their decisions, so that start counts only if it had
 * been decided, and not called off, when the run was.
 */
static bool starts_too_early(const struct sim_world *world, u32 node, const struct pkg *pkg,
			     u16 package, const struct pkg_status *now)
{
	const struct conf_package_placement *own = &world->mix.conf->package[package].placement;

	if (now->state != PKG_STARTING || now->node != node + 1 ||
	    now->migration.stage == PKG_MIGRATION_HANDOVER ||
	    world->mix.seen[node][package].run + 1 != now->run)
		return false;
	for (u32 i = 0; i < own->after_count; i++) {
		u16 first = own->after[i].package;
		struct pkg_status other;

		pkg_status_on(pkg, first, now->node, &other);
		if (other.state == PKG_STARTING && other.node == now->node &&
		    other.migration.stage != PKG_MIGRATION_HANDOVER &&
		    pkg->settings[first].local.phase == PKG_BUSY_STARTING &&
		    world->mix.met[package] >> first & 1)
			return true;
	}
	return false;
}

void sim_move_changed(struct sim_world *world, u32 node, const struct pkg *pkg,
		      const struct pkg_action *action)
{
	const char *broken = NULL;
	struct pkg_status now;
	struct sim_seen *seen;

	if (!world->params.placement || sim_mix_is_multi(world, action->package))
		return;
	seen = &world->mix.seen[node][action->package];
	pkg_status_get(pkg, action->package, &now);
	if (start_has_failed(seen, &now))
		broken = return_breaks(seen, &now);
	else if (seen->failback)
		broken = failback_breaks(seen, &now);
	if (now.restart && (now.move || now.state == PKG_RUNNING ||
			    (now.state == PKG_HALTING && now.target != now.node)))
		broken = "a restart stays on its node, and ends with its start";
	if (now.state == PKG_HALTED && seen->state == PKG_HALTING && now.why == PKG_WHY_STANDBY &&
	    !now.left)
		broken = "a drained package knows its node";
	if (leaves_for_old_files(world, action->package, &now))
		broken = "a move by choice needs a node whose files agree";
	if (starts_too_early(world, node, pkg, action->package, &now))
		broken = "start_after waits for a start";
	if (broken)
		check_fail(world, broken, "n%u: package %u", node + 1, action->package);
	if (now.move)
		sim_trace(world, node, "move", "package %u %s, target n%u", action->package,
			  now.move == PKG_MOVE_OUT ? "out" : "back", now.target);
	if (now.node && !now.move)
		seen->origin = now.node;
	seen->failback = fails_back(pkg, action->package, &now) ? now.node : 0;
	seen->state = now.state;
	seen->run = now.run;
	seen->owner = now.node;
	seen->left = now.left;
	seen->move = now.move;
	seen->auto_run = now.auto_run;
	seen->not_migrated = now.migration.stage == PKG_MIGRATION_FAILED;
}
