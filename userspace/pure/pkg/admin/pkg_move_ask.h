/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The node that has asked. */
#ifndef PKG_MOVE_ASK_H
#define PKG_MOVE_ASK_H

#include <pkg/base/pkg_private.h>

void pkg_move_ask_begin(const struct pkg *pkg, struct pkg_ask *ask);
void pkg_move_ask_accepted(struct pkg_ask *ask, const struct pkg_reply *reply);
void pkg_move_ask_news(const struct pkg *pkg, struct pkg_ask *ask, u16 slot);
void pkg_move_ask_watch(const struct pkg *pkg, struct pkg_ask *ask);
/* The request will wait for @package, and for those that its move halts. */
void pkg_move_ask_follow(const struct pkg *pkg, struct pkg_ask *ask, u16 package);
/* Is one of them on its way? */
bool pkg_move_ask_waits(const struct pkg *pkg, const struct pkg_ask *ask);

#endif
