/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMCLD_LINK_H
#define CMCLD_LINK_H

#define CMCLD_LINK_DIR	"/sys/class/net"

/**
 * cmcld_link_status - can an interface of this node carry anything?
 * It asks no netlink, which may stall (kernel-module.rst, Renewals).
 * @dir: CMCLD_LINK_DIR, or a test's
 * Return: "up"; "down", also when there is no such interface; "unknown"
 */
const char *cmcld_link_status(const char *dir, const char *name);

#endif
