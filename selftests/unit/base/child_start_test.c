// SPDX-License-Identifier: GPL-2.0-or-later
/* What a child inherits, and what it does not. child_test has CHILD_BOUND, and the tests of
 * cmsrvassistd have CHILD_CGROUP. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <base/child_start.h>

enum { BLOCKED = 1, IGNORED = 2, ALL_BLOCKED = 4, LEADER = 8, SESSION = 16 };

static int look(const void *arg)
{
	struct sigaction action;
	sigset_t mask;

	sigprocmask(SIG_BLOCK, NULL, &mask);
	sigaction(SIGUSR2, NULL, &action);
	return (sigismember(&mask, SIGUSR1) ? BLOCKED : 0) |
	       (sigismember(&mask, SIGHUP) ? ALL_BLOCKED : 0) |
	       (action.sa_handler == SIG_IGN ? IGNORED : 0) |
	       (getpgrp() == getpid() ? LEADER : 0) | (getsid(0) == getpid() ? SESSION : 0);
}

static int run(struct child_setup setup, int (*function)(const void *arg), const void *arg)
{
	pid_t pid = child_start(&setup, function, arg);

	assert_true(pid > 0);
	return child_wait(pid);
}

static int look_with(unsigned int flags)
{
	return run((struct child_setup){ .flags = flags }, look, NULL);
}

static void flags_decide_what_is_inherited(void **state)
{
	sigset_t mask;

	sigemptyset(&mask);
	sigaddset(&mask, SIGUSR1);
	sigprocmask(SIG_SETMASK, &mask, NULL);
	signal(SIGUSR2, SIG_IGN);
	assert_int_equal(look_with(0), BLOCKED | IGNORED);
	assert_int_equal(look_with(CHILD_GROUP), BLOCKED | IGNORED | LEADER);
	assert_int_equal(look_with(CHILD_SIGNALS | CHILD_SESSION), LEADER | SESSION);
	assert_int_equal(look_with(CHILD_SHARED), 0);
	/* The caller is as before. */
	assert_int_equal(look(NULL) & ~(LEADER | SESSION), BLOCKED | IGNORED);
}

static int become(const void *arg)
{
	static const char *const env[] = { "ONLY=this", NULL };
	const char *const *argv = arg;

	return -child_become(argv[0], argv, env);
}

static void it_has_only_the_given_descriptors(void **state)
{
	const char *const argv[] = {
		"sh", "-c", "read x || echo $ONLY; echo 2 >&2; echo 3 >&3; "
		"test ! -e /proc/self/fd/9", NULL
	};
	char text[32] = "";
	int ends[2];

	/* 3 already has its number, and would be closed by exec; 9 would stay open. */
	assert_int_equal(pipe(ends), 0);
	assert_int_equal(dup2(ends[0], 9), 9);
	assert_int_equal(dup3(ends[1], 3, O_CLOEXEC), 3);
	assert_int_equal(run((struct child_setup){ .fd_count = 4,
						   .fd = { CHILD_DEV_NULL, 3, 3, 3 } },
			     become, argv), 0);
	assert_true(read(9, text, sizeof(text) - 1) > 0);
	assert_string_equal(text, "this\n2\n3\n");
}

static void failures_are_reported(void **state)
{
	const char *const missing[] = { "/nonexistent/program", NULL };
	const char *const killed[] = { "sh", "-c", "kill -9 $$", NULL };
	const struct child_setup plain = { 0 }, closed = { .fd_count = 1, .fd = { 999 } };
	int pidfd = -1;
	const struct child_setup no_cgroup = {
		.flags = CHILD_CGROUP, .cgroup_fd = 999, .pidfd = &pidfd,
	};

	assert_int_equal(run(plain, become, missing), ENOENT);
	assert_int_equal(run(plain, become, killed), 128 + SIGKILL);
	assert_int_equal(run(closed, become, killed), CHILD_CANNOT);
	assert_true(child_start(&no_cgroup, look, NULL) < 0);
	assert_int_equal(child_wait(getpid()), -ECHILD);
}

static void script_without_interpreter_is_run_by_the_shell(void **state)
{
	char path[] = "/tmp/child_start.XXXXXX";
	const char *const argv[] = { path, "7", NULL };
	int fd = mkstemp(path), code;

	assert_int_equal(write(fd, "exit $1\n", 8), 8);
	fchmod(fd, 0700);
	close(fd);
	code = run((struct child_setup){ 0 }, become, argv);
	unlink(path);
	assert_int_equal(code, 7);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(flags_decide_what_is_inherited),
		cmocka_unit_test(it_has_only_the_given_descriptors),
		cmocka_unit_test(failures_are_reported),
		cmocka_unit_test(script_without_interpreter_is_run_by_the_shell),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
