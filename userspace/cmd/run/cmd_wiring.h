/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Option -w of cmruncl and cmrunnode: probe the networks before nodes start. */
#ifndef TOCSIN_CMD_WIRING_H
#define TOCSIN_CMD_WIRING_H

#include <base/jsontext.h>

/* Reads the argument of -w. Return: CMD_OK, or CMD_USAGE after a message. */
int cmd_wiring_option(const char *text, bool *full);

/**
 * cmd_wiring_check - does each of @nodes reach each of @peers on all subnets that they share,
 * and on all heartbeat networks? Both are arrays of names. Only configured addresses count.
 * Return: CMD_OK, or CMD_FAILED after a message for each fault.
 */
int cmd_wiring_check(const json_t *nodes, const json_t *peers);

#endif
