// SPDX-License-Identifier: GPL-2.0-or-later
/* Nodes in standby. */
#include "pkg_world_setup.h"

static void begin(u32 seed)
{
	world_begin(3, seed);
	nodes_configure();
	package_add("db");
	package_add("all")->type = CONF_MULTI_NODE;
	package_add("system")->type = CONF_SYSTEM_MULTI_NODE;
	world_form();
}

static void order(enum pkg_op op, const char *name, u16 node)
{
	assert_int_equal(ask(3, op, name, node), PKG_DONE);
}

static void packages_go_and_return_without_auto_run(void **state)
{
	begin(1);
	order(PKG_OP_DISABLE, "db", 0);
	order(PKG_OP_DISABLE, "all", 0);
	order(PKG_OP_STANDBY, "", 1);
	assert_int_equal(w.node[2].truth[0].is, UP);
	assert_false(status(0).auto_run);
	assert_int_equal(w.node[1].truth[1].is, NOTHING);
	assert_int_equal(status(1).status, PKG_STATUS_UP);
	assert_int_equal(w.node[1].truth[2].is, UP);
	assert_int_equal(ask(2, PKG_OP_MOVE, "db", 1), PKG_E_STANDBY);
	order(PKG_OP_STANDBY, "", 2);
	assert_int_equal(status(0).left, 1);
	order(PKG_OP_RESUME, "", 1);
	order(PKG_OP_MOVE, "db", 1);
	assert_int_equal(w.node[1].truth[1].is, UP);
	assert_int_equal(status(0).left, 0);
	service_exit(1, 0, 0);
	world_run(3 * WAIT_NS);
	assert_int_equal(status(0).status, PKG_STATUS_DOWN);
}

static void another_coordinator_completes_it(void **state)
{
	for (u32 ms = 0; ms < 30; ms += 2) {
		begin(ms);
		admin(3, 1, PKG_OP_STANDBY, "", 1);
		world_run(ms * MS);
		w.leader = 2;
		world_notice();
		world_run(3 * WAIT_NS);
		assert_int_equal(w.results, 1);
		assert_int_equal(w.result, PKG_DONE);
		assert_int_equal(status(0).node, 2);
	}
}

static void failures_are_reported(void **state)
{
	begin(1);
	w.halt_outcome[0] = PKG_NO_RESTART;
	assert_int_equal(ask(3, PKG_OP_STANDBY, "", 1), PKG_E_HALT_FAILED);
	begin(1);
	w.start_outcome[0] = PKG_NO_RESTART;
	assert_int_equal(ask(3, PKG_OP_STANDBY, "", 1), PKG_E_NOT_MOVED);
	assert_int_equal(w.result_node, 2);
	assert_int_equal(w.node[2].starts[0] + w.node[3].starts[0], 1);
}

/* Return: how often the package was started on other nodes. */
static u32 start_fails_elsewhere(enum pkg_outcome outcome, u32 new_leader_ms)
{
	begin(new_leader_ms);
	admin(3, 1, PKG_OP_STANDBY, "", 1);
	for (u32 ms = 0; ms < 1000; ms++) {
		bool tried = w.node[2].starts[0];

		w.start_outcome[0] = tried && !pkg_in_standby(w.node[1].pkg, 1) ? PKG_OK : outcome;
		world_run(MS);
		if (ms == new_leader_ms) {
			w.leader = 2;
			world_notice();
		}
	}
	world_run(3 * WAIT_NS);
	assert_int_equal(w.result, PKG_E_NOT_MOVED);
	assert_int_equal(w.node[1].truth[0].is, UP);
	assert_int_equal(w.node[1].truth[1].is, UP);
	assert_true(status(0).auto_run);
	return w.node[2].starts[0] + w.node[3].starts[0];
}

static void a_failed_start_goes_back(void **state)
{
	for (u32 ms = 0; ms < 90; ms += 3) {
		assert_int_equal(start_fails_elsewhere(PKG_NO_RESTART, ms), 1);
		assert_int_equal(start_fails_elsewhere(PKG_RESTART, ms), 2);
	}
}

static void a_late_start_ends_no_standby(void **state)
{
	begin(1);
	for (u16 n = 3; n; n--)
		order(PKG_OP_STANDBY, "", n);
	w.start_outcome[0] = PKG_NO_RESTART;
	order(PKG_OP_RESUME, "", 2);
	world_run(3 * WAIT_NS);
	assert_int_equal(w.node[2].starts[0], 1);
	assert_true(pkg_in_standby(w.node[1].pkg, 1));
}

static void a_halt_cancels_the_start_that_is_owed(void **state)
{
	begin(1);
	order(PKG_OP_DISABLE, "db", 0);
	order(PKG_OP_DISABLE, "all", 0);
	for (u16 n = 1; n <= 3; n++)
		order(PKG_OP_STANDBY, "", n);
	assert_int_equal(status(0).waits.result, PKG_E_STANDBY);
	order(PKG_OP_HALT, "db", 0);
	order(PKG_OP_HALT, "all", 0);
	order(PKG_OP_RESUME, "", 1);
	world_run(3 * WAIT_NS);
	assert_int_equal(status(0).status, PKG_STATUS_DOWN);
	assert_int_equal(status(1).status, PKG_STATUS_DOWN);
}

static void a_removed_node_is_forgotten(void **state)
{
	begin(1);
	order(PKG_OP_STANDBY, "", 3);
	conf->cluster.node_count = 2;
	pkg_configure(w.node[1].pkg, conf);
	world_run(WAIT_NS);
	assert_false(pkg_in_standby(w.node[2].pkg, 3));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(packages_go_and_return_without_auto_run),
		cmocka_unit_test(another_coordinator_completes_it),
		cmocka_unit_test(failures_are_reported),
		cmocka_unit_test(a_failed_start_goes_back),
		cmocka_unit_test(a_late_start_ends_no_standby),
		cmocka_unit_test(a_halt_cancels_the_start_that_is_owed),
		cmocka_unit_test(a_removed_node_is_forgotten),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
