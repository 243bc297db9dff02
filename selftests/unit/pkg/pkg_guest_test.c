// SPDX-License-Identifier: GPL-2.0-or-later
/* What a live migration tells the agents, the scripts and the status, step by step. */
#include "pkg_story.h"

#define last_task	(story.last[PKG_MIGRATE])

static void guest_begin(const char *packages)
{
	story_begin(3, packages);
	item_set(A, (struct conf_item){ .tag = CONF_TAG_LIVE_MIGRATION, .value = 1 });
}

/* The agent on @node ends @task, which must be the last one that was given. */
static void task_end(u16 node, enum pkg_migration_task task, bool failed)
{
	wait_ms(50);
	assert_int_equal(last_task.task, task);
	feed(node, &(struct pkg_event){ PKG_MIGRATION_NEWS, .migration = {
		A, last_task.attempt, .task = task, .ended = true, .failed = failed } });
	wait_ms(50);
}

static void assert_migrates(u16 from, u16 to, enum pkg_reason why, enum pkg_halt_reason reason)
{
	task_end(to, PKG_TASK_RECEIVE, false);
	assert_int_equal(status(A).migration.why, why);
	story_forget();
	task_end(from, PKG_TASK_SEND, false);
	assert_int_equal(status(A).node, to);
	assert_int_equal(status(A).why, why);
	assert_int_equal(status(A).migration.stage, PKG_MIGRATION_DONE);
	assert_int_equal(w.node[from].halt_reason[A], reason);
	assert_int_equal(status(A).left, why == PKG_WHY_STANDBY ? from : 0);
	world_skip(3000 * MS);
	assert_int_equal(story.actions[PKG_MIGRATE], 0);
}

static void a_migration_keeps_the_reason_of_its_move(void **state)
{
	guest_begin("a");
	world_form();
	request(3, MOVE, .package = "a", .node = 2);
	assert_migrates(1, 2, PKG_WHY_ADMIN, PKG_HALT_USER);
	assert_answer(A, 2);
	request(3, STANDBY, .node = 2);
	assert_migrates(2, 1, PKG_WHY_STANDBY, PKG_HALT_USER);
	assert_command(DONE, 3, RESUME, .node = 2);

	guest_begin("a");
	world_form();
	request(1, LEAVE, .force = true);
	assert_migrates(1, 2, PKG_WHY_NODE_LEAVE, PKG_HALT_USER);

	guest_begin("a");
	conf->package[A].failback_policy = CONF_FAILBACK_AUTOMATIC;
	world_form();
	need(1, A, PKG_NEED_SUBNET, false);
	assert_places("2");
	need(1, A, PKG_NEED_SUBNET, true);
	assert_migrates(2, 1, PKG_WHY_FAILBACK, PKG_HALT_AUTOMATIC);
}

static void a_failed_migration_names_the_side_and_its_discard_is_repeated(void **state)
{
	guest_begin("a");
	world_form();
	request(3, MOVE, .package = "a", .node = 2);
	task_end(2, PKG_TASK_RECEIVE, true);
	assert_int_equal(result_awaited(), PKG_E_NOT_MIGRATED);
	assert_int_equal(status(A).migration.setback, PKG_SETBACK_RECEPTION);
	task_end(2, PKG_TASK_DISCARD, true);
	story_forget();
	world_skip(PKG_RETRY_FIRST_NS - 2000 * MS);
	assert_int_equal(story.actions[PKG_MIGRATE], 0);
	world_skip(3000 * MS);
	task_end(2, PKG_TASK_DISCARD, false);
	assert_int_equal(story.actions[PKG_MIGRATE], 1);

	request(3, MOVE, .package = "a", .node = 2);
	task_end(2, PKG_TASK_RECEIVE, false);
	task_end(1, PKG_TASK_SEND, true);
	assert_int_equal(result_awaited(), PKG_E_NOT_MIGRATED);
	assert_int_equal(status(A).migration.setback, PKG_SETBACK_AGENT);
	assert_places("1");
}

static void a_copy_is_aborted_at_once_when_the_receiver_becomes_unable(void **state)
{
	guest_begin("a");
	world_form();
	request(3, MOVE, .package = "a", .node = 2);
	task_end(2, PKG_TASK_RECEIVE, false);
	story_forget();
	wait_ms(1000);
	assert_int_equal(story.messages[PKG_MSG_WELCOME], 2);
	need(2, A, PKG_NEED_SUBNET, false);
	wait_ms(20);
	assert_int_equal(last_task.task, PKG_TASK_ABORT);
	wait_ms(1000);
	assert_int_equal(story.actions[PKG_MIGRATE], 1);
}

static void a_receiver_keeps_room_for_the_guest(void **state)
{
	guest_begin("ab");
	capacity_set(1, "11");
	nodes_set(B, "23");
	conf->package[B].auto_run = false;
	world_form();
	request(3, MOVE, .package = "a", .node = 2);
	task_end(2, PKG_TASK_RECEIVE, false);
	assert_command(DONE, 3, ENABLE, .package = "b");
	assert_places("1 3");
}

static void without_a_receiver_a_leave_halts_at_once_and_a_drain_after_a_wait(void **state)
{
	for (int standby = 0; standby < 2; standby++) {
		guest_begin("a");
		nodes_set(A, "12");
		world_form();
		need(2, A, PKG_NEED_SUBNET, false);
		wait_ms(20);
		if (standby)
			request(3, STANDBY, .node = 1, .force = true);
		else
			request(1, LEAVE, .force = true);
		assert_places(standby ? "1" : "-");
		world_skip(PKG_DRAIN_WAIT_NS);
		assert_places("-");
	}
}

static void a_reception_and_its_discard_outlast_a_restart_of_cmsrvassistd(void **state)
{
	guest_begin("a");
	world_form();
	request(3, MOVE, .package = "a", .node = 2);
	task_end(2, PKG_TASK_RECEIVE, false);
	/* The guest needs no cmsrvassistd on the receiver to arrive there. */
	assist_down(2);
	wait_ms(600);
	assert_int_equal(last_task.task, PKG_TASK_SEND);
	assist_up(2);
	task_end(1, PKG_TASK_SEND, true);
	assert_int_equal(last_task.task, PKG_TASK_DISCARD);
	story_forget();
	wait_ms(100);
	wake(2);
	assert_int_equal(story.actions[PKG_MIGRATE], 0);
	assist_down(2);
	assist_up(2);
	assert_int_equal(story.actions[PKG_MIGRATE], 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_migration_keeps_the_reason_of_its_move),
		cmocka_unit_test(a_failed_migration_names_the_side_and_its_discard_is_repeated),
		cmocka_unit_test(a_copy_is_aborted_at_once_when_the_receiver_becomes_unable),
		cmocka_unit_test(a_receiver_keeps_room_for_the_guest),
		cmocka_unit_test(without_a_receiver_a_leave_halts_at_once_and_a_drain_after_a_wait),
		cmocka_unit_test(a_reception_and_its_discard_outlast_a_restart_of_cmsrvassistd),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
