/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What is left of a package on this node after its stops: processes, units, their containers,
 * agents whose monitor says "running", and the mounts and addresses of scripts. For other work of a
 * script, the exit status of its stop is believed.
 */
#ifndef CMSRVASSISTD_REMAINS_H
#define CMSRVASSISTD_REMAINS_H

#include "cmsrvassistd_helper.h"

/* @name: of the service, the mount point or the address; @text: a sentence for the log */
struct assistd_remnant {
	enum pkg_step_kind kind;
	bool lasting;		/* it would start again after a reset */
	char name[256];
	char text[200];
};

/* cmsrvassistd_remains.c */
extern const struct assistd_module assistd_module_remains;
/* End an inspection that is under way, without a result. */
void assistd_inspection_cancel(struct assistd_package *package);

#endif
