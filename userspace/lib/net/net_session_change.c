// SPDX-License-Identifier: GPL-2.0-or-later
/* Other addresses and keys for sessions that go on. */
#include <errno.h>
#include <string.h>

#include "net_session_internal.h"

/* Between the renewals of two paths, so that one of them is connected. */
#define RENEWAL_NS	(2 * BASE_NS_PER_S)

/* Return: true if @own has changed. */
static bool address_take(struct net_address *own, const struct net_address *address, u16 port)
{
	if (own->size == address->size && (!own->size || net_address_same_host(own, address)))
		return false;
	*own = *address;
	net_address_set_port(own, port);
	return true;
}

static int link_renew(struct session_peer *peer, unsigned int path)
{
	session_link_drop(&peer->link[path], "the configuration has changed");
	session_link_exit(&peer->link[path]);
	return session_link_init(peer, path);
}

int net_sessions_readdress(struct net_sessions *sessions,
			   const struct net_address local[NET_SESSION_PATHS_MAX],
			   unsigned int paths)
{
	struct net_session_config *config = &sessions->config;
	bool changed = !sessions->listener;
	int err = 0;

	if (!paths || paths > NET_SESSION_PATHS_MAX)
		return -EINVAL;
	for (unsigned int path = 0; path < NET_SESSION_PATHS_MAX; path++) {
		if (!address_take(&config->local[path], &local[path], config->port))
			continue;
		changed = true;
		for (struct session_peer *peer = sessions->peers; peer; peer = peer->next)
			if (link_renew(peer, path))
				err = -ENOMEM;
	}
	config->paths = paths;
	if (err || !changed)
		return err;
	net_listener_destroy(sessions->listener);
	sessions->listener = NULL;
	return session_listen(sessions);
}

int net_sessions_peer_readdress(struct net_sessions *sessions, u16 id,
				const struct net_address addresses[NET_SESSION_PATHS_MAX])
{
	struct session_peer *peer = session_peer_find(sessions, id);
	int err = peer ? 0 : -ENOENT;

	for (unsigned int path = 0; path < NET_SESSION_PATHS_MAX && !err; path++)
		if (address_take(&peer->address[path], &addresses[path], sessions->config.port))
			err = link_renew(peer, path);
	return err;
}

void net_sessions_rekey(struct net_sessions *sessions, const u8 key[BASE_KEY_SIZE],
			const u8 other[BASE_KEY_SIZE])
{
	bool over = !memcmp(key, other, BASE_KEY_SIZE) &&
		    memcmp(sessions->config.key, sessions->other_key, BASE_KEY_SIZE);
	u64 now_ns = base_clock_ns();

	memcpy(sessions->config.key, key, BASE_KEY_SIZE);
	memcpy(sessions->other_key, other, BASE_KEY_SIZE);
	for (struct session_peer *peer = sessions->peers; peer; peer = peer->next) {
		for (unsigned int path = 0; path < sessions->config.paths; path++) {
			peer->link[path].other_key = false;
			if (over && peer->link[path].channel)
				peer->link[path].expires_ns = now_ns + (path + 1) * RENEWAL_NS;
		}
	}
}
