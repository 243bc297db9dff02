// SPDX-License-Identifier: GPL-2.0-or-later
/* Which monitors of generic resources are started and halted, and when. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <base/base.h>

#include "cmcld_roster.h"

#define SAN	"GENERIC_RESOURCE_NAME san\nGENERIC_RESOURCE_CMD /opt/san\n"
#define LOAD	"GENERIC_RESOURCE_NAME load\nGENERIC_RESOURCE_CMD /opt/load\n"

static struct conf conf;
static struct cmcld_roster roster;
static struct assist_message message;
static bool wanted;
static u64 now_ns;

static void configure(const char *blocks)
{
	static struct conf_report report;
	char text[1024];

	base_str_print(text, sizeof(text), "CLUSTER_NAME demo\nNODE_NAME n1\n%s", blocks);
	conf_init(&conf);
	assert_int_equal(conf_parse_cluster(&conf, text, strlen(text), 0, &report), 0);
}

/* "+san -load ": what is sent now. */
static const char *orders(void)
{
	static char text[256];
	const struct cmcld_duty *duty;

	*text = '\0';
	while ((duty = cmcld_roster_next(&roster, &conf, wanted, now_ns)))
		base_str_print(text + strlen(text), sizeof(text) - strlen(text), "%c%s ",
			       duty->phase == CMCLD_DUTY_STARTING ? '+' : '-', duty->resource);
	return text;
}

#define assert_orders(text)	assert_string_equal(orders(), text)

/* About the run of san. Return: it has ended by itself. */
static bool news(enum assist_type type, s32 number)
{
	message.head = (struct assist_head){ .type = type, .number = number };
	message.head.run = roster.duty[0].run;
	return cmcld_roster_news(&roster, &message, now_ns);
}

static void assert_status(enum cmcld_monitor_state state, u32 restarts)
{
	struct cmcld_monitor_status status = cmcld_roster_status(&roster, "san");

	assert_int_equal(status.state, state);
	assert_int_equal(status.restarts, restarts);
}

static void run_san(const char *blocks)
{
	memset(&roster, 0, sizeof(roster));
	wanted = true;
	configure(blocks);
	assert_orders("+san ");
	assert_false(news(ASSIST_STARTED, PKG_OK));
	assert_orders("");
}

static void crash(void)
{
	assert_true(news(ASSIST_SERVICE_EXIT, 0));
	assert_orders("-san ");
	news(ASSIST_HALTED, PKG_OK);
}

static void assert_restart_after(u64 seconds)
{
	now_ns += seconds * BASE_NS_PER_S - 1;
	assert_orders("");
	now_ns++;
	assert_orders("+san ");
}

static void restarts_are_counted_and_forgiven(void **state)
{
	run_san(SAN "GENERIC_RESOURCE_RESTART 1\nGENERIC_RESOURCE_NAME without_command\n");
	crash();
	assert_status(CMCLD_MONITOR_RESTARTING, 1);
	assert_restart_after(1);
	assert_status(CMCLD_MONITOR_RUNNING, 1);
	assert_true(news(ASSIST_STARTED, PKG_UNABLE));
	assert_orders("-san ");
	news(ASSIST_HALTED, PKG_OK);
	now_ns += 3600 * BASE_NS_PER_S;
	assert_orders("");
	assert_status(CMCLD_MONITOR_FAILED, 1);
	assert_false(cmcld_roster_busy(&roster, now_ns));
	cmcld_roster_forgive(&roster, "san");
	assert_orders("+san ");
	assert_status(CMCLD_MONITOR_RUNNING, 0);
}

static void the_pause_grows_while_runs_are_short(void **state)
{
	static const u64 pauses[] = { 1, 2, 4, 8, 16, 32, 32 };

	run_san(SAN "GENERIC_RESOURCE_RESTART unlimited\n");
	for (size_t i = 0; i < sizeof(pauses) / sizeof(pauses[0]); i++) {
		crash();
		assert_restart_after(pauses[i]);
	}
	now_ns += 33 * BASE_NS_PER_S;
	crash();
	assert_restart_after(1);
}

static void only_a_changed_block_is_restarted(void **state)
{
	run_san(SAN);
	configure(LOAD SAN);
	assert_orders("+load ");
	configure(LOAD SAN "GENERIC_RESOURCE_RESTART 5\n");
	assert_orders("-san ");
	assert_false(news(ASSIST_SERVICE_EXIT, 0));
	assert_orders("");
	news(ASSIST_HALTED, PKG_OK);
	assert_orders("+san ");
	configure(LOAD "GENERIC_RESOURCE_NAME san\n");
	assert_orders("-san ");
	news(ASSIST_HALTED, PKG_OK);
	assert_orders("");
	assert_status(CMCLD_MONITOR_HALTED, 0);
}

static void a_leave_waits_for_the_halt_but_not_for_ever(void **state)
{
	run_san(SAN "GENERIC_RESOURCE_HALT_TIMEOUT 60000000\n");
	wanted = false;
	assert_true(cmcld_roster_busy(&roster, now_ns));
	assert_orders("-san ");
	assert_true(cmcld_roster_busy(&roster, now_ns + 60 * BASE_NS_PER_S));
	assert_false(cmcld_roster_busy(&roster, now_ns + 80 * BASE_NS_PER_S));
	/* The leave is refused meanwhile. */
	wanted = true;
	assert_orders("");
	news(ASSIST_HALTED, PKG_OK);
	assert_orders("+san ");
	assert_status(CMCLD_MONITOR_RUNNING, 0);
}

static void a_new_connection_repeats_what_may_be_lost(void **state)
{
	run_san(SAN "GENERIC_RESOURCE_RESTART 1\n");
	assert_false(news(ASSIST_FOUND, 1));
	news(ASSIST_READY, 0);
	assert_orders("");
	/* cmsrvassistd has lost its state. */
	news(ASSIST_READY, 0);
	assert_orders("-san ");
	news(ASSIST_READY, 0);
	assert_orders("-san ");
	news(ASSIST_HALTED, PKG_OK);
	assert_orders("+san ");
	news(ASSIST_READY, 0);
	assert_orders("+san ");
	assert_status(CMCLD_MONITOR_RUNNING, 0);
	/* The monitor has ended while cmsrvassistd was away. */
	assert_true(news(ASSIST_FOUND, 0));
	news(ASSIST_READY, 0);
	assert_orders("-san ");
	assert_status(CMCLD_MONITOR_RESTARTING, 1);
}

static void the_longest_names_stay_apart(void **state)
{
	char one[CONF_NAME_MAX + 1], other[CONF_NAME_MAX + 1];

	assist_monitor_name("a23456789012345678901234567890123456781", one);
	assist_monitor_name("a23456789012345678901234567890123456782", other);
	assert_true(assist_monitor_is(one));
	assert_string_not_equal(one, other);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(restarts_are_counted_and_forgiven),
		cmocka_unit_test(the_pause_grows_while_runs_are_short),
		cmocka_unit_test(only_a_changed_block_is_restarted),
		cmocka_unit_test(a_leave_waits_for_the_halt_but_not_for_ever),
		cmocka_unit_test(a_new_connection_repeats_what_may_be_lost),
		cmocka_unit_test(the_longest_names_stay_apart),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
