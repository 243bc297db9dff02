/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Puts one package into the plan. */
#ifndef PKG_FIT_H
#define PKG_FIT_H

#include <pkg/base/pkg_private.h>

void pkg_fit_set(struct pkg *pkg, u16 package, u64 at);
/* Collects pkg_plan.group. Return: the positions that are worth a try. */
u64 pkg_fit_group(struct pkg *pkg, u16 package);
/**
 * pkg_fit_try - put the group on the member at @position
 * @force: packages of lower priority may be moved or halted for it
 * Return: false if it does not fit; then the plan is unchanged.
 */
bool pkg_fit_try(struct pkg *pkg, u16 position, bool force);
/*
 * As pkg_fit_group(), for a package that is not in the plan. The group also gets the packages of
 * the same priority that have to share its node: those that it needs, and their other successors.
 */
u64 pkg_fit_peers(struct pkg *pkg, u16 package);
/* As pkg_fit_try(), for that group. Its packages leave their nodes even without @force. */
bool pkg_fit_move(struct pkg *pkg, u16 position, bool force);
/* Takes back the last pkg_fit_try(). */
void pkg_fit_undo(struct pkg *pkg);

#endif
