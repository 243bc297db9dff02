// SPDX-License-Identifier: GPL-2.0-or-later
/* Which lines of an application's own logs belong to a start, and which files are never read. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmservice_logs.h"

#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static struct service_logs logs;
static char root[BASE_PATH_MAX], seen[8192];

static int setup(void **state)
{
	base_str_print(root, sizeof(root), "%s/logs.XXXXXX", getenv("TMPDIR") ?: "/tmp");
	return !mkdtemp(root) || chdir(root) || mkdir("shop", 0700);
}

static int entry_remove(const char *path, const struct stat *st, int type, struct FTW *at)
{
	return remove(path);
}

static int teardown(void **state)
{
	return chdir("/") || nftw(root, entry_remove, 4, FTW_DEPTH | FTW_PHYS);
}

static void append(const char *path, const char *text)
{
	FILE *file = fopen(path, "a");

	assert_non_null(file);
	fputs(text, file);
	fclose(file);
}

static void line_take(const char *path, const char *line, const void *arg)
{
	base_str_print(seen + strlen(seen), sizeof(seen) - strlen(seen), "%s %s;", path, line);
}

static const char *news(void)
{
	seen[0] = '\0';
	service_logs_read(&logs, ".", line_take, NULL);
	return seen;
}

static void only_new_lines_count(void **state)
{
	append("shop/main.log", "an old error\n");
	service_logs_mark(&logs, ".", "shop-server@a.service");
	assert_string_equal(news(), "");
	append("shop/main.log", "one\n\ntwo");
	append("shop-server.log", "new\n");
	append("other.log", "foreign\n");
	append("shop/access.log", "GET /error\n");
	append("shop/main.log.1", "rotated\n");
	assert_string_equal(news(),
			    "./shop-server.log new;./shop/main.log one;./shop/main.log two;");
	service_logs_mark(&logs, ".", "shop.service");
	assert_int_equal(truncate("shop/main.log", 0), 0);
	append("shop/main.log", "anew\n");
	assert_string_equal(news(), "./shop/main.log anew;");
}

static void only_plain_files_of_the_application_are_read(void **state)
{
	service_logs_mark(&logs, ".", "shop-server.service");
	assert_int_equal(mkdir("closed", 0700), 0);
	append("closed/a", "secret\n");
	append("closed/b", "secret\n");
	assert_int_equal(symlink("../closed/a", "shop/soft.log"), 0);
	assert_int_equal(symlink("closed/a", "shop-server.log"), 0);
	assert_int_equal(symlink("closed", "shop-server"), 0);
	assert_int_equal(link("closed/b", "shop/hard.log"), 0);
	assert_int_equal(mkfifo("shop/fifo.log", 0600), 0);
	assert_string_equal(news(), "");
	service_logs_mark(&logs, ".", "auth.service");
	append("auth.log", "of the system\n");
	assert_string_equal(news(), "");
}

static void a_flood_gives_its_last_whole_lines(void **state)
{
	service_logs_mark(&logs, ".", "shop.service");
	for (int i = 0; i < 1000; i++)
		append("shop.log", "a long line ");
	append("shop.log", "\nlast\n");
	assert_string_equal(news(), "./shop.log last;");
	for (int i = 0; i < 100; i++)
		append("shop.log", "x\n");
	assert_int_equal(strlen(news()), 15 * strlen("./shop.log x;"));
}

static void files_beyond_the_limit_are_not_taken_for_new(void **state)
{
	char path[40];

	for (int i = 0; i < SERVICE_LOGS_MAX + 5; i++) {
		base_str_print(path, sizeof(path), "shop/%d.log", i);
		append(path, "an old error\n");
	}
	service_logs_mark(&logs, ".", "shop.service");
	assert_string_equal(news(), "");
}

#define test(name)	cmocka_unit_test_setup_teardown(name, setup, teardown)

int main(void)
{
	const struct CMUnitTest tests[] = {
		test(only_new_lines_count),
		test(only_plain_files_of_the_application_are_read),
		test(a_flood_gives_its_last_whole_lines),
		test(files_beyond_the_limit_are_not_taken_for_new),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
