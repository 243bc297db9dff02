// SPDX-License-Identifier: GPL-2.0-or-later
/* An agent's report on its way from the file through the attributes. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <base/base_utf8.h>
#include <base/jsontext.h>
#include <ipc/replica_report.h>

enum { RUN = 7, ROLE = 1 };

static char part[REPORT_PARTS][REPORT_PART_SIZE];
static const char *const parts[] = { part[0], part[1], part[2], part[3], part[4], part[5] };
static struct replica_report report;

static bool pass(const char *file)
{
	char text[2000];

	base_str_print(text, sizeof(text), "%s", file);
	replica_report_parse(&report, text);
	replica_report_encode(&report, RUN, ROLE, part);
	return replica_report_decode(&report, RUN, ROLE, parts);
}

static void holds_for_one_run_and_role(void **state)
{
	assert_true(pass("state = copying\r\ndetail=27 %\tof a=b\ntimeline=3\nlag=0\nprogress=27"));
	assert_string_equal(report.state, "copying");
	assert_string_equal(report.detail, "27 % of a=b");
	assert_string_equal(report.problem, "");
	assert_memory_equal(report.number, ((s64[]){ 3, 0, 27 }), sizeof(report.number));
	assert_false(replica_report_decode(&report, RUN + 1, ROLE, parts));
	assert_false(replica_report_decode(&report, RUN, ROLE + 1, parts));
}

static void wrong_lines_take_no_attribute(void **state)
{
	assert_false(pass("lag=-1\nprogress=101\ntimeline=\nstate\nother=1\n"));
	assert_string_equal(part[0], "");
}

static void long_problem_is_whole_or_not_shown(void **state)
{
	char file[600] = "problem=";

	for (int i = 0; i < 160; i++)
		memcpy(file + strlen(file), "\xe2\x82\xac", 4);
	assert_true(pass(file));
	assert_string_equal(report.problem, strchr(file, '=') + 1);
	for (int i = 0; i < REPORT_PARTS; i++)
		assert_true(base_utf8_valid(part[i], strlen(part[i])));
	part[2][0] = '\0';
	assert_true(replica_report_decode(&report, RUN, ROLE, parts));
	assert_string_equal(report.problem, "the package's log has the reason");
}

static void pieces_of_a_former_problem_are_left_out(void **state)
{
	assert_true(pass("problem=short"));
	base_str_print(part[2], sizeof(part[2]), "former");
	assert_true(replica_report_decode(&report, RUN, ROLE, parts));
	assert_string_equal(report.problem, "short");
}

static void only_a_problem_is_critical(void **state)
{
	assert_true(pass("severity=critical\nstate=primary"));
	assert_false(report.critical);
	assert_true(pass("severity=other\nproblem=a"));
	assert_false(report.critical);
	assert_string_equal(part[0], "7 1 3826002220 - - - - ");
	assert_true(pass("severity=critical\nproblem=a"));
	assert_true(report.critical);
	assert_string_equal(report.problem, "a");
	/* The digest has a leading zero. */
	assert_string_equal(part[0], "7 1 03826002220 - - - - ");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(holds_for_one_run_and_role),
		cmocka_unit_test(only_a_problem_is_critical),
		cmocka_unit_test(wrong_lines_take_no_attribute),
		cmocka_unit_test(long_problem_is_whole_or_not_shown),
		cmocka_unit_test(pieces_of_a_former_problem_are_left_out),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
