/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef PKG_MOVE_CHECK_H
#define PKG_MOVE_CHECK_H

#include <pkg/base/pkg_private.h>

/**
 * pkg_move_check - can these running packages go to their nodes, each with its party?
 * @moves: in the order of the dependencies. On success the first one of each party has its node,
 *	and the others have none.
 * @about: set to the package that the obstacle concerns
 * Return: PKG_DONE and the last node, or the obstacle.  PKG_RESULTS: it cannot be told yet.
 */
struct pkg_obstacle pkg_move_check(struct pkg *pkg, struct pkg_moves *moves, u16 *about);

#endif
