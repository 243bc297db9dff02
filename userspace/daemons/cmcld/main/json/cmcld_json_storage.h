/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Volume groups, disks and file systems of a package, for the answer to "status". */
#ifndef CMCLD_JSON_STORAGE_H
#define CMCLD_JSON_STORAGE_H

#include <base/jsontext.h>

#include "cmcld_snapshot.h"

/* @is_up: the package runs, and so has them. Return: a new array, or NULL. */
json_t *cmcld_json_storage(const struct conf *conf, const struct conf_package *package,
			   bool is_up);

/* Puts what the nodes have reported into @package, which has "storage" and "nodes" already. */
void cmcld_json_storage_state(json_t *package, const struct cmcld_snapshot *snapshot, int index);

#endif
