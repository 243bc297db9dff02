// SPDX-License-Identifier: GPL-2.0-or-later
/* Little space is said while there still is some. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <base/base_space.h>

#include <sys/stat.h>

#include "full_disk.h"

static char directory[] = "/tmp/tocsin-space-XXXXXX";

static int setup(void **state)
{
	assert_non_null(mkdtemp(directory));
	return 0;
}

static int teardown(void **state)
{
	return rmdir(directory);
}

static void little_space_is_told_once_for_a_file_system(void **state)
{
	char text[BASE_SPACE_TEXT_MAX], below[100], name[120], expected[BASE_SPACE_TEXT_MAX];
	const char *const places[] = { "/nowhere/at/all", directory, below, "/proc", NULL };
	const char *why = full_disk_mount(directory);

	if (why) {
		print_message("# skipped: no file system of its own: %s\n", why);
		skip();
	}
	snprintf(below, sizeof(below), "%s/below", directory);
	assert_int_equal(mkdir(below, 0700), 0);
	assert_int_equal(base_space_check(places, text), 0);
	assert_string_equal(text, "");
	full_disk_fill(directory);
	/* One page is left of 64: less than 5 %. */
	snprintf(name, sizeof(name), "%s/full", directory);
	assert_int_equal(truncate(name, 252 * 1024), 0);
	assert_int_equal(base_space_check(places, text), 1);
	snprintf(expected, sizeof(expected), "%s 0 MiB of 0 MiB free", directory);
	assert_string_equal(text, expected);
	assert_int_equal(truncate(name, 200 * 1024), 0);
	assert_int_equal(base_space_check(places, text), 0);
	full_disk_unmount(directory);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(little_space_is_told_once_for_a_file_system, setup,
						teardown),
	};

	return cmocka_run_group_tests_name("base_space", tests, NULL, NULL);
}
