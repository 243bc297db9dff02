/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What follows from the answers; any member can tell. */
#ifndef PKG_ANSWERS_H
#define PKG_ANSWERS_H

#include <pkg/base/pkg_private.h>

void pkg_answers_take(struct pkg *pkg, u16 node, const struct pkg_probed *probed);
void pkg_answers_view(struct pkg *pkg);
void pkg_answers_settle(struct pkg *pkg, u16 package);
/* When a wait for another member's answer ends. */
u64 pkg_answers_deadline_ns(const struct pkg *pkg, u64 since_ns, u64 wait_ns);
/* Has a member still time to answer? */
bool pkg_answers_due(struct pkg *pkg, u16 package);
/* Must a start wait for that? A failover never does. */
bool pkg_answers_awaited(struct pkg *pkg, u16 package);
/* Is the time for the first answers running, and has this node not got them all? */
bool pkg_answers_missing(const struct pkg *pkg, u16 package);
/* PKG_E_ACTIVE, if it is active on another node than @node. @count: of such nodes; may be NULL. */
struct pkg_obstacle pkg_answers_check(const struct pkg *pkg, u16 package, u16 node, u16 *count);
/* A package whose finding on @node must not end by its leaving; PKG_NOBODY: none. */
u16 pkg_answers_keeps(const struct pkg *pkg, u16 node, u16 *service);
/* The positions of @may on which the coordinator may start it by itself. */
u64 pkg_answers_allow(const struct pkg *pkg, u16 package, u64 may);

#endif
