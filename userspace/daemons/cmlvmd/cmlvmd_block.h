/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Block devices and what they are made of. No disk is read. */
#ifndef CMLVMD_BLOCK_H
#define CMLVMD_BLOCK_H

#include "cmlvmd_work.h"

#define LVMD_ATTRIBUTE_MAX	200

/* One line of sysfs, "" if there is none. Return: @out. */
const char *lvmd_block_attribute(const struct lvmd *daemon, const char *block, const char *name,
				 char out[LVMD_ATTRIBUTE_MAX]);

/* Fills name and number of @pv. Return: false: @device is no block device. */
bool lvmd_block_number(const char *device, struct lvm_pv *pv);

/* The kernel's name of a device. Return: false: there is none. */
bool lvmd_block_name(const struct lvmd *daemon, const struct lvm_pv *pv, char out[SCSI_NAME_MAX]);

/* Is @block made directly of @pv? */
bool lvmd_block_is_on(const struct lvmd *daemon, const char *block, const struct lvm_pv *pv);

/* Is another device made of @pv? */
bool lvmd_block_is_used(const struct lvmd *daemon, const struct lvm_pv *pv);

/* The ID that a hold for this block device would have: of its array, LUKS volume or volume
 * group. Return: false: it is none of these. */
bool lvmd_block_hold_id(const struct lvmd *daemon, const char *block, char out[LVMD_HOLD_MAX]);

/* The 32 digits of a UUID, without its hyphens. Return: false: @text begins with none. */
bool lvmd_uuid_digits(const char *text, char out[LVM_UUID_MAX]);

/* The disk of @vg that @device is a name of, or NULL. */
const struct lvm_pv *lvmd_vg_pv(const struct lvm_vg *vg, const char *device);

/* lvmd_guard_drop(), unless the disks stay reserved for a layer or group below. */
void lvmd_guard_leave(struct lvmd_work *work);

#endif
