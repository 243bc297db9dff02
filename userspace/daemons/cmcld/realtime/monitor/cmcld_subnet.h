/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The network manager in the real-time thread: it passes states between this node's LAN
 * thread and the other nodes, and tells the package manager which packages lack a subnet.
 */
#ifndef CMCLD_SUBNET_H
#define CMCLD_SUBNET_H

#include "cmcld.h"

/* Return: 0 or -errno. Without it all the other functions do nothing. */
int cmcld_subnet_create(struct cmcld *cmcld);
void cmcld_subnet_destroy(struct cmcld *cmcld);

/* cmcld->conf is a newer configuration. */
void cmcld_subnet_configure(struct cmcld *cmcld);
/* A view was installed. */
void cmcld_subnet_view(struct cmcld *cmcld);
/* A new session with a node; a NET_SESSION_LAN from it. */
void cmcld_subnet_greet(struct cmcld *cmcld, u16 peer);
void cmcld_subnet_message(struct cmcld *cmcld, u16 peer, const void *data, size_t size);

/* CMCLD_OP_INTERFACE; the reply comes when it has been carried out. */
void cmcld_subnet_request(struct cmcld *cmcld, const struct cmcld_request *request);

/* While a tie may be near: why this node cannot reach the packages' clients; else NULL. */
const char *cmcld_subnet_stranded(const struct cmcld *cmcld);
void cmcld_subnet_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot);

#endif
