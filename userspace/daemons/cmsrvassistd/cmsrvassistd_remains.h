/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is left of a package on this node after its stops (services.rst, How a run ends). */
#ifndef CMSRVASSISTD_REMAINS_H
#define CMSRVASSISTD_REMAINS_H

#include "cmsrvassistd_helper.h"

/* @name: of the service, the mount point or the address; @text: a sentence for the log */
struct assistd_remnant {
	enum pkg_step_kind kind;
	char name[256];
	char text[200];
};

/* cmsrvassistd_remains.c */
extern const struct assistd_module assistd_module_remains;
/* Answer an INSPECT. */
void assistd_inspect(struct assistd *assistd, const struct assist_message *message);
/* End an inspection that is under way, without a result. */
void assistd_inspection_cancel(struct assistd_package *package);

/* cmsrvassistd_footprint.c: the mounts and addresses that the package's scripts have added */
/* Before a script is called with "start", and when it has ended. */
void assistd_footprint_begin(struct assistd_package *package);
void assistd_footprint_end(struct assistd_package *package);
/* A package or a service starts: what appears now may be its work, and not another's script's. */
void assistd_footprint_disturb(const struct assistd_package *package);
bool assistd_footprint_exists(const struct assistd_package *package);
void assistd_footprint_remove(const struct assistd_package *package);
/* Is one of them still there? @all: mounts count even if two nodes may have them. */
bool assistd_footprint_find(const struct assistd_package *package, bool all,
			    struct assistd_remnant *found);

#endif
