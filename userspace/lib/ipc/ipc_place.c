// SPDX-License-Identifier: GPL-2.0-or-later
/* Who gets a connection: no user can shut out the others, nor all of them root. */
#include "ipc_server.h"

#include <base/base_log.h>

#include <arpa/inet.h>
#include <stdlib.h>
#include <sys/socket.h>

#define REFUSED_LOG_NS	(60 * BASE_NS_PER_S)

static unsigned int part_of(unsigned int clients_max, unsigned int divisor)
{
	return clients_max / divisor ? clients_max / divisor : 1;
}

/* @user: of this uid; else of all but root. */
static unsigned int clients_of(const struct ipc_server *server, const uid_t *user)
{
	const struct ipc_client *client;
	unsigned int count = 0;

	for (client = server->clients; client; client = client->next)
		count += user ? client->conn.peer.uid == *user : client->conn.peer.uid != 0;
	return count;
}

bool ipc_place_free(const struct ipc_server *server, const struct ipc_peer *peer,
		    char *why, size_t size)
{
	unsigned int max = server->config.clients_max, user_max = part_of(max, 8);
	unsigned int root_max = part_of(max, 4);

	if (server->dispatch.stats.clients >= max)
		base_str_print(why, size, "all %u connections are in use; end some of them "
			       "(ss -xp shows whose they are)", max);
	else if (peer->uid && clients_of(server, &peer->uid) >= user_max)
		base_str_print(why, size, "user %u has %u connections already, which is the "
			       "limit; end some of them (ss -xp shows them), or ask as root",
			       (unsigned int)peer->uid, user_max);
	else if (peer->uid && clients_of(server, NULL) + root_max >= max)
		base_str_print(why, size, "the connections for users are all in use, the last "
			       "%u are for root; try again, or ask as root", root_max);
	else
		return true;
	return false;
}

/* The first one, then one line a minute: whoever asks may ask often. */
static void refusal_log(struct ipc_server *server, const struct ipc_peer *peer,
			const char *why)
{
	u64 now = base_clock_ns(), refused = server->dispatch.stats.refused_full;

	if (server->refused_told_ns && now - server->refused_told_ns < REFUSED_LOG_NS)
		return;
	base_log(BASE_LOG_WARNING, "A local connection of user %u, process %d was refused: %s. "
		 "Refused since the last such line: %llu", (unsigned int)peer->uid,
		 (int)peer->pid, why, (unsigned long long)(refused - server->refused_told));
	server->refused_told_ns = now;
	server->refused_told = refused;
}

/* An error reply before any request; the socket's own buffer takes it. */
void ipc_place_refuse(struct ipc_server *server, int fd, const struct ipc_peer *peer,
		      const char *why)
{
	json_t *reply = utf8_pack("{s:s,s:i}", "error", why, "code", EBUSY);
	char *text = reply ? json_dumps(reply, JSON_COMPACT) : NULL;
	u32 length = text ? htonl((u32)strlen(text)) : 0;

	json_decref(reply);
	server->dispatch.stats.refused_full++;
	refusal_log(server, peer, why);
	if (text && send(fd, &length, sizeof(length), MSG_NOSIGNAL | MSG_DONTWAIT) > 0)
		send(fd, text, strlen(text), MSG_NOSIGNAL | MSG_DONTWAIT);
	free(text);
}
