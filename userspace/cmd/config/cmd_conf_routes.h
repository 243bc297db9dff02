/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tries the heartbeat networks that cross a router, before a configuration is installed. */
#ifndef TOCSIN_CMD_CONF_ROUTES_H
#define TOCSIN_CMD_CONF_ROUTES_H

#include "cmd_conf.h"

/*
 * A fault between two addresses that exchange heartbeats already is only a warning, and only
 * cmcheckconf looks for it: it must not block other changes.
 * Return: CMD_OK or CMD_FAILED, faults printed.
 */
int cmd_conf_routes_check(const struct cmd_conf *run);

#endif
