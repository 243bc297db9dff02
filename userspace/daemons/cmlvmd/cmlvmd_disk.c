// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Single disks that a package uses without LVM: a hold and a reservation.  cmcld knows a
 * disk by its identity, so that after a restart of this daemon it is found again, whatever
 * its name is then.
 */
#include "cmlvmd_proof.h"
#include "cmlvmd_table.h"
#include "cmlvmd_work.h"

#include <hold/hold.h>

#include <dirent.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

static int set(struct lvmd_work *work, const char *name, unsigned int major, unsigned int minor)
{
	work->vg.pv = calloc(1, sizeof(*work->vg.pv));
	work->disks = calloc(1, sizeof(*work->disks));
	if (!work->vg.pv || !work->disks)
		return ipc_job_fail(work->job, -ENOMEM, "out of memory");
	work->vg.pv_count = 1;
	work->vg.pv->major = major;
	work->vg.pv->minor = minor;
	base_str_print(work->vg.name, sizeof(work->vg.name), "%s", name);
	if (scsi_disks_add(work->daemon->options.sys, major, minor, work->disks) ||
	    work->disks->count != 1 || !work->disks->disk[0].id[0])
		return ipc_job_fail(work->job, -EOPNOTSUPP, "%s is not a single disk with an "
				    "identity: it cannot be reserved", name);
	base_str_print(work->disk_id, sizeof(work->disk_id), LVMD_DISK "%s",
		       work->disks->disk[0].id);
	return 0;
}

static int begin(struct lvmd_work *work, struct ipc_job *job, const char *device)
{
	char text[LVMD_TEXT_MAX];
	struct stat st;
	int err;

	*work = (struct lvmd_work){
		.daemon = job->arg, .job = job, .lvm.timeout_ns = 30 * BASE_NS_PER_S
	};
	if (stat(device, &st) || !S_ISBLK(st.st_mode))
		return ipc_job_fail(job, -ENOTBLK, "%s is not a block device on this node", device);
	err = lvmd_node_read(work->daemon, &work->node, text);
	if (err)
		return ipc_job_fail(job, err, "%s", text);
	err = set(work, device, major(st.st_rdev), minor(st.st_rdev));
	if (err)
		return err;
	/* By its identity: it may have several names. */
	base_str_print(work->name, sizeof(work->name), "%s", work->disk_id);
	err = lvmd_claim(work->daemon->table, work->name, true);
	if (err) {
		work->name[0] = '\0';
		ipc_job_fail(job, err, "%s: several requests wait for it already", device);
	}
	return err;
}

/* A group's disks are reserved with it, by whoever has the group. */
static int refuse_groups(struct lvmd_work *work)
{
	struct scsi_disks *disks = calloc(1, sizeof(*disks));
	const char *sys = work->daemon->options.sys;
	struct lvm_vgs vgs = { 0 };
	int err = disks ? lvmd_scan(work) : -ENOMEM;

	/* A host without LVM has no groups. */
	if (!err || err == -ENOPKG)
		err = lvmd_table_get_all(work->daemon->table, &vgs);
	if (err)
		ipc_job_fail(work->job, err, "%s: cannot tell whether a volume group uses it: %s",
			     work->vg.name, work->lvm.said);
	for (unsigned int i = 0; !err && i < vgs.count; i++) {
		disks->count = 0;
		for (unsigned int j = 0; j < vgs.vg[i].pv_count; j++)
			scsi_disks_add(sys, vgs.vg[i].pv[j].major, vgs.vg[i].pv[j].minor, disks);
		for (unsigned int j = 0; !err && j < disks->count; j++)
			if (!strcmp(disks->disk[j].id, work->disks->disk[0].id))
				err = ipc_job_fail(work->job, -EPERM, "%s is a disk of volume "
						   "group %s, which is reserved as a whole: name "
						   "the group", work->vg.name, vgs.vg[i].name);
	}
	lvm_vgs_free(&vgs);
	free(disks);
	return err;
}

static const char *argument(const struct ipc_job *job, const char *name)
{
	const char *text = json_string_value(json_object_get(job->args, name));

	return text ? text : "";
}

static int reserve(struct lvmd_work *work)
{
	char former[LVMD_NODE_MAX], text[LVMD_TEXT_MAX];
	int err = refuse_groups(work);

	if (!err)
		err = lvmd_hold(work, argument(work->job, "for"), former);
	if (err)
		return err;
	err = lvmd_guard_take(work);
	if (!err && lvmd_table_guard_get(work->daemon->table, work->name, text) ==
	    LVMD_GUARD_UNABLE)
		err = ipc_job_fail(work->job, -EOPNOTSUPP, "%s cannot be reserved: %s",
				   work->vg.name, text);
	if (!err)
		return 0;
	lvmd_guard_drop(work);
	base_str_print(text, sizeof(text), "%s", work->job->text);
	lvmd_release(work);
	return ipc_job_fail(work->job, err, "%s", text);
}

static void finish(struct lvmd_work *work, int err, const char *what)
{
	if (!err) {
		work->job->error = 0;
		work->job->result = utf8_pack("{s:s+}", "message", work->vg.name, what);
	}
	lvmd_work_end(work);
}

void lvmd_disk_reserve(struct ipc_job *job)
{
	struct lvmd_work work;
	int err = begin(&work, job, argument(job, "device"));

	if (argument(job, "name")[0])
		base_str_print(work.vg.name, sizeof(work.vg.name), "%s", argument(job, "name"));
	finish(&work, err ? err : reserve(&work), " is reserved for this node");
}

static bool is_held(const struct lvmd_work *work)
{
	json_t *holds = lvmd_holds(work->daemon);
	enum holder_who who = lvmd_holder(holds, work->disk_id, work->node.name, NULL);

	json_decref(holds);
	return who == HOLDER_SELF || who == HOLDER_UNKNOWN;
}

/*
 * The device is gone, offline, or another disk now: its hold is found by name. cmcld keeps only
 * the beginning of a name, so the purpose has to match, too, or else the whole name.
 * Return: how many were released, or -errno.
 */
static int release_by_name(struct ipc_job *job, const char *device, const char *what_for)
{
	const struct lvmd *daemon = job->arg;
	json_t *holds = lvmd_holds(daemon), *entry;
	int count = 0, err = holds ? 0 : ipc_job_fail(job, -ENOTCONN, "cmcld does not answer");
	char text[LVMD_TEXT_MAX];
	struct lvmd_node node;
	size_t i;

	if (!err && lvmd_node_read(daemon, &node, text))
		err = ipc_job_fail(job, -EIO, "%s", text);
	json_array_foreach(holds, i, entry) {
		const char *id, *name, *purpose;

		if (err || json_unpack(entry, "{s:s,s:s,s:s}", "id", &id, "name", &name, "for",
				       &purpose) || strncmp(id, LVMD_DISK, strlen(LVMD_DISK)) ||
		    lvmd_holder(holds, id, node.name, NULL) != HOLDER_SELF)
			continue;
		if (!what_for[0] ? strcmp(name, device) :
		    strcmp(purpose, what_for) || strncmp(name, device, HOLD_NAME_MAX))
			continue;
		err = lvmd_disk_release(job, id);
		count++;
	}
	json_decref(holds);
	return err ? err : count;
}

void lvmd_disk_unreserve(struct ipc_job *job)
{
	const char *device = argument(job, "device"), *what_for = argument(job, "for");
	struct lvmd_work work;
	int err = begin(&work, job, device), released;
	bool lost = err ? err == -ENOTBLK || err == -EOPNOTSUPP : !is_held(&work);

	if (!err) {
		lvmd_guard_drop(&work);
		err = lvmd_release(&work);
	}
	lvmd_work_end(&work);
	released = lost ? release_by_name(job, device, what_for) : 0;
	if (released < 0 || (err && !(lost && (released || what_for[0]))))
		return;
	job->error = 0;
	job->result = utf8_pack("{s:s+}", "message", device, " is free");
}

/* ---- found again by its identity ---- */

static bool number(const struct lvmd *daemon, const char *name, unsigned int *major_out,
		   unsigned int *minor_out)
{
	char path[BASE_PATH_MAX];
	char *text, *rest;
	u64 value[2] = { 0 };
	bool good;

	base_str_print(path, sizeof(path), "%s/class/block/%s/dev", daemon->options.sys, name);
	if (base_file_read(path, 64, &text) < 0)
		return false;
	rest = base_str_trim(text);
	good = !base_str_u64(strsep(&rest, ":"), 0, UINT32_MAX, &value[0]) && rest &&
	       !base_str_u64(rest, 0, UINT32_MAX, &value[1]);
	*major_out = (unsigned int)value[0];
	*minor_out = (unsigned int)value[1];
	free(text);
	return good;
}

/* A multipath device rather than one of its paths. */
static int find(struct lvmd_work *work, const char *id)
{
	struct scsi_disks *disks = calloc(1, sizeof(*disks));
	char path[BASE_PATH_MAX], full[LVMD_HOLD_MAX], best[SCSI_NAME_MAX] = "";
	unsigned int at[2], found[2] = { 0 };
	struct dirent *entry;
	DIR *directory;

	base_str_print(path, sizeof(path), "%s/class/block", work->daemon->options.sys);
	directory = disks ? opendir(path) : NULL;
	while (directory && (entry = readdir(directory))) {
		disks->count = 0;
		if (!number(work->daemon, entry->d_name, &at[0], &at[1]) ||
		    scsi_disks_add(work->daemon->options.sys, at[0], at[1], disks) ||
		    disks->count != 1 || strcmp(disks->disk[0].name, entry->d_name))
			continue;
		base_str_print(full, sizeof(full), LVMD_DISK "%s", disks->disk[0].id);
		if (strcmp(full, id) || (best[0] && !disks->disk[0].map[0]))
			continue;
		base_str_print(best, sizeof(best), "%s", entry->d_name);
		memcpy(found, at, sizeof(found));
	}
	if (directory)
		closedir(directory);
	free(disks);
	return best[0] ? set(work, best, found[0], found[1]) : -ENOENT;
}

void lvmd_disk_keep(struct ipc_job *job)
{
	struct lvmd_work work = { .daemon = job->arg, .job = job };
	const char *id = argument(job, "name");
	char text[LVMD_TEXT_MAX];

	if (lvmd_claim(work.daemon->table, id, false))
		return;
	base_str_print(work.name, sizeof(work.name), "%s", id);
	if (!lvmd_node_read(work.daemon, &work.node, text) && !find(&work, id))
		lvmd_guard_keep(&work);
	lvmd_work_end(&work);
}

int lvmd_disk_release(struct ipc_job *job, const char *id)
{
	struct lvmd_work work = { .daemon = job->arg, .job = job };
	char text[LVMD_TEXT_MAX];
	int err = lvmd_claim(work.daemon->table, id, true);

	if (err)
		return ipc_job_fail(job, err, "%s: several requests wait for it already", id);
	base_str_print(work.name, sizeof(work.name), "%s", id);
	if (!lvmd_node_read(work.daemon, &work.node, text) && !find(&work, id))
		lvmd_guard_drop(&work);
	lvmd_proof_narrow(&work, NULL);
	lvmd_table_guard_set(work.daemon->table, id, LVMD_GUARD_NONE, "");
	base_str_print(work.disk_id, sizeof(work.disk_id), "%s", id);
	err = lvmd_release(&work);
	lvmd_work_end(&work);
	return err;
}
