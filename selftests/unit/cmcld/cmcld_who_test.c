// SPDX-License-Identifier: GPL-2.0-or-later
/* One line in the log for each change that is asked for, whatever was sent. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cmcld_who.h"

static char said[1000];

/* Without a ring the log is on standard error. */
static void log_it(const struct cmcld_who *who, int code, const char *text, json_t *args)
{
	FILE *file = tmpfile();
	int before = dup(STDERR_FILENO);
	char what[CMCLD_WHAT_MAX];

	assert_non_null(file);
	cmcld_who_what(what, "modpkg", args);
	json_decref(args);
	fflush(stderr);
	dup2(fileno(file), STDERR_FILENO);
	cmcld_who_log(who, "modpkg", what, code, text);
	fflush(stderr);
	dup2(before, STDERR_FILENO);
	close(before);
	rewind(file);
	said[fread(said, 1, sizeof(said) - 1, file)] = '\0';
	fclose(file);
}

static void expect(const char *text)
{
	if (!strstr(said, text))
		fail_msg("no '%s' in: %s", text, said);
}

static void says_who_what_and_how_it_ended(void **state)
{
	const struct cmcld_who john = { .name = "john", .host = "n1" };
	const struct cmcld_who ann = {
		.name = "ann", .host = "lab9", .through = "through user 0, process 12",
	};

	log_it(&john, 0, "done", json_pack("{s:s, s:s, s:b}", "package", "web", "node", "n2",
					   "enable", 0));
	expect("Asked for by john on n1: modpkg web node n2 disable: done\n");
	expect("what=request op=modpkg user=john host=n1 code=0\n");
	log_it(&ann, EACCES, "permission denied", json_pack("{s:s}", "package", "web"));
	expect("Asked for by ann on lab9 (through user 0, process 12): modpkg web: not done: "
	       "permission denied\n");
	expect("user=ann host=lab9 code=13\n");
}

static void names_cannot_add_lines(void **state)
{
	const struct cmcld_who john = { .name = "john", .host = "n1" };

	log_it(&john, ENOENT, "a\nb: none", json_pack("{s:s, s:s}", "package", "a\nb", "node",
						     "\x1b[2J"));
	expect("Asked for by john on n1: modpkg: not done: a?b: none\n");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(says_who_what_and_how_it_ended),
		cmocka_unit_test(names_cannot_add_lines),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
