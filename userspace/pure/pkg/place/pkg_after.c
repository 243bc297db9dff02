// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A start waits for a package that is on its way, and never for one that stays down.  No two
 * starts wait for each other: conf_check() refuses a cycle of start_after and UP together.
 */
#include "pkg_after.h"
#include "pkg_place.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_table.h>

#define for_each_after(edge_, settings_) \
	for (const struct pkg_edge *edge_ = (settings_)->after; \
	     edge_ < (settings_)->after + (settings_)->after_count; edge_++)

#define for_each_follower(edge_, pkg_, settings_) \
	for (const struct pkg_edge *edge_ = after_at(pkg_, (settings_)->followers); \
	     edge_; edge_ = after_at(pkg_, edge_->next))

/* How far a package has come, by its records alone. */
enum progress { STAYS_DOWN, WANTED, CHANGES_NODE, STARTS, RUNS };

static const struct pkg_edge *after_at(const struct pkg *pkg, u16 number)
{
	if (number == PKG_NOBODY)
		return NULL;
	return &pkg->settings[number / CONF_AFTER_MAX].after[number % CONF_AFTER_MAX];
}

void pkg_after_build(struct pkg *pkg, const struct conf *conf)
{
	for (u16 p = 0; p < pkg->settings_count; p++)
		pkg->settings[p].followers = PKG_NOBODY;
	for (u16 p = 0; p < pkg->settings_count; p++) {
		const struct conf_package_placement *from = &conf->package[p].placement;
		struct pkg_settings *settings = &pkg->settings[p];

		settings->after_count = from->after_count;
		for (u16 i = 0; i < settings->after_count; i++) {
			u16 to = from->after[i].package;

			core_assert(to < pkg->settings_count);
			settings->after[i] = (struct pkg_edge){
				.from = p, .to = to, .next = pkg->settings[to].followers,
			};
			pkg->settings[to].followers = (u16)(p * CONF_AFTER_MAX + i);
		}
	}
}

static bool owner_is_member(const struct pkg *pkg, const struct pkg_record *r)
{
	return r->owner && core_view_holds(&pkg->view, r->owner, r->incarnation);
}

/* A move or a restart starts it again even without AUTO_RUN. */
static bool is_due(const struct pkg *pkg, const struct pkg_settings *settings,
		   const struct pkg_record *r)
{
	return r->target || pkg_wanted(pkg, settings, r);
}

/* ---- packages for which the plan has no place yet ---- */

static bool is_recent(struct pkg *pkg, u16 slot)
{
	bool changes = slot == PKG_NOBODY || pkg->slot[slot].pending;
	u64 until_ns = (changes ? pkg->now_ns : pkg->slot[slot].committed_ns) +
		       PKG_AFTER_UNDECIDED_NS;

	if (pkg->now_ns >= until_ns)
		return false;
	pkg_wake(pkg, until_ns);
	return true;
}

/* An election begins when a replica has started. One that keeps crashing does not prolong it. */
static bool replica_is_new(struct pkg *pkg, const struct pkg_settings *primary, u16 node)
{
	const struct pkg_settings *replicas = &pkg->settings[primary->replicas - 1];

	return !pkg_record_on(pkg, replicas, node)->restarts[replicas->promotable - 1] &&
	       is_recent(pkg, pkg_slot_on(replicas, node));
}

/* Does @node lack only a verdict that agents, DRBD or a monitor usually give within seconds? */
static bool awaits_verdict(struct pkg *pkg, const struct pkg_settings *settings, u16 node)
{
	const struct pkg_record *r = pkg_record_on(pkg, settings, node);
	u16 slot = pkg_slot_on(settings, node);
	struct pkg_obstacle found = pkg_place_obstacle(pkg, slot, settings, r, node);

	switch (found.result) {
	case PKG_E_NODE_UNABLE:
		return found.other == PKG_LACK_DATA || found.other == PKG_LACK_REFUSED ||
		       (found.other == PKG_LACK_RESOURCE && !r->run && is_recent(pkg, slot));
	case PKG_E_REPLICA:
	case PKG_E_SCORE:
		return r->owner || is_recent(pkg, slot) || replica_is_new(pkg, settings, node);
	case PKG_E_ATTRIBUTES:
	case PKG_E_DATA:
		return is_recent(pkg, slot);
	default:
		return false;
	}
}

static bool is_undecided(struct pkg *pkg, const struct pkg_settings *settings)
{
	bool needs_undecided = false;

	pkg_for_each_edge(edge, settings)
		needs_undecided |= !edge->down && pkg->plan.goal[edge->to].undecided;
	for (u16 i = 0; i < settings->node_count; i++) {
		u16 node = settings->node[i];

		if (pkg_node_member(pkg, node) &&
		    is_due(pkg, settings, pkg_record_on(pkg, settings, node)) &&
		    (needs_undecided || awaits_verdict(pkg, settings, node)))
			return true;
	}
	return false;
}

void pkg_after_plan(struct pkg *pkg)
{
	/* A preview, which is no node, gets no further verdicts. */
	for (u16 i = 0; i < pkg->settings_count && pkg->self; i++) {
		const struct pkg_settings *settings = &pkg->settings[pkg->by_depth[i]];
		struct pkg_goal *goal = &pkg->plan.goal[pkg->by_depth[i]];

		if (!goal->at &&
		    (settings->followers != PKG_NOBODY || settings->successors != PKG_NOBODY))
			goal->undecided = is_undecided(pkg, settings);
	}
}

/* ---- starts ---- */

static enum progress progress_on(const struct pkg *pkg, const struct pkg_settings *settings,
				 u16 node)
{
	const struct pkg_record *r = pkg_record_on(pkg, settings, node);

	if (r->detached || r->migration == PKG_MIGRATION_HANDOVER)
		return RUNS;
	/* A recovery may have to move the follower first, in order to reset the node. */
	if (r->state == PKG_HALT_FAILED || (owner_is_member(pkg, r) && (r->recovery || r->stall)))
		return STAYS_DOWN;
	if (owner_is_member(pkg, r) && r->state != PKG_HALTING)
		return r->state == PKG_RUNNING ? RUNS : STARTS;
	if (!is_due(pkg, settings, r) ||
	    (settings->multi &&
	     (!pkg_node_member(pkg, node) || pkg_drain_bars(pkg, settings, node))))
		return STAYS_DOWN;
	return r->owner ? CHANGES_NODE : WANTED;
}

/* Of a multi-node package, the instance on @node counts if it is coming; else the furthest one. */
static enum progress progress_for(const struct pkg *pkg, const struct pkg_settings *settings,
				  u16 node)
{
	enum progress best = STAYS_DOWN;

	if (!settings->multi)
		return progress_on(pkg, settings, 0);
	if (pkg_place_listed(settings, node) && progress_on(pkg, settings, node) == STARTS)
		return STARTS;
	for (u16 i = 0; i < settings->node_count; i++)
		if (progress_on(pkg, settings, settings->node[i]) > best)
			best = progress_on(pkg, settings, settings->node[i]);
	return best;
}

static bool is_coming(const struct pkg *pkg, u16 package, u16 node)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct pkg_goal *goal = &pkg->plan.goal[package];
	bool is_local = settings->multi && goal->at >> pkg_node_position(pkg, node) & 1;
	enum progress progress = is_local ? progress_on(pkg, settings, node) :
				 progress_for(pkg, settings, node);

	/* It may run now, but be about to halt and start again. */
	if (progress == RUNS)
		return goal->at && goal->now && !goal->keep && !settings->migrates;
	/* The halt that the plan has for a start may be put off, and then dropped. */
	return progress == STARTS || (progress != STAYS_DOWN && (goal->at || goal->undecided));
}

bool pkg_after_delays_start(const struct pkg *pkg, u16 package, u16 node)
{
	const struct pkg_settings *settings = &pkg->settings[package];

	/* A migrated guest is paused until its start. */
	if (pkg_record_on(pkg, settings, node)->migration == PKG_MIGRATION_HANDOVER)
		return false;
	for_each_after(edge, settings)
		if (is_coming(pkg, edge->to, node))
			return true;
	return false;
}

bool pkg_after_delays_run(const struct pkg *pkg, u16 package, u16 node)
{
	for_each_after(edge, &pkg->settings[package])
		if (progress_for(pkg, &pkg->settings[edge->to], node) == STARTS)
			return true;
	return false;
}

static u64 changed_ns(const struct pkg *pkg, u16 package)
{
	u16 slot = pkg->settings[package].slot;

	return slot == PKG_NOBODY ? UINT64_MAX : pkg->slot[slot].committed_ns;
}

/* The one that has come furthest. Of equals, one that is long down is the less likely. */
u16 pkg_after_awaited(const struct pkg *pkg, u16 package, u16 node)
{
	enum progress best = STAYS_DOWN;
	u16 found = PKG_NOBODY;

	for_each_after(edge, &pkg->settings[package]) {
		enum progress progress = progress_for(pkg, &pkg->settings[edge->to], node);

		if (progress == STAYS_DOWN || progress == RUNS || progress < best ||
		    (progress == best && changed_ns(pkg, edge->to) < changed_ns(pkg, found)))
			continue;
		best = progress;
		found = edge->to;
	}
	return found;
}

/* ---- halts ---- */

/* Its record may say so only a moment later than that of the package that it follows. */
static bool halts_too(const struct pkg *pkg, const struct pkg_settings *settings, u16 node)
{
	const struct pkg_record *r = pkg_record_on(pkg, settings, node);

	if (r->owner != node || !owner_is_member(pkg, r) || r->state == PKG_HALT_FAILED ||
	    r->recovery || r->detached || r->migration == PKG_MIGRATION_HANDOVER)
		return false;
	if (r->state == PKG_HALTING || pkg->cluster.state == PKG_CLUSTER_HALTING)
		return true;
	return !settings->migrates && !r->maintenance &&
	       ((pkg_in_standby(pkg, node) && !settings->system) ||
		(node == pkg->self && pkg->leaving));
}

u16 pkg_after_follower(const struct pkg *pkg, u16 package, u16 node)
{
	const struct pkg_record *own = pkg_record_on(pkg, &pkg->settings[package], node);
	bool everywhere = own->why == PKG_WHY_CLUSTER_HALT;

	if ((!everywhere && own->why != PKG_WHY_STANDBY && own->why != PKG_WHY_NODE_LEAVE) ||
	    own->migration == PKG_MIGRATION_HANDOVER)
		return PKG_NOBODY;
	for_each_follower(edge, pkg, &pkg->settings[package]) {
		const struct pkg_settings *other = &pkg->settings[edge->from];

		if (halts_too(pkg, other, node))
			return edge->from;
		for (u16 i = 0; everywhere && i < other->node_count; i++)
			if (halts_too(pkg, other, other->node[i]))
				return edge->from;
	}
	return PKG_NOBODY;
}
