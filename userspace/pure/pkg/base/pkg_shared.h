/* SPDX-License-Identifier: GPL-2.0-or-later */
/* This node's status for the members other than the coordinator; see pkg_yield.c. */
#ifndef PKG_SHARED_H
#define PKG_SHARED_H

#include "pkg_message.h"

struct pkg;

struct pkg_shared {
	struct pkg_node_status status;
	u64 epoch;
	u16 position, due;		/* so many members after that one are still to get it */
	u32 changes;			/* see pkg_failover_reports() */
	bool planning;			/* a plan is being made from what the others have shared */
};

void pkg_yield_share(struct pkg *pkg, const struct pkg_node_status *status);
/* Return: the next member that gets the status, or 0. */
u16 pkg_yield_next(struct pkg *pkg);

#endif
