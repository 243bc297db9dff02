/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The nodes exchange the changes of cmomd's tokens (ipc/token_book.h). */
#ifndef CMCLCONFD_TOKENS_H
#define CMCLCONFD_TOKENS_H

#include "cmclconfd.h"

/* "tokens" {} -> {shared, users}: this node's; {shared} -> {}: take in another node's. */
void clconfd_tokens(struct ipc_request *request, json_t *args, void *arg);

/* "share-tokens" -> {nodes: [{name, users, error}]}: exchange with all others now. */
void clconfd_tokens_share(struct ipc_request *request, json_t *args, void *arg);

/* A thread exchanges with each node after a start or a change, until that works. 0 or -errno. */
int clconfd_tokens_start(struct clconfd *daemon);

#endif
