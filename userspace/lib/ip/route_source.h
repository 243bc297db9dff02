/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Routes that name an address as their preferred source ("src"), as IPsrcaddr makes them. */
#ifndef TOCSIN_ROUTE_SOURCE_H
#define TOCSIN_ROUTE_SOURCE_H

#include <conf/conf.h>

/*
 * Takes @address out of all routes, because the kernel deletes an IPv4 route together with its
 * source. A route to a subnet gets the node's own address in that subnet. Other routes get none.
 * Return: how many routes were changed, or -errno.
 */
int route_source_release(const struct conf_address *address);

#endif
