// SPDX-License-Identifier: GPL-2.0-or-later
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmlogd_spool.h"

#include <log/spool.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static bool has(const char *directory, const char *words)
{
	char *text = spool_read(directory, SPOOL_NAME);
	bool found = strstr(text, words);

	free(text);
	return found;
}

static void put(const char *what)
{
	struct logring_record record = { .kind = LOGRING_EVENT };

	record.length = (u16)snprintf(record.text, sizeof(record.text),
				      "tocsin-event: t=1 node=n1 what=%s", what);
	cmlogd_spool_put(&record);
}

static void events_wait_for_the_disk(void **state)
{
	assert_int_equal(cmlogd_spool_start(".", "disk"), 0);
	put("left why=\"two\nlines\"");
	put("armed");
	assert_true(has(".", "two lines\";\n"));
	assert_false(has(".", "armed"));
	cmlogd_spool_stop();
	assert_int_equal(mkdir("disk", 0700), 0);
	for (int i = 0; i < 20; i++)
		cmlogd_spool_stop();
	assert_true(has("disk", "two lines\";\n"));
}

/* The lines are filled up with zeros, as after a crash. */
static void two_files_are_kept(void **state)
{
	static char lines[SPOOL_BYTES];

	for (int i = 1; i <= 3; i++) {
		snprintf(lines, sizeof(lines), "line %d\n", i);
		assert_int_equal(spool_append(".", SPOOL_NAME, lines, sizeof(lines), true), 0);
	}
	assert_false(has(".", "line 1"));
	assert_true(has(".", "line 2") && has(".", "line 3"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(events_wait_for_the_disk),
		cmocka_unit_test(two_files_are_kept),
	};
	char directory[] = "/tmp/tocsin-spool-XXXXXX";
	int failed;

	if (!mkdtemp(directory) || chdir(directory))
		return 1;
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	unlink(SPOOL_NAME);
	unlink(SPOOL_NAME SPOOL_SUFFIX);
	unlink("disk/" SPOOL_NAME);
	return rmdir("disk") || rmdir(directory) || failed;
}
