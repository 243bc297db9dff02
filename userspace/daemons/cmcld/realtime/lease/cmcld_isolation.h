/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Follows the kernel's isolation of this node, and passes it on (membership.rst, Isolation). */
#ifndef CMCLD_ISOLATION_H
#define CMCLD_ISOLATION_H

#include "cmcld.h"

/* Return: 0, -ENOMEM, -ENOSPC. */
int cmcld_isolation_create(struct cmcld *cmcld);
void cmcld_isolation_destroy(struct cmcld *cmcld);

/* The kernel's state or the configuration has changed. */
void cmcld_isolation_wake(struct cmcld *cmcld);
/* Sees each request first. Return: true if it has been refused. */
bool cmcld_isolation_request(struct cmcld *cmcld, const struct cmcld_request *request);
void cmcld_isolation_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot);

#endif
