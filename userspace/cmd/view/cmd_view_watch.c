// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * cmcld's "watch" says when something has changed, at once; the picture is drawn from its
 * whole status then, and every few seconds, since round trips and the like change silently.
 */
#include "cmd.h"
#include "cmd_screen.h"
#include "cmd_view.h"

#include <ipc/ipc_stream.h>

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#define ANSWER_NS	(10 * BASE_NS_PER_S)

/* @status_fd: stays open, too; -1: not connected. @shown: the last picture */
struct watch {
	unsigned int seconds;
	u64 next_ns;
	int watch_fd, status_fd;
	char *shown;
	bool terminal, gone;
	void (*print)(FILE *out, json_t *status, void *arg);
	void *arg;
};

static void clock_text(char text[16])
{
	time_t now = time(NULL);

	strftime(text, 16, "%H:%M:%S", localtime(&now));
}

static json_t *status_ask(struct watch *watch)
{
	struct ipc_call call = { .op = "status", .timeout_ns = ANSWER_NS };
	json_t *status = NULL;
	int error;

	if (watch->status_fd < 0)
		watch->status_fd = ipc_connect(cmd_path(CMD_RUN, "cmcld.sock"));
	if (watch->status_fd < 0)
		return NULL;
	error = ipc_call(watch->status_fd, &call, &status);
	if (!error)
		return status;
	json_decref(status);
	close(watch->status_fd);
	watch->status_fd = -1;
	return NULL;
}

static char *picture_of(struct watch *watch, json_t *status)
{
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);

	if (!out)
		return NULL;
	watch->print(out, status, watch->arg);
	fclose(out);
	return text;
}

/* Without an answer the last picture stays, and says how old it is. */
static bool renew(struct watch *watch)
{
	static char head[120], since[16];
	json_t *status = status_ask(watch);

	if (status) {
		free(watch->shown);
		watch->shown = picture_of(watch, status);
		clock_text(since);
		snprintf(head, sizeof(head), "%s  as of %s, renewed every %u s; Ctrl-C ends",
			 view_text(status, "self"), since, watch->seconds);
	} else {
		snprintf(head, sizeof(head), "cmcld does not answer on this node%s%s",
			 *since ? "; what is shown is of " : ", or does not run: tocsin start NODE",
			 since);
		if (!watch->gone && !watch->terminal)
			cmd_error("%s", head);
	}
	watch->gone = !status;
	json_decref(status);
	watch->next_ns = base_clock_ns() + watch->seconds * BASE_NS_PER_S;
	return screen_show(head, watch->shown ? watch->shown : "");
}

/* Until there is something to read; the picture is renewed meanwhile. */
static int wait_and_renew(struct watch *watch)
{
	struct pollfd ready = { .fd = watch->watch_fd, .events = POLLIN };

	for (;;) {
		u64 now = base_clock_ns();
		int found = 0;

		if (now < watch->next_ns)
			found = poll(&ready, 1, (int)((watch->next_ns - now) / BASE_NS_PER_MS) + 1);
		if (found > 0)
			return 0;
		if (!renew(watch))
			return -EPIPE;
	}
}

static ssize_t watch_read(void *arg, void *data, size_t size, u64 deadline_ns)
{
	struct watch *watch = arg;

	for (;;) {
		ssize_t got = recv(watch->watch_fd, data, size, MSG_DONTWAIT);
		int err;

		if (got >= 0)
			return got;
		if (errno != EAGAIN && errno != EINTR)
			return -errno;
		err = wait_and_renew(watch);
		if (err)
			return err;
	}
}

/* The request is short: it fits into the socket's buffer at once. */
static ssize_t watch_write(void *arg, const void *data, size_t size, u64 deadline_ns)
{
	struct watch *watch = arg;
	ssize_t put = send(watch->watch_fd, data, size, MSG_NOSIGNAL);

	return put < 0 ? -errno : put;
}

static void on_change(void *arg, json_t *change)
{
	struct watch *watch = arg;

	/* What changes together comes in one piece, so this is not more often than needed. */
	watch->next_ns = 0;
}

int view_watch(unsigned int seconds, void (*print)(FILE *out, json_t *status, void *arg),
	       void *arg)
{
	struct watch watch = { .seconds = seconds, .status_fd = -1, .print = print, .arg = arg };
	const struct ipc_stream stream = { watch_write, watch_read, &watch };
	struct ipc_call call = { .op = "watch", .progress = on_change, .arg = &watch };
	json_t *reply;
	int error = 0;

	watch.terminal = screen_open();
	while (error != -EPIPE) {
		watch.watch_fd = ipc_connect(cmd_path(CMD_RUN, "cmcld.sock"));
		if (watch.watch_fd >= 0) {
			reply = NULL;
			error = ipc_stream_call(&stream, &call, &reply);
			json_decref(reply);
			close(watch.watch_fd);
		}
		/* cmcld is gone: renew by the clock alone. */
		if (error != -EPIPE && !renew(&watch))
			error = -EPIPE;
		if (error != -EPIPE)
			poll(NULL, 0, (int)seconds * 1000);
	}
	screen_close();
	return cmd_error("writing the output failed: it is incomplete");
}
