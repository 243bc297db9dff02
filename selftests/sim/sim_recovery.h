/* SPDX-License-Identifier: GPL-2.0-or-later */
/* --recovery: halts and starts fail, and recovery_policy automatic has to bring packages back. */
#ifndef TOCSIN_SIM_RECOVERY_H
#define TOCSIN_SIM_RECOVERY_H

#include <pkg/pkg.h>

#include "sim_params.h"

struct sim_world;

/* A package on one node, in one life of its cmcld. @failures: of halts in a row */
struct sim_recovery_run {
	bool stop_broken;
	u32 failures;
	u64 evacuates_ns;
};

struct sim_recovery {
	struct sim_recovery_run run[SIM_PACKAGES_MAX];
	bool synced;
	bool restless;		/* a record is not "running", or has a disabled node */
};

void sim_recovery_configure(const struct sim_params *params, struct conf *conf);
/* Draws the outcome of a start or halt. */
void sim_recovery_outcome(struct sim_world *world, u32 node, struct pkg_event *done);
/* A service ends, or an administrator enables a node.  Return: false if nothing happens. */
bool sim_recovery_event(struct sim_world *world, u32 node, const struct pkg *pkg,
			struct pkg_event *event);
/* The properties of a reset. */
void sim_recovery_reset(struct sim_world *world, u32 node, u16 package);

#endif
