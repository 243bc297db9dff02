/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What it means for the status and for requests that nothing can be committed. */
#ifndef CMCLD_STALL_H
#define CMCLD_STALL_H

#include <base/jsontext.h>

#include "cmcld_request.h"
#include "cmcld_snapshot.h"

#define CMCLD_STALL_TEXT	200

/*
 * Is @request held up, or, if that is NULL, a message to node @peer?  Then @text says why.
 * @snapshot may be NULL.  Return: the remedy, or NULL.
 */
const char *cmcld_stall_blocks(const struct cmcld_snapshot *snapshot,
			       const struct cmcld_request *request, u16 peer,
			       char text[CMCLD_STALL_TEXT]);

/* Complete the JSON of the cluster, or of the node or package at @index.  Return: @json. */
json_t *cmcld_stall_of_cluster(const struct cmcld_snapshot *snapshot, json_t *json);
json_t *cmcld_stall_of_node(const struct cmcld_snapshot *snapshot, int index, json_t *json);
json_t *cmcld_stall_of_package(const struct cmcld_snapshot *snapshot, int index, json_t *json);

#endif
