/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A model of cmclconfd's changes (rules 27 and 28), around the real conf_outcome_decide() and
 * member_close(). Each step is one request to one node, so that faults come between any two.
 */
#ifndef TOCSIN_SIM_CONFD_H
#define TOCSIN_SIM_CONFD_H

#include "sim_world.h"

enum sim_confd_phase {
	SIM_CONFD_IDLE,
	SIM_CONFD_PREPARE,	/* or, of a deputy, its announcement */
	SIM_CONFD_AGREE,
	SIM_CONFD_DECIDE,
	SIM_CONFD_COMMIT,
	SIM_CONFD_ABORT,
	SIM_CONFD_RESOLVE,
};

void sim_confd_init(void);
/* cmapplyconf on @node. */
void sim_confd_apply(struct sim_world *world, u32 node);
/* Return: the phase that @node's cmclconfd has just entered; else SIM_CONFD_IDLE. */
enum sim_confd_phase sim_confd_step(struct sim_world *world, u32 node);
/* No member may use an older configuration than a committed one. */
void sim_confd_check(struct sim_world *world);

#endif
