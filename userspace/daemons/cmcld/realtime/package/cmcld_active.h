/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages about services that a probe has found active outside the cluster. */
#ifndef CMCLD_ACTIVE_H
#define CMCLD_ACTIVE_H

#include "cmcld.h"

/* Log how pkg_status.active has changed. */
void cmcld_active_log(const struct cmcld *cmcld, u16 package, const struct pkg_obstacle *before,
		      const struct pkg_obstacle *now);

#endif
