// SPDX-License-Identifier: GPL-2.0-or-later
/* Starts that are prepared during a silence, a takeover wait or a halt. */
#include "pkg_world_setup.h"

static void begin(u16 coordinator)
{
	world_begin(4, 1);
	w.leader = coordinator;
	package_add("db");
	world_form();
}

/* Node 1 is cut off, and runs the package until just before the end of the wait. */
static void cut_off(void)
{
	w.node[1].member = false;
	w.node[1].dies_ns = w.now_ns + WAIT_NS - MS;
	world_notice();
	world_run(50 * MS);
}

static void prepared_on(u16 node)
{
	for (u16 n = 2; n <= w.nodes; n++)
		if (w.node[n].alive)
			assert_int_equal(w.node[n].prepared[0], n == node ? 2 : 0);
}

static void ends_on(u16 node, bool prepared)
{
	world_run(2 * WAIT_NS);
	assert_int_equal(status(0).node, node);
	assert_int_equal(w.node[node].prepared_starts, prepared);
	prepared_on(0);
}

static void the_heir_prepares_whoever_coordinates(void **state)
{
	for (u16 coordinator = 1; coordinator <= 3; coordinator++) {
		begin(coordinator);
		cut_off();
		prepared_on(2);
		assert_int_equal(status(0).status, PKG_STATUS_RELOCATE_WAIT);
		ends_on(2, true);
	}
}

static void silence(u16 node, bool begins)
{
	struct pkg_event event = { .type = PKG_SILENCE, .silence = { node, begins } };

	for (u16 n = 2; n <= w.nodes; n++)
		if (n != node)
			feed(n, &event);
}

static void the_heir_prepares_during_the_silence(void **state)
{
	for (u16 coordinator = 1; coordinator <= 3; coordinator++) {
		begin(coordinator);
		silence(1, true);
		prepared_on(2);
		silence(1, false);
		prepared_on(0);
		assert_int_equal(ask(4, PKG_OP_DISABLE, "db", 2), PKG_DONE);
		silence(1, true);
		prepared_on(3);
		cut_off();
		ends_on(3, true);
	}
}

static void a_wrong_guess_ends_with_the_wait(void **state)
{
	begin(4);
	silence(1, true);
	cut_off();
	assert_int_equal(ask(4, PKG_OP_DISABLE, "db", 2), PKG_DONE);
	ends_on(3, true);
}

static void a_minority_prepares_nothing(void **state)
{
	begin(4);
	for (u16 n = 1; n <= 4; n++)
		silence(n, true);
	prepared_on(0);
}

static void the_heir_or_the_coordinator_dies(void **state)
{
	for (u16 dead = 2; dead <= 4; dead += 2) {
		begin(4);
		cut_off();
		node_die(dead);
		world_notice();
		ends_on(dead == 2 ? 3 : 2, true);
	}
}

static void the_plan_changes(void **state)
{
	begin(3);
	cut_off();
	for (u16 n = 2; n <= 3; n++) {
		assert_int_equal(ask(4, PKG_OP_DISABLE, "db", n), PKG_DONE);
		prepared_on(n + 1);
	}
	assert_int_equal(ask(4, PKG_OP_DISABLE, "db", 0), PKG_DONE);
	prepared_on(0);
	ends_on(0, false);
}

static void hints_are_lost(void **state)
{
	begin(4);
	cut_off();
	w.lose_percent = 100;
	assert_int_equal(ask(4, PKG_OP_DISABLE, "db", 2), PKG_DONE);
	w.lose_percent = 0;
	prepared_on(2);
	ends_on(3, false);
}

static void cmsrvassistd_restarts(void **state)
{
	begin(4);
	cut_off();
	assist_down(2);
	world_run(50 * MS);
	assist_up(2);
	ends_on(2, true);
}

static void the_target_of_a_move_prepares_during_the_halt(void **state)
{
	for (u16 coordinator = 1; coordinator <= 3; coordinator++) {
		begin(coordinator);
		w.halt_ns = 100 * MS;
		admin(4, 1, PKG_OP_MOVE, "db", 3);
		world_run(50 * MS);
		assert_int_equal(w.node[1].truth[0].is, GOING);
		prepared_on(3);
		ends_on(3, true);
	}
}

static void a_failed_halt_ends_the_preparation(void **state)
{
	begin(4);
	w.halt_ns = 100 * MS;
	w.halt_outcome[0] = PKG_NO_RESTART;
	admin(4, 1, PKG_OP_MOVE, "db", 3);
	world_run(50 * MS);
	prepared_on(3);
	world_run(WAIT_NS);
	assert_int_equal(status(0).state, PKG_HALT_FAILED);
	prepared_on(0);
}

static void nobody_prepares_what_is_to_stay_down(void **state)
{
	begin(4);
	w.halt_ns = 100 * MS;
	admin(4, 1, PKG_OP_HALT, "db", 0);
	world_run(50 * MS);
	assert_int_equal(w.node[1].truth[0].is, GOING);
	prepared_on(0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_heir_prepares_whoever_coordinates),
		cmocka_unit_test(the_heir_prepares_during_the_silence),
		cmocka_unit_test(a_wrong_guess_ends_with_the_wait),
		cmocka_unit_test(a_minority_prepares_nothing),
		cmocka_unit_test(the_heir_or_the_coordinator_dies),
		cmocka_unit_test(the_plan_changes),
		cmocka_unit_test(hints_are_lost),
		cmocka_unit_test(cmsrvassistd_restarts),
		cmocka_unit_test(the_target_of_a_move_prepares_during_the_halt),
		cmocka_unit_test(a_failed_halt_ends_the_preparation),
		cmocka_unit_test(nobody_prepares_what_is_to_stay_down),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
