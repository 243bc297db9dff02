/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Request "watch" (scripting.rst): stays open and tells what has changed.  In the main
 * thread, from snapshots; who does not read gets the newest state when it does.
 */
#ifndef CMCLD_WATCH_H
#define CMCLD_WATCH_H

#include <ipc/ipc.h>

#include "cmcld_snapshot.h"

struct cmcld_watches;

/* @max: watchers at a time. NULL: out of memory. */
struct cmcld_watches *cmcld_watches_create(unsigned int max);
void cmcld_watches_destroy(struct cmcld_watches *watches);

/*
 * Takes the request until its caller goes away.
 * @root: the caller gets what packages have printed; @snapshot: NULL: there is none yet
 */
void cmcld_watches_add(struct cmcld_watches *watches, struct ipc_request *request, bool root,
		       const struct cmcld_snapshot *snapshot);

/* There is a newer snapshot: tell who watches. */
void cmcld_watches_look(struct cmcld_watches *watches, const struct cmcld_snapshot *snapshot);

#endif
