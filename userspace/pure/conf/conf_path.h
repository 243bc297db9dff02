/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Heartbeat paths, which the manual calls heartbeat networks. A path is one subnet, or it is
 * routed: it has several subnets of one family, and no node has a HEARTBEAT_IP in two of them.
 */
#ifndef TOCSIN_CONF_PATH_H
#define TOCSIN_CONF_PATH_H

#include "conf.h"

/* Part of conf_check(): sets conf_subnet.path. Return: the subnets for which no number is left. */
u32 conf_paths_derive(struct conf_cluster *cluster);

bool conf_has_routed_path(const struct conf *conf);

/* Are these two addresses heartbeat addresses of one path, in different subnets? */
bool conf_path_routes(const struct conf *conf, const struct conf_interface_address *a,
		      const struct conf_interface_address *b);

#endif
