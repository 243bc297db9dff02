// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Puts one package on one node in the plan, together with the packages of lower priority
 * that it needs there: its group.  Each change is logged, so that an attempt can be undone.
 */
#include "pkg_fit.h"
#include "pkg_depend.h"
#include <pkg/base/pkg_private.h>

void pkg_fit_set(struct pkg *pkg, u16 package, u64 at)
{
	struct pkg_plan *plan = &pkg->plan;
	u16 turn = pkg->settings[package].turn;

	for (u64 set = plan->goal[package].at ^ at; set; set &= set - 1) {
		u16 position = pkg_set_first(set);

		pkg_load_add(pkg, &plan->load[position], package, at >> position & 1 ? 1 : -1);
		plan->on[position][turn / 64] ^= 1ULL << turn % 64;
	}
	plan->goal[package].at = at;
}

static void change(struct pkg *pkg, u16 package, u64 at)
{
	struct pkg_plan *plan = &pkg->plan;
	const struct pkg_goal *goal = &plan->goal[package];

	core_assert(plan->undo_count < PKG_UNDO_MAX);
	plan->undo[plan->undo_count++] = (struct pkg_undo){
		.package = package, .at = goal->at, .why = goal->why, .by = goal->by,
	};
	pkg_fit_set(pkg, package, at);
}

static void undo_to(struct pkg *pkg, u16 count)
{
	struct pkg_plan *plan = &pkg->plan;

	while (plan->undo_count > count) {
		const struct pkg_undo *undo = &plan->undo[--plan->undo_count];

		pkg_fit_set(pkg, undo->package, undo->at);
		plan->goal[undo->package].why = undo->why;
		plan->goal[undo->package].by = undo->by;
	}
}

/* May the package being placed move or halt this one? */
static bool yields(const struct pkg *pkg, u16 package)
{
	return pkg->settings[package].rank > pkg->settings[pkg->plan.group[0]].rank &&
	       !pkg->plan.goal[package].pinned;
}

static void take_out(struct pkg *pkg, u16 package, enum pkg_reason why, u16 by)
{
	change(pkg, package, 0);
	pkg->plan.goal[package].why = (u8)why;
	pkg->plan.goal[package].by = by;
}

/*
 * Takes a package and its successors out of the plan, if all of them yield. A multi-node successor
 * has no priority of its own, and goes with what it needs.
 */
static bool displace(struct pkg *pkg, u16 package, enum pkg_reason why, u16 by)
{
	struct pkg_plan *plan = &pkg->plan;
	u16 first = plan->undo_count;

	if (why != PKG_WHY_FAILBACK && !yields(pkg, package))
		return false;
	take_out(pkg, package, why, by);
	for (u16 i = first; i < plan->undo_count; i++) {
		pkg_for_each_successor(edge, pkg, &pkg->settings[plan->undo[i].package]) {
			if (!plan->goal[edge->from].at)
				continue;
			if (pkg->settings[edge->from].multi ? plan->goal[edge->from].pinned != 0 :
			    !yields(pkg, edge->from)) {
				undo_to(pkg, first);
				return false;
			}
			take_out(pkg, edge->from, PKG_WHY_DEPENDENCY, edge->to);
		}
	}
	return true;
}

/* Where an exclusion lets a package run while the other one is on @other. */
static u64 exclusion_allows(const struct pkg_edge *edge, u64 other)
{
	if (!other)
		return UINT64_MAX;
	return edge->location == CONF_SAME_NODE ? ~other : 0;
}

/* May it move for the package being placed, provided that it goes on running? */
static bool is_peer(const struct pkg *pkg, u16 package)
{
	return pkg->settings[package].rank == pkg->settings[pkg->plan.group[0]].rank &&
	       !pkg->plan.goal[package].pinned;
}

/* Return: where the package lets the group go. */
static u64 group_join(struct pkg *pkg, u16 package)
{
	struct pkg_plan *plan = &pkg->plan;
	struct pkg_goal *goal = &plan->goal[package];

	if (!goal->grouped)
		plan->group[plan->group_count++] = package;
	goal->grouped = true;
	return goal->at | pkg_plan_may(pkg, package);
}

/* Return: where @edge lets the group go. The other package may join the group. */
static u64 group_follow(struct pkg *pkg, const struct pkg_edge *edge, bool peers)
{
	const struct pkg_goal *other = &pkg->plan.goal[edge->to];

	if (edge->down)
		return exclusion_allows(edge, other->stuck |
					(yields(pkg, edge->to) ? 0 : other->at));
	if (edge->location == CONF_SAME_NODE &&
	    (yields(pkg, edge->to) || (peers && is_peer(pkg, edge->to))))
		return group_join(pkg, edge->to);
	return pkg_plan_allows(pkg, edge, other->at);
}

/* Return: where a successor lets the group go. A peer has to come along, or to start again. */
static u64 group_lead(struct pkg *pkg, const struct pkg_edge *edge)
{
	const struct pkg_goal *other = &pkg->plan.goal[edge->from];

	if (!other->at || yields(pkg, edge->from))
		return UINT64_MAX;
	if (!is_peer(pkg, edge->from))
		return 0;
	if (edge->location == CONF_SAME_NODE)
		return group_join(pkg, edge->from);
	if (!(pkg_plan_may(pkg, edge->from) & other->at))
		return 0;
	return edge->location == CONF_DIFFERENT_NODE ? ~other->at : UINT64_MAX;
}

/* Must two of the group be on different nodes? */
static bool group_is_split(const struct pkg *pkg)
{
	const struct pkg_plan *plan = &pkg->plan;

	for (u16 i = 0; i < plan->group_count; i++)
		pkg_for_each_edge(edge, &pkg->settings[plan->group[i]])
			if (plan->goal[edge->to].grouped &&
			    (edge->down || edge->location == CONF_DIFFERENT_NODE))
				return true;
	return false;
}

/* The part of @set whose capacity is not exceeded by the group alone. */
static u64 large_enough(const struct pkg *pkg, u64 set)
{
	const struct pkg_plan *plan = &pkg->plan;
	struct pkg_load load = { 0 };

	for (u16 i = 0; i < plan->group_count; i++)
		if (!plan->goal[plan->group[i]].at)
			pkg_load_add(pkg, &load, plan->group[i], 1);
	for (u8 c = 0; c < pkg->capacity_count; c++)
		for (u16 i = 0; i < pkg->view.count; i++)
			if (pkg_load_over(pkg, pkg->view.member[i].id, c, load.weight[c]))
				set &= ~(1ULL << i);
	return set;
}

u64 pkg_fit_group(struct pkg *pkg, u16 package)
{
	struct pkg_plan *plan = &pkg->plan;
	u64 set = UINT64_MAX;

	plan->group[0] = package;
	plan->group_count = 1;
	for (u16 i = 0; i < plan->group_count && set; i++)
		pkg_for_each_edge(edge, &pkg->settings[plan->group[i]])
			set &= group_follow(pkg, edge, false);
	for (u16 i = 0; i < plan->group_count; i++)
		plan->goal[plan->group[i]].grouped = false;
	return set && plan->group_count > 1 ? large_enough(pkg, set) : set;
}

u64 pkg_fit_peers(struct pkg *pkg, u16 package)
{
	struct pkg_plan *plan = &pkg->plan;
	u64 set;

	plan->group_count = 0;
	set = group_join(pkg, package);
	for (u16 i = 0; i < plan->group_count && set; i++) {
		const struct pkg_settings *settings = &pkg->settings[plan->group[i]];

		pkg_for_each_edge(edge, settings)
			set &= group_follow(pkg, edge, true);
		pkg_for_each_successor(edge, pkg, settings)
			set &= group_lead(pkg, edge);
	}
	if (group_is_split(pkg))
		set = 0;
	for (u16 i = 0; i < plan->group_count; i++)
		plan->goal[plan->group[i]].grouped = false;
	return set;
}

/* The capacities of which the package uses some, a bit each. */
static u32 uses(const struct pkg *pkg, u16 package)
{
	u32 bits = 0;

	for (u8 c = 0; c < pkg->capacity_count; c++)
		if (pkg_weight(pkg, package, c))
			bits |= 1U << c;
	return bits;
}

static u32 exceeded(const struct pkg *pkg, u16 position)
{
	u32 bits = 0;

	for (u8 c = 0; c < pkg->capacity_count; c++)
		if (pkg_load_over(pkg, pkg->view.member[position].id, c,
				  pkg->plan.load[position].weight[c]))
			bits |= 1U << c;
	return bits;
}

/* Displaces packages, last turn first, until none of the capacities @needed is exceeded. */
static void make_room(struct pkg *pkg, u16 position, u32 needed)
{
	const struct pkg_plan *plan = &pkg->plan;
	u16 own = pkg->settings[plan->group[0]].turn;

	for (u16 turn = pkg->settings_count; turn-- > own; ) {
		u64 below = plan->on[position][turn / 64] << (63 - turn % 64);
		u32 over;

		turn = (u16)(turn - (below ? __builtin_clzll(below) : turn % 64));
		if (!below)
			continue;
		over = exceeded(pkg, position) & needed;
		if (!over)
			return;
		if (over & uses(pkg, pkg->by_turn[turn]))
			displace(pkg, pkg->by_turn[turn], PKG_WHY_CAPACITY, plan->group[0]);
	}
}

static bool leave_other_nodes(struct pkg *pkg, u64 here, bool force)
{
	const struct pkg_plan *plan = &pkg->plan;

	for (u16 i = 0; i < plan->group_count; i++) {
		u16 package = plan->group[i];

		if (pkg->settings[package].multi || !(plan->goal[package].at & ~here))
			continue;
		if (!force || !displace(pkg, package, i ? PKG_WHY_DRAGGED : PKG_WHY_FAILBACK,
					plan->group[0]))
			return false;
	}
	return true;
}

static bool clear_exclusions(struct pkg *pkg, u16 package, u64 here, bool force)
{
	pkg_for_each_edge(edge, &pkg->settings[package]) {
		if (!edge->down || here & exclusion_allows(edge, pkg->plan.goal[edge->to].at))
			continue;
		if (!force || !displace(pkg, edge->to, PKG_WHY_EXCLUDED, package))
			return false;
	}
	return true;
}

/* Once the group is in the plan none of it can be displaced: its head does not yield. */
static bool attempt(struct pkg *pkg, u16 position, bool force)
{
	const struct pkg_plan *plan = &pkg->plan;
	u64 here = 1ULL << position;
	u32 needed = 0;

	if (!leave_other_nodes(pkg, here, force))
		return false;
	for (u16 i = 0; i < plan->group_count; i++) {
		u16 package = plan->group[i];

		if (plan->goal[package].at & here)
			continue;
		change(pkg, package, plan->goal[package].at | here);
		needed |= uses(pkg, package);
	}
	for (u16 i = 0; i < plan->group_count; i++)
		if (!clear_exclusions(pkg, plan->group[i], here, force))
			return false;
	if (force && needed)
		make_room(pkg, position, needed);
	return !(exceeded(pkg, position) & needed);
}

bool pkg_fit_try(struct pkg *pkg, u16 position, bool force)
{
	pkg->plan.undo_count = 0;
	if (attempt(pkg, position, force))
		return true;
	undo_to(pkg, 0);
	return false;
}

/* The group leaves the plan, and so do its successors of lower priority. */
static bool group_lift(struct pkg *pkg)
{
	const struct pkg_plan *plan = &pkg->plan;

	for (u16 i = 0; i < plan->group_count; i++)
		if (plan->goal[plan->group[i]].at)
			take_out(pkg, plan->group[i], PKG_WHY_DRAGGED, plan->group[0]);
	for (u16 i = 0; i < plan->group_count; i++)
		pkg_for_each_successor(edge, pkg, &pkg->settings[plan->group[i]])
			if (plan->goal[edge->from].at && yields(pkg, edge->from) &&
			    !displace(pkg, edge->from, PKG_WHY_DEPENDENCY, edge->to))
				return false;
	return true;
}

bool pkg_fit_move(struct pkg *pkg, u16 position, bool force)
{
	pkg->plan.undo_count = 0;
	if (group_lift(pkg) && attempt(pkg, position, force))
		return true;
	undo_to(pkg, 0);
	return false;
}

void pkg_fit_undo(struct pkg *pkg)
{
	undo_to(pkg, 0);
}
