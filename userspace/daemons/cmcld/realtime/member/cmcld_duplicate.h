/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Two machines claim to be one node: gives way, or tells all (membership.rst, rule 18). */
#ifndef CMCLD_DUPLICATE_H
#define CMCLD_DUPLICATE_H

#include "cmcld.h"

/*
 * Call it before anything is sent from this node's addresses.
 * Return: 0; -ENOTUNIQ: this node runs on another machine, as @error says; -errno.
 */
int cmcld_duplicate_create(struct cmcld *cmcld, char error[CMCLD_CONFIG_TEXT_MAX]);
void cmcld_duplicate_destroy(struct cmcld *cmcld);

/* cmcld->conf is another one; @key: the new keys, or NULL. */
void cmcld_duplicate_configure(struct cmcld *cmcld, const struct base_key key[2]);
void cmcld_duplicate_message(struct cmcld *cmcld, u16 peer, const void *data, size_t size);
void cmcld_duplicate_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot);

#endif
