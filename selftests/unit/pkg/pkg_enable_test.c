// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * cmmodpkg -e repeats a failed halt, and only cmhaltpkg --abandon vouches. The world fails a test
 * in which a package starts beside its remains.
 */
#include "pkg_story.h"

/* The stop of package a fails on node 1, until mend(). */
static void halt_fails(u16 coordinator, const char *packages)
{
	story_begin(3, packages);
	w.leader = coordinator;
	world_form();
	w.sight = PKG_SIGHT_NOTHING;
	w.halts_end[1][A] = PKG_NO_RESTART;
	assert_command(E_HALT_FAILED, 2, HALT, .package = "a");
	wait_ms(200);
}

static void mend(void)
{
	w.halts_end[1][A] = PKG_OK;
}

static void each_enable_repeats_the_halt(void **state)
{
	for (u16 coordinator = 1; coordinator <= 2; coordinator++) {
		halt_fails(coordinator, "a");
		for (u16 at = 1; at <= 3; at++) {
			story.lose[PKG_MSG_REQUEST] = 1;
			assert_command(E_HALT_FAILED, at, ENABLE, .package = "a");
			assert_int_equal(w.node[1].halts[A], 1 + at);
			assert_false(status_at(at, A).auto_run);
			wait_ms(200);
		}
		mend();
		story.lose[PKG_MSG_REPLY] = 1;
		assert_command(DONE, 3, ENABLE, .package = "a");
		assert_places("1");
	}
}

static void the_switch_of_a_node_repeats_nothing(void **state)
{
	halt_fails(2, "a");
	assert_command(DONE, 3, ENABLE, .package = "a", .node = 1);
	assert_int_equal(w.node[1].halts[A], 1);
}

static void an_instance_is_enabled_in_the_same_way(void **state)
{
	halt_fails(2, "A");
	assert_command(E_HALT_FAILED, 3, ENABLE, .package = "a");
	assert_command(E_HALT_FAILED, 3, ENABLE, .package = "a", .node = 1);
	assert_int_equal(w.node[1].halts[A], 2);
	mend();
	assert_command(DONE, 3, ENABLE, .package = "a", .node = 1);
	assert_command(DONE, 3, ENABLE, .package = "a");
	assert_places("123");
}

static void an_interrupted_enable_enables_nothing(void **state)
{
	u64 id;

	halt_fails(2, "a");
	mend();
	w.halt_ns = 500 * MS;
	id = request(3, ENABLE, .package = "a");
	wait_ms(200);
	cancel(3, id);
	wait_ms(1000);
	assert_int_equal(status(A).state, PKG_HALTED);
	assert_false(status(A).auto_run);
}

static void a_new_coordinator_completes_it(void **state)
{
	halt_fails(2, "a");
	mend();
	w.halt_ns = 500 * MS;
	request(3, ENABLE, .package = "a");
	wait_ms(200);
	w.leader = 3;
	node_lose(2);
	assert_int_equal(result_awaited(), PKG_DONE);
	assert_places("1");
}

static void the_takeover_wait_of_a_lost_owner_holds(void **state)
{
	for (int abandons = 0; abandons < 2; abandons++) {
		halt_fails(2, "a");
		world_view(1 << 2 | 1 << 3);
		if (abandons)
			assert_command(DONE, 3, HALT, .package = "a", .manual.abandon = true);
		assert_command(DONE, 3, ENABLE, .package = "a");
		assert_false(w.node[1].alive);
	}
}

static void abandon_vouches_for_a_failure_that_it_has_seen(void **state)
{
	story_form(3, "a");
	w.halts_end[1][A] = PKG_NO_RESTART;
	story.lose[PKG_MSG_REPLY] = 1;
	assert_command(E_HALT_FAILED, 2, HALT, .package = "a", .manual.abandon = true);
	w.node[1].truth[A].is = NOTHING;
	assert_command(DONE, 2, HALT, .package = "a", .manual.abandon = true);
	assert_places("-");
	assert_command(DONE, 2, RUN, .package = "a", .node = 3);
	assert_true(status_at(2, A).auto_run);
}

/* A message that a node of release 0.6 sends. */
static void tell(u16 from, u16 to, struct pkg_message message)
{
	u8 data[PKG_MESSAGE_MAX];
	u16 length = (u16)pkg_message_encode(&message, data);

	feed(to, &(struct pkg_event){ PKG_MESSAGE, .message = { from, data, length } });
}

static void the_enable_of_release_0_6_vouches_for_nothing(void **state)
{
	halt_fails(2, "a");
	tell(3, 2, (struct pkg_message){ PKG_MSG_REQUEST, .request = {
		.id = 9, .op = PKG_OP_ENABLE, .run = status(A).run } });
	wait_ms(200);
	assert_int_equal(status(A).state, PKG_HALT_FAILED);
}

static void its_coordinator_is_told_what_the_last_halt_has_seen(void **state)
{
	const struct pkg_action *sent = &story.last[PKG_SEND];
	struct pkg_message got;

	halt_fails(2, "a");
	for (u64 stamp = 1; stamp <= 2; stamp++) {
		tell(2, 1, (struct pkg_message){ PKG_MSG_INSPECT, .remains.stamp = stamp });
		assert_true(pkg_message_decode(&got, sent->data, sent->length));
		assert_int_equal(got.type, PKG_MSG_INSPECTED);
		assert_int_equal(got.remains.stamp, stamp);
		assert_int_equal(!got.remains.found.step, w.sight == PKG_SIGHT_NOTHING);
		w.sight = PKG_SIGHT_REMAINS;
		assert_command(E_HALT_FAILED, 1, HALT, .package = "a");
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_enable_repeats_the_halt),
		cmocka_unit_test(the_switch_of_a_node_repeats_nothing),
		cmocka_unit_test(an_instance_is_enabled_in_the_same_way),
		cmocka_unit_test(an_interrupted_enable_enables_nothing),
		cmocka_unit_test(a_new_coordinator_completes_it),
		cmocka_unit_test(the_takeover_wait_of_a_lost_owner_holds),
		cmocka_unit_test(abandon_vouches_for_a_failure_that_it_has_seen),
		cmocka_unit_test(the_enable_of_release_0_6_vouches_for_nothing),
		cmocka_unit_test(its_coordinator_is_told_what_the_last_halt_has_seen),
	};

	return cmocka_run_group_tests_name("enabling after a failed halt", tests, NULL, NULL);
}
