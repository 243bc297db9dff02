/* SPDX-License-Identifier: GPL-2.0-or-later */
/* While the node's gates are shut, the packages and this daemon stand still (base_pause.h). */
#ifndef CMSRVASSISTD_FREEZE_H
#define CMSRVASSISTD_FREEZE_H

#include "cmsrvassistd.h"

/* After the state has been loaded. */
void assistd_freeze_open(struct assistd *assistd);

/* cmsrvassistd_cgroup.c; a cgroup that does not exist is no error */
void assistd_cgroup_freeze(const char *path, bool frozen);
/* cmsrvassistd_again.c: the timeout of a start that waits, or NULL */
sd_event_source *assistd_again_timer(const struct assistd_process *process);

#endif
