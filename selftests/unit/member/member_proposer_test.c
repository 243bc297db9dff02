// SPDX-License-Identifier: GPL-2.0-or-later
/* A node's own ballots: when they begin, what they choose, and whom they tell (rules 2 to 11). */
#include "member_script_peers.h"

static void a_quiet_member_sends_nothing_and_needs_no_timer(void **state)
{
	for (u16 self = 1; self <= 2; self++) {
		begin(self);
		become_member("123", 1);
		assert_true(s.timer_ns == MEMBER_NEVER);
		tell(TIMER);
		hear("123", EPOCH);
		pass(5000);
		assert_acted(SEND, 0);
		assert_acted(SEND_ARBITER, 0);
		assert_acted(REPORT, 0);
		assert_acted(OUTAGE, 0);
	}
}

static void a_lost_member_is_excluded_after_one_interval(void **state)
{
	begin(1);
	become_member("123", 1);
	lose("3");
	assert_logged(PEER_LOST, "3");
	assert_sent(PREPARE, "23");
	promise("2");
	assert_sent_after(100, ACCEPT, "23");
	assert_proposed("12");
	assert_sent(PREPARE, "");
	assert_sent_after(100, ACCEPT, "23");
	assert_sent(PREPARE, "");
	accept_value("2");
	assert_sent(COMMIT, "23");
	assert_string_equal(members_of(member_view(s.member)), "12");
	assert_logged(PROPOSE, "0");
	assert_logged(EXCLUDED, "3");
	assert_logged(PROPOSE_SILENCE, "");
	assert_logged(PREEMPTED, "");
	assert_logged(NO_QUORUM, "");
	assert_logged(JOINED, "");
	assert_logged(FORMED, "");
	assert_logged(DISK_FAILED, "");
	assert_sent(RECORDS, "");
}

/* Nodes 4 and 5 are lost.  Return: the wait that COMMIT gives for node 5. */
static struct member_wait wait_with_ages(u64 own_ms, u64 second_ms, u64 third_ms)
{
	const u64 age_ms[] = { 0, own_ms, second_ms, third_ms };

	begin(1);
	become_member("12345", 1);
	s.ages = (struct core_ages){ 1, { { 5, 105, own_ms * MS } } };
	lose("45");
	promise("23");
	pass(100);
	for (u16 id = 2; id <= 3; id++) {
		struct member_message *message = acceptance_of(id);

		message->accepted.age_count = 3;
		message->accepted.age[0] = (typeof(message->accepted.age[0])){
			105, age_ms[id] * MS, 5 };
		/* These speak of another incarnation and of another node. */
		message->accepted.age[1] = (typeof(message->accepted.age[0])){ 205, 900 * MS, 5 };
		message->accepted.age[2] = (typeof(message->accepted.age[0])){ 105, 900 * MS, 4 };
		deliver(message);
	}
	assert_int_equal(last_sent(COMMIT)->commit.wait[1].id, 5);
	return last_sent(COMMIT)->commit.wait[1];
}

static void the_wait_counts_from_the_last_heartbeat_that_any_acceptor_heard(void **state)
{
	u64 full_ns = wait_with_ages(0, 0, 0).remaining_ns;

	assert_in_range(full_ns, 1100 * MS, 1110 * MS);
	assert_int_equal(wait_with_ages(700, 600, 650).remaining_ns, full_ns - 600 * MS);
	assert_int_equal(wait_with_ages(500, 600, 650).remaining_ns, full_ns - 500 * MS);
	assert_int_equal(wait_with_ages(700, 600, 650).full_ns, full_ns - 600 * MS);
}

static void a_missing_quorum_is_logged_once_and_the_missing_are_asked_again(void **state)
{
	begin(1);
	become_member("12345", 1);
	lose("345");
	promise("2");
	forget();
	assert_sent_after(100, PREPARE, "345");
	assert_sent_after(100, PREPARE, "345");
	assert_logged(NO_QUORUM, "");
	assert_sent_after(100, PREPARE, "345");
	assert_logged(NO_QUORUM, "0");
	assert_int_equal(last_logged(NO_QUORUM)->a, 2);
	pass(1000);
	assert_logged(NO_QUORUM, "");
	assert_logged(PROPOSE, "");
	assert_sent(ACCEPT, "");
}

static void each_rank_waits_two_intervals_more(void **state)
{
	/* The coordinator is node 3, and the others follow by their ids. */
	static const u64 rank[] = { [1] = 1, [2] = 2, [4] = 3, [5] = 4 };

	for_each_node(self, "1245") {
		begin(self);
		become_member("123456", 3);
		lose("6");
		pass(200 * rank[self] - 1);
		assert_logged(PROPOSE, "");
		pass(1);
		assert_logged(PROPOSE, "0");
	}
	begin(3);
	become_member("123456", 3);
	lose("6");
	assert_logged(PROPOSE, "0");
}

static void each_further_ballot_doubles_the_patience_with_a_silent_proposer(void **state)
{
	static const u64 patience[] = { 0, 1, 2, 4, 8, 16, 16 };

	for (u64 ballots = 1; ballots <= 6; ballots++) {
		begin(2);
		become_member("123", 1);
		for (u64 i = 0; i < 2 * ballots; i++)
			prepare(1, 30 + i / 2);
		assert_logged(PREEMPTED, "");
		assert_sent_after(200 * patience[ballots], PREPARE, "13");
		assert_logged(PROPOSE_SILENCE, "1");
		assert_true(last_sent(PREPARE)->prepare.ballot.counter >= 30 + ballots);
	}
}

static void a_refused_proposer_backs_off_and_then_outbids(void **state)
{
	struct member_ballot ballot;

	begin(1);
	become_member("123", 1);
	lose("3");
	ballot = last_sent(PREPARE)->prepare.ballot;
	forget();
	receive(REFUSE, 2, .refuse = { { ballot.counter - 1, 1 }, ballot, EPOCH + 1 });
	receive(REFUSE, 6, .refuse = { ballot, { 50, 6 }, EPOCH + 1 });
	assert_logged(PREEMPTED, "");
	receive(REFUSE, 2, .refuse = { ballot, { 60, 2 }, EPOCH + 1 });
	assert_logged(PREEMPTED, "2");
	pass(99);
	assert_sent(PREPARE, "");
	pass(201);
	assert_logged(PROPOSE, "0");
	assert_logged(PROPOSE_SILENCE, "");
	assert_int_equal(last_sent(PREPARE)->prepare.ballot.counter, 61);
}

static void a_ballot_without_quorum_gives_way_to_a_higher_counter(void **state)
{
	begin(1);
	become_member("123", 1);
	lose("23");
	receive(REFUSE, 6, .refuse = { { 1, 1 }, { 50, 6 }, EPOCH + 1 });
	forget();
	pass(100);
	assert_logged(PREEMPTED, "0");
	assert_sent(PREPARE, "");
}

/* Node 5 is lost, and node 4 has not promised when the interval ends. */
static void ballot_with_a_late_member(u32 flags, const char *heard_by_second)
{
	begin(1);
	become_member("12345", 1);
	heartbeat(4, .peer.installed_epoch = EPOCH, .peer.flags = flags);
	lose("5");
	report("2", heard_by_second);
	promise("23");
}

static void a_late_member_gets_half_an_interval_more_and_stays_if_all_hear_it(void **state)
{
	ballot_with_a_late_member(0, "1234");
	assert_sent_after(150, ACCEPT, "2345");
	assert_proposed("1234");
	ballot_with_a_late_member(0, "123");
	assert_sent_after(150, ACCEPT, "2345");
	assert_proposed("123");
	ballot_with_a_late_member(MEMBER_PEER_STALLED, "1234");
	assert_sent_after(100, ACCEPT, "2345");
	assert_proposed("123");
}

static void further_losses_are_awaited_unless_the_member_is_cut_off_from_all(void **state)
{
	begin(1);
	become_member("123", 1);
	report("2", "1");
	assert_sent(PREPARE, "23");
	promise("23");
	/* The repetitions keep the next in rank from taking over. */
	for (int i = 0; i < 8; i++) {
		assert_sent_after(25, PREPARE, "23");
		promise("23");
	}
	assert_sent_after(25, ACCEPT, "23");
	assert_int_equal(last_sent(ACCEPT)->accept.view.count, 2);

	begin(1);
	become_member("123", 1);
	report("3", "");
	promise("23");
	assert_sent(ACCEPT, "23");
	assert_proposed("12");

	begin(1);
	become_member("123", 1);
	lose("3");
	report("2", "1");
	promise("23");
	assert_sent(ACCEPT, "23");
	assert_proposed("12");
}

static void a_promise_replaces_the_last_report_of_its_sender(void **state)
{
	begin(1);
	become_member("123", 1);
	report("2", "1");
	s.hears[2] = "13";
	promise("23");
	assert_sent(ACCEPT, "23");
	assert_proposed("123");
}

static void the_coordinator_keeps_its_office_or_else_the_lowest_id_gets_it(void **state)
{
	begin(2);
	become_member("12345", 3);
	lose("5");
	pass(400);
	promise("134");
	pass(100);
	assert_proposed("1234");
	assert_int_equal(last_sent(ACCEPT)->accept.view.coordinator, 3);

	begin(2);
	become_member("12345", 3);
	lose("3");
	pass(200);
	promise("145");
	pass(100);
	assert_proposed("1245");
	assert_int_equal(last_sent(ACCEPT)->accept.view.coordinator, 1);
}

static void promise_with_value(u16 node, const char *members, u64 counter)
{
	struct member_message *message = promise_of(node);

	message->promise.value_count = 1;
	message->promise.value[0] = (struct member_value){
		.ballot = { counter, 5 }, .view = view_of(EPOCH + 1, members, 1) };
	deliver(message);
}

static void a_value_binds_with_the_highest_ballot_that_was_reported_for_it(void **state)
{
	for (int rising = 0; rising < 2; rising++) {
		begin(1);
		become_member("123456", 1);
		lose("456");
		promise_with_value(2, "1234", 3);
		promise_with_value(3, "1235", rising ? 2 : 4);
		promise_with_value(3, "1235", rising ? 4 : 2);
		promise_with_value(2, "1235", 1);
		promise_with_value(3, "1234", 1);
		promise("4");
		assert_sent(ACCEPT, "23456");
		assert_proposed("1235");
	}
}

static void an_acceptor_that_lacks_records_gets_them_with_the_value(void **state)
{
	begin(1);
	become_member("12345", 1);
	update(1, 1);
	lose("5");
	promise("2");
	s.state = 1;
	promise("34");
	pass(100);
	assert_sent(RECORDS, "2");
	assert_int_equal(last_sent(RECORDS)->records.through, 1);
	assert_int_equal(last_sent(ACCEPT)->accept.view.state, 1);
}

/* Node 1 has joined a view with 3 records, and has none yet when the coordinator is lost. */
static void ballot_without_the_state(void)
{
	begin(1);
	s.state = 3;
	become_member("12345", 5);
	lose("5");
	s.state = 1;
	promise("2");
	forget();
}

static void a_proposer_fetches_the_adopted_state_before_it_chooses(void **state)
{
	ballot_without_the_state();
	s.state = 3;
	promise("3");
	s.state = 2;
	promise("4");
	pass(101);
	assert_sent(WANT_RECORDS, "3");
	assert_sent(PREPARE, "");
	assert_sent_after(100, WANT_RECORDS, "3");
	assert_sent(ACCEPT, "");
	send_records(3, 0, 3);
	assert_sent(ACCEPT, "2345");
	assert_sent(HELD, "");
	assert_int_equal(last_sent(ACCEPT)->accept.view.state, 3);
}

static void a_proposer_waits_for_a_late_member_that_may_have_the_state(void **state)
{
	ballot_without_the_state();
	promise("3");
	pass(300);
	assert_sent(WANT_RECORDS, "");
	s.state = 3;
	promise("4");
	assert_sent(WANT_RECORDS, "4");

	ballot_without_the_state();
	promise("34");
	pass(101);
	assert_sent(WANT_RECORDS, "234");
}

/* Node 4 leaves; all but node 4 accept the view without it. */
static void ballot_for_a_leaver(const char *lost)
{
	struct member_message *message;

	begin(1);
	become_member("12345", 1);
	receive(LEAVE, 4);
	receive(LEAVE, 4);
	assert_logged(LEAVE_ASKED, "4");
	lose(lost);
	message = promise_of(4);
	message->promise.leaving = true;
	deliver(message);
	promise("235");
	accept_value("23");
	assert_sent(ACCEPT, "2345");
	assert_sent(COMMIT, "");
}

static void the_commit_waits_for_a_leaver_to_disarm_but_not_for_ever(void **state)
{
	struct member_message *message;

	ballot_for_a_leaver("");
	message = acceptance_of(4);
	message->accepted.disarmed = true;
	deliver(message);
	assert_sent(COMMIT, "2345");
	assert_true(last_sent(COMMIT)->commit.wait[0].clean);

	ballot_for_a_leaver("");
	assert_sent_after(300, COMMIT, "2345");
	assert_false(last_sent(COMMIT)->commit.wait[0].clean);
	assert_sent(ACCEPT, "4545");
}

static void a_leave_waits_until_the_view_has_settled_and_a_loss_does_not(void **state)
{
	for (int lost = 0; lost < 2; lost++) {
		begin(1);
		become_member("123", 1);
		receive(COMMIT, 2, .commit = commit_of(EPOCH + 1, "123", 1));
		hear("23", EPOCH + 1);
		if (lost) {
			lose("3");
			assert_sent(PREPARE, "23");
		} else {
			pass(100);
			receive(LEAVE, 3);
			assert_sent_after(300, PREPARE, "23");
		}
	}
}

static void a_member_that_joins_before_it_hears_all_waits_for_them(void **state)
{
	for (int all = 0; all < 2; all++) {
		begin(1);
		start(MEMBER_START_JOIN, NULL);
		hear(all ? "23" : "2", EPOCH);
		receive(COMMIT, 2, .commit = commit_of(EPOCH, "123", 1));
		lose("3");
		if (all)
			assert_sent(PREPARE, "23");
		else
			assert_sent_after(400, PREPARE, "23");
	}
}

static void a_member_without_a_session_proposes_only_after_a_loss(void **state)
{
	begin(2);
	become_member("123", 1);
	tell(SESSION, .session = { 3, false });
	prepare(1, 30);
	pass(1000);
	assert_sent(PREPARE, "");
	propose(1, 30, "123");
	assert_sent_after(200, PREPARE, "13");

	begin(1);
	become_member("123", 1);
	tell(SESSION, .session = { 2, false });
	lose("3");
	assert_sent(PREPARE, "23");
}

static void last_words_of_a_member_are_logged_and_count_as_its_promise(void **state)
{
	const struct core_gasp words = { 0 };

	begin(1);
	become_member("123", 1);
	tell(PEER_GASP, .gasp = { 104, 0, &words, 4 });
	lose("3");
	promise("2");
	tell(PEER_GASP, .gasp = { 103, EPOCH, &words, 3 });
	assert_logged(PEER_GASPED, "3");
	assert_sent(ACCEPT, "2");
	accept_value("2");
	assert_int_equal(last_sent(COMMIT)->commit.wait[0].remaining_ns, s.config.toc_margin_ns);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_quiet_member_sends_nothing_and_needs_no_timer),
		cmocka_unit_test(a_lost_member_is_excluded_after_one_interval),
		cmocka_unit_test(the_wait_counts_from_the_last_heartbeat_that_any_acceptor_heard),
		cmocka_unit_test(a_missing_quorum_is_logged_once_and_the_missing_are_asked_again),
		cmocka_unit_test(each_rank_waits_two_intervals_more),
		cmocka_unit_test(each_further_ballot_doubles_the_patience_with_a_silent_proposer),
		cmocka_unit_test(a_refused_proposer_backs_off_and_then_outbids),
		cmocka_unit_test(a_ballot_without_quorum_gives_way_to_a_higher_counter),
		cmocka_unit_test(a_late_member_gets_half_an_interval_more_and_stays_if_all_hear_it),
		cmocka_unit_test(further_losses_are_awaited_unless_the_member_is_cut_off_from_all),
		cmocka_unit_test(a_promise_replaces_the_last_report_of_its_sender),
		cmocka_unit_test(the_coordinator_keeps_its_office_or_else_the_lowest_id_gets_it),
		cmocka_unit_test(a_value_binds_with_the_highest_ballot_that_was_reported_for_it),
		cmocka_unit_test(an_acceptor_that_lacks_records_gets_them_with_the_value),
		cmocka_unit_test(a_proposer_fetches_the_adopted_state_before_it_chooses),
		cmocka_unit_test(a_proposer_waits_for_a_late_member_that_may_have_the_state),
		cmocka_unit_test(the_commit_waits_for_a_leaver_to_disarm_but_not_for_ever),
		cmocka_unit_test(a_leave_waits_until_the_view_has_settled_and_a_loss_does_not),
		cmocka_unit_test(a_member_that_joins_before_it_hears_all_waits_for_them),
		cmocka_unit_test(a_member_without_a_session_proposes_only_after_a_loss),
		cmocka_unit_test(last_words_of_a_member_are_logged_and_count_as_its_promise),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
