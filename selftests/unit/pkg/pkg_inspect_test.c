// SPDX-License-Identifier: GPL-2.0-or-later
/* cmmodpkg -e after a failed halt: the owner looks for remains first. */
#include "pkg_world_setup.h"

/* Something of the package is left on node 1. */
static void halt_fails(u16 coordinator)
{
	world_begin(3, coordinator);
	w.leader = coordinator;
	package_add("db");
	world_form();
	w.halt_outcome[0] = PKG_NO_RESTART;
	assert_int_equal(ask(2, PKG_OP_HALT, "db", 0), PKG_E_HALT_FAILED);
	world_run(200 * MS);
	w.outside[1] = 1;
}

static void clean_up(void)
{
	w.outside[1] = 0;
	w.node[1].truth[0].is = NOTHING;
}

static void each_request_gets_a_new_look(void **state)
{
	for (u16 coordinator = 1; coordinator <= 2; coordinator++) {
		halt_fails(coordinator);
		w.lose_percent = 20;
		for (u16 at = 1; at <= 3; at++)
			assert_int_equal(ask(at, PKG_OP_ENABLE, "db", 0), PKG_E_REMAINS);
		assert_int_equal(status(0).state, PKG_HALT_FAILED);
		clean_up();
		assert_int_equal(ask(3, PKG_OP_ENABLE, "db", 0), PKG_DONE);
	}
}

static void two_requests_at_once_are_both_answered(void **state)
{
	halt_fails(2);
	w.results = 0;
	admin(1, 7, PKG_OP_ENABLE, "db", 0);
	admin(3, 7, PKG_OP_ENABLE, "db", 0);
	world_run(1500 * MS);
	assert_int_equal(w.results, 2);
	assert_int_equal(status(0).state, PKG_HALT_FAILED);
}

static void look_hangs(void)
{
	halt_fails(2);
	w.probes_hang = 1 << 1;
	w.results = 0;
	admin(3, 7, PKG_OP_ENABLE, "db", 0);
	world_run(3000 * MS);
	assert_int_equal(w.results, 0);
}

static void a_new_cmsrvassistd_looks_again(void **state)
{
	look_hangs();
	assist_down(1);
	w.probes_hang = 0;
	assist_up(1);
	world_run(1000 * MS);
	assert_int_equal(w.results, 1);
	assert_int_equal(w.result, PKG_E_REMAINS);
}

static void a_new_coordinator_asks_again(void **state)
{
	look_hangs();
	w.probes_hang = 0;
	w.leader = 3;
	node_die(2);
	world_notice();
	world_run(3000 * MS);
	assert_int_equal(w.results, 1);
	assert_int_equal(w.result, PKG_E_REMAINS);
}

static void without_an_answer_the_administrator_decides(void **state)
{
	look_hangs();
	clean_up();
	world_run(PKG_INSPECT_NS);
	assert_int_equal(w.results, 1);
	assert_int_equal(w.result, PKG_DONE);
}

static void an_earlier_release_is_not_asked(void **state)
{
	halt_fails(2);
	w.node[1].released = true;
	world_run(3000 * MS);
	clean_up();
	assert_int_equal(ask(3, PKG_OP_ENABLE, "db", 0), PKG_DONE);
	assert_int_equal(w.node[1].probes, 0);
}

/* The world fails the test if the package starts while node 1 lives. */
static void the_takeover_wait_of_a_lost_owner_holds(void **state)
{
	halt_fails(2);
	world_view(1 << 2 | 1 << 3);
	assert_int_equal(ask(3, PKG_OP_ENABLE, "db", 0), PKG_DONE);
	assert_false(w.node[1].alive);
}

static void an_isolation_ends_no_wait(void **state)
{
	look_hangs();
	clean_up();
	for (int i = 0; i < 3; i++) {
		world_isolate(1000 * MS);
		world_run(PKG_INSPECT_NS / 2);
	}
	assert_int_equal(w.results, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_request_gets_a_new_look),
		cmocka_unit_test(two_requests_at_once_are_both_answered),
		cmocka_unit_test(a_new_cmsrvassistd_looks_again),
		cmocka_unit_test(a_new_coordinator_asks_again),
		cmocka_unit_test(without_an_answer_the_administrator_decides),
		cmocka_unit_test(an_earlier_release_is_not_asked),
		cmocka_unit_test(the_takeover_wait_of_a_lost_owner_holds),
		cmocka_unit_test(an_isolation_ends_no_wait),
	};

	return cmocka_run_group_tests_name("inspections", tests, NULL, NULL);
}
