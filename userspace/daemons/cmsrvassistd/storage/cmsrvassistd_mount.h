/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One file system of a package; the functions are for processes that may hang. */
#ifndef CMSRVASSISTD_MOUNT_H
#define CMSRVASSISTD_MOUNT_H

#include "cmsrvassistd_job.h"

#include <storage/mounts.h>

/* As in the package file; NULL: not given. */
struct assistd_volume {
	const char *name;
	const char *server;
	const char *directory;
	const char *type;
	const char *mount_opt;
	const char *umount_opt;
	const char *fsck_opt;
	const struct assistd_package *package;	/* only from assistd_volume_in() */
};

struct assistd_volume assistd_volume_of(const struct assist_package *def, u16 word);
struct assistd_volume assistd_volume_in(const struct assistd_package *package, u16 word);
/* Its mount, also if another one covers it; NULL: none. */
const struct mount_entry *assistd_volume_find(const struct assistd_volume *volume,
					      const struct mounts *mounts);
/* Is it mounted at its directory? Reads the list of mounts only. */
bool assistd_volume_mounted(const struct assistd_volume *volume);
enum mounts_bind assistd_volume_bind(const struct assistd_volume *volume);
/* Is it to be mounted for writing? */
bool assistd_volume_writes(const struct assistd_volume *volume);
/* Does it have to be checked before it is mounted? */
bool assistd_volume_checked(const struct assistd_volume *volume);

/* Return: enum assistd_exit. */
int assistd_volume_check(const struct assistd_volume *volume, int fd);
int assistd_volume_mount(const struct assistd_volume *volume, u64 retries, int fd);

/* Return: umount's exit code. */
int assistd_volume_umount_run(const char *point, const char *options);

struct assistd_trace;

/* Of its mount if there is one, else the one that was saved. Return: is there either? */
bool assistd_volume_trace(const struct assistd_volume *volume, struct assistd_trace *trace);

#endif
