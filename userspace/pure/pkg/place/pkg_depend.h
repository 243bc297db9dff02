/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the records of other packages allow now; any member can tell. */
#ifndef PKG_DEPEND_H
#define PKG_DEPEND_H

#include <pkg/base/pkg_private.h>

u32 pkg_weight(const struct pkg *pkg, u16 package, u8 capacity);
void pkg_load_add(const struct pkg *pkg, struct pkg_load *load, u16 package, int sign);
/* Fills pkg->load from the records. */
void pkg_load_count(struct pkg *pkg);
/* Is @weight more than @node has of this capacity? */
bool pkg_load_over(const struct pkg *pkg, u16 node, u8 capacity, u64 weight);
bool pkg_depend_met(const struct pkg *pkg, const struct pkg_edge *edge, u16 node);
/* A package that @package needs in order to run on @node, and lacks; or PKG_NOBODY. */
u16 pkg_depend_missing(const struct pkg *pkg, u16 package, u16 node);
/* A package that has to halt before @package halts on @node; or PKG_NOBODY. */
u16 pkg_depend_successor(const struct pkg *pkg, u16 package, u16 node);
/* Dependencies, exclusions and capacities for a start on the member @node. */
struct pkg_obstacle pkg_depend_check(const struct pkg *pkg, u16 package, u16 node);
/* pkg_place_check(), then pkg_depend_check(). */
struct pkg_obstacle pkg_start_check(struct pkg *pkg, u16 slot, const struct pkg_record *record,
				    u16 node);
/* The best node for a start without halting anything; else the most telling obstacle. */
struct pkg_obstacle pkg_start_choose(struct pkg *pkg, u16 slot, const struct pkg_record *record);

#endif
