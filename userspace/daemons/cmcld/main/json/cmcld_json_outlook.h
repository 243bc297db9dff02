/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The fields of the status that say what has failed last, and what the cluster will do next. */
#ifndef CMCLD_JSON_OUTLOOK_H
#define CMCLD_JSON_OUTLOOK_H

#include <base/base_json.h>

#include "cmcld_snapshot.h"

/* Adds them to the package @index in @out, and to its nodes and instances. */
void cmcld_json_outlook(json_t *out, const struct cmcld_snapshot *snapshot, u16 index);

#endif
