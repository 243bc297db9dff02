/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the network manager sends and receives: polls, beacons, announcements. */
#ifndef CMCLD_LAN_POLL_H
#define CMCLD_LAN_POLL_H

#include "cmcld_lan_link.h"

enum { CMCLD_LAN_ARP, CMCLD_LAN_ADVERT, CMCLD_LAN_BEACON, CMCLD_LAN_SOCKETS };

/* Sockets are negative until they are needed. @echo: by interface, IPv4 and IPv6. */
struct cmcld_lan_poll {
	struct lan_node *node;
	const struct cmcld_lan_link *link;
	bool warned;
	int fd[CMCLD_LAN_SOCKETS];
	int echo[CONF_INTERFACES_MAX][2];
};

void cmcld_lan_poll_init(struct cmcld_lan_poll *poll, struct lan_node *node,
			 const struct cmcld_lan_link *link);
void cmcld_lan_poll_exit(struct cmcld_lan_poll *poll);
/* Open what @plan needs. Subnets that cannot be polled are taken out of it. */
void cmcld_lan_poll_prepare(struct cmcld_lan_poll *poll, struct lan_plan *plan);

/* Send the polls and beacons of a round; tell the library what has arrived. */
void cmcld_lan_poll_send(struct cmcld_lan_poll *poll);
void cmcld_lan_poll_collect(struct cmcld_lan_poll *poll);
/* Announce the addresses that an interface has, except relocatable ones. */
void cmcld_lan_poll_announce(const struct cmcld_lan_poll *poll, u8 interface);

#endif
