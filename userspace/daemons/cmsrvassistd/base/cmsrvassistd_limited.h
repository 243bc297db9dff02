/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_LIMITED_H
#define CMSRVASSISTD_LIMITED_H

#include "cmsrvassistd.h"

/* Set package->limited; processes that run keep their tree. */
void assistd_limited_choose(struct assistd_package *package);

#endif
