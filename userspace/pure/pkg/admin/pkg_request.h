/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The coordinator's answers. */
#ifndef PKG_REQUEST_H
#define PKG_REQUEST_H

#include <pkg/base/pkg_private.h>

void pkg_request_refuse(const struct pkg *pkg, const struct pkg_obstacle *obstacle,
			struct pkg_reply *reply);
void pkg_request_answer(struct pkg *pkg, u16 from, const struct pkg_request *request,
			struct pkg_reply *reply);
/* The same for what pkg_move_check() has found about @package, which may be PKG_NOBODY. */
void pkg_request_refuse_move(const struct pkg *pkg, const struct pkg_obstacle *obstacle,
			     u16 package, struct pkg_reply *reply);

#endif
