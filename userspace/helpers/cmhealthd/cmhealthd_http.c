// SPDX-License-Identifier: GPL-2.0-or-later
/* One request for each connection.  When all places are taken, the oldest client loses its own. */
#include "cmhealthd.h"

#include <microhttpd.h>
#include <poll.h>

#define CLIENTS_MAX	256
#define SILENCE_S	10U

/* @since_ns is 0 in a free place. */
static struct client {
	u64 since_ns;
	int fd;
} clients[CLIENTS_MAX];

/* At its own limit the library stops accepting, so idle clients could keep a balancer out. */
static void on_connection(void *unused, struct MHD_Connection *connection, void **context,
			  enum MHD_ConnectionNotificationCode code)
{
	int fd = MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD)->connect_fd;
	struct client *place = *context ?: clients;

	if (code == MHD_CONNECTION_NOTIFY_CLOSED) {
		if (place->fd == fd)
			place->since_ns = 0;
		return;
	}
	for (int at = 0; at < CLIENTS_MAX; at++)
		if (clients[at].since_ns < place->since_ns)
			place = &clients[at];
	if (place->since_ns)
		shutdown(place->fd, SHUT_RDWR);
	*place = (struct client){ base_clock_ns(), fd };
	*context = place;
}

static enum MHD_Result parameter_take(void *arg, enum MHD_ValueKind kind, const char *name,
				      const char *value)
{
	struct health_query *query = arg;

	if (!value || !*value)
		return MHD_YES;
	if (!strcmp(name, "lag") && !query->lag)
		query->lag = value;
	if (!strcmp(name, "replication_state") && !query->state)
		query->state = value;
	query->tagged |= !strncmp(name, "tag_", strlen("tag_"));
	return MHD_YES;
}

static unsigned int status_of(struct MHD_Connection *connection, const char *method,
			      const char *path, const struct health *health)
{
	struct health_query query = { 0 };

	if (strchr(path, ' '))
		return MHD_HTTP_BAD_REQUEST;
	if (strcmp(method, "GET") && strcmp(method, "HEAD") && strcmp(method, "OPTIONS"))
		return MHD_HTTP_NOT_IMPLEMENTED;
	if (!strncmp(path, "http://", strlen("http://")))
		path = strchr(path + strlen("http://"), '/') ?: "/";
	MHD_get_connection_values(connection, MHD_GET_ARGUMENT_KIND, parameter_take, &query);
	return health_passes(health, path, &query) ? MHD_HTTP_OK : MHD_HTTP_SERVICE_UNAVAILABLE;
}

/* The version is Patroni's, because a balancer may compare the whole status line. */
static enum MHD_Result respond(struct MHD_Connection *connection, unsigned int status,
			       const char *body)
{
	struct MHD_Response *response =
		MHD_create_response_from_buffer(strlen(body), (void *)body, MHD_RESPMEM_PERSISTENT);
	enum MHD_Result result;

	if (!response)
		return MHD_NO;
	MHD_set_response_options(response, MHD_RF_HTTP_VERSION_1_0_ONLY |
				 MHD_RF_HTTP_VERSION_1_0_RESPONSE, MHD_RO_END);
	MHD_add_response_header(response, MHD_HTTP_HEADER_CONTENT_TYPE, "application/json");
	MHD_add_response_header(response, MHD_HTTP_HEADER_CACHE_CONTROL, "no-store");
	result = MHD_queue_response(connection, status, response);
	MHD_destroy_response(response);
	return result;
}

static enum MHD_Result on_request(void *arg, struct MHD_Connection *connection, const char *path,
				  const char *method, const char *version, const char *upload,
				  size_t *upload_size, void **context)
{
	const int *source = arg;
	struct health health;

	if (send(*source, "", 1, MSG_NOSIGNAL) != 1 ||
	    recv(*source, &health, sizeof(health), 0) != sizeof(health))
		return MHD_NO;
	return respond(connection, status_of(connection, method, path, &health),
		       strcmp(method, "GET") ? "" : health_body(&health));
}

/* The library is tolerant, because the checks of some balancers have HTTP/1.1 without Host. */
int health_serve(int listener, int source)
{
	struct MHD_Daemon *daemon = MHD_start_daemon(
		MHD_USE_POLL_INTERNAL_THREAD, 0, NULL, NULL, on_request, &source,
		MHD_OPTION_LISTEN_SOCKET, listener, MHD_OPTION_CONNECTION_TIMEOUT, SILENCE_S,
		MHD_OPTION_NOTIFY_CONNECTION, on_connection, NULL, MHD_OPTION_STRICT_FOR_CLIENT, -1,
		MHD_OPTION_END);

	if (!daemon)
		return -(errno ?: EIO);
	TEMP_FAILURE_RETRY(poll(&(struct pollfd){ .fd = source }, 1, -1));
	MHD_stop_daemon(daemon);
	return 0;
}
