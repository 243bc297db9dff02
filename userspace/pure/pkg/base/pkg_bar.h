/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * failure_timeout: a node whose switching a failure has disabled is enabled again by itself.
 *
 * The record says which nodes these are (pkg_record.expiring).  No clock is common to the nodes,
 * so each member counts from when it saw that record.  A coordinator that has joined since then
 * is late, and none is early.  recovery_policy automatic uses the same marks (pkg_retry.h).
 */
#ifndef PKG_BAR_H
#define PKG_BAR_H

#include "pkg_record.h"

struct pkg_slot;

/* Get and set the disabled nodes that an administrator has disabled, and no failure. */
void pkg_bar_ordered(const struct pkg_record *record, u8 nodes[PKG_NODE_BYTES]);
void pkg_bar_order(struct pkg_record *record, const u8 nodes[PKG_NODE_BYTES]);
/* For each proposal: they stay the same while other nodes are disabled or enabled. */
void pkg_bar_advance(const struct pkg_record *before, struct pkg_record *next);

/* @record is about to replace the committed one of @slot. */
void pkg_bar_seen(const struct pkg *pkg, struct pkg_slot *slot, const struct pkg_record *record);

/**
 * pkg_bar_decide - coordinator: mark what failures have disabled in @next, and enable what is due
 * No administrator's change may be in @next.
 * Return: @next was changed.
 */
bool pkg_bar_decide(struct pkg *pkg, u16 slot, struct pkg_record *next);

#endif
