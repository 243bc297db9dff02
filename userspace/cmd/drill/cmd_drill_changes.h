/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The files that the services change outside of the package's storage: cmservice --changes on each
 * node, followed by a thread.
 *
 * The watch on a node begins while the package is elsewhere. So whatever is mounted there at that
 * moment does not move with the package.
 */
#ifndef TOCSIN_CMD_DRILL_CHANGES_H
#define TOCSIN_CMD_DRILL_CHANGES_H

#include "cmd_drill.h"

/* Begins to watch each node to which the package could go next, unless it is watched already. */
void drill_changes_watch(struct drill *drill);
/* Ends all watches. Sets @drill->changed and unwatched, and adds to its remarks. */
void drill_changes_collect(struct drill *drill);

#endif
