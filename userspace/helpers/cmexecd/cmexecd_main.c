// SPDX-License-Identifier: GPL-2.0-or-later
/* Options, the socket, and the end when nobody needs it. */
#include "cmexecd.h"

#include <signal.h>
#include <stdlib.h>
#include <systemd/sd-daemon.h>
#include <base/base_notify.h>
#include <base/base_option.h>

#define TICK_US		1000000ULL
#define IDLE_END_NS	(60 * BASE_NS_PER_S)

static const char usage[] =
	"usage: cmexecd [OPTION...]\n\n"
	"Copies files and runs commands for root of the cluster's nodes.\n"
	"Started by systemd (tocsin-cmexecd.socket) when cmclconfd passes on a request of cmcp,\n"
	"cmsync, cmcompare, cmexec, cmdo or cmscancl. It ends after a minute without one,\n"
	"or as soon as it is idle after an upgrade.\n\n"
	"  --etc DIR        instead of /etc/tocsin\n"
	"  --run DIR        instead of /run/tocsin\n"
	"  --state DIR      instead of /var/lib/tocsin\n"
	"  --version        print the release\n";

static void op_ping(struct ipc_request *request, json_t *args, void *arg)
{
	ipc_reply_result(request, json_object());
}

static const struct ipc_op ops[] = {
	{ "ping", IPC_ROLE_FULL_ADMIN, op_ping },
	{ "start", IPC_ROLE_FULL_ADMIN, execd_start },
	{ "output", IPC_ROLE_FULL_ADMIN, execd_output },
	{ "stop", IPC_ROLE_FULL_ADMIN, execd_stop },
	{ "list", IPC_ROLE_FULL_ADMIN, execd_list },
	{ "get", IPC_ROLE_FULL_ADMIN, execd_get },
	{ "put", IPC_ROLE_FULL_ADMIN, execd_put },
	{ "rolling", IPC_ROLE_FULL_ADMIN, execd_rolling },
	{ NULL, IPC_ROLE_NONE, NULL },
};

static bool by_socket;

static int on_tick(sd_event_source *source, uint64_t usec, void *arg)
{
	static u64 requests;
	struct execd *daemon = arg;
	struct ipc_server_stats stats;
	u64 now_ns = base_clock_ns();
	unsigned int work = execd_runs_tend(now_ns) + execd_puts_tend(now_ns);
	bool busy;

	ipc_server_stats_get(daemon->server, &stats);
	busy = work || stats.clients || ipc_jobs_running(daemon->jobs);
	if (busy || stats.requests != requests)
		daemon->busy_ns = now_ns;
	requests = stats.requests;
	/* An upgrade does not restart cmexecd, since cmexecd may be running that upgrade. */
	if (by_socket && !busy && base_program_is_replaced())
		return sd_event_exit(daemon->event, 0);
	if (by_socket && now_ns - daemon->busy_ns > IDLE_END_NS)
		return sd_event_exit(daemon->event, 0);
	sd_event_source_set_time_relative(source, TICK_US);
	return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

static int serve(struct execd *daemon)
{
	char path[BASE_PATH_MAX];
	struct ipc_server_config config = {
		.event = daemon->event,
		.path = by_socket ? NULL : path,
		.fd = SD_LISTEN_FDS_START,
		.mode = 0600,
		.idle_ns = IDLE_END_NS,
		.ops = ops,
		.arg = daemon,
	};

	base_str_print(path, sizeof(path), "%s/cmexecd.sock", daemon->dirs.run);
	return ipc_server_create(&config, &daemon->server);
}

static int start(struct execd *daemon)
{
	sigset_t signals;
	int err;

	sigemptyset(&signals);
	sigaddset(&signals, SIGTERM);
	sigaddset(&signals, SIGINT);
	sigaddset(&signals, SIGCHLD);
	sigprocmask(SIG_BLOCK, &signals, NULL);
	signal(SIGPIPE, SIG_IGN);
	err = sd_event_default(&daemon->event);
	if (err < 0)
		return err;
	sd_event_add_signal(daemon->event, NULL, SIGTERM, NULL, NULL);
	sd_event_add_signal(daemon->event, NULL, SIGINT, NULL, NULL);
	daemon->busy_ns = base_clock_ns();
	return ipc_jobs_create(daemon->event, &daemon->jobs) ?: serve(daemon) ?:
	       sd_event_add_time_relative(daemon->event, NULL, CLOCK_BOOTTIME, TICK_US, 0, on_tick,
					  daemon);
}

/* Commands inherit it; PATH and LANG are those of systemd. */
static void environment_set(void)
{
	unsetenv("INVOCATION_ID");
	unsetenv("JOURNAL_STREAM");
	unsetenv("SYSTEMD_EXEC_PID");
	setenv("HOME", "/root", 0);
	setenv("USER", "root", 0);
	setenv("LOGNAME", "root", 0);
}

int main(int argc, char **argv)
{
	static struct execd daemon = {
		.dirs = { .etc = "/etc/tocsin", .run = "/run/tocsin", .state = "/var/lib/tocsin" },
	};
	const struct base_option known[] = {
		{ "etc", &daemon.dirs.etc, NULL },
		{ "run", &daemon.dirs.run, NULL },
		{ "state", &daemon.dirs.state, NULL },
		{ }
	};
	int code;

	base_log_start("cmexecd", BASE_LOG_INFO);
	code = base_options_read(argc, argv, known, usage);
	if (code >= 0)
		return code;
	for (const struct base_option *option = known; option->name; option++)
		*option->text = realpath(*option->text, NULL) ?: *option->text;
	by_socket = sd_listen_fds(1) > 0;
	execd_rolling_recall(&daemon);
	code = start(&daemon);
	if (code < 0) {
		base_log(BASE_LOG_CRITICAL, "cannot start: %s", strerror(-code));
		return 1;
	}
	base_notify("READY=1");
	unsetenv("NOTIFY_SOCKET");
	environment_set();
	code = sd_event_loop(daemon.event);
	execd_runs_end();
	return code < 0;
}
