/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef PKG_LOOKUP_H
#define PKG_LOOKUP_H

#include "pkg_private.h"

bool pkg_is_coordinator(const struct pkg *pkg);
bool pkg_owned_here(const struct pkg *pkg, const struct pkg_slot *slot);
/* Does it return by itself to a node that it prefers? */
bool pkg_fails_back(const struct pkg_settings *settings);
int pkg_node_position(const struct pkg *pkg, u16 node);		/* -1: no member */
bool pkg_node_member(const struct pkg *pkg, u16 node);
u64 pkg_node_incarnation(const struct pkg *pkg, u16 node);
bool pkg_place_listed(const struct pkg_settings *settings, u16 node);
/* May the package be halted for the sake of a better node? That waits for the verdict. */
bool pkg_ready_matters(const struct pkg_settings *settings);
/* The slot that says whether it runs on @node; PKG_NOBODY: there is none yet. */
u16 pkg_slot_on(const struct pkg_settings *settings, u16 node);
/* The latest record of that slot; without one, a halted record as it will be created. */
const struct pkg_record *pkg_record_on(const struct pkg *pkg, const struct pkg_settings *settings,
				       u16 node);
/* The slot that the node half works on, or PKG_NOBODY. */
u16 pkg_slot_here(const struct pkg *pkg, const struct pkg_settings *settings);
/* Is this a run that a change of type or nodes has left over, and whose halt has not succeeded? */
bool pkg_slot_is_left(const struct pkg *pkg, u16 slot);
/* Such a slot of the package on @node, 0: on any; or PKG_NOBODY. */
u16 pkg_slot_left(const struct pkg *pkg, const struct pkg_settings *settings, u16 node);
/* Is this an instance that the configuration does not have any more? */
bool pkg_multi_stray(const struct pkg_settings *settings, const struct pkg_record *record);
bool pkg_in_maintenance(const struct pkg *pkg, u16 package);
/* Do failures on this node count now?  If not, they are noted and acted upon later. */
bool pkg_watched(const struct pkg *pkg, u16 package);
/* Does the standby of @node, committed or proposed, keep the package off it? */
bool pkg_drain_bars(const struct pkg *pkg, const struct pkg_settings *settings, u16 node);
/* Does the trial plan of pkg_spare.c move this package, whatever its AUTO_RUN is? */
bool pkg_trial_moves(const struct pkg *pkg, const struct pkg_record *record);
/* Is that plan made without @node? */
bool pkg_trial_lacks(const struct pkg *pkg, u16 node);

#endif
