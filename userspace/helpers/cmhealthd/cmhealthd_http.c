// SPDX-License-Identifier: GPL-2.0-or-later
/* One request for each connection.  When all places are taken, the oldest client loses its own. */
#include "cmhealthd.h"

#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#define CLIENTS_MAX	256
#define LINE_SIZE	1024
#define PATIENCE_NS	(10 * BASE_NS_PER_S)
#define TICK_MS		1000

enum { LISTENER = CLIENTS_MAX, SOURCE, SOCKETS };

/* @until_ns is 0 in a free place. */
static struct client {
	u64 until_ns;
	size_t used;
	bool answered;
	char line[LINE_SIZE];
} clients[CLIENTS_MAX];
static struct pollfd sockets[SOCKETS];

static void client_close(int at)
{
	if (clients[at].until_ns)
		close(sockets[at].fd);
	sockets[at].fd = -1;
	clients[at] = (struct client){ 0 };
}

static void client_accept(void)
{
	int fd = accept4(sockets[LISTENER].fd, NULL, NULL, SOCK_NONBLOCK), oldest = 0;

	if (fd < 0)
		return;
	for (int at = 0; at < CLIENTS_MAX; at++)
		if (clients[at].until_ns < clients[oldest].until_ns)
			oldest = at;
	client_close(oldest);
	sockets[oldest].fd = fd;
	clients[oldest].until_ns = base_clock_ns() + PATIENCE_NS;
}

/* An answer fits into the buffer of a new socket. */
static bool client_answer(struct client *client, int fd)
{
	char answer[HEALTH_ANSWER_SIZE];
	struct health health;

	if (send(sockets[SOURCE].fd, "", 1, MSG_NOSIGNAL) != 1 ||
	    recv(sockets[SOURCE].fd, &health, sizeof(health), 0) != sizeof(health))
		return false;
	client->line[strcspn(client->line, "\r\n")] = '\0';
	health_answer(&health, client->line, answer);
	client->answered = true;
	client->used = 0;
	return send(fd, answer, strlen(answer), MSG_NOSIGNAL) > 0 && !shutdown(fd, SHUT_WR);
}

/* The headers are read, too: a close with unread data would reset the connection. */
static bool client_read(struct client *client, int fd)
{
	ssize_t size = read(fd, client->line + client->used, LINE_SIZE - 1 - client->used);

	if (size <= 0)
		return size && errno == EAGAIN;
	if (client->answered)
		return true;
	client->used += (size_t)size;
	if (client->used < LINE_SIZE - 1 && !memchr(client->line, '\n', client->used))
		return true;
	return client_answer(client, fd);
}

void health_serve(int listener, int source)
{
	for (int at = 0; at < SOCKETS; at++)
		sockets[at] = (struct pollfd){ .fd = -1, .events = POLLIN };
	sockets[LISTENER].fd = listener;
	sockets[SOURCE].fd = source;
	while ((poll(sockets, SOCKETS, TICK_MS) >= 0 || errno == EINTR) &&
	       !sockets[SOURCE].revents) {
		u64 now_ns = base_clock_ns();

		for (int at = 0; at < CLIENTS_MAX; at++)
			if ((sockets[at].revents && !client_read(&clients[at], sockets[at].fd)) ||
			    (clients[at].until_ns && now_ns > clients[at].until_ns))
				client_close(at);
		if (sockets[LISTENER].revents)
			client_accept();
	}
}
