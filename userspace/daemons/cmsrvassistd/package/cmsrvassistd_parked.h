/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A parked process is in its cgroup and reads from ASSIST_HELPER_FD, its
 * gate.  A newline lets it go on.  At end of file it exits, so it does not outlive this daemon. */
#ifndef CMSRVASSISTD_PARKED_H
#define CMSRVASSISTD_PARKED_H

#include "cmsrvassistd.h"

/* Frees @envp. @reads: the program reads the gate itself; otherwise it is executed after that. */
void assistd_parked_add(struct assistd_package *package, const char *cgroup, char *const *argv,
			char **envp, bool reads, bool confined);
/*
 * Let the one in @cgroup go on as @process, which is not followed yet. Unless @fd is negative, the
 * gate brings that descriptor instead of the newline. False: there is no such process.
 */
bool assistd_parked_release(struct assistd_process *process, const char *cgroup, int fd);
/* Kill all of the package's. Their cgroups are removed when they have ended. */
void assistd_parked_end(struct assistd_package *package);

#endif
