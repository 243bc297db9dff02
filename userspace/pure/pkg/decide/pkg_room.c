// SPDX-License-Identifier: GPL-2.0-or-later
#include "pkg_room.h"

static bool is_unreleased(const struct pkg *pkg, const struct pkg_settings *settings)
{
	const struct pkg_slot *slot;
	const struct pkg_record *r;

	if (settings->multi || settings->slot == PKG_NOBODY)
		return false;
	slot = &pkg->slot[settings->slot];
	r = pkg_slot_latest(slot);
	if (!r->owner || r->detached)
		return false;
	/* While a release is proposed, gone_ns is still set, and the new owner is alive. */
	if (slot->gone_ns && r->incarnation == slot->record.incarnation)
		return true;
	return r->state == PKG_HALTING && r->halt_reason == PKG_HALT_FAILURE;
}

static void survey(const struct pkg *pkg, struct pkg_room *room)
{
	for (u16 i = 0; i < pkg->settings_count; i++) {
		u16 package = pkg->by_depth[i];

		room->unreleased[package] = is_unreleased(pkg, &pkg->settings[package]);
		pkg_for_each_edge(edge, &pkg->settings[package])
			room->unreleased[package] |= !edge->down && room->unreleased[edge->to];
	}
	room->known = true;
}

static bool makes_room(const struct pkg_goal *goal)
{
	return goal->why == PKG_WHY_EXCLUDED || goal->why == PKG_WHY_CAPACITY ||
	       goal->why == PKG_WHY_DRAGGED;
}

/* A displaced package takes its successors down, and may displace another package in turn. */
bool pkg_room_waits(const struct pkg *pkg, struct pkg_room *room, u16 package)
{
	const struct pkg_goal *goal = &pkg->plan.goal[package];

	/* The failed package may be waiting for this very halt. */
	if (goal->unsupported)
		return false;
	if (!room->known)
		survey(pkg, room);
	for (u16 hops = 0; hops < pkg->settings_count; hops++) {
		if (!makes_room(goal) && goal->why != PKG_WHY_DEPENDENCY)
			break;
		if (makes_room(goal) && room->unreleased[goal->by])
			return true;
		goal = &pkg->plan.goal[goal->by];
	}
	return false;
}
