// SPDX-License-Identifier: GPL-2.0-or-later
/* Settings, and the queue of traps. */
#include "snmpd_world.h"

#include <base/base_log.h>

static struct snmpd_options options;
static char error[SNMPD_ERROR_MAX];

static int take(const char *text)
{
	char *copy = strdup(text);
	int err;

	error[0] = '\0';
	snmpd_options_init(&options);
	err = snmpd_options_parse(&options, "f", copy, error);
	free(copy);
	return err;
}

static void settings_are_taken(void **unused)
{
	assert_int_equal(take(""), 0);
	assert_int_equal(options.traps, SNMPD_TRAPS_COORDINATOR);
	assert_int_equal(options.root.length, 10);
	assert_int_equal(take("# a comment\n\n  MIB_ROOT = .1.3.6.1.4.1.77 \nTRAPS=all\n"
			      "SNMPD_RETRY_S=9\nAGENTX_SOCKET=tcp:localhost:705"), 0);
	assert_int_equal(options.root.length, 7);
	assert_int_equal(options.root.id[6], 77);
	assert_int_equal(options.traps, SNMPD_TRAPS_ALL);
	assert_int_equal(options.retry_s, 9);
	assert_string_equal(options.agentx, "tcp:localhost:705");
}

static void mistakes_are_named(void **unused)
{
	static const struct {
		const char *text, *said;
	} wrong[] = {
		{ "\nTRAPS=some", "f:2: TRAPS=some: it takes coordinator, all or none" },
		{ "TRAPS", "f:1: 'TRAPS': NAME=value is expected" },
		{ "X=1", "f:1: 'X' is not an option" },
		{ "SNMPD_RETRY_S=0", "1 to 3600 seconds" },
		{ "AGENTX_SOCKET=", "it takes agentXSocket" },
		{ "MIB_ROOT=1.3.6.1.4.1", "7 to 32 of them" },
		{ "MIB_ROOT=1.3.6.1.4.1.4294967296", "numbers with dots" },
		{ "MIB_ROOT=1.3.6.1.4.1..7", "numbers with dots" },
		{ "MIB_ROOT=1.3.6.1.4.1.7.", "numbers with dots" },
		{ "MIB_ROOT=1.3.6.1.4.1.-7", "numbers with dots" },
	};

	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		assert_int_equal(take(wrong[i].text), -EINVAL);
		if (!strstr(error, wrong[i].said))
			fail_msg("%s: %s", wrong[i].text, error);
	}
}

/* Whatever stands in the file: it is taken or refused with a reason. */
static void noise_does_no_harm(void **unused)
{
	static const char bytes[] = "MIB_ROOT=.139\n# TRAPSall\xff\x80\t";
	u32 seed = 1;

	for (int round = 0; round < 20000; round++) {
		char text[64];
		int err, length = round % 63;

		for (int i = 0; i < length; i++) {
			seed = seed * 1664525 + 1013904223;
			text[i] = bytes[(seed >> 16) % (sizeof(bytes) - 1)];
		}
		text[length] = '\0';
		err = take(text);
		assert_int_equal(!err, !error[0]);
	}
}

static char logged[300];

static void on_line(enum base_log_level level, const char *line)
{
	base_str_print(logged, sizeof(logged), "%s", line);
}

static void full_queue_drops_the_oldest(void **unused)
{
	struct snmpd_trap trap = { .event = SNMPD_PKG_UP };

	assert_true(snmpd_board_open() >= 0);
	base_log_redirect(on_line);
	assert_false(snmpd_board_first(&trap));
	for (int i = 0; i < SNMPD_QUEUE_MAX + 2; i++)
		snmpd_board_tell(&trap);
	assert_true(snmpd_board_first(&trap));
	assert_int_equal(trap.number, 3);
	assert_true(trap.real_ms > 0);
	/* It was dropped while snmpd had it. */
	snmpd_board_sent(2);
	assert_string_equal(logged, "2 traps were dropped: snmpd was unreachable for too long");
	assert_true(snmpd_board_first(&trap));
	assert_int_equal(trap.number, 3);
	for (u32 number = 3; number <= SNMPD_QUEUE_MAX + 2; number++) {
		assert_true(snmpd_board_first(&trap));
		assert_int_equal(trap.number, number);
		snmpd_board_sent(number);
	}
	assert_false(snmpd_board_first(&trap));
	base_log_redirect(NULL);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(settings_are_taken),
		cmocka_unit_test(mistakes_are_named),
		cmocka_unit_test(noise_does_no_harm),
		cmocka_unit_test(full_queue_drops_the_oldest),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
