/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The mounts and addresses that a package's scripts have added. */
#ifndef CMSRVASSISTD_FOOTPRINT_H
#define CMSRVASSISTD_FOOTPRINT_H

#include <base/base.h>

struct assist_package;
struct assistd_package;
struct assistd_process;
struct assistd_remnant;

/* Of the script that is starting. @before: the node's lines; @author: see cmsrvassistd_author.h */
struct assistd_footprint {
	char *before;
	u64 author;
};

/* Before a script is called with "start", and when it has ended. */
void assistd_footprint_begin(struct assistd_package *package);
void assistd_footprint_end(struct assistd_package *package);
/* Before any process runs in its @cgroup: the process may be that script. */
void assistd_footprint_enter(const struct assistd_process *process, const char *cgroup);
bool assistd_footprint_exists(const struct assistd_package *package);
void assistd_footprint_remove(const struct assistd_package *package);
/* Forget those that script_leaves of @def names, which may be newer than the run's definition. */
void assistd_footprint_excuse(const struct assistd_package *package,
			      const struct assist_package *def);
/* Is one of them still there? @all: mounts count even if two nodes may have them. */
bool assistd_footprint_find(const struct assistd_package *package, bool all,
			    struct assistd_remnant *found);

#endif
