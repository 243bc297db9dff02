// SPDX-License-Identifier: GPL-2.0-or-later
/* In a blocked tie a node halts and starts its own packages, and commits nothing. */
#include "pkg_story.h"

#include <pkg/pkg_run.h>
#include <pkg/pkg_solo.h>

#define FIRST_PAUSE_MS	10000

static u32 committed;

static void tie_set(bool blocked)
{
	if (blocked)
		committed = w.log_count;
	else
		assert_int_equal(w.log_count, committed);
	pkg_solo_allow(w.node[2].pkg, blocked);
	wake(2);
}

/* All run on node 2, which is not the coordinator; b needs a. */
static void tie_begin(void)
{
	story_begin(2, "abc");
	for (u16 p = A; p <= C; p++) {
		nodes_set(p, "21");
		conf->package[p].recovery_policy = CONF_RECOVERY_AUTOMATIC;
		conf->package[p].service[0].restart = 0;
	}
	needs(B, A, CONF_SAME_NODE);
	world_form();
	story_age();
	assert_places("2 2 2");
	tie_set(true);
}

static struct pkg_status seen(u16 package)
{
	struct pkg_status own = status_at(2, package);

	assert_true(pkg_run_observe(w.node[2].pkg, package, &own));
	return own;
}

static void a_halt_takes_dependants_down_and_a_run_brings_them_back(void **state)
{
	tie_begin();
	request(2, HALT, .package = "a");
	wake(2);
	assert_int_equal(w.node[2].halts[B], 1);
	assert_int_equal(w.node[2].halts[A], 0);
	assert_int_equal(result_awaited(), PKG_DONE);
	assert_places("- - 2");
	assert_int_equal(seen(A).status, PKG_STATUS_DOWN);
	assert_int_equal(seen(B).why, PKG_WHY_DEPENDENCY);
	assert_int_equal(seen(B).waits.other, A);
	assert_command(E_DEPENDENCY, 2, RUN, .package = "b");
	assert_int_equal(answer.other, A);
	assert_command(DONE, 2, RUN, .package = "a");
	assert_places("2 2 2");
	assert_command(E_RUNNING, 2, RUN, .package = "a");
	tie_set(false);
	assert_places("2 2 2");
	assert_int_equal(w.node[2].halts[A], 1);
	assert_true(status(A).auto_run);
}

static void a_halt_outlasts_the_tie(void **state)
{
	tie_begin();
	assert_command(DONE, 2, HALT, .package = "a");
	tie_set(false);
	wait_ms(3000);
	assert_places("- - 2");
	assert_false(status(A).auto_run);
	assert_int_equal(status(B).state, PKG_HALTED);
	assert_int_equal(w.node[2].halts[A], 1);
	assert_command(DONE, 1, ENABLE, .package = "a");
	assert_places("2 2 2");
}

static void an_enable_outlasts_the_tie(void **state)
{
	tie_begin();
	tie_set(false);
	assert_command(DONE, 2, DISABLE, .package = "c");
	tie_set(true);
	assert_command(DONE, 2, HALT, .package = "c");
	assert_command(DONE, 2, ENABLE, .package = "c");
	assert_places("2 2 2");
	assert_true(seen(C).auto_run);
	tie_set(false);
	assert_places("2 2 2");
	assert_true(status(C).auto_run);
}

static void a_restart_goes_on_when_the_tie_ends(void **state)
{
	for (u32 ms = 0; ms < 200; ms += 10) {
		tie_begin();
		w.start_ns = w.halt_ns = 30 * MS;
		request(2, MOVE, .package = "a", .manual.restart = true);
		wait_ms(ms);
		tie_set(false);
		assert_int_equal(result_awaited(), PKG_DONE);
		assert_places("2 2 2");
		assert_int_equal(w.node[2].starts[A], 2);
		assert_int_equal(w.node[2].starts[B], 2);
		assert_int_equal(w.node[2].starts[C], 1);
	}
}

static void a_failed_package_is_tried_again_after_growing_pauses(void **state)
{
	tie_begin();
	w.start_outcome[A] = PKG_RESTART;
	service_exit(2, A, 0);
	assert_places("- - 2");
	assert_int_equal(seen(A).why, PKG_WHY_SERVICE);
	wait_ms(2 * FIRST_PAUSE_MS);
	assert_int_equal(w.node[2].starts[A], 2);
	assert_int_equal(seen(A).retry_s, 2 * FIRST_PAUSE_MS / 1000);
	assert_places("- - 2");
	wait_ms(FIRST_PAUSE_MS);
	assert_places("2 2 2");
	tie_set(false);
	assert_places("2 2 2");
}

static void a_failed_package_moves_when_the_tie_ends(void **state)
{
	tie_begin();
	service_exit(2, A, 0);
	assert_places("- - 2");
	tie_set(false);
	wait_ms(1000);
	assert_places("1 1 2");
	assert_true(switched_off(A, 2));
	assert_false(switched_off(B, 2));
}

static void a_failed_halt_keeps_the_package_on_its_node(void **state)
{
	tie_begin();
	w.halts_end[2][C] = PKG_NO_RESTART;
	assert_command(E_HALT_FAILED, 2, HALT, .package = "c");
	assert_int_equal(seen(C).state, PKG_HALT_FAILED);
	tie_set(false);
	wait_ms(1000);
	assert_int_equal(status(C).state, PKG_HALT_FAILED);
	assert_int_equal(w.node[1].starts[C], 0);
}

static void only_the_owner_acts(void **state)
{
	tie_begin();
	pkg_solo_allow(w.node[1].pkg, true);
	assert_false(pkg_solo_commands(w.node[1].pkg, A));
	assert_true(pkg_solo_commands(w.node[2].pkg, A));
	assert_false(pkg_solo_covers(PKG_OP_MOVE, &(struct pkg_manual){ 0 }, false));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_halt_takes_dependants_down_and_a_run_brings_them_back),
		cmocka_unit_test(a_halt_outlasts_the_tie),
		cmocka_unit_test(an_enable_outlasts_the_tie),
		cmocka_unit_test(a_restart_goes_on_when_the_tie_ends),
		cmocka_unit_test(a_failed_package_is_tried_again_after_growing_pauses),
		cmocka_unit_test(a_failed_package_moves_when_the_tie_ends),
		cmocka_unit_test(a_failed_halt_keeps_the_package_on_its_node),
		cmocka_unit_test(only_the_owner_acts),
	};

	return cmocka_run_group_tests_name("own packages in a tie", tests, NULL, NULL);
}
