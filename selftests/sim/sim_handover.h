/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What cmclconfd does to the disks of a halted cluster, with pure/member's handover. */
#ifndef TOCSIN_SIM_HANDOVER_H
#define TOCSIN_SIM_HANDOVER_H

#include <member/member_handover.h>

struct sim_world;

#define SIM_HANDOVER_WHOLE	100

/**
 * sim_handover_halt - the end of cmhaltcl
 * @leader: the node of the command
 * @writes: it is interrupted after so many
 * Return: it was done, and not interrupted.
 */
bool sim_handover_halt(struct sim_world *world, u32 leader, u32 writes);

/* cmapplyconf without the nodes in the mask @removed; @off: mask of --powered-off. */
bool sim_handover_remove(struct sim_world *world, u32 leader, u32 removed, u32 off, u32 writes);

/* cmruncl --powered-off for the mask @off. Return: the others may form now. */
bool sim_handover_override(struct sim_world *world, u32 leader, u32 off, u32 writes);

#endif
