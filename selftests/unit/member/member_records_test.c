// SPDX-License-Identifier: GPL-2.0-or-later
/* The replicated state reaches members and joiners in spite of lost messages (rules 10, 13). */
#include "member_script_peers.h"

static void ordered(u16 from, u64 sequence, u64 committed)
{
	receive(UPDATE, from, .update = { epoch_now(), committed,
		{ .sequence = sequence, .key = sequence, .length = 1 } });
}

static void an_update_is_committed_when_all_hold_it_and_repeated_until_then(void **state)
{
	begin(1);
	become_member("123", 1);
	update(1, 1);
	assert_sent(UPDATE, "23");
	hold("2", 1, 0);
	tell(TIMER);
	assert_sent_after(100, RECORDS, "3");
	assert_sent_after(100, RECORDS, "3");
	assert_acted(COMMITTED, 0);
	assert_sent(COMMITTED, "");
	hold("3", 1, 1);
	assert_acted(COMMITTED, 1);
	assert_sent(COMMITTED, "23");
	hold("2", 1, 0);
	assert_sent(COMMITTED, "2");
	pass(1000);
	assert_sent(RECORDS, "");
}

static void a_new_coordinator_asks_each_member_what_it_holds(void **state)
{
	begin(1);
	become_member("123", 2);
	receive(COMMIT, 2, .commit = commit_of(EPOCH + 1, "123", 1));
	hold("2", 0, 0);
	assert_sent_after(100, COMMITTED, "3");
	assert_sent(RECORDS, "");
}

static void a_member_holds_its_coordinators_updates_until_their_commit(void **state)
{
	begin(2);
	become_member("123", 1);
	ordered(3, 1, 0);
	assert_sent(HELD, "");
	ordered(1, 1, 0);
	assert_sent(HELD, "1");
	assert_int_equal(last_sent(HELD)->held.sequence, 1);
	assert_sent_after(100, HELD, "1");
	assert_null(member_record_find(s.member, 1));
	receive(COMMITTED, 1, .held = { EPOCH, 1, 1 });
	assert_non_null(member_record_find(s.member, 1));
	forget();
	pass(1000);
	assert_sent(HELD, "");
	prepare(1, 30);
	ordered(1, 2, 1);
	assert_sent(HELD, "");
}

static void a_member_that_lacks_the_adopted_state_asks_for_it(void **state)
{
	begin(2);
	s.state = 3;
	become_member("123", 1);
	assert_sent_after(100, WANT_RECORDS, "1");
	send_records(3, 0, 3);
	assert_acted(STATE_LOADED, 0);
	send_records(1, 0, 3);
	assert_acted(STATE_LOADED, 1);
	assert_sent(HELD, "1");
	for (u32 key = 1; key <= 3; key++)
		assert_non_null(member_record_find(s.member, key));
}

static void after_a_promise_only_the_proposer_may_send_records(void **state)
{
	begin(2);
	become_member("123", 1);
	prepare(3, 30);
	s.state = 2;
	send_records(1, 0, 2);
	propose(3, 30, "123");
	assert_sent(ACCEPTED, "");
	assert_sent(WANT_RECORDS, "3");
	send_records(3, 0, 2);
	assert_sent(HELD, "");
	propose(3, 30, "123");
	assert_sent(ACCEPTED, "3");
}

static void commit_update(u32 key, u64 sequence)
{
	update(key, sequence);
	hold("23", sequence, sequence - 1);
}

static void a_member_that_asks_gets_the_newest_record_of_each_key_in_order(void **state)
{
	static const u32 keys[] = { 0, 7, 8, 9, 7 };
	const struct member_records *records = &last_sent(RECORDS)->records;

	begin(1);
	become_member("123", 1);
	for (u64 sequence = 1; sequence <= 4; sequence++)
		commit_update(keys[sequence], sequence);
	assert_int_equal(member_record_find(s.member, 7)->value[0], 4);
	assert_null(member_record_at(s.member, 3));
	receive(WANT_RECORDS, 2, .held = { EPOCH - 1 });
	receive(WANT_RECORDS, 4, .held = { EPOCH });
	receive(WANT_RECORDS, 2, .held = { EPOCH, 4 });
	assert_sent(RECORDS, "");
	receive(WANT_RECORDS, 2, .held = { EPOCH });
	assert_sent(RECORDS, "2");
	assert_int_equal(records->count, 3);
	for (u16 i = 0; i < 3; i++)
		assert_int_equal(records->record[i].key, keys[i + 2]);
}

static void only_the_coordinator_hears_of_an_update_that_the_next_view_drops(void **state)
{
	for (u16 self = 1; self <= 2; self++) {
		begin(self);
		become_member("123", 1);
		if (self == 1)
			update(1, 1);
		else
			ordered(1, 1, 0);
		receive(COMMIT, 3, .commit = commit_of(EPOCH + 1, "123", 3));
		assert_acted(UPDATE_FAILED, self == 1);
		assert_null(member_record_find(s.member, 1));
	}
}

static void a_joiner_keeps_the_records_that_it_has_copied(void **state)
{
	begin(4);
	start(MEMBER_START_JOIN, NULL);
	assert_int_equal(member_phase(s.member), MEMBER_PHASE_SEARCHING);
	hear("123", EPOCH);
	assert_int_equal(member_phase(s.member), MEMBER_PHASE_JOINING);
	report("123", "123");
	pass(300);
	assert_logged(JOINING, "1");
	forget();
	send_records(1, 0, 2);
	assert_sent(JOIN, "123");
	assert_int_equal(last_sent(JOIN)->join.held, 2);
	assert_int_equal(last_sent(JOIN)->join.heard.count, 3);
	s.state = 2;
	receive(COMMIT, 1, .commit = commit_of(EPOCH + 1, "1234", 1));
	assert_acted(STATE_LOADED, 1);
}

static void an_excluded_node_does_not_replace_the_copy_of_a_joiner(void **state)
{
	begin(4);
	start(MEMBER_START_JOIN, NULL);
	hear("12", EPOCH);
	hear("3", EPOCH - 1);
	pass(300);
	send_records(1, 0, 2);
	receive(RECORDS, 3, .records = { .epoch = EPOCH - 1 });
	s.state = 2;
	receive(COMMIT, 1, .commit = commit_of(EPOCH + 1, "124", 1));
	assert_acted(STATE_LOADED, 1);
}

static void ask_to_join(u16 node, u64 line, u64 held)
{
	receive(JOIN, node, .join = { line, held, 0, heard_by(node) });
}

/* Nodes 4 and 5 have booted, and all hear each other. */
static void cluster_with_joiners(u16 self)
{
	begin(self);
	become_member("123", 1);
	hear("45", 0);
	report("123", "12345");
	s.hears[4] = s.hears[5] = "12345";
	pass(1000);
	forget();
}

static void the_coordinator_sends_a_joiner_the_records_that_it_lacks(void **state)
{
	cluster_with_joiners(1);
	commit_update(1, 1);
	commit_update(2, 2);
	/* The numbers of another epoch mean nothing. */
	ask_to_join(4, EPOCH - 1, 2);
	assert_sent(RECORDS, "4");
	assert_int_equal(last_sent(RECORDS)->records.after, 0);
	ask_to_join(4, EPOCH, 1);
	assert_sent(RECORDS, "4");
	assert_int_equal(last_sent(RECORDS)->records.after, 1);
	assert_sent(PREPARE, "");
	ask_to_join(4, EPOCH, 2);
	assert_sent(RECORDS, "");
	s.state = 2;
	promise("23");
	accept_value("2");
	assert_sent(COMMIT, "234");
	assert_logged(JOINED, "4");
	ask_to_join(4, EPOCH, 2);
	assert_sent(COMMIT, "4");
}

static void another_member_serves_a_joiner_only_during_its_own_ballot(void **state)
{
	cluster_with_joiners(2);
	ordered(1, 1, 0);
	receive(COMMITTED, 1, .held = { EPOCH, 1, 1 });
	receive(JOIN, 4, .join = { .counter = 70, .heard = heard_by(4) });
	assert_sent(RECORDS, "");
	/* An earlier report of its hearing may have been lost. */
	assert_sent(HEARD, "13");
	lose("1");
	assert_int_equal(last_sent(PREPARE)->prepare.ballot.counter, 71);
	ask_to_join(4, 0, 0);
	assert_sent(RECORDS, "4");
}

static void a_ballot_waits_for_the_last_records_of_a_joiner(void **state)
{
	cluster_with_joiners(1);
	update(1, 1);
	ask_to_join(4, EPOCH, 0);
	assert_sent(PREPARE, "23");
	s.state = 1;
	promise("23");
	assert_sent(ACCEPT, "");
	ask_to_join(4, EPOCH, 1);
	assert_sent(ACCEPT, "23");
	assert_proposed("1234");
}

static void a_joiner_waits_three_intervals_for_another_that_is_not_ready(void **state)
{
	cluster_with_joiners(1);
	/* Node 5 does not hear node 3. */
	s.hears[5] = "124";
	ask_to_join(5, 0, 0);
	ask_to_join(4, 0, 0);
	pass(150);
	ask_to_join(5, 0, 0);
	ask_to_join(4, 0, 0);
	assert_sent_after(150, PREPARE, "23");
	promise("23");
	assert_proposed("1234");
}

static void a_node_of_an_older_generation_gets_an_answer_and_no_view(void **state)
{
	for (u64 generation = 0; generation <= 8; generation += 8) {
		begin(1);
		s.config.generation = 9;
		become_member("123", 1);
		hear("4", 0);
		report("23", "1234");
		s.hears[4] = "123";
		/* A release that does not tell its generation joins. */
		receive(JOIN, 4, .generation = generation, .join.heard = heard_by(4));
		assert_sent(PREPARE, generation ? "" : "23");
		/* Members differ for a moment during a change. */
		receive(WANT_COMMIT, 2, .generation = generation);
		assert_non_null(strchr(s.did.sent[MEMBER_MESSAGE_COMMIT], '2'));
	}
}

static void only_a_node_outside_a_steady_view_can_be_barred(void **state)
{
	cluster_with_joiners(1);
	assert_int_equal(member_bar(s.member, (u16[]){ 4, 3 }, 2), -EBUSY);
	assert_int_equal(member_bar(s.member, (u16[]){ 4 }, 1), 0);
	ask_to_join(4, 0, 0);
	assert_sent(PREPARE, "");
	ask_to_join(5, 0, 0);
	assert_sent(PREPARE, "23");
	assert_int_equal(member_bar(s.member, (u16[]){ 4 }, 1), -EAGAIN);
	assert_int_equal(member_bar(s.member, NULL, 0), 0);
}

static void after_an_override_a_node_of_a_newer_generation_stays_out(void **state)
{
	for (u64 generation = 9; generation <= 10; generation++) {
		begin(1);
		s.config.generation = 9;
		s.config.has_arbiter = true;
		start(MEMBER_START_JOIN, NULL);
		hear("2", MEMBER_ERA_EPOCHS);
		receive(COMMIT, 2, .commit = commit_of(MEMBER_ERA_EPOCHS, "12", 1));
		hear("3", 0);
		report("2", "123");
		pass(1000);
		s.hears[3] = "123";
		receive(JOIN, 3, .generation = generation, .join.heard = heard_by(3));
		assert_sent(PREPARE, generation == 9 ? "2" : "");
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_update_is_committed_when_all_hold_it_and_repeated_until_then),
		cmocka_unit_test(a_new_coordinator_asks_each_member_what_it_holds),
		cmocka_unit_test(a_member_holds_its_coordinators_updates_until_their_commit),
		cmocka_unit_test(a_member_that_lacks_the_adopted_state_asks_for_it),
		cmocka_unit_test(after_a_promise_only_the_proposer_may_send_records),
		cmocka_unit_test(a_member_that_asks_gets_the_newest_record_of_each_key_in_order),
		cmocka_unit_test(only_the_coordinator_hears_of_an_update_that_the_next_view_drops),
		cmocka_unit_test(a_joiner_keeps_the_records_that_it_has_copied),
		cmocka_unit_test(an_excluded_node_does_not_replace_the_copy_of_a_joiner),
		cmocka_unit_test(the_coordinator_sends_a_joiner_the_records_that_it_lacks),
		cmocka_unit_test(another_member_serves_a_joiner_only_during_its_own_ballot),
		cmocka_unit_test(a_ballot_waits_for_the_last_records_of_a_joiner),
		cmocka_unit_test(a_joiner_waits_three_intervals_for_another_that_is_not_ready),
		cmocka_unit_test(a_node_of_an_older_generation_gets_an_answer_and_no_view),
		cmocka_unit_test(only_a_node_outside_a_steady_view_can_be_barred),
		cmocka_unit_test(after_an_override_a_node_of_a_newer_generation_stays_out),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
