/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Nodes in standby (package-manager.rst, Standby).  The cluster's record names them, so any
 * coordinator completes a drain.  A package that is halted for it gets two marks:
 *   pkg_record.owed: it is started once more, AUTO_RUN or not.
 *   pkg_record.left: the node to which cmrunnode --bring-back moves it.
 */
#ifndef PKG_DRAIN_H
#define PKG_DRAIN_H

#include <pkg/admin/pkg_ask.h>

struct pkg_settings;
struct pkg_slot;

/* For each proposal: sets and clears the marks of @next. */
void pkg_drain_advance(struct pkg *pkg, u16 slot, struct pkg_record *next);
/*
 * For each commit, on all members. While a package is on its way from a node in standby,
 * slot->drained is that node, and slot->tried is the node of its last start.
 */
void pkg_drain_seen(const struct pkg *pkg, struct pkg_slot *slot, const struct pkg_record *record);
/* A failed start was reported. If it ends that node's standby: false until that is committed. */
bool pkg_drain_recall(struct pkg *pkg, u16 slot);
/* Then this sends the package back, with the AUTO_RUN that it had. */
void pkg_drain_return(struct pkg *pkg, u16 slot, struct pkg_record *next);
/*
 * For the plan that is being made.  A command that ends a standby may announce that it brings the
 * packages back.  Until it does, none goes there by choice: it might be halted again for another.
 */
void pkg_drain_plan(struct pkg *pkg);
/* Proposes the cluster's record with these nodes in standby. */
void pkg_drain_propose(struct pkg *pkg, const u8 standby[PKG_NODE_BYTES]);
/* Return: true if it has proposed to forget nodes that are not configured any more. */
bool pkg_drain_prune(struct pkg *pkg);

/* PKG_OP_STANDBY and PKG_OP_RESUME: the coordinator's answer, and the node that has asked. */
void pkg_drain_request(struct pkg *pkg, const struct pkg_request *request,
		       struct pkg_reply *reply);
void pkg_drain_watch(struct pkg *pkg, struct pkg_ask *ask);

#endif
