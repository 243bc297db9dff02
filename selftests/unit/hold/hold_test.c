// SPDX-License-Identifier: GPL-2.0-or-later
/* A thing has one holder at most, until it lets go or is known to be dead. */
#include "hold_world.h"

/* As node @id sees it; of node 0: nobody has it. */
static struct hold_status seen(u16 id, const char *name)
{
	struct hold_status status;

	for (u16 n = 0; n < HOLD_SLOTS; n++)
		if (hold_status_get(world.node[id - 1], n, &status) &&
		    !strcmp(status.thing.name, name))
			return status;
	memset(&status, 0, sizeof(status));
	return status;
}

static void one_has_it(void **state)
{
	const struct hold_action *said = get(2, false, "data", "package db");

	assert_int_equal(said->result, HOLD_DONE);
	assert_int_equal(said->node, 2);
	assert_int_equal(said->former, 0);
	for (u16 id = 1; id <= NODES; id++) {
		if (id == 2)
			continue;
		said = get(id, false, "data", "me");
		assert_int_equal(said->result, HOLD_E_HELD);
		assert_int_equal(said->node, 2);
		assert_string_equal(said->thing.purpose, "package db");
		said = get(id, true, "data", "");
		assert_int_equal(said->result, HOLD_E_HELD);
		assert_int_equal(seen(id, "data").state, HOLD_HELD);
		assert_int_equal(seen(id, "data").node, 2);
	}
}

static void released_it_is_free(void **state)
{
	get(3, false, "data", "x");
	assert_int_equal(get(3, true, "data", "")->result, HOLD_DONE);
	assert_int_equal(get(3, true, "data", "")->result, HOLD_E_NOT_HELD);
	assert_int_equal(seen(1, "data").node, 0);
	assert_int_equal(get(1, false, "data", "y")->result, HOLD_DONE);
}

static void in_a_blocked_tie_it_is_kept_and_granted_again(void **state)
{
	get(2, false, "data", "package db");
	hold_solo_allow(world.node[1], true);
	assert_int_equal(get(2, true, "data", "")->result, HOLD_DONE);
	assert_int_equal(get(1, false, "data", "me")->result, HOLD_E_HELD);
	ask(2, false, "data", "package db");
	assert_int_equal(world.said[1].type, HOLD_RESULT);
	assert_int_equal(world.said[1].result, HOLD_DONE);
	get(2, true, "data", "");
	hold_solo_allow(world.node[1], false);
	give(1, &(struct hold_event){ .type = HOLD_TIMER });
	pass(10 * STEP_NS);
	assert_int_equal(seen(1, "data").node, 0);
}

static void asked_again_it_stays(void **state)
{
	get(2, false, "data", "package db");
	assert_int_equal(get(2, false, "data", "package web")->result, HOLD_DONE);
	assert_string_equal(seen(3, "data").thing.purpose, "package web");
	pass(3 * CORE_NS_PER_S);
	assert_int_equal(seen(1, "data").node, 2);
}

/* The last node, no coordinator, takes over from one that is gone. */
static void dead_first_then_free(void **state)
{
	const struct hold_action *said = &world.said[2];

	get(2, false, "data", "package db");
	world.up[1] = false;
	view(false);
	ask(3, false, "data", "package db");
	pass(WAIT_NS - 20 * STEP_NS);
	assert_int_equal(said->type, HOLD_PROGRESS);
	assert_int_equal(said->wait, HOLD_WAIT_HOLDER);
	assert_int_equal(said->node, 2);
	assert_int_equal(seen(1, "data").state, HOLD_WAITING);
	safe(2);
	pass(10 * STEP_NS);
	assert_int_equal(said->type, HOLD_RESULT);
	assert_int_equal(said->result, HOLD_DONE);
	assert_int_equal(said->former, 2);
	/* Who asks again, as after a crash of its own, is told the same. */
	assert_int_equal(get(3, false, "data", "package db")->former, 2);
}

/* Nobody says that it is dead: L' after the view without it. */
static void unsaid_it_takes_the_whole_wait(void **state)
{
	get(3, false, "data", "x");
	world.up[2] = false;
	view(false);
	ask(2, false, "data", "y");
	pass(WAIT_NS - 2 * STEP_NS);
	assert_int_equal(world.results[1], 0);
	pass(10 * STEP_NS);
	assert_int_equal(world.said[1].result, HOLD_DONE);
	assert_int_equal(world.said[1].former, 3);
}

/* A later coordinator knows by the record alone; who had it may have it back. */
static void dead_for_everybody(void **state)
{
	get(3, false, "data", "x");
	world.up[2] = false;
	view(false);
	safe(3);
	pass(10 * STEP_NS);
	assert_int_equal(seen(2, "data").state, HOLD_DEAD);
	world.up[0] = false;
	world.up[2] = true;
	world.incarnation[2]++;
	hold_init(world.node[2], 3, world.incarnation[2], WAIT_NS);
	view(false);
	assert_int_equal(get(2, false, "data", "y")->former, 3);
	assert_int_equal(get(2, true, "data", "")->result, HOLD_DONE);
}

static void nothing_is_free_in_a_new_cluster(void **state)
{
	view(false);
	ask(2, false, "data", "x");
	pass(WAIT_NS - 2 * STEP_NS);
	assert_int_equal(world.said[1].type, HOLD_PROGRESS);
	assert_int_equal(world.said[1].wait, HOLD_WAIT_FORMER);
	pass(10 * STEP_NS);
	assert_int_equal(world.said[1].result, HOLD_DONE);
}

static void names_come_and_go(void **state)
{
	char name[20];

	for (int i = 0; i < 3000; i++) {
		snprintf(name, sizeof(name), "vg%d", i);
		assert_int_equal(get(2, false, name, "x")->result, HOLD_DONE);
		assert_int_equal(get(2, true, name, "")->result, HOLD_DONE);
	}
	assert_int_equal(world.highest, 0);
}

/* What the dead had gives way when there is no other room. */
static void full(void **state)
{
	char name[20];

	for (int i = 0; i < HOLD_SLOTS; i++) {
		snprintf(name, sizeof(name), "vg%d", i);
		assert_int_equal(get(i ? 2 : 3, false, name, "x")->result, HOLD_DONE);
	}
	assert_int_equal(get(1, false, "one-more", "x")->result, HOLD_E_FULL);
	world.up[2] = false;
	view(true);
	safe(3);
	pass(10 * STEP_NS);
	assert_int_equal(get(1, false, "one-more", "x")->result, HOLD_DONE);
	assert_int_equal(seen(2, "vg0").node, 0);
	assert_int_equal(get(1, false, "and-another", "x")->result, HOLD_E_FULL);
}

/* Who asked has gone when it is granted: it must not stay held for nobody. */
static void nobody_waits_for_it(void **state)
{
	struct hold_event cancel = { .type = HOLD_CANCEL };

	cancel.ask.id = ask(2, false, "data", "x");
	give(1, &cancel);
	pass(20 * STEP_NS);
	assert_int_equal(world.results[1], 0);
	assert_int_equal(world.commits, 2);
	assert_int_equal(seen(1, "data").node, 0);
}

/* One that comes twice or late must not end a newer hold. */
static void late_release(void **state)
{
	const struct hold_message late = {
		.type = HOLD_MSG_FREE, .incarnation = world.incarnation[1], .ask = 1,
	};
	struct hold_event event = { .type = HOLD_MESSAGE };
	u8 data[HOLD_MESSAGE_MAX];

	get(2, false, "data", "x");
	get(2, true, "data", "x");
	get(2, false, "data", "x");
	event.message.from = 2;
	event.message.data = data;
	event.message.length = hold_message_encode(&late, data);
	give(0, &event);
	pass(10 * STEP_NS);
	assert_int_equal(seen(3, "data").node, 2);
}

static void silent_coordinator(void **state)
{
	world.deaf[0] = true;
	ask(2, false, "data", "x");
	pass(4 * CORE_NS_PER_S);
	assert_int_equal(world.said[1].type, HOLD_PROGRESS);
	assert_int_equal(world.said[1].wait, HOLD_WAIT_SILENT);
	assert_int_equal(world.said[1].node, 1);
	pass(7 * CORE_NS_PER_S);
	assert_int_equal(world.said[1].type, HOLD_RESULT);
	assert_int_equal(world.said[1].result, HOLD_E_SILENT);
	assert_int_equal(world.said[1].node, 1);
	ask(2, false, "data", "x");
	pass(4 * CORE_NS_PER_S);
	world.up[0] = false;
	view(true);
	pass(10 * STEP_NS);
	assert_int_equal(world.said[1].result, HOLD_DONE);
}

/* It is there, and may not decide for a long time: that is no reason to refuse. */
static void busy_coordinator(void **state)
{
	world.busy = true;
	ask(2, false, "data", "x");
	ask(1, false, "data", "x");
	pass(30 * CORE_NS_PER_S);
	assert_int_equal(world.results[0], 0);
	assert_int_equal(world.results[1], 0);
	world.busy = false;
	pass(10 * STEP_NS);
	assert_int_equal(world.results[0], 1);
	assert_int_equal(world.results[1], 1);
}

/* What could not be released then is released by the next coordinator. */
static void release_under_a_silent_coordinator(void **state)
{
	get(2, false, "data", "x");
	world.deaf[0] = true;
	ask(2, true, "data", "");
	pass(11 * CORE_NS_PER_S);
	assert_int_equal(world.said[1].result, HOLD_E_SILENT);
	world.up[0] = false;
	view(true);
	pass(10 * STEP_NS);
	assert_int_equal(seen(3, "data").node, 0);
}

/* A record of a later release keeps its place, whatever it says. */
static void strange_records_stay(void **state)
{
	struct hold_action later = {
		.type = HOLD_PROPOSE, .key = HOLD_KEY_FIRST, .length = 5, .data = { 9, 9, 9, 9, 9 },
	};

	commit(&later);
	assert_int_equal(get(1, false, "data", "x")->result, HOLD_DONE);
	assert_int_equal(world.highest, 1);
}

static void only_its_package_is_early(void **state)
{
	get(2, false, "data", "package db");
	get(2, false, "logs", "root");
	world.up[1] = false;
	view(false);
	give(0, &(struct hold_event){ HOLD_SAFE, .safe = { 2, world.incarnation[1], WAIT_NS } });
	ask(1, false, "data", "package other");
	ask(1, false, "logs", "root");
	pass(WAIT_NS / 2);
	assert_int_equal(world.results[0], 0);
	assert_int_equal(get(3, false, "data", "package db")->result, HOLD_DONE);
	assert_int_equal(seen(1, "logs").node, 2);
	pass(WAIT_NS);
	assert_int_equal(seen(1, "logs").node, 1);
}

static void coordinator_that_returns_late(void **state)
{
	world.deaf[0] = true;
	ask(2, false, "data", "x");
	for (int i = 0; i < 30; i++) {
		hold_no_quorum(world.node[1]);
		pass(CORE_NS_PER_S);
	}
	assert_int_equal(world.results[1], 0);
	world.deaf[0] = false;
	pass(CORE_NS_PER_S);
	assert_int_equal(seen(3, "data").node, 2);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(one_has_it, begin),
		cmocka_unit_test_setup(only_its_package_is_early, begin),
		cmocka_unit_test_setup(released_it_is_free, begin),
		cmocka_unit_test_setup(in_a_blocked_tie_it_is_kept_and_granted_again, begin),
		cmocka_unit_test_setup(asked_again_it_stays, begin),
		cmocka_unit_test_setup(dead_first_then_free, begin),
		cmocka_unit_test_setup(unsaid_it_takes_the_whole_wait, begin),
		cmocka_unit_test_setup(dead_for_everybody, begin),
		cmocka_unit_test_setup(nothing_is_free_in_a_new_cluster, begin),
		cmocka_unit_test_setup(names_come_and_go, begin),
		cmocka_unit_test_setup(full, begin),
		cmocka_unit_test_setup(nobody_waits_for_it, begin),
		cmocka_unit_test_setup(late_release, begin),
		cmocka_unit_test_setup(silent_coordinator, begin),
		cmocka_unit_test_setup(busy_coordinator, begin),
		cmocka_unit_test_setup(release_under_a_silent_coordinator, begin),
		cmocka_unit_test_setup(strange_records_stay, begin),
		cmocka_unit_test_setup(coordinator_that_returns_late, begin),
	};

	return cmocka_run_group_tests(tests, NULL, end);
}
