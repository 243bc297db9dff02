/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The trace of a mount: what identifies its superblock, disk and server after the mount has left
 * the mount table, or its device's link is gone. It is a file in the state directory, from the
 * mount until the kernel holds nothing of it any more.
 */
#ifndef CMSRVASSISTD_TRACE_H
#define CMSRVASSISTD_TRACE_H

#include "cmsrvassistd_mount.h"

#include <storage/mounts_nfs.h>

/**
 * struct assistd_trace - one mount
 * @id, @major, @minor: as in struct mount_entry
 * @shared: the file system was mounted elsewhere before, so it outlives this mount
 * @tcp: @server is reached by TCP
 * @device: number of its block device; 0: none
 * @birth: the device's diskseq, which differs once another device has got its number
 */
struct assistd_trace {
	u32 magic;
	u32 id;
	u32 major;
	u32 minor;
	u64 device;
	u64 birth;
	bool shared;
	bool tcp;
	struct mounts_server server;
};

/* Of @entry, which is in @mounts. */
struct assistd_trace assistd_trace_make(const struct mounts *mounts,
					const struct mount_entry *entry);
void assistd_trace_save(const struct assistd_volume *volume, const struct assistd_trace *trace);
bool assistd_trace_load(const struct assistd_volume *volume, struct assistd_trace *trace);
void assistd_trace_remove(const struct assistd_volume *volume);

/* The block device of a mount; 0: none. */
dev_t assistd_trace_device(const struct mount_entry *entry);
/* Is @device still the one that was mounted? */
bool assistd_trace_device_stays(const struct assistd_trace *trace);
/* Does its NFS superblock still exist? */
bool assistd_trace_nfs_lives(const struct assistd_trace *trace);
struct mounts_backlog assistd_trace_backlog(const struct assistd_trace *trace);

#endif
