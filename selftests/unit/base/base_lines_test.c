// SPDX-License-Identifier: GPL-2.0-or-later
/* Line ends, byte-order marks, and lines NAME=value. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <stdlib.h>
#include <cmocka.h>

#include <base/base_lines.h>

static void any_line_end(void **state)
{
	static const char *const lines[] = { "a", "b", "", "c", "d", "" };
	char text[] = "\xef\xbb\xbf" "a\r\nb\r\rc\n\xef\xbb\xbf" "d\n", *rest = text;

	for (size_t i = 0; i < sizeof(lines) / sizeof(lines[0]); i++)
		assert_string_equal(base_lines_next(&rest), lines[i]);
	assert_null(base_lines_next(&rest));
}

static void settings(void **state)
{
	static const char *const rows[][2] = {
		{ " A = 1 ", "1" }, { "A=\"a # b\"", "a # b" }, { "export A='1'  # why", "1" },
		{ "A=1 # why", "1" }, { "A=a#b", "a#b" }, { "A=\"a\"b", "\"a\"b" }, { "A=", "" },
	};
	char line[64], *name, *value;

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		base_str_copy(line, sizeof(line), rows[i][0]);
		assert_int_equal(base_lines_setting(line, &name, &value), 0);
		assert_string_equal(name, "A");
		assert_string_equal(value, rows[i][1]);
	}
	assert_int_equal(base_lines_setting((char[]){ " # A=1" }, &name, &value), -ENODATA);
	assert_int_equal(base_lines_setting((char[]){ "A 1" }, &name, &value), -EINVAL);
}

/* Seeded fuzzing under the sanitizers. */
static void any_bytes(void **state)
{
	static const char bytes[] = "A=\"'# \t\r\n\xef\xbb\xbf";
	unsigned int seed = 1;

	for (int round = 0; round < 20000; round++) {
		size_t length = (size_t)rand_r(&seed) % 12;
		char *text = calloc(1, length + 1), *rest = text, *line, *name, *value;

		for (size_t i = 0; i < length; i++)
			text[i] = bytes[(size_t)rand_r(&seed) % strlen(bytes)];
		while ((line = base_lines_next(&rest)))
			if (!base_lines_setting(line, &name, &value))
				assert_null(strpbrk(value, "\r\n"));
		free(text);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(any_line_end),
		cmocka_unit_test(settings),
		cmocka_unit_test(any_bytes),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
