// SPDX-License-Identifier: GPL-2.0-or-later
/* Options, sockets, loop, and the end when nobody needs it. */
#include "cmclconfd_advice.h"
#include "cmclconfd_alert.h"
#include "cmclconfd_facts.h"
#include "cmclconfd_record.h"
#include "cmclconfd_replaced.h"
#include "cmclconfd_resolve.h"
#include "cmclconfd_settle.h"
#include "cmclconfd_role.h"
#include "cmclconfd_standby.h"
#include "cmclconfd_tokens.h"
#include "cmclconfd_upkeep.h"

#include <malloc.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <systemd/sd-daemon.h>
#include <time.h>
#include <base/base_notify.h>
#include <base/base_option.h>
#include <lock/lock.h>
#include <member/member_disk.h>
#include <unistd.h>

#define IDLE_LOOK_US	(10 * 1000000ULL)
#define IDLE_END_NS	(60 * BASE_NS_PER_S)
#define CLIENT_IDLE_NS	(600 * BASE_NS_PER_S)
#define OPS_MAX		80
/* RestartForceExitStatus of the unit. */
#define EXIT_REPLACED	75
#define MMAP_THRESHOLD	(128 * 1024)

static struct ipc_op local_ops[OPS_MAX];

/* ---- options ---- */

#define TEXT(number)	#number
#define PORT_TEXT(port)	TEXT(port)

static const char usage[] =
	"usage: cmclconfd [OPTION...]\n\n"
	"Checks and installs the cluster's configuration, on all nodes or on none.\n"
	"While cmcld runs, it also sends the cluster's alerts, and checks that this node\n"
	"could start its packages.\n"
	"Started by systemd (tocsin-cmclconfd.socket); by hand it makes its own sockets.\n\n"
	"  --etc DIR        instead of /etc/tocsin\n"
	"  --run DIR        instead of /run/tocsin\n"
	"  --disk FILE      instead of " MEMBER_DISK_FILE "\n"
	"  --node NAME      name of this node instead of the host's\n"
	"  --listen ADDRESS listen there only, instead of everywhere\n"
	"  --port PORT      TCP port, own and of the other nodes, instead of "
	PORT_TEXT(CONF_CLCONFD_PORT) "\n"
	"  --systemctl FILE program that starts and stops cmcld\n"
	"  --journal DIR    journal files to read events from, instead of this machine's\n"
	"  --settle         wait until no change is unfinished here, then end\n"
	"  --deliver        deliver the alert on standard input, then end (tocsin-alert.socket)\n"
	"  --version        print the release\n";

/* Return: -1 to go on, else the exit code. */
static int read_options(int argc, char **argv, struct clconfd_options *options)
{
	const char *port = NULL;
	const struct base_option known[] = {
		{ "etc", &options->etc, NULL },
		{ "run", &options->run, NULL },
		{ "disk", &options->disk, NULL },
		{ "node", &options->node, NULL },
		{ "listen", &options->listen, NULL },
		{ "port", &port, NULL },
		{ "systemctl", &options->systemctl, NULL },
		{ "journal", &options->journal, NULL },
		{ "settle", NULL, &options->settle },
		{ "deliver", NULL, &options->deliver },
		{ }
	};
	int code = base_options_read(argc, argv, known, usage);
	u64 number;

	if (code >= 0)
		return code;
	if (port && base_str_u64(port, 1, 65535, &number)) {
		base_log(BASE_LOG_ERROR, "--port %s: 1 to 65535 is allowed", port);
		return 2;
	}
	if (port)
		options->port = (u16)number;
	return -1;
}

/* ---- sockets ---- */

static int key_of(void *arg, const struct net_identity *identity,
		  const struct net_address *from, u8 key[BASE_KEY_SIZE])
{
	struct clconfd *daemon = arg;
	struct base_key cluster;
	char error[CLCONFD_TEXT_MAX];
	int err = base_key_read(clconfd_etc(daemon, "key"), &cluster, error, sizeof(error));

	if (err) {
		base_log(BASE_LOG_ERROR, "%s", error);
		return err;
	}
	base_key_derive(&cluster, BASE_KEY_CONFIGURATION, key);
	base_key_wipe(&cluster, sizeof(cluster));
	return 0;
}

static void on_accepted(void *arg, struct net_channel *channel)
{
	struct clconfd *daemon = arg;

	daemon->busy_ns = base_clock_ns();
	if (net_call_serve(daemon->remote, channel))
		net_channel_close(channel);
}

static void on_refused(void *arg, const struct net_address *from, const char *why, u64 times)
{
	char text[NET_ADDRESS_TEXT_MAX];

	net_address_print(from, text);
	base_log(BASE_LOG_WARNING, "connection from %s refused: %s (%llu times)", text, why,
		 (unsigned long long)times);
}

static int serve_local(struct clconfd *daemon, int fd)
{
	struct ipc_server_config config = {
		.event = daemon->event,
		.path = fd < 0 ? clconfd_run(daemon, "cmclconfd.sock") : NULL,
		.fd = fd,
		.mode = 0666,
		.user_request_max = IPC_USER_REQUEST_MAX,
		.idle_ns = CLIENT_IDLE_NS,
		.ops = local_ops,
		.arg = daemon,
	};
	unsigned int used = 0;

	for (const struct ipc_op *op = clconfd_node_ops; op->name; op++)
		local_ops[used++] = *op;
	for (const struct ipc_op *op = clconfd_cluster_ops; op->name; op++)
		local_ops[used++] = *op;
	core_assert(used < OPS_MAX);
	return ipc_server_create(&config, &daemon->local);
}

static int serve_remote(struct clconfd *daemon, int fd)
{
	struct net_call_server_config calls = {
		.event = daemon->event,
		.ops = clconfd_node_ops,
		.outgoing = clconfd_role_outgoing,
		.role = IPC_ROLE_FULL_ADMIN,
		.idle_ns = CLIENT_IDLE_NS,
		.arg = daemon,
	};
	struct net_address address;
	struct net_listener_config config = {
		.event = daemon->event,
		.addresses = &address,
		.count = fd < 0 ? 1 : 0,
		.fd = fd,
		.limits.queue_max = IPC_ANSWER_MAX + 2 * IPC_FRAME_MAX,
		.key_of = key_of,
		.accepted = on_accepted,
		.refused = on_refused,
		.arg = daemon,
	};
	int err;

	err = net_address_parse(daemon->options.listen, daemon->options.port, &address);
	if (!err)
		err = net_call_server_create(&calls, &daemon->remote);
	return err ? err : net_listener_create(&config, &daemon->listener);
}

/* From systemd: one local and one TCP socket, in any order. */
static int serve(struct clconfd *daemon)
{
	int given = sd_listen_fds(1);
	int local = -1, remote = -1;
	int err;

	for (int fd = SD_LISTEN_FDS_START; fd < SD_LISTEN_FDS_START + given; fd++) {
		if (sd_is_socket(fd, AF_UNIX, SOCK_STREAM, 1) > 0)
			local = fd;
		else if (sd_is_socket(fd, AF_UNSPEC, SOCK_STREAM, 1) > 0)
			remote = fd;
	}
	if (!given)
		mkdir(daemon->options.run, 0755);
	err = serve_local(daemon, local);
	if (err) {
		base_log(BASE_LOG_CRITICAL, "%s: %s", clconfd_run(daemon, "cmclconfd.sock"),
			 strerror(-err));
		return err;
	}
	err = serve_remote(daemon, remote);
	if (err)
		base_log(BASE_LOG_CRITICAL, "cannot listen on %s port %u: %s",
			 daemon->options.listen, daemon->options.port, strerror(-err));
	return err;
}

/* ---- loop ---- */

/* Started by a socket: end when nobody was served for a while, and cmcld does not run. */
static int on_idle(sd_event_source *source, uint64_t usec, void *arg)
{
	struct clconfd *daemon = arg;
	struct net_listener_stats remote;
	struct ipc_server_stats local;
	u64 now_ns = base_clock_ns();
	bool busy;

	ipc_server_stats_get(daemon->local, &local);
	net_listener_stats_get(daemon->listener, &remote);
	busy = local.clients || remote.channels || ipc_jobs_running(daemon->jobs) ||
	       !access(clconfd_etc(daemon, "cmclconfig.staged"), F_OK);
	if (!busy && !clconfd_installed_version())
		return sd_event_exit(daemon->event, EXIT_REPLACED);
	if (busy || clconfd_cmcld_runs(daemon))
		daemon->busy_ns = now_ns;
	if (now_ns - daemon->busy_ns > IDLE_END_NS)
		return sd_event_exit(daemon->event, 0);
	sd_event_source_set_time_relative(source, IDLE_LOOK_US);
	return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

static int start(struct clconfd *daemon, bool by_socket)
{
	sigset_t signals;
	int err;

	sigemptyset(&signals);
	sigaddset(&signals, SIGTERM);
	sigaddset(&signals, SIGINT);
	sigprocmask(SIG_BLOCK, &signals, NULL);
	signal(SIGPIPE, SIG_IGN);
	err = sd_event_default(&daemon->event);
	if (err < 0)
		return err;
	sd_event_add_signal(daemon->event, NULL, SIGTERM, NULL, NULL);
	sd_event_add_signal(daemon->event, NULL, SIGINT, NULL, NULL);
	err = ipc_jobs_create(daemon->event, &daemon->jobs);
	if (!err)
		err = clconfd_gather_create(daemon, clconfd_providers);
	if (!err)
		err = serve(daemon);
	if (!err)
		err = clconfd_resolve_start(daemon);
	if (err >= 0)
		err = clconfd_record_start(daemon);
	if (err >= 0)
		err = clconfd_sender_start(daemon);
	if (err >= 0)
		err = clconfd_standby_start(daemon);
	if (err >= 0)
		err = clconfd_tokens_start(daemon);
	if (err >= 0)
		err = clconfd_upkeep_start(daemon);
	daemon->busy_ns = base_clock_ns();
	if (err >= 0 && by_socket)
		err = sd_event_add_time_relative(daemon->event, NULL, CLOCK_BOOTTIME,
						 IDLE_LOOK_US, 0, on_idle, daemon);
	return err;
}

int main(int argc, char **argv)
{
	static struct clconfd daemon = {
		.options = {
			.etc = "/etc/tocsin",
			.run = "/run/tocsin",
			.disk = MEMBER_DISK_FILE,
			.listen = "*",
			.port = CONF_CLCONFD_PORT,
			.systemctl = "systemctl",
		},
	};
	int code;

	lock_main(argc, argv);
	base_files_raise();
	base_log_start("cmclconfd", BASE_LOG_INFO);
	/* What is large goes back to the kernel when it is freed, also out of jobs. */
	mallopt(M_MMAP_THRESHOLD, MMAP_THRESHOLD);
	mallopt(M_ARENA_MAX, 2);
	code = read_options(argc, argv, &daemon.options);
	if (code >= 0)
		return code;
	clconfd_advice_init(&daemon);
	if (daemon.options.settle)
		return clconfd_settle(&daemon);
	if (daemon.options.deliver)
		return clconfd_deliver_serve();
	if (!daemon.options.node)
		daemon.options.node = base_host_name();
	if (start(&daemon, sd_listen_fds(0) > 0) < 0)
		return 1;
	base_notify("READY=1");
	code = sd_event_loop(daemon.event);
	return code < 0 ? 1 : code;
}
