/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * --placement: the packages of sim_pkg.c get dependencies, priorities, weights, sites and
 * types, drawn from the seed.  Subnets fail and administrators give commands amid the faults.
 */
#ifndef TOCSIN_SIM_MIX_H
#define TOCSIN_SIM_MIX_H

#include <pkg/pkg.h>

#include "sim_params.h"

/* After so long without a change none of pure/pkg's timers brings another: see PKG_CALM_NS. */
#define SIM_MIX_REST_NS	(7200 * CORE_NS_PER_MS)

struct sim_world;

/* The last record of a package that a node has seen. @origin: where it was last seen running */
struct sim_seen {
	enum pkg_state state;
	enum pkg_move move;
	bool auto_run;
	bool not_migrated;	/* its last migration has failed */
	u32 run, reset_age_s;
	u16 owner, origin, left;
	u16 failback;		/* it starts on this node after a failback; else 0 */
};

/* @chose: after a start, a package was halted for a failback or a preference */
struct sim_tally {
	u32 halts[SIM_NODES_MAX][SIM_PACKAGES_MAX];
	bool started, chose;
};

/**
 * struct sim_mix
 * @reset: the last incarnation that a package took down
 * @ordered: starts of the first package by an administrator
 * @busy: a script runs; valid while check.owner has the package on that node
 * @met: the packages that were starting on its node when its last start was decided
 * @unfit: the node lacks the package's subnet; that may outlast the faults
 */
struct sim_mix {
	const struct conf *conf;
	u64 changed_ns;
	u64 reset[SIM_NODES_MAX];
	u32 ordered;
	bool busy[SIM_NODES_MAX][SIM_PACKAGES_MAX];
	struct sim_tally tally;
	u32 met[SIM_PACKAGES_MAX];
	bool unfit[SIM_NODES_MAX][SIM_PACKAGES_MAX];
	struct sim_seen seen[SIM_NODES_MAX][SIM_PACKAGES_MAX];
};

/* sim_mix.c */
void sim_mix_configure(const struct sim_params *params, struct conf *conf);
/* With --recovery: a chain, an exclusion and full nodes, while starts and stops fail. */
bool sim_mix_has_tiers(const struct sim_params *params);
bool sim_mix_is_multi(const struct sim_world *world, u32 package);
/* The verdict of the standby check; it is drawn for each incarnation. */
bool sim_mix_is_ready(const struct sim_world *world, u32 node, u32 package);
/* Is it to be halted by cmhaltpkg when the faults are over? All others are enabled then. */
bool sim_mix_ends_halted(const struct sim_world *world, u32 package);
/* Counts a start or a halt. */
void sim_mix_tally(struct sim_world *world, u32 node, const struct pkg_action *action);
/* Makes @event a request for @moves, of which the caller has set the items. */
void sim_mix_moves(struct pkg_event *event, const struct pkg_moves *moves);
/* What happens to the node in this tick. Return: false: nothing. */
bool sim_mix_event(struct sim_world *world, u32 node, const struct pkg *pkg,
		   struct pkg_event *event);

/* sim_move.c */
/* How the script of @done ends: some starts on the target of a move fail. */
enum pkg_outcome sim_move_outcome(struct sim_world *world, u32 node, const struct pkg *pkg,
				  const struct pkg_event *done);
/* The node compares its files with each package's owner. Return: true if PKG_TIMER is due. */
bool sim_move_compare(const struct sim_world *world, u32 node, struct pkg *pkg);
/* Does the new record only tell the age of a reset, as it does every few minutes at rest? */
bool sim_move_only_ages(struct sim_world *world, u32 node, const struct pkg *pkg, u16 package);
/* Calls pkg_step(), and fills sim_mix.met for the starts that it decides. */
void sim_move_step(struct sim_world *world, u32 node, struct pkg *pkg,
		   const struct pkg_event *event);
void sim_move_changed(struct sim_world *world, u32 node, const struct pkg *pkg,
		      const struct pkg_action *action);

/* check_placement.c */
bool check_placement_outranks(const struct conf *conf, u32 package, u32 other);
void check_placement_script(struct sim_world *world, u32 node, u32 package, bool start,
			    u32 reach);
/* Why the packages on the nodes in @mask are not as they should be at rest, or NULL. */
const char *check_placement_rest(struct sim_world *world, u32 mask, char *text, size_t size);

#endif
