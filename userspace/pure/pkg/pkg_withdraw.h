/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A node halts its packages without the coordinator (membership.rst, rules 17 and 22). */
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

/* The member @node cannot write its votes, so it counts for no quorum and wants to withdraw. */
void pkg_withdraw_expect(struct pkg *pkg, u16 node, bool voteless, bool hung);

/*
 * Are there such members, and would every package run without them that runs with them?  Only the
 * coordinator can tell; elsewhere it is false.  On a disk that is hung, a start does not count as a
 * run, and nothing counts once a package that could run elsewhere is trapped there.
 */
bool pkg_withdraw_harmless(struct pkg *pkg);

/* ---- only for the package manager itself ---- */

struct pkg_local;
struct pkg_slot;

void pkg_withdraw_settle(struct pkg *pkg, struct pkg_slot *slot, struct pkg_local *local);

#endif
