/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_NOTED_H
#define CMSRVASSISTD_NOTED_H

#include "cmsrvassistd.h"

struct nl_route_address;

/* Addresses of cmmodnet. Clear: false if one cannot be removed. */
void assistd_noted_look(struct assistd *assistd, const struct nl_route_address *all, int count);
bool assistd_noted_clear(struct assistd_package *package);

#endif
