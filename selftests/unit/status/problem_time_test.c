// SPDX-License-Identifier: GPL-2.0-or-later
/* Problems that begin or end as time passes. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "problem.h"

#define DAY_S	86400

/* Takes @heartbeat and @report over. Return: the first problem of a cluster of one node, or "". */
static const char *first_problem(json_t *heartbeat, json_t *report)
{
	static char id[64];
	json_auto_t *status = json_pack("{s:s, s:{s:s}, s:[{s:s, s:s, s:s}], s:o*}", "self", "n1",
					"cluster", "status", "up", "nodes", "name", "n1",
					"status", "up", "state", "running", "heartbeat", heartbeat);
	json_auto_t *reports = json_pack("{s:{s:o*}}", "n1", "cmclconfd", report);
	json_auto_t *list = problem_list(status, reports);

	snprintf(id, sizeof(id), "%s", base_json_text(json_array_get(list, 0), "id"));
	return id;
}

static const char *with_recent_delay(json_t *recent)
{
	return first_problem(json_pack("{s:i, s:i, s:o*}", "toc_margin_ns", 100,
				       "check_late_max_ns", 90, "check_late_recent_ns", recent),
			     NULL);
}

static const char *with_certificate_for(int left_s)
{
	return first_problem(NULL, json_pack("{s:{s:i}}", "certificate", "left_s", left_s));
}

static void only_a_recent_delay_of_the_timer_is_listed(void **state)
{
	assert_string_equal(with_recent_delay(json_integer(60)), "timer_late");
	assert_string_equal(with_recent_delay(json_integer(0)), "");
}

static void a_certificate_is_listed_from_30_days_before_its_end(void **state)
{
	assert_string_equal(with_certificate_for(30 * DAY_S + 1), "");
	assert_string_equal(with_certificate_for(30 * DAY_S), "certificate_expiring");
	assert_string_equal(with_certificate_for(-1), "certificate_expired");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_recent_delay_of_the_timer_is_listed),
		cmocka_unit_test(a_certificate_is_listed_from_30_days_before_its_end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
