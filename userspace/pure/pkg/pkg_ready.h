/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Whether this node is ready for a package, by the standby check of cmclconfd. The verdict only
 * sorts the nodes: it forbids no start, and ends no run.
 */
#ifndef TOCSIN_PKG_READY_H
#define TOCSIN_PKG_READY_H

#include "pkg.h"

/* After its join, no package fails back to this node before its verdict, or before @wait_ns. */
void pkg_ready_expect(struct pkg *pkg, u64 wait_ns);

/* Return: true if the coordinator has to be told: PKG_TIMER is due. */
bool pkg_ready_set(struct pkg *pkg, u16 package, bool ready);

/* ---- only for the package manager itself ---- */

struct pkg_node_status;
struct pkg_settings;

void pkg_ready_started(struct pkg *pkg, u16 package, enum pkg_outcome outcome);
void pkg_ready_fill(const struct pkg *pkg, struct pkg_node_status *status);
/* Does a node's new status call for a new plan? */
bool pkg_ready_differs(const struct pkg *pkg, const struct pkg_node_status *before,
		       const struct pkg_node_status *now);
/* Fills the sets of each goal; it needs pkg_goal.now. */
void pkg_ready_plan(struct pkg *pkg);
/* 0: the member is ready; 1: not for another package of its party; 2: not for this one. */
u8 pkg_ready_cost(const struct pkg *pkg, const struct pkg_settings *settings, u16 position);

#endif
