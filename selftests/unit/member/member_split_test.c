// SPDX-License-Identifier: GPL-2.0-or-later
/* What one node does about a tie, a pause, lost sessions and a lost quorum (rules 8, 17 to 29). */
#include "member_pause.h"
#include "member_script_peers.h"

static struct arbiter_state arbiter;

/* The detection takes 2 s, the yield of rule 19 0.5 s, and the arbiter gets 1.3 s. */
static void begin_with_arbiter(u16 self)
{
	begin(self);
	s.arbiter = IDENTITY;
	s.config.has_arbiter = true;
	s.config.timeout_ns = 4000 * MS;
}

static void four_with_arbiter(u16 own_weight, u16 their_weight)
{
	begin_with_arbiter(1);
	s.config.smart_quorum = own_weight != their_weight;
	become_member("1234", 1);
	arbiter_connect(&arbiter, IDENTITY);
	assert_logged(ARBITER_UNKNOWN, "");
	member_weigh(s.member, 2, own_weight);
	member_weigh(s.member, 3, their_weight);
}

static void cut_in_halves(void)
{
	lose("34");
	report("2", "1");
	promise("2");
}

static void the_arbiter_is_asked_last_and_again_until_it_answers(void **state)
{
	four_with_arbiter(0, 0);
	cut_in_halves();
	arbiter_answers(&arbiter, PREPARE);
	forget();
	assert_sent_after(100, ACCEPT, "234");
	assert_sent(ARBITER_ACCEPT, "");
	accept_value("22");
	assert_sent(ARBITER_ACCEPT, "0");
	assert_sent(PREPARE, "");
	assert_sent_after(100, ARBITER_ACCEPT, "0");
	/* The repetition keeps the next in rank from taking over. */
	assert_sent(PREPARE, "234");
	assert_logged(ARBITER_ASKED, "0");
	pass(900);
	forget();
	assert_sent_after(100, ARBITER_ACCEPT, "0");
	assert_sent(PREPARE, "");
	assert_logged(PROPOSE, "");
	arbiter_answers(&arbiter, ACCEPT);
	assert_sent(COMMIT, "234");
}

static void the_arbiter_is_spared_while_a_member_that_has_promised_may_accept(void **state)
{
	four_with_arbiter(0, 0);
	lose("4");
	promise("23");
	arbiter_answers(&arbiter, PREPARE);
	pass(100);
	accept_value("2");
	assert_sent_after(100, ARBITER_ACCEPT, "0");
}

static void a_half_keeps_its_members_waiting_only_for_an_arbiter_that_is_up(void **state)
{
	for (int up = 0; up < 2; up++) {
		four_with_arbiter(0, 0);
		if (!up)
			tell(ARBITER_DOWN);
		cut_in_halves();
		forget();
		assert_sent_after(100, ARBITER_PREPARE, "0");
		assert_sent(PREPARE, up ? "234" : "34");
		assert_sent(ARBITER_QUERY, "");
	}
}

static void another_arbiter_is_logged_and_taken_into_the_next_view(void **state)
{
	begin_with_arbiter(1);
	become_member("123", 1);
	arbiter_connect(&arbiter, IDENTITY + 1);
	arbiter_answers(&arbiter, QUERY);
	assert_logged(ARBITER_UNKNOWN, "0");
	promise("23");
	assert_int_equal(last_sent(ACCEPT)->accept.view.arbiter, IDENTITY + 1);
}

static void the_half_with_fewer_packages_yields_before_it_asks_anybody_else(void **state)
{
	four_with_arbiter(1, 2);
	cut_in_halves();
	arbiter_answers(&arbiter, PREPARE);
	pass(100);
	accept_value("2");
	pass(399);
	assert_sent(ARBITER_ACCEPT, "");
	pass(1);
	assert_logged(ARBITER_ASKED, "0");
	assert_logged(TIE_YIELDS, "0");

	/* The sessions still work, so the other half could vote in place of the arbiter. */
	four_with_arbiter(1, 2);
	cut_in_halves();
	promise("34");
	arbiter_answers(&arbiter, PREPARE);
	assert_sent_after(500, ACCEPT, "234");
}

static void a_proposer_awaits_further_losses_before_it_drops_a_heavier_half(void **state)
{
	for (u16 theirs = 1; theirs <= 3; theirs += 2) {
		four_with_arbiter(2, theirs);
		report("34", "34");
		arbiter_answers(&arbiter, PREPARE);
		promise("234");
		assert_sent(ACCEPT, theirs > 2 ? "" : "234");
		pass(225);
		assert_proposed("12");
	}
}

static void a_stranded_half_hides_its_low_ballot_until_it_has_yielded(void **state)
{
	four_with_arbiter(0, 0);
	member_stranded(s.member, true);
	cut_in_halves();
	assert_int_equal(last_sent(PREPARE)->prepare.ballot.counter, 1);
	arbiter_answers(&arbiter, PREPARE);
	forget();
	assert_sent_after(100, ACCEPT, "2");
	accept_value("2");
	prepare(3, 30);
	assert_sent(PROMISE, "");
	assert_sent_after(400, ACCEPT, "34");
	assert_logged(ARBITER_ASKED, "0");
}

static void a_stranded_half_with_more_packages_begins_at_nine(void **state)
{
	four_with_arbiter(2, 1);
	member_stranded(s.member, true);
	lose("34");
	assert_int_equal(last_sent(PREPARE)->prepare.ballot.counter, 9);
}

static void a_stranded_half_outbids_at_once_only_a_promise_before_the_tie(void **state)
{
	for (u64 counter = 18; counter <= 40; counter += 22) {
		four_with_arbiter(0, 0);
		member_stranded(s.member, true);
		cut_in_halves();
		forget();
		receive(ARBITER_ANSWER, 0, .arbiter_answer = {
			.request = MEMBER_MESSAGE_ARBITER_PREPARE, .identity = IDENTITY,
			.ballot = last_sent(PREPARE)->prepare.ballot, .promised = { counter, 3 },
			.epoch = EPOCH + 1, .newest_epoch = EPOCH + 1 });
		assert_logged(PREEMPTED, counter == 40 ? "3" : "");
		pass(1500);
		assert_int_equal(s.did.logged[MEMBER_REASON_PROPOSE][0], counter == 40 ? 0 : '0');
		pass(200);
		assert_true(last_sent(PREPARE)->prepare.ballot.counter > counter);
	}
}

static u64 grace_ms(bool tie)
{
	const struct member_pause timing = { .interval_ns = s.config.interval_ns,
					     .timeout_ns = s.config.timeout_ns, .tie = tie };

	return member_pause_grace_ns(&timing) / MS;
}

static void a_silent_member_is_excluded_at_the_end_of_its_grace(void **state)
{
	/* Heartbeats that arrive and acknowledge nothing earn an interval more. */
	for (int arrives = 0; arrives < 2; arrives++) {
		begin(1);
		s.config.timeout_ns = 4000 * MS;
		s.grace = true;
		become_member("123", 1);
		tell(PATH, .path = { 3, 1, arrives });
		lose("3");
		promise("2");
		pass(100);
		assert_logged(FORGIVES, "3");
		forget();
		assert_sent_after(50, PREPARE, "23");
		promise("2");
		assert_sent_after(50, PREPARE, "23");
		assert_sent_after(grace_ms(false) + 100 * arrives - 2200, ACCEPT, "23");
		assert_proposed("12");
		assert_logged(FORGIVES, "");
		assert_logged(NO_QUORUM, "");
	}
}

static void a_tie_without_grace_waits_only_while_it_may_be_none(void **state)
{
	/* Whom node 2 still hears, whether heartbeats arrive one way, and the delay. */
	static const struct {
		const char *heard;
		bool arrives;
		u64 ms;
	} cases[] = { { "1", false, 100 }, { "1", true, 125 }, { "14", false, 200 } };

	for (int i = 0; i < 3; i++) {
		begin_with_arbiter(1);
		s.config.timeout_ns = 1000 * MS;
		s.grace = true;
		assert_int_equal(grace_ms(true), 0);
		become_member("1234", 1);
		arbiter_connect(&arbiter, IDENTITY);
		for_each_node(id, "34")
			tell(PATH, .path = { id, 0, cases[i].arrives });
		lose("34");
		report("2", cases[i].heard);
		promise("2");
		arbiter_answers(&arbiter, PREPARE);
		assert_sent_after(cases[i].ms, ACCEPT, "234");
	}
}

static void a_member_that_was_alone_excludes_nobody_for_two_intervals(void **state)
{
	begin(1);
	s.grace = true;
	become_member("123", 1);
	lose("23");
	pass(450);
	hear("2", EPOCH);
	promise("2");
	assert_sent_after(200, ACCEPT, "23");
}

static void report_cut(u16 node, u64 cut)
{
	struct member_heard heard = heard_by(node);

	heard.cut = cut;
	receive(HEARD, node, .heard = heard);
}

static void lost_sessions_are_known_from_the_shell_and_from_reports(void **state)
{
	begin(1);
	become_member("123", 1);
	assert_false(member_sessions_lack(s.member));
	report_cut(2, 1 << 2);
	assert_acted(OUTAGE, 1);
	assert_true(member_sessions_lack(s.member));
	for (u16 a = 1; a <= 4; a++)
		for (u16 b = 1; b <= 4; b++)
			assert_int_equal(member_session_lost(s.member, a, b), a == 2 && b == 3);
	report_cut(2, 0);
	pass(500);
	assert_acted(OUTAGE, 0);
	assert_false(member_outage(s.member));

	/* Node 4 is no member. */
	hear("4", 0);
	tell(SESSION, .session = { 4, false });
	assert_true(member_session_lost(s.member, 1, 4));
	assert_true(member_sessions_lack(s.member));
	lose("4");
	assert_false(member_session_lost(s.member, 1, 4));
	assert_false(member_sessions_lack(s.member));
	pass(1000);
	forget();
	tell(SESSION, .session = { 5, false });
	assert_sent(HEARD, "");
	tell(SESSION, .session = { 5, true });
	assert_sent(HEARD, "23");
}

static void of_two_equal_groups_the_one_with_the_busy_member_stays(void **state)
{
	for (u16 busy = 2; busy <= 3; busy++) {
		begin(1);
		s.config.outage_ns = 2000 * MS;
		become_member("123", 1);
		heartbeat(busy, .peer.installed_epoch = EPOCH, .peer.notes = CORE_HB_BUSY);
		report_cut(2, 1 << 2);
		pass(1999);
		assert_logged(DISMISSES, "");
		pass(1);
		assert_logged(DISMISSES, busy == 2 ? "3" : "2");
		assert_int_equal(last_action(KERNEL_NOTES)->notes.flags, CORE_HB_DISMISS);
		report_cut(2, 0);
		pass(100);
		assert_int_equal(last_action(KERNEL_NOTES)->notes.flags, 0);
		assert_logged(DISMISSES, "");
	}
}

static void a_dismissed_member_withdraws_after_the_timeout(void **state)
{
	begin(3);
	s.config.outage_ns = 2000 * MS;
	become_member("123", 1);
	tell(LOAD, .load = MEMBER_LOAD_BUSY);
	for_each_node(id, "12")
		heartbeat(id, .peer.installed_epoch = EPOCH, .peer.notes = CORE_HB_DISMISS);
	for_each_node(id, "12")
		tell(SESSION, .session = { id, false });
	pass(999);
	assert_acted(WITHDRAW, 0);
	pass(101);
	assert_acted(WITHDRAW, 1);
}

static void heartbeats_tell_a_disk_that_hangs_from_one_that_fails(void **state)
{
	for (enum member_disk_state disk = MEMBER_DISK_FAILS; disk <= MEMBER_DISK_HANGS; disk++) {
		u16 notes;

		begin(2);
		s.config.disk_ns = 4000 * MS;
		become_member("123", 1);
		tell(HEALTH, .health.disk = disk);
		notes = last_action(KERNEL_NOTES)->notes.flags;
		assert_int_equal(!!(notes & CORE_HB_HUNG), disk == MEMBER_DISK_HANGS);
		heartbeat(3, .peer.installed_epoch = EPOCH, .peer.notes = notes);
		assert_int_equal(member_disk_state(s.member, 3), disk);
	}
}

static void isolated_member(const char *members)
{
	begin(1);
	s.config.isolation_ns = 60000 * MS;
	s.config.return_ns = 10000 * MS;
	become_member(members, 1);
	assert_true(s.timer_ns == MEMBER_NEVER);
	lose(members + 1);
	assert_true(member_quorum_lost(s.member));
	pass(1000);
	forget();
	pass(1000);
	assert_sent(PREPARE, "");
}

static void after_a_lost_quorum_all_must_hear_each_other_for_three_intervals(void **state)
{
	isolated_member("123");
	report("2", "1");
	hear("23", EPOCH);
	pass(2000);
	assert_sent(PREPARE, "");
	tell(SESSION, .session = { 3, false });
	report("2", "13");
	pass(2000);
	assert_sent(PREPARE, "");
	tell(SESSION, .session = { 3, true });
	assert_sent_after(300, PREPARE, "23");
	promise("23");
	assert_sent_after(100, ACCEPT, "23");
	assert_proposed("123");
}

static void a_quorum_that_has_returned_awaits_the_others_for_a_limited_time(void **state)
{
	isolated_member("123");
	assert_logged(AWAITS_RETURN, "");
	hear("2", EPOCH);
	assert_sent_after(10000, PREPARE, "23");
	assert_logged(AWAITS_RETURN, "0");

	/* A member that has restarted cannot return. */
	isolated_member("123");
	tell(PEER_HEARD, .peer.id = 3, .peer.incarnation = 203);
	hear("2", EPOCH);
	assert_sent_after(300, PREPARE, "23");
	assert_logged(AWAITS_RETURN, "");
}

static void a_member_without_a_lease_gives_up_when_the_others_have_gone_on(void **state)
{
	isolated_member("12345");
	hear("2", EPOCH + 1);
	pass(3000);
	tell(ISOLATION, .lease_ns = s.now_ns);
	pass(1999);
	assert_acted(KERNEL_RESIGN, 0);
	pass(1);
	assert_acted(KERNEL_RESIGN, 1);
	assert_logged(LEFT_BEHIND, "0");
}

static void a_member_that_hears_all_and_gets_no_lease_gives_up(void **state)
{
	begin(1);
	s.config.isolation_ns = 60000 * MS;
	s.config.return_ns = 10000 * MS;
	become_member("123", 1);
	tell(ISOLATION, .lease_ns = s.now_ns + 200 * MS);
	pass(16199);
	assert_acted(KERNEL_RESIGN, 0);
	pass(1);
	assert_logged(QUORUM_GONE, "0");
}

static void the_arbiter_tells_an_isolated_half_that_it_has_lost(void **state)
{
	begin_with_arbiter(1);
	s.config.isolation_ns = 60000 * MS;
	become_member("12", 1);
	lose("2");
	tell(ISOLATION, .lease_ns = s.now_ns);
	receive(ARBITER_ANSWER, 0, .arbiter_answer = {
		.request = MEMBER_MESSAGE_ARBITER_QUERY, .granted = true, .identity = IDENTITY,
		.newest_epoch = EPOCH + 1, .has_accepted = true,
		.accepted = { .ballot = { 30, 2 }, .view = view_of(EPOCH + 1, "2", 2) } });
	assert_logged(TIE_LOST, "0");
}

static void a_member_gives_its_view_to_an_arbiter_that_has_missed_an_override(void **state)
{
	begin(2);
	s.arbiter = IDENTITY;
	s.config.has_arbiter = true;
	start(MEMBER_START_JOIN, NULL);
	hear("13", MEMBER_ERA_EPOCHS);
	receive(COMMIT, 1, .commit = commit_of(MEMBER_ERA_EPOCHS, "123", 1));
	assert_sent(ARBITER_ACCEPT, "");
	arbiter_connect(&arbiter, IDENTITY);
	assert_sent(ARBITER_ACCEPT, "0");
	assert_sent_after(1000, ARBITER_ACCEPT, "0");
	/* An arbiter that does not answer is not asked for ever. */
	pass(60000);
	forget();
	pass(60000);
	assert_sent(ARBITER_ACCEPT, "");
	receive(COMMIT, 1, .commit = commit_of(MEMBER_ERA_EPOCHS + 1, "123", 1));
	assert_sent(ARBITER_ACCEPT, "0");
	arbiter_answers(&arbiter, ACCEPT);
	pass(5000);
	assert_sent(ARBITER_ACCEPT, "");
}

static void a_half_proposes_the_value_that_the_arbiter_has_accepted(void **state)
{
	four_with_arbiter(0, 0);
	arbiter_answers_to(&arbiter, &(struct member_message){
		.cluster = CLUSTER, .from = 3, .incarnation = 103,
		.type = MEMBER_MESSAGE_ARBITER_ACCEPT,
		.arbiter_accept = { .ballot = { 2, 3 }, .view = view_of(EPOCH + 1, "34", 3) } });
	cut_in_halves();
	arbiter_answers(&arbiter, PREPARE);
	assert_proposed("34");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_arbiter_is_asked_last_and_again_until_it_answers),
		cmocka_unit_test(the_arbiter_is_spared_while_a_member_that_has_promised_may_accept),
		cmocka_unit_test(a_half_keeps_its_members_waiting_only_for_an_arbiter_that_is_up),
		cmocka_unit_test(another_arbiter_is_logged_and_taken_into_the_next_view),
		cmocka_unit_test(the_half_with_fewer_packages_yields_before_it_asks_anybody_else),
		cmocka_unit_test(a_proposer_awaits_further_losses_before_it_drops_a_heavier_half),
		cmocka_unit_test(a_stranded_half_hides_its_low_ballot_until_it_has_yielded),
		cmocka_unit_test(a_stranded_half_with_more_packages_begins_at_nine),
		cmocka_unit_test(a_stranded_half_outbids_at_once_only_a_promise_before_the_tie),
		cmocka_unit_test(a_silent_member_is_excluded_at_the_end_of_its_grace),
		cmocka_unit_test(a_tie_without_grace_waits_only_while_it_may_be_none),
		cmocka_unit_test(a_member_that_was_alone_excludes_nobody_for_two_intervals),
		cmocka_unit_test(lost_sessions_are_known_from_the_shell_and_from_reports),
		cmocka_unit_test(of_two_equal_groups_the_one_with_the_busy_member_stays),
		cmocka_unit_test(a_dismissed_member_withdraws_after_the_timeout),
		cmocka_unit_test(heartbeats_tell_a_disk_that_hangs_from_one_that_fails),
		cmocka_unit_test(after_a_lost_quorum_all_must_hear_each_other_for_three_intervals),
		cmocka_unit_test(a_quorum_that_has_returned_awaits_the_others_for_a_limited_time),
		cmocka_unit_test(a_member_without_a_lease_gives_up_when_the_others_have_gone_on),
		cmocka_unit_test(a_member_that_hears_all_and_gets_no_lease_gives_up),
		cmocka_unit_test(the_arbiter_tells_an_isolated_half_that_it_has_lost),
		cmocka_unit_test(a_member_gives_its_view_to_an_arbiter_that_has_missed_an_override),
		cmocka_unit_test(a_half_proposes_the_value_that_the_arbiter_has_accepted),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
