/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_WAIT_H
#define CMSRVASSISTD_WAIT_H

#include "cmsrvassistd.h"

/* Advance the package once a cgroup is empty. */
enum pkg_outcome assistd_wait_empty(struct assistd_package *package, const char *cgroup);
void assistd_wait_end(struct assistd_package *package);

#endif
