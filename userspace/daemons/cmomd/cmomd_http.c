// SPDX-License-Identifier: GPL-2.0-or-later
/* Connections and their requests, piece by piece. */
#include "cmomd_http.h"
#include "cmomd_client.h"
#include "cmomd_tls.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

/* A client that says nothing, or does not take its answer. */
#define SILENCE_S	60
#define CONNECTION_MEMORY (48 * 1024)
#define ACCEPTS_AT_ONCE	64
/* Includes the places of root, and dropped connections that are not closed yet. */
#define SOCKETS_MAX	(3 * OMD_CONNECTIONS_MAX)

struct door {
	struct omd *omd;
	struct MHD_Daemon *daemon;
	sd_event_source *timer;
	bool tls;
};

/* One for plain connections, one for TLS, made when they are first needed. */
struct omd_http {
	struct door door[2];
	unsigned int count;
};

/* ---- the loop ---- */

static void door_turn(struct door *door)
{
	MHD_UNSIGNED_LONG_LONG wait_ms;

	if (!door->daemon)
		return;
	MHD_run(door->daemon);
	/* 0: it has read more than it has looked at, and no descriptor will say so. */
	if (MHD_get_timeout(door->daemon, &wait_ms) != MHD_YES) {
		sd_event_source_set_enabled(door->timer, SD_EVENT_OFF);
		return;
	}
	sd_event_source_set_time_relative(door->timer, wait_ms * 1000);
	sd_event_source_set_enabled(door->timer, SD_EVENT_ONESHOT);
}

static int on_ready(sd_event_source *source, int fd, uint32_t events, void *arg)
{
	door_turn(arg);
	return 0;
}

static int on_timer(sd_event_source *source, uint64_t usec, void *arg)
{
	door_turn(arg);
	return 0;
}

void omd_http_wake(struct omd *omd)
{
	for (int i = 0; i < 2; i++) {
		struct door *door = &omd->http->door[i];

		if (!door->daemon)
			continue;
		sd_event_source_set_time_relative(door->timer, 0);
		sd_event_source_set_enabled(door->timer, SD_EVENT_ONESHOT);
	}
}

/* ---- requests ---- */

static struct omd_client *client_of(struct MHD_Connection *connection)
{
	const union MHD_ConnectionInfo *info =
		MHD_get_connection_info(connection, MHD_CONNECTION_INFO_SOCKET_CONTEXT);

	return info ? info->socket_context : NULL;
}

/* The first that is heard of a request. */
static void *on_uri(void *arg, const char *uri, struct MHD_Connection *connection)
{
	struct omd_call *call = calloc(1, sizeof(*call));
	struct door *door = arg;

	if (!call)
		return NULL;
	call->omd = door->omd;
	call->connection = connection;
	call->client = client_of(connection);
	call->start_ns = base_clock_ns();
	call->uri = strdup(uri);
	return call;
}

static enum MHD_Result answer(struct omd_call *call)
{
	return MHD_queue_response(call->connection, (unsigned int)call->status, call->response);
}

static enum MHD_Result body_take(struct omd_call *call, const char *data, size_t *size)
{
	char *grown;

	if (call->response || call->body_size + *size > OMD_BODY_MAX) {
		if (!call->response)
			omd_reply_error(call, 413, EMSGSIZE, NULL, "the request is larger than "
					"%d bytes, the limit", OMD_BODY_MAX);
		/* The rest is read and dropped; then the answer goes. */
		*size = 0;
		return MHD_YES;
	}
	grown = realloc(call->body, call->body_size + *size + 1);
	if (!grown)
		return MHD_NO;
	memcpy(grown + call->body_size, data, *size);
	call->body = grown;
	call->body_size += *size;
	*size = 0;
	return MHD_YES;
}

static enum MHD_Result begin(struct omd_call *call, const char *url, const char *method)
{
	call->seen = true;
	call->path = strdup(url);
	if (!call->path || !call->uri || !call->client)
		return MHD_NO;
	base_str_copy(call->method, sizeof(call->method), method);
	call->client->call = call;
	if (!omd_admit(call))
		return answer(call);
	return MHD_YES;
}

static enum MHD_Result on_request(void *arg, struct MHD_Connection *connection, const char *url,
				  const char *method, const char *version, const char *data,
				  size_t *size, void **context)
{
	struct omd_call *call = *context;

	if (!call || (call->client && call->client->dropped))
		return MHD_NO;
	if (!call->seen)
		return begin(call, url, method);
	if (*size)
		return body_take(call, data, size);
	if (!call->response)
		omd_route(call);
	if (call->response)
		return answer(call);
	call->waits = true;
	MHD_suspend_connection(connection);
	return MHD_YES;
}

static const char *user_of(const struct omd_call *call, char space[24])
{
	if (*call->user)
		return call->user;
	snprintf(space, 24, "uid %u", call->client ? call->client->uid : 0);
	return space;
}

static void on_completed(void *arg, struct MHD_Connection *connection, void **context,
			 enum MHD_RequestTerminationCode how)
{
	struct omd_call *call = *context;
	char user[24];

	if (!call)
		return;
	if (call->client)
		call->client->call = NULL;
	call->omd->busy_ns = base_clock_ns();
	omd_log_line("%s %s %s %.1000s %d %llu ms%s", user_of(call, user),
		     call->client && *call->client->host ? call->client->host : "local",
		     *call->method ? call->method : "-", call->uri ? call->uri : "-", call->status,
		     (unsigned long long)((base_clock_ns() - call->start_ns) / BASE_NS_PER_MS),
		     how == MHD_REQUEST_TERMINATED_COMPLETED_OK ? "" : " (cut off)");
	if (call->response && !call->kept)
		MHD_destroy_response(call->response);
	json_decref(call->json);
	free(call->body);
	free(call->path);
	free(call->uri);
	free(call);
	*context = NULL;
}

void omd_reply(struct omd_call *call, int status, struct MHD_Response *response)
{
	call->status = status;
	call->response = response;
	if (!call->waits)
		return;
	call->waits = false;
	MHD_resume_connection(call->connection);
	omd_http_wake(call->omd);
}

void omd_reply_kept(struct omd_call *call, int status, struct MHD_Response *response)
{
	call->kept = true;
	omd_reply(call, status, response);
}

/* ---- connections ---- */

static void on_connection(void *arg, struct MHD_Connection *connection, void **context,
			  enum MHD_ConnectionNotificationCode what)
{
	struct omd *omd = ((struct door *)arg)->omd;
	struct omd_client *client = *context;

	if (what == MHD_CONNECTION_NOTIFY_STARTED) {
		const union MHD_ConnectionInfo *info =
			MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD);

		client = info ? calloc(1, sizeof(*client)) : NULL;
		*context = client;
		if (!client)
			return;
		omd_client_identify(client, info->connect_fd);
		omd_client_add(omd, client);
		omd->http->count++;
	} else if (client) {
		omd_client_remove(omd, client);
		omd->http->count--;
		free(client);
	}
}

static void turn_away(int fd, const char *why, bool tls)
{
	char text[400];

	/* Who expects TLS would not understand. */
	if (!tls) {
		base_str_print(text, sizeof(text), "HTTP/1.1 503 Service Unavailable\r\n"
			       "Content-Type: application/json\r\nConnection: close\r\n"
			       "Retry-After: 1\r\nContent-Length: %zu\r\n\r\n"
			       "{\"error\": \"%s\", \"code\": %d}\n", strlen(why) + 25, why, EBUSY);
		send(fd, text, strlen(text), MSG_NOSIGNAL | MSG_DONTWAIT);
	}
	close(fd);
}

static void admit(struct door *door, int fd)
{
	struct sockaddr_storage address = { 0 };
	socklen_t size = sizeof(address);
	struct omd_client who = { 0 };
	const char *why;

	omd_client_identify(&who, fd);
	why = omd_clients_make_room(door->omd, &who);
	if (why) {
		turn_away(fd, why, door->tls);
		return;
	}
	getpeername(fd, (struct sockaddr *)&address, &size);
	/* It closes the socket also when it fails. */
	if (MHD_add_connection(door->daemon, fd, (struct sockaddr *)&address, size) != MHD_YES)
		omd_log(BASE_LOG_WARNING, "a connection could not be taken: %m");
	door->omd->busy_ns = base_clock_ns();
}

static int on_accept(sd_event_source *source, int fd, uint32_t events, void *arg)
{
	struct door *door = arg;

	for (int i = 0; i < ACCEPTS_AT_ONCE; i++) {
		int client = accept4(fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);

		if (client < 0)
			break;
		if (door->daemon)
			admit(door, client);
		else
			close(client);
	}
	door_turn(door);
	return 0;
}

/* ---- doors ---- */

static struct MHD_Daemon *daemon_start(struct door *door, const struct omd_tls *tls)
{
	const struct MHD_OptionItem encrypted[] = {
		{ MHD_OPTION_HTTPS_MEM_KEY, 0, tls ? tls->key : NULL },
		{ MHD_OPTION_HTTPS_MEM_CERT, 0, tls ? tls->certificate : NULL },
		{ MHD_OPTION_HTTPS_PRIORITIES, 0,
		  (void *)"SECURE128:-VERS-ALL:+VERS-TLS1.3:+VERS-TLS1.2" },
		{ MHD_OPTION_END, 0, NULL },
	};
	const struct MHD_OptionItem plain[] = { { MHD_OPTION_END, 0, NULL } };
	unsigned int flags = MHD_USE_EPOLL | MHD_ALLOW_SUSPEND_RESUME | MHD_USE_NO_LISTEN_SOCKET;

#if MHD_VERSION >= 0x00097707
	/* Otherwise an added connection is announced, and counted, only in the next MHD_run(). */
	flags |= MHD_USE_NO_THREAD_SAFETY;
#endif
	return MHD_start_daemon(tls ? flags | MHD_USE_TLS : flags, 0, NULL, NULL, on_request, door,
				MHD_OPTION_URI_LOG_CALLBACK, on_uri, door,
				MHD_OPTION_NOTIFY_COMPLETED, on_completed, door,
				MHD_OPTION_NOTIFY_CONNECTION, on_connection, door,
				MHD_OPTION_CONNECTION_LIMIT, SOCKETS_MAX,
				MHD_OPTION_CONNECTION_TIMEOUT, SILENCE_S,
				MHD_OPTION_CONNECTION_MEMORY_LIMIT, (size_t)CONNECTION_MEMORY,
				MHD_OPTION_ARRAY, tls ? encrypted : plain, MHD_OPTION_END);
}

static int door_open(struct omd *omd, bool tls)
{
	struct door *door = &omd->http->door[tls];
	const union MHD_DaemonInfo *info;
	struct omd_tls files = { 0 };
	int err;

	if (door->daemon)
		return 0;
	door->omd = omd;
	door->tls = tls;
	err = tls ? omd_tls_read(omd, &files) : 0;
	if (err)
		return err;
	door->daemon = daemon_start(door, tls ? &files : NULL);
	omd_tls_free(&files);
	if (!door->daemon) {
		omd_log(BASE_LOG_ERROR, "HTTP%s cannot be served%s", tls ? "S" : "",
			tls ? ": do certificate and key belong together?" : "");
		return -EINVAL;
	}
	info = MHD_get_daemon_info(door->daemon, MHD_DAEMON_INFO_EPOLL_FD);
	err = sd_event_add_io(omd->event, NULL, info->epoll_fd, EPOLLIN, on_ready, door);
	if (err >= 0)
		err = sd_event_add_time_relative(omd->event, &door->timer, CLOCK_BOOTTIME, 0, 1,
						 on_timer, door);
	return err < 0 ? err : 0;
}

int omd_http_create(struct omd *omd)
{
	omd->http = calloc(1, sizeof(*omd->http));
	return omd->http ? omd_clients_create(omd) : -ENOMEM;
}

int omd_http_listen(struct omd *omd, int fd, bool tls)
{
	int err = door_open(omd, tls);

	/* Without a door clients are turned away; else they would wait, and start it again
	 * and again. */
	if (err && !tls)
		return err;
	omd->http->door[tls].omd = omd;
	fcntl(fd, F_SETFL, fcntl(fd, F_GETFL) | O_NONBLOCK);
	err = sd_event_add_io(omd->event, NULL, fd, EPOLLIN, on_accept, &omd->http->door[tls]);
	return err < 0 ? err : 0;
}

int omd_http_serve(struct omd *omd, int fd)
{
	struct omd_client who = { 0 };
	int err;

	omd_client_identify(&who, fd);
	err = door_open(omd, who.tcp);
	if (err)
		return err;
	fcntl(fd, F_SETFL, fcntl(fd, F_GETFL) | O_NONBLOCK);
	admit(&omd->http->door[who.tcp], fd);
	omd_http_wake(omd);
	return 0;
}

unsigned int omd_http_clients(const struct omd *omd)
{
	return omd->http->count;
}
