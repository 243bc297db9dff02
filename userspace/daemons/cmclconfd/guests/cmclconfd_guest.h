/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Carries the states of guests between the nodes' agents; see guest-state.rst. Only for root. */
#ifndef CMCLCONFD_GUEST_H
#define CMCLCONFD_GUEST_H

#include "cmclconfd.h"

/* "guest-call" {nodes, timeout_s, ...} -> by node, the answer to one of the next two requests */
void clconfd_guest_call(struct ipc_request *request, json_t *args, void *arg);
/* "guest-ask" {domain, request, from, timeout_s} -> {answer} of this node's agent */
void clconfd_guest_ask(struct ipc_request *request, json_t *args, void *arg);
/* "guest-get" {domain, bundle, offset} -> {data in hexadecimal} */
void clconfd_guest_get(struct ipc_request *request, json_t *args, void *arg);

#endif
