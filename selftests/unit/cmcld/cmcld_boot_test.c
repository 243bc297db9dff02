// SPDX-License-Identifier: GPL-2.0-or-later
/* Nodes that come back after a failure: what they wait for, what they say, what ends it. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <time.h>

#include "cmcld_demo_nodes.h"

static struct cmcld_wait wait_of(int i)
{
	const struct cmcld_snapshot *snapshot = cmcld_snapshot_get(node[i].publisher);
	struct cmcld_wait wait = { };

	if (snapshot)
		wait = snapshot->wait;
	cmcld_snapshot_put(node[i].publisher);
	return wait;
}

/* Members of the view that a node has installed; 0: none. */
static int members(int i)
{
	const struct cmcld_snapshot *snapshot = cmcld_snapshot_get(node[i].publisher);
	int count = snapshot ? snapshot->view.count : 0;

	cmcld_snapshot_put(node[i].publisher);
	return count;
}

static void wait_members(int i, int count)
{
	u64 until = base_clock_ns() + PATIENCE_NS;

	while (members(i) != count && base_clock_ns() < until)
		hear();
	assert_int_equal(members(i), count);
}

/* Until it waits for what begins so, or is a member: that it must not be. */
static struct cmcld_wait wait_words(int i, const char *what)
{
	u64 until = base_clock_ns() + PATIENCE_NS;

	while (!strstr(wait_of(i).what, what) && !members(i) && base_clock_ns() < until)
		hear();
	assert_int_equal(members(i), 0);
	assert_non_null(strstr(wait_of(i).what, what));
	return wait_of(i);
}

static void late(int i, bool is)
{
	pthread_mutex_lock(&fake_lock);
	fake_late[i] = is;
	pthread_mutex_unlock(&fake_lock);
}

static void all_form(void **state)
{
	const struct cmcld_request form = { .op = CMCLD_OP_FORM };
	int i;

	for (i = 1; i <= NODES; i++)
		node_start(i);
	ask(1, &form);
	wait_done(1, 0);
	for (i = 1; i <= NODES; i++)
		wait_members(i, NODES);
}

static void who_cannot_keep_time_joins_when_it_can(void **state)
{
	struct cmcld_wait wait;

	node_stop(3);
	wait_members(1, 2);
	late(3, true);
	node_start(3);
	/* From its first word on. */
	assert_non_null(strstr(wait_words(3, "without delays for ").what,
			       "without delays for 2000 ms"));
	wait = wait_words(3, "its heartbeats were late");
	assert_non_null(strstr(wait.remedy, "MEMBER_TIMEOUT"));
	assert_int_equal(members(1), 2);
	late(3, false);
	wait_members(3, NODES);
}

/* What it says is what helps. */
static void after_a_power_failure_the_missing_node_is_named(void **state)
{
	const struct cmcld_request without = {
		.op = CMCLD_OP_FORM, .node_count = 2, .nodes = { 1, 2 },
	};
	struct cmcld_wait wait;
	int i;

	for (i = 1; i <= NODES; i++)
		node_stop(i);
	for (i = 1; i <= 2; i++) {
		node[i].config.options.autostart = true;
		node_start(i);
	}
	wait_words(2, "node n3");
	wait = wait_words(1, "node n3");
	assert_string_equal(wait.what, "node n3");
	assert_string_equal(wait.remedy, "to start without the missing nodes: tocsin start "
			    "--cluster -n n1 -n n2");
	assert_true(wait.until_ns > base_clock_ns());
	ask(1, &without);
	wait_done(1, 0);
	assert_true(wait.until_ns > base_clock_ns());
	wait_members(2, 2);
	assert_string_equal(wait_of(1).what, "");
}

static void who_went_down_often_joins_when_told_to(void **state)
{
	const struct cmcld_request join = { .op = CMCLD_OP_JOIN };
	u64 now_s = (u64)time(NULL);
	struct cmcld_wait wait;
	char text[200];

	snprintf(text, sizeof(text), "tocsin-resets 1\nboot another\nleft 0\ndown %llu\n"
		 "down %llu\n", (unsigned long long)now_s - 200, (unsigned long long)now_s - 100);
	assert_int_equal(base_file_write(node[3].resets, text, strlen(text), 0600), 0);
	node_start(3);
	wait = wait_words(3, "went down 3 times");
	assert_non_null(strstr(wait.remedy, "tocsin start n3"));
	assert_true(wait.until_ns > base_clock_ns());
	ask(3, &join);
	wait_done(3, 0);
	wait_members(3, NODES);
}

static int setup(void **state)
{
	conf = demo_conf("MEMBER_TIMEOUT 4000000\nAUTO_START_TIMEOUT 600000000\n", 78,
			 (const char *const[]){ NULL });
	return nodes_setup();
}

static int teardown(void **state)
{
	nodes_teardown();
	free(conf);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(all_form),
		cmocka_unit_test(who_cannot_keep_time_joins_when_it_can),
		cmocka_unit_test(after_a_power_failure_the_missing_node_is_named),
		cmocka_unit_test(who_went_down_often_joins_when_told_to),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
