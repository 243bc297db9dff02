// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * File systems of a package.  Up: what an earlier run left mounted is unmounted, all are
 * checked, then mounted, each after those that its directory or its source lies in.  Down: they
 * are unmounted in the reverse order, then drained.  The kernel's list says what is mounted.
 */
#include "cmsrvassistd_drain.h"
#include "cmsrvassistd_hidden.h"
#include "cmsrvassistd_monitor.h"
#include "cmsrvassistd_mount.h"
#include "cmsrvassistd_seal.h"
#include "cmsrvassistd_trace.h"
#include "cmsrvassistd_unmount.h"

#include <assist/assist_storage.h>
#include <base/base.h>

enum stage {
	STAGE_UNMOUNT,			/* on the way down, too; the drain follows it */
	STAGE_CHECK,
	STAGE_MOUNT,
	STAGES,
};

/* Writing back what is in memory takes its time, and a full check of a large disk hours. */
#define MOUNT_NS	(1800 * BASE_NS_PER_S)
#define CHECK_NS	(86400 * BASE_NS_PER_S)

static struct assistd_volume volume_of(const struct assistd_job *job)
{
	return assistd_volume_in(job->batch->package, job->word);
}

static u64 setting(const struct assistd_job *job, const char *name, u64 usual)
{
	return assistd_setting(job->batch->package, name, usual);
}

/* Does @inner lie in @outer, or over it? */
static bool is_inside(const char *inner, const char *outer)
{
	size_t length = strlen(outer);

	return !strncmp(inner, outer, length) && inner[length] == '/';
}

/* An rbind also takes along what is mounted below its source. */
static bool binds_from(const struct assistd_volume *volume, const char *directory)
{
	enum mounts_bind kind = assistd_volume_bind(volume);

	return (kind && mounts_path_below(volume->name, directory)) ||
	       (kind == MOUNTS_RBIND && mounts_path_below(directory, volume->name));
}

/* Does @from rest on @to, perhaps through others? @seen: a flag for each job of the batch */
static bool leads_to(const struct assistd_job *from, const struct assistd_job *to, bool *seen)
{
	const struct assistd_batch *batch = from->batch;
	struct assistd_volume volume = volume_of(from);

	seen[from - batch->job] = true;
	for (u16 i = 0; i < batch->count; i++) {
		const struct assistd_job *next = &batch->job[i];
		const char *directory = volume_of(next).directory;

		if (!seen[i] &&
		    (is_inside(volume.directory, directory) || binds_from(&volume, directory)) &&
		    (next == to || leads_to(next, to, seen)))
			return true;
	}
	return false;
}

/* Is @upper mounted after @lower? A source that would close a circle does not count. */
static bool rests_on(const struct assistd_job *upper, const struct assistd_job *lower)
{
	struct assistd_volume volume = volume_of(upper);
	const char *directory = volume_of(lower).directory;
	bool seen[ASSIST_STORAGE_MOUNTS] = { false };

	return is_inside(volume.directory, directory) ||
	       (binds_from(&volume, directory) && !leads_to(lower, upper, seen));
}

/* Is another job not yet through this stage that has to be first? */
static bool is_behind(const struct assistd_job *job, bool lower_first)
{
	const struct assistd_batch *batch = job->batch;

	for (u16 i = 0; i < batch->count; i++) {
		const struct assistd_job *other = &batch->job[i];

		if (other != job && !other->over && other->stage <= job->stage &&
		    (lower_first ? rests_on(job, other) : rests_on(other, job)))
			return true;
	}
	return false;
}

static bool all_past(const struct assistd_batch *batch, u8 stage)
{
	for (u16 i = 0; i < batch->count; i++)
		if (!batch->job[i].over && batch->job[i].stage <= stage)
			return false;
	return true;
}

static enum assistd_turn turn(const struct assistd_job *job)
{
	static const char mounts[] = "concurrent_mount_and_umount_operations";
	struct assistd_volume volume = volume_of(job);
	bool room;

	switch (job->stage) {
	case STAGE_UNMOUNT:
		room = assistd_batch_running(job->batch, STAGE_UNMOUNT) < setting(job, mounts, 1);
		return room && !is_behind(job, false) ? ASSISTD_TURN_GO : ASSISTD_TURN_WAIT;
	case STAGE_CHECK:
		if (!assistd_volume_checked(&volume))
			return ASSISTD_TURN_SKIP;
		room = assistd_batch_running(job->batch, STAGE_CHECK) <
		       setting(job, "concurrent_fsck_operations", 1);
		return room && all_past(job->batch, STAGE_UNMOUNT) ? ASSISTD_TURN_GO :
								     ASSISTD_TURN_WAIT;
	default:
		room = assistd_batch_running(job->batch, STAGE_MOUNT) < setting(job, mounts, 1);
		return room && all_past(job->batch, STAGE_UNMOUNT) && !is_behind(job, true) ?
		       ASSISTD_TURN_GO : ASSISTD_TURN_WAIT;
	}
}

/* The mount point is unsealed before an outer file system, in which it may lie, is unmounted. */
static int unmount(const struct assistd_job *job, const struct assistd_volume *volume, int fd)
{
	int code = assistd_volume_unmount(volume, setting(job, "fs_umount_retry_count", 1), fd);

	assistd_unseal(volume->directory);
	return code;
}

/* A bind mount or an overlay may be made of what its mount point has. */
static bool may_seal(const struct assistd_job *job, const struct assistd_volume *volume)
{
	return assistd_monitor_enabled(&job->batch->package->def) &&
	       strncmp(volume->name, volume->directory, strlen(volume->directory)) &&
	       !strstr(volume->mount_opt ?: "", volume->directory);
}

static int run(const struct assistd_job *job, int fd)
{
	struct assistd_volume volume = volume_of(job);

	switch (job->stage) {
	case STAGE_UNMOUNT:
		return unmount(job, &volume, fd);
	case STAGE_CHECK:
		return assistd_volume_check(&volume, fd);
	default:
		if (job->batch->package->amend && assistd_mount_hides(volume.directory, fd))
			return ASSISTD_EXIT_ELSEWHERE;
		if (may_seal(job, &volume))
			assistd_seal(volume.directory, fd);
		return assistd_volume_mount(&volume, setting(job, "fs_mount_retry_count", 0), fd);
	}
}

/* Several of them may be subvolumes of one device. */
static enum assistd_turn turn_down(const struct assistd_job *job)
{
	if (job->stage == STAGE_UNMOUNT)
		return turn(job);
	return all_past(job->batch, STAGE_UNMOUNT) ? ASSISTD_TURN_GO : ASSISTD_TURN_WAIT;
}

static int run_down(const struct assistd_job *job, int fd)
{
	struct assistd_volume volume = volume_of(job);

	if (job->stage == STAGE_UNMOUNT)
		return run(job, fd);
	return assistd_volume_drain(&volume, setting(job, "fs_umount_retry_count", 1), fd);
}

static u64 timeout_ns(const struct assistd_job *job)
{
	return job->batch->up && job->stage == STAGE_CHECK ? CHECK_NS : MOUNT_NS;
}

static const struct assistd_work work_up = {
	.stages = STAGES, .repairs = 1 << STAGE_CHECK, .turn = turn, .run = run,
	.timeout_ns = timeout_ns,
};

static const struct assistd_work work_down = {
	.stages = 2, .turn = turn_down, .run = run_down, .timeout_ns = timeout_ns,
};

static const char *fs_take(struct assistd_package *package, const struct assistd_step *step)
{
	struct assistd_volume volume = assistd_volume_of(&package->def, step->word);

	if (!volume.name[0] || !volume.directory || volume.directory[0] != '/' ||
	    (!volume.type && !volume.server))
		return "invalid file system";
	if (step->index >= ASSIST_STORAGE_MOUNTS)
		return "too many file systems";
	return NULL;
}

static enum pkg_outcome fs_up(struct assistd_package *package, const struct assistd_step *step)
{
	return assistd_batch_start(package, "fs_name", &work_up, true);
}

/* What cannot be waited for any more is only looked at. */
static bool any_left(const struct assistd_package *package)
{
	const struct assist_package *def = &package->def;

	for (u16 at = assist_step_next(def, -1); at < def->word_count;
	     at = assist_step_next(def, at)) {
		struct assistd_volume volume = assistd_volume_in(package, at);
		struct assistd_trace trace;

		if (volume.name && assistd_volume_trace(&volume, &trace))
			return true;
	}
	return false;
}

static enum pkg_outcome fs_down(struct assistd_package *package, const struct assistd_step *step)
{
	if (package->hopeless)
		return any_left(package) ? PKG_TIMEOUT : PKG_OK;
	return assistd_batch_start(package, "fs_name", &work_down, false);
}

const struct assistd_module assistd_module_fs = {
	.type = "fs_name", .lasting = true, .whole = true,
	.take = fs_take, .up = fs_up, .down = fs_down,
};
