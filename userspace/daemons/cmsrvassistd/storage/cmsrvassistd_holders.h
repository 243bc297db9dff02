/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What holds a file system without being a process: exports, loop devices, swap, namespaces. */
#ifndef CMSRVASSISTD_HOLDERS_H
#define CMSRVASSISTD_HOLDERS_H

#include "cmsrvassistd_job.h"

#include <storage/mounts.h>

/* @count: how many were found; @last: the last one, for people */
struct assistd_holders {
	unsigned int count;
	char last[120];
};

/**
 * assistd_holders_end - name the exports, loop devices and swap files in @mount
 * @end: also make the NFS server and the loop devices let go, which takes a moment
 */
struct assistd_holders assistd_holders_end(const struct mount_entry *mount, bool end, int fd);

#endif
