/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef PKG_MAINTENANCE_H
#define PKG_MAINTENANCE_H

#include <pkg/base/pkg_private.h>

void pkg_watched_settle(struct pkg *pkg, u16 package);
/* cmmodpkg -m: changes @next.  Return: PKG_DONE, or why not. */
struct pkg_obstacle pkg_maintenance_set(struct pkg *pkg, u16 package, struct pkg_record *next,
					bool on);

#endif
