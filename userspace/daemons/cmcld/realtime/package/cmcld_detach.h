/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Detached packages (pkg/pkg_detach.h): has their records saved on this node, and lets
 * this node leave without its packages once all nodes have confirmed that they do the same.
 */
#ifndef CMCLD_DETACH_H
#define CMCLD_DETACH_H

#include "cmcld.h"

/* After cmcld_kept_create(); if that saves nothing, no node can detach.  Return: 0 or -errno. */
int cmcld_detach_create(struct cmcld *cmcld);
void cmcld_detach_destroy(struct cmcld *cmcld);

/* A package's record or the view has changed. */
void cmcld_detach_changed(struct cmcld *cmcld);
/* A NET_SESSION_DETACHED message. */
void cmcld_detach_message(struct cmcld *cmcld, u16 from, const void *data, size_t size);

/**
 * cmcld_detach_request - look at a request before anybody else
 * Return: true if it is dealt with, and gets its answer from here: CMCLD_OP_DETACH, and
 * requests that must be refused because of detached packages.
 */
bool cmcld_detach_request(struct cmcld *cmcld, const struct cmcld_request *request);
void cmcld_detach_cancel(struct cmcld *cmcld, u64 id);

#endif
