/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tells the membership whether this node can write its votes (membership.rst, rule 22), and
 * notices a change of members that does not end.
 */
#ifndef CMCLD_HEALTH_H
#define CMCLD_HEALTH_H

#include "cmcld.h"

/* Return: 0, -ENOMEM, -ENOSPC. */
int cmcld_health_create(struct cmcld *cmcld);
void cmcld_health_destroy(struct cmcld *cmcld);

/* Has a trial write succeeded, and has none failed since? */
bool cmcld_health_writes(const struct cmcld *cmcld);
/* Return: false, unless its disk keeps this node from joining. */
bool cmcld_health_waits(const struct cmcld *cmcld, struct cmcld_wait *wait);
/* After cmcld_outage_snapshot(). */
void cmcld_health_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot);

#endif
