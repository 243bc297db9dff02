/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_STRAY_H
#define CMSRVASSISTD_STRAY_H

#include "cmsrvassistd.h"

void assistd_sessions_watch(struct assistd *assistd);
/* Bring back into the cgroup of a service or script what systemd has moved out of it. */
void assistd_stray_recall(const struct assistd_process *process);
/* The same for all login sessions of the package. */
void assistd_sessions_recall(const struct assistd_package *package);
/* Has one of them processes? Then @path is its cgroup. */
bool assistd_session_find(const struct assistd_package *package, char path[ASSISTD_PATH_MAX]);
/* When the process began, in clock ticks since the boot; 0: it is not there. */
u64 assistd_stray_born(pid_t pid);

#endif
