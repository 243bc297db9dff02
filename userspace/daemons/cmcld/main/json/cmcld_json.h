/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The answer to "status" (status.rst) made of a snapshot. */
#ifndef CMCLD_JSON_H
#define CMCLD_JSON_H

#include <base/jsontext.h>

#include "cmcld_paths.h"
#include "cmcld_snapshot.h"

/* Return: a new object; NULL: out of memory. @args: those of the request, or NULL */
json_t *cmcld_json_status(const struct cmcld_snapshot *snapshot, const struct cmcld_paths *paths,
			  const json_t *args);

/* Lists for "holds" and "watch": new arrays, or NULL. Of nodes only what changes seldom. */
json_t *cmcld_json_holds(const struct cmcld_snapshot *snapshot);
json_t *cmcld_json_packages(const struct cmcld_snapshot *snapshot);
json_t *cmcld_json_nodes(const struct cmcld_snapshot *snapshot);

#endif
