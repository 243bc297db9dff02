/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Moves the node's own addresses and their routes to another interface.  Relocatable
 * addresses are left to cmsrvassistd, which follows: only it knows whether a package is
 * being halted at this moment.
 *
 * These do not move: anything of an interface whose configured address is link-local; /32 and /128
 * addresses of other programs; autoconfigured IPv6 addresses; multipath routes.
 */
#ifndef CMCLD_LAN_MOVE_H
#define CMCLD_LAN_MOVE_H

#include <conf/conf.h>

/* Messages of rtnetlink, one behind the other; all zero: none. */
struct cmcld_lan_list {
	char *bytes;
	size_t used;
};

/*
 * The routes through @link.  They have to be read while it works: the kernel drops them when
 * it is switched off, systemd-networkd when it loses its carrier.  0 or -errno.
 */
int cmcld_lan_routes_read(u32 link, struct cmcld_lan_list *routes);
void cmcld_lan_list_free(struct cmcld_lan_list *list);

/**
 * cmcld_lan_move - put the addresses of @primary on @to, and all that @from has besides
 * @from: 0 if it is gone
 * @saved: routes that are to go through @to, too
 * Return: 0; -errno: the addresses have stayed where they were.
 */
int cmcld_lan_move(const struct conf_interface *primary, u32 from, u32 to,
		   const struct cmcld_lan_list *saved);

#endif
