/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * start_after (placement.rst).  It only delays starts and halts that are due anyway, so it has no
 * part in the choice of nodes.  The package with the keyword is a follower of the one it names.
 */
#ifndef PKG_AFTER_H
#define PKG_AFTER_H

#include <pkg/base/pkg_private.h>

/* For so long after its last change a package without a place may still get one. */
#define PKG_AFTER_UNDECIDED_NS	(60 * CORE_NS_PER_S)

void pkg_after_build(struct pkg *pkg, const struct conf *conf);
/* Fills pkg_goal.undecided, once all packages are placed. */
void pkg_after_plan(struct pkg *pkg);
/* Coordinator: does the planned start of @package on @node have to wait? */
bool pkg_after_delays_start(const struct pkg *pkg, u16 package, u16 node);
/* The same for cmrunpkg, which waits only for a start that has begun. */
bool pkg_after_delays_run(const struct pkg *pkg, u16 package, u16 node);
/* For a member, which has no plan: the package that such a start waits for, or PKG_NOBODY. */
u16 pkg_after_awaited(const struct pkg *pkg, u16 package, u16 node);
/* A follower that is halted together with @package on @node, and goes first; or PKG_NOBODY. */
u16 pkg_after_follower(const struct pkg *pkg, u16 package, u16 node);

#endif
