/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A real cmsrvassistd in a process of its own, with its own cgroup and
 * directories; the test plays cmcld.
 */
#ifndef ASSISTD_WORLD_H
#define ASSISTD_WORLD_H

#include "cmsrvassistd_monitor.h"
#include "cmsrvassistd_rotate.h"
#include "cmsrvassistd_socket.h"
#include "cmsrvassistd_state.h"
#include "cmsrvassistd_watch.h"

#include <bytes/previous_release.h>

#include <setjmp.h>
#include <stdarg.h>
#include <cmocka.h>

#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <base/base.h>
#include <base/base_log.h>

#define WORLD		static __attribute__((unused))
#define WAIT_MS		20000		/* a slow machine is not a failure */
#define ROTATE_US	50000

static char top[64], group[ASSISTD_PATH_MAX];
static pid_t daemon_pid;
static struct rlimit daemon_files;	/* that it starts with; 0: the test's */
static int cmcld = -1;
static u64 rival_pause_us, storage_timeout_us, purge_patience_us;	/* struct assistd */
static u8 bytes[ASSIST_MESSAGE_MAX];
static struct assist_message got;

WORLD char *path_in_top(const char *name)
{
	static char path[4][160];
	static int turn;
	char *out = path[turn++ & 3];

	snprintf(out, sizeof(path[0]), "%s/%s", top, name);
	return out;
}

static void daemon_quiet(enum base_log_level level, const char *line)
{
}

static void (*daemon_log)(enum base_log_level level, const char *line) = daemon_quiet;

WORLD void daemon_start(void)
{
	struct assistd assistd = { .listen_fd = -1, .client_fd = -1 };

	daemon_pid = fork();
	assert_true(daemon_pid >= 0);
	if (daemon_pid)
		return;
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (daemon_files.rlim_max)
		setrlimit(RLIMIT_NOFILE, &daemon_files);
	base_files_raise();
	base_log_redirect(daemon_log);
	base_str_print(assistd.socket_path, sizeof(assistd.socket_path), "%s/socket", top);
	base_str_print(assistd.state_dir, sizeof(assistd.state_dir), "%s/state", top);
	base_str_print(assistd.cgroup, sizeof(assistd.cgroup), "%s", group);
	base_str_print(assistd.lvm_socket, sizeof(assistd.lvm_socket), "%s/lvm", top);
	base_str_print(assistd.tape_socket, sizeof(assistd.tape_socket), "%s/lvm", top);
	assistd.storage_timeout_us = storage_timeout_us;
	assistd.purge_patience_us = purge_patience_us;
	if (sd_event_default(&assistd.event) < 0)
		_exit(1);
	assistd_state_load(&assistd);
	assistd.rival_pause_us = rival_pause_us;
	assistd_watch_open(&assistd);
	assistd_rotate_start(&assistd, ROTATE_US);
	if (assistd_monitor_open(&assistd) || assistd_socket_open(&assistd))
		_exit(1);
	sd_event_loop(assistd.event);
	_exit(0);
}

WORLD void daemon_kill(void)
{
	kill(daemon_pid, SIGKILL);
	waitpid(daemon_pid, NULL, 0);
	unlink(path_in_top("socket"));	/* a child that it has just forked may still listen */
	close(cmcld);
	cmcld = -1;
}

WORLD void cmcld_connect(void)
{
	struct sockaddr_un to = { .sun_family = AF_UNIX };

	base_str_print(to.sun_path, sizeof(to.sun_path), "%s/socket", top);
	cmcld = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
	for (int i = 0; connect(cmcld, (struct sockaddr *)&to, sizeof(to)); i++) {
		assert_true(i < WAIT_MS / 10);
		poll(NULL, 0, 10);
	}
}

WORLD void put(const struct assist_message *message)
{
	int length = assist_encode(message, bytes, sizeof(bytes));

	assert_true(length > 0);
	assert_int_equal(send(cmcld, bytes, (size_t)length, 0), length);
}

/* The one type of news that the test looks at; 0: none. */
static enum assist_type watched;

WORLD bool is_skipped(enum assist_type type)
{
	return type != watched && (type == ASSIST_STEP || type == ASSIST_ADDRESS ||
				   type == ASSIST_STORAGE || type == ASSIST_STALL ||
				   type == ASSIST_COMING || type == ASSIST_OUTPUT);
}

/* The next answer, or news of the watched type, into @got; false: none in time. */
WORLD bool take(int wait_ms)
{
	struct pollfd ready = { .fd = cmcld, .events = POLLIN };
	const char *why = "";
	ssize_t length;

	do {
		if (poll(&ready, 1, wait_ms) != 1)
			return false;
		length = recv(cmcld, bytes, sizeof(bytes), 0);
		if (length <= 0) {
			int err = length ? errno : 0, status = 0;
			pid_t ended = waitpid(daemon_pid, &status, WNOHANG);

			fail_msg("connection lost (errno %d), cmsrvassistd %s, status %x", err,
				 ended ? "ended" : "lives", (unsigned int)status);
		}
		if (assist_decode(&got, bytes, (size_t)length, &why))
			fail_msg("bad message from cmsrvassistd: %s", why);
	} while (is_skipped(got.head.type));
	return true;
}

WORLD void expect(enum assist_type type, int number)
{
	assert_true(take(WAIT_MS));
	assert_int_equal(got.head.type, type);
	assert_int_equal(got.head.number, number);
}

WORLD void hello_watch(u64 incarnation, enum assist_type news)
{
	struct assist_message message = { .head = {
		.type = ASSIST_HELLO, .node = 1, .incarnation = incarnation,
		.takes = PREVIOUS_TAKES_HELLO } };

	watched = news;
	message.package.node = "n1";
	message.package.cluster = "test";
	put(&message);
}

WORLD void hello(u64 incarnation)
{
	hello_watch(incarnation, 0);
}

/* A package with nothing in it but a name and a log. */
WORLD void package_init(struct assist_message *message, enum assist_type type, u32 run)
{
	memset(message, 0, sizeof(*message));
	message->head.type = (u16)type;
	message->head.slot = 7;
	message->head.run = run;
	message->head.number = type == ASSIST_HALT ? PKG_HALT_USER : 0;
	message->package.name = "web";
	message->package.node = "n1";
	message->package.cluster = "test";
	message->package.log_file = path_in_top("web.log");
}

/* A word of a step: "pre=/bin/true". Texts stay for as long as the test. */
WORLD void word_add(struct assist_message *m, const char *format, ...)
{
	static char *kept[1000];
	static unsigned int count;
	va_list args;

	assert_true(count < sizeof(kept) / sizeof(kept[0]));
	va_start(args, format);
	assert_true(vasprintf(&kept[count], format, args) > 0);
	va_end(args);
	m->package.word[m->package.word_count++] = kept[count++];
}

WORLD void service_add(struct assist_message *m, const char *name, const char *cmd, u64 halt_ns)
{
	word_add(m, "service=%s", name);
	word_add(m, "cmd=%s", cmd);
	word_add(m, "service_halt=%llu", (unsigned long long)halt_ns);
}

WORLD void ready(u64 incarnation)
{
	hello(incarnation);
	expect(ASSIST_READY, 0);
}

#endif
