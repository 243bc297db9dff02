// SPDX-License-Identifier: GPL-2.0-or-later
/* The limit of open files: raised for a daemon, as it was for what a daemon starts. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <base/base.h>

static rlim_t soft_now(void)
{
	struct rlimit limit;

	assert_int_equal(getrlimit(RLIMIT_NOFILE, &limit), 0);
	return limit.rlim_cur;
}

static void raised_and_given_back(void **state)
{
	struct rlimit limit;
	int status;
	pid_t pid;

	assert_int_equal(getrlimit(RLIMIT_NOFILE, &limit), 0);
	limit.rlim_cur = 50;
	assert_int_equal(setrlimit(RLIMIT_NOFILE, &limit), 0);
	base_files_raise();
	assert_int_equal(soft_now(), limit.rlim_max);
	base_files_raise();	/* a second call does not forget the first limit */
	pid = fork();
	if (!pid) {
		base_files_restore(0);
		_exit((int)soft_now());
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_int_equal(WEXITSTATUS(status), 50);
	assert_int_equal(soft_now(), limit.rlim_max);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(raised_and_given_back),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
