// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The client of cmcld.  "watch" tells what nodes and packages do, as it happens; "status" has
 * the rest, and is asked for now and then, and when nodes change.
 */
#include "cmsnmpd.h"
#include "cmsnmpd_speaker.h"

#include <base/base_log.h>
#include <ipc/ipc_stream.h>

#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#define LOOK_NS		(5 * BASE_NS_PER_S)
#define PATIENCE_NS	(5 * BASE_NS_PER_S)
#define MISSES_MAX	3			/* statuses that cmcld owes */
#define RETRY_MS	1000

/**
 * struct watcher - the thread's own
 * @state: the newest; @told: of which traps have been made
 * @refused: why cmcld would not let it watch, the last time; 0: it did
 * @conf: the file that was read last
 */
struct watcher {
	const struct snmpd_options *options;
	char socket[BASE_PATH_MAX];
	int fd;
	u64 look_ns;
	int misses;
	int refused;
	json_t *state;
	json_t *told;
	struct snmpd_speaker speaker;
	struct stat conf;
};

/* ---- what becomes of news ---- */

static void on_change(void *arg, const struct snmpd_trap *trap)
{
	snmpd_board_tell(trap);
}

static void state_set(struct watcher *watcher, json_t *state)
{
	json_decref(watcher->state);
	watcher->state = state;
}

static void publish(struct watcher *watcher)
{
	enum snmpd_traps traps = watcher->options->traps;
	json_auto_t *document = snmpd_document(watcher->state);

	state_set(watcher, snmpd_state_reports(watcher->state,
					       snmpd_reports(watcher->options->run, document)));
	if (traps == SNMPD_TRAPS_ALL)
		snmpd_changes(watcher->told, watcher->state, on_change, NULL);
	else if (traps == SNMPD_TRAPS_COORDINATOR)
		snmpd_speaker_changes(&watcher->speaker, watcher->told, watcher->state,
				      base_clock_ns(), on_change, NULL);
	json_decref(watcher->told);
	watcher->told = json_incref(watcher->state);
	snmpd_board_state_set(json_incref(watcher->state));
}

/* ---- the configuration: it changes seldom, and is read only then ---- */

static void look_at_conf(struct watcher *watcher)
{
	char path[BASE_PATH_MAX];
	struct stat now;
	json_t *conf;

	base_str_print(path, sizeof(path), "%s/cmclconfig", watcher->options->etc);
	if (stat(path, &now) || (now.st_ino == watcher->conf.st_ino &&
				 now.st_mtim.tv_sec == watcher->conf.st_mtim.tv_sec &&
				 now.st_mtim.tv_nsec == watcher->conf.st_mtim.tv_nsec))
		return;
	watcher->conf = now;
	conf = snmpd_conf_read(watcher->options->etc);
	if (conf)
		state_set(watcher, snmpd_state_configured(watcher->state, conf));
	json_decref(conf);
}

/* ---- status ---- */

static void look(struct watcher *watcher)
{
	const struct ipc_call call = { .op = "status", .timeout_ns = PATIENCE_NS };
	json_t *status;
	int err;

	look_at_conf(watcher);
	err = ipc_call_path(watcher->socket, &call, &status);
	if (!err && json_is_object(status)) {
		state_set(watcher, snmpd_state_status(watcher->state, status, base_clock_ns()));
		watcher->misses = 0;
	} else {
		watcher->misses++;
	}
	json_decref(status);
	watcher->look_ns = base_clock_ns() + LOOK_NS;
}

/* ---- watch ---- */

static void on_news(void *arg, json_t *news)
{
	struct watcher *watcher = arg;

	state_set(watcher, snmpd_state_news(watcher->state, news, base_clock_ns()));
	/* Who is the coordinator now decides who speaks. */
	if (json_object_get(news, "nodes"))
		look(watcher);
	publish(watcher);
}

static ssize_t stream_write(void *arg, const void *data, size_t size, u64 deadline_ns)
{
	const struct watcher *watcher = arg;
	ssize_t put = send(watcher->fd, data, size, MSG_NOSIGNAL);

	return put < 0 ? -errno : put;
}

/* While there are no news, the status is looked at. */
static ssize_t stream_read(void *arg, void *data, size_t size, u64 deadline_ns)
{
	struct watcher *watcher = arg;

	for (;;) {
		struct pollfd poll_fd = { .fd = watcher->fd, .events = POLLIN };
		ssize_t got = recv(watcher->fd, data, size, MSG_DONTWAIT);
		u64 now = base_clock_ns();

		if (got >= 0)
			return got;
		if (errno != EAGAIN && errno != EINTR)
			return -errno;
		if (now < watcher->look_ns) {
			poll(&poll_fd, 1, (int)((watcher->look_ns - now) / BASE_NS_PER_MS) + 1);
			continue;
		}
		look(watcher);
		publish(watcher);
		if (watcher->misses >= MISSES_MAX)
			return -ETIMEDOUT;
	}
}

/* Return: why it ended. */
static int watch(struct watcher *watcher)
{
	const struct ipc_stream stream = { stream_write, stream_read, watcher };
	const struct ipc_call call = { .op = "watch", .progress = on_news, .arg = watcher };
	json_t *reply;
	int err;

	watcher->fd = ipc_connect(watcher->socket);
	if (watcher->fd < 0)
		return watcher->fd;
	watcher->misses = 0;
	watcher->look_ns = base_clock_ns() + LOOK_NS;
	err = ipc_stream_call(&stream, &call, &reply);
	/* It is tried again each second, and said once. */
	if (json_is_string(reply) && err != watcher->refused)
		base_log(BASE_LOG_WARNING, "cmcld: %s", json_string_value(reply));
	watcher->refused = json_is_string(reply) ? err : 0;
	json_decref(reply);
	close(watcher->fd);
	return err;
}

static bool has_ended(int err)
{
	return err == -ENOENT || err == -ECONNREFUSED || err == -ECONNRESET;
}

static void *run(void *arg)
{
	struct watcher *watcher = arg;

	for (;;) {
		int err;

		look_at_conf(watcher);
		err = watch(watcher);
		state_set(watcher, snmpd_state_gone(watcher->state, has_ended(err),
						    base_clock_ns()));
		publish(watcher);
		poll(NULL, 0, RETRY_MS);
	}
	return NULL;
}

/* Before all others, and from each node. */
static void tell_start(const struct watcher *watcher)
{
	struct snmpd_trap trap = snmpd_trap_new(watcher->state, SNMPD_SUBAGENT_UP);

	snmpd_trap_text(trap.node, sizeof(trap.node), watcher->options->node);
	snmpd_trap_text(trap.from, sizeof(trap.from), "down");
	snmpd_trap_text(trap.to, sizeof(trap.to), "up");
	snmpd_trap_text(trap.why, sizeof(trap.why), "cmsnmpd has started");
	if (watcher->options->traps != SNMPD_TRAPS_NONE)
		snmpd_board_tell(&trap);
}

int snmpd_watch_start(const struct snmpd_options *options)
{
	static struct watcher watcher;
	pthread_t thread;
	int err;

	watcher.options = options;
	watcher.state = snmpd_state_new(options->node);
	watcher.told = json_incref(watcher.state);
	base_str_print(watcher.socket, sizeof(watcher.socket), "%s/cmcld.sock", options->run);
	look_at_conf(&watcher);
	snmpd_board_state_set(json_incref(watcher.state));
	tell_start(&watcher);
	err = pthread_create(&thread, NULL, run, &watcher);
	if (err)
		return -err;
	pthread_detach(thread);
	return 0;
}
