// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * cmcld: cluster manager and package manager.  Order of the start: read and
 * check everything, lock the memory, attach to the kernel, start the threads,
 * serve.  The way out is leaving the cluster; any other end of this process
 * while armed is the end of this node (membership.rst).
 */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include <base/base_option.h>
#include <base/base_pause.h>
#include <installed/installed_kmod.h>
#include <ipc/ipc.h>
#include <lock/lock.h>
#include <log/logring.h>
#include <member/member_disk.h>
#include <pkg/pkg_kept.h>

#include "cmcld_config.h"
#include "cmcld_inherit.h"
#include "cmcld_libraries.h"
#include "cmcld_log.h"
#include "cmcld_realtime.h"
#include "cmcld_resets.h"
#include "cmcld_runs.h"
#include "cmcld_server.h"
#include "cmcld_thread.h"

#define EXIT_FAILED	1
/* The unit does not restart it: a copy must not take over when the original reboots. */
#define EXIT_DUPLICATE	78
/* No restart either: tocsin-await-module.service starts cmcld when the module loads. */
#define EXIT_NO_MODULE	78

enum mode {
	MODE_RUN,
	MODE_CHECK,
	MODE_AUTOSTART,
};

struct arguments {
	enum mode mode;
	struct cmcld_config_places places;
	struct cmcld_thread_places files;
	const char *ring;
	const char *socket;
};

static const char usage[] =
	"usage: cmcld [OPTION]...\n"
	"Decides with the other nodes who is a member, and which node runs each package.\n"
	"Started by systemd as tocsin-cmcld.service.\n"
	"  --check         read and check the configuration, key and options; exit 0\n"
	"                  when this node could start\n"
	"  --autostart     exit 0 unless AUTOSTART_CMCLD=0 is in " CMCLD_OPTIONS_FILE "\n"
	"  --conf FILE     binary configuration\n"
	"  --key FILE      the cluster's key\n"
	"  --options FILE  options\n"
	"  --node NAME     name of this node instead of the host's\n"
	"  --disk FILE     this node's votes on the membership\n"
	"  --socket PATH   local socket\n"
	"  --assist PATH   socket of cmsrvassistd\n"
	"  --ring FILE     log ring; \"-\": log to standard error\n"
	"Exit status: 0 success, 1 failed, 2 wrong options, 75 to be restarted by systemd,\n"
	"78 this node runs on another machine already, or the kernel module did not load.\n"
	"Example: cmcld --check\n";

/* Return: -1 to go on, else the exit code. */
static int arguments_read(int argc, char **argv, struct arguments *out)
{
	bool check = false, autostart = false;
	const struct base_option known[] = {
		{ "check", NULL, &check },
		{ "autostart", NULL, &autostart },
		{ "conf", &out->places.conf, NULL },
		{ "key", &out->places.key, NULL },
		{ "options", &out->places.options, NULL },
		{ "node", &out->places.node, NULL },
		{ "disk", &out->files.disk, NULL },
		{ "socket", &out->socket, NULL },
		{ "assist", &out->files.assist, NULL },
		{ "ring", &out->ring, NULL },
		{ }
	};
	int code = base_options_read(argc, argv, known, usage);

	if (check)
		out->mode = MODE_CHECK;
	else if (autostart)
		out->mode = MODE_AUTOSTART;
	return code;
}

static int check_report(const struct cmcld_config *config)
{
	const struct conf_cluster *cluster = &config->conf->cluster;

	printf("cluster %s, generation %llu: %u nodes, %u packages; this node is %s (id %u)\n",
	       cluster->name, (unsigned long long)cluster->generation, cluster->node_count,
	       config->conf->package_count, config->self->name, config->self->id);
	return 0;
}

static int serve(const struct arguments *arguments, const struct cmcld_server_config *config)
{
	char error[CMCLD_CONFIG_TEXT_MAX] = "";
	struct cmcld_thread *thread;
	struct cmcld_server *server;
	int err, code = EXIT_FAILED;

	if (cmcld_server_open(config, &server))
		return EXIT_FAILED;
	/* A change that begins from now on finds the socket, and asks this cmcld. */
	if (cmcld_config_overtaken(config->config)) {
		cmcld_log(LOG_NOTICE, "The configuration or the key is being changed; cmcld "
			  "restarts");
		cmcld_server_close(server);
		return CMCLD_EXIT_AGAIN;
	}
	err = cmcld_thread_start(config->config, &arguments->files, &config->wires,
				 config->publisher, &thread, error);
	if (err) {
		cmcld_log(LOG_CRIT, "cmcld cannot start: %s", error);
		fprintf(stderr, "cmcld: %s\n", error);
		code = err == -ENOTUNIQ ? EXIT_DUPLICATE : EXIT_FAILED;
	} else {
		code = cmcld_server_run(server);
		cmcld_thread_stop(thread);
	}
	cmcld_server_close(server);
	return code;
}

static int make_and_serve(const struct arguments *arguments, struct cmcld_config *config)
{
	struct cmcld_server_config server = {
		.path = arguments->socket, .config = config,
	};
	int code = EXIT_FAILED;

	server.wires.asks = cmcld_wire_create();
	server.wires.tells = cmcld_wire_create();
	server.publisher = cmcld_publisher_create();
	if (server.wires.asks && server.wires.tells && server.publisher)
		code = serve(arguments, &server);
	else
		cmcld_log(LOG_CRIT, "out of memory");
	cmcld_publisher_destroy(server.publisher);
	cmcld_queue_destroy(server.wires.asks);
	cmcld_queue_destroy(server.wires.tells);
	return code;
}

/*
 * A signal that ended this process would end the node.  They are blocked before
 * any thread is made, so that none can be the target; the main thread takes
 * SIGTERM, SIGINT and SIGUSR1 from a descriptor.
 */
static void signals_block(void)
{
	sigset_t set;

	sigemptyset(&set);
	sigaddset(&set, SIGTERM);
	sigaddset(&set, SIGINT);
	sigaddset(&set, SIGHUP);
	sigaddset(&set, SIGPIPE);
	sigaddset(&set, SIGUSR1);
	sigaddset(&set, SIGUSR2);
	pthread_sigmask(SIG_BLOCK, &set, NULL);
}

static int run(const struct arguments *arguments, struct cmcld_config *config)
{
	const char *ring = strcmp(arguments->ring, "-") ? arguments->ring : NULL;
	char why[INSTALLED_KMOD_ERROR_MAX];
	int err, code;

	if (installed_kmod_error("/run/tocsin", why)) {
		fprintf(stderr, "cmcld: " INSTALLED_KMOD_ADVICE "\n", why);
		return EXIT_NO_MODULE;
	}
	if (installed_kmod_refusal(INSTALLED_KMOD_DIRECTORY, why)) {
		fprintf(stderr, "cmcld: %s\n", why);
		return EXIT_NO_MODULE;
	}
	signals_block();
	mkdir("/run/tocsin", 0755);
	mkdir("/var/lib/tocsin", 0700);
	err = cmcld_log_open(ring, config->self->name);
	if (err) {
		fprintf(stderr, "cmcld: %s: %s\n", arguments->ring, err == -EBUSY ?
			"another cmcld is running" : strerror(-err));
		return EXIT_FAILED;
	}
	err = base_pause_open(BASE_PAUSE_FILE);
	if (err)
		cmcld_log(LOG_WARNING, BASE_PAUSE_FILE ": %s. Packages are not frozen while this "
			  "node is isolated.", strerror(-err));
	err = cmcld_realtime_lock() ?: cmcld_config_fit(config->conf);
	if (err) {
		fprintf(stderr, "cmcld: memory cannot be locked: %s; LimitMEMLOCK of the "
			"unit must be infinity\n", strerror(-err));
		return EXIT_FAILED;
	}
	cmcld_libraries_release();
	cmcld_log(LOG_NOTICE, "cmcld starts: cluster %s, generation %llu, node %s (id %u)",
		  config->conf->cluster.name,
		  (unsigned long long)config->conf->cluster.generation, config->self->name,
		  config->self->id);
	code = make_and_serve(arguments, config);
	cmcld_log(LOG_NOTICE, "cmcld exits with code %d", code);
	cmcld_log_close();
	return code;
}

/* It lies beside this daemon's. */
static const char *confd_socket(const char *own, char *path, size_t size)
{
	const char *slash = strrchr(own, '/');

	base_str_print(path, size, "%.*scmclconfd.sock", slash ? (int)(slash + 1 - own) : 0, own);
	return path;
}

int main(int argc, char **argv)
{
	struct arguments arguments = {
		.files = {
			.disk = MEMBER_DISK_FILE, .assist = IPC_SOCKET_CMSRVASSISTD,
			.resets = CMCLD_RESETS_FILE, .runs = CMCLD_RUNS_FILE, .lan = true,
			.holds = CMCLD_INHERIT_FILE, .attributes = ATTR_FILE,
			.fence = FENCE_SOCKET, .proofs = FENCE_MEASURED_DIR,
			.kept = { PKG_KEPT_FILE, PKG_KEPT_COPY, PKG_DETACHED_FILE },
		},
		.ring = LOGRING_PATH,
		.socket = IPC_SOCKET_CMCLD,
	};
	char error[CMCLD_CONFIG_TEXT_MAX] = "", confd[BASE_PATH_MAX];
	struct cmcld_config config;
	int code;

	lock_main(argc, argv);
	base_files_raise();
	code = arguments_read(argc, argv, &arguments);
	if (code >= 0)
		return code;
	arguments.files.confd = confd_socket(arguments.socket, confd, sizeof(confd));
	if (cmcld_config_load(&arguments.places, &config, error)) {
		fprintf(stderr, "cmcld: %s\n", error);
		return EXIT_FAILED;
	}
	if (arguments.mode == MODE_CHECK)
		code = check_report(&config);
	else if (arguments.mode == MODE_AUTOSTART)
		code = config.options.autostart ? 0 : EXIT_FAILED;
	else
		code = run(&arguments, &config);
	cmcld_config_free(&config);
	return code;
}
