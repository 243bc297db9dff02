// SPDX-License-Identifier: GPL-2.0-or-later
/* Printed text keeps its letters, and loses what steers a terminal. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <base/base.h>
#include <base/base_utf8.h>
#include <base/jsontext.h>

#define LETTERS	"Gr\xc3\xb6\xc3\x9f" "e \xe6\x97\xa5\xe6\x9c\xac \xf0\x9f\x94\xa5"

static void test_lines_are_cleaned(void **unused)
{
	static const char *const rows[][2] = {
		{ LETTERS, LETTERS },
		{ "\033[1;31mred\033(B\033[m\033[2K!", "red!" },
		{ "\033]0;title\aa\033]8;;link\033\\b", "ab" },
		{ "a\033b\033", "a?b?" },
		{ "a\tb\r\nc\b\x7f", "a b  c??" },
		{ "C1 \xc2\x9b, turned \xe2\x80\xae.", "C1 ?, turned ?." },
		{ "Latin \xfc, overlong \xc0\x9b, stray \x9b.", "Latin ?, overlong ?\?, stray ?." },
		{ "joined \xc2\033[m\x9b", "joined ??" },
		{ "cut \xe6\x97", "cut " },
	};
	char text[100];

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		base_str_print(text, sizeof(text), "%s", rows[i][0]);
		assert_string_equal(base_utf8_line(text), rows[i][1]);
	}
}

static void test_cuts_fall_between_characters(void **unused)
{
	char text[sizeof(LETTERS)];

	for (size_t size = 1; size <= sizeof(text); size++) {
		base_str_print(text, size, "%s", LETTERS);
		assert_true(base_utf8_valid(text, strlen(text)));
		assert_true(strlen(text) + 4 >= size);
		assert_int_equal(base_utf8_fit(LETTERS, size - 1), strlen(text));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_lines_are_cleaned),
		cmocka_unit_test(test_cuts_fall_between_characters),
	};

	return cmocka_run_group_tests_name("utf8", tests, NULL, NULL);
}
