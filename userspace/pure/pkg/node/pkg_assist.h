/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Node half: cmsrvassistd goes away, or reports what it has found running. */
#ifndef PKG_ASSIST_H
#define PKG_ASSIST_H

#include <pkg/pkg.h>

void pkg_node_assist_ready(struct pkg *pkg, const struct pkg_event *event);
void pkg_node_assist_lost(struct pkg *pkg);

#endif
