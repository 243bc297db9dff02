// SPDX-License-Identifier: GPL-2.0-or-later
/* Which line of a package's log is quoted as the error. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <assist/assist_error.h>

#define EVENT(what)	"tocsin-event: t=1 node=n1 package=web run=1 what=" what "\n"
#define SCRIPT		EVENT("script-begin script=/opt/s verb=start")
#define STARTED		EVENT("service-start service=web pid=7 restarts=0")
#define OWN		"2026-12-24 03:10:30 web: "
#define UNIT		OWN "web.service: "
#define LOGGED		OWN "from /var/log/web/web.log: "
#define NONE_BUT	ASSIST_ERROR_NONE "; its last line was: "
#define FAILED		OWN "web.service is failed (result: exit-code); see journalctl -u web\n"

static void picks(const char *log, const char *service, enum assist_error_scope scope,
		  const char *expected)
{
	char text[4096], error[ASSIST_ERROR_MAX];

	base_str_print(text, sizeof(text), "%s", log);
	assist_error_find(text, strlen(text), service, scope, error);
	assert_string_equal(error, expected);
}

#define service_says(log, expected)	picks(STARTED log, "web", ASSIST_ERROR_RUN, expected)
#define script_says(log, expected)	picks(SCRIPT log, NULL, ASSIST_ERROR_RUN, expected)

static void the_cause_wins_over_summaries_and_warnings(void **state)
{
	service_says(UNIT "2026/12/24 03:10:30 [emerg] 412#412: unknown directive \"x\" in a:1\n"
		     UNIT "nginx: configuration file /etc/nginx/nginx.conf test failed\n" FAILED,
		     "[emerg] unknown directive \"x\" in a:1");
	service_says(UNIT "nginx: [emerg] bind() to :80 failed (98: Address already in use)\n"
		     UNIT "nginx: [emerg] still could not bind()\n" FAILED,
		     "nginx: [emerg] bind() to :80 failed (98: Address already in use)");
	service_says("2026-12-24 03:10:30.123 UTC [4711] LOG:  unrecognized parameter \"x\"\n"
		     "2026-12-24 03:10:30.124 UTC [4711] FATAL:  the file contains errors\n",
		     "UTC LOG:  unrecognized parameter \"x\"");
	service_says("Warning: no such locale\nERROR: the pool is empty\nFatal errors found\n",
		     "ERROR: the pool is empty");
	script_says("rm: pid: No such file or directory\ncp: x: No space left on device\nend\n",
		    "cp: x: No space left on device");
}

static void a_heading_comes_with_its_lines(void **state)
{
	service_says(UNIT "AH00526: Syntax error on line 3 of /etc/a.conf:\n"
		     UNIT "Invalid command 'Lisen'\n" UNIT "Action 'start' failed.\n" FAILED,
		     "AH00526: Syntax error on line 3 of /etc/a.conf: Invalid command 'Lisen'");
	service_says("*** FATAL CONFIG FILE ERROR ***\nReading the file, at line 2\n>>> 'prot 1'\n"
		     "Bad directive\n", "*** FATAL CONFIG FILE ERROR *** Reading the file, at "
		     "line 2 >>> 'prot 1' Bad directive");
	service_says("Traceback (most recent call last):\n  File \"a.py\", line 1\n"
		     "    raise KeyError(\"missing\")\nKeyError: 'PORT'\n", "KeyError: 'PORT'");
}

static void the_applications_own_log_is_named(void **state)
{
	service_says(UNIT "1798983472: Loading config file a.conf\n"
		     LOGGED "1798983472: version 2 starting\n"
		     LOGGED "1798983472: Error: Unable to open pwfile\n"
		     LOGGED "1798983472: Error opening password file\n" FAILED,
		     "/var/log/web/web.log says: Error: Unable to open pwfile");
	service_says(UNIT "Action 'start' failed.\n" LOGGED "no such key\n" FAILED,
		     "/var/log/web/web.log says: no such key");
	service_says(UNIT "loading\n" LOGGED "version 2 starting\n" FAILED, NONE_BUT "loading");
	service_says(LOGGED "version 2 starting\n" FAILED, ASSIST_ERROR_NONE);
	assert_true(assist_error_is_telling("bind: Address already in use"));
	assert_false(assist_error_is_telling("Action 'start' failed."));
	assert_false(assist_error_is_telling("Warning: no such locale"));
}

static void a_harmless_line_is_not_called_the_error(void **state)
{
	service_says(OWN "it is up\n" UNIT "the licence is for 4 CPUs\n" FAILED,
		     NONE_BUT "the licence is for 4 CPUs");
	service_says("loading\n[notice] bye\n", NONE_BUT "[notice] bye");
	service_says(OWN "it is up\n" FAILED, ASSIST_ERROR_NONE);
	service_says(UNIT "listening\n" OWN "its probe did not pass: status 7\n",
		     "its probe did not pass: status 7");
	service_says(OWN "it is up\n", "");
	service_says(UNIT "Failed to load environment files: No such file\n"
		     UNIT "Failed to run 'start' task: No such file\n",
		     "Failed to load environment files: No such file");
}

static void an_agent_is_quoted_for_the_action_that_failed(void **state)
{
	service_says("ocf-exit-reason:the newest state is on n1\nocf-exit-reason:not found\n"
		     OWN "ocf:x:y start returned 1: the newest state is on n1\n",
		     "the newest state is on n1");
}

static void only_the_run_that_failed_counts(void **state)
{
	script_says("", "");
	picks("old: not found\n" SCRIPT "new\n", NULL, ASSIST_ERROR_RUN, "new");
	picks("old: not found\n" EVENT("service-exit service=web") STARTED, "web",
	      ASSIST_ERROR_RUN, "");
	picks(EVENT("start-begin timeout_ms=0") "sh: x: not found\n" STARTED, "web",
	      ASSIST_ERROR_RUN, "sh: x: not found");
	service_says("x: denied\n" EVENT("service-start service=other pid=8"), "x: denied");
}

static void a_removed_service_is_not_quoted_for_another(void **state)
{
	service_says(EVENT("amend-begin way=up") EVENT("service-start service=db pid=8")
		     "ocf-exit-reason:db refuses hunter22\n" EVENT("amend-begin way=down")
		     EVENT("amend-end why=\"db has failed\"") "bind: denied\n", "bind: denied");
	picks(STARTED "db: hunter22 is invalid\n" EVENT("amend-end why=\"\""), "web",
	      ASSIST_ERROR_END, "");
}

static void a_long_run_is_not_blamed_for_its_chatter(void **state)
{
	picks(STARTED "served a page\n", "web", ASSIST_ERROR_END, "");
	picks(STARTED "write: No space left on device\n", "web", ASSIST_ERROR_END,
	      "write: No space left on device");
	picks(STARTED "page not found\n" OWN "its probe failed\n", "web", ASSIST_ERROR_END,
	      "its probe failed");
	picks(STARTED "page not found\n", "web", ASSIST_ERROR_VERDICT, "");
}

static void numbers_do_not_make_another_error(void **state)
{
	assert_true(assist_error_same("(99) bind 10.0.0.1", "(100) bind 10.0.0.2"));
	assert_false(assist_error_same("bind", "bind failed"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_cause_wins_over_summaries_and_warnings),
		cmocka_unit_test(a_heading_comes_with_its_lines),
		cmocka_unit_test(the_applications_own_log_is_named),
		cmocka_unit_test(a_harmless_line_is_not_called_the_error),
		cmocka_unit_test(an_agent_is_quoted_for_the_action_that_failed),
		cmocka_unit_test(only_the_run_that_failed_counts),
		cmocka_unit_test(a_removed_service_is_not_quoted_for_another),
		cmocka_unit_test(a_long_run_is_not_blamed_for_its_chatter),
		cmocka_unit_test(numbers_do_not_make_another_error),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
