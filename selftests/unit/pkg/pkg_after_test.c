// SPDX-License-Identifier: GPL-2.0-or-later
/* start_after.  pkg_primary_test.c has the wait for an election. */
#include "pkg_story.h"

#define SLOW_MS	400

enum { PROXY, WEB, DB };

static void after(u16 package, u16 other)
{
	struct conf_package_placement *own = &conf->package[package].placement;

	own->after[own->after_count++].package = other;
}

/* Placement and the order of the configuration would begin with the proxy. */
static void tiers(const char *packages)
{
	story_begin(3, packages);
	after(PROXY, WEB);
	after(WEB, DB);
	conf->package[PROXY].priority = 1;
}

static u32 halts_of(u16 package)
{
	u32 count = 0;

	for (u16 n = 1; n <= w.nodes; n++)
		count += w.node[n].halts[package];
	return count;
}

static bool is_anywhere(u16 package, int what)
{
	for (u16 n = 1; n <= w.nodes; n++)
		if (w.node[n].alive && (int)w.node[n].truth[package].is == what)
			return true;
	return false;
}

static void starts_watch(u16 node, const struct pkg_action *action)
{
	story_watch(node, action);
	if (action->type == PKG_START && action->package != DB)
		assert_true(is_anywhere(action->package + 1, UP));
}

static void halts_watch(u16 node, const struct pkg_action *action)
{
	story_watch(node, action);
	if (action->type == PKG_HALT && action->package != PROXY)
		assert_false(is_anywhere(action->package - 1, UP) ||
			     is_anywhere(action->package - 1, GOING));
}

static void they_start_in_order_and_say_why_they_wait(void **state)
{
	tiers("abc");
	w.watch = starts_watch;
	w.start_ns = 10 * SLOW_MS * MS;
	world_form();
	for (u16 n = 1; n <= 3; n++) {
		assert_int_equal(status_at(n, WEB).waits.result, PKG_E_AFTER);
		assert_int_equal(status_at(n, WEB).waits.other, DB);
		assert_int_equal(status_at(n, PROXY).waits.other, WEB);
	}
	wait_ms(30 * SLOW_MS);
	assert_places("1 1 1");
}

static void no_halt_is_followed(void **state)
{
	tiers("abc");
	world_form();
	assert_command(DONE, 1, MOVE, .package = "c", .node = 2);
	assert_command(DONE, 1, MOVE, .package = "c", .manual.restart = true);
	node_lose(2);
	wait_ms(TAKEOVER_MS);
	assert_places("1 1 1");
	assert_command(DONE, 1, HALT, .package = "c");
	assert_places("1 1 -");
	assert_int_equal(halts_of(PROXY) + halts_of(WEB), 0);
}

static void a_failover_keeps_the_order(void **state)
{
	tiers("abc");
	nodes_set(DB, "13");
	world_form();
	w.watch = starts_watch;
	w.start_ns = SLOW_MS * MS;
	node_lose(1);
	wait_ms(TAKEOVER_MS + 3 * SLOW_MS);
	assert_places("2 2 3");
}

static void a_package_that_stays_down_is_not_awaited(void **state)
{
	for (u32 way = 0; way < 4; way++) {
		tiers("abc");
		nodes_set(DB, "1");
		conf->package[DB].auto_run = way != 0;
		if (way == 1)
			w.start_outcome[DB] = PKG_RESTART;
		if (way == 2)
			excludes(PROXY, DB, CONF_ALL_NODES);
		if (way == 3)
			capacity_set(1, "101");
		world_form();
		assert_places("1 1 -");
	}
}

/* The database makes room for the proxy only at the end of the takeover wait. */
static void a_start_is_awaited_until_it_is_called_off(void **state)
{
	story_begin(3, "abc");
	after(WEB, DB);
	conf->package[PROXY].priority = 1;
	nodes_set(PROXY, "12");
	nodes_set(WEB, "3");
	nodes_set(DB, "2");
	excludes(PROXY, DB, CONF_SAME_NODE);
	w.start_ns = 2 * TAKEOVER_MS * MS;
	world_form();
	world_view(1 << 2 | 1 << 3);
	wait_ms(100);
	assert_int_equal(status(DB).state, PKG_STARTING);
	assert_int_equal(status(WEB).state, PKG_HALTED);
	wait_ms(6 * TAKEOVER_MS);
	assert_places("2 3 -");
}

static void cmrunpkg_waits_for_a_start(void **state)
{
	tiers("abc");
	conf->package[PROXY].auto_run = conf->package[WEB].auto_run = false;
	conf->package[DB].auto_run = false;
	world_form();
	w.watch = starts_watch;
	w.start_ns = SLOW_MS * MS;
	request(1, RUN, .package = "c");
	assert_command(DONE, 1, RUN, .package = "b");
	assert_places("- 1 1");
}

static void one_instance_is_enough(void **state)
{
	tiers("abC");
	nodes_set(DB, "23");
	w.watch = starts_watch;
	world_form();
	assert_command(DONE, 1, HALT, .package = "c", .node = 3);
	w.start_ns = 100 * SLOW_MS * MS;
	request(1, RUN, .package = "c", .node = 3);
	wait_ms(100);
	w.start_ns = 0;
	assert_command(DONE, 1, MOVE, .package = "b", .node = 2);
	/* But the instance on its own node is awaited. */
	request(1, MOVE, .package = "b", .node = 3);
	assert_places("1 - 2");
	assert_int_equal(status(WEB).waits.result, PKG_E_AFTER);
}

static void a_node_or_the_cluster_halts_them_in_reverse(void **state)
{
	static const enum pkg_op ops[] = { PKG_OP_STANDBY, PKG_OP_LEAVE, PKG_OP_HALT_CLUSTER };

	for (u32 i = 0; i < 3; i++) {
		tiers("abc");
		conf->package[PROXY].priority = 0;
		conf->package[DB].priority = 1;
		world_form();
		w.watch = halts_watch;
		w.halt_ns = SLOW_MS * MS;
		story_request(1, (struct pkg_event){ PKG_ADMIN, .admin = {
			.op = ops[i], .node = 1, .force = true } });
		assert_int_equal(result_awaited(), PKG_DONE);
		assert_places(ops[i] == PKG_OP_HALT_CLUSTER ? "- - -" : "2 2 2");
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(they_start_in_order_and_say_why_they_wait),
		cmocka_unit_test(no_halt_is_followed),
		cmocka_unit_test(a_failover_keeps_the_order),
		cmocka_unit_test(a_package_that_stays_down_is_not_awaited),
		cmocka_unit_test(a_start_is_awaited_until_it_is_called_off),
		cmocka_unit_test(cmrunpkg_waits_for_a_start),
		cmocka_unit_test(one_instance_is_enough),
		cmocka_unit_test(a_node_or_the_cluster_halts_them_in_reverse),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
