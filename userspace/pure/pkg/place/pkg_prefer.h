/* SPDX-License-Identifier: GPL-2.0-or-later */
/* prefer_with and prefer_away_from (package-manager.rst, Placement). */
#ifndef PKG_PREFER_H
#define PKG_PREFER_H

#include <pkg/base/pkg_settings.h>

/* Takes over the preferences of all packages. */
void pkg_prefer_build(struct pkg *pkg, const struct conf *conf);
/* Of a start on a node with this @load; less is better. Always 0 without preferences. */
u16 pkg_prefer_cost(const struct pkg *pkg, const struct pkg_settings *settings,
		    const struct pkg_load *load);
/* Would it leave a node with the load @from, if it could start on one with the load @to? */
bool pkg_prefer_leaves(const struct pkg *pkg, const struct pkg_settings *settings,
		       const struct pkg_load *from, const struct pkg_load *to);
/* After all turns: moves packages in the plan away from those that they avoid. */
void pkg_prefer_part(struct pkg *pkg);

#endif
