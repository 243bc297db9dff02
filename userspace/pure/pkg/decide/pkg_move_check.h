/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef PKG_MOVE_CHECK_H
#define PKG_MOVE_CHECK_H

#include <pkg/base/pkg_private.h>

/**
 * pkg_move_check - can the running @package go to @node with its party?
 * @node: 0: to the best other node
 * @about: set to the package that the obstacle concerns
 * Return: PKG_DONE and the node, or the obstacle.  PKG_RESULTS: it cannot be told yet.
 */
struct pkg_obstacle pkg_move_check(struct pkg *pkg, u16 package, u16 node, u16 *about);

#endif
