/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A mount point is immutable while its file system is mounted, and so is what the mount hides.
 * If the mount is lost, writes fail instead of going to the disk below.  For processes that may
 * hang; both functions do nothing to a directory on which something is mounted.
 */
#ifndef CMSRVASSISTD_SEAL_H
#define CMSRVASSISTD_SEAL_H

/* A failure is told to @fd (assistd_work_say()), and does not prevent the mount. */
void assistd_seal(const char *directory, int fd);
/* Undoes it, also after a crash.  What the administrator has made immutable stays so. */
void assistd_unseal(const char *directory);

#endif
