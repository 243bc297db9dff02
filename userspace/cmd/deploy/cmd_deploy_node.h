/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Nodes that come to an installed cluster, or leave it for good. These return an exit status. */
#ifndef TOCSIN_CMD_DEPLOY_NODE_H
#define TOCSIN_CMD_DEPLOY_NODE_H

#include "cmd_ssh.h"

/**
 * deploy_node_enter - put a prepared host into the configuration, with the networks that it shares
 * @site: its SITE, or NULL
 */
int deploy_node_enter(const struct cmd_host *host, const char *site);

/* @run: shows and runs another command */
struct deploy_retirement {
	const struct cmd_hosts *hosts;
	struct cmd_sudo *sudo;
	bool preview, force;
	int (*run)(const char *const *argv);
};

/* Empties, halts and removes the nodes, and changes the key. A repetition does what is left. */
int deploy_nodes_retire(const struct deploy_retirement *how, const struct conf *conf);

#endif
