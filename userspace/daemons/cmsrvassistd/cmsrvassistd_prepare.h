/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A start that is prepared during a takeover wait or a halt.  The package may run elsewhere,
 * so nothing here takes an address or storage, or runs a command of the package.
 */
#ifndef CMSRVASSISTD_PREPARE_H
#define CMSRVASSISTD_PREPARE_H

#include "cmsrvassistd_helper.h"

/* cmsrvassistd_prepare.c */
void assistd_prepare(struct assistd *assistd, const struct assist_message *message,
		     const void *bytes, size_t length);
/* Is this START the one that was prepared? Otherwise a preparation is ended. */
bool assistd_prepare_take(struct assistd_package *package, const struct assist_message *message,
			  const void *bytes, size_t length);
/* End what is left of a preparation, if there is one. */
void assistd_prepare_end(struct assistd_package *package);

/*
 * cmsrvassistd_parked.c: a parked process is in its cgroup and reads from ASSIST_HELPER_FD, its
 * gate.  A newline lets it go on.  At end of file it exits, so it does not outlive this daemon.
 */
/* @reads: the program reads the gate itself; otherwise it is executed after that. */
void assistd_parked_add(struct assistd_package *package, u16 service, const char *cgroup,
			char *const *argv, bool reads);
/* Let the one in @cgroup go on as @process, which is not followed yet. False: there is none. */
bool assistd_parked_release(struct assistd_process *process, const char *cgroup);
/* Kill all of the package's. Their cgroups are removed when they have ended. */
void assistd_parked_end(struct assistd_package *package);

/* cmsrvassistd_process.c: assistd_process_spawn(), but the process waits for @gate first */
int assistd_process_park(struct assistd_process *process, const char *cgroup,
			 char *const *argv, char *const *envp, int gate);

#endif
