/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the package manager needs and knows for a wait without a quorum (rules 24 and 25). */
#ifndef TOCSIN_PKG_ISOLATION_H
#define TOCSIN_PKG_ISOLATION_H

#include "pkg.h"

/* Each second while the members wait for a quorum: their silence ends no wait and no finding. */
void pkg_no_quorum(struct pkg *pkg, u64 now_ns);

/* May a unit or agent of a package be active on this node, outside the cluster? */
bool pkg_outside_possible(const struct pkg *pkg);

/**
 * pkg_purge_obstacle - would the end of this node's runs be less safe than a reset? (rule 35)
 * Return: NULL, or the reason, which continues a sentence that begins with @package.
 */
const char *pkg_purge_obstacle(const struct pkg *pkg, u16 *package);

#endif
