/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What keeps a node from taking packages: how the node reports it, and how others read that. */
#ifndef PKG_LACK_H
#define PKG_LACK_H

#include <pkg/base/pkg_private.h>

/* Sets @able, @unfit and @lacks of this node's @status. */
void pkg_lack_fill(const struct pkg *pkg, struct pkg_node_status *status);
/* @slot: PKG_NOBODY leaves out the needs of packages. */
enum pkg_lack pkg_lack_read(const struct pkg_node_status *status, u16 slot);
/* Is the node able and ready for every package? */
bool pkg_node_takes_all(const struct pkg_node_status *status);

#endif
