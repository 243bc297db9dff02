/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_ANNOUNCE_H
#define CMSRVASSISTD_ANNOUNCE_H

#include "cmsrvassistd.h"

/* One announcement on each interface that carries it; 0 or -errno. */
int assistd_announce(const struct conf_address *address);
/* This address of the package now, all of them a few times more, and then twice a minute. */
void assistd_announce_start(struct assistd_package *package, u16 index);
void assistd_announce_stop(struct assistd_package *package);

#endif
