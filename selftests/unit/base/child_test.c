// SPDX-License-Identifier: GPL-2.0-or-later
/* Programs and functions in processes of their own, and those that do not end. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <base/child.h>

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "child_left.h"

#define LONG_NS		(60 * BASE_NS_PER_S)

static int sh(struct child_run *run, const char *script)
{
	const char *const argv[] = { "sh", "-c", script, NULL };

	return child_exec(run, argv, NULL);
}

static void output_and_code(void **state)
{
	struct child_run run = { .timeout_ns = LONG_NS, .output_max = 100 };

	assert_int_equal(sh(&run, "echo one; echo two; printf '  a\\n\\n b ' >&2; exit 7"), 7);
	assert_string_equal(run.output, "one\ntwo\n");
	assert_int_equal(run.output_size, 8);
	assert_string_equal(run.said, "a b");
	free(run.output);
	assert_int_equal(sh(&run, "kill -9 $$"), 128 + SIGKILL);
	assert_null(run.output);
}

static void joined_keeps_the_beginning(void **state)
{
	struct child_run run = { .timeout_ns = LONG_NS, .output_max = 8, .joined = true };

	assert_int_equal(sh(&run, "echo one >&2; echo two; echo three"), 0);
	assert_string_equal(run.output, "one\ntwo\n");
	assert_string_equal(run.said, "");
	free(run.output);
}

static void larger_than_a_pipe(void **state)
{
	struct child_run run = { .timeout_ns = LONG_NS, .output_max = 300000 };

	assert_int_equal(sh(&run, "head -c 300000 /dev/zero"), 0);
	assert_int_equal(run.output_size, 300000);
	free(run.output);
	assert_int_equal(sh(&run, "head -c 300001 /dev/zero"), -EFBIG);
	free(run.output);
}

static void no_such_program(void **state)
{
	static const char *const argv[] = { "/nonexistent/program", NULL };
	struct child_run run = { .timeout_ns = LONG_NS };

	assert_int_equal(child_exec(&run, argv, NULL), 127);
	assert_non_null(strstr(run.said, "is it installed"));
}

/* Its own child has the pipe still open. */
static void killed_in_time(void **state)
{
	struct child_run run = { .timeout_ns = 1, .output_max = 100 };

	assert_int_equal(sh(&run, "cat /dev/zero >/dev/null & wait"), -ETIMEDOUT);
	free(run.output);
	assert_int_equal(child_left(), 0);
}

static int sum(void *arg, int fd)
{
	const int *numbers = arg;
	int result = numbers[0] + numbers[1];

	/* The caller's files are not here. */
	if (fcntl(numbers[2], F_GETFD) >= 0)
		return 9;
	return write(fd, &result, sizeof(result)) == sizeof(result) ? 0 : 1;
}

static void function(void **state)
{
	struct child_run run = { .timeout_ns = LONG_NS, .output_max = sizeof(int) };
	int numbers[3] = { 2, 3, dup(0) }, result;

	assert_int_equal(child_call(&run, sum, numbers), 0);
	assert_int_equal(run.output_size, sizeof(result));
	memcpy(&result, run.output, sizeof(result));
	assert_int_equal(result, 5);
	free(run.output);
	close(numbers[2]);
}

/* A process that SIGKILL does not end cannot be made here: one that nobody has killed. */
static void nothing_new_beside_one_that_hangs(void **state)
{
	struct child_run run = { .what = "sda", .timeout_ns = LONG_NS, .output_max = 10 };
	siginfo_t info;
	pid_t pid = fork();

	if (!pid) {
		pause();
		_exit(0);
	}
	child_left_add(pid, "sda");
	assert_int_equal(child_left(), 1);
	assert_int_equal(sh(&run, "exit 0"), -EBUSY);
	run.what = "sdb";
	assert_int_equal(sh(&run, "exit 0"), 0);
	kill(pid, SIGKILL);
	assert_int_equal(waitid(P_PID, (id_t)pid, &info, WEXITED | WNOWAIT), 0);
	run.what = "sda";
	assert_int_equal(sh(&run, "exit 0"), 0);
	assert_int_equal(child_left(), 0);
}

/* Nobody would know what it did. */
static void ends_with_its_caller(void **state)
{
	struct child_run run = { .timeout_ns = LONG_NS, .output_max = 100 };
	int pipes[2], status;
	char byte;
	pid_t pid;

	assert_int_equal(pipe(pipes), 0);
	pid = fork();
	if (!pid) {
		char script[100];

		snprintf(script, sizeof(script), "exec 9>/proc/%d/fd/%d; echo >&9; "
			 "kill -9 $PPID; while :; do :; done", (int)getpid(), pipes[1]);
		_exit(sh(&run, script));
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_true(WIFSIGNALED(status));
	close(pipes[1]);
	/* The end comes when the last writer has gone. */
	assert_int_equal(read(pipes[0], &byte, 1), 1);
	assert_int_equal(poll(&(struct pollfd){ .fd = pipes[0], .events = POLLIN }, 1, 20000), 1);
	assert_int_equal(read(pipes[0], &byte, 1), 0);
	close(pipes[0]);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(output_and_code),
		cmocka_unit_test(joined_keeps_the_beginning),
		cmocka_unit_test(larger_than_a_pipe),
		cmocka_unit_test(no_such_program),
		cmocka_unit_test(killed_in_time),
		cmocka_unit_test(function),
		cmocka_unit_test(ends_with_its_caller),
		cmocka_unit_test(nothing_new_beside_one_that_hangs),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
