// SPDX-License-Identifier: GPL-2.0-or-later
/* What a command is told: its progress, its result, and the package, node and cause in it. */
#include "pkg_story.h"

#include <pkg/pkg_isolation.h>

static void only_ordinary_packages_need_force_to_halt_a_node_or_the_cluster(void **state)
{
	story_begin(3, "Ab");
	conf->package[A].type = CONF_SYSTEM_MULTI_NODE;
	world_form();
	assert_command(E_HAS_PACKAGES, 1, LEAVE);
	assert_int_equal(answer.package, B);
	assert_command(E_HAS_PACKAGES, 2, HALT_CLUSTER);
	assert_int_equal(answer.package, B);
	assert_command(DONE, 3, LEAVE);
	assert_command(DONE, 2, HALT, .package = "b");
	assert_command(DONE, 2, HALT_CLUSTER);
	assert_places("- -");
	assert_command(E_HALTING, 2, RUN, .package = "b");
}

static void a_leave_is_undone_when_the_last_command_for_it_is_gone(void **state)
{
	u64 first, second;

	story_form(2, "a");
	w.halt_ns = 500 * MS;
	first = request(1, LEAVE, .force = true);
	second = request(1, LEAVE, .force = true);
	cancel(1, 999);
	cancel(1, first);
	wait_ms(600);
	assert_int_equal(answer.id, second);
	assert_int_equal(w.results, 1);
	w.halt_ns = 0;
	assert_command(E_NODE_UNABLE, 2, MOVE, .package = "a", .node = 1);
	cancel(1, second);
	assert_command(DONE, 2, MOVE, .package = "a", .node = 1);

	w.halt_ns = 500 * MS;
	cancel(1, request(1, LEAVE, .force = true));
	wait_ms(600);
	assert_places("1");
}

static void a_cancelled_cluster_halt_is_undone_and_other_requests_go_on(void **state)
{
	story_form(2, "ab");
	w.halt_ns = 500 * MS;
	request(2, HALT_CLUSTER, .force = true);
	wait_ms(100);
	story_forget();
	cancel(2, story.id);
	wait_ms(600);
	assert_places("1 1");
	assert_int_equal(story.actions[PKG_PROGRESS], 0);
	request(2, HALT, .package = "a");
	wait_ms(100);
	story_forget();
	cancel(2, story.id);
	wait_ms(600);
	assert_places("- 1");
	assert_int_equal(story.actions[PKG_RESULT] + story.actions[PKG_PROGRESS], 0);

	request(2, HALT_CLUSTER, .force = true);
	wait_ms(100);
	assert_command(DONE, 1, OPEN_CLUSTER);
	wait_ms(600);
	assert_places("- 1");
}

static void assert_progress(const char *starts)
{
	assert_string_equal(story.progress, starts);
	story_forget();
}

static void progress_is_told_of_the_packages_that_a_command_concerns(void **state)
{
	story_begin(3, "abcD");
	needs(B, A, CONF_SAME_NODE);
	conf->package[D].auto_run = false;
	nodes_set(D, "12");
	world_form();
	w.start_ns = 100 * MS;
	/* Meanwhile c fails over, which no command has asked for. */
	service_exit(1, C, 0);
	assert_command(DONE, 3, MOVE, .package = "a", .node = 3);
	assert_progress("a3 b3 ");
	service_exit(2, C, 0);
	assert_command(DONE, 3, RUN, .package = "d");
	assert_progress("d1 d2 ");
	assert_command(DONE, 3, HALT, .package = "d", .node = 1);
	request(3, RUN, .package = "d", .node = 1);
	assert_int_equal(result_awaited(), PKG_DONE);
	assert_progress("d1 ");
	assert_command(DONE, 3, HALT, .package = "d");
	/* One line for each instance that halts and has halted, and none for their package. */
	assert_int_equal(story.actions[PKG_PROGRESS], 4);
	story_forget();
	assert_command(DONE, 3, STANDBY, .node = 3, .force = true);
	assert_progress("a1 b1 ");
}

static void a_request_goes_to_a_new_coordinator_at_once(void **state)
{
	story_form(3, "a");
	story.lose[PKG_MSG_REQUEST] = 1;
	request(3, HALT, .package = "a");
	wait_ms(10);
	w.leader = 2;
	world_notice();
	wait_ms(100);
	assert_int_equal(answer.id, story.id);
}

static void a_request_whose_reply_is_lost_is_done_once_and_succeeds(void **state)
{
	for (u16 node = 0; node <= 2; node += 2) {
		story_begin(3, "aB");
		conf->package[A].auto_run = conf->package[B].auto_run = false;
		world_form();
		story.lose[PKG_MSG_REPLY] = 1;
		assert_command(DONE, 3, RUN, .package = "a", .node = node);
		story.lose[PKG_MSG_REPLY] = 1;
		assert_command(DONE, 3, RUN, .package = "b", .node = node);
		story.lose[PKG_MSG_REPLY] = 1;
		assert_command(DONE, 3, MOVE, .package = "a", .node = node ? 1 : 0);
		assert_answer(A, node ? 1 : 2);
		story.lose[PKG_MSG_REPLY] = 1;
		assert_command(DONE, 3, MOVE, .package = "a", .manual.restart = true);
		assert_answer(A, node ? 1 : 2);
		assert_int_equal(status(A).run, 3);
	}
}

static void a_repeated_start_does_not_take_a_run_on_another_node_for_its_own(void **state)
{
	story_begin(3, "a");
	conf->package[A].auto_run = false;
	world_form();
	story.lose[PKG_MSG_REQUEST] = 1;
	request(3, RUN, .package = "a", .node = 3);
	admin(1, 999, PKG_OP_RUN, "a", 2);
	assert_int_equal(result_awaited(), PKG_E_RUNNING);
	assert_answer(A, 2);
}

static void commands_that_meet_the_same_work_share_it(void **state)
{
	story_form(3, "a");
	w.halt_ns = 300 * MS;
	request(2, MOVE, .package = "a", .manual.restart = true);
	wait_ms(100);
	assert_command(DONE, 3, MOVE, .package = "a", .manual.restart = true);
	assert_int_equal(status(A).run, 2);
	request(2, MOVE, .package = "a", .node = 3);
	wait_ms(100);
	assert_command(DONE, 3, MOVE, .package = "a");
	assert_answer(A, 3);
	assert_int_equal(status(A).run, 3);
	request(2, HALT, .package = "a");
	wait_ms(100);
	story_forget();
	assert_command(DONE, 3, HALT, .package = "a");
	assert_int_equal(story.actions[PKG_PROPOSE], 1);
}

static void a_halt_during_a_failover_keeps_the_package_down(void **state)
{
	for (int disabled = 0; disabled < 2; disabled++) {
		story_form(3, "a");
		if (disabled)
			assert_command(DONE, 3, DISABLE, .package = "a");
		w.halt_ns = 300 * MS;
		service_exit(1, A, 0);
		wait_ms(100);
		assert_command(DONE, 3, HALT, .package = "a");
		assert_places("-");
		assert_false(status(A).auto_run);
	}
}

static void a_command_for_the_wrong_node_or_state_is_refused(void **state)
{
	story_form(3, "ab");
	assert_command(E_NOT_RUNNING, 3, HALT, .package = "a", .node = 2);
	assert_answer(A, 2);
	assert_command(DONE, 3, HALT, .package = "a", .node = 1);
	assert_command(E_NOT_RUNNING, 3, MOVE, .package = "a");
	halt_fail(B, 1);
	assert_command(E_HALT_FAILED, 3, MOVE, .package = "b");
	assert_answer(B, 1);
}

static void a_refusal_names_the_package_and_what_is_in_its_way(void **state)
{
	story_begin(3, "abcd");
	needs(D, C, CONF_SAME_NODE);
	excludes(D, B, CONF_SAME_NODE);
	nodes_set(A, "3");
	nodes_set(B, "2");
	capacity_set(2, "2011");
	world_form();
	assert_places("3 2 1 1");
	assert_command(E_EXCLUDED, 3, MOVE, .package = "c", .node = 2);
	assert_answer(D, 2);
	assert_int_equal(answer.other, B);
	assert_command(DONE, 3, HALT, .package = "b");
	assert_command(E_CAPACITY, 3, MOVE, .package = "c", .node = 3);
	assert_int_equal(answer.other, 1);
}

static void a_failed_move_names_the_package_that_failed_and_both_nodes(void **state)
{
	for (u16 failing = A; failing <= B; failing++) {
		for (u16 node = 0; node <= 2; node += 2) {
			story_begin(3, "abc");
			needs(B, A, CONF_SAME_NODE);
			world_form();
			w.starts_end[2][failing] = PKG_RESTART;
			assert_command(E_NOT_MOVED, 3, MOVE, .package = "a", .node = node);
			assert_answer(failing, 2);
			assert_int_equal(answer.other, 1);
			assert_int_equal(answer.why, PKG_WHY_RUN_RESTART);
			assert_places("1 1 1");
		}
	}
}

static void a_move_that_leaves_a_follower_down_says_so(void **state)
{
	story_begin(3, "ab");
	needs(B, A, CONF_SAME_NODE);
	world_form();
	w.halt_outcome[B] = PKG_NO_RESTART;
	assert_command(E_HALT_FAILED, 3, MOVE, .package = "a", .node = 2);
	assert_answer(B, 1);

	story_form(3, "a");
	w.starts_end[1][A] = w.starts_end[2][A] = PKG_NO_RESTART;
	assert_command(E_RUN_FAILED, 3, MOVE, .package = "a", .node = 2);
	assert_answer(A, 1);
}

static void a_failed_restart_names_the_package_its_node_and_the_step(void **state)
{
	story_begin(3, "ab");
	needs(B, A, CONF_ANY_NODE);
	nodes_set(B, "23");
	world_form();
	w.start_outcome[B] = PKG_NO_RESTART;
	assert_command(E_RUN_FAILED, 3, MOVE, .package = "a", .manual.restart = true);
	assert_answer(B, 2);
	w.start_outcome[A] = PKG_RESTART;
	assert_command(E_RUN_FAILED, 3, MOVE, .package = "a", .manual.restart = true);
	assert_answer(A, 1);
	assert_places("2 -");
	w.halt_outcome[A] = PKG_NO_RESTART;
	assert_command(E_HALT_FAILED, 3, MOVE, .package = "a", .manual.restart = true);
	assert_answer(A, 2);
}

static void a_switch_that_is_set_already_writes_no_record(void **state)
{
	story_form(3, "aB");
	for (int again = 0; again < 2; again++) {
		story_forget();
		assert_command(DONE, 3, DISABLE, .package = "a", .node = 2);
		assert_command(DONE, 3, DISABLE, .package = "a");
		assert_int_equal(story.actions[PKG_PROPOSE], again ? 0 : 2);
	}
	for (int again = 0; again < 2; again++) {
		story_forget();
		assert_command(DONE, 3, ENABLE, .package = "a", .node = 2);
		assert_command(DONE, 3, ENABLE, .package = "a");
		assert_command(DONE, 3, ENABLE, .package = "b", .node = 2);
		assert_int_equal(story.actions[PKG_PROPOSE], again ? 0 : 2);
	}
}

static void a_node_that_a_failure_has_disabled_can_be_barred_by_hand(void **state)
{
	for (u64 timeout_ms = 0; timeout_ms <= 2000; timeout_ms += 2000) {
		story_begin(3, "a");
		if (timeout_ms)
			conf->package[A].failure_timeout_ns = timeout_ms * MS;
		world_form();
		service_exit(1, A, 0);
		assert_places("2");
		assert_int_equal(status(A).barred[0], 0);
		assert_command(DONE, 3, DISABLE, .package = "a", .node = 1);
		world_skip(4000 * MS);
		assert_int_equal(status(A).barred[0], 1);
		assert_true(switched_off(A, 1));
	}
}

static void a_halted_instance_starts_when_its_node_is_enabled_and_not_before(void **state)
{
	story_form(3, "A");
	assert_command(DONE, 3, HALT, .package = "a", .node = 2);
	assert_int_equal(status(A).barred[0], 2);
	assert_command(DONE, 3, DISABLE, .package = "a", .node = 2);
	assert_places("13");
	assert_command(DONE, 3, ENABLE, .package = "a", .node = 2);
	assert_places("123");
	assert_int_equal(status(A).barred[0], 0);
}

static void commands_for_all_instances_take_each_instance_into_account(void **state)
{
	story_form(3, "A");
	assert_command(DONE, 3, DISABLE, .package = "a", .node = 3);
	w.halt_ns = 300 * MS;
	request(2, HALT, .package = "a");
	wait_ms(100);
	assert_command(DONE, 3, HALT, .package = "a");
	assert_command(E_NOT_RUNNING, 3, HALT, .package = "a");
	assert_command(DONE, 3, RUN, .package = "a");
	assert_places("12");
	request(2, HALT, .package = "a");
	wait_ms(100);
	assert_command(DONE, 3, RUN, .package = "a");
	assert_places("12");
	assert_command(DONE, 3, HALT, .package = "a");
	w.starts_end[2][A] = PKG_RESTART;
	assert_command(E_RUN_FAILED, 3, RUN, .package = "a");
	assert_answer(A, 2);
	halt_fail(A, 1);
	assert_command(E_HALT_FAILED, 3, RUN, .package = "a");
	assert_answer(A, 1);
	assert_command(DONE, 3, HALT, .package = "a");
}

static void a_package_with_a_detached_instance_takes_no_command(void **state)
{
	story_form(3, "Ab");
	detach_node(2);
	assert_command(E_DETACHED, 3, HALT, .package = "a");
	assert_answer(A, 2);
	assert_command(DONE, 3, HALT, .package = "a", .node = 3);
	assert_command(DONE, 3, HALT, .package = "b");
}

static void a_drain_names_its_worst_outcome_and_the_node(void **state)
{
	u64 asked_ns;

	story_begin(2, "abC");
	nodes_set(A, "1");
	world_form();
	asked_ns = w.now_ns;
	assert_command(DONE, 2, STANDBY, .node = 1, .force = true);
	assert_places("- 2 2");
	assert_true(w.now_ns - asked_ns < PKG_DRAIN_WAIT_NS);
	assert_int_equal(status(C).status, PKG_STATUS_UP);

	story_begin(2, "abc");
	nodes_set(A, "1");
	nodes_set(C, "1");
	world_form();
	w.halt_outcome[B] = PKG_NO_RESTART;
	asked_ns = w.now_ns;
	assert_command(E_HALT_FAILED, 2, STANDBY, .node = 1, .force = true);
	assert_answer(B, 1);
	assert_true(w.now_ns - asked_ns < PKG_DRAIN_WAIT_NS);
}

static void a_drain_waits_for_the_packages_that_restart_with_a_drained_one(void **state)
{
	story_begin(3, "abc");
	needs(B, A, CONF_ANY_NODE);
	nodes_set(B, "3");
	nodes_set(C, "3");
	world_form();
	w.start_ns = 200 * MS;
	assert_command(DONE, 3, STANDBY, .node = 1);
	assert_int_equal(status_at(3, B).state, PKG_RUNNING);
	assert_int_equal(status_at(3, B).run, 2);
	assert_int_equal(status(A).left, 1);
	assert_int_equal(status(B).left, 0);
	/* It remembers the node in standby, until it is sent elsewhere while that is available. */
	assert_command(DONE, 3, MOVE, .package = "a", .node = 3);
	assert_int_equal(status(A).left, 1);
	assert_command(DONE, 3, RESUME, .node = 1);
	assert_command(DONE, 3, MOVE, .package = "a", .node = 2);
	assert_int_equal(status(A).left, 0);
}

static void maintenance_mode_prevents_a_purge_only_on_its_nodes(void **state)
{
	u16 package;

	story_begin(3, "a");
	conf->package[A].node_count = 2;
	world_form();
	assert_command(DONE, 1, ENABLE, .package = "a", .manual.maintenance = true);
	world_run(50 * MS);
	assert_non_null(pkg_purge_obstacle(w.node[1].pkg, &package));
	assert_non_null(pkg_purge_obstacle(w.node[2].pkg, &package));
	assert_null(pkg_purge_obstacle(w.node[3].pkg, &package));
}

static void maintenance_mode_ends_only_if_the_node_has_room(void **state)
{
	story_begin(1, "ab");
	capacity_set(2, "12");
	conf->package[B].auto_run = false;
	world_form();
	assert_command(DONE, 1, ENABLE, .package = "a", .manual.maintenance = true);
	assert_command(DONE, 1, RUN, .package = "b");
	assert_int_equal(pkg_capacity_used(w.node[1].pkg, 1, 1), 2);
	assert_int_equal(pkg_capacity_used(w.node[1].pkg, 2, 1), 0);
	assert_command(E_CAPACITY, 1, DISABLE, .package = "a", .manual.maintenance = true);
	assert_int_equal(answer.other, 1);
	assert_command(DONE, 1, HALT, .package = "b");
	assert_command(DONE, 1, DISABLE, .package = "a", .manual.maintenance = true);
	conf->cluster.node[0].placement.capacity[1] = 0;
	story_configure();
	assert_command(E_CAPACITY, 1, MOVE, .package = "a", .manual.restart = true);
}

static void a_request_follows_its_package_through_a_new_configuration(void **state)
{
	story_form(2, "ab");
	assert_command(DONE, 2, HALT, .package = "a");
	w.halt_ns = 300 * MS;
	request(2, HALT, .package = "b");
	wait_ms(100);
	conf->package[A] = conf->package[B];
	conf->package_count = 1;
	story_configure();
	feed(1, &(struct pkg_event){ PKG_HALT_DONE, .done = { .package = 0, .run = 1 } });
	assert_int_equal(result_awaited(), PKG_DONE);
	assert_int_equal(answer.package, 0);
}

static void a_move_is_refused_if_a_preference_would_undo_it_at_once(void **state)
{
	story_begin(3, "abc");
	avoids(B, A);
	needs(C, B, CONF_ANY_NODE);
	conf->package[C].auto_run = false;
	world_form();
	assert_places("1 2 -");
	assert_command(E_FAILBACK, 3, MOVE, .package = "b", .node = 1);
	assert_answer(B, 2);
	assert_command(DONE, 3, DISABLE, .package = "b", .node = 2);
	assert_command(E_FAILBACK, 3, MOVE, .package = "b", .node = 1);
	assert_answer(B, 3);
	/* No preference moves a package that another one needs. */
	assert_command(DONE, 3, RUN, .package = "c");
	assert_command(DONE, 3, MOVE, .package = "b", .node = 1);
}

static void failback_refuses_a_move_only_if_it_would_take_the_package_back(void **state)
{
	for (u16 priority = 1; priority <= 3; priority += 2) {
		story_begin(3, "ab");
		needs(A, B, CONF_SAME_NODE);
		conf->package[A].failback_policy = CONF_FAILBACK_AUTOMATIC;
		conf->package[A].priority = priority;
		conf->package[B].priority = 2;
		world_form();
		request(3, MOVE, .package = "a", .node = 2);
		assert_int_equal(result_awaited(), priority < 2 ? PKG_E_FAILBACK : PKG_DONE);
	}
	for (u16 node = 2; node <= 3; node++) {
		story_begin(3, "a");
		conf->package[A].failback_policy = CONF_FAILBACK_AUTOMATIC;
		conf->package[A].failover_policy = CONF_SITE_PREFERRED_MANUAL;
		for (u16 i = 0; i < 3; i++)
			conf->cluster.node[i].placement.site_number = 1 + i / 2;
		world_form();
		request(3, MOVE, .package = "a", .node = node);
		assert_int_equal(result_awaited(), node == 2 ? PKG_E_FAILBACK : PKG_DONE);
	}
}

static void a_move_is_refused_if_it_strands_a_package_that_needs_another_node(void **state)
{
	for (int choice = 0; choice < 2; choice++) {
		story_begin(3, "ab");
		needs(B, A, CONF_DIFFERENT_NODE);
		nodes_set(B, choice ? "23" : "2");
		world_form();
		request(3, MOVE, .package = "a", .node = 2);
		assert_int_equal(result_awaited(), choice ? PKG_DONE : PKG_E_STRANDS);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_ordinary_packages_need_force_to_halt_a_node_or_the_cluster),
		cmocka_unit_test(a_leave_is_undone_when_the_last_command_for_it_is_gone),
		cmocka_unit_test(a_cancelled_cluster_halt_is_undone_and_other_requests_go_on),
		cmocka_unit_test(progress_is_told_of_the_packages_that_a_command_concerns),
		cmocka_unit_test(a_request_goes_to_a_new_coordinator_at_once),
		cmocka_unit_test(a_request_whose_reply_is_lost_is_done_once_and_succeeds),
		cmocka_unit_test(a_repeated_start_does_not_take_a_run_on_another_node_for_its_own),
		cmocka_unit_test(commands_that_meet_the_same_work_share_it),
		cmocka_unit_test(a_halt_during_a_failover_keeps_the_package_down),
		cmocka_unit_test(a_command_for_the_wrong_node_or_state_is_refused),
		cmocka_unit_test(a_refusal_names_the_package_and_what_is_in_its_way),
		cmocka_unit_test(a_failed_move_names_the_package_that_failed_and_both_nodes),
		cmocka_unit_test(a_move_that_leaves_a_follower_down_says_so),
		cmocka_unit_test(a_failed_restart_names_the_package_its_node_and_the_step),
		cmocka_unit_test(a_switch_that_is_set_already_writes_no_record),
		cmocka_unit_test(a_node_that_a_failure_has_disabled_can_be_barred_by_hand),
		cmocka_unit_test(a_halted_instance_starts_when_its_node_is_enabled_and_not_before),
		cmocka_unit_test(commands_for_all_instances_take_each_instance_into_account),
		cmocka_unit_test(a_package_with_a_detached_instance_takes_no_command),
		cmocka_unit_test(a_drain_names_its_worst_outcome_and_the_node),
		cmocka_unit_test(a_drain_waits_for_the_packages_that_restart_with_a_drained_one),
		cmocka_unit_test(maintenance_mode_prevents_a_purge_only_on_its_nodes),
		cmocka_unit_test(maintenance_mode_ends_only_if_the_node_has_room),
		cmocka_unit_test(a_request_follows_its_package_through_a_new_configuration),
		cmocka_unit_test(a_move_is_refused_if_a_preference_would_undo_it_at_once),
		cmocka_unit_test(failback_refuses_a_move_only_if_it_would_take_the_package_back),
		cmocka_unit_test(a_move_is_refused_if_it_strands_a_package_that_needs_another_node),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
