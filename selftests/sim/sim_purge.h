/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cmcld and cmsrvassistd end the packages of an excluded node behind its gates (rule 35). */
#ifndef TOCSIN_SIM_PURGE_H
#define TOCSIN_SIM_PURGE_H

#include "core_limits.h"

struct sim_world;

enum sim_purge_fate {
	SIM_PURGE_WORKS,
	SIM_PURGE_FAILS,	/* something is left, and cmsrvassistd says so */
	SIM_PURGE_HANGS,
	SIM_PURGE_CRASHES,	/* cmcld does */
	SIM_PURGE_FATES,
};

/**
 * struct sim_purge - of one incarnation
 * @qualifies: at cmcld's last look, which may be out of date
 * @begun: pure/member has asked for the purge
 * @done_ns: global time at which cmsrvassistd answers; 0: it has not been asked
 */
struct sim_purge {
	bool qualifies;
	bool begun;
	enum sim_purge_fate fate;
	u64 done_ns;
};

/* Part of cmcld's loop: looks for obstacles, and whether the kernel has begun a purge. */
void sim_purge_tick(struct sim_world *world, u32 node);
/* Carries out MEMBER_ACTION_PURGE. */
void sim_purge_begin(struct sim_world *world, u32 node);

#endif
