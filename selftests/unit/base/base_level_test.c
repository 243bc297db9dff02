// SPDX-License-Identifier: GPL-2.0-or-later
/* Log levels that are changed while the daemons run. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <base/base_level.h>

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static char path[64];

static void set(const char *program, int level, long long until)
{
	struct base_level new = { .level = level, .until = until };

	snprintf(new.program, sizeof(new.program), "%s", program);
	assert_int_equal(base_level_set(path, 100, &new), 0);
}

static int count(long long now)
{
	struct base_level level[BASE_LEVEL_PROGRAMS];

	return base_level_read(path, now, level);
}

static void set_change_and_back(void **state)
{
	struct base_level level[BASE_LEVEL_PROGRAMS];

	assert_int_equal(count(100), 0);
	set("cmcld", 7, 0);
	set("cmlvmd", 4, 0);
	set("cmcld", 5, 0);
	assert_int_equal(base_level_read(path, 100, level), 2);
	assert_string_equal(level[0].program, "cmcld");
	assert_int_equal(level[0].level, 5);
	set("cmcld", -1, 0);
	assert_int_equal(base_level_read(path, 100, level), 1);
	assert_string_equal(level[0].program, "cmlvmd");
}

static void ends_by_itself(void **state)
{
	set("cmcld", 7, 200);
	assert_int_equal(count(199), 1);
	assert_int_equal(count(200), 0);
}

static void no_more_than_fit(void **state)
{
	struct base_level one = { .program = "other", .level = 7 };
	char name[16];

	for (int i = 0; i < BASE_LEVEL_PROGRAMS; i++) {
		snprintf(name, sizeof(name), "p%d", i);
		set(name, 6, 0);
	}
	assert_int_equal(base_level_set(path, 100, &one), -ENOSPC);
	set("p3", 7, 0);
	assert_int_equal(count(100), BASE_LEVEL_PROGRAMS);
}

static void damaged_file(void **state)
{
	FILE *file = fopen(path, "w");

	assert_non_null(file);
	fputs("cmcld\ncmcld 9 0\ncmcld x 0\n\n%s%s 7 0\ncmtaped 7 0\n", file);
	fclose(file);
	assert_int_equal(count(100), 2);
}

static void words(void **state)
{
	assert_int_equal(base_level_parse("debug"), 7);
	assert_int_equal(base_level_parse("2"), 2);
	assert_int_equal(base_level_parse("1"), -1);
	assert_int_equal(base_level_parse("33"), -1);
	assert_int_equal(base_level_parse(""), -1);
	assert_string_equal(base_level_name(4), "warning");
	assert_string_equal(base_level_name(0), "?");
}

static int clean(void **state)
{
	unlink(path);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_teardown(set_change_and_back, clean),
		cmocka_unit_test_teardown(ends_by_itself, clean),
		cmocka_unit_test_teardown(no_more_than_fit, clean),
		cmocka_unit_test_teardown(damaged_file, clean),
		cmocka_unit_test(words),
	};

	snprintf(path, sizeof(path), "/tmp/base-level-%d", getpid());
	return cmocka_run_group_tests(tests, NULL, NULL);
}
