// SPDX-License-Identifier: GPL-2.0-or-later
/* The pauses that the manual promises. The simulator shows that members survive them. */
#include <member/member_pause.h>

#include "member_sample.h"

static u64 ms(u64 count)
{
	return count * CORE_NS_PER_MS;
}

static void a_majority_forgives_seven_tenths(void **state)
{
	for (u64 timeout = ms(40); timeout <= ms(300000); timeout += ms(130)) {
		for (u64 interval = timeout / 8; interval >= ms(5); interval -= interval / 7) {
			const struct member_pause timing = { interval, timeout, false, true };

			assert_true(member_pause_ns(&timing) >= timeout / 10 * 7);
			assert_true(member_pause_grace_ns(&timing) < timeout);
		}
	}
}

static void tie_check(const struct member_pause *timing)
{
	u64 timeout = timing->timeout_ns, interval = timing->interval_ns;
	u64 end = (timing->isolation ? timeout / 5 * 4 : timeout) - interval;
	u64 grace = member_pause_grace_ns(timing);

	assert_true(member_pause_ns(timing) >= timeout / 2 - interval);
	assert_true(!grace || grace + ms(750) <= end);
	if (timeout >= ms(10000) && interval <= timeout / 30)
		assert_int_equal(member_pause_ns(timing), timeout / 10 * 6);
}

static void a_tie_keeps_a_reserve(void **state)
{
	for (u64 timeout = ms(100); timeout <= ms(300000); timeout += ms(100)) {
		for (u64 interval = timeout / 8; interval >= ms(5); interval -= interval / 7) {
			tie_check(&(struct member_pause){ interval, timeout, true, false });
			tie_check(&(struct member_pause){ interval, timeout, true, true });
		}
	}
}

static void the_table_of_the_guide_holds(void **state)
{
	/* Interval, timeout, the pause with a majority and in a tie. */
	static const u64 rows[][4] = {
		{ 100, 1000, 700, 400 }, { 250, 4000, 3200, 1750 }, { 250, 12500, 10000, 7500 },
		{ 250, 17000, 13600, 10200 }, { 50, 650, 500, 275 },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct member_pause timing = { ms(rows[i][0]), ms(rows[i][1]), false, true };

		assert_int_equal(member_pause_ns(&timing), ms(rows[i][2]));
		assert_int_equal(member_pause_timeout_ns(&timing, ms(rows[i][2])), ms(rows[i][1]));
		timing.tie = true;
		assert_int_equal(member_pause_ns(&timing), ms(rows[i][3]));
	}
}

static void the_advised_timeout_ends_the_warning(void **state)
{
	for (u64 late = 150; late < 20000; late += 37) {
		struct member_pause timing = { ms(100), ms(1000), late % 2, true };

		timing.timeout_ns = member_pause_fit_ns(&timing, ms(late));
		assert_true(member_pause_lateness_ns(&timing) >= ms(late));
		assert_true(timing.timeout_ns <= ms(late) * (timing.tie ? 8 : 6));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_majority_forgives_seven_tenths),
		cmocka_unit_test(a_tie_keeps_a_reserve),
		cmocka_unit_test(the_table_of_the_guide_holds),
		cmocka_unit_test(the_advised_timeout_ends_the_warning),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
