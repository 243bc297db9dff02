/* SPDX-License-Identifier: GPL-2.0-or-later */
/* --recovery: halts and starts fail, and recovery_policy automatic has to bring packages back. */
#ifndef TOCSIN_SIM_RECOVERY_H
#define TOCSIN_SIM_RECOVERY_H

#include <pkg/pkg.h>

#include "sim_params.h"

struct sim_world;

/* What is wrong with package 0 while the faults last, beside the failures of all packages. */
enum sim_recovery_plot {
	SIM_PLOT_NONE,
	SIM_PLOT_TYPO,		/* its definition breaks start and stop, until it is corrected */
	SIM_PLOT_BAD_PATCH,	/* after its first run, start and stop fail on all nodes */
	SIM_PLOT_DEPENDENT,	/* after its first run it starts nowhere, and it drags package 1 */
	SIM_PLOT_COMMANDS,	/* administrators move packages, and may not wait for the end */
	SIM_PLOTS
};

/**
 * struct sim_recovery_run - a package on one node, in one life of its cmcld
 * @typo: it was started with the faulty definition
 * @commanded: a command has asked for its halt
 * @failures: of halts in a row; @failed_ns: the first of them
 * @blocked_ns: an obstacle lets its stops fail until then; 0: no stop has been tried
 */
struct sim_recovery_run {
	bool stop_broken, typo, commanded;
	u32 failures;
	u64 failed_ns, blocked_ns;
	u64 evacuates_ns;
};

/* @evacuated_ns: when this node last began to halt a package for an evacuation */
struct sim_recovery {
	struct sim_recovery_run run[SIM_PACKAGES_MAX];
	u64 evacuated_ns;
	u64 command;		/* the id of the last move */
	bool corrected;		/* this node's configuration no longer has the typo */
	bool synced;
	bool is_up[SIM_PACKAGES_MAX];	/* by the last record that the node has seen */
	bool restless;		/* a record is not "running", or has a disabled node */
};

/**
 * struct sim_recovery_past - what has happened to a package on any node
 * @moved: a command has moved it, so it may be left to the administrator
 * @reset_run: this run has reset a node, and no start has succeeded since; 0: none
 * @returned_epoch: in this view its start has failed after an evacuation
 * @evacuated: its present start follows an evacuation
 */
struct sim_recovery_past {
	bool has_run, moved, evacuated;
	u32 reset_run;
	u64 returned_epoch;
};

enum sim_recovery_plot sim_recovery_plot(const struct sim_params *params);
void sim_recovery_configure(const struct sim_world *world, struct conf *conf);
/* Draws the outcome of a start or halt. */
void sim_recovery_outcome(struct sim_world *world, u32 node, struct pkg_event *done);
/* A service ends, or an administrator acts.  Return: false if nothing happens. */
bool sim_recovery_event(struct sim_world *world, u32 node, const struct pkg *pkg,
			struct pkg_event *event);

/* check_recovery.c: the properties of a new record, of a start or halt, and of a reset. */
void check_recovery_changed(struct sim_world *world, u32 node, const struct pkg *pkg, u16 package);
void check_recovery_script(struct sim_world *world, u32 node, const struct pkg *pkg,
			   const struct pkg_action *action);
void check_recovery_reset(struct sim_world *world, u32 node, const struct pkg *pkg, u16 package);

#endif
