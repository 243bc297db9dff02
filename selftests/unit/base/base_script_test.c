// SPDX-License-Identifier: GPL-2.0-or-later
/* First lines that keep a script from running, and what is said of them. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <base/base.h>

/* Any bytes: nothing is read behind them, and what is said ends with a NUL. */
static void any_bytes(void **state)
{
	static const char piece[12][8] = { "#!", "/", "/bin/sh", " ", "\t", "\r", "\n",
					   "\xef\xbb\xbf", "\xff", "\xfe", "x", "%s" };
	char path[] = "/tmp/tocsin-script-XXXXXX", text[1000], why[60];
	int fd = mkstemp(path), answers = 0;

	assert_true(fd >= 0);
	srand(1);
	for (int i = 0; i < 1000; i++) {
		size_t length = 0;
		int result;

		for (int left = rand() % 100; left; left--) {
			const char *next = piece[rand() % 12];
			size_t part = strlen(next) + !(rand() % 50);	/* with its NUL */

			memcpy(text + length, next, part);
			length += part;
		}
		assert_int_equal(ftruncate(fd, 0), 0);
		assert_int_equal(pwrite(fd, text, length, 0), length);
		memset(why, 'x', sizeof(why));
		result = base_script_check(path, why, sizeof(why));
		assert_true(!result || strnlen(why, sizeof(why)) < sizeof(why));
		answers |= result == -ENOENT ? 1 : result == 1 ? 2 : 4;
	}
	assert_int_equal(answers, 7);
	close(fd);
	unlink(path);
}

static void first_lines(void **state)
{
	static const struct {
		const char *text;
		int result;
		const char *said;
	} cases[] = {
		{ "#!/bin/sh\nexit 0\n", 0, "" },
		{ "#! /bin/sh -e\nexit 0\n", 0, "" },
		{ "#!/bin/sh", 0, "" },
		{ "exit 0\n", 0, "" },
		{ "", 0, "" },
		{ "\x7f" "ELF", 0, "" },
		{ "#!/bin/sh\nprintf 'a\r\n'\r\n", 0, "" },
		{ "#!/bin/sh\r\nexit 0\r\n", -ENOENT, "\"/bin/sh\" with a carriage return" },
		{ "#! /bin/sh\r\n", -ENOENT, "Windows line ends" },
		{ "#!/bin/sh -e\r\nexit 0\r\n", 1, "Windows line ends" },
		{ "exit 0\r\n", 1, "Windows line ends" },
		{ "#!/no/such/shell -x\n", -ENOENT, "\"/no/such/shell\", does not exist" },
		{ "\xef\xbb\xbf#!/bin/sh\n", 1, "byte-order mark" },
		{ "\xff\xfe#~!~", 1, "save it as plain text in UTF-8" },
		{ "\x7f" "ELF\2\1\1~\xff", 0, "" },
	};
	char path[] = "/tmp/tocsin-script-XXXXXX", why[400];
	int fd = mkstemp(path);

	assert_true(fd >= 0);
	close(fd);
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		FILE *file = fopen(path, "w");

		assert_non_null(file);
		for (const char *at = cases[i].text; *at; at++)
			fputc(*at == '~' ? '\0' : *at, file);
		fclose(file);
		why[0] = 0;
		if (base_script_check(path, why, sizeof(why)) != cases[i].result ||
		    !strstr(why, cases[i].said))
			fail_msg("case %zu: %s", i, why);
	}
	unlink(path);
	assert_int_equal(base_script_check(path, why, sizeof(why)), 0);
}

static void the_script_of_an_interpreter(void **state)
{
	static const char *const cases[][2] = {
		{ "/usr/bin/python3 /opt/app.py 80", "/opt/app.py" },
		{ "/usr/bin/python3.11  -u\t/opt/app.py>/dev/null", "/opt/app.py" },
		{ "/usr/bin/env LANG=C perl -w /opt/app.pl", "/opt/app.pl" },
		{ "/bin/sh /opt/app; /bin/sh /opt/other", "/opt/app" },
		{ "/usr/bin/python3 -m http.server -d /srv", NULL },
		{ "/bin/sh -c '/opt/app start'", NULL },
		{ "/bin/sh /opt/$HOSTNAME.sh", NULL },
		{ "/usr/sbin/nginx -c /etc/nginx/own.conf", NULL },
		{ "/opt/app /bin/sh /etc/app.conf", NULL },
		{ "/bin/sh", NULL },
		{ "", NULL },
	};
	char path[32];

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		bool found = base_script_argument(cases[i][0], path, sizeof(path));

		assert_int_equal(found, cases[i][1] != NULL);
		if (found)
			assert_string_equal(path, cases[i][1]);
	}
}

/* The result fits its room, and is an absolute path that the command has. */
static void any_command(void **state)
{
	static const char *const piece[] = {
		"/bin/sh ", "env", "/", " ", "\t", "-", "=", ";", "x",
	};
	char command[200], path[12];
	int answers = 0;

	srand(1);
	for (int i = 0; i < 20000; i++) {
		command[0] = '\0';
		for (int left = rand() % 20; left; left--)
			base_str_print(command + strlen(command), 9, "%s", piece[rand() % 9]);
		if (!base_script_argument(command, path, sizeof(path)))
			continue;
		answers++;
		assert_int_equal(path[0], '/');
		assert_non_null(strstr(command, path));
	}
	assert_true(answers > 100);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(any_bytes),
		cmocka_unit_test(first_lines),
		cmocka_unit_test(the_script_of_an_interpreter),
		cmocka_unit_test(any_command),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
