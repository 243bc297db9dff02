/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Nodes that are kept out (membership.rst, rule 30): for the status and the journal. */
#ifndef CMCLD_CONFLICT_H
#define CMCLD_CONFLICT_H

#include "cmcld.h"

void cmcld_conflict_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot);

/* What keeps this node out. Return: false: nothing. */
bool cmcld_conflict_waits(const struct cmcld *cmcld, struct cmcld_wait *wait);

#endif
