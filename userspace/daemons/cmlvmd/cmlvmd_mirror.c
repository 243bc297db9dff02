// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * May mirrors start on the legs that this node has?  Yes, if these legs have recorded the
 * missing ones as failed, or if the journals of all nodes show a clean stop with all legs as
 * the last use.  Neither has a window: the kernel writes the first record before it completes
 * a write, and a node ends the second before it starts the mirror.
 */
#include "cmlvmd_block.h"
#include "cmlvmd_journal.h"
#include "cmlvmd_mirror.h"

static u64 slots_present(const struct lvm_mirror *mirror)
{
	u64 slots = 0;

	for (unsigned int i = 0; i < mirror->count; i++)
		slots |= mirror->leg[i].valid ? 1ULL << mirror->leg[i].slot : 0;
	return slots;
}

/* cmsrvassistd logs only the beginning of a refusal: the advice comes first. */
static int refuse_diverged(struct lvmd_work *work, const struct lvm_mirror *mirror)
{
	const struct lvm_leg *newest = lvm_mirror_newest(mirror), *other = mirror->leg;

	while (!lvm_legs_diverged(other, newest))
		other++;
	return ipc_job_fail(work->job, -ESTALE, "the legs of %s have diverged; on %s, cmvgchange "
			    "-a e -x DISK %s overwrites one of %s and %s with the other. Each was "
			    "written while the other was missing", mirror->name, work->node.name,
			    work->name, newest->device, other->device);
}

static int refuse_unsure(struct lvmd_work *work, const char *why)
{
	return ipc_job_fail(work->job, -ESTALE, "missing disks may have newer data; bring them "
			    "back, or accept the loss with cmvgchange -a e -f %s on %s (%s)",
			    work->name, work->node.name, why);
}

bool lvmd_is_listed(const struct lvmd_work *work, const json_t *disks, const char *device)
{
	const json_t *disk;
	size_t i;

	json_array_foreach(disks, i, disk) {
		const struct lvm_pv *pv = lvmd_vg_pv(&work->vg, json_string_value(disk));

		if (pv && !strcmp(pv->name, device))
			return true;
	}
	return false;
}

static bool has_diverged_leg(const struct lvm_mirrors *mirrors, const struct lvm_pv *pv)
{
	for (unsigned int i = 0; pv && i < mirrors->count; i++) {
		const struct lvm_mirror *mirror = &mirrors->mirror[i];

		for (unsigned int j = 0; j < mirror->count; j++)
			if (!strcmp(mirror->leg[j].device, pv->name) &&
			    lvm_leg_diverged(mirror, &mirror->leg[j]))
				return true;
	}
	return false;
}

int lvmd_discard_check(struct lvmd_work *work, const struct lvm_mirrors *mirrors, bool active)
{
	const json_t *disk;
	size_t i;

	if (active)
		return ipc_job_fail(work->job, -EINVAL, "%s is active already; cmvgchange -r %s "
				    "overwrites the legs that it does not use", work->name,
				    work->name);
	json_array_foreach(work->discard, i, disk)
		if (!has_diverged_leg(mirrors, lvmd_vg_pv(&work->vg, json_string_value(disk))))
			return ipc_job_fail(work->job, -EINVAL, "%s has no diverged leg on %s",
					    work->name, json_string_value(disk));
	return 0;
}

/* Is a mirror that is not whole known to be current? Otherwise @why has the reason. */
static bool is_current(const struct lvmd_work *work, const struct lvm_mirror *mirror,
		       json_t *journals, char why[LVMD_TEXT_MAX])
{
	const char *id = lvmd_work_id(work);
	const char *node = lvmd_journals_forced(journals, id, mirror->name, slots_present(mirror));

	if (node) {
		base_str_print(why, LVMD_TEXT_MAX, "%s was forced to start on the missing disks",
			       node);
		return false;
	}
	return lvm_mirror_judge(mirror) == LVM_CURRENT || lvmd_journals_clean(journals, id, why);
}

bool lvmd_mirror_lacks_legs(const struct lvm_mirror *mirror)
{
	for (unsigned int i = 0; i < mirror->count; i++)
		if (!mirror->leg[i].present)
			return true;
	return lvm_mirror_judge(mirror) == LVM_UNSURE;
}

/* @journals: asked for when they are first needed; @forced: gets the mirror if it is forced */
static int admit(struct lvmd_work *work, const struct lvm_mirror *mirror, json_t **journals,
		 json_t *forced)
{
	char why[LVMD_TEXT_MAX];

	if (lvm_mirror_judge(mirror) == LVM_DIVERGED)
		return refuse_diverged(work, mirror);
	if (!lvmd_mirror_lacks_legs(mirror))
		return 0;
	if (!slots_present(mirror) ||
	    (unsigned int)__builtin_popcountll(slots_present(mirror)) < mirror->needed)
		return ipc_job_fail(work->job, -ENODEV, "%s: too many disks of %s are missing",
				    work->name, mirror->name);
	if (!*journals) {
		ipc_job_progress(work->job, "disks are missing; asking the other nodes about %s",
				 work->name);
		*journals = lvmd_journals_ask(work);
	}
	if (!work->discard && is_current(work, mirror, *journals, why))
		return 0;
	if (!work->force && !work->discard)
		return refuse_unsure(work, why);
	base_log(BASE_LOG_WARNING, "%s: %s is started by force on the legs that are present; "
		 "what only the others have is lost", work->name, mirror->name);
	utf8_object_set_new(forced, mirror->name,
			    utf8_sprintf("%llx", (unsigned long long)slots_present(mirror)));
	return 0;
}

const struct lvm_dm *lvmd_mirror_device(const struct lvmd_work *work,
					const struct lvm_mirror *mirror)
{
	const struct lvm_dm *found = NULL;

	/* Below a snapshot's origin, "data-real" is the array. */
	for (unsigned int i = 0; i < work->dms.count; i++) {
		const struct lvm_dm *dm = &work->dms.dm[i];

		if (lvm_dm_is_of(dm, &work->vg) && !strcmp(dm->lv, mirror->name) &&
		    (!found || strlen(dm->name) > strlen(found->name)))
			found = dm;
	}
	return found;
}

int lvmd_mirrors_admit(struct lvmd_work *work, const struct lvm_mirrors *mirrors)
{
	json_t *journals = NULL, *forced = json_object();
	int err = 0;

	for (unsigned int i = 0; !err && i < mirrors->count; i++)
		if (!lvmd_mirror_device(work, &mirrors->mirror[i]))
			err = admit(work, &mirrors->mirror[i], &journals, forced);
	if (!err && mirrors->count)
		err = lvmd_journal_started(work, json_object_size(forced) ? forced : NULL);
	else if (!err)
		lvmd_journal_reset(work);	/* an active volume may become a mirror */
	json_decref(journals);
	json_decref(forced);
	return err;
}

void lvmd_mirrors_stopped(struct lvmd_work *work, const struct lvm_mirrors *mirrors)
{
	for (unsigned int i = 0; i < mirrors->count; i++)
		if (lvm_mirror_judge(&mirrors->mirror[i]) != LVM_WHOLE)
			return;
	if (mirrors->count)
		lvmd_journal_stopped(work);
}

/* ---- of a volume group ---- */

int lvmd_mirrors_read(struct lvmd_work *work, const struct lvm_vg *vg, struct lvm_mirrors *out)
{
	int err;

	*out = (struct lvm_mirrors){ 0 };
	/* Legs on one disk are all present or all missing. */
	if (work->vg.pv_count < 2)
		return 0;
	err = lvm_mirrors_read(&work->lvm, vg, out);
	if (err)
		ipc_job_fail(work->job, err, "volume group %s: its logical volumes cannot be read: "
			     "%s", work->name, work->lvm.said[0] ? work->lvm.said : strerror(-err));
	return err;
}

void lvmd_group_record(struct lvmd_work *work)
{
	struct lvm_mirrors mirrors = { 0 };

	if (!lvmd_work_read_dms(work))
		lvmd_mirrors_read(work, &work->vg, &mirrors);
	for (unsigned int i = 0; i < mirrors.count; i++) {
		const struct lvm_dm *dm = lvmd_mirror_device(work, &mirrors.mirror[i]);

		if (dm && lvm_mirror_judge(&mirrors.mirror[i]) == LVM_UNSURE)
			lvm_legs_record(&work->lvm, dm);
	}
	lvm_mirrors_free(&mirrors);
}

void lvmd_group_stopped(struct lvmd_work *work)
{
	struct lvm_mirrors mirrors;

	if (!lvmd_mirrors_read(work, &work->vg, &mirrors))
		lvmd_mirrors_stopped(work, &mirrors);
	lvm_mirrors_free(&mirrors);
}
