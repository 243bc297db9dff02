// SPDX-License-Identifier: GPL-2.0-or-later
/* When the reasons against a reset begin and end (packages.rst, A halt that fails). */
#include <pkg/pkg_kept.h>
#include <pkg/pkg_run.h>
#include <pkg/pkg_shutdown.h>

#include "pkg_world_recovery.h"

#define CLUSTER	0x1234

enum { DB = NEIGHBOUR + 1 };

static void cmcld_stop(u16 node)
{
	feed(node, &(struct pkg_event){ .type = PKG_ADMIN, .admin = {
		.id = 6, .op = PKG_OP_LEAVE, .force = true, .shutdown = true } });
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

static void a_service_that_a_command_has_broken_has_run(void **state)
{
	begin(3);
	world_form();
	pkg_run_attend(w.node[1].pkg, WEB, w.now_ns + 5000 * MS);
	crash_with_broken_stop(1);
	assert_waits(1, PKG_RECOVERY_NONE);
	assert_false(status(WEB).untried);
}

static void a_new_cluster_does_not_take_a_failed_start_for_a_run(void **state)
{
	static struct pkg_kept saved, loaded;
	size_t size;

	begin(3);
	next_start_cannot_be_undone(1);
	form();
	pkg_told(w.node[2].pkg, w.node[2].applied);
	size = pkg_kept_save(w.node[2].pkg, CLUSTER, &saved);
	assert_true(pkg_kept_load(&loaded, CLUSTER, &saved.file, size));
	begin(3);
	for (u16 node = 1; node <= 3; node++) {
		next_start_cannot_be_undone(node);
		node_boot(node);
		pkg_kept_recall(w.node[node].pkg, &loaded);
	}
	world_view(0xe);
	pass(15);
	assert_waits(1, PKG_RECOVERY_UNTRIED);
}

static void a_package_that_an_earlier_release_has_only_added_has_not_run(void **state)
{
	begin(3);
	conf->package[WEB].auto_run = false;
	w.record_cut = 239;
	form();
	w.record_cut = 0;
	next_start_cannot_be_undone(1);
	assert_int_equal(ask(1, PKG_OP_ENABLE, "web", 0), PKG_DONE);
	pass(15);
	assert_waits(1, PKG_RECOVERY_UNTRIED);
}

static void fail_fast_resets_no_node_for_a_first_start_that_fails(void **state)
{
	begin(3);
	conf->package[WEB].node_fail_fast = true;
	w.start_outcome[WEB] = PKG_RESTART;
	form();
	assert_false(w.node[1].toc);
	assert_runs(WEB, 2);
}

static void the_only_member_names_the_reason_that_lies_in_the_package(void **state)
{
	begin(1);
	next_start_cannot_be_undone(1);
	form();
	assert_waits(1, PKG_RECOVERY_UNTRIED);
}

/* ---- the repeated stops ---- */

static enum pkg_sight later_sight;

static void sight_changes_after_first_stop(u16 node, const struct pkg_action *action)
{
	if (action->type == PKG_HALT && status(WEB).recovery)
		w.sight = later_sight;
}

static void a_kill_that_removes_the_remains_earns_another_stop_at_once(void **state)
{
	static const struct {
		enum pkg_sight sight;
		enum pkg_outcome outcome;
		u32 stops;
	} cases[] = {
		{ PKG_SIGHT_NOTHING, PKG_NO_RESTART, 3 },
		{ PKG_SIGHT_REMAINS, PKG_NO_RESTART, 2 },
		{ PKG_SIGHT_NOTHING, PKG_TIMEOUT, 2 },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		begin(3);
		form();
		w.sight = PKG_SIGHT_REMAINS;
		later_sight = cases[i].sight;
		w.watch = sight_changes_after_first_stop;
		w.halts_end[1][WEB] = cases[i].outcome;
		service_exit(1, WEB, 0);
		pass(3);
		assert_int_equal(w.node[1].halts[WEB], cases[i].stops);
	}
}

static void what_the_last_stop_sees_can_still_forbid_the_reset(void **state)
{
	begin(3);
	form();
	w.halts_end[1][WEB] = PKG_NO_RESTART;
	service_exit(1, WEB, 0);
	pass(8);
	assert_int_equal(status(WEB).recovery, PKG_RECOVERY_EVACUATE);
	w.sight = PKG_SIGHT_LASTING;
	pass(6);
	assert_waits(1, PKG_RECOVERY_LASTING);
	assert_int_equal(status(WEB).sight, PKG_SIGHT_LASTING);
}

static void a_repeated_stop_has_the_reason_of_the_first(void **state)
{
	enum pkg_halt_reason first;

	begin(3);
	form();
	w.halt_ns = 1500 * MS;
	w.halts_end[1][WEB] = PKG_NO_RESTART;
	cmcld_stop(1);
	pass(1);
	first = w.node[1].halt_reason[WEB];
	assert_int_not_equal(first, PKG_HALT_FAILURE);
	pass(2);
	assert_int_equal(w.node[1].halts[WEB], 2);
	assert_int_equal(w.node[1].halt_reason[WEB], first);
}

static void no_reset_is_announced_while_auto_run_is_disabled(void **state)
{
	begin(3);
	form();
	assert_int_equal(ask(1, PKG_OP_DISABLE, "web", 0), PKG_DONE);
	w.halt_ns = 2000 * MS;
	w.halts_end[1][WEB] = PKG_NO_RESTART;
	service_exit(1, WEB, 0);
	pass(3);
	assert_int_equal(status(WEB).recovery, PKG_RECOVERY_REPEAT);
	assert_false(status(WEB).reset_pending);
	pass(2);
	assert_waits(1, PKG_RECOVERY_DISABLED);
}

static void the_evacuation_lasts_five_seconds_even_without_other_packages(void **state)
{
	begin(3);
	conf->package_count = 1;
	form();
	w.halts_end[1][WEB] = PKG_NO_RESTART;
	service_exit(1, WEB, 0);
	pass(9);
	assert_true(w.node[1].alive);
	assert_int_equal(status(WEB).recovery, PKG_RECOVERY_EVACUATE);
	assert_int_equal(w.node[1].halts[WEB], 3);
}

/* ---- retries ---- */

static void the_pauses_begin_anew_only_after_five_minutes(void **state)
{
	for (int steady = 0; steady <= 1; steady++) {
		begin(1);
		form();
		service_exit(1, WEB, 0);
		pass(12);
		assert_runs(WEB, 1);
		world_skip((steady ? 310000 : 280000) * MS);
		service_exit(1, WEB, 0);
		pass(1);
		assert_int_equal(status(WEB).retry_s, steady ? 10 : 20);
	}
}

static void no_node_is_enabled_while_the_package_waits_for_a_predecessor(void **state)
{
	begin(2);
	needs(WEB, NEIGHBOUR);
	conf->package[WEB].priority = 10;
	conf->package[NEIGHBOUR].priority = 20;
	form();
	w.start_ns = 30000 * MS;
	service_exit(1, WEB, 0);
	pass(15);
	assert_int_equal(status(NEIGHBOUR).state, PKG_STARTING);
	assert_true(switched_off(WEB, 1));
	assert_int_equal(status(WEB).retries, 0);
}

static void an_instance_is_retried_while_the_others_run(void **state)
{
	begin(2);
	conf->package[WEB].type = CONF_MULTI_NODE;
	form();
	service_exit(1, WEB, 0);
	pass(8);
	assert_int_equal(w.node[1].truth[WEB].is, NOTHING);
	pass(4);
	assert_int_equal(w.node[1].truth[WEB].is, UP);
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

static void start_on_node_1_is_slow(u16 node, const struct pkg_action *action)
{
	w.start_ns = node == 1 ? 100000 * MS : 0;
}

static void a_neighbour_that_is_still_starting_has_come_back_too(void **state)
{
	begin(2);
	form();
	w.watch = start_on_node_1_is_slow;
	w.starts_end[2][NEIGHBOUR] = PKG_UNABLE;
	crash_with_broken_stop(1);
	pass(70);
	assert_int_equal(status(NEIGHBOUR).state, PKG_STARTING);
	assert_waits(1, PKG_RECOVERY_RETURNED);
}

static void the_next_package_that_cannot_leave_is_named(void **state)
{
	begin(2);
	conf->package[NEIGHBOUR].node_count = package_add("db")->node_count = 1;
	form();
	crash_with_broken_stop(1);
	pass(6);
	assert_int_equal(status(WEB).blocker, NEIGHBOUR + 1);
	assert_int_equal(ask(1, PKG_OP_HALT, "neighbour", 0), PKG_DONE);
	pass(2);
	assert_waits(1, PKG_RECOVERY_NEEDED);
	assert_int_equal(status(WEB).blocker, DB + 1);
}

static void a_dependent_keeps_no_node_because_it_is_down_until_the_reset(void **state)
{
	for (int same_node = 0; same_node <= 1; same_node++) {
		begin(2);
		needs(NEIGHBOUR, WEB);
		conf->package[NEIGHBOUR].placement.dependency[0].location =
			same_node ? CONF_SAME_NODE : CONF_ANY_NODE;
		conf->package[NEIGHBOUR].node_count = 1;
		form();
		crash_with_broken_stop(1);
		assert_true(w.node[1].toc);
	}
}

/* ---- shutdown ---- */

static void at_a_stop_of_cmcld_only_the_quorum_counts(void **state)
{
	for (int quorum = 0; quorum <= 1; quorum++) {
		begin(2);
		w.view.arbiter = quorum ? ARBITER_IDENTITY : 0;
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

static void a_coordinator_gives_nothing_up_while_a_member_stays(void **state)
{
	begin(2);
	w.view.arbiter = false;
	form();
	w.halts_end[1][WEB] = PKG_NO_RESTART;
	pkg_shutdown_begin(w.node[1].pkg);
	cmcld_stop(1);
	pass(14);
	assert_waits(1, PKG_RECOVERY_QUORUM);
	assert_true(status(WEB).auto_run);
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
		cmocka_unit_test(a_service_that_exits_after_more_than_two_seconds_has_run),
		cmocka_unit_test(a_second_instance_is_not_reset_before_the_first_has_run_again),
		cmocka_unit_test(a_service_that_a_command_has_broken_has_run),
		cmocka_unit_test(a_new_cluster_does_not_take_a_failed_start_for_a_run),
		cmocka_unit_test(a_package_that_an_earlier_release_has_only_added_has_not_run),
		cmocka_unit_test(fail_fast_resets_no_node_for_a_first_start_that_fails),
		cmocka_unit_test(the_only_member_names_the_reason_that_lies_in_the_package),
		cmocka_unit_test(a_kill_that_removes_the_remains_earns_another_stop_at_once),
		cmocka_unit_test(what_the_last_stop_sees_can_still_forbid_the_reset),
		cmocka_unit_test(a_repeated_stop_has_the_reason_of_the_first),
		cmocka_unit_test(no_reset_is_announced_while_auto_run_is_disabled),
		cmocka_unit_test(the_evacuation_lasts_five_seconds_even_without_other_packages),
		cmocka_unit_test(the_pauses_begin_anew_only_after_five_minutes),
		cmocka_unit_test(no_node_is_enabled_while_the_package_waits_for_a_predecessor),
		cmocka_unit_test(an_instance_is_retried_while_the_others_run),
		cmocka_unit_test(remains_on_another_node_forbid_no_reset),
		cmocka_unit_test(a_neighbour_that_would_start_at_boot_forbids_the_reset),
		cmocka_unit_test(the_reset_awaits_the_start_of_an_evacuated_package),
		cmocka_unit_test(a_neighbour_that_is_still_starting_has_come_back_too),
		cmocka_unit_test(the_next_package_that_cannot_leave_is_named),
		cmocka_unit_test(a_dependent_keeps_no_node_because_it_is_down_until_the_reset),
		cmocka_unit_test(at_a_stop_of_cmcld_only_the_quorum_counts),
		cmocka_unit_test(a_stop_of_cmcld_takes_over_a_halt_that_has_failed_under_a_command),
		cmocka_unit_test(a_coordinator_gives_nothing_up_while_a_member_stays),
		cmocka_unit_test(a_last_member_whose_halts_succeed_gives_nothing_up),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
