/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The connected clients: which of them get a place, and which lose it. */
#ifndef CMOMD_CLIENT_H
#define CMOMD_CLIENT_H

#include "cmomd_http.h"

int omd_clients_create(struct omd *omd);

/* Fill in what the socket tells about its peer. */
void omd_client_identify(struct omd_client *client, int fd);

/**
 * omd_clients_make_room - for a new connection; may drop one that has shown no token
 * Return: NULL, or the reason why there is no room.
 */
const char *omd_clients_make_room(struct omd *omd, const struct omd_client *who);

void omd_client_add(struct omd *omd, struct omd_client *client);
void omd_client_remove(struct omd *omd, struct omd_client *client);

/* Drop the clients whose token was removed, or whose role no longer allows their request. */
void omd_clients_review(struct omd *omd);

#endif
