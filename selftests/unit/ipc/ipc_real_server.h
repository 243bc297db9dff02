/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A real server in a thread, for the tests of this room. */
#ifndef IPC_REAL_SERVER_H
#define IPC_REAL_SERVER_H

#include <base/base_log.h>
#include <ipc/ipc.h>

#include <arpa/inet.h>
#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

static char path[64];
static pthread_t thread;
static int stop_fd, ready_fd;
static struct ipc_server_config config;
static struct ipc_request *held;
static _Atomic unsigned int cancelled, larges, lines;
static struct ipc_server_stats last_stats;

static void op_echo(struct ipc_request *request, json_t *args, void *arg)
{
	ipc_reply_result(request, json_incref(args));
}

static void op_count(struct ipc_request *request, json_t *args, void *arg)
{
	json_int_t i, to = json_integer_value(json_object_get(args, "to"));

	for (i = 1; i <= to; i++)
		ipc_reply_progress(request, json_integer(i));
	ipc_reply_result(request, json_string("done"));
}

static void op_fail(struct ipc_request *request, json_t *args, void *arg)
{
	ipc_reply_error(request, -EBUSY, "node %s is busy", "a");
}

static void op_large(struct ipc_request *request, json_t *args, void *arg)
{
	size_t size = (size_t)json_integer_value(json_object_get(args, "size"));
	char *text = malloc(size + 1);

	larges++;
	memset(text, 'x', size);
	text[size] = '\0';
	ipc_reply_result(request, json_string(text));
	free(text);
}

static void on_cancel(void *arg)
{
	cancelled++;
	ipc_reply_error(held, EINTR, "cancelled");
	held = NULL;
}

static void op_hold(struct ipc_request *request, json_t *args, void *arg)
{
	held = request;
	ipc_request_on_cancel(request, on_cancel, NULL);
	ipc_reply_progress(request, json_string("holding"));
}

static void op_release(struct ipc_request *request, json_t *args, void *arg)
{
	if (held)
		ipc_reply_result(held, json_string("released"));
	held = NULL;
	ipc_reply_result(request, json_true());
}

static void op_whoami(struct ipc_request *request, json_t *args, void *arg)
{
	const struct ipc_peer *peer = ipc_request_peer(request);

	ipc_reply_result(request, json_pack("{s:i,s:i}", "pid", (int)peer->pid,
					    "uid", (int)peer->uid));
}

static const struct ipc_op ops[] = {
	{ "echo", IPC_ROLE_MONITOR, op_echo },
	{ "count", IPC_ROLE_MONITOR, op_count },
	{ "fail", IPC_ROLE_MONITOR, op_fail },
	{ "large", IPC_ROLE_MONITOR, op_large },
	{ "hold", IPC_ROLE_MONITOR, op_hold },
	{ "release", IPC_ROLE_MONITOR, op_release },
	{ "whoami", IPC_ROLE_MONITOR, op_whoami },
	{ "halt", IPC_ROLE_FULL_ADMIN, op_echo },
	{ }
};

static __attribute__((unused)) enum ipc_role only_monitor(void *arg, const struct ipc_peer *peer)
{
	return IPC_ROLE_MONITOR;
}

static int on_stop(sd_event_source *source, int fd, u32 events, void *arg)
{
	return sd_event_exit(sd_event_source_get_event(source), 0);
}

static void *serve(void *arg)
{
	struct ipc_server *server;
	sd_event *event;
	u64 one = 1;

	assert_true(sd_event_new(&event) >= 0);
	sd_event_add_io(event, NULL, stop_fd, POLLIN, on_stop, NULL);
	config.event = event;
	config.path = path;
	config.mode = 0666;
	config.ops = ops;
	assert_int_equal(ipc_server_create(&config, &server), 0);
	assert_int_equal(write(ready_fd, &one, sizeof(one)), sizeof(one));
	sd_event_loop(event);
	ipc_server_stats_get(server, &last_stats);
	ipc_server_destroy(server);
	sd_event_unref(event);
	held = NULL;
	return NULL;
}

static void start(void)
{
	u64 count;

	cancelled = 0;
	larges = 0;
	lines = 0;
	snprintf(path, sizeof(path), "/tmp/tocsin-ipc-%d.sock", getpid());
	stop_fd = eventfd(0, EFD_CLOEXEC);
	ready_fd = eventfd(0, EFD_CLOEXEC);
	assert_int_equal(pthread_create(&thread, NULL, serve, NULL), 0);
	assert_int_equal(read(ready_fd, &count, sizeof(count)), sizeof(count));
}

static int setup(void **state)
{
	memset(&config, 0, sizeof(config));
	start();
	return 0;
}

static void stop(void)
{
	u64 one = 1;

	assert_int_equal(write(stop_fd, &one, sizeof(one)), sizeof(one));
	pthread_join(thread, NULL);
	close(stop_fd);
	close(ready_fd);
	stop_fd = -1;
}

static int teardown(void **state)
{
	if (stop_fd >= 0)
		stop();
	return access(path, F_OK) == 0;		/* the socket file is gone, too */
}

static int call(int fd, const char *op, json_t *args, json_t **reply)
{
	struct ipc_call request = { .op = op, .args = args, .timeout_ns = 20 * BASE_NS_PER_S };
	int err = ipc_call(fd, &request, reply);

	json_decref(args);
	return err;
}

#endif
