// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Downwards, as far as it is up.  Whatever the disks do, the kernel's devices go: a node
 * that has lost its storage must be able to give it to another one.
 */
#include "cmlvmd_block.h"
#include "cmlvmd_incoming.h"
#include "cmlvmd_mirror.h"
#include "cmlvmd_table.h"

#include <time.h>

/* udev opens a device for a moment after whoever wrote to it has closed it. */
#define TRIES_MAX	10

void lvmd_pause(const struct lvmd_work *work)
{
	u64 ns = work->daemon->options.pause_ns;
	struct timespec pause = { .tv_sec = (time_t)(ns / BASE_NS_PER_S),
				  .tv_nsec = (long)(ns % BASE_NS_PER_S) };

	nanosleep(&pause, NULL);
}

int lvmd_work_idle(struct lvmd_work *work)
{
	int err = 0;

	for (unsigned int try = 0; !err && lvmd_work_open(work) && try < TRIES_MAX; try++) {
		lvmd_pause(work);
		err = lvmd_work_read_dms(work);
	}
	return err ? err : lvmd_work_open(work) ? -EBUSY : 0;
}

/* Volumes first, then the parts that they were made of, until none can be removed. */
int lvmd_down_unused(struct lvmd_work *work)
{
	unsigned int before;
	int err;

	do {
		before = lvmd_work_active(work);
		for (unsigned int i = 0; i < work->dms.count; i++) {
			const struct lvm_dm *dm = &work->dms.dm[i];

			if (lvm_dm_is_of(dm, &work->vg) && !dm->open)
				lvm_dm_remove(&work->lvm, dm);
		}
		err = lvmd_work_read_dms(work);
	} while (!err && lvmd_work_active(work) && lvmd_work_active(work) < before);
	return err;
}

int lvmd_down_devices(struct lvmd_work *work)
{
	char users[LVMD_TEXT_MAX];
	bool ask_lvm = work->seen;
	int err = lvmd_work_read_dms(work);

	if (err)
		return err;
	/* A client that hears nothing gives up, and many devices take their time. */
	if (lvmd_work_active(work))
		ipc_job_progress(work->job, "deactivating volume group %s", work->name);
	for (unsigned int try = 0; lvmd_work_active(work) && try < TRIES_MAX; try++) {
		if (try)
			lvmd_pause(work);
		/* LVM also ends monitoring; it needs the disks. */
		if (!lvmd_work_open(work) && ask_lvm) {
			lvm_vg_activate(&work->lvm, &work->vg, LVM_DEACTIVATE);
			ask_lvm = false;
		}
		err = lvmd_work_read_dms(work);
		if (!err && !ask_lvm && lvmd_work_active(work) && !lvmd_work_open(work))
			err = lvmd_down_unused(work);
		if (err)
			return err;
	}
	if (!lvmd_work_active(work)) {
		lvmd_incoming_unmark(work);
		return 0;
	}
	lvmd_users(work, users);
	return ipc_job_fail(work->job, -EBUSY, "volume group %s cannot be deactivated: %s",
			    work->name, users[0] ? users : work->lvm.said);
}

/* Without the hold, or with disks missing, the group is left as it is. */
static void disown(struct lvmd_work *work, bool held)
{
	if (!held || !lvmd_work_aware(work) || !work->seen || work->vg.missing ||
	    (!work->vg.autoactivation && !strcmp(work->vg.system_id, LVMD_NOBODY)))
		return;
	/* It writes to the disks, which a session before this one may have reserved. */
	if (lvmd_guard_take(work) || lvmd_aware_rest(work))
		base_log(BASE_LOG_WARNING, "volume group %s keeps this host's LVM system ID: %s",
			 work->name, work->lvm.said);
}

int lvmd_down(struct lvmd_work *work)
{
	enum holder_who holder;
	int err;

	if (work->seen && work->vg.missing && lvmd_work_active(work) &&
	    lvmd_held_by(work) == HOLDER_SELF)
		lvmd_group_record(work);
	err = lvmd_down_devices(work);
	if (err)
		return err;
	lvmd_table_for_set(work->daemon->table, work->name, "");
	holder = lvmd_held_by(work);
	/* Another node's disks are none of our business; our key there is gone. */
	if (holder == HOLDER_OTHER)
		return 0;
	disown(work, holder == HOLDER_SELF);
	if (holder == HOLDER_SELF && work->seen && !work->vg.missing)
		lvmd_group_stopped(work);
	lvmd_guard_leave(work);
	return lvmd_release(work);
}
