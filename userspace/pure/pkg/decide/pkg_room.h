/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The plan gives a failed package its next node at once. But its stop may fail, and its lost node
 * may never be confirmed as off. So healthy packages make room only when it has been released.
 */
#ifndef PKG_ROOM_H
#define PKG_ROOM_H

#include <pkg/base/pkg_private.h>

/* @unreleased: by package, it or one that it needs has failed, and still has an owner */
struct pkg_room {
	bool known;
	bool unreleased[CONF_PACKAGES_MAX];
};

/* Must the planned halt of @package wait? Clear @room->known when records may have changed. */
bool pkg_room_waits(const struct pkg *pkg, struct pkg_room *room, u16 package);

#endif
