/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Puts places, switches and counters back. What an administrator has ordered meanwhile stays. */
#ifndef TOCSIN_CMD_DRILL_RESTORE_H
#define TOCSIN_CMD_DRILL_RESTORE_H

#include "cmd_drill.h"

/* Adds the package, as it is now, to @drill->before. */
void drill_remember(struct drill *drill, const char *name);

/* Enables the nodes that were enabled at first. With @only, the other barred ones are disabled. */
void drill_switches_set(struct drill *drill, const char *only);
/* Disables the party on @node, so that a fast boot cannot spare them a takeover. */
void drill_bar(struct drill *drill, const char *node);
/* Waits until the node that was reset has booted, and makes it a member. */
bool drill_rejoin(struct drill *drill, const char *node);

/* Return: a new list of sentences on what is not as it was; empty if all is back. */
json_t *drill_restore(struct drill *drill);

#endif
