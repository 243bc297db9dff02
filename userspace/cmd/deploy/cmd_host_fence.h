/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The fence devices of the hosts on a command line. */
#ifndef TOCSIN_CMD_HOST_FENCE_H
#define TOCSIN_CMD_HOST_FENCE_H

#include "cmd_host.h"

#include <getopt.h>

enum { CMD_FENCE_AGENT = 1100, CMD_FENCE_PARAM, CMD_FENCE_FILE };

#define CMD_FENCE_LONGS \
	{ "fence-agent", required_argument, NULL, CMD_FENCE_AGENT }, \
	{ "fence-param", required_argument, NULL, CMD_FENCE_PARAM }, \
	{ "fence-file", required_argument, NULL, CMD_FENCE_FILE }

#define CMD_FENCE_HELP(indent) \
	"  --fence-agent NAME\n" \
	indent "the agent of a fence device, such as fence_ipmilan\n" \
	"  --fence-param NAME=VALUE\n" \
	indent "a parameter of that agent; once for each\n" \
	"  --fence-file FILE\n" \
	indent "further parameters, one NAME=VALUE a line; use it for passwords.\n" \
	indent "It may have comments; quote a value that has a blank before a #.\n" \
	indent "Before the first -n these three apply to all nodes, and after a -n\n" \
	indent "only to that node. A node that replaces the common agent gets none of\n" \
	indent "the common parameters.\n"

/* Take one of these options. Return: 0, or CMD_USAGE after a message without a value. */
int cmd_fence_option(struct cmd_hosts *hosts, int option, const char *text);

/**
 * cmd_fence_settle - give each node its devices, after the last option and node
 * @installed: may be NULL. A node keeps its devices, unless options after its -n replace the first.
 * Return: 0, or CMD_USAGE after a message.
 */
int cmd_fence_settle(struct cmd_hosts *hosts, const struct conf *installed);

/* The parameters as a file in memory, for --fence-file. Return: its descriptor, or -errno. */
int cmd_fence_file(const struct cmd_fence *fence);

/* Wipes and frees what was read. */
void cmd_fence_free(struct cmd_hosts *hosts);

#endif
