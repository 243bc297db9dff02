// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmlvmd_table.h"
#include "cmlvmd_work.h"

#include <glob.h>
#include <stdlib.h>

/* ---- what LVM sees ---- */

static int take(struct lvmd_work *work, const struct lvm_vg *vg)
{
	struct lvm_vg copy;
	int err = lvmd_vg_copy(vg, &copy);

	if (err)
		return err;
	lvmd_vg_free(&work->vg);
	work->vg = copy;
	work->seen = true;
	free(work->disks);
	work->disks = NULL;
	return 0;
}

/* From its own disks, where they are known: others may hang. */
static int read_known(struct lvmd_work *work)
{
	struct lvm_vgs vgs;
	int err;

	if (!work->vg.pv_count)
		return -ENOENT;
	err = lvm_vgs_read(&work->lvm, &work->vg, &vgs);
	/* Another node may have given it another disk, and an array may have another number. */
	if (err == -EIO ||
	    (!err && (vgs.count != 1 || vgs.vg[0].missing || strcmp(vgs.vg[0].name, work->name))))
		err = -ENOENT;
	if (!err)
		err = take(work, &vgs.vg[0]);
	if (!err)
		err = lvmd_table_put(work->daemon->table, &work->vg);
	lvm_vgs_free(&vgs);
	return err;
}

static int read_all(struct lvmd_work *work)
{
	struct lvm_vg found;
	int err = lvmd_scan(work);

	if (err)
		return err;
	err = lvmd_table_get(work->daemon->table, work->name, work->node.tag, &found);
	if (!err)
		err = take(work, &found);
	lvmd_vg_free(&found);
	return err;
}

static int search(struct lvmd_work *work)
{
	int err = read_all(work);

	if (err ? err != -ENOENT : !work->vg.missing)
		return err;
	err = lvmd_scan_unlisted(work);
	if (!err)
		return read_all(work);
	return work->seen ? 0 : err;
}

int lvmd_work_read_vg(struct lvmd_work *work)
{
	int err = read_known(work);

	work->seen = !err;
	if (err == -ENOENT) {
		err = search(work);
		work->seen = !err;
	}
	if (err)
		ipc_job_fail(work->job, err, "volume group %s: %s", work->name,
			     err == -ENOENT ? "LVM does not find it on this node; see "
			     "vgs --foreign" : work->lvm.said);
	return err;
}

/* ---- what the kernel has ---- */

int lvmd_work_read_dms(struct lvmd_work *work)
{
	int err;

	lvm_dms_free(&work->dms);
	err = lvm_dms_read(&work->lvm, &work->dms);
	if (err)
		ipc_job_fail(work->job, err, "dmsetup info: %s", work->lvm.said);
	return err;
}

unsigned int lvmd_work_active(const struct lvmd_work *work)
{
	unsigned int count = 0;

	for (unsigned int i = 0; i < work->dms.count; i++)
		count += lvm_dm_is_of(&work->dms.dm[i], &work->vg);
	return count;
}

bool lvmd_work_read_only(const struct lvmd_work *work)
{
	for (unsigned int i = 0; i < work->dms.count; i++)
		if (lvm_dm_is_of(&work->dms.dm[i], &work->vg) && !work->dms.dm[i].read_only)
			return false;
	return lvmd_work_active(work);
}

/* Parts are open because of the volume that they make up. */
unsigned int lvmd_work_open(const struct lvmd_work *work)
{
	unsigned int count = 0;

	for (unsigned int i = 0; i < work->dms.count; i++) {
		const struct lvm_dm *dm = &work->dms.dm[i];

		count += lvm_dm_is_of(dm, &work->vg) && !dm->part && dm->open;
	}
	return count;
}

bool lvmd_work_aware(const struct lvmd_work *work)
{
	return lvm_vg_has_tag(&work->vg, work->node.tag);
}

/* ---- a group whose disks are gone ---- */

void lvmd_uuid_print(char out[LVM_UUID_MAX], const char *plain)
{
	base_str_print(out, LVM_UUID_MAX, "%.6s-%.4s-%.4s-%.4s-%.4s-%.4s-%.6s", plain,
		       plain + 6, plain + 10, plain + 14, plain + 18, plain + 22, plain + 26);
}

static int find_by_dms(struct lvmd_work *work)
{
	for (unsigned int i = 0; i < work->dms.count; i++) {
		if (strcmp(work->dms.dm[i].vg, work->name))
			continue;
		lvmd_uuid_print(work->vg.uuid, work->dms.dm[i].vg_uuid);
		return 0;
	}
	return -ENOENT;
}

static int find_by_hold(struct lvmd_work *work)
{
	json_t *holds = lvmd_holds(work->daemon), *entry;
	int err = -ENOENT;
	size_t i;

	json_array_foreach(holds, i, entry) {
		const char *kind = json_string_value(json_object_get(entry, "kind"));
		const char *name = json_string_value(json_object_get(entry, "name"));
		const char *id = json_string_value(json_object_get(entry, "id"));

		if (err && kind && name && id && !strcmp(kind, "vg") &&
		    !strcmp(name, work->name))
			err = base_str_copy(work->vg.uuid, sizeof(work->vg.uuid), id);
	}
	json_decref(holds);
	return err;
}

/* Enough to take it down. That it was the cluster's follows from who asks. */
static int find_otherwise(struct lvmd_work *work)
{
	int err = 0;

	if (!work->vg.uuid[0])
		err = find_by_dms(work);
	if (err)
		err = find_by_hold(work);
	base_str_print(work->vg.name, sizeof(work->vg.name), "%s", work->name);
	if (!work->vg.tags[0])
		base_str_print(work->vg.tags, sizeof(work->vg.tags), "%s", work->node.tag);
	return err;
}

/* ---- a node whose tools fail ---- */

/* True also if that cannot be seen. */
static bool sysfs_has_group(const struct lvmd_work *work)
{
	char pattern[BASE_PATH_MAX], *name;
	glob_t found = { 0 };
	bool has;
	int err;

	base_str_print(pattern, sizeof(pattern), "%s/class/block/dm-*/dm/name",
		       work->daemon->options.sys);
	err = glob(pattern, GLOB_NOSORT, NULL, &found);
	has = err && err != GLOB_NOMATCH;
	for (size_t i = 0; !has && i < found.gl_pathc; i++) {
		ssize_t length = base_file_read(found.gl_pathv[i], BASE_PATH_MAX, &name);

		has = length < 0 ? length != -ENOENT : lvm_dm_name_is_of(name, work->name);
		if (length >= 0)
			free(name);
	}
	globfree(&found);
	return has;
}

bool lvmd_work_is_absent(struct lvmd_work *work)
{
	return work->name[0] && work->node.name[0] && !sysfs_has_group(work) &&
	       (find_by_hold(work) || lvmd_held_by(work) != HOLDER_SELF);
}

/* ---- begin and end ---- */

const char *lvmd_work_id(const struct lvmd_work *work)
{
	return work->disk_id[0] ? work->disk_id : work->vg.uuid;
}

const char *lvmd_argument(const struct ipc_job *job, const char *name)
{
	return json_string_value(json_object_get(job->args, name));
}

int lvmd_work_claim(struct lvmd_work *work, struct ipc_job *job, const char *name, bool wait)
{
	struct lvmd *daemon = job->arg;
	char text[LVMD_TEXT_MAX];
	int err;

	*work = (struct lvmd_work){
		.daemon = daemon,
		.job = job,
		.lvm.timeout_ns = daemon->options.command_ns,
		.force = json_is_true(json_object_get(job->args, "accept_stale")),
		.discard = json_object_get(job->args, "discard"),
	};
	if (!name[0] || base_str_copy(work->name, sizeof(work->name), name)) {
		work->name[0] = '\0';
		return ipc_job_fail(job, -EINVAL, "invalid volume group name");
	}
	err = lvmd_claim(daemon->table, name, wait);
	if (err) {
		work->name[0] = '\0';
		return ipc_job_fail(job, err, "volume group %s: several requests wait for it "
				    "already; see cmvgchange -l", name);
	}
	err = lvmd_node_read(daemon, &work->node, text);
	return err ? ipc_job_fail(job, err, "%s", text) : 0;
}

int lvmd_work_begin(struct lvmd_work *work, struct ipc_job *job, const char *name,
		    unsigned int how)
{
	struct lvmd *daemon = job->arg;
	int err = lvmd_work_claim(work, job, name, how & LVMD_WAIT);

	if (!err)
		err = lvmd_work_read_dms(work);
	if (err)
		return err;
	err = lvmd_table_get(daemon->table, name, work->node.tag, &work->vg);
	if (!err && !(how & LVMD_READ))
		return 0;
	if (!lvmd_work_read_vg(work) || !find_otherwise(work)) {
		job->error = 0;
		return 0;
	}
	return job->error;
}

void lvmd_work_end(struct lvmd_work *work)
{
	if (work->name[0])
		lvmd_unclaim(work->daemon->table, work->name);
	lvmd_vg_free(&work->vg);
	lvm_dms_free(&work->dms);
	free(work->disks);
}
