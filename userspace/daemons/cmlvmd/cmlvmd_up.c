// SPDX-License-Identifier: GPL-2.0-or-later
/* Upwards: hold, reservation, system ID, activation, a look at the result. */
#include "cmlvmd_block.h"
#include "cmlvmd_incoming.h"
#include "cmlvmd_mirror.h"
#include "cmlvmd_table.h"

#include <unistd.h>

static int fail_lvm(struct lvmd_work *work, int err, const char *what)
{
	return ipc_job_fail(work->job, err, "volume group %s: %s: %s", work->vg.name, what,
			    work->lvm.said[0] ? work->lvm.said : strerror(-err));
}

/* With a disk missing LVM changes nothing of a group; it can be used as it is. */
int lvmd_own(struct lvmd_work *work)
{
	char self[LVM_SYSTEM_ID_MAX];
	int err = lvmd_system_id(work, self);

	/* A full root disk must not prevent the first takeover. All hosts then refuse the group. */
	if (err == -ENOSPC || err == -EROFS) {
		base_log(BASE_LOG_WARNING, "%s", work->job->text);
		work->job->error = 0;
		work->lvm.nameless = true;
		err = 0;
	}
	if (err || work->vg.missing)
		return err;
	/* After a reset this host must not activate the group by itself. */
	if (lvm_old_activates(&work->lvm, work->vg.name)) {
		work->lvm.nameless = true;
		/* LVM gives no active group away. */
		if (lvmd_work_active(work))
			return 0;
	}
	if (work->lvm.nameless)
		base_str_copy(self, sizeof(self), LVMD_NOBODY);
	if (!strcmp(work->vg.system_id, self))
		return 0;
	/* A node with an old LVM drops the property whenever it writes. */
	if (lvm_vg_autoactivation_set(&work->lvm, &work->vg, false))
		base_log(BASE_LOG_WARNING, "volume group %s: its autoactivation stays on: %s",
			 work->vg.name, work->lvm.said);
	err = lvm_vg_own(&work->lvm, &work->vg, self);
	if (!lvmd_work_read_vg(work) && !strcmp(work->vg.system_id, self))
		return 0;
	return fail_lvm(work, err ? err : -EIO, "LVM does not assign it to this host");
}

/* LVM's success is no proof: what a volume_list leaves out is skipped silently. */
static int check(struct lvmd_work *work)
{
	unsigned int active = 0;
	struct lvm_lvs lvs;
	int err = lvm_lvs_read(&work->lvm, &work->vg, &lvs);

	if (err)
		fail_lvm(work, err, "its logical volumes cannot be read");
	for (unsigned int i = 0; !err && i < lvs.count; i++) {
		active += lvs.lv[i].active;
		if (!lvs.lv[i].active && !lvs.lv[i].skipped)
			err = ipc_job_fail(work->job, -EIO, "logical volume %s/%s did not "
					   "become active; is it in activation/volume_list of "
					   "lvm.conf? %s", work->vg.name, lvs.lv[i].name,
					   work->lvm.said);
	}
	if (!err && !active)
		err = ipc_job_fail(work->job, -ENODATA, "volume group %s has no logical volume "
				   "to activate; to create one, run cmvgchange -c n %s, "
				   "lvcreate, and cmvgchange -c y %s",
				   work->vg.name, work->vg.name, work->vg.name);
	lvm_lvs_free(&lvs);
	return err;
}

/* @vg: the group with the disks that LVM may use */
static int activate(struct lvmd_work *work, const struct lvm_vg *vg, enum lvm_mode mode)
{
	int err;

	work->lvm.timeout_ns = work->daemon->options.activate_ns;
	err = lvm_vg_activate(&work->lvm, vg, mode);
	work->lvm.timeout_ns = work->daemon->options.command_ns;
	return err ? fail_lvm(work, err, "activation") : check(work);
}

/* Its former holder may have extended, moved or removed volumes during the migration. */
static int reload(struct lvmd_work *work, const struct lvm_vg *vg)
{
	int err = lvmd_down_unused(work);

	if (err)
		return err;
	err = lvm_vg_activate(&work->lvm, vg, LVM_REFRESH);
	if (err)
		return fail_lvm(work, err, "its volumes cannot be reloaded");
	lvmd_incoming_unmark(work);
	return 0;
}

static int start(struct lvmd_work *work, const struct lvm_vg *vg)
{
	bool degraded = vg->missing || vg->pv_count < work->vg.pv_count;
	struct lvm_mirrors mirrors;
	int err = lvmd_mirrors_read(work, vg, &mirrors);

	if (!err)
		err = lvmd_mirrors_admit(work, &mirrors);
	lvm_mirrors_free(&mirrors);
	if (!err && lvmd_is_incoming(work))
		err = reload(work, vg);
	if (err)
		return err;
	if (vg->missing)
		base_log(BASE_LOG_WARNING, "volume group %s: %u of %u disks are missing; it is "
			 "activated without them; cmvgchange -r %s repairs it when they are back",
			 vg->name, vg->missing, vg->pv_count, vg->name);
	ipc_job_progress(work->job, "activating volume group %s", vg->name);
	/* The administrator's commands must find the disks that another node has added. */
	if (work->daemon->options.lvm_hints)
		unlink(work->daemon->options.lvm_hints);
	err = activate(work, vg, degraded ? LVM_ACTIVATE_DEGRADED : LVM_ACTIVATE);
	if (!err && vg->missing)
		lvmd_group_record(work);
	return err;
}

/* Starts as if the disks of work->discard were missing, then overwrites them. */
static int start_discarding(struct lvmd_work *work)
{
	struct lvm_mirrors mirrors;
	struct lvm_vg rest;
	int err = lvmd_mirrors_read(work, &work->vg, &mirrors);

	if (!err)
		err = lvmd_discard_check(work, &mirrors, lvmd_work_active(work));
	lvm_mirrors_free(&mirrors);
	if (err)
		return err;
	if (lvmd_vg_copy(&work->vg, &rest))
		return ipc_job_fail(work->job, -ENOMEM, "out of memory");
	rest.pv_count = 0;
	rest.missing = 0;
	for (unsigned int i = 0; i < work->vg.pv_count; i++)
		if (!work->vg.pv[i].missing &&
		    !lvmd_is_listed(work, work->discard, work->vg.pv[i].name))
			rest.pv[rest.pv_count++] = work->vg.pv[i];
	err = rest.pv_count ? start(work, &rest) :
	      ipc_job_fail(work->job, -EINVAL, "%s: -x names all its disks", work->name);
	lvmd_vg_free(&rest);
	if (!err)
		err = lvmd_work_read_dms(work);
	return err ? err : lvmd_repair(work, NULL);
}

int lvmd_up_rest(struct lvmd_work *work)
{
	int err = lvmd_guard_take(work);

	if (!err)
		err = lvmd_own(work);
	if (err)
		return err;
	return work->discard ? start_discarding(work) : start(work, &work->vg);
}

/* What failed stays the answer. */
static void undo(struct lvmd_work *work)
{
	struct ipc_job *job = work->job;
	char text[IPC_JOB_TEXT_MAX];
	int error = job->error;

	memcpy(text, job->text, sizeof(text));
	ipc_job_progress(job, "releasing volume group %s again", work->vg.name);
	if (lvmd_down(work))
		base_log(BASE_LOG_ERROR, "%s", job->text);
	memcpy(job->text, text, sizeof(text));
	job->error = error;
}

static int may(struct lvmd_work *work)
{
	if (!work->seen)
		return ipc_job_fail(work->job, -ENODEV, "volume group %s: LVM does not find it: "
				    "%s", work->name, work->lvm.said[0] ? work->lvm.said :
				    "its disks are missing");
	if (!lvmd_work_aware(work))
		return ipc_job_fail(work->job, -EPERM, "volume group %s does not belong to this "
				    "cluster; cmvgchange -c y %s makes it cluster-aware",
				    work->name,
				    work->name);
	if (work->vg.exported)
		return ipc_job_fail(work->job, -EPERM, "volume group %s is exported; run vgimport",
				    work->name);
	return 0;
}

int lvmd_up(struct lvmd_work *work, const char *what_for)
{
	char former[LVMD_NODE_MAX];
	bool active;
	int err = may(work);

	if (err)
		return err;
	/* Somebody looked at it; a package needs it more. */
	if (lvmd_work_read_only(work)) {
		err = lvmd_down_devices(work);
		if (err)
			return err;
	}
	active = lvmd_work_active(work);
	ipc_job_progress(work->job, "asking the cluster for volume group %s", work->name);
	err = lvmd_hold(work, what_for, former);
	if (err)
		return err;
	lvmd_table_for_set(work->daemon->table, work->name, what_for);
	if (former[0])
		base_log(BASE_LOG_NOTICE, "volume group %s: %s failed while holding it; taking "
			 "over its reservation", work->name, former);
	/* Whoever had it may have changed it until now. */
	err = lvmd_work_read_vg(work);
	if (!err)
		err = lvmd_up_rest(work);
	if (err && !active)
		undo(work);
	return err;
}

/* Others write metadata of their own while they are active, even where nobody writes. */
static int shareable(struct lvmd_work *work, bool writable)
{
	struct lvm_lvs lvs;
	int err = lvm_lvs_read(&work->lvm, &work->vg, &lvs);

	if (err)
		fail_lvm(work, err, "its logical volumes cannot be read");
	for (unsigned int i = 0; !err && i < lvs.count; i++)
		if (strcmp(lvs.lv[i].type, "linear") && strcmp(lvs.lv[i].type, "striped"))
			err = ipc_job_fail(work->job, -EOPNOTSUPP, "volume group %s cannot be "
					   "active on two nodes, %s: %s is of type "
					   "%s, only linear and striped volumes can",
					   work->name,
					   writable ? "as a migration needs" : "not even to read",
					   lvs.lv[i].name, lvs.lv[i].type);
		else if (writable && lvs.lv[i].copies)
			err = ipc_job_fail(work->job, -EOPNOTSUPP, "%s/%s is a snapshot or in a "
					   "pvmove; remove the snapshot, or wait for the pvmove",
					   work->name, lvs.lv[i].name);
	lvm_lvs_free(&lvs);
	return err;
}

int lvmd_up_read_only(struct lvmd_work *work)
{
	int err = may(work);

	if (err)
		return err;
	if (lvmd_work_active(work) && !lvmd_work_read_only(work))
		return ipc_job_fail(work->job, -EALREADY, "volume group %s is active %s on this "
				    "node", work->name,
				    lvmd_is_incoming(work) ? "for a migration" : "exclusively");
	err = shareable(work, false);
	if (!err)
		err = activate(work, &work->vg, LVM_ACTIVATE_READ_ONLY);
	if (!err)
		err = lvmd_work_read_dms(work);
	if (!err && !lvmd_work_read_only(work))
		err = ipc_job_fail(work->job, -EIO, "volume group %s did not become read-only",
				   work->name);
	if (err && lvmd_work_active(work))
		undo(work);
	return err;
}

int lvmd_up_incoming(struct lvmd_work *work)
{
	int err = may(work);

	if (err)
		return err;
	if (lvmd_held_by(work) != HOLDER_OTHER)
		return ipc_job_fail(work->job, -EPERM, "volume group %s is not held by another "
				    "node", work->name);
	if (work->vg.missing)
		return ipc_job_fail(work->job, -ENODEV, "volume group %s: %u of %u disks are "
				    "missing", work->name, work->vg.missing, work->vg.pv_count);
	return shareable(work, true) ?: lvmd_down_devices(work) ?:
	       lvmd_incoming_mark(work) ?: activate(work, &work->vg, LVM_ACTIVATE_FOREIGN);
}
