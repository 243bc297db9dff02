/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Carries the roll call before a voluntary reset (pkg/pkg_roll.h), and answers it. */
#ifndef CMCLD_ROLL_H
#define CMCLD_ROLL_H

#include "cmcld.h"

/* After cmcld_pkg_create(). Return: 0 or -ENOMEM. */
int cmcld_roll_create(struct cmcld *cmcld);
void cmcld_roll_destroy(struct cmcld *cmcld);

/* Is this one of two members without an arbiter, and would the other get proof of its reset? */
bool cmcld_roll_provable(struct cmcld *cmcld);
/* Sends the roll call that the package manager's last step has begun, if any. */
void cmcld_roll_send(struct cmcld *cmcld);
void cmcld_roll_message(struct cmcld *cmcld, u16 peer, const void *data, size_t size);
/* cmcld->qs has changed. */
void cmcld_roll_probed(struct cmcld *cmcld);

#endif
