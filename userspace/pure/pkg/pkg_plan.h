/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Placement (placement.rst).  The coordinator computes a plan: where each package
 * is to run once everything has settled.  It then halts and starts packages to get there.
 *
 * Safety does not rest on the plan.  Each start is checked against the records
 * (pkg_depend.c), so an outdated plan can only delay a package or move it once more.
 */
#ifndef PKG_PLAN_H
#define PKG_PLAN_H

#include "pkg_ask.h"
#include "pkg_settings.h"

#define PKG_TURN_WORDS	((CONF_PACKAGES_MAX + 63) / 64)
/* In one attempt a package can leave a node, join another, and be displaced on trial. */
#define PKG_UNDO_MAX	(3 * CONF_PACKAGES_MAX)

static_assert(CORE_VIEW_MEMBERS_MAX <= 64, "a set of members is one word");

/**
 * struct pkg_goal - the plan for one package; a u64 is a set of positions in the view
 * @now: it is starting or running there; @running: only the latter
 * @stuck: it could not be halted there
 * @pinned: the part of @now that is detached or in maintenance mode
 * @away: it is detached on a node that is no member
 * @may: it may be started there, other packages aside; valid if @may_known
 * @unsure: a node of @may has not yet reported whether it is able
 * @unready, @unchecked: as these nodes report, except where it is now; a hung disk is @unready
 * @party_unready: @unready of it, or of a package that has to be on the same node; or the
 *	node cannot write
 * @at: it is to run there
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
	u64 unready, unchecked, party_unready;
	u64 at;
	u64 keep;
	bool may_known;
	bool unsure;
	bool away;
	bool grouped;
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
 * @trial: it is being made as if the members that cannot write had left
 * @until_ns: a wait ends then that the plan rests on
 * @load, @on: by position in the view; @on has a bit for each turn
 * @group: the package being placed, and those that it takes along
 */
struct pkg_plan {
	bool valid;
	bool stale;
	bool trial;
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

/* pkg_plan.c: makes the plan */
void pkg_plan_make(struct pkg *pkg);
/* Where the UP dependency @edge is met if the other package is on @other. */
u64 pkg_plan_allows(const struct pkg *pkg, const struct pkg_edge *edge, u64 other);
/* Does it return by itself to a node that it prefers? */
bool pkg_fails_back(const struct pkg_settings *settings);
/* pkg_goal.may, computed at the first call. */
u64 pkg_plan_may(struct pkg *pkg, u16 package);

/* pkg_fit.c: puts one package into the plan */
void pkg_fit_set(struct pkg *pkg, u16 package, u64 at);
/* Collects pkg_plan.group. Return: the positions that are worth a try. */
u64 pkg_fit_group(struct pkg *pkg, u16 package);
/**
 * pkg_fit_try - put the group on the member at @position
 * @force: packages of lower priority may be moved or halted for it
 * Return: false if it does not fit; then the plan is unchanged.
 */
bool pkg_fit_try(struct pkg *pkg, u16 position, bool force);
/* Takes back the last pkg_fit_try(). */
void pkg_fit_undo(struct pkg *pkg);

/* pkg_drive.c: proposes the halts and starts of the plan; @quiet: none is under way */
void pkg_drive(struct pkg *pkg, bool quiet);

/* pkg_place.c: one package and one node; other packages play no part */
int pkg_node_position(const struct pkg *pkg, u16 node);		/* -1: no member */
bool pkg_node_member(const struct pkg *pkg, u16 node);
u64 pkg_node_incarnation(const struct pkg *pkg, u16 node);
bool pkg_place_listed(const struct pkg_settings *settings, u16 node);
/* May the coordinator start it by itself? @record: its own, or that of an instance. */
bool pkg_wanted(const struct pkg *pkg, const struct pkg_settings *settings,
		const struct pkg_record *record);
/* As pkg_place_check(), for a node of its list; @slot may be PKG_NOBODY. */
enum pkg_result pkg_place_able(struct pkg *pkg, u16 slot, const struct pkg_settings *settings,
			       const struct pkg_record *record, u16 node);
enum pkg_result pkg_place_check(struct pkg *pkg, u16 slot, const struct pkg_settings *settings,
				const struct pkg_record *record, u16 node);
bool pkg_place_wait(struct pkg *pkg, const struct pkg_record *record, u16 node);
/* Does site_preferred_manual keep it from going to @node by itself? */
bool pkg_place_off_site(const struct pkg *pkg, const struct pkg_settings *settings,
			const struct pkg_record *record, u16 node);
/* The positions of its nodes in @set, by readiness and failover_policy. Return: how many. */
u16 pkg_place_order(const struct pkg *pkg, const struct pkg_settings *settings,
		    const struct pkg_load *load, u64 set, u8 position[CONF_NODES_MAX]);

/* pkg_ready.c */
/* May the package be halted for the sake of a better node? That waits for the verdict. */
bool pkg_ready_matters(const struct pkg_settings *settings);
void pkg_ready_started(struct pkg *pkg, u16 package, enum pkg_outcome outcome);
void pkg_ready_fill(const struct pkg *pkg, struct pkg_node_status *status);
/* Does a node's new status call for a new plan? */
bool pkg_ready_differs(const struct pkg *pkg, const struct pkg_node_status *before,
		       const struct pkg_node_status *now);
/* Fills the sets of each goal; it needs pkg_goal.now. */
void pkg_ready_plan(struct pkg *pkg);
/* 0: the member is ready; 1: not for another package of its party; 2: not for this one. */
u8 pkg_ready_cost(const struct pkg *pkg, const struct pkg_settings *settings, u16 position);

/* pkg_depend.c: what the records of other packages allow now; any member can tell */
u32 pkg_weight(const struct pkg *pkg, u16 package, u8 capacity);
void pkg_load_add(const struct pkg *pkg, struct pkg_load *load, u16 package, int sign);
/* Fills pkg->load from the records. */
void pkg_load_count(struct pkg *pkg);
/* Is @weight more than @node has of this capacity? */
bool pkg_load_over(const struct pkg *pkg, u16 node, u8 capacity, u64 weight);
bool pkg_depend_met(const struct pkg *pkg, const struct pkg_edge *edge, u16 node);
/* A package that @package needs in order to run on @node, and lacks; or PKG_NOBODY. */
u16 pkg_depend_missing(const struct pkg *pkg, u16 package, u16 node);
/* A package that has to halt before @package halts on @node; or PKG_NOBODY. */
u16 pkg_depend_successor(const struct pkg *pkg, u16 package, u16 node);
/* Dependencies, exclusions and capacities for a start on the member @node. */
struct pkg_obstacle pkg_depend_check(const struct pkg *pkg, u16 package, u16 node);
/* pkg_place_check(), then pkg_depend_check(). */
struct pkg_obstacle pkg_start_check(struct pkg *pkg, u16 slot, const struct pkg_record *record,
				    u16 node);
/* The best node for a start without halting anything; else the most telling obstacle. */
struct pkg_obstacle pkg_start_choose(struct pkg *pkg, u16 slot, const struct pkg_record *record);

/* pkg_multi.c: instances of multi-node packages */
/* The slot that says whether it runs on @node; PKG_NOBODY: there is none yet. */
u16 pkg_slot_on(const struct pkg_settings *settings, u16 node);
/* The latest record of that slot; without one, a halted record as it will be created. */
const struct pkg_record *pkg_record_on(const struct pkg *pkg, const struct pkg_settings *settings,
				       u16 node);
/* The slot that the node half works on, or PKG_NOBODY. */
u16 pkg_slot_here(const struct pkg *pkg, const struct pkg_settings *settings);
/* The slot that a request about @node (0: none) goes to, or PKG_NOBODY. */
u16 pkg_slot_asked(const struct pkg *pkg, u16 package, const struct pkg_request *request);
/* Is this a run that a change of type or nodes has left over, and whose halt has not succeeded? */
bool pkg_slot_is_left(const struct pkg *pkg, u16 slot);
/* Such a slot of the package on @node, 0: on any; or PKG_NOBODY. */
u16 pkg_slot_left(const struct pkg *pkg, const struct pkg_settings *settings, u16 node);
/* cmhaltpkg and cmmodpkg -e deal with such runs first. */
bool pkg_request_clears(const struct pkg_request *request);
/* Is this an instance that the configuration does not have any more? */
bool pkg_multi_stray(const struct pkg_settings *settings, const struct pkg_record *record);
/* Have all instances taken over the last order? */
bool pkg_multi_in_step(const struct pkg *pkg, const struct pkg_settings *settings);
/* An instance takes it over. Return: @next was changed. */
bool pkg_multi_follow(struct pkg *pkg, u16 slot, struct pkg_record *next);
/* The coordinator's answer to a request about all instances. */
void pkg_multi_request(struct pkg *pkg, const struct pkg_request *request,
		       struct pkg_reply *reply);
/* Ends such a request when the records show its result. */
void pkg_multi_watch(struct pkg *pkg, struct pkg_ask *ask);

#endif
