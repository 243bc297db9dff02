/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The addresses that an agent on the node @self can use, as new arrays of texts. */
#ifndef CMCLD_JSON_REACH_H
#define CMCLD_JSON_REACH_H

#include <base/base_json.h>
#include <conf/conf.h>

/* Those of the node @id: by heartbeat network, then the stationary ones in common subnets. */
json_t *cmcld_json_reach_node(const struct conf *conf, u16 self, u16 id);
/* Those that @package, which may be NULL, has when it runs on @self. */
json_t *cmcld_json_reach_package(const struct conf *conf, u16 self,
				 const struct conf_package *package);

#endif
