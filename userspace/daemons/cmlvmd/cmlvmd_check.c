// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What the storage monitor of cmsrvassistd asks about a group or a disk.  A check claims nothing
 * and takes none of LVM's locks, so it never delays an activation.
 */
#include "cmlvmd_check.h"
#include "cmlvmd_device.h"
#include "cmlvmd_proof.h"
#include "cmlvmd_table.h"
#include "cmlvmd_work.h"

#include <stdlib.h>

/* Other types have a copy, or may lie on a volume that has one: only an activation can tell. */
static bool is_incomplete(const struct lvm_lv *lv)
{
	return lv->partial && !lv->skipped &&
	       (!strcmp(lv->type, "linear") || !strcmp(lv->type, "striped") ||
		!strncmp(lv->type, "raid0", 5));
}

static bool can_start_degraded(struct lvmd_work *work)
{
	struct lvm_lvs lvs;
	bool can = !lvm_lvs_read(&work->lvm, &work->vg, &lvs);

	for (unsigned int i = 0; can && i < lvs.count; i++)
		can = !is_incomplete(&lvs.lv[i]);
	lvm_lvs_free(&lvs);
	return can;
}

static void group_read(struct lvmd_work *work, json_t *result)
{
	char why[LVMD_TEXT_MAX];
	int err = lvmd_work_read_vg(work);
	unsigned int absent = err ? 0 : lvm_vg_absent(&work->vg, why, sizeof(why));

	if (err)
		base_str_print(why, sizeof(why), "%s", err == -ENOENT ?
			       "LVM finds none of its disks" : work->lvm.said);
	json_object_set_new(result, "complete", json_boolean(!err && !absent));
	json_object_set_new(result, "usable", json_boolean(!err && (!absent ||
			    (absent < work->vg.pv_count && can_start_degraded(work)))));
	if (err || absent)
		json_object_set_new(result, "why", utf8_string(why));
}

static enum lvmd_guarded worst_of(const struct lvmd *daemon, const struct scsi_disks *disks)
{
	enum lvmd_guarded worst = LVMD_GUARD_NONE;
	char note[LVMD_TEXT_MAX];

	for (unsigned int i = 0; i < disks->count; i++) {
		enum lvmd_guarded guarded = lvmd_proof_of_disk(daemon, &disks->disk[i], note);

		if (guarded == LVMD_GUARD_NONE)
			return guarded;
		worst = guarded > worst ? guarded : worst;
	}
	return worst;
}

/*
 * Sets the name under which cmlvmd_disk.c keeps a single disk, if the device has one.
 * Return: how this node has reserved its disks, perhaps for a group or a layer.
 */
static enum lvmd_guarded device_read(struct lvmd_work *work, const char *name)
{
	struct lvmd_device *device = lvmd_device_find(work->daemon, name);
	enum lvmd_guarded covered = device ? worst_of(work->daemon, &device->disks) :
					     LVMD_GUARD_NONE;

	if (device && device->disks.count == 1)
		base_str_print(work->name, LVMD_HOLD_MAX, LVMD_DISK "%s", device->disks.disk[0].id);
	free(device);
	return covered;
}

void lvmd_check(struct ipc_job *job)
{
	const char *group = json_string_value(json_object_get(job->args, "vg"));
	struct lvmd *daemon = job->arg;
	struct lvmd_work work = {
		.daemon = daemon, .job = job,
		.lvm = { .timeout_ns = daemon->options.command_ns, .looks_only = true },
	};
	json_t *result = json_object();
	enum lvmd_guarded guarded, covered = LVMD_GUARD_NONE;
	char note[LVMD_TEXT_MAX];

	if (group)
		base_str_print(work.name, sizeof(work.name), "%s", group);
	else
		covered = device_read(&work, lvmd_argument(job, "device"));
	guarded = lvmd_proof_of_name(daemon, work.name, note);
	covered = guarded == LVMD_GUARD_NONE ? covered : guarded;
	json_object_set_new(result, "reserved", json_boolean(covered == LVMD_GUARD_HELD));
	json_object_set_new(result, "unconfirmed", json_boolean(covered == LVMD_GUARD_UNCONFIRMED));
	json_object_set_new(result, "taken", json_boolean(guarded == LVMD_GUARD_LOST));
	json_object_set_new(result, "active", json_boolean(guarded != LVMD_GUARD_NONE));
	if (guarded == LVMD_GUARD_LOST)
		json_object_set_new(result, "why",
				    utf8_sprintf("its reservation is lost: %s", note));
	if (group && json_is_true(json_object_get(job->args, "read"))) {
		lvmd_node_read(daemon, &work.node, note);
		lvmd_table_get(daemon->table, group, work.node.tag, &work.vg);
		group_read(&work, result);
		json_object_set_new(result, "active", json_boolean(lvmd_work_read_dms(&work) ||
								   lvmd_work_active(&work)));
	}
	work.name[0] = '\0';
	lvmd_work_end(&work);
	job->error = 0;
	job->result = result;
}
