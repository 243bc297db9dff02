// SPDX-License-Identifier: GPL-2.0-or-later
/* Priority decides: the neighbour gives way to web, but only when that can help. */
#include "pkg_world_recovery.h"

enum { DB = NEIGHBOUR + 1 };

static void ranked_begin(u16 nodes)
{
	begin(nodes);
	conf->package[WEB].priority = 10;
	conf->package[NEIGHBOUR].priority = 20;
}

/* Each node has room for web or for the neighbour. They run on nodes 1 and 2. */
static void rivals_begin(void)
{
	ranked_begin(2);
	conf->cluster.placement.capacities.count = 1;
	for (u16 i = 0; i < 2; i++) {
		conf->cluster.node[i].placement.capacity[0] = 1000;
		conf->package[i].placement.weight[0] = 1000;
	}
}

static u32 neighbour_halts(void)
{
	return w.node[1].halts[NEIGHBOUR] + w.node[2].halts[NEIGHBOUR] +
	       w.node[3].halts[NEIGHBOUR];
}

static void room_is_made_once_after_the_reset(void **state)
{
	rivals_begin();
	form();
	w.halt_ns = 300 * MS;
	w.halts_end[1][WEB] = PKG_NO_RESTART;
	service_exit(1, WEB, 0);
	for (int second = 0; second < 20 && !w.node[1].toc; second++) {
		assert_int_equal(neighbour_halts(), 0);
		pass(1);
	}
	pass(5);
	assert_true(w.node[1].toc);
	assert_runs(WEB, 2);
	assert_int_equal(neighbour_halts(), 1);
}

static void no_room_is_made_while_the_reset_is_refused(void **state)
{
	rivals_begin();
	w.view.arbiter = 0;
	form();
	w.halt_ns = 300 * MS;
	crash_with_broken_stop(1);
	pass(60);
	assert_waits(1, PKG_RECOVERY_QUORUM);
	assert_int_equal(neighbour_halts(), 0);
	w.halts_end[1][WEB] = PKG_OK;
	pass(90);
	assert_runs(WEB, 2);
}

static void no_room_is_made_until_its_predecessor_is_released(void **state)
{
	rivals_begin();
	package_add("db")->priority = 30;
	needs(WEB, DB);
	form();
	w.halt_ns = 300 * MS;
	w.halts_end[1][DB] = PKG_NO_RESTART;
	service_exit(1, DB, 0);
	pass(5);
	assert_int_equal(status(DB).state, PKG_HALT_FAILED);
	assert_int_equal(neighbour_halts(), 0);
}

static void each_retry_displaces_the_neighbour_after_a_longer_pause(void **state)
{
	rivals_begin();
	form();
	w.starts_end[2][WEB] = PKG_RESTART;
	node_die(1);
	pass(100);
	assert_int_equal(neighbour_halts(), 4);
	assert_runs(NEIGHBOUR, 2);
	w.starts_end[2][WEB] = PKG_OK;
	pass(60);
	assert_runs(WEB, 2);
}

static void a_refused_start_has_such_pauses_too(void **state)
{
	rivals_begin();
	form();
	w.starts_end[2][WEB] = PKG_UNABLE;
	node_die(1);
	pass(100);
	assert_int_equal(neighbour_halts(), 5);
	assert_runs(NEIGHBOUR, 2);
	w.starts_end[2][WEB] = PKG_OK;
	pass(70);
	assert_runs(WEB, 2);
}

static void the_pauses_also_grow_if_its_service_fails_after_each_start(void **state)
{
	ranked_begin(2);
	needs(WEB, NEIGHBOUR);
	form();
	w.halt_ns = 300 * MS;
	for (int second = 0; second < 120; second++) {
		if (status(WEB).state == PKG_RUNNING)
			service_exit(status(WEB).node, WEB, 0);
		pass(1);
	}
	assert_int_equal(neighbour_halts(), 4);
}

static void a_neighbour_that_cannot_start_elsewhere_keeps_no_node(void **state)
{
	for (int refuses = 0; refuses <= 1; refuses++) {
		ranked_begin(2);
		form();
		w.starts_end[2][NEIGHBOUR] = refuses ? PKG_UNABLE : PKG_RESTART;
		crash_with_broken_stop(1);
		pass(70);
		assert_true(w.node[1].toc);
		assert_runs(WEB, 2);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(room_is_made_once_after_the_reset),
		cmocka_unit_test(no_room_is_made_while_the_reset_is_refused),
		cmocka_unit_test(no_room_is_made_until_its_predecessor_is_released),
		cmocka_unit_test(each_retry_displaces_the_neighbour_after_a_longer_pause),
		cmocka_unit_test(a_refused_start_has_such_pauses_too),
		cmocka_unit_test(the_pauses_also_grow_if_its_service_fails_after_each_start),
		cmocka_unit_test(a_neighbour_that_cannot_start_elsewhere_keeps_no_node),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
