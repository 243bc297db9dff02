// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What the nodes send and propose, and when.  Everything is repeated in the end, so a wrong
 * message costs only time and load, and the tests of where packages run do not notice it.
 */
#include <pkg/pkg_ready.h>

#include "pkg_story.h"

static void unit_add(u16 package)
{
	snprintf(conf->pool + 1, 31, "a.service");
	conf->pool_used = 32;
	item_set(package, (struct conf_item){ .tag = CONF_TAG_SERVICE_UNIT, .service = 2,
					      .value = 1 });
}

/* Return: the statuses that were sent in five periods, in which nothing else has happened. */
static u32 statuses_at_rest(void)
{
	u32 all = 0;

	story_forget();
	world_skip(5 * PKG_STATUS_NS);
	for (int type = 0; type < STORY_TYPES; type++)
		all += story.actions[type];
	assert_int_equal(all, story.messages[PKG_MSG_STATUS]);
	for (u16 n = 1; n <= w.nodes; n++)
		assert_true(pkg_deadline_ns(w.node[n].pkg) > w.now_ns);
	return all;
}

static void at_rest_each_member_only_sends_its_status_to_the_coordinator(void **state)
{
	story_begin(3, "aBcd");
	unit_add(A);
	nodes_set(A, "231");
	needs(C, B, CONF_SAME_NODE);
	conf->package[D].auto_run = false;
	world_form();
	world_skip(PKG_PROBE_WAIT_NS);
	assert_int_equal(statuses_at_rest(), 2 * 5);
}

static void a_member_that_cannot_take_a_package_tells_all(void **state)
{
	for (int cause = 0; cause < 4; cause++) {
		story_form(4, "a");
		story_age();
		story_forget();
		if (cause == 0)
			need(2, A, PKG_NEED_SUBNET, false);
		else if (cause == 1)
			assist_down(2);
		else if (cause == 2)
			request(2, LEAVE);
		else if (pkg_ready_set(w.node[2].pkg, A, false))
			wake(2);
		wait_ms(100);
		assert_int_equal(story.messages[PKG_MSG_STATUS], 3);
		/* The repetition goes to one more member each time. */
		assert_in_range(statuses_at_rest(), 3 * 5 + 1, 4 * 5);
		story_forget();
		world_notice();
		assert_int_equal(story.messages[PKG_MSG_STATUS], 2 + 3);
	}
}

static void a_failover_takes_three_reports_three_records_and_one_hint(void **state)
{
	story_begin(3, "a");
	w.leader = 3;
	world_form();
	story_forget();
	service_exit(1, A, 0);
	assert_places("2");
	/* Halting; starting on the other node; running. */
	assert_int_equal(story.actions[PKG_PROPOSE], 3);
	assert_int_equal(story.messages[PKG_MSG_REPORT], 3);
	assert_int_equal(story.actions[PKG_CHANGED], 3 * 3);
	assert_int_equal(story.messages[PKG_MSG_HINT], 1);
	assert_int_equal(story.actions[PKG_PREPARE], 1);
	assert_int_equal(story.actions[PKG_UNPREPARE], 0);
}

static void a_lost_report_is_repeated_in_time_and_at_once_in_a_new_view(void **state)
{
	for (int view = 0; view < 2; view++) {
		story_begin(2, "a");
		w.leader = 2;
		world_form();
		story.lose[PKG_MSG_REPORT] = 1;
		service_exit(1, A, 0);
		wait_ms(400);
		assert_int_equal(status(A).node, 1);
		if (view)
			world_notice();
		wait_ms(view ? 50 : 150);
		assert_int_equal(status(A).node, 2);
	}
}

static void a_refused_proposal_is_repeated_soon_and_a_lost_one_later(void **state)
{
	for (int i = 0; i < 4; i++) {
		bool refused = i % 2, of_cluster = i / 2;
		u64 again_ns = refused ? PKG_REFUSED_NS : PKG_PROPOSE_NS;

		story_form(2, "a");
		if (of_cluster)
			request(1, HALT_CLUSTER, .force = true);
		else
			request(1, HALT, .package = "a");
		wake(1);
		assert_int_equal(w.open_count, 1);
		w.open_count = 0;
		if (refused)
			feed(1, &(struct pkg_event){ PKG_PROPOSE_FAILED,
						     .failed.key = story.last[PKG_PROPOSE].key });
		story_forget();
		world_run(again_ns - MS);
		wake(1);
		assert_int_equal(story.actions[PKG_PROPOSE], 0);
		wait_ms(1);
		assert_int_equal(story.actions[PKG_PROPOSE], 1);
		assert_int_equal(result_awaited(), PKG_DONE);
	}
}

static void an_older_record_never_replaces_a_newer_one(void **state)
{
	story_form(2, "a");
	w.node[2].applied = 0;
	deliver_entry(2);
	assert_int_equal(status_at(2, A).state, PKG_RUNNING);
}

static void silence(u16 silent, bool begins)
{
	for (u16 n = 1; n <= w.nodes; n++)
		if (n != silent)
			feed(n, &(struct pkg_event){ PKG_SILENCE, .silence = { silent, begins } });
}

/* For each package, the node that has prepared its start, or "-". */
static const char *prepared(void)
{
	static char text[PACKAGES + 1];

	memset(text, 0, sizeof(text));
	for (u16 p = 0; p < conf->package_count; p++) {
		text[p] = '-';
		for (u16 n = 2; n <= w.nodes; n++) {
			if (!w.node[n].prepared[p])
				continue;
			assert_int_equal(text[p], '-');
			text[p] = '0' + n;
		}
	}
	return text;
}

static void in_a_silence_the_first_node_that_could_start_a_package_prepares(void **state)
{
	story_begin(5, "abcd");
	nodes_set(C, "5");
	nodes_set(D, "1235");
	needs(D, C, CONF_DIFFERENT_NODE);
	world_form();
	assert_places("1 1 5 1");
	assert_command(DONE, 2, DISABLE, .package = "a", .node = 2);
	assert_command(DONE, 2, DISABLE, .package = "b");
	wait_ms(20);
	silence(1, true);
	assert_string_equal(prepared(), "3--2");
	silence(1, false);
	assert_string_equal(prepared(), "----");
	assert_command(DONE, 2, STANDBY, .node = 3);
	wait_ms(20);
	silence(1, true);
	assert_string_equal(prepared(), "4--2");
}

static void in_the_wait_only_a_start_that_could_follow_at_once_is_prepared(void **state)
{
	story_begin(3, "abCd");
	needs(B, A, CONF_SAME_NODE);
	nodes_set(D, "13");
	w.leader = 2;
	world_form();
	w.node[1].member = false;
	w.node[1].dies_ns = w.now_ns + WAIT_NS - MS;
	world_notice();
	wait_ms(50);
	assert_string_equal(prepared(), "2--3");
	assert_int_equal(story.messages[PKG_MSG_HINT], 1);
	wait_ms(TAKEOVER_MS);
	assert_string_equal(prepared(), "----");
}

static void an_active_service_is_probed_and_told_again_but_not_all_the_time(void **state)
{
	story_begin(3, "a");
	unit_add(A);
	w.outside[2] = 1;
	world_form();
	assert_command(E_ACTIVE, 3, RUN, .package = "a", .node = 1);
	assert_int_equal(answer.other, 1);
	assert_command(E_ACTIVE, 2, LEAVE, .refusable = true);
	assert_int_equal(answer.other, 1);
	world_skip(2 * PKG_PROBE_WAIT_NS);
	story_forget();
	world_run(2 * PKG_PROBE_AGAIN_NS + 200 * MS);
	assert_in_range(story.actions[PKG_PROBE], 2, 3);
	assert_in_range(story.messages[PKG_MSG_PROBED], 2, 12);
	assert_int_equal(story.actions[PKG_CHANGED], 0);
	story_forget();
	world_notice();
	assert_true(story.messages[PKG_MSG_PROBED] >= 3);
	/* All nodes are told that the finding has ended. */
	assert_command(DONE, 3, ENABLE, .package = "a", .manual.maintenance = true);
	w.outside[2] = 0;
	assert_command(DONE, 3, DISABLE, .package = "a", .manual.maintenance = true);
	assert_places("1");
	assert_int_equal(status_at(3, A).active_count, 0);
}

static void a_verdict_is_news_only_if_it_changes_something(void **state)
{
	story_form(2, "a");
	assert_false(pkg_ready_set(w.node[2].pkg, A, true));
	assert_true(pkg_ready_set(w.node[2].pkg, A, false));
	assert_false(pkg_ready_set(w.node[2].pkg, A, false));
}

static void a_node_that_has_refused_a_start_is_avoided_for_a_moment(void **state)
{
	story_begin(2, "a");
	nodes_set(A, "1");
	w.start_outcome[A] = PKG_UNABLE;
	world_form();
	world_run(PKG_AVOID_NS - 300 * MS);
	assert_int_equal(w.node[1].starts[A], 1);
	assert_places("1");

	story_begin(2, "a");
	w.start_outcome[A] = PKG_UNABLE;
	world_form();
	assert_int_equal(status(A).node, 2);
	assert_command(DONE, 2, MOVE, .package = "a", .node = 1);
}

static void a_start_waits_a_moment_for_the_status_of_a_better_node(void **state)
{
	for (int leaves = 0; leaves < 2; leaves++) {
		story_begin(2, "a");
		w.leader = 2;
		node_boot(1);
		node_boot(2);
		assist_down(1);
		if (leaves)
			request(1, LEAVE);
		world_view(6);
		assert_places(leaves ? "2" : "-");
		assist_up(1);
		assert_places(leaves ? "2" : "1");
	}
}

static void the_needs_of_a_new_package_are_told_as_soon_as_it_has_a_record(void **state)
{
	for (int ready = 0; ready < 2; ready++) {
		story_form(3, "a");
		package_add("b")->auto_run = false;
		nodes_set(B, "23");
		story_configure();
		if (ready)
			pkg_need_set(w.node[2].pkg, B, PKG_NEED_START, false);
		else
			pkg_ready_set(w.node[2].pkg, B, false);
		wait_ms(50);
		assert_command(DONE, 1, ENABLE, .package = "b");
		assert_places("1 3");
		assert_int_equal(w.node[2].starts[B], 0);
	}
}

static void a_record_that_changes_causes_no_status(void **state)
{
	story_begin(3, "aB");
	conf->package[A].failback_policy = CONF_FAILBACK_AUTOMATIC;
	world_form();
	need(3, B, PKG_NEED_START, false);
	wait_ms(20);
	story_forget();
	assert_command(DONE, 1, HALT, .package = "a");
	assert_command(DONE, 1, HALT, .package = "b");
	assert_int_equal(story.messages[PKG_MSG_STATUS], 0);
}

static void a_finding_is_a_change_of_its_package_when_it_comes_and_goes(void **state)
{
	story_begin(2, "a");
	unit_add(A);
	conf->package[A].auto_run = false;
	world_form();
	w.outside[2] = 1;
	conf->pool[1] = 'b';
	story_forget();
	story_configure();
	wait_ms(100);
	assert_int_equal(status(A).active.node, 2);
	assert_true(story.actions[PKG_CHANGED] >= 2);
	story_forget();
	conf->package[A].item_count = 0;
	story_configure();
	wait_ms(100);
	assert_int_equal(status(A).active_count, 0);
	assert_true(story.actions[PKG_CHANGED] >= 2);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(at_rest_each_member_only_sends_its_status_to_the_coordinator),
		cmocka_unit_test(a_member_that_cannot_take_a_package_tells_all),
		cmocka_unit_test(a_failover_takes_three_reports_three_records_and_one_hint),
		cmocka_unit_test(a_lost_report_is_repeated_in_time_and_at_once_in_a_new_view),
		cmocka_unit_test(a_refused_proposal_is_repeated_soon_and_a_lost_one_later),
		cmocka_unit_test(an_older_record_never_replaces_a_newer_one),
		cmocka_unit_test(in_a_silence_the_first_node_that_could_start_a_package_prepares),
		cmocka_unit_test(in_the_wait_only_a_start_that_could_follow_at_once_is_prepared),
		cmocka_unit_test(an_active_service_is_probed_and_told_again_but_not_all_the_time),
		cmocka_unit_test(a_verdict_is_news_only_if_it_changes_something),
		cmocka_unit_test(a_node_that_has_refused_a_start_is_avoided_for_a_moment),
		cmocka_unit_test(a_start_waits_a_moment_for_the_status_of_a_better_node),
		cmocka_unit_test(the_needs_of_a_new_package_are_told_as_soon_as_it_has_a_record),
		cmocka_unit_test(a_record_that_changes_causes_no_status),
		cmocka_unit_test(a_finding_is_a_change_of_its_package_when_it_comes_and_goes),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
