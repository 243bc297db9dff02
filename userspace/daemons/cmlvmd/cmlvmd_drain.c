// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A hold is released only when the kernel has no write for its disks: one of an LVM command that
 * was abandoned, say, or of a killed process that used a raw device.
 *
 * Requests that wait in a blocked iSCSI session or a multipath map without paths are not counted
 * as in flight. So a read is queued behind them; once it has ended, well or not, the queue moves.
 */
#include "cmlvmd_work.h"

#include <base/child.h>

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#define BLOCK_BYTES	4096
#define TRIES_MAX	10

static int barrier(void *path, int out)
{
	static alignas(BLOCK_BYTES) char block[BLOCK_BYTES];
	int fd = open(path, O_RDONLY | O_DIRECT);

	sync_file_range(fd, 0, 0, SYNC_FILE_RANGE_WRITE_AND_WAIT);
	return read(fd, block, sizeof(block)) < 0;
}

/* The number in this column of a file in sysfs, from 0. */
static u64 column(const struct lvmd_work *work, const char *block, const char *name, int index)
{
	char path[BASE_PATH_MAX], *text, *at;
	u64 value = 0;

	base_str_print(path, sizeof(path), "%s/class/block/%s/%s", work->daemon->options.sys, block,
		       name);
	if (base_file_read(path, 4096, &text) < 0)
		return 0;
	for (at = text; index >= 0; index--)
		value = strtoull(at, &at, 10);
	free(text);
	return value;
}

/* Another user of the disk may keep it busy; then it is enough that its writes complete. */
static bool writes_end(const struct lvmd_work *work, const char *block)
{
	enum { INFLIGHT_WRITES = 1, STAT_WRITES = 4 };
	u64 written = column(work, block, "stat", STAT_WRITES);

	for (int try = 0; try < TRIES_MAX; try++) {
		if (!column(work, block, "inflight", INFLIGHT_WRITES))
			return true;
		lvmd_pause(work);
	}
	return column(work, block, "stat", STAT_WRITES) != written;
}

static bool disk_drains(const struct lvmd_work *work, const struct scsi_disk *disk)
{
	char path[BASE_PATH_MAX];
	struct child_run run = { .what = path, .timeout_ns = work->daemon->options.command_ns };
	int code;

	base_str_print(path, sizeof(path), "%s/%s", work->daemon->options.dev, disk->name);
	code = access(path, F_OK) ? 0 : child_call(&run, barrier, path);
	free(run.output);
	for (unsigned int i = 0; code >= 0 && i < disk->path_count; i++)
		if (!writes_end(work, disk->path[i].name))
			return false;
	return code >= 0 && writes_end(work, disk->name);
}

int lvmd_drain(struct lvmd_work *work)
{
	struct scsi_disks *disks = calloc(1, sizeof(*disks));
	int err = disks ? 0 : ipc_job_fail(work->job, -ENOMEM, "out of memory");

	for (unsigned int i = 0; !err && i < work->vg.pv_count; i++)
		scsi_disks_add(work->daemon->options.sys, work->vg.pv[i].major,
			       work->vg.pv[i].minor, disks);
	for (unsigned int i = 0; !err && i < disks->count; i++)
		if (!disk_drains(work, &disks->disk[i]))
			err = ipc_job_fail(work->job, -ETIMEDOUT, "%s is not released: the kernel "
					   "still has requests for disk %s, which does not answer",
					   work->vg.name, disks->disk[i].name);
	free(disks);
	return err;
}
