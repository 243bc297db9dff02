/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which subnets interfaces, nodes and packages have: bit masks over conf_cluster.subnet. */
#ifndef TOCSIN_CONF_SUBNET_H
#define TOCSIN_CONF_SUBNET_H

#include "conf.h"

u32 conf_interface_subnets(const struct conf_interface *interface);
u32 conf_node_subnets(const struct conf_node *node);
u32 conf_monitored_subnets(const struct conf_package *package);
bool conf_node_has_standby(const struct conf_node *node);

/* Does the package use its addresses in @subnet on this node? See ip_subnet_node. */
bool conf_subnet_applies(const struct conf *conf, const struct conf_package *package,
			 const struct conf_address *subnet, const char *node);

#endif
