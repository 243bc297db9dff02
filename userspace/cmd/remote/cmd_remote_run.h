/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A command on a node, followed to its end. */
#ifndef TOCSIN_CMD_REMOTE_RUN_H
#define TOCSIN_CMD_REMOTE_RUN_H

#include "cmd_remote.h"

/**
 * struct remote_run
 * @argv: ended by NULL. A single word is a line for /bin/sh.
 * @timeout_s: 0: none
 * @take: gets the output; @fd: 1 or 2. It returns 0, or -errno to end the command.
 */
struct remote_run {
	char *const *argv;
	unsigned int timeout_s;
	int (*take)(void *arg, int fd, const char *data, size_t size);
	void *arg;
};

/* Return: its exit status; else @node->error is set: -ETIMEDOUT, -EINTR, -EIO, or that of @take. */
int remote_run(struct remote_node *node, const struct remote_run *run);

/* The same, but each line of the output is printed behind the node's name. */
int remote_run_lines(struct remote_node *node, const struct remote_run *run);
/* @code: of these two. Return: CMD_OK, or CMD_FAILED after a message. */
int remote_run_judge(const struct remote_node *node, int code);
/* @argv as cmexecd gets it. */
json_t *remote_words(char *const *argv);

/* From now on SIGINT, SIGTERM and SIGHUP end the commands on the nodes, too. */
void remote_signals_catch(void);
bool remote_signalled(void);
/* If one of them has come, end this program by it. Later ones end it at once. */
void remote_signals_obey(void);

/* Read the argument of -t. Return: CMD_OK, or CMD_USAGE after a message. */
int remote_timeout_parse(const char *text, unsigned int *seconds);

#endif
