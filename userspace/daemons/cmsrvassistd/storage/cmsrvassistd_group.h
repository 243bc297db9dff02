/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_GROUP_H
#define CMSRVASSISTD_GROUP_H

#include "cmsrvassistd.h"

/* Is this name of device-mapper's that of a volume of @group? */
bool assistd_group_has(const char *group, const char *device);

#endif
