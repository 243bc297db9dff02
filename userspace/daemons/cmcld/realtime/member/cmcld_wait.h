/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a node that is no member waits for: for cmviewcl, the journal and cmruncl. */
#ifndef CMCLD_WAIT_H
#define CMCLD_WAIT_H

#include "cmcld.h"

int cmcld_wait_create(struct cmcld *cmcld);
void cmcld_wait_destroy(struct cmcld *cmcld);

/* Once a second, with each snapshot: fill @wait; log it when it is news, and now and then. */
void cmcld_wait_look(struct cmcld *cmcld, struct cmcld_wait *wait);

#endif
