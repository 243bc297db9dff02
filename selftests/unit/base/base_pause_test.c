// SPDX-License-Identifier: GPL-2.0-or-later
/* The packages' clock. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

#include <base/base_pause.h>

static void stands_still_and_goes_on(void **state)
{
	static char path[] = "/tmp/pause.XXXXXX";
	u64 stopped_ns, resumed_ns, now_ns;

	base_pause_set(true);
	assert_false(base_pause_holds());
	close(mkstemp(path));
	assert_int_equal(base_pause_open(path), 0);
	unlink(path);
	assert_false(base_pause_recovers());

	base_pause_set(true);
	stopped_ns = base_pause_clock_ns();
	while (base_clock_ns() < stopped_ns + 20 * BASE_NS_PER_MS)
		continue;
	base_pause_set(true);
	assert_true(base_pause_recovers());
	assert_int_equal(base_pause_clock_ns(), stopped_ns);

	resumed_ns = base_clock_ns();
	base_pause_set(false);
	now_ns = base_pause_clock_ns();
	assert_in_range(now_ns, stopped_ns, stopped_ns + base_clock_ns() - resumed_ns);
	while (base_pause_recovers())
		continue;
	assert_true(base_pause_clock_ns() > stopped_ns);
}

int main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(stands_still_and_goes_on) };

	return cmocka_run_group_tests(tests, NULL, NULL);
}
