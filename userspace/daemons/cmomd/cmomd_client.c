// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A new connection from another host may belong to the holder of a token, and that is unknown
 * until its request has arrived.  So a full server does not refuse it: it drops an older
 * connection that has shown no token.
 */
#include "cmomd_client.h"
#include "cmomd_page.h"
#include "cmomd_role.h"
#include "cmomd_who.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <sys/socket.h>

#define REVIEW_US	1000000ULL

/* @first: the newest; dropped clients are not in the list */
struct omd_clients {
	struct omd_client *first;
	unsigned int count;
	sd_event_source *timer;
};

static void host_print(struct omd_client *client, const struct sockaddr_storage *address)
{
	const struct in6_addr *ip6 = &((const struct sockaddr_in6 *)address)->sin6_addr;
	const void *ip = &((const struct sockaddr_in *)address)->sin_addr;
	int family = address->ss_family;

	if (family == AF_INET6 && IN6_IS_ADDR_V4MAPPED(ip6)) {
		family = AF_INET;
		ip = &ip6->s6_addr[12];
	} else if (family == AF_INET6) {
		ip = ip6;
	}
	if (family == AF_INET || family == AF_INET6)
		inet_ntop(family, ip, client->host, sizeof(client->host));
}

void omd_client_identify(struct omd_client *client, int fd)
{
	struct ucred peer = { .uid = (uid_t)-1 };
	struct sockaddr_storage address;
	socklen_t size = sizeof(address);

	if (getpeername(fd, (struct sockaddr *)&address, &size))
		address.ss_family = AF_UNSPEC;
	client->tcp = address.ss_family != AF_UNIX;
	host_print(client, &address);
	size = sizeof(peer);
	if (!client->tcp && getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size))
		peer.uid = (uid_t)-1;
	client->uid = peer.uid;
	client->fd = fd;
}

static bool is_root(const struct omd_client *client)
{
	return !client->tcp && !client->uid;
}

static bool same_origin(const struct omd_client *one, const struct omd_client *other)
{
	return one->tcp == other->tcp && one->uid == other->uid && !strcmp(one->host, other->host);
}

void omd_client_add(struct omd *omd, struct omd_client *client)
{
	struct omd_clients *all = omd->clients;

	for (struct omd_client *other = all->first; other; other = other->next)
		if (same_origin(client, other))
			client->siblings = ++other->siblings;
	client->next = all->first;
	all->first = client;
	if (all->count++)
		return;
	sd_event_source_set_time_relative(all->timer, REVIEW_US);
	sd_event_source_set_enabled(all->timer, SD_EVENT_ONESHOT);
}

void omd_client_remove(struct omd *omd, struct omd_client *client)
{
	struct omd_client **at = &omd->clients->first;

	if (client->dropped)
		return;
	while (*at != client)
		at = &(*at)->next;
	*at = client->next;
	omd->clients->count--;
	for (struct omd_client *other = omd->clients->first; other; other = other->next)
		other->siblings -= same_origin(client, other);
}

/* The HTTP library closes the socket when it finds it shut down; a stream must wake for that. */
static void drop(struct omd *omd, struct omd_client *client)
{
	omd_client_remove(omd, client);
	client->dropped = true;
	shutdown(client->fd, SHUT_RDWR);
	if (client->call)
		omd_streams_wake(omd);
}

/* ---- room ---- */

/* The oldest without a token, of the user or address that has the most connections. */
static struct omd_client *victim(const struct omd_clients *all, const struct omd_client *origin)
{
	struct omd_client *found = NULL;

	for (struct omd_client *client = all->first; client; client = client->next)
		if (!is_root(client) && !*client->token &&
		    (!origin || same_origin(client, origin)) &&
		    (!found || client->siblings >= found->siblings))
			found = client;
	return found;
}

const char *omd_clients_make_room(struct omd *omd, const struct omd_client *who)
{
	const struct omd_clients *all = omd->clients;
	struct omd_client *client;
	unsigned int same = 0;

	for (client = all->first; client; client = client->next)
		same += same_origin(client, who);
	if (same >= OMD_USER_CONNECTIONS && !is_root(who)) {
		client = who->tcp ? victim(all, who) : NULL;
		if (!client)
			return "too many connections: 500 at a time of one user or address are "
			       "the limit";
	} else if (all->count >= OMD_CONNECTIONS_MAX) {
		client = victim(all, NULL);
		if (!client && !(is_root(who) && same < OMD_ROOT_CONNECTIONS))
			return "too many connections: 1000 at a time are the limit";
	}
	if (client)
		drop(omd, client);
	return NULL;
}

/* ---- rights that end ---- */

static bool has_lost_role(const struct omd_client *client)
{
	char why[OMD_TEXT_MAX];

	return client->call && client->call->looks &&
	       !omd_role_allows(client->call, "status", NULL, why);
}

void omd_clients_review(struct omd *omd)
{
	struct token_entry *entries = NULL;
	struct omd_client *client, *next;
	int count = -1;

	for (client = omd->clients->first; client; client = next) {
		const char *user = NULL;

		next = client->next;
		if (*client->token && count < 0)
			count = omd_who_tokens(omd, &entries);
		if (*client->token)
			user = token_user(entries, count, client->token);
		if ((*client->token && (!user || strcmp(user, client->user))) ||
		    has_lost_role(client))
			drop(omd, client);
	}
	free(entries);
}

static int on_review(sd_event_source *source, uint64_t usec, void *arg)
{
	struct omd *omd = arg;

	omd_clients_review(omd);
	if (!omd->clients->count)
		return 0;
	sd_event_source_set_time_relative(source, REVIEW_US);
	return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

int omd_clients_create(struct omd *omd)
{
	int err;

	omd->clients = calloc(1, sizeof(*omd->clients));
	if (!omd->clients)
		return -ENOMEM;
	err = sd_event_add_time_relative(omd->event, &omd->clients->timer, CLOCK_BOOTTIME,
					 REVIEW_US, 0, on_review, omd);
	return err < 0 ? err : 0;
}
