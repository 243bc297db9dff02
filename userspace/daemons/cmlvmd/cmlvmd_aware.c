// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Cluster-aware groups have the cluster's tag, no automatic activation, and a system ID:
 * of the node that uses them, else of nobody.  The tag comes first and goes last: a group
 * that has it is brought into order whenever it is found otherwise.
 */
#include "cmlvmd_block.h"
#include "cmlvmd_journal.h"
#include "cmlvmd_mirror.h"
#include "cmlvmd_table.h"

#include <stdlib.h>

#define PURPOSE	"cmvgchange"

static int change(struct lvmd_work *work, const char *option, const char *value)
{
	const char *const options[] = { option, value, NULL };

	return lvm_vg_change(&work->lvm, &work->vg, options);
}

/* Reads the group after a change, and keeps what LVM has said about the change. */
static int read_back(struct lvmd_work *work)
{
	const struct lvm after_change = work->lvm;
	int err = lvmd_work_read_vg(work);

	if (!err)
		work->lvm = after_change;
	return err;
}

static int fail_change(struct lvmd_work *work, int err)
{
	return ipc_job_fail(work->job, err ? err : -EIO, "volume group %s cannot be changed: %s",
			    work->name, work->lvm.said);
}

int lvmd_aware_rest(struct lvmd_work *work)
{
	int err = lvm_vg_autoactivation_set(&work->lvm, &work->vg, false);

	if (!err && strcmp(work->vg.system_id, LVMD_NOBODY))
		err = lvm_vg_own(&work->lvm, &work->vg, LVMD_NOBODY);
	if (!read_back(work) && !work->vg.autoactivation &&
	    !strcmp(work->vg.system_id, LVMD_NOBODY))
		return 0;
	return fail_change(work, err);
}

/* A reservation is for a whole disk, also for what is on its other partitions. */
static int check_neighbours(struct lvmd_work *work)
{
	struct scsi_disks *own = calloc(2, sizeof(*own)), *other = own + 1;
	struct lvm_vgs vgs = { 0 };
	int err = own ? lvmd_table_get_all(work->daemon->table, &vgs) : -ENOMEM;
	const char *sys = work->daemon->options.sys;

	for (unsigned int i = 0; !err && i < work->vg.pv_count; i++)
		scsi_disks_add(sys, work->vg.pv[i].major, work->vg.pv[i].minor, own);
	for (unsigned int i = 0; !err && i < vgs.count; i++) {
		const struct lvm_vg *vg = &vgs.vg[i];

		if (!strcmp(vg->uuid, work->vg.uuid))
			continue;
		other->count = 0;
		for (unsigned int j = 0; j < vg->pv_count; j++)
			scsi_disks_add(sys, vg->pv[j].major, vg->pv[j].minor, other);
		for (unsigned int j = 0; j < own->count * other->count; j++)
			if (!strcmp(own->disk[j % own->count].name,
				    other->disk[j / own->count].name))
				err = ipc_job_fail(work->job, -EPERM, "volume groups %s and %s "
						   "are on one disk, %s: a disk belongs to one "
						   "node at a time", work->name, vg->name,
						   own->disk[j % own->count].name);
	}
	lvm_vgs_free(&vgs);
	free(own);
	return err;
}

/* In the words of people: what stands against it, and what to do. */
static int may(struct lvmd_work *work)
{
	char users[LVMD_TEXT_MAX], self[LVM_SYSTEM_ID_MAX];
	const char *tag = strstr(work->vg.tags, LVM_CLUSTER_TAG);
	int err;

	if (!work->seen)
		return ipc_job_fail(work->job, -ENOENT, "volume group %s: LVM does not see it",
				    work->name);
	if (tag && !lvmd_work_aware(work))
		return ipc_job_fail(work->job, -EPERM, "volume group %s belongs to another cluster "
				    "(%.23s); if that cluster no longer exists, run vgchange "
				    "--deltag %.23s",
				    work->name, tag, tag);
	if (work->vg.missing || work->vg.exported)
		return ipc_job_fail(work->job, -EPERM, "volume group %s %s", work->name,
				    work->vg.exported ? "is exported; run vgimport" :
				    "has disks missing: LVM changes it only with all of them");
	if (lvmd_work_idle(work)) {
		lvmd_users(work, users);
		return ipc_job_fail(work->job, -EBUSY, "volume group %s is in use: %s. A group "
				    "that this system itself needs cannot move", work->name,
				    users);
	}
	err = lvmd_system_id(work, self);
	if (!err && work->vg.system_id[0] && strcmp(work->vg.system_id, self) &&
	    strcmp(work->vg.system_id, LVMD_NOBODY))
		err = ipc_job_fail(work->job, -EPERM, "volume group %s has the LVM system ID of "
				   "host %s; run the command there", work->name,
				   work->vg.system_id);
	return err ? err : check_neighbours(work);
}

int lvmd_aware_set(struct lvmd_work *work)
{
	char former[LVMD_NODE_MAX];
	int err;

	if (work->seen && lvmd_work_aware(work) && !work->vg.autoactivation &&
	    work->vg.system_id[0])
		return 0;
	err = may(work);
	if (!err)
		err = lvmd_hold(work, PURPOSE, former);
	if (err)
		return err;
	err = lvmd_down_devices(work);
	if (!err)
		err = lvmd_guard_take(work);
	if (!err && !lvmd_work_aware(work)) {
		err = change(work, "--addtag", work->node.tag);
		if (read_back(work) || !lvmd_work_aware(work))
			err = fail_change(work, err);
	}
	if (!err)
		err = lvmd_aware_rest(work);
	if (!err)
		lvmd_group_stopped(work);
	lvmd_guard_leave(work);
	if (!err)
		return lvmd_release(work);
	lvmd_release(work);
	return err;
}

/* Ordinary again, and this host's, as if it had been made here. */
static int give_back(struct lvmd_work *work)
{
	char self[LVM_SYSTEM_ID_MAX];
	int err = lvmd_system_id(work, self);

	if (err)
		return err;
	err = lvm_vg_own(&work->lvm, &work->vg, self);
	if (read_back(work) || strcmp(work->vg.system_id, self))
		return fail_change(work, err);
	err = lvm_vg_autoactivation_set(&work->lvm, &work->vg, true);
	if (!err)
		err = change(work, "--deltag", work->node.tag);
	if (read_back(work) || lvmd_work_aware(work))
		return fail_change(work, err);
	return 0;
}

int lvmd_aware_clear(struct lvmd_work *work)
{
	char former[LVMD_NODE_MAX];
	int err;

	if (work->seen && !lvmd_work_aware(work))
		return 0;
	if (!work->seen || work->vg.missing)
		return ipc_job_fail(work->job, -ENODEV, "volume group %s: LVM changes it only "
				    "with all its disks", work->name);
	if (lvmd_work_active(work))
		return ipc_job_fail(work->job, -EBUSY, "volume group %s is active; run cmvgchange "
				    "-a n %s first", work->name, work->name);
	err = lvmd_hold(work, PURPOSE, former);
	if (err)
		return err;
	/* The last node that had it may have died with it. */
	err = lvmd_guard_take(work);
	if (!err && work->vg.pv_count > 1)
		err = lvmd_journal_started(work, NULL);
	if (!err)
		err = give_back(work);
	lvmd_guard_leave(work);
	if (!err)
		return lvmd_release(work);
	lvmd_release(work);
	return err;
}
