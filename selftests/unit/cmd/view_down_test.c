// SPDX-License-Identifier: GPL-2.0-or-later
/* cmviewcl on a node whose cmcld does not run, or is just ending. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <signal.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <base/base.h>
#include <conf/conf_binary.h>

#include "../cmcld/cmcld_demo_conf.h"
#include "cmd.h"

static char dir[] = "/tmp/view_down.XXXXXX";
static char text[4096];

/* What it says on both outputs. */
static int cmviewcl(void)
{
	char *argv[] = { "cmviewcl", NULL };
	FILE *file = tmpfile();
	int out = dup(STDOUT_FILENO), err = dup(STDERR_FILENO), code;

	assert_non_null(file);
	fflush(stdout);
	dup2(fileno(file), STDOUT_FILENO);
	dup2(fileno(file), STDERR_FILENO);
	optind = 0;
	code = cmviewcl_main(1, argv);
	fflush(stdout);
	dup2(out, STDOUT_FILENO);
	dup2(err, STDERR_FILENO);
	close(out);
	close(err);
	rewind(file);
	text[fread(text, 1, sizeof(text) - 1, file)] = '\0';
	fclose(file);
	return code;
}

static void shows_the_configuration(void)
{
	int code = cmviewcl();

	if (code || !strstr(text, "only the configuration is shown") || !strstr(text, "demo") ||
	    !strstr(text, "start it with tocsin start ") ||
	    !strstr(text, ", or with tocsin start --cluster when no node is up"))
		fail_msg("exit status %d: %s", code, text);
}

static void down_says_how_to_start(void **state)
{
	shows_the_configuration();
}

/* Ends with the test, also with one that fails. */
static void __attribute__((noreturn)) close_all(int fd)
{
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	for (;;)
		close(accept(fd, NULL, NULL));
}

/* It takes connections, and closes them without a word. */
static void ending_is_down(void **state)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM, 0);
	pid_t child;

	snprintf(address.sun_path, sizeof(address.sun_path), "%s/cmcld.sock", dir);
	assert_int_equal(bind(fd, (struct sockaddr *)&address, sizeof(address)), 0);
	assert_int_equal(listen(fd, 8), 0);
	child = fork();
	assert_int_not_equal(child, -1);
	if (!child)
		close_all(fd);
	close(fd);
	shows_the_configuration();
	kill(child, SIGKILL);
	waitpid(child, NULL, 0);
	unlink(address.sun_path);
}

static int setup(void **state)
{
	struct conf *conf = demo_conf("", 0, (const char *const[]){ NULL });
	char *data = malloc(CONF_BINARY_MAX), path[64];
	int size;
	FILE *file;

	if (!conf || !data || !mkdtemp(dir))
		return -1;
	size = conf_encode(conf, data, CONF_BINARY_MAX);
	snprintf(path, sizeof(path), "%s/cmclconfig", dir);
	file = fopen(path, "w");
	if (size <= 0 || !file || fwrite(data, 1, (size_t)size, file) != (size_t)size)
		return -1;
	fclose(file);
	free(data);
	free(conf);
	return setenv("TOCSIN_ETC", dir, 1) || setenv("TOCSIN_RUN", dir, 1);
}

static int teardown(void **state)
{
	char path[64];

	snprintf(path, sizeof(path), "%s/cmclconfig", dir);
	unlink(path);
	return rmdir(dir);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(down_says_how_to_start),
		cmocka_unit_test(ending_is_down),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
