/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_ADDRESS_H
#define CMSRVASSISTD_ADDRESS_H

#include "cmsrvassistd.h"

struct nl_route_address;

int assistd_address_add(const struct conf_address *address, char ifname[16]);
/* The same, after removing it from wherever it is. */
int assistd_address_renew(const struct conf_address *address, char ifname[16]);
/* Interfaces that carry it: their indexes. Return: how many, or -errno. */
int assistd_address_links(const struct conf_address *address, u32 *link, u32 max);
/* From whatever interfaces carry it, and its barrier. Return: how many did, or -errno. */
int assistd_address_remove(const struct conf_address *address);
/* Move it to where the node's own address in its subnet is. Return: its interface, or 0. */
u32 assistd_address_follow(const struct conf_address *address,
			   const struct nl_route_address *all, int count);

#endif
