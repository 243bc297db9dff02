/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_UNMOUNT_H
#define CMSRVASSISTD_UNMOUNT_H

#include "cmsrvassistd_mount.h"

int assistd_volume_unmount(const struct assistd_volume *volume, u64 retries, int fd);
/* The mount with this id and all that are mounted on it; its own or another of its device. */
int assistd_volume_unmount_tree(const struct assistd_volume *volume, unsigned int id, u64 retries,
				int fd);

#endif
