/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The one decision whether a disk counts as reserved: for the status, the takeover wait and the
 * disk gate.  A target may accept a reservation and not share it with the targets of the other
 * nodes, so those nodes must have seen it.
 *
 * The others only read the reservation, and know the disk by its WWID. Nobody tries whether it
 * refuses a write, and with native NVMe multipath only the kernel's chosen path is read.
 *
 * Context: any thread. No function waits for a disk or a node.
 */
#ifndef CMLVMD_PROOF_H
#define CMLVMD_PROOF_H

#include "cmlvmd_work.h"

/* Recalls what the last cmlvmd of this boot knew, and starts asking. Return: 0 or -errno. */
int lvmd_proof_start(struct lvmd *daemon);

/* This node has just read back its reservation of @disk, and has found no other key. */
void lvmd_proof_stands(const struct lvmd_work *work, const struct scsi_disk *disk);
/* That may no longer be so; also before a path is registered. What others have seen is kept. */
void lvmd_proof_withdraw(const struct lvmd_work *work, const struct scsi_disk *disk);
/* Before the reservation is ended. */
void lvmd_proof_end(const struct lvmd_work *work, const struct scsi_disk *disk);
/* @work's name now stands only for @disks; NULL: for none. */
void lvmd_proof_narrow(const struct lvmd_work *work, const struct scsi_disks *disks);
/* Ask the other nodes about new disks now, and not at the next periodic look. */
void lvmd_proof_hurry(const struct lvmd *daemon);

/* Return: LVMD_GUARD_HELD, _UNCONFIRMED or _UNSHARED; _NONE: this node has not reserved it. */
enum lvmd_guarded lvmd_proof_of_disk(const struct lvmd *daemon, const struct scsi_disk *disk,
				     char note[LVMD_TEXT_MAX]);
/* As lvmd_table_guard_get(), but LVMD_GUARD_HELD only if that is true of each disk. */
enum lvmd_guarded lvmd_proof_of_name(const struct lvmd *daemon, const char *name,
				     char note[LVMD_TEXT_MAX]);
/* Return: a new list of name and note, for all that has a disk with LVMD_GUARD_UNSHARED. */
json_t *lvmd_proof_unshared(const struct lvmd *daemon);

#endif
