// SPDX-License-Identifier: GPL-2.0-or-later
/* Texts of scripts on their way to a terminal. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <string.h>
#include <cmocka.h>

#include "cmd_plain.h"

static void strings_at_any_depth(void **state)
{
	json_auto_t *got = json_pack("{s:[s,{s:s},s,i]}", "a", "\033[1;31mred\033[m\r\a", "b",
				     "\033[2J\xc2\x9bK\x7f\033[1", "\xc3\x9f\xc2\xa0\t\n", 1);
	json_auto_t *wanted = json_pack("{s:[s,{s:s},s,i]}", "a", "red ?", "b", "?[2J?K??[1",
					"\xc3\x9f\xc2\xa0\t\n", 1);

	cmd_plain_json(got);
	assert_true(json_equal(got, wanted));
}

static void no_short_text_keeps_an_escape(void **state)
{
	static const char bytes[8] = "\033[m1\xc2\x9bx";

	for (unsigned int number = 0; number < 1U << 18; number++) {
		char text[7] = "";

		for (int at = 0; at < 6; at++)
			text[at] = bytes[number >> 3 * at & 7];
		assert_null(strchr(base_utf8_plain(text), '\033'));
		assert_null(strstr(text, "\xc2\x9b"));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(strings_at_any_depth),
		cmocka_unit_test(no_short_text_keeps_an_escape),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
