// SPDX-License-Identifier: GPL-2.0-or-later
/* How often a node went down, told from boots that ended in order; and what it waits. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "cmcld_resets.h"

#define NOW_S	1800000000ULL

static char path[] = "/tmp/cmcld-resets-XXXXXX";

/* cmcld starts in @boot. Return: how often the node went down. */
static unsigned int start(const char *boot, u64 now_s)
{
	struct cmcld_resets resets;
	unsigned int count;

	cmcld_resets_load(&resets, path);
	count = cmcld_resets_begin(&resets, boot, now_s);
	assert_int_equal(cmcld_resets_save(&resets, path), 0);
	return count;
}

static void leave(enum cmcld_left how)
{
	struct cmcld_resets resets;

	cmcld_resets_load(&resets, path);
	resets.left = how;
	assert_int_equal(cmcld_resets_save(&resets, path), 0);
}

static void ends_without_a_leave_count_for_an_hour(void **state)
{
	assert_int_equal(start("a", NOW_S), 0);
	assert_int_equal(start("b", NOW_S + 60), 1);
	leave(CMCLD_LEFT_IN_ORDER);
	assert_int_equal(start("c", NOW_S + 120), 1);
	assert_int_equal(start("d", NOW_S + 180), 2);
	/* cmcld alone starts again: no boot, no wait. */
	assert_int_equal(start("d", NOW_S + 190), 0);
	assert_int_equal(start("e", NOW_S + 240), 3);
	assert_int_equal(start("f", NOW_S + 3700), 3);
	leave(CMCLD_LEFT_IN_ORDER);
	assert_int_equal(start("g", NOW_S + 9000), 0);
}

static void a_purge_counts_once_like_a_reset(void **state)
{
	assert_int_equal(start("g", NOW_S + 20000), 0);
	leave(CMCLD_LEFT_PURGED);
	assert_int_equal(start("g", NOW_S + 20010), 1);
	assert_int_equal(start("h", NOW_S + 20020), 2);
	leave(CMCLD_LEFT_PURGED);
	assert_int_equal(start("i", NOW_S + 20030), 3);
	/* An idle node starts over. */
	leave(CMCLD_LEFT_IN_ORDER);
	assert_int_equal(start("i", NOW_S + 20040), 0);
	leave(CMCLD_LEFT_PURGED);
	assert_int_equal(start("i", NOW_S + 20050), 4);
}

static void more_ends_than_are_kept_are_many(void **state)
{
	char boot[8];
	u64 i;

	for (i = 0; i < 3 * CMCLD_RESETS_MAX; i++) {
		snprintf(boot, sizeof(boot), "many%u", (unsigned int)i);
		start(boot, 2 * NOW_S + i);
	}
	assert_int_equal(start("last", 2 * NOW_S + i), CMCLD_RESETS_MAX);
}

static void each_further_end_waits_longer(void **state)
{
	unsigned int count;

	assert_int_equal(cmcld_resets_wait_ns(0), 0);
	assert_int_equal(cmcld_resets_wait_ns(2), 0);
	assert_int_equal(cmcld_resets_wait_ns(3), 60 * BASE_NS_PER_S);
	assert_int_equal(cmcld_resets_wait_ns(4), 120 * BASE_NS_PER_S);
	for (count = 3; count < 100; count++)
		assert_in_range(cmcld_resets_wait_ns(count + 1), cmcld_resets_wait_ns(count),
				900 * BASE_NS_PER_S);
	assert_int_equal(cmcld_resets_wait_ns(100), 900 * BASE_NS_PER_S);
}

static void damaged_files_are_refused(void **state)
{
	static const char *const bad[] = {
		"", "tocsin-resets 2\n", "tocsin-resets 1\nboot\n", "tocsin-resets 1\ndown -1\n",
		"tocsin-resets 1\nup 1\n", "tocsin-resets 1\nleft yes\n",
		"tocsin-resets 1\nboot 0123456789012345678901234567890123456\n",
	};
	struct cmcld_resets resets;
	char text[100];
	size_t i;

	for (i = 0; i < sizeof(bad) / sizeof(bad[0]); i++) {
		base_str_print(text, sizeof(text), "%s", bad[i]);
		assert_int_equal(cmcld_resets_parse(&resets, text), -EINVAL);
	}
	assert_int_equal(base_file_write(path, "nonsense", 8, 0600), 0);
	assert_int_equal(start("a", NOW_S), 0);
}

static int setup(void **state)
{
	int fd = mkstemp(path);

	return fd < 0 ? -1 : close(fd) || unlink(path);
}

static int teardown(void **state)
{
	return unlink(path);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(ends_without_a_leave_count_for_an_hour),
		cmocka_unit_test(a_purge_counts_once_like_a_reset),
		cmocka_unit_test(more_ends_than_are_kept_are_many),
		cmocka_unit_test(each_further_end_waits_longer),
		cmocka_unit_test(damaged_files_are_refused),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
