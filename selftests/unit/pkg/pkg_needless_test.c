// SPDX-License-Identifier: GPL-2.0-or-later
/* recovery_policy automatic resets no node, and halts no healthy package, without need. */
#include <pkg/pkg_amend.h>
#include <pkg/pkg_run.h>
#include <pkg/pkg_shutdown.h>

#include "pkg_world_recovery.h"

#define assert_no_reset() \
	for (u16 each_ = 1; each_ <= w.nodes; each_++) \
		assert_false(w.node[each_].toc)

static void cancel(u16 node, u64 id)
{
	feed(node, &(struct pkg_event){ .type = PKG_ADMIN_CANCEL, .admin.id = id });
}

static void shutdown_begin(u16 node, bool machine)
{
	if (machine)
		pkg_shutdown_begin(w.node[node].pkg);
	feed(node, &(struct pkg_event){ .type = PKG_ADMIN, .admin = {
		.id = 5, .op = PKG_OP_LEAVE, .force = true, .shutdown = true } });
}

/* ---- who has asked ---- */

static void a_command_that_has_gone_resets_nothing_and_the_stop_is_repeated(void **state)
{
	static const struct {
		enum pkg_op op;
		const char *package;
		u16 at, node;
	} commands[] = {
		{ PKG_OP_MOVE, "web", 3, 0 }, { PKG_OP_LEAVE, "", 1, 0 },
		{ PKG_OP_STANDBY, "", 3, 1 }, { PKG_OP_HALT_CLUSTER, "", 3, 0 },
		{ PKG_OP_MOVE, "neighbour", 2, 0 },
	};

	for (size_t i = 0; i < sizeof(commands) / sizeof(commands[0]); i++) {
		begin(3);
		w.leader = 2;
		needs(WEB, NEIGHBOUR);
		form();
		w.halt_ns = 1500 * MS;
		w.halts_end[1][WEB] = PKG_NO_RESTART;
		admin(commands[i].at, 5, commands[i].op, commands[i].package, commands[i].node);
		pass(1);
		cancel(commands[i].at, 5);
		pass(24);
		assert_waits(1, PKG_RECOVERY_COMMANDED);
		assert_false(status(WEB).reset_pending);
		w.halts_end[1][WEB] = PKG_OK;
		pass(20);
		assert_int_equal(status(WEB).state, PKG_RUNNING);
		assert_no_reset();
	}
}

static void a_halt_for_a_halted_predecessor_is_the_commands_too(void **state)
{
	begin(3);
	package_add("db");
	needs(WEB, NEIGHBOUR);
	needs(NEIGHBOUR, 2);
	form();
	w.halt_ns = 1500 * MS;
	w.halts_end[1][WEB] = PKG_NO_RESTART;
	admin(2, 5, PKG_OP_HALT, "db", 0);
	pass(1);
	cancel(2, 5);
	pass(8);
	assert_waits(1, PKG_RECOVERY_COMMANDED);
}

static void a_command_about_another_package_protects_no_node(void **state)
{
	begin(3);
	form();
	assert_int_equal(ask(2, PKG_OP_MOVE, "web", 2), PKG_DONE);
	pass(3);
	w.halt_ns = 100000 * MS;
	admin(3, 5, PKG_OP_HALT, "neighbour", 0);
	pass(1);
	w.halt_ns = 0;
	crash_with_broken_stop(2);
	assert_true(w.node[2].toc);
}

static void a_start_long_after_its_command_is_the_clusters(void **state)
{
	begin(3);
	form();
	for (u16 node = 2; node <= 3; node++)
		need(node, WEB, PKG_NEED_START, false);
	admin(2, 5, PKG_OP_STANDBY, "", 1);
	pass(20);
	w.start_outcome[WEB] = w.halts_end[2][WEB] = PKG_NO_RESTART;
	w.start_dirty[WEB] = true;
	for (u16 node = 2; node <= 3; node++)
		need(node, WEB, PKG_NEED_START, true);
	pass(15);
	assert_true(w.node[2].toc);
}

static void a_drill_is_told_of_the_failed_halt_until_its_time_is_over(void **state)
{
	for (int late = 0; late <= 1; late++) {
		begin(3);
		w.leader = 2;
		form();
		pkg_run_attend(w.node[1].pkg, WEB, w.now_ns + 5000 * MS);
		pass(late ? 6 : 1);
		crash_with_broken_stop(1);
		assert_int_equal(w.node[1].toc, late);
		if (!late)
			assert_waits(1, PKG_RECOVERY_NONE);
	}
}

static void an_added_part_that_cannot_be_stopped_resets_nothing(void **state)
{
	begin(3);
	form();
	w.halts_end[1][WEB] = PKG_NO_RESTART;
	pkg_amend_end(w.node[1].pkg, WEB, PKG_AMENDED_KEPT);
	pass(20);
	assert_waits(1, PKG_RECOVERY_NONE);
}

static void a_command_can_leave_its_failed_halt_to_the_recovery(void **state)
{
	struct pkg_event recover = { .type = PKG_ADMIN, .admin = {
		.id = 5, .op = PKG_OP_HALT, .package = "web", .force = true,
		.manual.recover = true } };

	begin(3);
	form();
	w.start_outcome[WEB] = w.halts_end[2][WEB] = PKG_NO_RESTART;
	w.start_dirty[WEB] = true;
	assert_int_equal(ask(3, PKG_OP_MOVE, "web", 2), PKG_E_RUN_FAILED);
	pass(15);
	assert_waits(2, PKG_RECOVERY_NONE);
	feed(3, &recover);
	pass(15);
	assert_int_equal(w.result, PKG_DONE);
	assert_true(w.node[2].toc);
	assert_runs(WEB, 1);
	assert_true(status(WEB).auto_run && switched_off(WEB, 2));
	recover.admin.id++;
	feed(3, &recover);
	pass(2);
	assert_int_equal(w.node[1].halts[WEB], 1);
}

/* ---- looking again ---- */

static void an_obstacle_of_four_seconds_moves_no_neighbour(void **state)
{
	begin(3);
	form();
	w.halts_end[1][WEB] = PKG_NO_RESTART;
	service_exit(1, WEB, 0);
	pass(4);
	assert_true(status(WEB).reset_pending);
	w.halts_end[1][WEB] = PKG_OK;
	pass(2);
	assert_runs(WEB, 2);
	assert_int_equal(w.node[1].halts[NEIGHBOUR], 0);
	assert_false(status(WEB).reset_pending);
}

static void neighbour_is_slow(u16 node, const struct pkg_action *action)
{
	w.halt_ns = action->package == NEIGHBOUR ? 20000 * MS : 0;
}

static void a_stop_that_works_after_the_evacuation_saves_the_node(void **state)
{
	begin(3);
	form();
	w.watch = neighbour_is_slow;
	crash_with_broken_stop(1);
	pass(10);
	assert_int_equal(status(WEB).recovery, PKG_RECOVERY_EVACUATE);
	assert_true(status(WEB).reset_pending);
	w.halts_end[1][WEB] = PKG_OK;
	pass(3);
	assert_runs(WEB, 2);
	assert_no_reset();
}

static void a_stop_that_has_waited_until_its_timeout_needs_no_pause(void **state)
{
	begin(3);
	form();
	w.halt_ns = 6000 * MS;
	w.halts_end[1][WEB] = PKG_TIMEOUT;
	service_exit(1, WEB, 0);
	pass(28);
	assert_true(w.node[1].toc);
	assert_int_equal(w.node[1].halts[WEB], 3);
}

/* ---- one reset until it has run ---- */

static void start_leaves_remains(u16 node, const struct pkg_action *action)
{
	w.start_dirty[WEB] = w.starts_end[node][WEB] != PKG_OK;
}

static void a_second_node_that_fails_in_the_same_way_is_not_reset(void **state)
{
	begin(5);
	conf->package[WEB].fail_fast_limit = 5;
	form();
	w.watch = start_leaves_remains;
	for (u16 node = 1; node <= 5; node++)
		w.starts_end[node][WEB] = w.halts_end[node][WEB] = PKG_NO_RESTART;
	crash_with_broken_stop(1);
	pass(60);
	assert_true(w.node[1].toc);
	assert_waits(2, PKG_RECOVERY_HAS_RESET);
	assert_int_equal(w.node[2].halts[NEIGHBOUR], 0);
	w.starts_end[3][WEB] = w.halts_end[2][WEB] = PKG_OK;
	pass(45);
	assert_runs(WEB, 3);
	crash_with_broken_stop(3);
	assert_true(w.node[3].toc);
}

/* ---- evacuations that have failed ---- */

static void a_neighbour_that_has_come_back_is_not_evacuated_again(void **state)
{
	begin(2);
	form();
	w.starts_end[2][NEIGHBOUR] = PKG_UNABLE;
	crash_with_broken_stop(1);
	pass(190);
	assert_waits(1, PKG_RECOVERY_RETURNED);
	assert_int_equal(status(WEB).blocker, NEIGHBOUR + 1);
	assert_int_equal(w.node[1].halts[NEIGHBOUR], 1);
	assert_runs(NEIGHBOUR, 1);
	w.starts_end[2][NEIGHBOUR] = PKG_OK;
	assert_int_equal(ask(1, PKG_OP_ENABLE, "neighbour", 0), PKG_DONE);
	pass(16);
	assert_runs(WEB, 2);
}

static void a_later_failure_may_evacuate_that_neighbour_again(void **state)
{
	begin(2);
	form();
	w.starts_end[2][NEIGHBOUR] = PKG_UNABLE;
	crash_with_broken_stop(1);
	w.starts_end[2][NEIGHBOUR] = w.halts_end[1][WEB] = PKG_OK;
	pass(70);
	assert_int_equal(ask(1, PKG_OP_ENABLE, "web", 1), PKG_DONE);
	assert_int_equal(ask(1, PKG_OP_MOVE, "web", 1), PKG_DONE);
	pass(3);
	crash_with_broken_stop(1);
	assert_true(w.node[1].toc);
}

/* ---- the last member ---- */

static void the_last_member_powers_off_without_a_reset(void **state)
{
	for (int policy = CONF_RECOVERY_MANUAL; policy <= CONF_RECOVERY_AUTOMATIC; policy++) {
		begin(1);
		conf->package[WEB].recovery_policy = (enum conf_recovery_policy)policy;
		form();
		w.halts_end[1][WEB] = PKG_NO_RESTART;
		assert_false(pkg_shutdown_has_given_up(w.node[1].pkg));
		shutdown_begin(1, true);
		pass(8);
		assert_no_reset();
		assert_int_equal(w.results, 1);
		assert_int_equal(w.result, PKG_DONE);
		assert_true(pkg_shutdown_has_given_up(w.node[1].pkg));
		assert_false(status(WEB).auto_run);
	}
}

static void the_last_member_stays_if_only_its_cmcld_is_stopped(void **state)
{
	begin(1);
	form();
	w.halts_end[1][WEB] = PKG_NO_RESTART;
	shutdown_begin(1, false);
	pass(30);
	assert_int_equal(w.result, PKG_E_HALT_FAILED);
	assert_waits(1, PKG_RECOVERY_NO_NODE);
	assert_runs(NEIGHBOUR, 1);
}

static void a_machine_that_goes_down_is_reset_if_a_member_stays(void **state)
{
	begin(3);
	form();
	w.halts_end[1][WEB] = PKG_NO_RESTART;
	shutdown_begin(1, true);
	pass(14);
	assert_true(w.node[1].toc);
	assert_runs(WEB, 2);
}

static void members_that_go_down_together_reset_nothing(void **state)
{
	begin(2);
	form();
	w.halts_end[1][WEB] = PKG_NO_RESTART;
	shutdown_begin(2, true);
	shutdown_begin(1, true);
	pass(14);
	assert_no_reset();
	assert_true(pkg_node_idle(w.node[1].pkg));
	/* Its holds stay until the other member has left. */
	assert_false(pkg_shutdown_has_given_up(w.node[1].pkg));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_command_that_has_gone_resets_nothing_and_the_stop_is_repeated),
		cmocka_unit_test(a_halt_for_a_halted_predecessor_is_the_commands_too),
		cmocka_unit_test(a_command_about_another_package_protects_no_node),
		cmocka_unit_test(a_start_long_after_its_command_is_the_clusters),
		cmocka_unit_test(a_drill_is_told_of_the_failed_halt_until_its_time_is_over),
		cmocka_unit_test(an_added_part_that_cannot_be_stopped_resets_nothing),
		cmocka_unit_test(a_command_can_leave_its_failed_halt_to_the_recovery),
		cmocka_unit_test(an_obstacle_of_four_seconds_moves_no_neighbour),
		cmocka_unit_test(a_stop_that_works_after_the_evacuation_saves_the_node),
		cmocka_unit_test(a_stop_that_has_waited_until_its_timeout_needs_no_pause),
		cmocka_unit_test(a_second_node_that_fails_in_the_same_way_is_not_reset),
		cmocka_unit_test(a_neighbour_that_has_come_back_is_not_evacuated_again),
		cmocka_unit_test(a_later_failure_may_evacuate_that_neighbour_again),
		cmocka_unit_test(the_last_member_powers_off_without_a_reset),
		cmocka_unit_test(the_last_member_stays_if_only_its_cmcld_is_stopped),
		cmocka_unit_test(a_machine_that_goes_down_is_reset_if_a_member_stays),
		cmocka_unit_test(members_that_go_down_together_reset_nothing),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
