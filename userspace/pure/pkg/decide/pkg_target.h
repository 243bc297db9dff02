/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Several moves in one request (package-manager.rst, Several moves at once).  The coordinator
 * checks them together, and notes each one in pkg_slot.bound_for until it is in the record.
 * The node that has asked repeats those that a new view has dropped.
 */
#ifndef PKG_TARGET_H
#define PKG_TARGET_H

#include <pkg/base/pkg_private.h>

/* The coordinator's answer to a request with pkg_request.moves. */
void pkg_target_request(struct pkg *pkg, const struct pkg_request *request,
			struct pkg_reply *reply);
/* Before the plan: halts the packages for their moves.  Return: false if a proposal has to wait. */
bool pkg_target_send(struct pkg *pkg);
/*
 * After the plan's halts: begins the migrations of the guests that run on.
 * @quiet: no package starts or halts, so a guest that cannot go now is dropped
 */
void pkg_target_migrate(struct pkg *pkg, bool quiet);

#endif
