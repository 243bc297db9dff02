/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Previews: a request with "preview": true says what it would do, and does nothing.
 * The coordinator's real-time thread copies its state, one preview at a time, which is
 * a memcpy() of half a megabyte; its main thread does the rest (pkg_preview.h).
 */
#ifndef CMCLD_PREVIEW_H
#define CMCLD_PREVIEW_H

#include "cmcld_job.h"

#define CMCLD_PREVIEWS_MAX	32	/* that wait for their turn */

struct cmcld_previews;

struct cmcld_previews *cmcld_previews_create(void);
void cmcld_previews_destroy(struct cmcld_previews *previews);

/**
 * cmcld_preview_start - answer @job with what @wish would do
 * @args: of the request, for the coordinator if that is another node
 * @wish: op, package, node (of LEAVE and JOIN: the one that is to leave or join), force
 */
void cmcld_preview_start(struct cmcld_job *job, json_t *args, const struct cmcld_request *wish);

#endif
