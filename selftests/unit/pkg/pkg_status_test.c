// SPDX-License-Identifier: GPL-2.0-or-later
/* What the status of a package and the shell's other queries say (pkg.h, pkg_run.h). */
#include <pkg/pkg_amend.h>
#include <pkg/pkg_cause.h>
#include <pkg/pkg_preview.h>

#include "pkg_story.h"

static struct pkg_status instance(u16 package, u16 node)
{
	struct pkg_status one;

	assert_int_equal(pkg_status_on(w.node[w.view.coordinator].pkg, package, node, &one), 0);
	return one;
}

#define assert_names(function, count) do {					\
	for (int i = 0; i < (count); i++)					\
		assert_string_not_equal(function(i) ?: "unknown", "unknown");	\
	assert_string_equal(function(count), "unknown");			\
} while (0)

static void every_number_has_a_name(void **state)
{
	assert_names(pkg_state_name, PKG_HALT_FAILED + 1);
	assert_names(pkg_status_name, PKG_STATUS_UNKNOWN);
	assert_names(pkg_reason_name, PKG_WHY_COUNT);
	assert_names(pkg_reason_id, PKG_WHY_COUNT);
	assert_names(pkg_result_name, PKG_RESULTS);
	assert_names(pkg_effect_name, PKG_EFFECTS);
}

static void only_a_failure_makes_a_package_failed(void **state)
{
	story_begin(2, "abcd");
	nodes_set(C, "1");
	world_form();
	assert_false(status(A).failed);
	assert_command(DONE, 2, HALT, .package = "a");
	assert_false(status(A).failed);
	assert_int_equal(status(A).last_halt_failed_node, 0);
	w.failed_step = PKG_STEP_ADDRESS;
	halt_fail(B, 1);
	assert_true(status(B).failed);
	assert_int_equal(status(B).last_halt_failed_node, 1);
	assert_int_equal(status(B).fact.step, PKG_STEP_ADDRESS);
	service_exit(1, C, 1);
	service_exit(1, D, 0);
	assert_places("- - - 2");
	assert_true(status(C).failed);
	assert_int_equal(status(C).fact.service, 2);
	assert_false(status(D).failed);
	assert_int_equal(status(D).last_halt_failed_node, 0);
	w.start_outcome[A] = PKG_NO_RESTART;
	w.failed_step = PKG_STEP_MODULE;
	assert_command(E_RUN_FAILED, 2, RUN, .package = "a");
	assert_int_equal(answer.fact.step, PKG_STEP_MODULE);
}

static void a_lost_node_is_the_cause_unless_the_package_was_halting_anyway(void **state)
{
	story_form(3, "abcd");
	assert_command(DONE, 2, DISABLE, .package = "b");
	w.halt_ns = 5000 * MS;
	request(2, HALT, .package = "c");
	service_exit(1, D, 0);
	wait_ms(100);
	w.node[1].member = false;
	w.node[1].dies_ns = w.now_ns + 500 * MS;
	world_notice();
	assert_int_equal(status(A).status, PKG_STATUS_RELOCATE_WAIT);
	assert_int_equal(status(A).why, PKG_WHY_NODE_LOST);
	assert_int_equal(status(A).fact.node, 1);
	assert_int_not_equal(status(B).status, PKG_STATUS_RELOCATE_WAIT);
	wait_ms(TAKEOVER_MS);
	assert_places("2 - - 2");
	assert_int_equal(status(A).why, PKG_WHY_NODE_LOST);
	assert_int_equal(status(C).why, PKG_WHY_ADMIN);
	assert_int_equal(status(D).why, PKG_WHY_NODE_LOST);
	assert_int_equal(status(A).fact.by, 0);
}

static void a_reset_is_shown_for_its_run_and_named_as_the_cause_of_the_others(void **state)
{
	story_begin(3, "ab");
	conf->package[B].service[0].fail_fast = true;
	world_form();
	story_age();
	assert_command(DONE, 2, DISABLE, .package = "b");
	service_exit(1, B, 0);
	wait_ms(100);
	assert_true(w.node[1].toc);
	world_notice();
	wait_ms(TAKEOVER_MS);
	assert_int_equal(status(A).fact.by, B + 1);
	assert_int_equal(status(B).reset, PKG_RESET_NOW);
	assert_int_equal(status(B).why, PKG_WHY_SERVICE);
	assert_command(DONE, 2, ENABLE, .package = "b", .node = 1);
	assert_int_equal(status(B).resets, 1);
	assert_command(DONE, 2, ENABLE, .package = "b");
	assert_places("2 2");
	assert_int_equal(status(B).reset, PKG_RESET_NONE);
	assert_int_equal(status(B).resets, 0);
}

static void restarts_and_the_last_exit_are_shown_while_the_package_runs(void **state)
{
	story_begin(2, "a");
	conf->package[A].service[0].restart = conf->package[A].service[1].restart = 5;
	w.leader = 2;
	world_form();
	w.exit_status = 3 << 8;
	for (u16 service = 0; service < 2; service++) {
		service_exit(1, A, service);
		wait_ms(20);
		feed(1, &(struct pkg_event){ PKG_SERVICES_COMING,
					     .coming = { A, 1, 1 << service } });
		wait_ms(50);
		assert_int_equal(status(A).status, PKG_STATUS_RESTARTING);
		assert_true(status(A).failing >> service & 1);
		assert_int_equal(status(A).restarts[service], 1);
		assert_int_equal(status(A).fact.service, service + 1);
		assert_int_equal(status(A).fact.status, 3 << 8);
		wait_ms(1500);
	}
	w.halt_ns = 300 * MS;
	request(2, HALT, .package = "a");
	wait_ms(100);
	assert_int_equal(status(A).failing, 0);
}

static void unmet_dependencies_are_those_of_its_node_or_of_all_its_nodes(void **state)
{
	story_begin(3, "abcD");
	nodes_set(A, "2");
	nodes_set(B, "3");
	nodes_set(C, "12");
	needs(C, A, CONF_SAME_NODE);
	needs(C, B, CONF_SAME_NODE);
	needs(D, A, CONF_DIFFERENT_NODE);
	world_form();
	assert_places("2 3 - 13");
	assert_int_equal(status(C).unmet, 2);
	assert_int_equal(instance(D, 1).unmet, 0);
	assert_int_equal(instance(D, 2).unmet, 1);
	assert_int_equal(instance(D, 2).instance, 2);
	assert_int_equal(instance(D, 2).status, PKG_STATUS_START_WAIT);
	assert_int_equal(instance(A, 2).instance, 0);
	assert_command(DONE, 2, HALT, .package = "a");
	assert_int_equal(status(C).unmet, 3);
	assert_int_equal(status(C).waits.result, PKG_E_DEPENDENCY);
	assert_int_equal(status(C).waits.node, 0);

	story_begin(2, "ab");
	excludes(A, B, CONF_SAME_NODE);
	nodes_set(A, "1");
	world_form();
	assert_int_equal(status(A).unmet + status(B).unmet, 0);
	assert_command(DONE, 2, DISABLE, .package = "b", .node = 2);
	service_exit(2, B, 0);
	assert_places("1 -");
	assert_int_equal(status(B).unmet, 0);
}

static void a_waiting_package_names_the_node_where_it_is_closest_to_a_start(void **state)
{
	story_begin(3, "ab");
	needs(B, A, CONF_SAME_NODE);
	nodes_set(A, "2");
	conf->package[B].auto_run = false;
	world_form();
	assert_command(DONE, 2, DISABLE, .package = "b", .node = 2);
	assert_command(DONE, 2, ENABLE, .package = "b");
	assert_int_equal(status(B).waits.result, PKG_E_SWITCHING);
	assert_int_equal(status(B).waits.node, 2);
	need(2, B, PKG_NEED_SUBNET, false);
	wait_ms(20);
	assert_command(DONE, 2, ENABLE, .package = "b", .node = 2);
	assert_int_equal(status(B).waits.result, PKG_E_NODE_UNABLE);
	assert_command(DONE, 2, HALT_CLUSTER, .force = true);
	assert_int_equal(status_at(2, A).waits.result, PKG_E_HALTING);

	story_begin(2, "a");
	conf->package[A].failover_policy = CONF_SITE_PREFERRED_MANUAL;
	for (u16 i = 0; i < 2; i++)
		conf->cluster.node[i].placement.site_number = 1 + i;
	world_form();
	service_exit(1, A, 0);
	assert_places("-");
	assert_int_equal(status(A).waits.result, PKG_E_SITE);
	assert_command(E_SITE, 2, RUN, .package = "a");
}

static void every_member_names_what_a_node_lacks(void **state)
{
	story_begin(3, "ab");
	nodes_set(A, "2");
	nodes_set(B, "2");
	conf->package[A].auto_run = conf->package[B].auto_run = false;
	world_form();
	need(2, A, PKG_NEED_SUBNET, false);
	need(2, B, PKG_NEED_START, false);
	wait_ms(2000);
	assert_command(DONE, 1, ENABLE, .package = "a");
	assert_command(DONE, 1, ENABLE, .package = "b");
	for (u16 node = 1; node <= 3; node++) {
		struct pkg_status a = status_at(node, A);

		assert_int_equal(a.waits.result, PKG_E_NODE_UNABLE);
		assert_int_equal(a.waits.other, PKG_LACK_SUBNET);
		assert_int_equal(pkg_outlook_next(&a), PKG_NEXT_WAIT);
		assert_int_equal(status_at(node, B).waits.other, PKG_LACK_RESOURCE);
	}
}

static void a_retry_is_told_for_the_nodes_that_it_will_enable(void **state)
{
	struct pkg_status now;

	story_begin(3, "a");
	conf->package[A].recovery_policy = CONF_RECOVERY_AUTOMATIC;
	world_form();
	assert_command(DONE, 1, DISABLE, .package = "a", .node = 3);
	service_exit(1, A, 0);
	assert_places("2");
	now = status(A);
	assert_int_not_equal(pkg_outlook_until(&now, 1), PKG_UNTIL_RETRY);
	assert_int_equal(pkg_outlook_next(&now), PKG_NEXT_NOTHING);
	service_exit(2, A, 0);
	assert_places("-");
	now = status_at(3, A);
	assert_int_equal(pkg_outlook_next(&now), PKG_NEXT_RETRY);
	assert_int_equal(pkg_outlook_until(&now, 1), PKG_UNTIL_RETRY);
	assert_int_equal(pkg_outlook_until(&now, 2), PKG_UNTIL_RETRY);
	assert_int_equal(pkg_outlook_until(&now, 3), PKG_UNTIL_COMMAND);
	wait_ms(now.retry_s * 1000 + 100);
	assert_places("1");
}

static void the_instance_that_has_failed_speaks_for_a_package_that_is_down(void **state)
{
	story_form(3, "A");
	assert_command(DONE, 1, DISABLE, .package = "a", .node = 3);
	assert_int_equal(status(A).barred[0], 4);
	service_exit(2, A, 0);
	assert_places("13");
	assert_int_equal(status(A).barred[0], 4);
	assert_command(DONE, 1, HALT, .package = "a", .node = 1);
	assert_command(DONE, 1, HALT, .package = "a", .node = 3);
	assert_true(status(A).failed);
	assert_int_equal(status(A).instance, 2);

	story_form(3, "A");
	w.halt_ns = 300 * MS;
	request(1, STANDBY, .node = 2);
	wait_ms(100);
	assert_int_equal(instance(A, 2).status, PKG_STATUS_HALTING);
	assert_int_equal(result_awaited(), PKG_DONE);
	assert_int_equal(instance(A, 2).status, PKG_STATUS_DOWN);
}

static void an_instance_stuck_on_a_removed_node_is_shown_until_it_is_halted(void **state)
{
	for (int runs = 0; runs < 2; runs++) {
		story_form(3, "A");
		if (!runs)
			assert_command(DONE, 1, HALT, .package = "a", .node = 1);
		assert_command(DONE, 1, HALT, .package = "a", .node = 2);
		nodes_set(A, "12");
		w.halt_outcome[A] = PKG_NO_RESTART;
		story_configure();
		wait_ms(100);
		assert_int_equal(status(A).last_halt_failed_node, 3);
		assert_int_equal(status(A).status,
				 runs ? PKG_STATUS_PARTIALLY_DOWN : PKG_STATUS_DOWN);
		assert_int_equal(instance(A, 3).state, PKG_HALT_FAILED);
		assert_int_equal(instance(A, 2).state, PKG_HALTED);
		assert_command(DONE, 2, HALT, .package = "a", .node = 3);
		assert_places(runs ? "1" : "-");
		assert_int_equal(status(A).last_halt_failed_node, 0);
	}
}

static void a_package_that_is_added_later_says_so(void **state)
{
	story_form(2, "a");
	assert_int_equal(status(A).why, PKG_WHY_CLUSTER_START);
	package_add("b");
	pkg_configure(w.node[1].pkg, conf);
	pkg_configure(w.node[1].pkg, conf);
	wait_ms(100);
	assert_int_equal(status(B).why, PKG_WHY_ADDED);
	/* The second node has the record already, and can tell of it only now. */
	story_forget();
	pkg_configure(w.node[2].pkg, conf);
	wake(2);
	assert_int_equal(story.actions[PKG_CHANGED], 1);
	assert_int_equal(story.last[PKG_CHANGED].package, B);

	story_begin(1, "a");
	node_boot(1);
	story_configure();
	world_view(2);
	wait_ms(100);
	assert_int_equal(status(A).why, PKG_WHY_CLUSTER_START);
}

static void the_shell_knows_what_may_be_active_on_its_node(void **state)
{
	struct pkg *pkg;

	story_begin(2, "a");
	w.start_ns = w.halt_ns = 300 * MS;
	world_form();
	pkg = w.node[1].pkg;
	assert_true(pkg_run_up(pkg, A));
	assert_int_equal(pkg_run_here(pkg, A), 1);
	assert_false(pkg_node_active(w.node[2].pkg));
	wait_ms(300);
	assert_false(status(A).was_detached);
	halt_fail(A, 1);
	assert_false(pkg_run_up(pkg, A));
	assert_int_equal(pkg_run_here(pkg, A), 1);
	assert_true(pkg_node_active(pkg));
	assert_false(pkg_node_active(w.node[2].pkg));
	assert_command(DONE, 1, HALT, .package = "a");
	assert_int_equal(pkg_run_here(pkg, A), 0);
	assert_false(pkg_node_active(pkg));
	w.start_outcome[A] = PKG_NO_RESTART;
	assert_command(E_RUN_FAILED, 1, RUN, .package = "a");
	assert_int_equal(pkg_run_here(pkg, A), 0);
}

static void a_run_that_no_record_has_is_halted_as_a_failure(void **state)
{
	story_form(2, "a");
	w.halt_ns = 300 * MS;
	w.node[2].truth[A] = (struct truth){ .is = UP, .run = 7, .services = 3 };
	assist_down(2);
	assist_up(2);
	assert_false(pkg_node_idle(w.node[2].pkg));
	assert_int_equal(w.node[2].halt_reason[A], PKG_HALT_FAILURE);
	wait_ms(400);
	assert_int_equal(w.node[2].halts[A], 1);
	assert_true(pkg_node_idle(w.node[2].pkg));
	assert_command(DONE, 1, HALT, .package = "a");
	assert_int_equal(w.node[1].halt_reason[A], PKG_HALT_USER);
}

static void a_partial_start_is_undone_in_part(void **state)
{
	story_form(2, "a");
	assert_command(DONE, 2, HALT, .package = "a");
	assert_command(DONE, 2, ENABLE, .package = "a", .manual.maintenance = true);
	assert_command(DONE, 2, RUN, .package = "a", .manual.omit = 1);
	assert_command(DONE, 2, HALT, .package = "a");
	assert_int_equal(story.last[PKG_HALT].omit, 1);
}

static void a_service_that_ended_while_cmsrvassistd_was_away_is_restarted(void **state)
{
	story_begin(2, "a");
	conf->package[A].service[1].restart = 5;
	world_form();
	assist_down(1);
	w.node[1].truth[A].services = 1;
	assist_up(1);
	wait_ms(1500);
	assert_int_equal(w.node[1].truth[A].services, 3);
	assert_int_equal(status(A).restarts[1], 1);
}

static void a_need_that_fails_during_a_start_moves_the_package(void **state)
{
	story_begin(2, "a");
	w.start_ns = 300 * MS;
	world_form();
	need(1, A, PKG_NEED_SUBNET, false);
	wait_ms(600);
	assert_places("2");
	assert_int_equal(status(A).why, PKG_WHY_SUBNET);
}

static void only_a_part_that_cannot_be_stopped_fails_an_amended_package(void **state)
{
	for (enum pkg_amended how = PKG_AMENDED_NOT; how <= PKG_AMENDED_KEPT; how++) {
		bool takes = how != PKG_AMENDED_NOT && how != PKG_AMENDED_KEPT;

		story_begin(2, "a");
		conf->package[A].service[1].restart = 5;
		world_form();
		service_exit(1, A, 1);
		wait_ms(50);
		conf->package[A].service_count = 1;
		story_configure();
		pkg_amend_begin(w.node[1].pkg, A);
		assert_int_equal(pkg_amend_end(w.node[1].pkg, A, how), takes);
		wake(1);
		wait_ms(100);
		assert_int_equal(w.node[1].halts[A], how >= PKG_AMENDED_STUCK);
		if (how < PKG_AMENDED_STUCK)
			assert_int_equal(status(A).restarts[1], !takes);
	}
}

static void a_run_of_the_former_type_is_cleared_before_the_new_type_starts(void **state)
{
	for (int enable = 0; enable < 2; enable++) {
		story_form(2, "a");
		conf->package[A].type = CONF_MULTI_NODE;
		w.halt_ns = 100 * MS;
		w.halt_outcome[A] = PKG_NO_RESTART;
		story_configure();
		wait_ms(50);
		assert_int_equal(status(A).state, PKG_HALTING);
		wait_ms(100);
		assert_int_equal(instance(A, 1).state, PKG_HALT_FAILED);
		assert_int_equal(instance(A, 2).state, PKG_HALTED);
		assert_command(E_HALT_FAILED, 2, RUN, .package = "a", .node = 2);
		assert_answer(A, 1);
		if (enable) {
			w.node[1].truth[A].is = NOTHING;
			assert_command(DONE, 2, ENABLE, .package = "a");
		} else {
			assert_command(DONE, 2, HALT, .package = "a");
		}
		assert_places(enable ? "12" : "-");
	}
}

static void the_cause_stays_with_its_service_when_the_services_are_reordered(void **state)
{
	struct conf_service first;

	story_form(1, "a");
	service_exit(1, A, 1);
	assert_places("-");
	first = conf->package[A].service[0];
	conf->package[A].service[0] = conf->package[A].service[1];
	conf->package[A].service[1] = first;
	story_configure();
	assert_int_equal(status(A).fact.service, 1);
	assert_command(DONE, 1, DISABLE, .package = "a");
	assert_int_equal(status(A).fact.service, 1);
}

static void a_service_that_ends_during_the_start_has_run_for_no_time(void **state)
{
	story_begin(1, "a");
	w.start_ns = 500 * MS;
	world_form();
	feed(1, &(struct pkg_event){ PKG_SERVICE_EXIT, .exited = { A, 1, 1 } });
	assert_places("-");
	assert_int_equal(status(A).fact.ran_ms, 0);
}

static void a_new_cmcld_goes_on_with_the_recorded_restarts_of_a_detached_run(void **state)
{
	story_begin(2, "a");
	nodes_set(A, "2");
	conf->package[A].service[0].restart = 5;
	world_form();
	service_exit(2, A, 0);
	wait_ms(1500);
	detach_node(2);
	w.node[2].member = false;
	world_notice();
	w.node[2].incarnation = ++w.incarnations;
	w.node[2].applied = 0;
	pkg_init(w.node[2].pkg, 2, w.node[2].incarnation, WAIT_NS);
	pkg_configure(w.node[2].pkg, conf);
	world_view(6);
	assist_up(2);
	assert_places("2");
	assert_int_equal(status(A).status, PKG_STATUS_UP);
	assert_int_equal(status(A).restarts[0], 1);
}

static void a_record_with_flags_that_exclude_each_other_is_found(void **state)
{
	assert_null(pkg_flags_fault(&(struct pkg_record){ PKG_RUNNING, .owner = 1 }));
	assert_string_equal(pkg_flags_fault(&(struct pkg_record){ PKG_HALTED, .owner = 1 }),
			    "OWNER");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_number_has_a_name),
		cmocka_unit_test(only_a_failure_makes_a_package_failed),
		cmocka_unit_test(a_lost_node_is_the_cause_unless_the_package_was_halting_anyway),
		cmocka_unit_test(a_reset_is_shown_for_its_run_and_named_as_the_cause_of_the_others),
		cmocka_unit_test(restarts_and_the_last_exit_are_shown_while_the_package_runs),
		cmocka_unit_test(unmet_dependencies_are_those_of_its_node_or_of_all_its_nodes),
		cmocka_unit_test(a_waiting_package_names_the_node_where_it_is_closest_to_a_start),
		cmocka_unit_test(every_member_names_what_a_node_lacks),
		cmocka_unit_test(a_retry_is_told_for_the_nodes_that_it_will_enable),
		cmocka_unit_test(the_instance_that_has_failed_speaks_for_a_package_that_is_down),
		cmocka_unit_test(an_instance_stuck_on_a_removed_node_is_shown_until_it_is_halted),
		cmocka_unit_test(a_package_that_is_added_later_says_so),
		cmocka_unit_test(the_shell_knows_what_may_be_active_on_its_node),
		cmocka_unit_test(a_run_that_no_record_has_is_halted_as_a_failure),
		cmocka_unit_test(a_partial_start_is_undone_in_part),
		cmocka_unit_test(a_service_that_ended_while_cmsrvassistd_was_away_is_restarted),
		cmocka_unit_test(a_need_that_fails_during_a_start_moves_the_package),
		cmocka_unit_test(only_a_part_that_cannot_be_stopped_fails_an_amended_package),
		cmocka_unit_test(a_run_of_the_former_type_is_cleared_before_the_new_type_starts),
		cmocka_unit_test(the_cause_stays_with_its_service_when_the_services_are_reordered),
		cmocka_unit_test(a_service_that_ends_during_the_start_has_run_for_no_time),
		cmocka_unit_test(a_new_cmcld_goes_on_with_the_recorded_restarts_of_a_detached_run),
		cmocka_unit_test(a_record_with_flags_that_exclude_each_other_is_found),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
