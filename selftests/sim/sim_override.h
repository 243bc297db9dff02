/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * An override at the beginning of a random world, and the operator who follows the cluster's advice
 * when the faults are over (membership.rst, Nodes that are off, and rule 30).
 */
#ifndef TOCSIN_SIM_OVERRIDE_H
#define TOCSIN_SIM_OVERRIDE_H

#include <member/member.h>

#include "sim_params.h"

struct sim_world;

/**
 * struct sim_override
 * @drawn: the world's parameters, which hold again after the override
 * @lost, @survivors: masks
 * @due_ns: the present stage must have ended by then; later, when the operator looks again
 * @advised: the operator follows advice in this world
 * @halting: the operator halts the cluster, and no cmcld starts
 * @restarts: how often the operator has done so
 */
struct sim_override {
	struct sim_params drawn;
	u32 lost, survivors;
	u64 due_ns;
	bool advised;
	bool halting;
	u32 restarts;
};

/* The world's faults begin when all nodes are back, and have met. */
void sim_override_start(struct sim_world *world);

/* Why node @node is kept out, as a member or the node itself has reported for a while. */
struct member_conflict sim_override_conflict(const struct sim_world *world, u32 node);

/* Again and again in the calm part. Return: the operator is at work. */
bool sim_override_operate(struct sim_world *world);

#endif
