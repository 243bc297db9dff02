/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef NEIGHBOUR_LINK_H
#define NEIGHBOUR_LINK_H

#include "neighbour.h"

/* Hardware address of a link; @fd: any socket. 0, -EAFNOSUPPORT: not Ethernet, -errno. */
int neighbour_link_mac(int fd, u32 link, u8 mac[NEIGHBOUR_MAC]);

/* A packet behind its Ethernet or IPv6 header. False: it claims nothing. */
bool neighbour_arp_parse(const void *data, size_t size, struct neighbour_claim *claim);
bool neighbour_advert_parse(const void *data, size_t size, struct neighbour_claim *claim);

int neighbour_arp_announce(int fd, u32 link, const struct conf_address *address);
int neighbour_arp_ask(int fd, u32 link, const struct conf_address *own,
		      const struct conf_address *address);
int neighbour_arp_open(void);
int neighbour_arp_read(int fd, struct neighbour_claim *claim);

int neighbour_advert_announce(u32 link, const struct conf_address *address);
int neighbour_advert_ask(u32 link, const struct conf_address *address);
int neighbour_advert_open(void);
int neighbour_advert_read(int fd, struct neighbour_claim *claim);

#endif
