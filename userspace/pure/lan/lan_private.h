/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the files of this node's half share. */
#ifndef LAN_PRIVATE_H
#define LAN_PRIVATE_H

#include <conf/conf_subnet.h>
#include "lan.h"

static inline u32 lan_configured(const struct lan_node *node, u8 i)
{
	return conf_interface_subnets(&node->plan.node.interface[i]);
}

static inline bool lan_usable(const struct lan_node *node, u8 i)
{
	return node->interface[i].link.status == LAN_UP && !(node->plan.disabled >> i & 1);
}

/* Subnets that have somebody to poll. */
u32 lan_polled(const struct lan_node *node);

#endif
