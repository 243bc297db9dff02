/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The running cmclds and the quorum server during a change. From jobs only. */
#ifndef CMCLCONFD_RUNNING_H
#define CMCLCONFD_RUNNING_H

#include "cmclconfd_peer.h"

/**
 * clconfd_running_ask - an operation of a node's cmcld, repeated for a while after EAGAIN
 * @args: taken over
 * Return: @call->error.
 */
int clconfd_running_ask(struct ipc_job *job, struct clconfd_call *call, const char *op,
			json_t *args);

/**
 * clconfd_running_check - can a node's running cmcld take over the staged configuration?
 * @only: the nodes that take part, for a change without all nodes; else NULL
 * Return: @call->error.
 */
int clconfd_running_check(struct ipc_job *job, struct clconfd_call *call, json_t *only);

/*
 * Is a node's running cmcld a member, rather than waiting for a cluster? The result of @call is its
 * status, without the packages.
 */
bool clconfd_running_member(struct ipc_job *job, struct clconfd_call *call);

/* Does the quorum server of @conf, if any, accept this node's key? 0, or -errno with @why. */
int clconfd_running_qs(const struct clconfd *daemon, const struct conf *conf,
		       char why[CLCONFD_TEXT_MAX]);

#endif
