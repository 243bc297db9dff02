/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Hosts that a command line names before there is a configuration: NAME or NAME=ADDRESS. */
#ifndef TOCSIN_CMD_HOST_H
#define TOCSIN_CMD_HOST_H

#include <conf/conf.h>
#include <conf/conf_address.h>

#define CMD_HOST_MAX		253
#define CMD_CLUSTER_DEFAULT	"cluster1"

/* A fence device; see cmd_host_fence.h. @agent: NULL: there is none. @param: NAME=VALUE */
struct cmd_fence {
	const char *agent;
	unsigned int param_count;
	const char *param[CONF_FENCE_PARAMS_MAX];
};

/* @address: numeric; empty until it is given or resolved; @lock_lun: NULL, or of -L */
struct cmd_host {
	char name[CMD_HOST_MAX + 1];
	char address[CONF_ADDRESS_TEXT_MAX];
	bool given;
	const char *lock_lun;
	struct cmd_fence fence[CONF_FENCE_DEVICES_MAX];
};

/*
 * @cluster: NULL, or of -c; @server: the name is empty without -q
 * @lock_lun: of the first -L, for the nodes that no -L follows
 * @fence: of the options before the first -n
 */
struct cmd_hosts {
	const char *cluster;
	const char *lock_lun;
	struct cmd_fence fence;
	struct cmd_fence_text *fence_texts;
	struct cmd_host server;
	unsigned int count;
	struct cmd_host node[CONF_NODES_MAX];
};

/* Take -c, -L, -n, -q or a --fence option. Return: 0, or CMD_USAGE after a message. */
int cmd_hosts_option(struct cmd_hosts *hosts, int option, const char *text);

/* NULL: none. */
const char *cmd_hosts_lock_lun(const struct cmd_hosts *hosts, unsigned int node);

/* Can these hosts be a cluster? Return: 0, or CMD_USAGE after a message. */
int cmd_hosts_check(const struct cmd_hosts *hosts);

/**
 * cmd_hosts_resolve - look up the missing addresses; IPv4 is preferred
 * This host gets the address from which it reaches the others, because Debian resolves its own
 * name to a loopback address. It gets none if it is alone.
 * Return: 0, or CMD_FAILED after a message.
 */
int cmd_hosts_resolve(struct cmd_hosts *hosts);

bool cmd_host_is_local(const struct cmd_host *host);

/* Does it accept a TCP connection within some seconds? Return: 0 or -errno. */
int cmd_host_knock(const struct cmd_host *host, u16 port);

#endif
