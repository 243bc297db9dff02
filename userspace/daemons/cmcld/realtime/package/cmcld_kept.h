/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Keeps the records that outlive a cluster (pkg/pkg_kept.h) in this node's files. */
#ifndef CMCLD_KEPT_H
#define CMCLD_KEPT_H

#include <pkg/pkg_kept.h>

#include "cmcld.h"

/* @detached is derived from the others, for the daemons that read it.  NULL: nothing is saved. */
struct cmcld_kept_places {
	const char *file;
	const char *copy;
	const char *detached;
};

/* Reads the files, and gives them to the package manager.  Return: 0 or -errno. */
int cmcld_kept_create(struct cmcld *cmcld, const struct cmcld_kept_places *places);
void cmcld_kept_destroy(struct cmcld *cmcld);

/* Return: true if the files have the current records; else a write is under way, if it can be. */
bool cmcld_kept_save(struct cmcld *cmcld);
/* After that: pkg_saved_digest() of the saved records. */
u64 cmcld_kept_digest(const struct cmcld *cmcld, u64 incarnation);

/* Forgets what the members have confirmed so far. */
void cmcld_kept_ask_anew(struct cmcld *cmcld);
/* Asks the members what they have saved.  Return: one that lacks the current records; 0: none. */
u16 cmcld_kept_lacking(struct cmcld *cmcld);
/* A NET_SESSION_KEPT message. */
void cmcld_kept_message(struct cmcld *cmcld, u16 from, const void *data, size_t size);

#endif
