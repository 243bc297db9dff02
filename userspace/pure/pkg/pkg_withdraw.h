/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A node halts its packages without the coordinator (membership.rst, rule 17). */
#ifndef TOCSIN_PKG_WITHDRAW_H
#define TOCSIN_PKG_WITHDRAW_H

#include "pkg.h"

/*
 * From the next event on, halt all that runs here, start nothing and report nothing.  With
 * @withdraw false, once the halts are over, they are reported as after the loss of this node.
 */
void pkg_withdraw(struct pkg *pkg, bool withdraw);

/*
 * A package runs, starts or halts here, and a halt can still end it.  If none does and
 * pkg_node_active() is true, only a reset ends what is left.
 */
bool pkg_withdraw_busy(const struct pkg *pkg);

#endif
