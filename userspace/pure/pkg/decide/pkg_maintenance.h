/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef PKG_MAINTENANCE_H
#define PKG_MAINTENANCE_H

#include <pkg/base/pkg_private.h>

void pkg_watched_settle(struct pkg *pkg, u16 package);
/*
 * Before a halted package goes to @node, the guard returns on any other node, and the members look
 * for what was started by hand.  Return: false until they have answered.
 */
bool pkg_maintenance_vacate(struct pkg *pkg, u16 slot, u16 node);
/* cmmodpkg -m: changes @next.  Return: PKG_DONE, or why not. */
struct pkg_obstacle pkg_maintenance_set(struct pkg *pkg, u16 package, struct pkg_record *next,
					bool on);

#endif
