/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * An excluded node ends its packages behind the shut gates, and starts over (membership.rst,
 * rule 35). The kernel resets the node unless that succeeds in time.
 */
#ifndef CMCLD_PURGE_H
#define CMCLD_PURGE_H

#include "cmcld.h"

/* Return: 0, -ENOMEM, -ENOSPC. */
int cmcld_purge_create(struct cmcld *cmcld);
void cmcld_purge_destroy(struct cmcld *cmcld);

/* The membership has ended for @reason, and the kernel allows a purge. */
void cmcld_purge_begin(struct cmcld *cmcld, enum member_reason reason);
bool cmcld_purge_begun(const struct cmcld *cmcld);

#endif
