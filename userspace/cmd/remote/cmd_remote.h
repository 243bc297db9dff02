/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Requests to the cmexecd of the cluster's nodes, by way of this node's cmclconfd. */
#ifndef TOCSIN_CMD_REMOTE_H
#define TOCSIN_CMD_REMOTE_H

#include "cmd.h"

#include <base/base_json.h>
#include <conf/conf.h>
#include <ipc/ipc_bytes.h>
#include <ipc/ipc_job.h>

#define REMOTE_ID_SIZE	17

/**
 * struct remote_node - used by one thread at a time
 * @chosen: the command works on it
 * @away: the last request did not get through
 * @error: why the last request failed
 */
struct remote_node {
	char name[CONF_NAME_MAX + 1];
	char address[64];
	bool chosen;
	bool away;
	char error[IPC_JOB_TEXT_MAX];
};

/* @self: among @node */
struct remote {
	struct conf *conf;
	struct remote_node *self;
	struct remote_node node[CONF_NODES_MAX];
};

/* The arguments of -n. */
struct remote_names {
	unsigned int count;
	const char *name[CONF_NODES_MAX];
};

#define remote_each_chosen(remote, at) \
	for (struct remote_node *at = (remote)->node; at < (remote)->node + CONF_NODES_MAX; at++) \
		if (at->chosen)

/* These three return CMD_OK, or an exit status after a message. */
int remote_names_add(struct remote_names *names, const char *name);
/* Only for root. Chooses the nodes with these names, or without any all. */
int remote_open(struct remote *remote, const struct remote_names *names);
int remote_find(struct remote *remote, const char *name, struct remote_node **node);
void remote_close(struct remote *remote);

/**
 * remote_call - one request; from any thread
 * @args: taken over
 * Return: the answer, which the caller drops; NULL: see @node->error.
 */
json_t *remote_call(struct remote_node *node, const char *op, json_t *args,
		    unsigned int timeout_s);

/* "node NAME: <its error>" as a message; returns CMD_FAILED. */
int remote_complain(const struct remote_node *node);

/* Call @work for each chosen node, several at a time, each in a thread. */
void remote_in_parallel(struct remote *remote, void (*work)(struct remote_node *node, void *arg),
			void *arg);

/* Nodes that do not answer are named, and no longer chosen. Return: CMD_FAILED if there are any. */
int remote_reach(struct remote *remote);

/* A name for a command or a copy. */
void remote_id(char id[REMOTE_ID_SIZE]);

#endif
