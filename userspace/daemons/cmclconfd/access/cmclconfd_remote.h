/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The way of requests from root's commands to the cmexecd of a node. */
#ifndef CMCLCONFD_REMOTE_H
#define CMCLCONFD_REMOTE_H

#include "cmclconfd.h"

/* "node-exec" {node, op, args, timeout_s, address?}, on the node of the command; adds {address}. */
void clconfd_remote_send(struct ipc_request *request, json_t *args, void *arg);
/* "cmexecd" {op, args, timeout_s} -> {answer | refusal}, on the node that does the work. */
void clconfd_remote_take(struct ipc_request *request, json_t *args, void *arg);

#endif
