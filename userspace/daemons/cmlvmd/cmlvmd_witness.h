/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The request "witness": another node asks whether this one sees its reservations. */
#ifndef CMLVMD_WITNESS_H
#define CMLVMD_WITNESS_H

#include "cmlvmd.h"

#define LVMD_WITNESS_DISKS_MAX	64

/* The answers for a disk. */
#define LVMD_SEEN	"seen"
#define LVMD_UNSHARED	"unshared"	/* a path answers, and does not show the reservation */
#define LVMD_ABSENT	"absent"	/* this node has no disk of that identity */
#define LVMD_SILENT	"silent"

/* {key, disks: WWIDs} -> {disks: seen, unshared, absent or silent for each}; in the loop. */
void lvmd_witness(struct ipc_request *request, json_t *args, void *arg);

#endif
