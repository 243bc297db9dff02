/* SPDX-License-Identifier: GPL-2.0-or-later */
/* While the node's gates are shut, the packages and this daemon stand still (base_pause.h). */
#ifndef CMSRVASSISTD_FREEZE_H
#define CMSRVASSISTD_FREEZE_H

#include "cmsrvassistd.h"

/* After the state has been loaded. */
void assistd_freeze_open(struct assistd *assistd);

/* Visits the cgroups that cmservice has noted for the units of a service. */
void assistd_unit_cgroups(const struct assistd_package *package, u16 service,
			  bool (*visit)(const char *cgroup, void *arg), void *arg);

#endif
