/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ICMP echo, for polls on links without ARP over Ethernet: InfiniBand, tunnels. */
#ifndef CMCLD_LAN_ECHO_H
#define CMCLD_LAN_ECHO_H

#include <conf/conf.h>

/* A non-blocking socket for IPv4 (@family 4) or IPv6 (6) on one interface, or -errno. */
int cmcld_lan_echo_open(u8 family, u32 link);
void cmcld_lan_echo_send(int fd, const struct conf_address *to);
/* Who has answered; false: nobody else. */
bool cmcld_lan_echo_read(int fd, struct conf_address *from);

#endif
