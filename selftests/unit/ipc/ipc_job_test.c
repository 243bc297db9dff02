// SPDX-License-Identifier: GPL-2.0-or-later
/* Requests that wait, each in a thread; the server is a process of its own. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <ipc/ipc_job.h>

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define PATIENCE_NS	(60 * BASE_NS_PER_S)

static char path[64];
static pid_t server_pid;
static int gate[2];			/* jobs of "wait" read a byte */
static struct ipc_jobs *jobs;
static unsigned int done;

static void work(struct ipc_job *job)
{
	ipc_job_progress(job, "step %d", 1);
	ipc_job_progress(job, "step %d", 2);
	job->result = json_pack("{s:O}", "got", json_object_get(job->args, "n"));
}

static void refuse(struct ipc_job *job)
{
	ipc_job_fail(job, EBUSY, "disk %s is busy", "a");
}

static void wait_for_gate(struct ipc_job *job)
{
	char byte;

	if (read(gate[0], &byte, 1) != 1)
		ipc_job_fail(job, EIO, "no gate");
}

static void count(struct ipc_job *job)
{
	done++;
}

static void start(struct ipc_request *request, json_t *args, void (*run)(struct ipc_job *job))
{
	ipc_job_start(jobs, &(struct ipc_job){ .request = request, .args = args, .run = run,
					       .done = count });
}

static void op_work(struct ipc_request *request, json_t *args, void *arg)
{
	start(request, args, work);
}

static void op_refuse(struct ipc_request *request, json_t *args, void *arg)
{
	start(request, args, refuse);
}

static void op_wait(struct ipc_request *request, json_t *args, void *arg)
{
	start(request, args, wait_for_gate);
}

static void op_counts(struct ipc_request *request, json_t *args, void *arg)
{
	ipc_reply_result(request, json_pack("{s:i,s:i}", "running", (int)ipc_jobs_running(jobs),
					    "done", (int)done));
}

static int serve(void **state)
{
	static const struct ipc_op ops[] = {
		{ "work", IPC_ROLE_MONITOR, op_work },
		{ "refuse", IPC_ROLE_MONITOR, op_refuse },
		{ "wait", IPC_ROLE_MONITOR, op_wait },
		{ "counts", IPC_ROLE_MONITOR, op_counts },
		{ }
	};
	struct ipc_server_config config = {
		.path = path, .mode = 0666, .ops = ops, .clients_max = 2 * IPC_JOBS_MAX
	};
	struct ipc_server *server;

	snprintf(path, sizeof(path), "/tmp/tocsin-ipc-job-%d.sock", getpid());
	assert_int_equal(pipe(gate), 0);
	server_pid = fork();
	if (server_pid)
		return 0;
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (sd_event_new(&config.event) < 0 || ipc_jobs_create(config.event, &jobs) ||
	    ipc_server_create(&config, &server))
		_exit(1);
	sd_event_loop(config.event);
	_exit(0);
}

static int stop(void **state)
{
	kill(server_pid, SIGKILL);
	waitpid(server_pid, NULL, 0);
	unlink(path);
	return 0;
}

static int client(void)
{
	u64 start_ns = base_clock_ns();
	int fd;

	while ((fd = ipc_connect(path)) < 0 && base_clock_ns() - start_ns < PATIENCE_NS)
		poll(NULL, 0, 1);
	assert_true(fd >= 0);
	return fd;
}

static void on_progress(void *arg, json_t *progress)
{
	snprintf(arg, 32, "%s", json_string_value(progress));
}

static int ask(const char *op, json_t *args, json_t **reply, char progress[32])
{
	struct ipc_call call = { .op = op, .args = args, .timeout_ns = PATIENCE_NS,
				 .progress = on_progress, .arg = progress };
	int fd = client(), err = ipc_call(fd, &call, reply);

	json_decref(args);
	close(fd);
	return err;
}

static int number(const char *name)
{
	char progress[32];
	json_t *reply;
	int value;

	assert_int_equal(ask("counts", NULL, &reply, progress), 0);
	value = (int)json_integer_value(json_object_get(reply, name));
	json_decref(reply);
	return value;
}

static void answers_and_progress(void **state)
{
	char progress[32] = "";
	json_t *reply;

	assert_int_equal(ask("work", json_pack("{s:i}", "n", 7), &reply, progress), 0);
	assert_int_equal(json_integer_value(json_object_get(reply, "got")), 7);
	json_decref(reply);
	assert_string_equal(progress, "step 2");
	assert_int_equal(ask("refuse", NULL, &reply, progress), -EBUSY);
	assert_string_equal(json_string_value(reply), "disk a is busy");
	json_decref(reply);
	assert_int_equal(number("done"), 2);
}

/* As many as may wait; the loop answers all the time. */
static void waiting_delays_no_other(void **state)
{
	static const char request[] = "{\"op\": \"wait\"}";
	const u8 head[4] = { 0, 0, 0, sizeof(request) - 1 };
	char progress[32], bytes[IPC_JOBS_MAX] = { 0 };
	int fd[IPC_JOBS_MAX];
	json_t *reply;

	for (int i = 0; i < IPC_JOBS_MAX; i++) {
		fd[i] = client();
		assert_int_equal(write(fd[i], head, 4), 4);
		assert_int_equal(write(fd[i], request, sizeof(request) - 1),
				 sizeof(request) - 1);
	}
	while (number("running") < IPC_JOBS_MAX)
		;
	assert_int_equal(ask("work", NULL, &reply, progress), -EBUSY);
	json_decref(reply);
	assert_int_equal(write(gate[1], bytes, sizeof(bytes)), sizeof(bytes));
	while (number("running"))
		;
	for (int i = 0; i < IPC_JOBS_MAX; i++)
		close(fd[i]);
	assert_int_equal(ask("refuse", NULL, &reply, progress), -EBUSY);
	assert_string_equal(json_string_value(reply), "disk a is busy");
	json_decref(reply);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(answers_and_progress),
		cmocka_unit_test(waiting_delays_no_other),
	};

	return cmocka_run_group_tests(tests, serve, stop);
}
