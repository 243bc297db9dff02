// SPDX-License-Identifier: GPL-2.0-or-later
/* Which crash dump belongs to a moment, and what is told of it. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmclconfd_crash.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static char top[] = "/tmp/clconfd-crash-XXXXXX";

static void make(const char *directory, const char *name, time_t written)
{
	const struct timespec times[2] = { { .tv_sec = written }, { .tv_sec = written } };
	char path[200];
	int fd;

	snprintf(path, sizeof(path), "%s/%s", top, directory);
	mkdir(path, 0700);
	snprintf(path, sizeof(path), "%s/%s/%s", top, directory, name);
	fd = open(path, O_CREAT | O_WRONLY, 0600);
	assert_true(fd >= 0);
	assert_int_equal(futimens(fd, times), 0);
	close(fd);
}

static int setup(void **state)
{
	assert_non_null(mkdtemp(top));
	make("202612220300", "dump.202612220300", 1000);
	make("202612220300", "dmesg.202612220300", 990);
	make("202612220310", "dump.202612220310", 1600);
	make("127.0.0.1-2026", "vmcore-dmesg.txt", 1990);
	make("127.0.0.1-2026", "vmcore-dmesg-incomplete.txt", 1980);
	make("127.0.0.1-2026", "vmcore", 2000);
	return 0;
}

static int clean(void **state)
{
	static const char *const names[] = {
		"202612220300/dump.202612220300", "202612220300/dmesg.202612220300",
		"202612220310/dump.202612220310", "127.0.0.1-2026/vmcore-dmesg.txt",
		"127.0.0.1-2026/vmcore-dmesg-incomplete.txt", "127.0.0.1-2026/vmcore",
		"202612220300", "202612220310", "127.0.0.1-2026", "",
	};
	char path[200];

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		snprintf(path, sizeof(path), "%s/%s", top, names[i]);
		remove(path);
	}
	return 0;
}

static void expect(s64 from, s64 to, const char *name)
{
	char path[200];

	assert_int_equal(clconfd_crash_find(top, from, to, path, sizeof(path)), name != NULL);
	if (name)
		assert_string_equal(path + strlen(top) + 1, name);
}

static void first_one_of_that_time(void **state)
{
	expect(0, INT64_MAX, "202612220300/dump.202612220300");
	expect(995, 1700, "202612220300/dump.202612220300");
	expect(1001, INT64_MAX, "202612220310/dump.202612220310");
	expect(1601, INT64_MAX, "127.0.0.1-2026/vmcore");
	expect(2001, INT64_MAX, NULL);
	expect(1100, 1500, NULL);
	assert_false(clconfd_crash_find("/nonexistent", 0, 1, (char[8]){ 0 }, 8));
}

static void what_matters_on_the_wall_clock(void **state)
{
	json_t *report = json_pack("{s:s,s:s,s:n,s:I,s:I,s:[{s:I,s:b,s:s},{s:I,s:b,s:s}]}",
				   "verdict", "cmcld went away", "verdict_code", "closed", "doubt",
				   "at_ns", (json_int_t)5000000, "real_offset_ns",
				   (json_int_t)1000000000, "events", "t_ns", (json_int_t)4000000,
				   "important", 1, "text", "the end", "t_ns", (json_int_t)4500000,
				   "important", 0, "text", "renewed");
	json_t *more = json_pack("{s:i,s:i,s:[{s:s,s:i}]}", "late_ns", 2, "toc_margin_ns", 1,
				 "peers", "name", "n2", "acknowledged_ns", 3000000);
	json_t *answer, *events;

	json_object_update_new(report, more);
	answer = clconfd_crash_answer("f", report);
	assert_true(json_is_true(json_object_get(answer, "overdue")));
	assert_int_equal(json_integer_value(json_object_get(
		json_object_get(answer, "acknowledged_us"), "n2")), 1003000);
	assert_string_equal(json_string_value(json_object_get(answer, "verdict")),
			    "cmcld went away");
	assert_int_equal(json_integer_value(json_object_get(answer, "time_us")), 1005000);
	events = json_object_get(answer, "events");
	assert_int_equal(json_array_size(events), 1);
	assert_int_equal(json_integer_value(json_object_get(json_array_get(events, 0),
							    "time_us")), 1004000);
	json_decref(answer);
	assert_null(clconfd_crash_answer("f", json_object()));
	assert_null(clconfd_crash_answer("f", NULL));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(first_one_of_that_time),
		cmocka_unit_test(what_matters_on_the_wall_clock),
	};

	return cmocka_run_group_tests(tests, setup, clean);
}
