/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a mount would hide from a package that is running already. */
#ifndef CMSRVASSISTD_HIDDEN_H
#define CMSRVASSISTD_HIDDEN_H

/* In a job's process. Return: true, and says so, if @directory has files or a process is in it. */
bool assistd_mount_hides(const char *directory, int fd);

#endif
