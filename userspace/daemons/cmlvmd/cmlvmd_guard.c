// SPDX-License-Identifier: GPL-2.0-or-later
/* Reservations of a group's disks.  No verdict is kept: each check asks each disk again. */
#include "cmlvmd_proof.h"
#include "cmlvmd_table.h"
#include "cmlvmd_work.h"

#include <storage/scsi_multipath.h>

#include <stdlib.h>

/* The worst that was found among the disks, and how many of them are reserved. */
struct verdict {
	enum lvmd_guarded guarded;
	int err;
	unsigned int reserved;
	char text[LVMD_TEXT_MAX];
};

static struct scsi_guard guard_of(const struct lvmd_work *work)
{
	const struct lvmd_options *options = &work->daemon->options;

	return (struct scsi_guard){ .transport = options->transport, .dev = options->dev,
				    .key = work->node.key };
}

/* A single disk or a layer is named by its device. */
static const char *noun(const struct lvmd_work *work)
{
	return work->disk_id[0] ? "" : "volume group ";
}

static const char *name_of(const struct lvmd_work *work)
{
	return work->disk_id[0] && work->vg.name[0] ? work->vg.name : work->name;
}

/* Each state is logged once, however often it is found. */
static void note(struct lvmd_work *work, enum lvmd_guarded guarded, const char *text)
{
	if (!lvmd_table_guard_set(work->daemon->table, work->name, guarded, text) || !text[0])
		return;
	base_log(guarded == LVMD_GUARD_LOST ? BASE_LOG_CRITICAL :
		 guarded == LVMD_GUARD_FAULT ? BASE_LOG_ERROR : BASE_LOG_NOTICE,
		 "%s: reservation: %s", work->name, text);
}

/* A disk that is missing is nobody's to write to. */
static int find_disks(struct lvmd_work *work)
{
	int err = 0;

	if (work->disks)
		return 0;
	work->disks = calloc(1, sizeof(*work->disks));
	if (!work->disks)
		return ipc_job_fail(work->job, -ENOMEM, "out of memory");
	for (unsigned int i = 0; !err && i < work->vg.pv_count; i++) {
		const struct lvm_pv *pv = &work->vg.pv[i];

		if (pv->missing)
			continue;
		err = scsi_disks_add(work->daemon->options.sys, pv->major, pv->minor,
				     work->disks);
		if (err)
			ipc_job_fail(work->job, err, "%s: the disks under it cannot be found "
				     "in sysfs: %s", pv->name, strerror(-err));
	}
	if (err) {
		free(work->disks);
		work->disks = NULL;
	}
	return err;
}

/* LVM calls a disk missing until its next scan; the volumes use it as soon as it is back. */
static void add_disks_in_use(struct lvmd_work *work)
{
	struct scsi_disks *disks = work->disks;
	unsigned int first = disks->count, kept = first;

	for (unsigned int i = 0; i < work->dms.count; i++)
		if (lvm_dm_is_of(&work->dms.dm[i], &work->vg))
			scsi_disks_add(work->daemon->options.sys, work->dms.dm[i].major,
				       work->dms.dm[i].minor, disks);
	for (unsigned int i = first; i < disks->count; i++)
		if (disks->disk[i].path_count)
			disks->disk[kept++] = disks->disk[i];
	disks->count = kept;
}

static void judge(struct verdict *verdict, int err, const char *text)
{
	static const u8 rank[] = {
		[LVMD_GUARD_HELD] = 0, [LVMD_GUARD_UNABLE] = 1, [LVMD_GUARD_FAULT] = 2,
		[LVMD_GUARD_LOST] = 3,
	};
	enum lvmd_guarded guarded = !err ? LVMD_GUARD_HELD :
				    err == -EOPNOTSUPP ? LVMD_GUARD_UNABLE :
				    err == -EOWNERDEAD ? LVMD_GUARD_LOST : LVMD_GUARD_FAULT;

	if (verdict->text[0] && rank[guarded] <= rank[verdict->guarded])
		return;
	verdict->guarded = guarded;
	verdict->err = err == -EOPNOTSUPP ? 0 : err;
	base_str_print(verdict->text, sizeof(verdict->text), "%s", text);
}

/* The table has an entry for each disk, too; no group's name has a slash. */
static const char *entry_of(const struct scsi_disk *disk, char name[LVM_NAME_MAX])
{
	base_str_print(name, LVM_NAME_MAX, "/%s", disk->id[0] ? disk->id : disk->name);
	return name;
}

static void remember(const struct lvmd_work *work, const struct scsi_disk *disk,
		     enum lvmd_guarded guarded)
{
	char name[LVM_NAME_MAX];

	lvmd_table_guard_set(work->daemon->table, entry_of(disk, name), guarded, "");
}

static bool was_reserved(const struct lvmd_work *work, const struct scsi_disk *disk)
{
	char name[LVM_NAME_MAX], text[LVMD_TEXT_MAX];

	return lvmd_table_guard_get(work->daemon->table, entry_of(disk, name), text) ==
	       LVMD_GUARD_HELD;
}

/*
 * multipathd needs the key, so that no write takes an unregistered path.
 * Return: true if the reservation has to be read again.
 */
static bool share_key(const struct lvmd_work *work, const struct scsi_disk *disk,
		      struct verdict *verdict)
{
	char text[LVMD_TEXT_MAX];
	bool changed;
	int err = scsi_multipath_key_set(disk, work->node.key, &changed);

	if (!err)
		return changed;
	base_str_print(text, sizeof(text), "multipathd does not have the key of %s, so writes can "
		       "fail when a path returns; %s", disk->map, err == -ENOTCONN ?
		       "see systemctl status multipathd" : LVMD_ADVICE_KEY);
	judge(verdict, 0, text);
	return changed;
}

/* Only after the reservation was read back, as the last thing that was done to the disk. */
static void count_reserved(const struct lvmd_work *work, const struct scsi_disk *disk,
			   struct verdict *verdict)
{
	verdict->reserved++;
	remember(work, disk, LVMD_GUARD_HELD);
	lvmd_proof_stands(work, disk);
}

static bool is_off(struct lvmd_work *work)
{
	if (!work->daemon->options.without_reservations && work->node.reserves)
		return false;
	note(work, LVMD_GUARD_OFF, work->node.reserves ?
	     "turned off by the option --without-reservations" :
	     "turned off by FORCED_PR_DISABLE in the cluster file");
	return true;
}

static int take(struct lvmd_work *work, struct scsi_disk *disk, struct verdict *verdict)
{
	const struct scsi_guard guard = guard_of(work);
	struct scsi_guard_state state;
	int err = scsi_guard_able(&guard, disk, &state);

	lvmd_proof_withdraw(work, disk);
	if (err == -EOPNOTSUPP) {
		judge(verdict, err, state.text);
		return 0;
	}
	ipc_job_progress(work->job, "reserving %s for %s%s", disk->name, noun(work), name_of(work));
	if (!err)
		err = scsi_guard_take(&guard, disk, &state);
	if (!err) {
		bool changed = share_key(work, disk, verdict);

		/* A path may have been added before multipathd had the key. */
		if (scsi_disk_reread(work->daemon->options.sys, disk) || changed)
			err = scsi_guard_mend(&guard, disk, &state);
	}
	if (!err) {
		count_reserved(work, disk, verdict);
		return 0;
	}
	note(work, LVMD_GUARD_FAULT, state.text);
	return ipc_job_fail(work->job, err, "%s%s: %s", noun(work), name_of(work), state.text);
}

int lvmd_guard_take(struct lvmd_work *work)
{
	struct verdict verdict = { .guarded = LVMD_GUARD_HELD };
	int err;

	if (is_off(work))
		return 0;
	err = find_disks(work);
	for (unsigned int i = 0; !err && i < work->disks->count; i++)
		err = take(work, &work->disks->disk[i], &verdict);
	if (!err)
		note(work, verdict.guarded, verdict.text);
	lvmd_proof_hurry(work->daemon);
	return err;
}

/* The hold is asked for again, for the cluster may have given it to somebody else. */
static bool still_held(const struct lvmd_work *work)
{
	json_t *holds = lvmd_holds(work->daemon);
	enum holder_who holder = lvmd_holder(holds, lvmd_work_id(work), work->node.name, NULL);

	json_decref(holds);
	return holder == HOLDER_SELF;
}

static int look(const struct lvmd_work *work, const struct scsi_disk *disk,
		struct scsi_guard_state *state)
{
	const struct scsi_guard guard = guard_of(work);
	int err = scsi_guard_look(&guard, disk, state);

	if (err)
		lvmd_proof_withdraw(work, disk);
	return err;
}

static int mend(struct lvmd_work *work, const struct scsi_disk *disk,
		struct scsi_guard_state *state)
{
	const struct scsi_guard guard = guard_of(work);
	const struct scsi_guard_state found = *state;
	int err = scsi_guard_able(&guard, disk, state);

	if (err)
		return err;
	*state = found;
	if (!still_held(work))
		return -ENOKEY;
	base_log(BASE_LOG_WARNING, "%s%s: %s; repairing it",
		 noun(work), name_of(work), state->text);
	return scsi_guard_mend(&guard, disk, state);
}

/*
 * A disk that was missing at a takeover returns with the former holder's key.  It is taken when
 * the next check finds the same: a node that was only suspended has lost its hold by then.
 */
static int keep_returned(struct lvmd_work *work, const char *before)
{
	static const char text[] = "a disk that was missing at the activation has another "
				   "node's key";

	if (!strcmp(before, text) && still_held(work))
		return lvmd_guard_take(work);
	note(work, LVMD_GUARD_FAULT, text);
	return ipc_job_fail(work->job, -EAGAIN, "%s%s: %s", noun(work), name_of(work), text);
}

/* @remembered: the disks are those of the last scan. -ESTALE: one is not as it should be. */
static int keep(struct lvmd_work *work, bool remembered)
{
	struct verdict verdict = { .guarded = LVMD_GUARD_HELD };
	struct scsi_guard_state state;
	char before[LVMD_TEXT_MAX];
	enum lvmd_guarded guarded;
	bool taken = false;
	int err;

	guarded = lvmd_table_guard_get(work->daemon->table, work->name, before);
	if (guarded == LVMD_GUARD_OFF || (guarded == LVMD_GUARD_NONE && is_off(work)))
		return 0;
	err = find_disks(work);
	if (err)
		return err;
	add_disks_in_use(work);
	lvmd_proof_narrow(work, work->disks);
	if (!work->disks->count)
		judge(&verdict, -ENODEV, "all its disks are missing");
	for (unsigned int i = 0; i < work->disks->count; i++) {
		const struct scsi_disk *disk = &work->disks->disk[i];

		err = look(work, disk, &state);
		if (remembered && (err == -ENOKEY || err == -EOWNERDEAD))
			return -ESTALE;
		if (err == -ENOKEY && verdict.guarded != LVMD_GUARD_LOST)
			err = mend(work, disk, &state);
		if (!err && share_key(work, disk, &verdict)) {
			err = look(work, disk, &state);
			if (err == -ENOKEY && verdict.guarded != LVMD_GUARD_LOST)
				err = mend(work, disk, &state);
		}
		taken |= err == -EOWNERDEAD && (state.strangers || was_reserved(work, disk));
		if (err)
			judge(&verdict, err, state.text);
		else
			count_reserved(work, disk, &verdict);
	}
	if (verdict.guarded == LVMD_GUARD_LOST && verdict.reserved && !taken)
		return keep_returned(work, before);
	note(work, verdict.guarded, verdict.text);
	return verdict.err ? ipc_job_fail(work->job, verdict.err, "%s", verdict.text) : 0;
}

/*
 * Since the last scan a disk may have left the group, or its device number may have gone to
 * another disk.  So LVM reads the group before a disk is reserved again or reported as taken.
 */
int lvmd_guard_keep(struct lvmd_work *work)
{
	bool remembered = !work->seen && !work->disk_id[0];
	int err = keep(work, remembered);

	if (err != -ESTALE || !remembered)
		return err;
	lvmd_work_read_vg(work);
	return keep(work, false);
}

void lvmd_guard_drop(struct lvmd_work *work)
{
	const struct scsi_guard guard = guard_of(work);
	struct scsi_guard_state state;
	int err;

	lvmd_proof_narrow(work, NULL);
	if (find_disks(work))
		return;
	for (unsigned int i = 0; i < work->disks->count; i++) {
		const struct scsi_disk *disk = &work->disks->disk[i];

		remember(work, disk, LVMD_GUARD_NONE);
		lvmd_proof_end(work, disk);
		scsi_multipath_key_unset(disk);
		err = scsi_guard_drop(&guard, disk, &state);
		if (err && err != -EOPNOTSUPP)
			base_log(BASE_LOG_WARNING, "%s%s: %s", noun(work), name_of(work),
				 state.text);
	}
	note(work, LVMD_GUARD_NONE, "");
}
