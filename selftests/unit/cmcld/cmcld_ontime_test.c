// SPDX-License-Identifier: GPL-2.0-or-later
/* When a node counts as on time: against its cluster's own timeouts. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <base/base.h>

#include "core_late.h"

#include "cmcld_ontime.h"

#define MS	BASE_NS_PER_MS

static struct cmcld_ontime ontime;
static struct nl_stats stats;
static u64 now_ns;

static void begin(u64 member_timeout_ms)
{
	const struct conf_cluster cluster = {
		.member_timeout_ns = member_timeout_ms * MS, .safety_timeout_ns = 5000 * MS,
	};
	unsigned int i;

	stats = (struct nl_stats){ .late_count = CORE_LATE_CLASSES };
	for (i = 0; i < CORE_LATE_CLASSES; i++)
		stats.late[i].below_ns = core_late_below_ns(i);
	now_ns = 1000 * BASE_NS_PER_S;
	cmcld_ontime_init(&ontime, &cluster, now_ns);
}

/* A heartbeat each 25 ms, @late_ms late. Return: when it was good, ms; 0: not within a minute. */
static u64 run(u64 late_ms, u64 cmcld_late_ms, const struct nl_stats *said)
{
	u64 ms;

	for (ms = 25; ms <= 60000; ms += 25) {
		stats.late[core_late_class(late_ms * MS)].count++;
		if (cmcld_ontime_look(&ontime, now_ns + ms * MS, cmcld_late_ms * MS, said))
			return ms;
	}
	return 0;
}

static void a_node_on_time_waits_for_two_seconds(void **state)
{
	begin(1000);
	assert_int_equal(run(0, 0, &stats), 2000);
	begin(1000);
	assert_int_equal(run(100, 100, &stats), 2000);
	begin(60000);
	assert_int_equal(run(1000, 1000, &stats), 2000);
}

static void a_short_timeout_takes_longer_to_trust(void **state)
{
	begin(200);
	assert_int_equal(run(20, 20, &stats), 10000);
	begin(40);
	assert_int_equal(run(0, 0, &stats), 10000);
}

static void what_one_cluster_bears_is_late_in_another(void **state)
{
	begin(200);
	assert_int_equal(run(100, 0, &stats), 0);
	assert_int_equal(ontime.what, CMCLD_LATE_HEARTBEAT);
	begin(200);
	assert_int_equal(run(0, 100, &stats), 0);
	assert_int_equal(ontime.what, CMCLD_LATE_CMCLD);
}

/* The lease of cmcld itself may be the shorter one. */
static void the_safety_timeout_counts_too(void **state)
{
	begin(60000);
	assert_int_equal(run(0, 2000, &stats), 0);
}

static void lateness_from_before_does_not_count(void **state)
{
	begin(200);
	stats.late[CORE_LATE_CLASSES - 1].count = 7;
	assert_int_equal(run(0, 0, &stats), 10000);
}

static void a_module_that_does_not_answer_keeps_nobody_out(void **state)
{
	begin(1000);
	assert_int_equal(run(500, 0, NULL), 2000);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_on_time_waits_for_two_seconds),
		cmocka_unit_test(a_short_timeout_takes_longer_to_trust),
		cmocka_unit_test(what_one_cluster_bears_is_late_in_another),
		cmocka_unit_test(the_safety_timeout_counts_too),
		cmocka_unit_test(lateness_from_before_does_not_count),
		cmocka_unit_test(a_module_that_does_not_answer_keeps_nobody_out),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
