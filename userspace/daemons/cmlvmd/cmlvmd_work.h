/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The work on one volume group, in a job's thread. */
#ifndef CMLVMD_WORK_H
#define CMLVMD_WORK_H

#include "cmlvmd.h"

/**
 * struct lvmd_work - one group while its job has it
 * @job: hears progress and failure
 * @vg: as last read; when LVM cannot see it any more, what is known otherwise
 * @seen: LVM has just read it
 * @dms: what the kernel has of all groups
 * @disks: below @vg, once they were needed
 * @name: of the claim
 * @disk_id: of a single disk that is reserved without a group, or ""
 * @force: the administrator accepts mirrors that may be stale
 * @discard: the disks whose diverged legs the administrator gives up: a list, or NULL
 */
struct lvmd_work {
	struct lvmd *daemon;
	struct ipc_job *job;
	struct lvmd_node node;
	struct lvm lvm;
	struct lvm_vg vg;
	bool seen;
	struct lvm_dms dms;
	struct scsi_disks *disks;
	char name[LVM_NAME_MAX];
	char disk_id[LVMD_HOLD_MAX];
	bool force;
	const json_t *discard;
};

/* Return of all: 0 or -errno; then the job has its text. */

#define LVMD_WAIT	1	/* for the group's turn; else -EBUSY */
#define LVMD_READ	2	/* ask LVM; else what is remembered will do */

/**
 * lvmd_work_begin - have a group for oneself and see what there is
 * @how: LVMD_WAIT, LVMD_READ
 * -ENOENT: neither LVM nor the kernel nor cmcld knows the name.
 */
int lvmd_work_begin(struct lvmd_work *work, struct ipc_job *job, const char *name,
		    unsigned int how);

/* The first step of that alone: the name is claimed, and the node known. */
int lvmd_work_claim(struct lvmd_work *work, struct ipc_job *job, const char *name, bool wait);

/* Also after a failure of lvmd_work_begin(). */
void lvmd_work_end(struct lvmd_work *work);

/* Read all groups of this host that are on disks that answer. */
int lvmd_scan(struct lvmd_work *work);

/* Completes LVM's devices file for a group of this cluster. Return: as lvm_unlisted_find(). */
int lvmd_scan_unlisted(struct lvmd_work *work);

/* Read LVM's state of the group, or the kernel's devices, again. */
int lvmd_work_read_vg(struct lvmd_work *work);
int lvmd_work_read_dms(struct lvmd_work *work);

/* Devices of the group in the kernel; read-only activations have only such. */
unsigned int lvmd_work_active(const struct lvmd_work *work);
bool lvmd_work_read_only(const struct lvmd_work *work);
unsigned int lvmd_work_open(const struct lvmd_work *work);
/* Waits while udev looks at what was just written. Return: 0; -EBUSY: somebody uses it; or
 * what reading the kernel's devices gave. */
int lvmd_work_idle(struct lvmd_work *work);

/* Neither sysfs has a device of it, nor this node its hold. This needs no LVM, and no dmsetup. */
bool lvmd_work_is_absent(struct lvmd_work *work);

/* It belongs to this cluster. */
bool lvmd_work_aware(const struct lvmd_work *work);

/* What cmcld calls it. */
const char *lvmd_work_id(const struct lvmd_work *work);

/* 32 characters to LVM's 6-4-4-4-4-4-6. */
void lvmd_uuid_print(char out[LVM_UUID_MAX], const char *plain);

/* A text among the job's arguments, or NULL. */
const char *lvmd_argument(const struct ipc_job *job, const char *name);

/* ---- cmlvmd_hold.c ---- */

/* Purpose of a hold that ends by itself in a moment: others wait for it. */
#define LVMD_TIDYING	HOLD_FOR_VG_TIDYING

/* @former: set to the node that died holding it, or "". */
int lvmd_hold(struct lvmd_work *work, const char *what_for, char former[LVMD_NODE_MAX]);

/* A hold that is not there, or a cmcld that does not run, is fine. */
int lvmd_release(struct lvmd_work *work);

/* cmlvmd_drain.c, before each release. -ETIMEDOUT: the kernel may still write to the disks. */
int lvmd_drain(struct lvmd_work *work);

/* Who has this group's hold now. */
enum holder_who lvmd_held_by(const struct lvmd_work *work);

/* All holds, as cmcld tells them; NULL: it does not answer. */
json_t *lvmd_holds(const struct lvmd *daemon);

/* Of the entry for @id; @entry (may be NULL) is borrowed from @holds. */
enum holder_who lvmd_holder(const json_t *holds, const char *id, const char *node,
			    const json_t **entry);

/* ---- cmlvmd_guard.c ---- */

#define LVMD_ADVICE_KEY	"set reservation_key file in the section defaults of " \
			"/etc/multipath.conf, remove any other reservation_key, and run " \
			"multipathd reconfigure"
#define LVMD_ADVICE_SHARE "connect all nodes through one target, or through gateways that share " \
			"persistent reservations"

/* Reserve each disk that supports it. */
int lvmd_guard_take(struct lvmd_work *work);

/* See whether the reservation is in place, and mend it after cmcld has confirmed the
 * hold. -EOWNERDEAD: another node has the disks. */
int lvmd_guard_keep(struct lvmd_work *work);

/* Failures are logged: the next node removes what is left. */
void lvmd_guard_drop(struct lvmd_work *work);

/* ---- cmlvmd_up.c, cmlvmd_down.c, cmlvmd_aware.c, cmlvmd_settle.c ---- */

int lvmd_up(struct lvmd_work *work, const char *what_for);
int lvmd_up_read_only(struct lvmd_work *work);
/* See cmlvmd_incoming.h. After a failure the caller discards the group. */
int lvmd_up_incoming(struct lvmd_work *work);

/* The steps after the hold; each sees whether it is done. */
int lvmd_up_rest(struct lvmd_work *work);

/* Give the group this host's system ID, if it has all its disks. */
int lvmd_own(struct lvmd_work *work);

/* Down as far as it is up. */
int lvmd_down(struct lvmd_work *work);

/* Between two attempts. */
void lvmd_pause(const struct lvmd_work *work);

/* The group's devices only. */
int lvmd_down_devices(struct lvmd_work *work);
/* Only the devices that nobody has open. */
int lvmd_down_unused(struct lvmd_work *work);

int lvmd_aware_set(struct lvmd_work *work);
int lvmd_aware_clear(struct lvmd_work *work);

/* No automatic activation, and a system ID of nobody; needs the hold. */
int lvmd_aware_rest(struct lvmd_work *work);

/* Bring a group into a state that is whole: finish or undo what was left. */
int lvmd_settle(struct lvmd_work *work);

/* ---- cmlvmd_disk.c: single disks, without LVM ---- */

/* Beginning of their IDs at cmcld. */
#define LVMD_DISK	"disk-"

void lvmd_disk_reserve(struct ipc_job *job);
void lvmd_disk_unreserve(struct ipc_job *job);

/* Keep the reservation of the disk args.name, an ID. */
void lvmd_disk_keep(struct ipc_job *job);
/* End the reservation, if the disk is still there, and release the hold @id. */
int lvmd_disk_release(struct ipc_job *job, const char *id);

/* ---- cmlvmd_system.c ---- */

/* This host's system ID for LVM; it gets one if it has none. */
int lvmd_system_id(struct lvmd_work *work, char out[LVM_SYSTEM_ID_MAX]);

/* ---- cmlvmd_user.c ---- */

/* Who has the group's devices open, for people. */
void lvmd_users(const struct lvmd_work *work, char text[LVMD_TEXT_MAX]);

#endif
