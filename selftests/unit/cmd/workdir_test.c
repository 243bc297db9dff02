// SPDX-License-Identifier: GPL-2.0-or-later
/* A command that is given inside a package's file system. This process is its shell. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmd.h"
#include "cmd_workdir.h"

#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <base/base_save.h>
#include <base/child_start.h>
#include <conf/conf_binary.h>
#include <unistd.h>

/* What a command finds after cmd_workdir_begin(), in its exit code. */
enum { LEFT = 1, NO_HANGUP = 2, NO_FILE = 4 };

static char top[] = "/tmp/workdir-XXXXXX", inside[64], output[64], installed[64];

static int begin(void **state)
{
	static const char cluster[] = "CLUSTER_NAME c\nNODE_NAME n1\nNETWORK_INTERFACE eth0\n"
				      "HEARTBEAT_IP 10.1.0.1/24\n";
	static u8 data[CONF_BINARY_MAX];
	static struct conf_report report;
	static struct conf conf;
	char package[200];

	setenv("TOCSIN_ETC", mkdtemp(top), 1);
	base_str_print(inside, sizeof(inside), "%s/db", top);
	base_str_print(output, sizeof(output), "%s/out", inside);
	base_str_print(installed, sizeof(installed), "%s/cmclconfig", top);
	base_str_print(package, sizeof(package),
		       "package_name db\nfs_name f\nfs_directory %s\nfs_type tmpfs\n", inside);
	conf_init(&conf);
	conf_parse_cluster(&conf, cluster, strlen(cluster), 0, &report);
	conf_parse_package(&conf, package, strlen(package), 1, &report);
	conf.cluster.id = conf.cluster.generation = 1;
	signal(SIGHUP, SIG_DFL);
	return conf_check(&conf, &report) || mkdir(inside, 0700) ||
	       base_file_save(installed, data, (size_t)conf_encode(&conf, data, sizeof(data)), 0600,
			      false);
}

static int end(void **state)
{
	return chdir("/") || unlink(output) || unlink(installed) || rmdir(inside) || rmdir(top);
}

static int command(const void *name)
{
	char here[BASE_PATH_MAX];
	struct stat st;

	dup2(open(output, O_WRONLY | O_CREAT | O_TRUNC, 0600), STDOUT_FILENO);
	dup2(STDOUT_FILENO, STDERR_FILENO);
	cmd_name = name;
	cmd_workdir_begin(name);
	printf("result\n");
	cmd_error("last words");
	exit((getcwd(here, sizeof(here)) && !strcmp(here, "/") ? LEFT : 0) |
	     (signal(SIGHUP, SIG_DFL) == SIG_IGN ? NO_HANGUP : 0) |
	     (!fstat(STDOUT_FILENO, &st) && !S_ISREG(st.st_mode) ? NO_FILE : 0));
}

static int run_in(const char *directory, const char *name)
{
	assert_int_equal(chdir(directory), 0);
	fflush(stdout);
	return child_wait(child_start(&(struct child_setup){ 0 }, command, name));
}

static void halt_outlasts_only_a_shell_that_is_inside(void **state)
{
	assert_int_equal(run_in(inside, "cmhaltpkg"), LEFT | NO_HANGUP | NO_FILE);
	assert_int_equal(run_in(top, "cmhaltpkg"), LEFT | NO_FILE);
}

static void output_is_complete_and_in_order(void **state)
{
	char *text;

	run_in(top, "cmhaltpkg");
	assert_true(base_file_read(output, 1000, &text) > 0);
	assert_string_equal(text, "result\ncmhaltpkg: last words\n");
	free(text);
}

static void view_ends_with_its_terminal(void **state)
{
	assert_int_equal(run_in(inside, "cmviewcl"), LEFT);
}

static void command_with_files_stays(void **state)
{
	assert_int_equal(run_in(inside, "cmcp"), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(halt_outlasts_only_a_shell_that_is_inside),
		cmocka_unit_test(output_is_complete_and_in_order),
		cmocka_unit_test(view_ends_with_its_terminal),
		cmocka_unit_test(command_with_files_stays),
	};

	return cmocka_run_group_tests_name("workdir", tests, begin, end);
}
