/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Inside lib/ipc: the server, its clients, and who gets a place. */
#ifndef TOCSIN_IPC_SERVER_H
#define TOCSIN_IPC_SERVER_H

#include "ipc_dispatch.h"

#define IPC_REFUSAL_SIZE	160u

/*
 * One client.  Reading takes header and body of one frame and never more, so
 * that a client whose request is under way simply is not read, nor is one that
 * has not taken its answers: what is kept for it has an end.
 */
struct ipc_client {
	struct ipc_conn conn;		/* first: the callbacks cast back */
	struct ipc_client *next, *previous;
	struct ipc_server *server;
	sd_event_source *source;
	int fd;
	u64 active_ns;
	u8 header[4];
	size_t header_have;
	u8 *in;
	size_t in_want, in_have, in_room;
	u8 *out;
	size_t out_from, out_to, out_room;
	bool broken;			/* close as soon as the loop runs */
	bool closing;			/* close when out is empty and rest is taken */
	size_t rest;			/* of a refused request: read, not kept */
};

struct ipc_server {
	struct ipc_server_config config;
	struct ipc_dispatch dispatch;
	sd_event_source *listen_source;
	sd_event_source *idle_source;
	struct ipc_client *clients;
	bool users_wait;		/* a client is not read for its user's answers */
	u64 refused_told_ns;		/* when a refusal was logged; 0: never */
	u64 refused_told;		/* how many there were then */
	int fd;
	bool unlink_path;
};

/* Close it and forget it; its request, if any, is cancelled. */
void ipc_client_close(struct ipc_client *client);

/* Callbacks of the loop and of the dispatcher. */
int ipc_client_event(sd_event_source *source, int fd, u32 events, void *arg);
void ipc_client_send(struct ipc_conn *conn, const char *data, size_t size);
void ipc_client_ended(struct ipc_conn *conn);
bool ipc_client_taken(const struct ipc_conn *conn);

/* Is there a place for one more? Else @why says why not, and what to do. */
bool ipc_place_free(const struct ipc_server *server, const struct ipc_peer *peer,
		    char *why, size_t size);

/* Tell a client that it has no place. The caller closes it. */
void ipc_place_refuse(struct ipc_server *server, int fd, const struct ipc_peer *peer,
		      const char *why);

#endif
