// SPDX-License-Identifier: GPL-2.0-or-later
/* When the reasons against a reset begin and end (recovery-rules.rst). */
#include <pkg/pkg_shutdown.h>

#include "pkg_world_recovery.h"

static void cancel(u16 node, u64 id)
{
	feed(node, &(struct pkg_event){ .type = PKG_ADMIN_CANCEL, .admin.id = id });
}

static void cmcld_stop(u16 node)
{
	feed(node, &(struct pkg_event){ .type = PKG_ADMIN, .admin = {
		.id = 6, .op = PKG_OP_LEAVE, .force = true, .shutdown = true } });
}

static void next_start_cannot_be_undone(u16 node)
{
	w.start_outcome[WEB] = w.halts_end[node][WEB] = PKG_NO_RESTART;
	w.start_dirty[WEB] = true;
}

/* ---- who has asked ---- */

static void the_start_on_the_target_of_an_interrupted_move_resets_nothing(void **state)
{
	for (int auto_run = 0; auto_run <= 1; auto_run++) {
		begin(3);
		form();
		if (!auto_run)
			assert_int_equal(ask(1, PKG_OP_DISABLE, "web", 0), PKG_DONE);
		w.halt_ns = 1500 * MS;
		next_start_cannot_be_undone(2);
		admin(3, 5, PKG_OP_MOVE, "web", 2);
		pass(1);
		cancel(3, 5);
		pass(20);
		assert_true(w.node[2].alive);
		assert_int_equal(status(WEB).node, 2);
		assert_int_equal(status(WEB).state, PKG_HALT_FAILED);
		assert_false(status(WEB).reset_pending);
	}
}

static void the_start_after_cmhaltnode_is_the_clusters(void **state)
{
	begin(5);
	w.leader = 3;
	form();
	next_start_cannot_be_undone(2);
	admin(1, 5, PKG_OP_LEAVE, "", 0);
	pass(16);
	assert_true(w.node[2].toc);
}

static void the_start_after_a_repaired_stop_is_the_clusters(void **state)
{
	begin(3);
	form();
	w.halt_ns = 1500 * MS;
	w.halts_end[1][WEB] = PKG_NO_RESTART;
	admin(3, 5, PKG_OP_STANDBY, "", 1);
	pass(1);
	cancel(3, 5);
	pass(5);
	assert_waits(1, PKG_RECOVERY_COMMANDED);
	w.halt_ns = 0;
	w.halts_end[1][WEB] = PKG_OK;
	next_start_cannot_be_undone(2);
	pass(25);
	assert_true(w.node[2].toc);
}

static void the_start_after_the_loss_of_the_halting_node_is_the_clusters(void **state)
{
	begin(5);
	w.leader = 3;
	form();
	w.halt_ns = 100000 * MS;
	admin(3, 5, PKG_OP_STANDBY, "", 1);
	pass(1);
	cancel(3, 5);
	w.halt_ns = 0;
	next_start_cannot_be_undone(2);
	node_die(1);
	pass(18);
	assert_true(w.node[2].toc);
}

static void a_halt_for_a_halted_instance_is_the_commands_too(void **state)
{
	for (u16 node = 0; node <= 1; node++) {
		begin(3);
		conf->package[NEIGHBOUR].type = CONF_MULTI_NODE;
		needs(WEB, NEIGHBOUR);
		form();
		w.halt_ns = 1500 * MS;
		w.halts_end[1][WEB] = PKG_NO_RESTART;
		admin(2, 5, PKG_OP_HALT, "neighbour", node);
		pass(1);
		cancel(2, 5);
		pass(8);
		assert_waits(1, PKG_RECOVERY_COMMANDED);
	}
}

static void a_halt_for_a_failed_predecessor_is_the_clusters(void **state)
{
	for (int multi = 0; multi <= 1; multi++) {
		begin(3);
		conf->package[NEIGHBOUR].type = multi ? CONF_MULTI_NODE : CONF_FAILOVER;
		needs(WEB, NEIGHBOUR);
		form();
		w.halts_end[1][WEB] = PKG_NO_RESTART;
		service_exit(1, NEIGHBOUR, 0);
		pass(3);
		assert_true(status(WEB).reset_pending);
	}
}

/* ---- what has run ---- */

static void a_service_that_exits_after_more_than_two_seconds_has_run(void **state)
{
	begin(3);
	world_form();
	pass(1);
	assert_false(status(WEB).untried);
	pass(2);
	w.exit_status = 1 << 8;
	crash_with_broken_stop(1);
	assert_true(w.node[1].toc);
}

static void a_second_instance_is_not_reset_before_the_first_has_run_again(void **state)
{
	begin(5);
	w.leader = 5;
	conf->package[WEB].type = CONF_MULTI_NODE;
	conf->package[WEB].fail_fast_limit = 5;
	form();
	crash_with_broken_stop(1);
	assert_true(w.node[1].toc);
	crash_with_broken_stop(2);
	assert_false(w.node[2].toc);
}

/* ---- the other packages of the node ---- */

static void remains_on_another_node_forbid_no_reset(void **state)
{
	begin(3);
	conf->package[NEIGHBOUR].recovery_policy = CONF_RECOVERY_AUTOMATIC;
	form();
	assert_int_equal(ask(1, PKG_OP_MOVE, "neighbour", 3), PKG_DONE);
	w.sight = PKG_SIGHT_LASTING;
	w.halts_end[3][NEIGHBOUR] = PKG_NO_RESTART;
	service_exit(3, NEIGHBOUR, 0);
	pass(8);
	assert_int_equal(status(NEIGHBOUR).recovery, PKG_RECOVERY_LASTING);
	assert_int_equal(status(NEIGHBOUR).blocker, NEIGHBOUR + 1);
	w.sight = PKG_SIGHT_UNKNOWN;
	crash_with_broken_stop(1);
	assert_true(w.node[1].toc);
}

static void a_neighbour_that_would_start_at_boot_forbids_the_reset(void **state)
{
	begin(3);
	form();
	w.sight = PKG_SIGHT_LASTING;
	w.halts_end[1][NEIGHBOUR] = PKG_NO_RESTART;
	assert_int_equal(ask(2, PKG_OP_HALT, "neighbour", 0), PKG_E_HALT_FAILED);
	w.sight = PKG_SIGHT_UNKNOWN;
	crash_with_broken_stop(1);
	assert_waits(1, PKG_RECOVERY_LASTING);
	assert_int_equal(status(WEB).blocker, NEIGHBOUR + 1);
}

static void the_reset_awaits_the_start_of_an_evacuated_package(void **state)
{
	begin(3);
	form();
	w.start_ns = 20000 * MS;
	crash_with_broken_stop(1);
	pass(8);
	assert_int_equal(status(NEIGHBOUR).state, PKG_STARTING);
	assert_int_equal(status(WEB).recovery, PKG_RECOVERY_EVACUATE);
	pass(6);
	assert_true(w.node[1].toc);
}

/* ---- shutdown ---- */

static void at_a_stop_of_cmcld_only_the_quorum_counts(void **state)
{
	for (int quorum = 0; quorum <= 1; quorum++) {
		begin(2);
		w.view.arbiter = quorum;
		conf->package[NEIGHBOUR].node_count = 1;
		form();
		assert_int_equal(ask(1, PKG_OP_DISABLE, "web", 0), PKG_DONE);
		w.halts_end[1][WEB] = PKG_NO_RESTART;
		cmcld_stop(1);
		pass(14);
		assert_int_equal(w.node[1].toc, quorum);
		if (!quorum)
			assert_waits(1, PKG_RECOVERY_QUORUM);
	}
}

static void a_stop_of_cmcld_takes_over_a_halt_that_has_failed_under_a_command(void **state)
{
	for (int automatic = 0; automatic <= 1; automatic++) {
		begin(3);
		if (!automatic)
			conf->package[WEB].recovery_policy = CONF_RECOVERY_MANUAL;
		form();
		w.halts_end[1][WEB] = PKG_NO_RESTART;
		assert_int_equal(ask(2, PKG_OP_HALT, "web", 0), PKG_E_HALT_FAILED);
		cmcld_stop(1);
		pass(20);
		assert_int_equal(w.node[1].toc, automatic);
	}
}

static void a_last_member_whose_halts_succeed_gives_nothing_up(void **state)
{
	begin(1);
	form();
	pkg_shutdown_begin(w.node[1].pkg);
	cmcld_stop(1);
	pass(3);
	assert_int_equal(w.result, PKG_DONE);
	assert_false(pkg_shutdown_has_given_up(w.node[1].pkg));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_start_on_the_target_of_an_interrupted_move_resets_nothing),
		cmocka_unit_test(the_start_after_cmhaltnode_is_the_clusters),
		cmocka_unit_test(the_start_after_a_repaired_stop_is_the_clusters),
		cmocka_unit_test(the_start_after_the_loss_of_the_halting_node_is_the_clusters),
		cmocka_unit_test(a_halt_for_a_halted_instance_is_the_commands_too),
		cmocka_unit_test(a_halt_for_a_failed_predecessor_is_the_clusters),
		cmocka_unit_test(a_service_that_exits_after_more_than_two_seconds_has_run),
		cmocka_unit_test(a_second_instance_is_not_reset_before_the_first_has_run_again),
		cmocka_unit_test(remains_on_another_node_forbid_no_reset),
		cmocka_unit_test(a_neighbour_that_would_start_at_boot_forbids_the_reset),
		cmocka_unit_test(the_reset_awaits_the_start_of_an_evacuated_package),
		cmocka_unit_test(at_a_stop_of_cmcld_only_the_quorum_counts),
		cmocka_unit_test(a_stop_of_cmcld_takes_over_a_halt_that_has_failed_under_a_command),
		cmocka_unit_test(a_last_member_whose_halts_succeed_gives_nothing_up),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
