// SPDX-License-Identifier: GPL-2.0-or-later
/* Who became root: as the kernel's audit remembers it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <ipc/ipc.h>

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

enum { RIGHT, WRONG, UNABLE };

/* A login is for life: so it happens in a process of its own. */
static int log_in(void)
{
	struct ipc_peer peer = { .pid = getpid() };
	int fd = open("/proc/self/loginuid", O_WRONLY);
	uid_t login = 0;

	if (fd < 0 || write(fd, "1000", 4) != 4)
		return UNABLE;
	return ipc_peer_login(&peer, &login) && login == 1000 ? RIGHT : WRONG;
}

static void a_login_is_remembered(void **state)
{
	pid_t child = fork();
	int status;

	if (!child)
		_exit(log_in());
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_true(WIFEXITED(status));
	if (WEXITSTATUS(status) == UNABLE) {
		print_message("# SKIP: this process cannot log in\n");
		skip();
	}
	assert_int_equal(WEXITSTATUS(status), RIGHT);
}

static void who_is_gone_has_none(void **state)
{
	const struct ipc_peer peer = { .pid = -1 };
	uid_t login;

	assert_false(ipc_peer_login(&peer, &login));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_login_is_remembered),
		cmocka_unit_test(who_is_gone_has_none),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
