/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The module's thread that moves the gates, and cmcld's part in it (rules 23 and 24). */
#ifndef TOCSIN_SIM_GATES_H
#define TOCSIN_SIM_GATES_H

#include "core_isolation.h"

#define SIM_RETURN_TIMEOUTS	6	/* R of rule 25 */

struct sim_world;

/**
 * struct sim_gates - of one node; the checkers trust these, not the core
 * @shut: nothing of a package leaves the node
 * @idle: the kernel has not allowed anything to start; cmcld holds starts and grants back
 * @closing: the thread is at work
 * @stood: the machine has stood still together with its clock
 * @mode: the last one that the kernel has taken
 * @wake_ns: global time at which the thread wakes; 0: never
 */
struct sim_gates {
	bool shut;
	bool idle;
	bool closing;
	bool stood;
	enum core_isolation_mode mode;
	u64 wake_ns;
};

/* After each call of the core. */
void sim_gates_schedule(struct sim_world *world, u32 node);
/* cmcld tells the kernel whether the node has anything, and could purge it. */
void sim_gates_mode(struct sim_world *world, u32 node);
/* Do the packages of this node have no effect, although it runs? */
bool sim_gates_block(const struct sim_world *world, u32 node);

#endif
