// SPDX-License-Identifier: GPL-2.0-or-later
/* The keeper sends the descriptor on each new connection, and ends when it reads a byte. */
#include "keeper.h"
#include "descriptor.h"

#include <base/child_start.h>

#include <poll.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

/* The keeper's descriptors. */
#define KEPT		0
#define LISTENER	3

#define BACKLOG		4
#define END_MS		1000

/* Return: a socket for @address, which gets the keeper's path; or -errno. */
static int socket_make(const struct keeper *keeper, struct sockaddr_un *address)
{
	int fd;

	address->sun_family = AF_UNIX;
	if (base_str_copy(address->sun_path, sizeof(address->sun_path), keeper->path))
		return -ENAMETOOLONG;
	fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	return fd < 0 ? -errno : fd;
}

static void connection_close(struct keeper *keeper)
{
	if (keeper->connection >= 0)
		close(keeper->connection);
	keeper->connection = -1;
}

static int connection_open(struct keeper *keeper, int patience_s)
{
	const struct timeval patience = { .tv_sec = patience_s };
	struct sockaddr_un address = { 0 };
	int fd = socket_make(keeper, &address), err;

	if (fd < 0)
		return fd;
	keeper->connection = fd;
	if (!setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof(patience)) &&
	    !setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof(patience)) &&
	    !connect(fd, (const struct sockaddr *)&address, sizeof(address)))
		return 0;
	err = -errno;
	connection_close(keeper);
	return err;
}

static bool has_ended(const struct keeper *keeper, int wait_ms)
{
	return keeper->connection < 0 ||
	       poll(&(struct pollfd){ .fd = keeper->connection }, 1, wait_ms) > 0;
}

int keeper_inherit(struct keeper *keeper, int patience_s)
{
	int fd = connection_open(keeper, patience_s) ?: descriptor_receive(keeper->connection);
	socklen_t size = sizeof(struct ucred);
	struct ucred peer;

	if (fd == -EAGAIN && !has_ended(keeper, 0) &&
	    !getsockopt(keeper->connection, SOL_SOCKET, SO_PEERCRED, &peer, &size) &&
	    peer.pid > 1 && !kill(peer.pid, SIGKILL))
		has_ended(keeper, END_MS);
	if (fd < 0)
		connection_close(keeper);
	return fd;
}

/* Only root may connect. Return: the socket, or -errno. */
static int listener_open(const struct keeper *keeper)
{
	struct sockaddr_un address = { 0 };
	int fd = socket_make(keeper, &address), err;

	if (fd < 0)
		return fd;
	unlink(keeper->path);
	if (!fchmod(fd, 0600) && !bind(fd, (const struct sockaddr *)&address, sizeof(address)) &&
	    !listen(fd, BACKLOG))
		return fd;
	err = -errno;
	close(fd);
	return err;
}

static int become(const void *arg)
{
	const char *const *argv = arg;

	child_become(argv[0], argv, NULL);
	return CHILD_CANNOT;
}

static void forget(struct keeper *keeper)
{
	connection_close(keeper);
	if (keeper->child > 0 && !kill(keeper->child, SIGKILL))
		child_wait(keeper->child);
	keeper->child = 0;
}

int keeper_ensure(struct keeper *keeper, const char *const *argv, int fd)
{
	struct child_setup setup = {
		.flags = CHILD_SHARED | CHILD_SESSION, .fd_count = LISTENER + 1,
		.fd = { [KEPT] = fd, CHILD_DEV_NULL, CHILD_DEV_NULL },
	};
	int err;

	if (!has_ended(keeper, 0))
		return 0;
	forget(keeper);
	setup.fd[LISTENER] = listener_open(keeper);
	if (setup.fd[LISTENER] < 0)
		return setup.fd[LISTENER];
	keeper->child = child_start(&setup, become, argv);
	close(setup.fd[LISTENER]);
	err = keeper->child < 0 ? keeper->child : connection_open(keeper, 1);
	if (err)
		forget(keeper);
	return err;
}

void keeper_dismiss(struct keeper *keeper)
{
	if (keeper->connection < 0)
		return;
	send(keeper->connection, "", 1, MSG_DONTWAIT | MSG_NOSIGNAL);
	has_ended(keeper, END_MS);
	forget(keeper);
	unlink(keeper->path);
}

int keeper_serve(int alone_ms)
{
	struct pollfd watched[] = { { LISTENER, POLLIN, 0 }, { -1, POLLIN, 0 } };
	struct pollfd *daemon = &watched[1];
	char byte;

	/* After this call, SO_PEERCRED names the keeper instead of its parent. */
	if (listen(LISTENER, BACKLOG))
		return 2;
	for (;;) {
		int ready = poll(watched, 2, daemon->fd < 0 ? alone_ms : -1);

		if (ready < 0)
			continue;
		if (!ready || (daemon->revents && recv(daemon->fd, &byte, 1, 0) == 1))
			return 0;
		/* A child of the former daemon may still have its connection open. */
		if (daemon->fd >= 0)
			close(daemon->fd);
		daemon->fd = watched[0].revents ? accept(LISTENER, NULL, NULL) : -1;
		if (daemon->fd >= 0)
			descriptor_send(daemon->fd, KEPT);
	}
}
