// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Preferences.  Both kinds sort the nodes for a start; only prefer_away_from moves a package.
 *
 * A clash is a prefer_away_from whose two packages share a node.  A package moves only if that
 * leaves fewer clashes, counting also those of packages that avoid it, and if nothing else has to
 * move with it.  So the moves end, even if the preferences form a cycle.
 */
#include "pkg_prefer.h"
#include "pkg_fit.h"
#include "pkg_place.h"
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>

#define CLASH_BITS	11

static_assert(CONF_PACKAGES_MAX + CONF_PREFERENCES_MAX < 1 << CLASH_BITS &&
	      CONF_PREFERENCES_MAX < 1 << (16 - CLASH_BITS), "a cost has both counts");

#define for_each_preference(edge_, settings_) \
	for (const struct pkg_edge *edge_ = (settings_)->preference; \
	     edge_ < (settings_)->preference + (settings_)->preference_count; edge_++)

#define for_each_avoider(edge_, pkg_, settings_) \
	for (const struct pkg_edge *edge_ = preference_at(pkg_, (settings_)->avoiders); \
	     edge_; edge_ = preference_at(pkg_, edge_->next))

static const struct pkg_edge *preference_at(const struct pkg *pkg, u16 number)
{
	if (number == PKG_NOBODY)
		return NULL;
	return &pkg->settings[number / CONF_PREFERENCES_MAX]
		.preference[number % CONF_PREFERENCES_MAX];
}

void pkg_prefer_build(struct pkg *pkg, const struct conf *conf)
{
	for (u16 p = 0; p < pkg->settings_count; p++)
		pkg->settings[p].avoiders = PKG_NOBODY;
	for (u16 p = 0; p < pkg->settings_count; p++) {
		const struct conf_package_placement *from = &conf->package[p].placement;
		struct pkg_settings *settings = &pkg->settings[p];

		settings->preference_count = from->preference_count;
		for (u16 i = 0; i < settings->preference_count; i++) {
			u16 to = from->preference[i].package;

			core_assert(to < pkg->settings_count);
			settings->preference[i] = (struct pkg_edge){
				.from = p, .to = to, .next = pkg->settings[to].avoiders,
				.down = from->preference[i].away,
			};
			if (settings->preference[i].down)
				pkg->settings[to].avoiders = (u16)(p * CONF_PREFERENCES_MAX + i);
		}
	}
}

/* The first package in @load that it avoids, or PKG_NOBODY. */
static u16 avoided(const struct pkg_settings *settings, const struct pkg_load *load)
{
	for_each_preference(edge, settings)
		if (edge->down && pkg_bit_get(load->has, edge->to))
			return edge->to;
	return PKG_NOBODY;
}

static u32 clashes(const struct pkg *pkg, const struct pkg_settings *settings,
		   const struct pkg_load *load)
{
	u32 count = 0;

	for_each_preference(edge, settings)
		count += edge->down && pkg_bit_get(load->has, edge->to);
	for_each_avoider(edge, pkg, settings)
		count += pkg_bit_get(load->has, edge->from);
	return count;
}

u16 pkg_prefer_cost(const struct pkg *pkg, const struct pkg_settings *settings,
		    const struct pkg_load *load)
{
	u32 missing = 0;

	if (!settings->preference_count)
		return 0;
	for_each_preference(edge, settings)
		missing += !edge->down && !pkg_bit_get(load->has, edge->to);
	return (u16)(missing << CLASH_BITS | clashes(pkg, settings, load));
}

bool pkg_prefer_leaves(const struct pkg *pkg, const struct pkg_settings *settings,
		       const struct pkg_load *from, const struct pkg_load *to)
{
	return !settings->replicas && avoided(settings, from) != PKG_NOBODY &&
	       clashes(pkg, settings, to) < clashes(pkg, settings, from);
}

static bool at_rest(const struct pkg *pkg, u16 package)
{
	return pkg->plan.goal[package].at == pkg->plan.goal[package].running;
}

/*
 * A package that runs waits for the others: one that starts beside it may need it until its start
 * has ended, as SAP's ASCS does, and one that is on its way may arrive elsewhere.
 */
static bool may_leave(const struct pkg *pkg, u16 package)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct pkg_goal *goal = &pkg->plan.goal[package];

	pkg_for_each_successor(edge, pkg, settings)
		if (pkg->plan.goal[edge->from].at)
			return false;
	if (!goal->now)
		return true;
	for_each_preference(edge, settings)
		if (!at_rest(pkg, edge->to))
			return false;
	for_each_avoider(edge, pkg, settings)
		if (!at_rest(pkg, edge->from))
			return false;
	return at_rest(pkg, package) && goal->keep && !goal->pinned;
}

/* Only the node that it would choose for a start counts: a new plan during its halt takes that. */
static void leave(struct pkg *pkg, u16 package)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	struct pkg_plan *plan = &pkg->plan;
	struct pkg_goal *goal = &plan->goal[package];
	u16 here = pkg_set_first(goal->at), by = avoided(settings, &plan->load[here]), count;
	u8 position[CONF_NODES_MAX];
	u64 set;

	if (by == PKG_NOBODY || !may_leave(pkg, package))
		return;
	set = pkg_plan_may(pkg, package) & pkg_fit_group(pkg, package);
	if (goal->unsure && goal->now)
		return;
	if (goal->now)
		set &= ~goal->unchecked;
	pkg_fit_set(pkg, package, 0);
	count = pkg_place_order(pkg, settings, plan->load, set | 1ULL << here, position);
	for (u16 i = 0; i < count && position[i] != here; i++) {
		if (!pkg_fit_try(pkg, position[i], false))
			continue;
		if (!pkg_prefer_leaves(pkg, settings, &plan->load[here],
				       &plan->load[position[i]])) {
			pkg_fit_undo(pkg);
			break;
		}
		goal->why = PKG_WHY_PREFERENCE;
		goal->by = by;
		return;
	}
	pkg_fit_set(pkg, package, 1ULL << here);
}

/* Of two that avoid each other, the one with the later turn goes. */
void pkg_prefer_part(struct pkg *pkg)
{
	for (u16 turn = pkg->settings_count; turn--; ) {
		u16 package = pkg->by_turn[turn];

		if (pkg->settings[package].preference_count && pkg->plan.goal[package].at)
			leave(pkg, package);
	}
}
