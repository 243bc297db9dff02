/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * An incoming group has writable devices on a node that does not hold it: the paused QEMU of a
 * live migration must open them.  A file in the runtime directory marks the group from before its
 * activation until its devices are removed, or reloaded under this node's hold.
 */
#ifndef CMLVMD_INCOMING_H
#define CMLVMD_INCOMING_H

#include "cmlvmd_work.h"

bool lvmd_is_incoming(const struct lvmd_work *work);
int lvmd_incoming_mark(struct lvmd_work *work);
void lvmd_incoming_unmark(const struct lvmd_work *work);

/* Removes the devices of a group that is still incoming; leaves any other group alone. */
int lvmd_incoming_discard(struct lvmd_work *work);

#endif
