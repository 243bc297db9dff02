/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Interfaces as rtnetlink has them.  Each call may wait for the kernel's RTNL lock. */
#ifndef CMCLD_LAN_LINK_H
#define CMCLD_LAN_LINK_H

#include <lan/lan.h>

/**
 * struct cmcld_lan_link
 * @index: the kernel's; 0: there is no such interface
 * @status: as in struct lan_link
 * @neighbours: it speaks ARP and neighbour discovery over Ethernet
 * @blind_bond: a bond that monitors none of its ports
 */
struct cmcld_lan_link {
	u32 index;
	u8 status;
	bool neighbours;
	bool blind_bond;
};

/* All: 0 or -errno. A missing interface is no error. */
int cmcld_lan_link_read(const char *name, struct cmcld_lan_link *link);
int cmcld_lan_link_raise(u32 index);
/* Keep an interface from answering ARP for the addresses of others (arp_ignore). */
int cmcld_lan_link_quiet(const char *name);

/* A socket that is readable when links or addresses have changed, or -errno. */
int cmcld_lan_news_open(void);
/* Tell of routes as well, or no longer. */
void cmcld_lan_news_routes(int fd, bool wanted);
/* Empty it. Return: there was news of more than routes. */
bool cmcld_lan_news_read(int fd);

#endif
