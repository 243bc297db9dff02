/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds a path that drops large packets without telling the sender. */
#ifndef TOCSIN_PATH_MTU_H
#define TOCSIN_PATH_MTU_H

#include <conf/conf.h>

/**
 * path_mtu_lost - send ICMP echoes of the route's MTU, and small ones
 * Context: needs CAP_NET_RAW; blocks for up to 3 s.
 * Return: that MTU if only the small ones are answered; else 0, also if nothing can be sent.
 */
int path_mtu_lost(const struct conf_address *to);

/* Is a small echo answered? Context: needs CAP_NET_RAW; blocks for up to 0.5 s. */
bool path_echoes(const struct conf_address *to);

#endif
