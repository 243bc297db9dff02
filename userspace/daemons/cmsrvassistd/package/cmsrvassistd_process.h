/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_PROCESS_H
#define CMSRVASSISTD_PROCESS_H

#include "cmsrvassistd.h"

/* Of a service, or of a script (PKG_NOBODY); free it by assist_environment_free(). */
char **assistd_environment_make(const struct assistd_package *package, u16 service);
int assistd_process_spawn(struct assistd_process *process, const char *cgroup,
			  char *const *argv, char *const *envp);
int assistd_process_follow(struct assistd_process *process);
/* Stop following it; a child is still reaped when it ends. */
void assistd_process_forget(struct assistd_process *process);
/* The same for a function, which gets @fd as its own and returns the exit code. */
int assistd_process_call(struct assistd_process *process, const char *cgroup,
			 int (*function)(void *arg, int fd), void *arg, int fd);
/* assistd_process_spawn(), with @fd as ASSIST_HELPER_FD unless -1. */
int assistd_process_spawn_with(struct assistd_process *process, const char *cgroup,
			       char *const *argv, char *const *envp, int fd);
/* assistd_process_spawn(), but the process waits for @gate first. */
int assistd_process_park(struct assistd_process *process, const char *cgroup,
			 char *const *argv, char *const *envp, int gate);

#endif
