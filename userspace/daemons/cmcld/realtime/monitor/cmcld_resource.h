/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Generic resources.  This node's values decide which packages it can run; those of the other
 * nodes are only shown.
 */
#ifndef CMCLD_RESOURCE_H
#define CMCLD_RESOURCE_H

#include "cmcld.h"

int cmcld_resource_create(struct cmcld *cmcld);
void cmcld_resource_destroy(struct cmcld *cmcld);

/* Takes over cmcld->conf.  Call it after pkg_configure(), before the next event. */
void cmcld_resource_configure(struct cmcld *cmcld);

/* Sets a value on this node.  Return: 0, or ENOENT. */
int cmcld_resource_set(struct cmcld *cmcld, const char *name, s32 value);
/* What this node's monitor does. @index: of its block in the cluster file */
void cmcld_resource_monitor_set(struct cmcld *cmcld, u16 index, struct cmcld_monitor_status status);
/* A NET_SESSION_RESOURCE message. */
void cmcld_resource_message(struct cmcld *cmcld, u16 from, const void *message, size_t size);
/* Fills the resources of a snapshot whose nodes are filled already. */
void cmcld_resource_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot);

/* Tells the package manager again which packages have their resources. */
void cmcld_resource_judge(struct cmcld *cmcld);

#endif
