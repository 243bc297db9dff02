/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Carries the states of guests between the nodes' agents; see guest-state.rst. Only for root. */
#ifndef CMCLCONFD_GUEST_H
#define CMCLCONFD_GUEST_H

#include "cmclconfd.h"

/* "guest-call": sends one of the other two requests to several nodes. */
void clconfd_guest_call(struct ipc_request *request, json_t *args, void *arg);
/* "guest-ask": lets this node's agent answer. */
void clconfd_guest_ask(struct ipc_request *request, json_t *args, void *arg);
/* "guest-get": reads a piece of a bundle. */
void clconfd_guest_get(struct ipc_request *request, json_t *args, void *arg);

#endif
