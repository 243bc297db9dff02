/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cmcheckconf's warnings about the disks of a vg, pv or fs_name. */
#ifndef CMLVMD_EXAMINE_H
#define CMLVMD_EXAMINE_H

#include "cmlvmd.h"

/*
 * "examine" {keyword, name, reserves, alone, isolates, wait_s} -> {warnings, fatal}, and numbers of
 * disks: {reservable, unreservable, confirmed, unshared}. @alone: only fs_name names the disks. A
 * job; it changes nothing, and works on a node that is in no cluster.
 */
void lvmd_examine(struct ipc_job *job);

#endif
