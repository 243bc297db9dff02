/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Mirrors, of LVM or MD. The caller has the hold; a failure leaves its text in the job. */
#ifndef CMLVMD_MIRROR_H
#define CMLVMD_MIRROR_H

#include "cmlvmd_work.h"

#include <storage/lvm_mirror.h>

/* ---- cmlvmd_mirror.c ---- */

/* Before they start, with the disks reserved. -ESTALE: they may not. */
int lvmd_mirrors_admit(struct lvmd_work *work, const struct lvm_mirrors *mirrors);

/* After they have stopped. */
void lvmd_mirrors_stopped(struct lvmd_work *work, const struct lvm_mirrors *mirrors);

bool lvmd_mirror_lacks_legs(const struct lvm_mirror *mirror);

/* Does @disks, a list of paths, name @device, one of the disks in work->vg? */
bool lvmd_is_listed(const struct lvmd_work *work, const json_t *disks, const char *device);

/* Fails the job unless each disk of work->discard has a diverged leg, and nothing is @active. */
int lvmd_discard_check(struct lvmd_work *work, const struct lvm_mirrors *mirrors, bool active);

/* The RAID volumes of the group, as far as they are on the disks of @vg. */
int lvmd_mirrors_read(struct lvmd_work *work, const struct lvm_vg *vg, struct lvm_mirrors *out);

/* The kernel's device of one of them; NULL: it is not active. */
const struct lvm_dm *lvmd_mirror_device(const struct lvmd_work *work,
					const struct lvm_mirror *mirror);

/* Makes the active volumes of a degraded group record which legs they lack. */
void lvmd_group_record(struct lvmd_work *work);

/* lvmd_mirrors_stopped() for the group. */
void lvmd_group_stopped(struct lvmd_work *work);

/* ---- cmlvmd_repair.c ---- */

#define LVMD_DISKS_MAX	32	/* named in one request */
#define LVMD_REPAIRED	" has all its disks; outdated legs are being resynchronised"

/* Takes back the disks that have returned. @disks: paths that replace the others, or NULL */
int lvmd_repair(struct lvmd_work *work, const json_t *disks);

#endif
