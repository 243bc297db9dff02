// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Repair of an active group's mirrors.  While a disk is missing, LVM keeps the system ID of
 * the node that had the group before, and refuses the administrator's commands; these run as
 * that owner.  Each step is idempotent.
 */
#include "cmlvmd_block.h"
#include "cmlvmd_journal.h"
#include "cmlvmd_mirror.h"

#include <stdlib.h>

#define VOLUME_MAX	(2 * LVM_NAME_MAX)

/* @words: ended by NULL */
static int run(struct lvmd_work *work, const char *command, const char *const *words)
{
	int err;

	ipc_job_progress(work->job, "%s %s %s", command, words[0], words[1]);
	err = lvm_vg_run(&work->lvm, &work->vg, command, words);
	if (err)
		return ipc_job_fail(work->job, err, "volume group %s: %s: %s", work->name, command,
				    work->lvm.said);
	return 0;
}

static bool is_back(const struct lvm_pv *pv)
{
	return pv->missing && pv->name[0] == '/';
}

/* A disk that is back may still be reserved for the node that had it when it went. */
static int restore(struct lvmd_work *work)
{
	int err = 0;

	free(work->disks);
	work->disks = NULL;
	for (unsigned int i = 0; !err && i < work->vg.pv_count; i++) {
		struct lvm_pv *pv = &work->vg.pv[i];

		if (!is_back(pv))
			continue;
		pv->missing = false;
		err = lvmd_guard_take(work);
		if (!err)
			err = run(work, "vgextend", (const char *const []){ "--restoremissing",
					work->name, pv->name, NULL });
		free(work->disks);
		work->disks = NULL;
	}
	if (!err)
		err = lvmd_work_read_vg(work);
	return err ? err : lvmd_guard_take(work);
}

/* Only a volume that is skipped can be on a disk without which its group has started. */
static int check_redundant(struct lvmd_work *work, const char *disk)
{
	struct lvm_lvs lvs;
	int err = lvm_lvs_read(&work->lvm, &work->vg, &lvs);

	if (err)
		ipc_job_fail(work->job, err, "volume group %s: %s", work->name, work->lvm.said);
	for (unsigned int i = 0; !err && i < lvs.count; i++)
		if (!lvs.lv[i].active && strcmp(lvs.lv[i].type, "thin") &&
		    strcmp(lvs.lv[i].type, "cache-pool"))
			err = ipc_job_fail(work->job, -EPERM, "%s is not overwritten, because "
					   "%s/%s is not active and may be on it; save and remove "
					   "that volume first", disk, work->name, lvs.lv[i].name);
	lvm_lvs_free(&lvs);
	return err;
}

/*
 * A diverged leg must not come back: the kernel would believe the higher event count, also
 * with lvchange --rebuild, and mix the two.  Its disk is emptied and added to @disks.
 */
static int wipe_diverged(struct lvmd_work *work, const struct lvm_mirror *mirror, json_t *disks)
{
	int err = 0;

	for (unsigned int i = 0; !err && i < mirror->count; i++) {
		const char *disk = mirror->leg[i].device;
		const char *const argv[] = { "wipefs", "--all", disk, NULL };
		const struct lvm_pv *pv = lvmd_vg_pv(&work->vg, disk);

		if (!lvm_leg_diverged(mirror, &mirror->leg[i]) || !pv ||
		    lvmd_block_is_used(work->daemon, pv) || lvmd_is_listed(work, disks, disk))
			continue;
		err = check_redundant(work, disk);
		if (err)
			break;
		base_log(BASE_LOG_WARNING, "volume group %s: the diverged legs on %s are "
			 "overwritten", work->name, disk);
		/* wipefs refuses a disk that the kernel uses. */
		err = lvm_exec(&work->lvm, disk, argv, NULL);
		if (err)
			ipc_job_fail(work->job, err, "%s: %s", disk, work->lvm.said);
		json_array_append_new(disks, utf8_string(disk));
	}
	return err;
}

/* Return: the first mirror that has diverged, or NULL. */
static const struct lvm_mirror *diverged(const struct lvm_mirrors *mirrors)
{
	for (unsigned int i = 0; i < mirrors->count; i++)
		if (lvm_mirror_judge(&mirrors->mirror[i]) == LVM_DIVERGED)
			return &mirrors->mirror[i];
	return NULL;
}

static int wipe_all_diverged(struct lvmd_work *work, json_t *disks)
{
	struct lvm_mirrors mirrors;
	size_t before = json_array_size(disks);
	int err = lvmd_mirrors_read(work, &work->vg, &mirrors);

	for (unsigned int i = 0; !err && i < mirrors.count; i++)
		if (lvm_mirror_judge(&mirrors.mirror[i]) == LVM_DIVERGED)
			err = wipe_diverged(work, &mirrors.mirror[i], disks);
	lvm_mirrors_free(&mirrors);
	return err || json_array_size(disks) == before ? err : lvmd_work_read_vg(work);
}

/* LVM refuses a disk that is in use. Only then is it reserved, which evicts other nodes. */
static int extend(struct lvmd_work *work, const json_t *disks)
{
	const json_t *disk;
	size_t i;
	int err = 0;

	json_array_foreach(disks, i, disk)
		if (!err && !lvmd_vg_pv(&work->vg, json_string_value(disk)))
			err = run(work, "vgextend", (const char *const []){ work->name,
					json_string_value(disk), NULL });
	if (!err)
		err = lvmd_work_read_vg(work);
	return err ? err : lvmd_guard_take(work);
}

static int replace_missing(struct lvmd_work *work, const struct lvm_mirror *mirror,
			   const json_t *disks)
{
	char volume[VOLUME_MAX];
	const char *words[LVM_WORDS_MAX + 1] = { "--repair", volume, "-y" };

	base_str_print(volume, sizeof(volume), "%s/%s", work->name, mirror->name);
	for (size_t i = 0; i + 3 < LVM_WORDS_MAX; i++)
		words[i + 3] = json_string_value(json_array_get(disks, i));
	return run(work, "lvconvert", words);
}

/* @behind: set if a leg that is present is not in use */
static int mend_mirrors(struct lvmd_work *work, const json_t *disks, bool *behind)
{
	struct lvm_mirrors mirrors;
	int err = lvmd_mirrors_read(work, &work->vg, &mirrors);

	if (!err && diverged(&mirrors))
		err = ipc_job_fail(work->job, -ESTALE, "the legs of %s/%s have diverged, and the "
				   "kernel has both disks; deactivate it, then cmvgchange -a e -x "
				   "DISK %s", work->name, diverged(&mirrors)->name, work->name);
	for (unsigned int i = 0; !err && i < mirrors.count; i++) {
		if (!lvmd_mirror_lacks_legs(&mirrors.mirror[i]))
			*behind |= lvm_mirror_judge(&mirrors.mirror[i]) != LVM_WHOLE;
		else if (json_array_size(disks))
			err = replace_missing(work, &mirrors.mirror[i], disks);
	}
	lvm_mirrors_free(&mirrors);
	return err;
}

static int mend(struct lvmd_work *work, const json_t *disks)
{
	bool behind = false, replacing = json_array_size(disks);
	int err = replacing ? extend(work, disks) : 0;

	if (!err)
		err = mend_mirrors(work, disks, &behind);
	if (!err && replacing && work->vg.missing)
		err = run(work, "vgreduce", (const char *const []){ "--removemissing", work->name,
								     NULL }) ?:
		      lvmd_work_read_vg(work);
	if (!err && work->vg.missing)
		return ipc_job_fail(work->job, -ENODEV, "volume group %s: %u of %u disks are "
				    "missing; bring them back, or name a new one: cmvgchange -r "
				    "%s DISK", work->name, work->vg.missing, work->vg.pv_count,
				    work->name);
	if (!err && behind)
		err = run(work, "vgchange", (const char *const []){ "--refresh", work->name,
								     NULL });
	return err;
}

int lvmd_repair(struct lvmd_work *work, const json_t *disks)
{
	json_t *empty;
	int err;

	if (!work->seen || !lvmd_work_active(work) || lvmd_held_by(work) != HOLDER_SELF)
		return ipc_job_fail(work->job, -EPERM, "volume group %s is not active on this "
				    "node; repair it where its package runs, or after cmvgchange "
				    "-a e %s", work->name, work->name);
	empty = disks ? json_deep_copy(disks) : json_array();
	err = restore(work);
	if (!err)
		err = wipe_all_diverged(work, empty);
	if (!err)
		err = mend(work, empty);
	json_decref(empty);
	if (!err)
		lvmd_journal_reset(work);
	return err ? err : lvmd_own(work);
}
