// SPDX-License-Identifier: GPL-2.0-or-later
/* The lines of a package's log, and their times. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "output.h"

#include <stdlib.h>
#include <time.h>

#define US	1000000ULL
#define EVENT(second, what) \
	"1970-01-01 00:00:" second " +0000\ntocsin-event: t=1 raw=1 real=" second "000000000 " \
	"node=n1 package=web run=1 what=" what "\n"

/* @wanted: "SECOND TEXT|" for each line, with ~ for an estimated time */
static void expect(struct output_log log, const char *text, const char *wanted)
{
	char copy[1024], got[1024] = "";
	json_auto_t *lines = NULL;
	const json_t *line;
	size_t at;

	base_str_print(copy, sizeof(copy), "%s", text);
	log.text = copy;
	log.size = strlen(text);
	log.modified_us = 50 * US;
	lines = output_log_lines(&log);
	json_array_foreach(lines, at, line)
		base_str_print(got + strlen(got), sizeof(got) - strlen(got), "%llu%c%s|",
			       base_json_int(line, "time_us") / US,
			       base_json_flag(line, "estimated") ? '~' : ' ',
			       base_json_text(line, "text"));
	assert_string_equal(got, wanted);
}

static void events_give_the_time_and_are_left_out(void **state)
{
	const char *text = "old\n" EVENT("10", "start-begin") "one\n\nno end"
			   EVENT("20", "start-end ok=1") "two\n";

	expect((struct output_log){ }, text, "10~old|10~one|10~no end|20~two|");
	expect((struct output_log){ .events = true }, text,
	       "10~old|10 start-begin|10~one|10~no end|20 start-end ok=1|20~two|");
	expect((struct output_log){ }, "no time at all\n", "50~no time at all|");
}

static void own_time_counts_if_it_fits(void **state)
{
	expect((struct output_log){ }, EVENT("10", "service-start") "1970-01-01 00:00:30.5 a\nb\n"
	       "1970-01-01 02:00:31 other zone\n1970-01-01 00:00:05 too old\n",
	       "30 1970-01-01 00:00:30.5 a|30~b|30~1970-01-01 02:00:31 other zone|"
	       "30~1970-01-01 00:00:05 too old|");
}

static void clock_that_was_set_back_keeps_the_order(void **state)
{
	expect((struct output_log){ }, EVENT("40", "start-begin") "a\n" EVENT("20", "halt-begin")
	       "b\n", "20~a|20~b|");
}

/* A service that started long ago may have printed its last line just now. */
static void since_drops_only_what_is_known_to_be_older(void **state)
{
	const char *text = EVENT("10", "script-begin") "a\n" EVENT("20", "service-start") "b\n";

	expect((struct output_log){ .since_us = 40 * US }, text, "20~b|");
	expect((struct output_log){ .since_us = 55 * US }, text, "");
}

static void copies_stay_only_if_the_journal_lacks_them(void **state)
{
	json_auto_t *units = json_pack("{s:b}", "a.service", true);

	expect((struct output_log){ .units = units, .journal_us = 30 * US },
	       "1970-01-01 00:00:10 s: a.service: lost\n1970-01-01 00:00:30 s: a.service: kept\n"
	       "1970-01-01 00:00:30 s: a.service is failed: why\n",
	       "10 1970-01-01 00:00:10 s: a.service: lost|"
	       "30 1970-01-01 00:00:30 s: a.service is failed: why|");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(events_give_the_time_and_are_left_out),
		cmocka_unit_test(own_time_counts_if_it_fits),
		cmocka_unit_test(clock_that_was_set_back_keeps_the_order),
		cmocka_unit_test(since_drops_only_what_is_known_to_be_older),
		cmocka_unit_test(copies_stay_only_if_the_journal_lacks_them),
	};

	setenv("TZ", "UTC", 1);
	tzset();
	return cmocka_run_group_tests(tests, NULL, NULL);
}
