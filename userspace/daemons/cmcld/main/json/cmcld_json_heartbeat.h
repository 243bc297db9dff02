/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The module's counters in the status. */
#ifndef CMCLD_JSON_HEARTBEAT_H
#define CMCLD_JSON_HEARTBEAT_H

#include <base/jsontext.h>
#include <conf/conf.h>

#include "cmcld_paths.h"

/* Return: a new object, the field "heartbeat". */
json_t *cmcld_json_heartbeat(const struct nl_stats *stats, const struct conf *conf);

#endif
