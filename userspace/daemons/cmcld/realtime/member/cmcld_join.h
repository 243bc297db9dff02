/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * When this node begins to take part: its kernel sends no heartbeat, and it neither joins
 * nor forms a cluster, until it has been on time for a while, and longer when it went down
 * again and again (membership.rst, Joining).
 */
#ifndef CMCLD_JOIN_H
#define CMCLD_JOIN_H

#include "cmcld.h"

int cmcld_join_create(struct cmcld *cmcld);
/* After all that can fail, before the real-time thread: writes to the disk.
 * @resets: file of cmcld_resets.h; NULL: nothing is remembered */
void cmcld_join_remember(struct cmcld *cmcld, const char *resets);
/* In the real-time thread, at its start. */
void cmcld_join_start(struct cmcld *cmcld);
/* When the real-time thread has ended; before the membership and the purge are destroyed. */
void cmcld_join_destroy(struct cmcld *cmcld);

/* An administrator wants this node in the cluster: it waits for nothing but the time. */
void cmcld_join_now(struct cmcld *cmcld);

/* What keeps it from taking part. Return: false: nothing. */
bool cmcld_join_waits(const struct cmcld *cmcld, struct cmcld_wait *wait);

#endif
