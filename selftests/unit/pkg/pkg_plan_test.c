// SPDX-License-Identifier: GPL-2.0-or-later
/* Who gives way to whom, who waits for whom, and when the plan is made anew (pkg_plan.h). */
#include <pkg/pkg_ready.h>
#include <pkg/pkg_withdraw.h>

#include "pkg_story.h"

/* A digit for each package; 0 is no priority. */
static void priorities_set(const char *digits)
{
	for (u16 p = 0; digits[p]; p++)
		conf->package[p].priority = digits[p] - '0';
}

static void only_as_many_packages_give_way_as_needed_and_the_lowest_first(void **state)
{
	story_begin(1, "abcd");
	capacity_set(3, "2110");
	priorities_set("1324");
	conf->package[A].auto_run = false;
	world_form();
	assert_command(DONE, 1, ENABLE, .package = "a");
	assert_places("1 - 1 1");
	assert_int_equal(status(B).why, PKG_WHY_CAPACITY);
	assert_int_equal(status(B).fact.by, A + 1);
	assert_int_equal(w.node[1].halts[C] + w.node[1].halts[D], 0);
}

static void nobody_gives_way_while_another_node_has_room(void **state)
{
	for (int exclusion = 0; exclusion < 2; exclusion++) {
		story_begin(2, "ab");
		if (exclusion)
			excludes(A, B, CONF_SAME_NODE);
		else
			capacity_set(1, "11");
		priorities_set("12");
		conf->package[A].auto_run = false;
		world_form();
		assert_command(DONE, 1, ENABLE, .package = "a");
		assert_places("2 1");
	}
}

static void a_package_with_automatic_failback_clears_its_first_node_at_once(void **state)
{
	story_begin(2, "ab");
	capacity_set(1, "11");
	priorities_set("12");
	conf->package[A].auto_run = false;
	conf->package[A].failback_policy = CONF_FAILBACK_AUTOMATIC;
	world_form();
	assert_command(DONE, 1, ENABLE, .package = "a");
	assert_places("1 2");
	assert_int_equal(w.node[2].starts[A], 0);
}

static void a_package_keeps_its_place_for_a_successor_of_higher_priority(void **state)
{
	for (int higher = 0; higher < 2; higher++) {
		story_begin(1, "abc");
		capacity_set(1, "110");
		needs(C, B, CONF_SAME_NODE);
		priorities_set(higher ? "231" : "123");
		conf->package[A].auto_run = false;
		world_form();
		assert_command(DONE, 1, ENABLE, .package = "a");
		assert_places(higher ? "- 1 1" : "1 - -");
	}
}

static void a_group_goes_to_a_node_that_has_room_for_all_of_it(void **state)
{
	story_begin(2, "ab");
	capacity_set(2, "11");
	conf->cluster.node[0].placement.capacity[1] = 1;
	needs(A, B, CONF_SAME_NODE);
	priorities_set("12");
	world_form();
	assert_places("2 2");
}

static void instances_are_placed_after_the_failover_package_that_they_need(void **state)
{
	story_begin(2, "Abc");
	needs(A, B, CONF_ANY_NODE);
	capacity_set(1, "101");
	priorities_set("021");
	world_form();
	assert_places("2 1 1");
}

static void of_two_that_a_new_configuration_excludes_the_lower_priority_moves(void **state)
{
	story_begin(2, "ab");
	priorities_set("21");
	world_form();
	excludes(A, B, CONF_SAME_NODE);
	story_configure();
	assert_places("2 1");
	assert_int_equal(w.node[1].halts[B], 0);
}

static void a_site_counts_more_than_the_order_of_nodes_and_than_a_preference(void **state)
{
	story_begin(3, "ab");
	conf->package[A].failover_policy = CONF_SITE_PREFERRED;
	for (u16 i = 0; i < 3; i++)
		conf->cluster.node[i].placement.site_number = 1 + i % 2;
	nodes_set(B, "3");
	avoids(A, B);
	world_form();
	service_exit(1, A, 0);
	assert_places("3 3");
}

static void a_halt_does_not_wait_for_a_successor_that_will_not_halt(void **state)
{
	for (int kind = 0; kind < 3; kind++) {
		story_begin(2, "ab");
		needs(B, A, CONF_ANY_NODE);
		nodes_set(B, "2");
		conf->package[A].successor_halt_timeout_ns = 60000 * MS;
		world_form();
		if (kind == 0)
			halt_fail(B, 2);
		else if (kind == 1)
			assert_command(DONE, 1, ENABLE, .package = "b", .manual.maintenance = true);
		else
			detach_node(2);
		service_exit(1, A, 0);
		wait_ms(300);
		assert_int_equal(w.node[1].halts[A], 1);
	}
}

static void a_start_is_taken_back_when_what_it_needs_halts(void **state)
{
	story_begin(2, "ab");
	needs(B, A, CONF_SAME_NODE);
	w.start_ns = 300 * MS;
	world_form();
	wait_ms(200);
	assert_int_equal(status(B).state, PKG_STARTING);
	service_exit(1, A, 0);
	wait_ms(100);
	assert_int_equal(w.node[1].halts[B], 1);
}

static void a_detached_package_serves_its_successors_while_its_node_is_away(void **state)
{
	story_begin(3, "ab");
	needs(B, A, CONF_ANY_NODE);
	nodes_set(A, "2");
	world_form();
	detach_node(2);
	w.node[2].member = false;
	world_notice();
	wait_ms(TAKEOVER_MS);
	assert_places("2 1");
	assert_int_equal(w.node[1].halts[B], 0);
}

static void a_node_whose_disk_fails_comes_before_one_whose_disk_hangs(void **state)
{
	story_form(3, "a");
	pkg_withdraw_expect(w.node[1].pkg, 2, true, true);
	pkg_withdraw_expect(w.node[1].pkg, 3, true, false);
	service_exit(1, A, 0);
	assert_places("3");
}

static void a_party_avoids_a_node_that_is_not_ready_for_a_wanted_member(void **state)
{
	for (int wanted = 0; wanted < 2; wanted++) {
		story_begin(3, "ab");
		needs(B, A, CONF_SAME_NODE);
		conf->package[B].auto_run = wanted;
		world_form();
		pkg_ready_set(w.node[2].pkg, B, false);
		wake(2);
		wait_ms(20);
		service_exit(1, A, 0);
		assert_places(wanted ? "3 3" : "2 -");
	}
}

static void a_failback_and_a_preference_act_as_soon_as_the_files_agree(void **state)
{
	for (int failback = 0; failback < 2; failback++) {
		story_begin(2, "ab");
		nodes_set(A, "21");
		nodes_set(B, "1");
		if (failback)
			conf->package[A].failback_policy = CONF_FAILBACK_AUTOMATIC;
		else
			avoids(A, B);
		node_boot(1);
		world_view(2);
		assert_places("1 1");
		node_boot(2);
		pkg_ready_expect(w.node[2].pkg);
		world_view(6);
		wait_ms(1500);
		assert_places("1 1");
		pkg_ready_agree(w.node[2].pkg, A, 1, 60000 * MS);
		wake(2);
		assert_places("2 1");
	}
}

static u64 plan_made_ns(void)
{
	return w.node[1].pkg->plan.made_ns;
}

/* With many packages a plan for each record would take the coordinator too long. */
static void expected_results_need_no_new_plan_while_other_packages_are_busy(void **state)
{
	u64 made_ns;

	story_form(2, "abc");
	/* So its start leaves AUTO_RUN as it is. */
	assert_command(DONE, 1, DISABLE, .package = "b");
	assert_command(DONE, 1, HALT, .package = "b");
	w.halt_ns = 3000 * MS;
	request(1, HALT, .package = "c");
	wait_ms(20);
	w.halt_ns = w.start_ns = 100 * MS;
	request(1, HALT, .package = "a");
	request(1, RUN, .package = "b");
	wait_ms(50);
	made_ns = plan_made_ns();
	assert_places("- 1 -");
	assert_int_equal(plan_made_ns(), made_ns);
	world_run(PKG_REPLAN_NS);
	assert_int_equal(plan_made_ns(), made_ns + PKG_REPLAN_NS);

	story_form(2, "a");
	w.halt_ns = 100 * MS;
	request(1, HALT, .package = "a");
	wait_ms(50);
	made_ns = plan_made_ns();
	wait_ms(100);
	assert_true(plan_made_ns() > made_ns);
}

static void a_party_that_cannot_go_back_stays_where_it_runs(void **state)
{
	story_begin(3, "ab");
	needs(B, A, CONF_SAME_NODE);
	world_form();
	w.start_ns = 100 * MS;
	w.starts_end[2][B] = PKG_RESTART;
	request(3, MOVE, .package = "a", .node = 2);
	wait_ms(50);
	need(1, A, PKG_NEED_START, false);
	assert_int_not_equal(result_awaited(), PKG_DONE);
	wait_ms(500);
	assert_int_equal(w.node[2].halts[A], 0);
}

static void a_target_that_fails_during_the_halt_sends_the_whole_party_back(void **state)
{
	story_begin(3, "abc");
	needs(B, A, CONF_SAME_NODE);
	needs(C, B, CONF_SAME_NODE);
	world_form();
	assert_command(DONE, 3, MOVE, .package = "c", .node = 2);
	w.halt_ns = 100 * MS;
	request(1, MOVE, .package = "b", .node = 3);
	wait_ms(50);
	assert_int_equal(status(A).move, PKG_MOVE_OUT);
	need(3, C, PKG_NEED_START, false);
	assert_int_equal(result_awaited(), PKG_E_NOT_MOVED);
	assert_int_equal(answer.node, 3);
	assert_places("2 2 2");
}

static void a_restart_is_shown_until_the_package_runs_again(void **state)
{
	story_form(2, "aB");
	w.halt_ns = w.start_ns = 100 * MS;
	request(2, MOVE, .package = "a", .manual.restart = true);
	for (int ms = 50; ms < 300; ms += 100) {
		wait_ms(ms == 50 ? 50 : 100);
		assert_int_equal(status(A).restart, ms < 200);
	}
	assert_command(DONE, 1, MOVE, .package = "b", .node = 2, .manual.restart = true);
	assert_places("1 12");
	request(1, MOVE, .package = "b", .node = 2, .manual.restart = true);
	wait_ms(50);
	need(2, B, PKG_NEED_START, false);
	assert_int_equal(result_awaited(), PKG_E_NOT_RESTARTED);
	assert_answer(B, 2);
}

static void maintenance_mode_calls_off_a_move(void **state)
{
	story_form(2, "a");
	w.halt_ns = 100 * MS;
	request(2, MOVE, .package = "a");
	wait_ms(20);
	assert_command(DONE, 1, ENABLE, .package = "a", .manual.maintenance = true);
	assert_places("-");
}

static void a_drain_takes_along_what_starts_there_or_halts_as_a_successor(void **state)
{
	story_begin(2, "ab");
	needs(B, A, CONF_SAME_NODE);
	conf->package[A].auto_run = conf->package[B].auto_run = false;
	world_form();
	assert_command(DONE, 2, RUN, .package = "a");
	w.start_ns = 200 * MS;
	request(2, RUN, .package = "b");
	wait_ms(50);
	assert_command(DONE, 2, STANDBY, .node = 1);
	assert_places("2 2");

	story_form(2, "a");
	assert_command(DONE, 2, DISABLE, .package = "a");
	w.halt_ns = 200 * MS;
	request(2, MOVE, .package = "a", .manual.restart = true);
	wait_ms(50);
	assert_command(DONE, 2, STANDBY, .node = 1);
	assert_places("2");
}

static void a_drain_waits_for_a_place_and_then_names_what_stays_down(void **state)
{
	u64 asked_ns;

	story_form(2, "a");
	need(2, A, PKG_NEED_START, false);
	wait_ms(20);
	asked_ns = w.now_ns;
	assert_command(E_STAYS_DOWN, 2, STANDBY, .node = 1);
	assert_answer(A, 1);
	assert_true(w.now_ns - asked_ns >= PKG_DRAIN_WAIT_NS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_as_many_packages_give_way_as_needed_and_the_lowest_first),
		cmocka_unit_test(nobody_gives_way_while_another_node_has_room),
		cmocka_unit_test(a_package_with_automatic_failback_clears_its_first_node_at_once),
		cmocka_unit_test(a_package_keeps_its_place_for_a_successor_of_higher_priority),
		cmocka_unit_test(a_group_goes_to_a_node_that_has_room_for_all_of_it),
		cmocka_unit_test(instances_are_placed_after_the_failover_package_that_they_need),
		cmocka_unit_test(of_two_that_a_new_configuration_excludes_the_lower_priority_moves),
		cmocka_unit_test(a_site_counts_more_than_the_order_of_nodes_and_than_a_preference),
		cmocka_unit_test(a_halt_does_not_wait_for_a_successor_that_will_not_halt),
		cmocka_unit_test(a_start_is_taken_back_when_what_it_needs_halts),
		cmocka_unit_test(a_detached_package_serves_its_successors_while_its_node_is_away),
		cmocka_unit_test(a_node_whose_disk_fails_comes_before_one_whose_disk_hangs),
		cmocka_unit_test(a_party_avoids_a_node_that_is_not_ready_for_a_wanted_member),
		cmocka_unit_test(a_failback_and_a_preference_act_as_soon_as_the_files_agree),
		cmocka_unit_test(expected_results_need_no_new_plan_while_other_packages_are_busy),
		cmocka_unit_test(a_party_that_cannot_go_back_stays_where_it_runs),
		cmocka_unit_test(a_target_that_fails_during_the_halt_sends_the_whole_party_back),
		cmocka_unit_test(a_restart_is_shown_until_the_package_runs_again),
		cmocka_unit_test(maintenance_mode_calls_off_a_move),
		cmocka_unit_test(a_drain_takes_along_what_starts_there_or_halts_as_a_successor),
		cmocka_unit_test(a_drain_waits_for_a_place_and_then_names_what_stays_down),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
