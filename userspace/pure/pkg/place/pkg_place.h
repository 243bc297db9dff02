/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One package and one node; other packages play no part. */
#ifndef PKG_PLACE_H
#define PKG_PLACE_H

#include <pkg/base/pkg_private.h>

/* May the coordinator start it by itself? @record: its own, or that of an instance. */
bool pkg_wanted(const struct pkg *pkg, const struct pkg_settings *settings,
		const struct pkg_record *record);
/* As pkg_place_check(), for a node of its list; @slot may be PKG_NOBODY. */
enum pkg_result pkg_place_able(struct pkg *pkg, u16 slot, const struct pkg_settings *settings,
			       const struct pkg_record *record, u16 node);
enum pkg_result pkg_place_check(struct pkg *pkg, u16 slot, const struct pkg_settings *settings,
				const struct pkg_record *record, u16 node);
/* The same with its details. */
struct pkg_obstacle pkg_place_obstacle(struct pkg *pkg, u16 slot,
				       const struct pkg_settings *settings,
				       const struct pkg_record *record, u16 node);
/* The same for a node of its list, as far as any member can tell. */
struct pkg_obstacle pkg_place_seen(const struct pkg *pkg, u16 slot,
				   const struct pkg_settings *settings,
				   const struct pkg_record *record, u16 node);
bool pkg_place_wait(struct pkg *pkg, const struct pkg_record *record, u16 node);
/* Does site_preferred_manual keep it from going to @node by itself? */
bool pkg_place_off_site(const struct pkg *pkg, const struct pkg_settings *settings,
			const struct pkg_record *record, u16 node);
/* The positions of its nodes in @set, by readiness and failover_policy. Return: how many. */
u16 pkg_place_order(const struct pkg *pkg, const struct pkg_settings *settings,
		    const struct pkg_load *load, u64 set, u8 position[CONF_NODES_MAX]);

#endif
