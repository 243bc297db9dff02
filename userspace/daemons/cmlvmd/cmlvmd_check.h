/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMLVMD_CHECK_H
#define CMLVMD_CHECK_H

#include "cmlvmd.h"

/*
 * "check" {vg | device, read?} -> {active, reserved, unconfirmed, taken, why}. With @read, LVM
 * reads the disks, which adds {complete, usable}.
 */
void lvmd_check(struct ipc_job *job);

#endif
