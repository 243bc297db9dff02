/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Both halves; pkg_heir_choose() needs the plan. */
#ifndef PKG_HEIR_H
#define PKG_HEIR_H

#include <pkg/base/pkg_private.h>

bool pkg_heir_wanted(const struct pkg_slot *slot);
void pkg_heir_choose(struct pkg *pkg);
void pkg_heir_silence(struct pkg *pkg, u16 node, bool begins);
void pkg_heir_settle(struct pkg *pkg);
bool pkg_heir_next(struct pkg *pkg, u16 slot, struct pkg_action *action);

#endif
