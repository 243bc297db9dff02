// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The watcher passes the requests of its clients on to systemd, and each signal of systemd to the
 * clients that follow its unit. It keeps the order of replies and signals, and stores nothing
 * about units, so it may be killed at any time.
 */
#include "cmservice_link.h"

#include <base/base.h>
#include <base/base_notify.h>
#include <bytes/bytes_sum.h>

#include <stdio.h>
#include <stdlib.h>
#include <sys/queue.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#define BUCKETS		1024
/* Messages beyond the socket's buffer. A client that is frozen for long connects again later. */
#define UNSENT_MAX	64
/* Requests fail when systemd has answered none for so long. This is the default of sd-bus. */
#define SILENCE_NS	(25 * BASE_NS_PER_S)
#define SILENCE_POLL_US	1000000

/* sd_bus_attach_event() is not used, because it visits every connection for each event. */
struct connection {
	sd_bus *bus;
	sd_event_source *source;
};

enum reload { RELOAD_NONE, RELOAD_WANTED, RELOAD_SENT };

/**
 * struct client - a cmservice process; it waits for one reply at a time
 * @request: not answered yet, or NULL; @slot: its copy that went to systemd, at @asked_ns
 * @dropped: its socket is shut down, and its next event frees it
 */
struct client {
	struct connection connection;
	sd_bus_message *request;
	sd_bus_slot *slot;
	u64 asked_ns;
	enum reload reload;
	bool dropped;
	LIST_HEAD(follower_list, follower) follows;
	LIST_ENTRY(client) in_clients;
};

struct follower {
	struct client *client;
	LIST_ENTRY(follower) in_client, in_bucket;
	char unit[];
};

static sd_event *event;
static struct connection systemd;
/* The timer runs while requests are pending. */
static sd_event_source *silence_timer;
static u64 answered_ns;
/* Of the reload that is under way, or NULL. */
static sd_bus_slot *reload_slot;
static LIST_HEAD(client_list, client) clients;
static LIST_HEAD(bucket, follower) buckets[BUCKETS];

/* ---- connections ---- */

static int connection_watch(struct connection *connection, sd_event_io_handler_t ready, void *data)
{
	return sd_event_add_io(event, &connection->source, sd_bus_get_fd(connection->bus),
			       EPOLLIN | EPOLLOUT, ready, data);
}

/* After each use of the connection, which may have left messages to be sent. */
static void connection_arm(const struct connection *connection)
{
	int events = sd_bus_get_events(connection->bus);

	sd_event_source_set_io_events(connection->source, events > 0 ? (u32)events : EPOLLOUT);
}

/* Return: false if the connection has ended. */
static bool connection_read(const struct connection *connection,
			    void (*take)(sd_bus_message *message, void *data), void *data)
{
	int more = 1;

	/* sd-bus would answer the pending calls of a closing connection with errors. */
	while (more > 0 && sd_bus_is_open(connection->bus) > 0) {
		bus_message_auto *message = NULL;

		more = sd_bus_process(connection->bus, &message);
		if (message)
			take(message, data);
	}
	connection_arm(connection);
	return !more;
}

static void connection_close(struct connection *connection)
{
	connection->source = sd_event_source_disable_unref(connection->source);
	connection->bus = sd_bus_close_unref(connection->bus);
}

/* ---- to clients ---- */

static void request_forget(struct client *client)
{
	client->slot = sd_bus_slot_unref(client->slot);
	client->request = sd_bus_message_unref(client->request);
	client->reload = RELOAD_NONE;
}

/* This handles every error: the client connects again, repeats its request and reads its units. */
static void client_drop(struct client *client)
{
	request_forget(client);
	client->dropped = true;
	shutdown(sd_bus_get_fd(client->connection.bus), SHUT_RDWR);
}

/* @err: from making @message; @body: the message whose arguments it gets, or NULL */
static void client_send(struct client *client, int err, sd_bus_message *message,
			sd_bus_message *body)
{
	sd_bus *bus = client->connection.bus;
	uint64_t unsent;

	if (err >= 0 && body && (err = sd_bus_message_rewind(body, true)) >= 0)
		err = sd_bus_message_copy(message, body, true);
	if (err < 0 || sd_bus_send(bus, message, NULL) < 0 ||
	    sd_bus_get_n_queued_write(bus, &unsent) < 0 || unsent > UNSENT_MAX)
		client_drop(client);
	connection_arm(&client->connection);
}

static int reply_pass(sd_bus_message *reply, void *data, sd_bus_error *unused)
{
	const sd_bus_error *error = sd_bus_message_get_error(reply);
	struct client *client = data;
	bus_message_auto *copy = NULL;
	int err = error ? sd_bus_message_new_method_error(client->request, &copy, error) :
		  sd_bus_message_new_method_return(client->request, &copy);

	answered_ns = base_clock_ns();
	request_forget(client);
	client_send(client, err, copy, error ? NULL : reply);
	return 1;
}

static struct bucket *bucket_of(const char *unit)
{
	return &buckets[bytes_fnv32(BYTES_FNV32_BASIS, unit, strlen(unit)) % BUCKETS];
}

static void signal_pass(sd_bus_message *signal, const char *unit, bool with_arguments)
{
	const struct follower *follower;

	LIST_FOREACH(follower, bucket_of(unit), in_bucket) {
		bus_message_auto *copy = NULL;
		int err;

		if (strcmp(follower->unit, unit))
			continue;
		err = sd_bus_message_new_signal(follower->client->connection.bus, &copy,
						sd_bus_message_get_path(signal),
						sd_bus_message_get_interface(signal),
						sd_bus_message_get_member(signal));
		client_send(follower->client, err, copy, with_arguments ? signal : NULL);
	}
}

/* For each change systemd sends the properties of the unit's type, and then those of Unit. */
static void signal_take(sd_bus_message *signal, void *unused)
{
	const char *ended = service_link_job_unit(signal), *interface;
	char *unit = NULL;

	if (ended)
		signal_pass(signal, ended, true);
	else if (sd_bus_message_is_signal(signal, SYSTEMD_PROPERTIES, "PropertiesChanged") > 0 &&
		 sd_bus_message_read(signal, "s", &interface) > 0 &&
		 !strcmp(interface, SYSTEMD ".Unit") && (unit = service_link_path_unit(signal)))
		signal_pass(signal, unit, false);
	free(unit);
}

/* ---- to systemd ---- */

/* "systemctl daemon-reexec" closes the connection. The clients must know that signals are lost. */
static int systemd_ready(sd_event_source *source, int fd, uint32_t events, void *unused)
{
	struct client *client;

	if (connection_read(&systemd, signal_take, NULL))
		return 0;
	LIST_FOREACH(client, &clients, in_clients)
		client_drop(client);
	reload_slot = sd_bus_slot_unref(reload_slot);
	connection_close(&systemd);
	return 0;
}

static bool systemd_connect(void)
{
	if (!systemd.bus && (service_link_open("unix:path=" SYSTEMD_SOCKET, &systemd.bus) < 0 ||
			     connection_watch(&systemd, systemd_ready, NULL) < 0))
		connection_close(&systemd);
	return systemd.bus;
}

static void silence_timer_start(void)
{
	if (sd_event_source_get_enabled(silence_timer, NULL) > 0)
		return;
	sd_event_source_set_time_relative(silence_timer, SILENCE_POLL_US);
	sd_event_source_set_enabled(silence_timer, SD_EVENT_ONESHOT);
}

static int silence_check(sd_event_source *source, uint64_t now_us, void *unused)
{
	u64 now_ns = base_clock_ns();
	struct client *client;

	LIST_FOREACH(client, &clients, in_clients) {
		bus_message_auto *reply = NULL;
		int err;

		if (!client->request)
			continue;
		silence_timer_start();
		if (now_ns < answered_ns + SILENCE_NS || now_ns < client->asked_ns + SILENCE_NS)
			continue;
		err = sd_bus_message_new_method_errno(client->request, &reply, ETIMEDOUT, NULL);
		request_forget(client);
		client_send(client, err, reply, NULL);
	}
	return 0;
}

static void request_pass(struct client *client, sd_bus_slot **slot, sd_bus_message_handler_t done)
{
	sd_bus_message *request = client->request;
	bus_message_auto *copy = NULL;

	if (sd_bus_message_new_method_call(systemd.bus, &copy, SYSTEMD,
					   sd_bus_message_get_path(request),
					   sd_bus_message_get_interface(request),
					   sd_bus_message_get_member(request)) < 0 ||
	    sd_bus_message_copy(copy, request, true) < 0 ||
	    sd_bus_call_async(systemd.bus, slot, copy, done, client, UINT64_MAX) < 0)
		client_drop(client);
	connection_arm(&systemd);
}

static int reload_done(sd_bus_message *reply, void *unused, sd_bus_error *error);

/* One reload serves all clients that have asked before it began. */
static void reload_begin(void)
{
	struct client *client;

	LIST_FOREACH(client, &clients, in_clients) {
		if (client->reload != RELOAD_WANTED)
			continue;
		client->reload = RELOAD_SENT;
		if (!reload_slot)
			request_pass(client, &reload_slot, reload_done);
	}
}

static int reload_done(sd_bus_message *reply, void *unused, sd_bus_error *error)
{
	struct client *client;

	reload_slot = sd_bus_slot_unref(reload_slot);
	LIST_FOREACH(client, &clients, in_clients)
		if (client->reload == RELOAD_SENT)
			reply_pass(reply, client, error);
	reload_begin();
	return 1;
}

/* ---- from clients ---- */

static void follower_add(struct client *client, sd_bus_message *message)
{
	struct follower *follower = NULL;
	const char *unit;

	if (sd_bus_message_read(message, "s", &unit) > 0)
		follower = malloc(sizeof(*follower) + strlen(unit) + 1);
	if (!follower) {
		client_drop(client);
		return;
	}
	follower->client = client;
	memcpy(follower->unit, unit, strlen(unit) + 1);
	LIST_INSERT_HEAD(&client->follows, follower, in_client);
	LIST_INSERT_HEAD(bucket_of(unit), follower, in_bucket);
}

static void request_take(sd_bus_message *message, void *data)
{
	struct client *client = data;

	if (sd_bus_message_is_signal(message, WATCHER_INTERFACE, WATCHER_FOLLOW) > 0)
		follower_add(client, message);
	if (client->dropped || sd_bus_message_is_method_call(message, NULL, NULL) <= 0)
		return;
	/* An earlier request has timed out in the client. */
	request_forget(client);
	client->request = sd_bus_message_ref(message);
	client->asked_ns = base_clock_ns();
	silence_timer_start();
	if (sd_bus_message_is_method_call(message, SYSTEMD ".Manager", "Reload") <= 0) {
		request_pass(client, &client->slot, reply_pass);
		return;
	}
	client->reload = RELOAD_WANTED;
	if (!reload_slot)
		reload_begin();
}

static void client_remove(struct client *client)
{
	for (struct follower *at = LIST_FIRST(&client->follows), *next; at; at = next) {
		next = LIST_NEXT(at, in_client);
		LIST_REMOVE(at, in_bucket);
		free(at);
	}
	request_forget(client);
	connection_close(&client->connection);
	LIST_REMOVE(client, in_clients);
	free(client);
}

/* The request of a client that has been killed must not overtake the stop of its unit. */
static int client_ready(sd_event_source *source, int fd, uint32_t events, void *data)
{
	struct client *client = data;

	if (events & EPOLLHUP || !connection_read(&client->connection, request_take, client))
		client_remove(client);
	return 0;
}

static void client_add(int fd)
{
	struct client *client = systemd_connect() ? calloc(1, sizeof(*client)) : NULL;
	sd_bus *bus = NULL;
	sd_id128_t id;

	if (!client || sd_bus_new(&bus) < 0 || sd_bus_set_fd(bus, fd, fd) < 0) {
		sd_bus_unref(bus);
		free(client);
		close(fd);
		return;
	}
	client->connection.bus = bus;
	LIST_INSERT_HEAD(&clients, client, in_clients);
	if (sd_id128_randomize(&id) < 0 || sd_bus_set_server(bus, true, id) < 0 ||
	    sd_bus_start(bus) < 0 ||
	    connection_watch(&client->connection, client_ready, client) < 0)
		client_remove(client);
}

static int listener_ready(sd_event_source *source, int listener, uint32_t events, void *unused)
{
	int fd = accept4(listener, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);

	if (fd >= 0)
		client_add(fd);
	else if (errno != EAGAIN && errno != EINTR && errno != ECONNABORTED)
		return sd_event_exit(event, -errno);
	return 0;
}

/* Only root may connect, as to systemd's own socket. */
static int listener_open(void)
{
	const struct sockaddr_un address = { .sun_family = AF_UNIX, .sun_path = WATCHER_SOCKET };
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

	if (fd < 0)
		return -errno;
	if (!connect(fd, (const struct sockaddr *)&address, sizeof(address)))
		return -EADDRINUSE;
	unlink(WATCHER_SOCKET);
	umask(0177);
	if (bind(fd, (const struct sockaddr *)&address, sizeof(address)) || listen(fd, SOMAXCONN))
		return -errno;
	return sd_event_add_io(event, NULL, fd, EPOLLIN, listener_ready, NULL);
}

int service_watcher_run(void)
{
	int err = sd_event_new(&event);

	base_files_raise();
	if (err >= 0)
		err = listener_open();
	if (err >= 0)
		err = sd_event_add_time(event, &silence_timer, CLOCK_MONOTONIC, 0, 0, silence_check,
					NULL);
	if (err >= 0)
		err = base_notify_watchdog(event);
	if (err >= 0) {
		base_notify("READY=1");
		err = sd_event_loop(event);
	}
	fprintf(stderr,
		"cmservice: " WATCHER_SOCKET ": %s; see systemctl status tocsin-cmwatcher\n",
		strerror(-err));
	return 1;
}
