/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ip_tickle in the real-time thread: it tells cmcld_tickle.h what runs here, and passes lists. */
#ifndef CMCLD_CLIENTS_H
#define CMCLD_CLIENTS_H

#include "cmcld.h"

/* Return: 0 or -errno. Without it the other functions do nothing. */
int cmcld_clients_create(struct cmcld *cmcld);
void cmcld_clients_destroy(struct cmcld *cmcld);

/* For each new snapshot. */
void cmcld_clients_look(struct cmcld *cmcld, const struct cmcld_snapshot *snapshot);
/* A new session with a node; a NET_SESSION_CLIENTS. */
void cmcld_clients_greet(struct cmcld *cmcld);
void cmcld_clients_message(struct cmcld *cmcld, u16 peer, const void *data, size_t size);

#endif
