// SPDX-License-Identifier: GPL-2.0-or-later
/* What other nodes may ask the daemons of this one, through cmclconfd: their status. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "../ipc/ipc_listens.h"
#include "cmclconfd.h"

#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

static char top[64];
static pid_t pids[2];

static char *in_top(const char *name)
{
	static char path[4][100];
	static int turn;
	char *out = path[turn++ & 3];

	snprintf(out, sizeof(path[0]), "%s/%s", top, name);
	return out;
}

static void op_status(struct ipc_request *request, json_t *args, void *arg)
{
	ipc_reply_result(request, json_pack("{s:[]}", "vgs"));
}

static void serve(const char *name, const struct ipc_op *ops, struct clconfd *daemon)
{
	struct ipc_server_config config = { .path = in_top(name), .mode = 0600, .ops = ops,
					    .arg = daemon };
	struct ipc_server *server;

	prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (sd_event_new(&config.event) < 0)
		_exit(1);
	if (daemon) {
		daemon->event = config.event;
		ipc_jobs_create(daemon->event, &daemon->jobs);
	}
	if (ipc_server_create(&config, &server))
		_exit(1);
	sd_event_loop(config.event);
	_exit(0);
}

static int make(void **state)
{
	static const struct ipc_op lvm[] = { { "status", IPC_ROLE_MONITOR, op_status }, { } };
	static struct clconfd daemon = { .options.node = "n1" };

	snprintf(top, sizeof(top), "/tmp/clconfd-relay-%d", (int)getpid());
	mkdir(top, 0700);
	daemon.options.run = top;
	pids[0] = fork();
	if (!pids[0])
		serve("cmlvmd.sock", lvm, NULL);
	pids[1] = fork();
	if (!pids[1])
		serve("cmclconfd.sock", clconfd_node_ops, &daemon);
	while (!server_listens(in_top("cmlvmd.sock")) || !server_listens(in_top("cmclconfd.sock")))
		poll(NULL, 0, 2);
	return 0;
}

static int end(void **state)
{
	for (int i = 0; i < 2; i++) {
		kill(pids[i], SIGKILL);
		waitpid(pids[i], NULL, 0);
	}
	unlink(in_top("cmlvmd.sock"));
	unlink(in_top("cmclconfd.sock"));
	return rmdir(top);
}

static int ask(const char *daemon, const char *op, json_t **reply)
{
	json_t *args = json_pack("{s:s}", "op", op);
	struct ipc_call call = { .op = daemon, .args = args, .timeout_ns = 60 * BASE_NS_PER_S };
	int err = ipc_call_path(in_top("cmclconfd.sock"), &call, reply);

	json_decref(args);
	return err;
}

static void status_is_passed_on(void **state)
{
	json_t *reply;

	if (getuid()) {
		print_message("# skipped: cmclconfd obeys root\n");
		skip();
	}
	assert_int_equal(ask("cmlvmd", "status", &reply), 0);
	assert_non_null(json_object_get(reply, "vgs"));
	json_decref(reply);
	assert_int_equal(ask("cmtaped", "status", &reply), -ENOENT);
	assert_string_equal(json_string_value(reply), "cmtaped does not run on n1");
	json_decref(reply);
	/* What changes something is asked on the node itself. */
	assert_int_equal(ask("cmlvmd", "deactivate", &reply), -EACCES);
	json_decref(reply);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(status_is_passed_on),
	};

	return cmocka_run_group_tests_name("relay", tests, make, end);
}
