// SPDX-License-Identifier: GPL-2.0-or-later
/* Steps between two generations of a running cluster. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include <conf/conf_step.h>

#define MS	CORE_NS_PER_MS

static void reach(struct conf_timing now, struct conf_timing goal)
{
	for (int step = 0; step < 3; step++) {
		struct conf_timing next = conf_timing_next(now, goal);

		assert_true(next.wait_ns >= now.timeout_ns && now.wait_ns >= next.timeout_ns);
		assert_true(8 * next.interval_ns <= now.timeout_ns);
		assert_true(8 * now.interval_ns <= next.timeout_ns);
		assert_true(next.wait_margin_ns >= now.margin_ns);
		assert_true(now.wait_margin_ns >= next.margin_ns);
		assert_true(conf_timing_compatible(next, next));
		now = next;
	}
	assert_true(conf_timing_same(now, goal));
}

/* Also from the middle of another change. */
static void any_timing_is_reached_in_three_safe_steps(void **state)
{
	static const u64 ms[][3] = {
		{ 5, 40, 500 }, { 5, 300000, 10 }, { 100, 800, 100 }, { 100, 1000, 100 },
		{ 125, 1000, 60000 }, { 100, 14000, 500 }, { 1000, 14000, 100 },
		{ 10000, 300000, 60000 },
	};
	struct conf_timing timing[8];

	for (int i = 0; i < 8; i++)
		timing[i] = (struct conf_timing){ ms[i][0] * MS, ms[i][1] * MS, ms[i][1] * MS,
						  ms[i][2] * MS, ms[i][2] * MS };
	for (int i = 0; i < 8 * 8 * 8; i++)
		reach(conf_timing_next(timing[i / 64], timing[i / 8 % 8]), timing[i % 8]);
}

/* Each digit of @nodes is a node, each of @networks a heartbeat network. */
static struct conf *make(const struct conf *old, const char *nodes, const char *networks,
			 const char *more)
{
	struct conf_report *report = calloc(1, sizeof(*report));
	struct conf *conf = malloc(sizeof(*conf));
	char text[2048];
	int used = snprintf(text, sizeof(text), "CLUSTER_NAME x\n%s\n", more);

	for (const char *node = nodes; *node; node++) {
		used += snprintf(text + used, sizeof(text) - used, "NODE_NAME n%c\n", *node);
		for (const char *net = networks; *net; net++)
			used += snprintf(text + used, sizeof(text) - used,
					 "NETWORK_INTERFACE e%c\nHEARTBEAT_IP 10.%c.0.%c/24\n",
					 *net, *net, *node);
	}
	conf_init(conf);
	assert_int_equal(conf_parse_cluster(conf, text, (size_t)used, 0, report), 0);
	if (old) {
		conf_ids_keep(conf, old);
		assert_int_equal(conf_check(conf, report), 0);
		conf_paths_keep(conf, old);
	}
	assert_int_equal(conf_check(conf, report), 0);
	free(report);
	return conf;
}

static void steps_are_classified(void **state)
{
	const u32 safety = CONF_STEP_TIMING | CONF_STEP_SAFETY;
	const u32 networks = CONF_STEP_PATHS | CONF_STEP_INTERFACES;
	const struct {
		const char *nodes, *networks, *more;
		u32 kinds;
		u8 kept;
		bool refused;
	} rows[] = {
		{ "321", "312", "", 0, 7, false },
		{ "134", "123", "", CONF_STEP_NODES, 7, false },
		{ "123", "4123", "", networks, 7, false },
		{ "123", "23", "", networks, 2, false },
		{ "123", "234", "", networks, 6, false },
		{ "123", "3", "", networks, 0, true },
		{ "123", "123", "QS_HOST 10.9.0.1", CONF_STEP_QS, 7, false },
		{ "123", "123", "HEARTBEAT_INTERVAL 50ms", CONF_STEP_TIMING, 7, false },
		{ "123", "123", "MEMBER_TIMEOUT 2s", CONF_STEP_TIMING, 7, true },
		{ "123", "123", "MEMBER_TIMEOUT 900ms", CONF_STEP_TIMING, 7, true },
		{ "123", "123", "TOC_MARGIN 1s", safety, 7, true },
		{ "123", "123", "TOC_MARGIN 50ms", safety, 7, true },
		{ "123", "123", "SAFETY_TIMEOUT 20s", safety, 7, false },
		{ "123", "123", "CONFIGURED_IO_TIMEOUT_EXTENSION 1s", 0, 7, true },
	};
	struct conf *old = make(NULL, "123", "123", "");

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct conf *new = make(old, rows[i].nodes, rows[i].networks, rows[i].more);

		assert_int_equal(conf_step_kinds(old, new), rows[i].kinds);
		assert_int_equal(conf_step_paths_kept(old, new), rows[i].kept);
		assert_int_equal(conf_step_refusal(old, new) != NULL, rows[i].refused);
		free(new);
	}
	free(old);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(any_timing_is_reached_in_three_safe_steps),
		cmocka_unit_test(steps_are_classified),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
