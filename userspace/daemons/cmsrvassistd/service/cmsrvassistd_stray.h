/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_STRAY_H
#define CMSRVASSISTD_STRAY_H

#include "cmsrvassistd.h"

/* Bring back into the cgroup of a service or script what systemd has moved out of it. */
void assistd_stray_recall(const struct assistd_process *process);
/* The same for the login sessions that packages have opened under release 0.6. */
void assistd_sessions_recall(struct assistd *assistd);
/* When the process began, in clock ticks since the boot; 0: it is not there. */
u64 assistd_stray_born(pid_t pid);

#endif
