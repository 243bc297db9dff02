/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A node halts its packages without the coordinator (Documentation/MEMBERSHIP, rule 17). */
#ifndef TOCSIN_PKG_WITHDRAW_H
#define TOCSIN_PKG_WITHDRAW_H

#include "pkg.h"

/*
 * From the next event on, halt all that runs here, start nothing and report nothing.  With
 * @withdraw false, once the halts are over, they are reported as after the loss of this node.
 */
void pkg_withdraw(struct pkg *pkg, bool withdraw);

/* A package runs, starts or halts here; detached ones that may outlive cmcld do not count. */
bool pkg_withdraw_busy(const struct pkg *pkg);
/* A halt, or the undoing of a start, has failed here. */
bool pkg_withdraw_stuck(const struct pkg *pkg);

#endif
