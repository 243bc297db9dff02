/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Whether this node is ready for a package, by the standby check of cmclconfd. The verdict only
 * sorts the nodes: it forbids no start, and ends no run. A healthy package moves here by the
 * cluster's own choice only while this node's files agree with those of the package's node.
 */
#ifndef TOCSIN_PKG_READY_H
#define TOCSIN_PKG_READY_H

#include "pkg.h"

/* From now on a failback or a preference moves a package here only after pkg_ready_agree(). */
void pkg_ready_expect(struct pkg *pkg);

/* Return: true if the coordinator has to be told: PKG_TIMER is due. */
bool pkg_ready_set(struct pkg *pkg, u16 package, bool ready);

/**
 * pkg_ready_agree - this node has compared its files with those of the node @owner
 * @valid_ns: they agree, and that holds so long, but only for the present run; 0: they do not
 * Without effect unless the package runs. Return: as pkg_ready_set().
 */
bool pkg_ready_agree(struct pkg *pkg, u16 package, u16 owner, u64 valid_ns);

/* ---- only for the package manager itself ---- */

struct pkg_node_status;
struct pkg_settings;

/* A node in pkg_record.failed_on.  Nodes whose ids differ by 32 share a bit. */
static inline u32 pkg_ready_bit(u16 node)
{
	return 1U << (node - 1) % 32;
}

void pkg_ready_started(struct pkg *pkg, u16 package, enum pkg_outcome outcome);
/* Ends the agreements that are outdated. */
void pkg_ready_settle(struct pkg *pkg);
void pkg_ready_fill(const struct pkg *pkg, struct pkg_node_status *status);
/* Does a node's new status call for a new plan? */
bool pkg_ready_differs(const struct pkg *pkg, const struct pkg_node_status *before,
		       const struct pkg_node_status *now);
/* Fills the sets of each goal; it needs pkg_goal.now. */
void pkg_ready_plan(struct pkg *pkg);
/* 0: the member is ready; 1: not for another package of its party; 2: not for this one. */
u8 pkg_ready_cost(const struct pkg *pkg, const struct pkg_settings *settings, u16 position);
/* For a preview: files are taken to agree where a node has had no reason to compare them. */
void pkg_ready_assume(struct pkg *pkg);

#endif
