// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A server that stops gracefully waits for the requests of its open connections. These cannot pass
 * the barrier, so the server would wait for its whole timeout, and all clients with it.
 */
#include "cmsrvassistd_blocked.h"
#include "cmsrvassistd_barrier.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_freeze.h"
#include "cmsrvassistd_service.h"
#include "cmsrvassistd_table.h"

#include <stdlib.h>

#include <base/base.h>
#include <conf/conf_address.h>
#include <ip/route_get.h>
#include <ip/tcp_sockets.h>

/* A server that does not wait for its clients has closed their connections by then. */
#define FIRST_DELAY_US	100000
#define LAST_DELAY_US	30000000
#define ACCURACY_US	1000
#define CGROUPS_MAX	64

/**
 * struct stopping_server - a service that is being stopped
 * @package: a name, because the package may be deleted before the timer fires
 * @port: a bit for each port on which the service listened. Servers close these sockets first.
 * @blocked: those of the package's addresses that have a barrier
 * @has_unread: a connection was spared, because the server has yet to read from it
 */
struct stopping_server {
	struct assistd *assistd;
	char package[CONF_NAME_MAX + 1];
	u16 cgroup_count, blocked_count;
	u64 cgroup[CGROUPS_MAX];
	u8 port[(UINT16_MAX + 1) / 8];
	struct conf_address blocked[CONF_PKG_ADDRESSES_MAX];
	bool listens, has_unread;
	u64 delay_us;
};

static void cgroup_add(void *arg, u64 id)
{
	struct stopping_server *server = arg;

	if (server->cgroup_count < CGROUPS_MAX)
		server->cgroup[server->cgroup_count++] = id;
}

static bool cgroup_tree_add(const char *path, void *server)
{
	assist_cgroup_ids(path, cgroup_add, server);
	return true;
}

/* An accepted socket has the cgroup of its listener. */
static bool server_owns(const struct stopping_server *server, const struct tcp_socket *found)
{
	for (u16 i = 0; i < server->cgroup_count; i++)
		if (server->cgroup[i] == found->cgroup)
			return true;
	return false;
}

static void port_add(void *arg, const struct tcp_socket *found)
{
	struct stopping_server *server = arg;

	if (!server_owns(server, found))
		return;
	server->port[found->local_port / 8] |= (u8)(1 << found->local_port % 8);
	server->listens = true;
}

static bool blocked_addresses_find(struct stopping_server *server,
				   const struct assistd_package *package)
{
	server->blocked_count = 0;
	for (u16 i = 0; package && i < package->address_count; i++)
		if (assistd_barrier_blocks_all(package, &package->relocatable[i]))
			server->blocked[server->blocked_count++] = package->relocatable[i];
	return server->blocked_count;
}

/* A client on this node has no unicast route. It may be a part of the package, which passes. */
static bool is_blocked(const struct stopping_server *server, const struct tcp_socket *found)
{
	struct route route;

	for (u16 i = 0; i < server->blocked_count; i++)
		if (conf_address_same(&found->local, &server->blocked[i]))
			return !route_get(&found->local, &found->remote, 0, &route) && route.found;
	return false;
}

/*
 * The client has had an acknowledgement for unread data, and a protocol without answers knows no
 * other.  But a server whose answer is blocked may never read the next request.
 */
static bool is_due_for_reset(void *arg, const struct tcp_socket *found)
{
	struct stopping_server *server = arg;
	bool accepted = server->port[found->local_port / 8] & 1 << found->local_port % 8;
	bool spared = found->unread && !found->unsent;

	if (!accepted || !server_owns(server, found) || !is_blocked(server, found))
		return false;
	server->has_unread |= spared;
	return !spared;
}

static int connections_reset(sd_event_source *source, u64 usec, void *data)
{
	struct stopping_server *server = data;

	server->has_unread = false;
	if (blocked_addresses_find(server, assistd_package_find(server->assistd, server->package)))
		tcp_sockets_abort_if(is_due_for_reset, server);
	server->delay_us *= 2;
	if (server->has_unread && server->delay_us < LAST_DELAY_US &&
	    sd_event_source_set_time_relative(source, server->delay_us) >= 0)
		return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
	sd_event_source_disable_unref(source);
	free(server);
	return 0;
}

static bool server_survey(struct stopping_server *server, const struct assistd_package *package,
			  u16 service)
{
	char path[ASSISTD_PATH_MAX];

	if (!blocked_addresses_find(server, package))
		return false;
	assistd_service_path(package, service, path, sizeof(path));
	cgroup_tree_add(path, server);
	assistd_unit_cgroups(package, service, cgroup_tree_add, server);
	return !tcp_sockets_visit(true, port_add, server) && server->listens;
}

void assistd_blocked_reset_later(const struct assistd_package *package, u16 service)
{
	struct stopping_server *server = calloc(1, sizeof(*server));
	sd_event_source *timer;

	if (!server)
		return;
	server->assistd = package->assistd;
	base_str_copy(server->package, sizeof(server->package), package->def.name);
	server->delay_us = FIRST_DELAY_US;
	if (!server_survey(server, package, service) ||
	    sd_event_add_time_relative(package->assistd->event, &timer, CLOCK_BOOTTIME,
				       server->delay_us, ACCURACY_US, connections_reset,
				       server) < 0)
		free(server);
}
