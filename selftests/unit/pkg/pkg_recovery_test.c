// SPDX-License-Identifier: GPL-2.0-or-later
/* recovery_policy automatic: the steps after a failed halt or start, and their guards. */
#include <conf/conf_storage_kind.h>

#include "pkg_world_recovery.h"

static void a_second_stop_that_succeeds_resets_nothing(void **state)
{
	begin(3);
	form();
	w.halt_outcome[WEB] = PKG_TIMEOUT;
	service_exit(1, WEB, 0);
	pass(2);
	assert_runs(WEB, 2);
	assert_runs(NEIGHBOUR, 1);
	assert_int_equal(status(WEB).why, PKG_WHY_SERVICE);
}

static void the_neighbour_moves_in_spite_of_auto_run_and_the_node_resets(void **state)
{
	for (u16 coordinator = 1; coordinator <= 3; coordinator++) {
		begin(3);
		w.leader = coordinator;
		form();
		assert_int_equal(ask(2, PKG_OP_DISABLE, "neighbour", 0), PKG_DONE);
		crash_with_broken_stop(1);
		assert_true(w.node[1].toc);
		assert_int_equal(w.node[1].halts[WEB], 4);
		assert_int_equal(w.node[1].halts[NEIGHBOUR], 1);
		assert_int_equal(w.node[1].syncs, 1);
		assert_runs(WEB, 2);
		assert_runs(NEIGHBOUR, 2);
		assert_true(status(WEB).auto_run);
		assert_int_equal(status(NEIGHBOUR).why, PKG_WHY_EVACUATION);
	}
}

static void tied_packages_move_too(void **state)
{
	for (u16 dependent = WEB; dependent <= NEIGHBOUR; dependent++) {
		begin(3);
		needs(dependent, !dependent);
		form();
		crash_with_broken_stop(1);
		assert_int_equal(w.node[1].halts[NEIGHBOUR], 1);
		assert_runs(WEB, 2);
		assert_runs(NEIGHBOUR, 2);
	}
}

static void a_manual_neighbour_whose_stop_fails_is_not_lost(void **state)
{
	begin(3);
	form();
	w.halts_end[1][NEIGHBOUR] = PKG_NO_RESTART;
	crash_with_broken_stop(1);
	assert_runs(WEB, 2);
	assert_runs(NEIGHBOUR, 2);
}

static void neighbour_hangs(u16 node, const struct pkg_action *action)
{
	w.halt_ns = action->package == NEIGHBOUR ? 1000000 * MS : 0;
}

static void a_neighbour_and_a_sync_that_hang_only_delay_the_reset(void **state)
{
	begin(3);
	form();
	w.watch = neighbour_hangs;
	w.syncs_hang = true;
	crash_with_broken_stop(1);
	pass(59);
	assert_true(w.node[1].alive);
	pass(6);
	assert_runs(WEB, 2);
	assert_runs(NEIGHBOUR, 2);
}

static void a_start_that_fails_everywhere_spares_the_last_node(void **state)
{
	begin(3);
	form();
	assert_int_equal(ask(2, PKG_OP_DISABLE, "web", 3), PKG_DONE);
	w.starts_end[2][WEB] = w.halts_end[2][WEB] = PKG_NO_RESTART;
	w.start_dirty[WEB] = true;
	service_exit(1, WEB, 0);
	pass(600);
	assert_waits(2, PKG_RECOVERY_NO_NODE);
	pass(700);
	assert_runs(WEB, 1);
}

static void cmhaltpkg_calls_an_evacuation_off(void **state)
{
	begin(3);
	form();
	w.watch = neighbour_hangs;
	crash_with_broken_stop(1);
	assert_int_equal(status(WEB).recovery, PKG_RECOVERY_EVACUATE);
	assert_int_equal(ask(2, PKG_OP_HALT, "web", 0), PKG_E_HALT_FAILED);
	assert_int_equal(status(WEB).why, PKG_WHY_HALT_SCRIPT);
	pass(80);
	assert_waits(1, PKG_RECOVERY_DISABLED);
}

static void a_neighbour_that_starts_nowhere_else_returns(void **state)
{
	begin(2);
	form();
	w.starts_end[2][NEIGHBOUR] = PKG_NO_RESTART;
	crash_with_broken_stop(1);
	assert_waits(1, PKG_RECOVERY_NEEDED);
	assert_int_equal(status(WEB).blocker, NEIGHBOUR + 1);
	assert_runs(NEIGHBOUR, 1);
}

static void the_reset_waits_for_another_node(void **state)
{
	begin(2);
	form();
	assert_int_equal(ask(1, PKG_OP_DISABLE, "web", 2), PKG_DONE);
	crash_with_broken_stop(1);
	pass(30);
	assert_waits(1, PKG_RECOVERY_NO_NODE);
	assert_runs(NEIGHBOUR, 1);
	assert_int_equal(w.node[1].halts[WEB], 5);
	assert_int_equal(ask(1, PKG_OP_ENABLE, "web", 2), PKG_DONE);
	pass(16);
	assert_runs(WEB, 2);
}

static void without_a_quorum_only_the_stop_is_repeated(void **state)
{
	begin(2);
	w.view.arbiter = false;
	form();
	crash_with_broken_stop(1);
	assert_waits(1, PKG_RECOVERY_QUORUM);
	w.halts_end[1][WEB] = PKG_OK;
	pass(8);
	assert_runs(WEB, 2);
	assert_runs(NEIGHBOUR, 1);
}

static void no_reset_goes_beyond_the_limit(void **state)
{
	begin(3);
	form();
	for (u16 node = 1; node <= CONF_FAIL_FAST_LIMIT; node++) {
		crash_with_broken_stop(node);
		assert_runs(WEB, node + 1);
		rejoin(node);
	}
	crash_with_broken_stop(3);
	assert_waits(3, PKG_RECOVERY_LIMIT);
	world_skip(CONF_FAIL_FAST_PERIOD_NS + 60000 * MS);
	pass(20);
	assert_runs(WEB, 1);
}

static void what_would_start_at_boot_forbids_a_reset_and_a_takeover(void **state)
{
	begin(3);
	form();
	w.sight = PKG_SIGHT_LASTING;
	crash_with_broken_stop(1);
	assert_waits(1, PKG_RECOVERY_LASTING);
	node_die(1);
	pass(15);
	assert_int_equal(status(WEB).state, PKG_HALTED);
}

static void a_command_resets_nothing(void **state)
{
	static const struct {
		enum pkg_op op;
		const char *package;
		u16 at;
	} commands[] = {
		{ PKG_OP_HALT, "web", 3 }, { PKG_OP_MOVE, "web", 3 }, { PKG_OP_LEAVE, "", 1 },
		{ PKG_OP_STANDBY, "", 3 }, { PKG_OP_HALT_CLUSTER, "", 3 },
		{ PKG_OP_HALT, "neighbour", 3 }, { PKG_OP_MOVE, "neighbour", 2 },
	};

	for (size_t i = 0; i < sizeof(commands) / sizeof(commands[0]); i++) {
		begin(3);
		w.leader = 2;
		needs(WEB, NEIGHBOUR);
		form();
		w.halts_end[1][WEB] = PKG_NO_RESTART;
		ask(commands[i].at, commands[i].op, commands[i].package,
		    commands[i].op == PKG_OP_STANDBY ? 1 : 0);
		pass(15);
		assert_waits(1, PKG_RECOVERY_NONE);
		assert_int_equal(w.node[1].halts[WEB], 1);
	}
}

static void a_stop_of_cmcld_ends_with_a_reset(void **state)
{
	for (u16 nodes = 2; nodes <= 3; nodes++) {
		begin(nodes);
		form();
		w.halts_end[1][WEB] = PKG_TIMEOUT;
		feed(1, &(struct pkg_event){ .type = PKG_ADMIN, .admin = {
			.id = 5, .op = PKG_OP_LEAVE, .force = true, .shutdown = true } });
		pass(14);
		assert_true(w.node[1].toc);
		assert_runs(WEB, 2);
	}
}

static void failed_starts_go_round_with_growing_pauses(void **state)
{
	begin(3);
	w.starts_end[1][WEB] = PKG_NO_RESTART;
	w.starts_end[2][WEB] = PKG_TIMEOUT;
	w.starts_end[3][WEB] = PKG_RESTART;
	form();
	assert_int_equal(ask(1, PKG_OP_DISABLE, "web", 1), PKG_DONE);
	for (u32 round = 1; round <= 3; round++) {
		assert_int_equal(w.node[3].starts[WEB], round);
		assert_int_equal(status(WEB).retry_s, 5 << round);
		pass(5 << round);
	}
	assert_int_equal(w.node[1].starts[WEB], 1);
	w.starts_end[3][WEB] = PKG_OK;
	pass(80);
	assert_runs(WEB, 3);
	world_skip(300000 * MS);
	service_exit(3, WEB, 0);
	pass(1);
	assert_int_equal(status(WEB).retry_s, 10);
}

static void a_start_that_cannot_be_undone_ends_with_a_reset(void **state)
{
	begin(3);
	form();
	w.start_outcome[WEB] = w.halts_end[2][WEB] = PKG_NO_RESTART;
	w.start_dirty[WEB] = true;
	service_exit(1, WEB, 0);
	pass(14);
	assert_true(w.node[2].toc);
	assert_runs(WEB, 3);
}

static void a_file_system_with_errors_waits_for_the_administrator(void **state)
{
	begin(3);
	w.start_outcome[WEB] = PKG_NO_RESTART;
	w.failed_step = conf_storage_first(CONF_STORAGE_FS)->step;
	form();
	pass(30);
	assert_int_equal(status(WEB).run, 1);
	assert_false(status(WEB).auto_run);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_second_stop_that_succeeds_resets_nothing),
		cmocka_unit_test(the_neighbour_moves_in_spite_of_auto_run_and_the_node_resets),
		cmocka_unit_test(tied_packages_move_too),
		cmocka_unit_test(a_manual_neighbour_whose_stop_fails_is_not_lost),
		cmocka_unit_test(a_neighbour_and_a_sync_that_hang_only_delay_the_reset),
		cmocka_unit_test(a_start_that_fails_everywhere_spares_the_last_node),
		cmocka_unit_test(cmhaltpkg_calls_an_evacuation_off),
		cmocka_unit_test(a_neighbour_that_starts_nowhere_else_returns),
		cmocka_unit_test(the_reset_waits_for_another_node),
		cmocka_unit_test(without_a_quorum_only_the_stop_is_repeated),
		cmocka_unit_test(no_reset_goes_beyond_the_limit),
		cmocka_unit_test(what_would_start_at_boot_forbids_a_reset_and_a_takeover),
		cmocka_unit_test(a_command_resets_nothing),
		cmocka_unit_test(a_stop_of_cmcld_ends_with_a_reset),
		cmocka_unit_test(failed_starts_go_round_with_growing_pauses),
		cmocka_unit_test(a_start_that_cannot_be_undone_ends_with_a_reset),
		cmocka_unit_test(a_file_system_with_errors_waits_for_the_administrator),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
