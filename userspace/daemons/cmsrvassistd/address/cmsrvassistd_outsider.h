/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The units and login sessions of this node that are clients of a package, and no part of it. */
#ifndef CMSRVASSISTD_OUTSIDER_H
#define CMSRVASSISTD_OUTSIDER_H

#include "cmsrvassistd.h"

#include <ip/barrier.h>

/* Fills the empty list of cgroups in @parties. */
void assistd_outsiders_find(const struct assistd_package *package, struct barrier_parties *parties);

#endif
