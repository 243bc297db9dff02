/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A node asks the placement before it gives up a package that it could keep. */
#ifndef TOCSIN_PKG_YIELD_H
#define TOCSIN_PKG_YIELD_H

#include "pkg.h"

enum pkg_yield {
	PKG_YIELD_FAILS,	/* the package is at fault */
	PKG_YIELD_LACKS,	/* this node would report PKG_NEED_SUBNET as unmet */
	PKG_YIELD_WORKS,	/* it still serves here, so its successors must find a node, too */
};

/**
 * pkg_yield_helps - would a node that is ready take @package, if it left this one now?
 *
 * Any member may ask.  Each call makes a plan.
 */
bool pkg_yield_helps(struct pkg *pkg, u16 package, enum pkg_yield why);

/* Could the primary @package go to @node, other packages aside?  Any member may ask. */
bool pkg_yield_may_promote(struct pkg *pkg, u16 package, u16 node);
/* Node half: fails a primary whose generic resource is down, unless it waits for a replica. */
void pkg_yield_settle(struct pkg *pkg, u16 package);

#endif
