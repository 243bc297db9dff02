/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What lost sessions mean for the status and for requests. */
#ifndef CMCLD_STALL_H
#define CMCLD_STALL_H

#include <base/jsontext.h>

#include "cmcld_request.h"
#include "cmcld_snapshot.h"

#define CMCLD_STALL_TEXT	200

/*
 * Does a lost session hold up @request, or, if that is NULL, a message to node @peer?  Then
 * @text says which.  @snapshot may be NULL.
 */
bool cmcld_stall_blocks(const struct cmcld_snapshot *snapshot, const struct cmcld_request *request,
			u16 peer, char text[CMCLD_STALL_TEXT]);

/* Complete the JSON of the node at @index, or of a package.  Return: @json. */
json_t *cmcld_stall_of_node(const struct cmcld_snapshot *snapshot, int index, json_t *json);
json_t *cmcld_stall_of_package(const struct cmcld_snapshot *snapshot, json_t *json);

#endif
