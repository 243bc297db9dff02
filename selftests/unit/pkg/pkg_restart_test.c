// SPDX-License-Identifier: GPL-2.0-or-later
/* cmrestartpkg.  The world fails any start beside another run. */
#include "pkg_world_setup.h"

enum { DB, WEB };

static void restart_begin(const char *name, u16 node)
{
	struct pkg_event event = { PKG_ADMIN, .admin = {
		.id = 77, .op = PKG_OP_MOVE, .node = node, .manual.restart = true } };

	snprintf(event.admin.package, sizeof(event.admin.package), "%s", name);
	w.result_id = 0;
	feed(3, &event);
}

static enum pkg_result restart(const char *name, u16 node)
{
	restart_begin(name, node);
	world_run(3000 * MS);
	assert_int_equal(w.result_id, 77);
	return w.result;
}

static void two(u32 seed)
{
	world_begin(5, seed);
	package_add("db");
	package_add("web");
}

/* web needs db, and both run on node 2, which is not their first. */
static void on_second_node(u32 seed, bool multi, bool auto_run)
{
	two(seed);
	conf->package[DB].type = multi ? CONF_MULTI_NODE : CONF_FAILOVER;
	conf->package[WEB].placement.dependency_count = 1;
	conf->package[WEB].placement.dependency[0] = (struct conf_dependency){
		.package = DB, .location = CONF_SAME_NODE };
	world_form();
	assert_int_equal(ask(1, PKG_OP_MOVE, "web", 2), PKG_DONE);
	for (u16 p = DB; p <= WEB && !auto_run; p++)
		assert_int_equal(ask(1, PKG_OP_DISABLE, conf->package[p].name, 0), PKG_DONE);
}

static void assert_both_run(u32 starts, bool auto_run)
{
	for (u16 p = DB; p <= WEB; p++) {
		assert_int_equal(w.node[2].truth[p].is, UP);
		assert_int_equal(w.node[2].starts[p], starts);
		assert_int_equal(status(p).auto_run, auto_run);
	}
}

static void keeps_node_and_auto_run(void **state)
{
	for (u32 round = 0; round < 4; round++) {
		on_second_node(round, round & 2, round & 1);
		assert_int_equal(restart("db", round & 2), PKG_DONE);
		assert_both_run(2, round & 1);
		assert_int_equal(w.node[4].halts[DB], 0);
		assert_int_equal(restart("web", 0), PKG_DONE);
		assert_int_equal(w.node[2].starts[WEB], 3);
		assert_int_equal(w.node[2].starts[DB], 2);
	}
}

static void happens_once_whoever_is_lost(void **state)
{
	for (u32 ms = 0; ms < 200; ms += 3) {
		on_second_node(ms, ms & 2, ms & 4);
		w.delay_ns = 8 * MS;
		restart_begin("db", 2);
		world_run((ms + (ms & 1) * 40) * MS);
		node_die(ms & 1 ? 3 : 1);
		w.leader = 5;
		world_notice();
		world_run(2500 * MS);
		assert_both_run(2, ms & 4);
	}
}

/* The start that would take a minute is that of the package itself, or of one that needs it. */
static void ends_a_start_in_progress(void **state)
{
	for (u16 slow = DB; slow <= WEB; slow++) {
		u64 usual_ns;

		on_second_node(slow, false, true);
		usual_ns = w.start_ns;
		w.start_ns = 60000 * MS;
		restart_begin(conf->package[slow].name, 0);
		world_run(1000 * MS);
		assert_int_equal(status(slow).state, PKG_STARTING);
		w.start_ns = usual_ns;
		assert_int_equal(restart("db", 0), PKG_DONE);
		assert_int_equal(w.node[2].starts[slow], 3);
		assert_int_equal(w.node[2].truth[DB].is, UP);
		assert_int_equal(w.node[2].truth[WEB].is, UP);
	}
}

static void failed_start_is_like_any_other(void **state)
{
	on_second_node(1, false, true);
	w.start_outcome[DB] = PKG_NO_RESTART;
	assert_int_equal(restart("db", 0), PKG_E_RUN_FAILED);
	assert_false(status(DB).auto_run);
	assert_int_equal(status(WEB).target, 0);
	on_second_node(2, false, true);
	w.start_outcome[DB] = PKG_RESTART;
	assert_int_equal(restart("db", 0), PKG_E_RUN_FAILED);
	assert_int_equal(status(WEB).node, 1);
}

static void refusals_halt_nothing(void **state)
{
	on_second_node(1, true, true);
	assert_int_equal(restart("db", 0), PKG_E_TYPE);
	assert_int_equal(restart("web", 4), PKG_E_NOT_RUNNING);
	assert_int_equal(ask(1, PKG_OP_DISABLE, "web", 2), PKG_DONE);
	assert_int_equal(restart("db", 2), PKG_E_SWITCHING);
	assert_both_run(1, true);
}

static void waiting_package_does_not_take_its_room(void **state)
{
	two(1);
	conf->cluster.placement.capacities.count = 1;
	conf->cluster.node_count = 5;
	for (u16 n = 0; n < 5; n++) {
		conf->cluster.node[n].id = n + 1;
		conf->cluster.node[n].placement.capacity[0] = n == 1;
	}
	conf->package[DB].placement.weight[0] = conf->package[WEB].placement.weight[0] = 1;
	world_form();
	assert_int_equal(ask(1, PKG_OP_HALT, "db", 0), PKG_DONE);
	world_run(500 * MS);
	assert_int_equal(ask(1, PKG_OP_ENABLE, "db", 0), PKG_DONE);
	assert_int_equal(restart("web", 0), PKG_DONE);
	assert_int_equal(w.node[2].starts[WEB], 2);
	assert_int_equal(status(DB).node, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(keeps_node_and_auto_run),
		cmocka_unit_test(happens_once_whoever_is_lost),
		cmocka_unit_test(ends_a_start_in_progress),
		cmocka_unit_test(failed_start_is_like_any_other),
		cmocka_unit_test(refusals_halt_nothing),
		cmocka_unit_test(waiting_package_does_not_take_its_room),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
