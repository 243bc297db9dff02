/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Placement (package-manager.rst).  The coordinator computes a plan: where each package
 * is to run once everything has settled.  It then halts and starts packages to get there.
 *
 * Safety does not rest on the plan.  Each start is checked against the records
 * (pkg_depend.c), so an outdated plan can only delay a package or move it once more.
 */
#ifndef PKG_PLAN_H
#define PKG_PLAN_H

#include <pkg/admin/pkg_ask.h>
#include <pkg/base/pkg_settings.h>

#define PKG_TURN_WORDS	((CONF_PACKAGES_MAX + 63) / 64)
/* In one attempt a package can leave a node, join another, and be displaced on trial. */
#define PKG_UNDO_MAX	(3 * CONF_PACKAGES_MAX)

static_assert(CORE_VIEW_MEMBERS_MAX <= 64, "a set of members is one word");

/**
 * struct pkg_goal - the plan for one package; a u64 is a set of positions in the view
 * @now: it is starting or running there; @running: only the latter
 * @stuck: it could not be halted there, or is being migrated there
 * @pinned: the part of @now that is detached or in maintenance mode
 * @away: it is detached on a node that is no member, or a guest that runs on during a move
 * @may: it may be started there, other packages aside; valid if @may_known
 * @unsure: a node of @may has not yet reported whether it is able
 * @unready, @unchecked: as these nodes report, except where it is now; a hung disk is @unready
 * @party_unready: @unready of it, or of a package that has to be on the same node; or the
 *	node cannot write; or in a failover, the last start there has failed
 * @passed_over: @unchecked while it is halted for a failback or a preference; a new plan during
 *	the halt tries these nodes last
 * @at: it is to run there
 * @undecided: @at is empty, but a verdict that is due may change that (pkg_after.c)
 * @keep: the part of @now that is not to be halted
 * @why, @by: the reason for the halt, and the package that causes it
 */
struct pkg_goal {
	u64 restarts;		/* where it is halted to start again: pkg_restart.h */
	u64 now;
	u64 running;
	u64 stuck;
	u64 pinned;
	u64 may;
	u64 unready, unchecked, party_unready, passed_over;
	u64 at;
	u64 keep;
	bool may_known;
	bool unsure;
	bool away;
	bool undecided;
	bool grouped;
	bool unsupported;	/* it has to halt whatever the plan is */
	u8 why;
	u16 by;
};

/* A goal as it was before a change that may have to be taken back. */
struct pkg_undo {
	u64 at;
	u16 package;
	u16 by;
	u8 why;
};

/**
 * struct pkg_plan
 * @valid: nothing has happened since @made_ns but what the plan expects
 * @stale: records have changed since then; a new plan may find more to do
 * @until_ns: a wait ends then that the plan rests on
 * @load, @on: by position in the view; @on has a bit for each turn
 * @group: the package being placed, and those that it takes along
 */
struct pkg_plan {
	bool valid;
	bool stale;
	u64 made_ns;
	u64 until_ns;
	u16 undo_count;
	u16 group_count;
	struct pkg_load load[CORE_VIEW_MEMBERS_MAX];
	u64 on[CORE_VIEW_MEMBERS_MAX][PKG_TURN_WORDS];
	struct pkg_goal goal[CONF_PACKAGES_MAX];
	struct pkg_undo undo[PKG_UNDO_MAX];
	u16 group[CONF_PACKAGES_MAX];
};

/* The lowest position in a set that is not empty. */
static inline u16 pkg_set_first(u64 set)
{
	return (u16)__builtin_ctzll(set);
}

void pkg_plan_make(struct pkg *pkg);
/* Where the UP dependency @edge is met if the other package is on @other. */
u64 pkg_plan_allows(const struct pkg *pkg, const struct pkg_edge *edge, u64 other);
/* pkg_goal.may, computed at the first call. */
u64 pkg_plan_may(struct pkg *pkg, u16 package);

#endif
