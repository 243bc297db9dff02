/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What keeps a package from starting, as far as any member can tell. */
#ifndef PKG_OBSTACLE_H
#define PKG_OBSTACLE_H

#include <pkg/base/pkg_private.h>

/* The obstacle on the node on which @slot is closest to a start.  @status: of @slot */
struct pkg_obstacle pkg_obstacle_find(const struct pkg *pkg, const struct pkg_slot *slot,
				      const struct pkg_status *status);
/* The package that @edge needs runs nowhere, so no node has to be looked at. */
bool pkg_obstacle_everywhere(const struct pkg *pkg, const struct pkg_edge *edge);

#endif
