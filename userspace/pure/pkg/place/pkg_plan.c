// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Makes the plan.  It begins with the packages that run and whose dependencies are met.
 * Then each package has one turn, highest priority first.  A package displaces only
 * packages of lower priority, whose turn is still to come.  It moves packages of its own
 * priority only if they hold it on a node that is unfit for it: see escape().
 */
#include "pkg_after.h"
#include "pkg_answers.h"
#include "pkg_depend.h"
#include "pkg_fit.h"
#include "pkg_place.h"
#include "pkg_prefer.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_drain.h>
#include <pkg/migrate/pkg_migrate.h>
#include <pkg/pkg_ready.h>

u64 pkg_plan_allows(const struct pkg *pkg, const struct pkg_edge *edge, u64 other)
{
	if (edge->location != CONF_SAME_NODE && pkg->plan.goal[edge->to].away)
		return UINT64_MAX;
	if (edge->location == CONF_SAME_NODE || !other)
		return other;
	if (edge->location == CONF_DIFFERENT_NODE && !(other & (other - 1)))
		return ~other;
	return UINT64_MAX;
}

/* A stop that is only repeated has failed before, so the plan does not count on it. */
static bool is_stuck(const struct pkg_record *r)
{
	return r->state == PKG_HALT_FAILED || r->recovery;
}

u64 pkg_plan_may(struct pkg *pkg, u16 package)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	struct pkg_goal *goal = &pkg->plan.goal[package];

	if (goal->may_known || pkg->cluster.state != PKG_CLUSTER_OPEN)
		return goal->may;
	goal->may_known = true;
	for (u16 i = 0; i < settings->node_count; i++) {
		u16 node = settings->node[i], slot = pkg_slot_on(settings, node);
		const struct pkg_record *r = pkg_record_on(pkg, settings, node);
		int position = pkg_node_position(pkg, node);
		bool out = r->move == PKG_MOVE_OUT;
		bool returns = out && pkg_trial_lacks(pkg, r->target ?: r->owner);
		u16 target = returns ? r->home : r->target;

		if (position < 0 || (is_stuck(r) && r->owner != pkg->trial.node))
			continue;
		if (out && !returns && target != node)
			continue;
		if (target != node &&
		    (!pkg_wanted(pkg, settings, r) || pkg_place_off_site(pkg, settings, r, node)))
			continue;
		if (pkg_place_able(pkg, slot, settings, r, node) != PKG_DONE) {
			if (!pkg_place_wait(pkg, r, node))
				continue;
			goal->unsure = true;
		}
		goal->may |= 1ULL << position;
		if (target == node && !settings->multi) {
			goal->may = 1ULL << position;
			break;
		}
	}
	goal->may = pkg_answers_allow(pkg, package, goal->may);
	return goal->may;
}

static void read_records(struct pkg *pkg)
{
	for (u16 n = 0; n < pkg->slot_count; n++) {
		const struct pkg_record *r = pkg_slot_latest(&pkg->slot[n]);
		u16 package = pkg->slot[n].index;
		int position = pkg_node_position(pkg, r->owner);
		struct pkg_goal *goal;

		if (package != PKG_NOBODY)
			pkg_migrate_plan(pkg, n);
		if (package != PKG_NOBODY && r->restart && pkg_node_member(pkg, r->home))
			pkg->plan.goal[package].restarts |= 1ULL << pkg_node_position(pkg, r->home);
		if (package != PKG_NOBODY && position < 0 && r->detached && !r->omit)
			pkg->plan.goal[package].away = true;
		if (package == PKG_NOBODY || position < 0 ||
		    (r->state == PKG_HALTING && !is_stuck(r)) ||
		    (pkg->view.member[position].incarnation != r->incarnation && !r->detached))
			continue;
		goal = &pkg->plan.goal[package];
		if (is_stuck(r)) {
			goal->stuck |= 1ULL << position;
			pkg_load_add(pkg, &pkg->plan.load[position], package, 1);
			continue;
		}
		goal->now |= 1ULL << position;
		if (r->detached || r->maintenance)
			goal->pinned |= 1ULL << position;
		if (r->state == PKG_RUNNING && !r->omit)
			goal->running |= 1ULL << position;
	}
}

/* Where @edge lets its package go on running. Only a new configuration breaks an exclusion. */
static u64 still_allows(const struct pkg *pkg, const struct pkg_edge *edge)
{
	const struct pkg_goal *other = &pkg->plan.goal[edge->to];

	if (!edge->down)
		return pkg_plan_allows(pkg, edge, other->keep & other->running);
	if (!other->now || pkg->settings[edge->to].turn > pkg->settings[edge->from].turn)
		return UINT64_MAX;
	return edge->location == CONF_SAME_NODE ? ~other->now : 0;
}

/* Of @keep, a package keeps the nodes on which all that it needs goes on running. */
static void keep_supported(struct pkg *pkg, u16 package, u64 keep)
{
	struct pkg_goal *goal = &pkg->plan.goal[package];

	pkg_for_each_edge(edge, &pkg->settings[package]) {
		u64 allowed = still_allows(pkg, edge) | goal->pinned;

		if (!(keep & ~allowed))
			continue;
		keep &= allowed;
		goal->why = edge->down ? PKG_WHY_EXCLUDED : PKG_WHY_DEPENDENCY;
		goal->by = edge->to;
	}
	goal->keep = keep;
}

static void place_on_each(struct pkg *pkg, u16 package, u64 set)
{
	const struct pkg_goal *goal = &pkg->plan.goal[package];

	set &= (pkg_plan_may(pkg, package) | goal->keep) & ~goal->at;
	for (set &= pkg_fit_group(pkg, package); set; set &= set - 1)
		pkg_fit_try(pkg, pkg_set_first(set), false);
}

static bool try_each(struct pkg *pkg, const u8 *position, u16 count, bool force)
{
	for (u16 i = 0; i < count; i++)
		if (pkg_fit_try(pkg, position[i], force))
			return true;
	return false;
}

/* Nothing is halted for the sake of a node that may turn out to be unable. */
static bool may_displace(struct pkg *pkg)
{
	const struct pkg_plan *plan = &pkg->plan;

	for (u16 i = 0; i < plan->group_count; i++) {
		u16 slot = pkg->settings[plan->group[i]].slot;

		if (plan->goal[plan->group[i]].unsure ||
		    (slot != PKG_NOBODY && !pkg_retry_may_displace(pkg, slot)))
			return false;
	}
	return true;
}

/* The score stands for data, so it also decides for a package that takes a primary along. */
static void sort_by_score(const struct pkg *pkg, u16 primary, u8 *position, u16 count)
{
	const struct pkg_settings *settings = &pkg->settings[primary];
	s32 score[CORE_VIEW_MEMBERS_MAX] = { 0 };

	for (u16 i = 0; i < count; i++) {
		u8 own = position[i];
		u16 at = i;

		score[own] = pkg_primary_score(pkg, settings, pkg->view.member[own].id);
		for (; at && score[position[at - 1]] < score[own]; at--)
			position[at] = position[at - 1];
		position[at] = own;
	}
}

/* The nodes of @set in the order in which the plan's group tries them. */
static u16 group_order(const struct pkg *pkg, u64 set, u8 position[CONF_NODES_MAX])
{
	const struct pkg_plan *plan = &pkg->plan;
	const struct pkg_settings *head = &pkg->settings[plan->group[0]];
	u16 count = pkg_place_order(pkg, head, plan->load, set, position);

	for (u16 i = plan->group_count; i-- && !pkg_fails_back(head); )
		if (pkg->settings[plan->group[i]].replicas)
			sort_by_score(pkg, plan->group[i], position, count);
	return count;
}

static void place(struct pkg *pkg, u16 package)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct pkg_goal *goal = &pkg->plan.goal[package];
	u8 position[CONF_NODES_MAX];
	u64 set = pkg_fit_group(pkg, package);
	bool force;
	u16 count;

	/* It was displaced, but later changes have made room again. */
	if (set & goal->keep && pkg_fit_try(pkg, pkg_set_first(goal->keep), false))
		return;
	if (!set || !pkg_plan_may(pkg, package))
		return;
	count = group_order(pkg, set & goal->may, position);
	force = settings->rank != PKG_RANK_NONE && may_displace(pkg);
	/* With automatic failback it would leave a second best node at once. */
	if (!(force && pkg_fails_back(settings)) && try_each(pkg, position, count, false))
		return;
	if (force)
		try_each(pkg, position, count, true);
}

/* The node is at fault, not the package. One that merely fails must not move healthy peers. */
static bool is_unfit(struct pkg *pkg, u16 package, u16 position)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct core_member *member = &pkg->view.member[position];
	const struct pkg_node_status *status = &pkg->node[member->id];

	if (settings->slot == PKG_NOBODY || pkg_plan_may(pkg, package) >> position & 1)
		return false;
	return !pkg_place_listed(settings, member->id) ||
	       pkg->plan.goal[package].unready >> position & 1 ||
	       (status->incarnation == member->incarnation &&
		pkg_bit_get(status->unfit, settings->slot));
}

/* Is a package of the group down because the others are on a node that is unfit for it? */
static bool group_is_trapped(struct pkg *pkg)
{
	const struct pkg_plan *plan = &pkg->plan;
	u64 at = 0;

	for (u16 i = 0; i < plan->group_count; i++)
		at |= plan->goal[plan->group[i]].at;
	for (u16 i = 0; i < plan->group_count; i++)
		for (u64 set = plan->goal[plan->group[i]].at ? 0 : at; set; set &= set - 1)
			if (is_unfit(pkg, plan->group[i], pkg_set_first(set)))
				return true;
	return false;
}

/* The nodes notice one after the other that a switch fails or returns. Nothing halts meanwhile. */
static u64 escape_allows(struct pkg *pkg, const struct pkg_goal *goal)
{
	u64 since_ns = pkg->stirred_ns > pkg->view_ns ? pkg->stirred_ns : pkg->view_ns;
	u64 calm_ns = since_ns + PKG_CALM_NS;

	if (!goal->keep || pkg->now_ns >= calm_ns)
		return ~goal->unready;
	pkg_wake(pkg, calm_ns);
	return goal->keep;
}

/* The last resort of a package: its peers move with it to a node that is ready for them all. */
static void escape(struct pkg *pkg, u16 package)
{
	const struct pkg_plan *plan = &pkg->plan;
	u64 set = pkg_fit_peers(pkg, package);
	u8 position[CONF_NODES_MAX];
	u16 count;

	if (!set || !group_is_trapped(pkg) || !may_displace(pkg))
		return;
	for (u16 i = 0; i < plan->group_count; i++)
		set &= escape_allows(pkg, &plan->goal[plan->group[i]]);
	count = group_order(pkg, set, position);
	for (u16 i = 0; i < 2 * count; i++)
		if (pkg_fit_move(pkg, position[i % count], i >= count))
			return;
}

static void fail_back(struct pkg *pkg, u16 package)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct pkg_goal *goal = &pkg->plan.goal[package];
	u16 here = pkg_set_first(goal->at), count, better = 0;
	u8 position[CONF_NODES_MAX];
	u64 set;

	if (settings->node[0] == pkg->view.member[here].id && !settings->replicas)
		return;
	set = pkg_plan_may(pkg, package) & pkg_fit_group(pkg, package);
	set &= ~(goal->party_unready | goal->unchecked);
	count = pkg_place_order(pkg, settings, pkg->plan.load, set | goal->at, position);
	while (better < count && position[better] != here)
		better++;
	if (may_displace(pkg))
		try_each(pkg, position, better, true);
}

static void take_turn(struct pkg *pkg, u16 package)
{
	const struct pkg_goal *goal = &pkg->plan.goal[package];

	if (pkg->settings[package].multi)
		place_on_each(pkg, package, UINT64_MAX);
	else if (!goal->at)
		place(pkg, package);
	else if (goal->at == goal->running && pkg_fails_back(&pkg->settings[package]))
		fail_back(pkg, package);
	if (!goal->at && !pkg->settings[package].multi && pkg->settings[package].edge_count)
		escape(pkg, package);
}

void pkg_plan_make(struct pkg *pkg)
{
	struct pkg_plan *plan = &pkg->plan;
	u64 deadline_ns = pkg->deadline_ns;

	/* Collects the ends of the waits that placement meets, for until_ns. */
	pkg->deadline_ns = UINT64_MAX;
	memset(plan->goal, 0, pkg->settings_count * sizeof(plan->goal[0]));
	memset(plan->load, 0, pkg->view.count * sizeof(plan->load[0]));
	memset(plan->on, 0, pkg->view.count * sizeof(plan->on[0]));
	read_records(pkg);
	pkg_ready_plan(pkg);
	pkg_drain_plan(pkg);
	for (u16 i = 0; i < pkg->settings_count; i++) {
		u16 package = pkg->by_depth[i];
		struct pkg_goal *goal = &plan->goal[package];

		keep_supported(pkg, package, goal->now);
		goal->unsupported = goal->keep != goal->now;
		pkg_fit_set(pkg, package, goal->keep);
	}
	/* A package that waits for room does not get that of one which is restarted. */
	for (u16 i = 0; i < pkg->settings_count; i++) {
		u16 package = pkg->by_depth[i];

		if (plan->goal[package].restarts)
			place_on_each(pkg, package, plan->goal[package].restarts);
	}
	for (u16 i = 0; i < pkg->settings_count; i++)
		take_turn(pkg, pkg->by_turn[i]);
	pkg_prefer_part(pkg);
	for (u16 i = 0; i < pkg->settings_count; i++) {
		u16 package = pkg->by_depth[i];

		keep_supported(pkg, package, plan->goal[package].keep & plan->goal[package].at);
	}
	pkg_after_plan(pkg);
	plan->valid = true;
	plan->stale = false;
	plan->made_ns = pkg->now_ns;
	plan->until_ns = pkg->deadline_ns;
	pkg->deadline_ns = deadline_ns;
}
