/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Relocatable addresses that are not well, of all packages of the cluster: those here as
 * cmsrvassistd sees them, those elsewhere as the cmcld there tells.  For readers only:
 * nothing is decided by it.
 */
#ifndef CMCLD_ADDRESS_H
#define CMCLD_ADDRESS_H

#include <assist/assist.h>

#include "cmcld.h"

/* Return: 0, -ENOMEM. Reads the hardware addresses of this node's interfaces. */
int cmcld_address_create(struct cmcld *cmcld);
void cmcld_address_destroy(struct cmcld *cmcld);

/* ASSIST_ADDRESS of @package. */
void cmcld_address_news(struct cmcld *cmcld, u16 package, const struct assist_message *news);
/* cmsrvassistd was connected to anew: what is still so will be told again. */
void cmcld_address_forget(struct cmcld *cmcld);

/* A session with @peer began: both tell what there is. */
void cmcld_address_greet(struct cmcld *cmcld, u16 peer);
/* NET_SESSION_ADDRESS from @peer; what is malformed changes nothing. */
void cmcld_address_message(struct cmcld *cmcld, u16 peer, const void *data, size_t size);

void cmcld_address_snapshot(const struct cmcld *cmcld, struct cmcld_address_list *out);

#endif
