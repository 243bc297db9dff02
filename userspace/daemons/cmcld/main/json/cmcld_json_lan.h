/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A node's interfaces and subnets in the status.  @index: in conf_cluster.node. */
#ifndef CMCLD_JSON_LAN_H
#define CMCLD_JSON_LAN_H

#include "cmcld_json.h"

/* One entry for each configured address. */
json_t *cmcld_json_interfaces(const struct cmcld_snapshot *snapshot, int index,
			      const struct cmcld_paths *paths);
/* NULL: it has none. */
json_t *cmcld_json_standbys(const struct cmcld_snapshot *snapshot, int index);
/* NULL: it has not reported them. */
json_t *cmcld_json_subnets(const struct cmcld_snapshot *snapshot, int index);

#endif
