// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Stands in for tocsin.ko, so that whole cmclds run in network namespaces: the real kmod/core,
 * with a thread that carries its heartbeats over UDP. The authenticator is a piece of the key.
 * A TOC ends the process with status 99.
 */
#define nl_attach	fake_attach
#define nl_key_set	fake_key_set
#define nl_peer_set	fake_peer_set
#define nl_stats_get	fake_stats_get
#include "../unit/cmcld/cmcld_fake_nl.h"
#undef nl_attach
#undef nl_key_set
#undef nl_peer_set
#undef nl_stats_get

#include <netinet/in.h>

#include "core_state.h"

__typeof__(fake_attach) nl_attach;
__typeof__(fake_key_set) nl_key_set;
__typeof__(fake_peer_set) nl_peer_set;
__typeof__(fake_stats_get) nl_stats_get;

#define SIGNED_SIZE	(CORE_HB_SIZE - CORE_MAC_SIZE)

static struct sockaddr_in remote[CORE_NODE_ID_MAX + 1][CORE_PATHS_MAX];
static u8 keys[TOCSIN_KEY_SLOTS][CORE_MAC_SIZE];
static int signs = -1, fd;
static u64 refused;
static u16 self;

static void send_all(struct nl *nl, u64 now)
{
	u8 buf[CORE_HB_SIZE];

	for (u16 id = 1; id <= CORE_NODE_ID_MAX; id++) {
		for (u8 path = 0; core_transmit(nl->core, id, path, now, buf) > 0; path++) {
			memcpy(buf + SIGNED_SIZE, keys[signs], CORE_MAC_SIZE);
			sendto(fd, buf, sizeof(buf), 0, (struct sockaddr *)&remote[id][path],
			       sizeof(remote[id][path]));
		}
	}
}

static void receive_all(struct nl *nl)
{
	struct sockaddr_in from;
	socklen_t size = sizeof(from);
	u8 buf[CORE_HB_SIZE];
	struct core_hb hb;

	while (recvfrom(fd, buf, sizeof(buf), 0, (struct sockaddr *)&from, &size) == sizeof(buf)) {
		if (memcmp(buf + SIGNED_SIZE, keys[0], CORE_MAC_SIZE) &&
		    memcmp(buf + SIGNED_SIZE, keys[1], CORE_MAC_SIZE))
			refused++;
		else if (core_hb_decode(buf, &hb) == CORE_DROP_NONE &&
			 from.sin_addr.s_addr == remote[hb.src][hb.path].sin_addr.s_addr)
			core_receive(nl->core, 0, hb.path, base_clock_ns(), buf);
	}
}

static void beat(struct nl *nl)
{
	static u64 sent_ns;
	u64 now = base_clock_ns();

	if (signs >= 0 && now - sent_ns >= nl->core->config.interval_ns) {
		sent_ns = now;
		send_all(nl, now);
	}
	core_tick(nl->core, now);
	if (nl->dead || core_check(nl->core, now) != CORE_VERDICT_NONE)
		_exit(99);
	receive_all(nl);
	fake_events(nl);
}

static void *carry(void *arg)
{
	for (;;) {
		poll(NULL, 0, FAKE_TICK_MS);
		pthread_mutex_lock(&fake_lock);
		if (fake_node[self])
			beat(fake_node[self]);
		pthread_mutex_unlock(&fake_lock);
	}
	return NULL;
}

int nl_attach(struct nl *nl, const struct nl_config *config, u64 *incarnation)
{
	struct sockaddr_in any = { .sin_family = AF_INET, .sin_port = htons(CORE_PORT_DEFAULT) };
	int err = fake_attach(nl, config, incarnation);

	self = nl->id;
	nl->released = getenv("RELEASED_MODULE");
	fd = socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK, 0);
	if (!err && bind(fd, (struct sockaddr *)&any, sizeof(any)))
		err = -errno;
	return err ? err : -pthread_create(&fake_thread, NULL, carry, NULL);
}

int nl_key_set(struct nl *nl, u8 slot, u32 key_id, const u8 key[TOCSIN_KEY_SIZE], bool transmit)
{
	pthread_mutex_lock(&fake_lock);
	memcpy(keys[slot], key, CORE_MAC_SIZE);
	if (transmit || signs == slot)
		signs = transmit ? slot : -1;
	pthread_mutex_unlock(&fake_lock);
	return 0;
}

int nl_peer_set(struct nl *nl, u16 id, const char *name, const struct nl_path_address *path,
		u8 paths)
{
	pthread_mutex_lock(&fake_lock);
	for (u8 i = 0; i < paths; i++) {
		memcpy(&remote[id][i], &path[i].remote, sizeof(remote[id][i]));
		remote[id][i].sin_port = htons(CORE_PORT_DEFAULT);
	}
	pthread_mutex_unlock(&fake_lock);
	return fake_peer_set(nl, id, name, path, paths);
}

int nl_stats_get(struct nl *nl, struct nl_stats *stats)
{
	int err = fake_stats_get(nl, stats);

	pthread_mutex_lock(&fake_lock);
	stats->dropped[CORE_DROP_KEY] = refused;
	pthread_mutex_unlock(&fake_lock);
	return err;
}
