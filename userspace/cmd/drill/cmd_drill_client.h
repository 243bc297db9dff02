/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The client of a drill: cmservice --client on a node, followed by a thread. */
#ifndef TOCSIN_CMD_DRILL_CLIENT_H
#define TOCSIN_CMD_DRILL_CLIENT_H

#include "cmd_drill.h"

struct drill_client;

/* Returns after the first attempt. Return: NULL if the drill has no client. */
struct drill_client *drill_client_start(struct drill *drill, const char *node);
struct drill_tally drill_client_tally(struct drill_client *client);
/* Frees @client, which may be NULL. */
void drill_client_stop(struct drill_client *client);
/* Return: the result of one attempt on @node. */
struct drill_tally drill_client_try(struct drill *drill, const char *node);
/* Return: where the client of a step on @node runs; if possible a node that can run it. */
const char *drill_client_node(struct drill *drill, const char *node);
/* Sets @drill->clientless. Fails the present step if some step has no node for its client. */
bool drill_client_check(struct drill *drill);

#endif
