/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The node that has asked for several moves at once (pkg_target.h). */
#ifndef PKG_TARGET_ASK_H
#define PKG_TARGET_ASK_H

#include "pkg_ask.h"

/* Sets @all to @moves with slots.  Return: PKG_DONE, or why the package @about cannot move. */
enum pkg_result pkg_target_resolve(const struct pkg *pkg, const struct pkg_moves *moves,
				   struct pkg_moves *all, u16 *about);
/* Return: a bit for each of @all that is under way. Those without a node get it. */
u64 pkg_target_begun(const struct pkg *pkg, struct pkg_moves *all);
/* Asks for those of @all that are neither in @begun nor on their node.  Return: there are any. */
bool pkg_target_fill(const struct pkg *pkg, const struct pkg_moves *all, u64 begun,
		     struct pkg_request *request);

void pkg_target_ask_begin(const struct pkg *pkg, struct pkg_ask *ask,
			  const struct pkg_moves *moves);
/* Prepares the request.  Return: false if it is not to be sent now. */
bool pkg_target_ask_next(const struct pkg *pkg, struct pkg_ask *ask);
void pkg_target_ask_news(const struct pkg *pkg, struct pkg_ask *ask);
void pkg_target_ask_watch(struct pkg *pkg, struct pkg_ask *ask);

#endif
