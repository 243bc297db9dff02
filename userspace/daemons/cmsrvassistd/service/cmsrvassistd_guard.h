/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_GUARD_H
#define CMSRVASSISTD_GUARD_H

#include "cmsrvassistd.h"

void assistd_guard_lift(struct assistd *assistd, const char *name);
/* @name NULL: of all packages. */
void assistd_guard_restore(struct assistd *assistd, const char *name);

#endif
