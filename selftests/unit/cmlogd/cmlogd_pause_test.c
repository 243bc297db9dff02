// SPDX-License-Identifier: GPL-2.0-or-later
/* The pause after a takeover wait: when it ends, and that it loses no record. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmlogd_pause.h"

#include <stdio.h>
#include <syslog.h>
#include <unistd.h>

#include <base/base.h>

#define SHORT_NS	(50 * BASE_NS_PER_MS)
#define LONG_NS		(60 * BASE_NS_PER_S)

static struct logring *ring;
static u64 written_ns;

static int ring_up(void **state)
{
	char path[64];

	written_ns = UINT64_MAX;
	snprintf(path, sizeof(path), "/dev/shm/tocsin-pause-test-%d", getpid());
	return logring_open(path, LOGRING_WRITER, &ring) || unlink(path);
}

static int ring_down(void **state)
{
	logring_close(ring);
	return 0;
}

static void put(u8 priority, u32 count)
{
	const struct logring_record record = {
		.t_ns = written_ns, .priority = priority, .length = 1, .text = "x",
	};

	while (count--)
		assert_int_equal(logring_put(ring, &record), 0);
}

static u32 take_all(void)
{
	struct logring_record record;
	u32 count = 0;

	while (logring_get(ring, &record))
		count++;
	return count;
}

static bool lasts(u64 length_ns)
{
	u64 begin_ns = base_clock_ns();

	cmlogd_pause(ring, begin_ns, length_ns);
	return base_clock_ns() - begin_ns >= length_ns;
}

static void a_warning_ends_it(void **state)
{
	put(LOG_NOTICE, 3);
	assert_true(lasts(SHORT_NS));
	put(LOG_WARNING, 1);
	assert_false(lasts(LONG_NS));
	assert_int_equal(take_all(), 4);
}

static void before_the_end_of_the_wait_only_an_error_ends_it(void **state)
{
	written_ns = base_clock_ns();
	put(LOG_WARNING, 1);
	cmlogd_pause(ring, written_ns + SHORT_NS, SHORT_NS);
	assert_true(base_clock_ns() - written_ns >= 2 * SHORT_NS);
	put(LOG_ERR, 1);
	assert_false(lasts(LONG_NS));
}

static void a_backlog_ends_it_across_the_end_of_the_ring(void **state)
{
	put(LOG_ERR, LOGRING_CELLS - 2);
	take_all();
	put(LOG_INFO, CMLOGD_BACKLOG - 1);
	assert_true(lasts(SHORT_NS));
	put(LOG_INFO, 1);
	assert_false(lasts(LONG_NS));
	assert_int_equal(take_all(), CMLOGD_BACKLOG);
}

static void a_record_of_another_time_causes_none(void **state)
{
	u64 begin_ns = base_clock_ns();

	cmlogd_pause(ring, begin_ns - LONG_NS, LONG_NS);
	cmlogd_pause(ring, begin_ns + LONG_NS, LONG_NS);
	assert_true(base_clock_ns() - begin_ns < LONG_NS);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, ring_up, ring_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_warning_ends_it),
		TEST(before_the_end_of_the_wait_only_an_error_ends_it),
		TEST(a_backlog_ends_it_across_the_end_of_the_ring),
		TEST(a_record_of_another_time_causes_none),
	};

	return cmocka_run_group_tests_name("pause of cmlogd", tests, NULL, NULL);
}
