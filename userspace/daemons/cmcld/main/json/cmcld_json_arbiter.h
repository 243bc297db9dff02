/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The quorum server and the lock LUN in the status. */
#ifndef CMCLD_JSON_ARBITER_H
#define CMCLD_JSON_ARBITER_H

#include <base/jsontext.h>

#include "cmcld_snapshot.h"

json_t *cmcld_json_quorum_server(const struct cmcld_snapshot *snapshot);
json_t *cmcld_json_lock_lun(const struct cmcld_snapshot *snapshot);

#endif
