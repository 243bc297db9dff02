/* SPDX-License-Identifier: GPL-2.0-or-later */
/* All take a path below assistd->cgroup, and mean the cgroup
 * with those below it, which a service may have made. */
#ifndef CMSRVASSISTD_CGROUP_H
#define CMSRVASSISTD_CGROUP_H

#include "cmsrvassistd.h"

#include <assist/assist_cgroup.h>

int assistd_cgroup_base(char *out, size_t size);
/* Where the unified hierarchy is mounted. */
int assistd_cgroup_mount(char *out, size_t size);
void assistd_cgroup_path(const struct assistd_package *package, const char *part,
			 char *out, size_t size);
/* What is left of an earlier one is removed; -EEXIST: it is not empty. */
int assistd_cgroup_make(const char *path);
void assistd_cgroup_kill(const char *path);
bool assistd_cgroup_empty(const char *path);
/* The CPU time of its processes so far; 0 if that cannot be read. */
u64 assistd_cgroup_cpu_us(const char *path);
/* Open file that polls EPOLLPRI when the cgroup becomes empty; -errno. */
int assistd_cgroup_watch(const char *path);
/* Look at that file; this also has it poll again. */
bool assistd_cgroup_emptied(int fd);
/* A cgroup that does not exist is no error. */
void assistd_cgroup_freeze(const char *path, bool frozen);

#endif
