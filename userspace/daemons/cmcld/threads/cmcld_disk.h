/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The acceptor's memory on disk (membership.rst, rule 9), written by
 * a thread of its own: the real-time thread never touches a file.
 *
 * A trial writes one sector, 22 MB a day. The file system adds its journal's record of the
 * modification time, unless it is mounted with lazytime.
 */
#ifndef CMCLD_DISK_H
#define CMCLD_DISK_H

#include <member/member_disk.h>

#include <sys/types.h>

/* The thread tries the disk so often, with a write to a file beside that of the votes. */
#define CMCLD_DISK_TRIAL_NS	(2 * CORE_NS_PER_S)
#define CMCLD_DISK_TRIAL_SUFFIX	".trial"
/* A disk hangs if a write takes longer while threads of ordinary priority run. */
#define CMCLD_DISK_HUNG_NS	(10 * CORE_NS_PER_S)

struct cmcld_disk;

/* Called in the real-time thread's loop: write @tag is on disk (0) or failed. */
typedef void (*cmcld_disk_done_fn)(void *arg, u64 tag, int err);

/* What was written last, in an allocated copy; blocks. Return: size or -errno; -ENOENT:
 * nothing was written yet. */
ssize_t cmcld_disk_read(const char *path, char **out);

/* Start the thread with SCHED_FIFO @priority (0: ordinary); it reserves room in the
 * file @path, which must outlive it, and writes there (base/base_record.h). */
int cmcld_disk_start(const char *path, int priority, struct cmcld_disk **disk);
void cmcld_disk_stop(struct cmcld_disk *disk);

/* Real-time thread: hand over a write. Writes are done in order; each is
 * answered.
 * Return: 0; -EAGAIN: too many on their way; -EMSGSIZE. */
int cmcld_disk_write(struct cmcld_disk *disk, u64 tag, const void *data, u32 size);

/**
 * cmcld_disk_health - could a vote be written?  Does not block.
 * @trials: gets the number of trial writes that have succeeded
 * Return: 0; -ETIME: the disk hangs; -errno of the last trial.
 */
int cmcld_disk_health(struct cmcld_disk *disk, u64 now_ns, u64 *trials);

/* Real-time thread: poll this; when readable call cmcld_disk_collect(). */
int cmcld_disk_fd(const struct cmcld_disk *disk);
void cmcld_disk_collect(struct cmcld_disk *disk, cmcld_disk_done_fn done, void *arg);

#endif
