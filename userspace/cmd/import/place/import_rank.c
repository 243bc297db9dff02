// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Priorities. A package moves or halts another one only if it outranks that one and all that
 * depends on it. Ranks begin with Pacemaker's priorities, and rise until all rules are met.
 */
#include "import_rank.h"
#include "import_fail.h"
#include "import_placing.h"

#include <limits.h>

struct ranking {
	struct import *im;
	int lowest;
	bool changed;
};

static void outrank(struct ranking *ranking, struct package *package, int rank)
{
	if (package->type != CONF_FAILOVER || package->rank > rank)
		return;
	package->rank = rank + 1;
	package->risen = ranking->changed = true;
}

static void peak_raise(struct ranking *ranking, struct package *package, int rank)
{
	ranking->changed |= package->peak < rank;
	if (package->peak < rank)
		package->peak = rank;
}

static void package_rank(struct ranking *ranking, struct package *package)
{
	bool drags = false;

	peak_raise(ranking, package, package->rank);
	each_dependency(package, at) {
		drags |= at->drags;
		if (!at->down)
			peak_raise(ranking, at->other, package->peak);
		/* Pacemaker places a resource after the one that it avoids, so that one wins. */
		if (at->drags)
			outrank(ranking, package, at->other->rank);
		else if (at->down ? at->yields :
			 package->peak > ranking->lowest || at->other->failback || at->loose)
			outrank(ranking, at->other, package->peak);
	}
	/* The follower with the fewest nodes chooses for all. */
	each_of_party(package, at)
		if (drags && at->reach.nodes != package->reach.nodes &&
		    !(package->reach.nodes & ~at->reach.nodes))
			outrank(ranking, package, at->rank);
}

/* Return: false if the rules form a cycle. */
static bool ranks_settle(struct ranking *ranking)
{
	struct import *im = ranking->im;

	each_package(im, package)
		package->risen = false;
	for (unsigned int i = 0; i < 2 * im->package_count + 2; i++) {
		ranking->changed = false;
		each_package(im, package)
			package_rank(ranking, package);
		if (!ranking->changed || !import_spend(im, im->package_count / 32))
			return true;
	}
	return false;
}

/* Ranks that still rise are in a cycle, or above one. import_outcomes_judge() sees the effect. */
static void cycles_break(struct ranking *ranking, bool drags)
{
	if (ranks_settle(ranking))
		return;
	ranks_settle(ranking);
	each_package(ranking->im, package) {
		each_dependency(package, at) {
			at->yields &= !package->risen;
			at->drags &= !(drags && package->risen);
		}
	}
}

void import_priorities_give(struct import *im)
{
	struct ranking ranking = { im, .lowest = INT_MAX };

	each_package(im, package)
		if (package->type == CONF_FAILOVER && package->rank < ranking.lowest)
			ranking.lowest = package->rank;
	each_package(im, package) {
		if (package->type != CONF_FAILOVER)
			package->rank = ranking.lowest;
		package->peak = package->rank;
	}
	cycles_break(&ranking, false);
	cycles_break(&ranking, true);
	ranks_settle(&ranking);
	each_package(im, package) {
		if (package->rank == ranking.lowest)
			continue;
		package->priority = 1;
		each_package(im, at)
			package->priority += at->rank > package->rank ||
					     (at->rank == package->rank && at < package);
	}
}
