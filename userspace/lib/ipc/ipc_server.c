// SPDX-License-Identifier: GPL-2.0-or-later
/* The socket, the loop, and the list of clients. */
#include "ipc_server.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#define BACKLOG		128

static enum ipc_role default_role(const struct ipc_peer *peer)
{
	return peer->uid == 0 ? IPC_ROLE_FULL_ADMIN : IPC_ROLE_MONITOR;
}

static int peer_of(const struct ipc_server *server, int fd, struct ipc_peer *peer)
{
	struct ucred credentials;
	socklen_t size = sizeof(credentials);

	if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &credentials, &size) < 0)
		return -errno;
	peer->uid = credentials.uid;
	peer->gid = credentials.gid;
	peer->pid = credentials.pid;
	peer->role = server->config.role_of ?
		     server->config.role_of(server->config.arg, peer) : default_role(peer);
	return 0;
}

static int client_create(struct ipc_server *server, int fd, const struct ipc_peer *peer)
{
	struct ipc_client *client = calloc(1, sizeof(*client));
	int err;

	if (!client)
		return -ENOMEM;
	client->server = server;
	client->fd = fd;
	client->active_ns = base_clock_ns();
	client->conn.dispatch = &server->dispatch;
	client->conn.peer = *peer;
	client->conn.send = ipc_client_send;
	client->conn.ended = ipc_client_ended;
	client->conn.taken = ipc_client_taken;
	err = sd_event_add_io(server->config.event, &client->source, fd, EPOLLIN, ipc_client_event,
			      client);
	if (err < 0) {
		free(client);
		return err;
	}
	sd_event_source_set_priority(client->source, server->config.priority);
	client->next = server->clients;
	if (client->next)
		client->next->previous = client;
	server->clients = client;
	server->dispatch.stats.clients++;
	return 0;
}

static int on_listen(sd_event_source *source, int listen_fd, u32 events, void *arg)
{
	struct ipc_server *server = arg;
	struct ipc_server_stats *stats = &server->dispatch.stats;
	struct ipc_peer peer = { };
	char why[IPC_REFUSAL_SIZE];
	int fd = accept4(listen_fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);

	if (fd < 0) {
		/* Out of descriptors: wait for a client to leave, do not spin. */
		if (errno != EAGAIN && errno != ECONNABORTED && errno != EINTR && stats->clients)
			sd_event_source_set_enabled(source, SD_EVENT_OFF);
		return 0;
	}
	stats->accepted++;
	if (!peer_of(server, fd, &peer)) {
		if (!ipc_place_free(server, &peer, why, sizeof(why)))
			ipc_place_refuse(server, fd, &peer, why);
		else if (!client_create(server, fd, &peer))
			return 0;
	}
	close(fd);
	return 0;
}

static int on_idle_timer(sd_event_source *source, u64 usec, void *arg)
{
	struct ipc_server *server = arg;
	u64 now = base_clock_ns();
	struct ipc_client *client, *next;

	for (client = server->clients; client; client = next) {
		next = client->next;
		if (!client->conn.request && now - client->active_ns > server->config.idle_ns)
			ipc_client_close(client);
	}
	sd_event_source_set_time_relative(source, server->config.idle_ns / 2 / BASE_NS_PER_US);
	return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

static int listen_at(const char *path, mode_t mode)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	int fd, err;

	if (base_str_copy(address.sun_path, sizeof(address.sun_path), path))
		return -ENAMETOOLONG;
	fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd < 0)
		return -errno;
	unlink(path);
	/* The mode is set before listen(): nobody gets in with another one. */
	if (bind(fd, (struct sockaddr *)&address, sizeof(address)) < 0 ||
	    chmod(path, mode) < 0 || listen(fd, BACKLOG) < 0) {
		err = -errno;
		close(fd);
		return err;
	}
	return fd;
}

static int add_sources(struct ipc_server *server)
{
	const struct ipc_server_config *config = &server->config;
	int err;

	err = sd_event_add_io(config->event, &server->listen_source, server->fd, EPOLLIN,
			      on_listen, server);
	if (err < 0)
		return err;
	sd_event_source_set_priority(server->listen_source, config->priority);
	if (!config->idle_ns)
		return 0;
	err = sd_event_add_time_relative(config->event, &server->idle_source, CLOCK_BOOTTIME,
					 config->idle_ns / 2 / BASE_NS_PER_US, 0,
					 on_idle_timer, server);
	if (err < 0)
		return err;
	return sd_event_source_set_priority(server->idle_source, config->priority);
}

int ipc_server_create(const struct ipc_server_config *config, struct ipc_server **out)
{
	struct ipc_server *server = calloc(1, sizeof(*server));
	int err;

	*out = NULL;
	if (!server)
		return -ENOMEM;
	server->config = *config;
	if (!server->config.clients_max)
		server->config.clients_max = IPC_CLIENTS_DEFAULT;
	if (!server->config.request_max)
		server->config.request_max = IPC_FRAME_MAX;
	server->dispatch.ops = config->ops;
	server->dispatch.outgoing = config->outgoing;
	server->dispatch.arg = config->arg;
	server->fd = config->path ? listen_at(config->path, config->mode) : config->fd;
	if (server->fd < 0) {
		err = server->fd;
		free(server);
		return err;
	}
	if (!config->path)
		fcntl(server->fd, F_SETFL, fcntl(server->fd, F_GETFL) | O_NONBLOCK);
	server->unlink_path = config->path != NULL;
	if (config->path)
		server->config.path = strdup(config->path);
	err = config->path && !server->config.path ? -ENOMEM : add_sources(server);
	if (err < 0) {
		ipc_server_destroy(server);
		return err;
	}
	*out = server;
	return 0;
}

void ipc_server_destroy(struct ipc_server *server)
{
	if (!server)
		return;
	server->listen_source = sd_event_source_disable_unref(server->listen_source);
	sd_event_source_disable_unref(server->idle_source);
	/* Without handlers' callbacks: they may be gone already. */
	ipc_dispatch_exit(&server->dispatch);
	while (server->clients) {
		server->clients->conn.request = NULL;
		ipc_client_close(server->clients);
	}
	close(server->fd);
	if (server->unlink_path) {
		unlink(server->config.path);
		free((char *)server->config.path);
	}
	free(server);
}

void ipc_server_stats_get(const struct ipc_server *server, struct ipc_server_stats *stats)
{
	*stats = server->dispatch.stats;
}
