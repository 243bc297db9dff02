/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the nodes that small packets reach, but not those of the full MTU.  It uses ICMP echo. */
#ifndef CMCLD_MTU_H
#define CMCLD_MTU_H

#include <base/jsontext.h>

#include "cmcld_snapshot.h"

struct cmcld_mtu;

/* Starts a thread.  Return: NULL on failure. */
struct cmcld_mtu *cmcld_mtu_create(void);
/* NULL is taken. */
void cmcld_mtu_destroy(struct cmcld_mtu *mtu);

/* The nodes that are connected in @snapshot are tried from now on. */
void cmcld_mtu_look(struct cmcld_mtu *mtu, const struct cmcld_snapshot *snapshot);
/* Adds "large_packets_lost" to their entries. */
void cmcld_mtu_report(struct cmcld_mtu *mtu, json_t *status);

#endif
