/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Who uses a file system or a device.  Only /proc and cached attributes are read:
 * a file system whose server is dead would hold the reader, too.
 */
#ifndef CMSRVASSISTD_USERS_H
#define CMSRVASSISTD_USERS_H

#include <storage/mounts.h>

#define ASSISTD_USER_MAX	120

/**
 * struct assistd_used - what is looked for
 * @mount: a mount of this namespace; processes in others use it where the same file system
 *	is mounted at the same place.  NULL: the device
 * @device, @kind: number, S_IFBLK or S_IFCHR; with S_IFDIR that of a file system, wherever it
 *	is mounted, also nowhere
 * @name: as people know it
 * @last: NULL, or ASSISTD_USER_MAX bytes that get the name of the last user, also of a spared one
 */
struct assistd_used {
	const struct mount_entry *mount;
	dev_t device;
	mode_t kind;
	const char *name;
	char *last;
};

/**
 * assistd_users_end - kill them, say who they were, and wait until they are gone
 * Never process 1, this one and its parent, the cluster's daemons, or those that look after
 * devices.
 * @end: false: only say who they are
 * Return: how many there were.
 */
unsigned int assistd_users_end(const struct assistd_used *used, bool end, int fd);
/* Kill them until none is found. Return: no user is left. */
bool assistd_users_clear(const struct assistd_used *used, int fd);

#endif
