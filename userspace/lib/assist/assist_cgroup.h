/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Walks over a cgroup and those below it, which a service may have made. */
#ifndef TOCSIN_ASSIST_CGROUP_H
#define TOCSIN_ASSIST_CGROUP_H

#include <base/base.h>

#include <sys/types.h>

bool assist_cgroup_holds(const char *path, pid_t pid);
/* Visits the id of each cgroup, as sockets report it. */
void assist_cgroup_ids(const char *path, void (*take)(void *arg, u64 id), void *arg);
void assist_cgroup_processes(const char *path, void (*take)(void *arg, pid_t pid), void *arg);
/* Signals all processes, except su, runuser and sudo while they wait for a command. */
void assist_cgroup_signal(const char *path, int signal);
/* Moves all processes into the cgroup @to. */
void assist_cgroup_move(const char *from, const char *to);
/* Removes the cgroups that are empty. */
void assist_cgroup_remove(const char *path);

#endif
