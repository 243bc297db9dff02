/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The guest agent's requests to other nodes, by way of cmclconfd. Both return an exit code. */
#ifndef CMSERVICE_TRANSFER_H
#define CMSERVICE_TRANSFER_H

/* Print a line for each of @nodes, which end with NULL; see peers_request in the agent. */
int service_transfer_ask(const char *domain, const char *request, const char *seconds,
			 char *const *nodes);
/* Copy the @bundle "state" or "offer" of @node to the standard output. */
int service_transfer_get(const char *domain, const char *bundle, const char *node);

#endif
