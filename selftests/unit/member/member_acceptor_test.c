// SPDX-License-Identifier: GPL-2.0-or-later
/* A node answers the ballots of others, installs their views and waits (rules 3, 5, 9 and 11). */
#include "member_script_peers.h"

static void a_message_that_no_peer_can_have_sent_is_refused_and_logged(void **state)
{
	begin(2);
	become_member("123", 1);
	receive(WANT_COMMIT, 2);
	assert_logged(MESSAGE_REFUSED, "2");
	assert_int_equal(last_logged(MESSAGE_REFUSED)->b, EINVAL);
	receive(WANT_COMMIT, 9);
	assert_logged(MESSAGE_REFUSED, "9");
	assert_int_equal(last_logged(MESSAGE_REFUSED)->b, ENOENT);
	assert_sent(COMMIT, "");
}

static void a_proposer_of_a_past_epoch_is_told_the_view(void **state)
{
	begin(2);
	become_member("123", 1);
	receive(PREPARE, 3, .prepare = { { 30, 3 }, EPOCH, commit_of(EPOCH - 1, "123", 1) });
	assert_sent(COMMIT, "3");
	assert_sent(PROMISE, "");
}

static void a_prepare_that_brings_its_commit_is_answered_after_installing(void **state)
{
	begin(2);
	become_member("123", 1);
	receive(PREPARE, 1, .prepare = { { 30, 1 }, EPOCH + 2, commit_of(EPOCH + 1, "123", 1) });
	assert_int_equal(epoch_now(), EPOCH + 1);
	assert_sent(PROMISE, "1");
	assert_int_equal(last_sent(PROMISE)->promise.epoch, EPOCH + 2);
}

static void a_value_is_written_once_and_before_it_is_answered(void **state)
{
	begin(2);
	become_member("123", 1);
	s.disk_slow = true;
	s.ages = (struct core_ages){ 1, { { 3, 103, 600 * MS } } };
	propose(1, 30, "12");
	propose(1, 30, "12");
	assert_sent(ACCEPTED, "");
	disk_done();
	assert_sent(ACCEPTED, "1");
	assert_int_equal(last_sent(ACCEPTED)->accepted.age[0].age_ns, 600 * MS);
	propose(1, 30, "12");
	assert_sent(ACCEPTED, "1");
	assert_acted(DISK_WRITE, 1);
	propose(1, 31, "12");
	propose(1, 32, "12");
	assert_acted(KERNEL_ACCEPT, 4);
	disk_done();
	assert_sent(ACCEPTED, "");
	disk_done();
	assert_sent(ACCEPTED, "1");
	assert_int_equal(last_sent(ACCEPTED)->accepted.ballot.counter, 32);
}

static void a_failure_of_the_disk_or_the_kernel_is_logged_and_not_answered(void **state)
{
	static const int errors[] = { EAGAIN, ETIME, EINVAL };

	begin(2);
	become_member("123", 1);
	for (int i = 0; i < 3; i++) {
		s.error[MEMBER_ACTION_KERNEL_ACCEPT] = -errors[i];
		propose(1, 30, "12");
		/* The first two only say that the lease is too short just now. */
		assert_logged(KERNEL_REFUSED, errors[i] == EINVAL ? "0" : "");
	}
	s.error[MEMBER_ACTION_KERNEL_ACCEPT] = 0;
	s.error[MEMBER_ACTION_DISK_WRITE] = -EIO;
	propose(1, 30, "12");
	assert_logged(DISK_FAILED, "0");
	assert_sent(ACCEPTED, "");
}

static void a_view_is_installed_as_soon_as_its_lease_holds(void **state)
{
	begin(2);
	become_member("123", 1);
	hear("4", 0);
	s.error[MEMBER_ACTION_KERNEL_INSTALL] = -EAGAIN;
	receive(COMMIT, 1, .commit = commit_of(EPOCH + 1, "124", 1));
	assert_logged(LEASE_WAIT, "0");
	assert_int_equal(member_phase(s.member), MEMBER_PHASE_RECONFIGURING);
	/* Neither a repetition nor a peer that has installed it begins anything anew. */
	receive(COMMIT, 1, .commit = commit_of(EPOCH + 1, "124", 1));
	hear("1", EPOCH + 1);
	pass(250);
	assert_logged(LEASE_WAIT, "");
	assert_sent(WANT_COMMIT, "");
	assert_acted(KERNEL_INSTALL, 3);
	s.error[MEMBER_ACTION_KERNEL_INSTALL] = -EINVAL;
	pass(100);
	assert_logged(KERNEL_REFUSED, "0");
	pass(5000);
	assert_int_equal(epoch_now(), EPOCH);
	s.error[MEMBER_ACTION_KERNEL_INSTALL] = 0;
	tell(LEASE_HOLDS);
	assert_int_equal(epoch_now(), EPOCH + 1);
	assert_logged(JOINED, "4");
	assert_sent(HELD, "1");
	assert_acted(KERNEL_DISARM, 0);
}

static void a_first_view_without_a_lease_is_given_up_without_a_reset(void **state)
{
	for (int excluded = 0; excluded < 2; excluded++) {
		begin(2);
		start(MEMBER_START_JOIN, NULL);
		s.error[MEMBER_ACTION_KERNEL_ARM] = excluded ? 0 : -EALREADY;
		s.error[MEMBER_ACTION_KERNEL_INSTALL] = -EAGAIN;
		receive(COMMIT, 1, .commit = commit_of(EPOCH, "123", 1));
		assert_int_equal(member_phase(s.member), MEMBER_PHASE_INSTALLING);
		pass(2999);
		assert_acted(LEFT, 0);
		s.error[MEMBER_ACTION_KERNEL_DISARM] = excluded ? 0 : -EPERM;
		if (excluded)
			receive(COMMIT, 1, .commit = commit_of(EPOCH + 1, "13", 1));
		else
			pass(1);
		assert_acted(KERNEL_DISARM, 1);
		assert_acted(LEFT, 1);
		assert_false(last_action(LEFT)->asked);
		assert_acted(TOC, 0);
	}
}

static void an_excluded_member_without_isolation_is_reset_at_once(void **state)
{
	begin(2);
	become_member("123", 1);
	receive(COMMIT, 1, .commit = commit_of(EPOCH + 1, "13", 1));
	assert_acted(TOC, 1);
	assert_acted(KERNEL_RESIGN, 0);
	assert_int_equal(member_phase(s.member), MEMBER_PHASE_EVICTED);
}

static void excluded_member_begin(int answer)
{
	begin(2);
	s.config.isolation_ns = 60000 * MS;
	s.error[MEMBER_ACTION_KERNEL_RESIGN] = answer;
	become_member("123", 1);
}

static void an_excluded_member_purges_only_if_the_kernel_has_begun_to(void **state)
{
	static const int answers[] = { -EINPROGRESS, -EBUSY, -ETIME };

	for (size_t i = 0; i < sizeof(answers) / sizeof(answers[0]); i++) {
		excluded_member_begin(answers[i]);
		receive(COMMIT, 1, .commit = commit_of(EPOCH + 1, "13", 1));
		assert_acted(PURGE, answers[i] == -EINPROGRESS);
		assert_acted(TOC, answers[i] != -EINPROGRESS);
		assert_acted(LEFT, 0);
		assert_int_equal(member_phase(s.member), MEMBER_PHASE_EVICTED);
	}
}

static void a_purge_that_a_heartbeat_has_begun_is_asked_for_once(void **state)
{
	for (int heard = 0; heard <= 1; heard++) {
		excluded_member_begin(-EINPROGRESS);
		if (heard)
			hear("3", EPOCH + 2);
		tell(EXCLUDED);
		tell(EXCLUDED);
		assert_logged(EVICTED, heard ? "3" : "0");
		assert_int_equal(last_logged(EVICTED)->a, EPOCH + 1 + heard);
		assert_acted(PURGE, 1);
		assert_int_equal(last_action(PURGE)->reason, MEMBER_REASON_EVICTED);
		assert_null(member_view(s.member));
	}
}

static void the_coordinator_repeats_the_commit_to_members_that_lag(void **state)
{
	for (u16 self = 1; self <= 2; self++) {
		begin(self);
		become_member("1234", 1);
		hear("5", 0);
		receive(COMMIT, 3, .commit = commit_of(EPOCH + 1, "1234", 1));
		hear("123", EPOCH + 1);
		hold("234", 0, 0);
		for (int i = 0; i < 8; i++) {
			pass(50);
			tell(TIMER);
			assert_sent_after(50, COMMIT, self == 1 ? "4" : "");
		}
		hear("4", EPOCH + 1);
		pass(1000);
		assert_sent(COMMIT, "");
		assert_true(s.timer_ns == MEMBER_NEVER);
	}
}

static void a_member_asks_a_peer_with_a_later_view_for_its_commit(void **state)
{
	begin(2);
	become_member("123", 1);
	hear("3", EPOCH + 1);
	assert_sent(WANT_COMMIT, "3");
	tell(TIMER);
	assert_sent_after(100, WANT_COMMIT, "3");
	lose("3");
	pass(500);
	assert_sent(WANT_COMMIT, "");
}

static void a_change_of_hearing_is_reported_to_the_members_and_the_proposer(void **state)
{
	begin(5);
	become_member("12345", 1);
	hear("6", 0);
	forget();
	lose("6");
	assert_logged(PEER_LOST, "");
	assert_sent(HEARD, "1234");
	prepare(2, 30);
	lose("3");
	assert_sent(HEARD, "124");
	lose("2");
	assert_sent(HEARD, "124");
	assert_sent_after(100, HEARD, "124");
	assert_logged(PEER_RESTARTED, "");
	tell(PEER_HEARD, .peer.id = 4, .peer.incarnation = 204);
	assert_logged(PEER_RESTARTED, "4");
}

static void the_disk_keeps_no_value_of_a_decided_epoch(void **state)
{
	struct member_disk disk;

	begin(2);
	become_member("123", 1);
	propose(1, 30, "12");
	receive(COMMIT, 1, .commit = commit_of(EPOCH + 1, "123", 1));
	assert_int_equal(member_disk_decode(&disk, last_action(DISK_WRITE)->disk.bytes,
					    last_action(DISK_WRITE)->disk.length, CLUSTER, 2), 0);
	assert_int_equal(disk.committed.epoch, EPOCH + 1);
	assert_int_equal(disk.value_count, 0);
}

static void a_leaver_asks_the_coordinator_or_else_the_lowest_member(void **state)
{
	begin(2);
	become_member("1234", 3);
	tell(LEAVE);
	assert_acted(KERNEL_LEAVE, 1);
	assert_sent(LEAVE, "3");
	assert_sent_after(100, LEAVE, "3");
	lose("3");
	assert_sent_after(100, LEAVE, "1");
}

static void a_leaver_disarms_with_its_vote_and_stays_an_acceptor(void **state)
{
	begin(2);
	become_member("123", 1);
	tell(LEAVE);
	propose(1, 30, "123");
	assert_acted(KERNEL_DISARM, 0);
	assert_false(last_sent(ACCEPTED)->accepted.disarmed);
	propose(1, 31, "13");
	assert_acted(KERNEL_DISARM, 1);
	assert_true(last_sent(ACCEPTED)->accepted.disarmed);
	forget();
	propose(1, 32, "123");
	assert_sent(ACCEPTED, "");
	propose(3, 33, "13");
	assert_sent(ACCEPTED, "3");
	assert_true(last_sent(ACCEPTED)->accepted.disarmed);
	pass(999);
	assert_acted(LEFT, 0);
	pass(1);
	assert_acted(LEFT, 1);
	assert_true(last_action(LEFT)->asked);
}

static void a_leaver_that_missed_the_ballot_disarms_with_the_commit(void **state)
{
	for (int refused = 0; refused < 2; refused++) {
		begin(2);
		become_member("123", 1);
		tell(LEAVE);
		s.error[MEMBER_ACTION_KERNEL_ACCEPT] = refused ? -ETIME : 0;
		receive(COMMIT, 1, .commit = commit_of(EPOCH + 1, "13", 1));
		assert_int_equal(last_action(KERNEL_DISARM)->force, refused);
		assert_acted(LEFT, 1);
		assert_acted(TOC, 0);
	}
}

static struct member_wait wait_for(u16 id, u64 remaining_ms, u64 full_ms)
{
	return (struct member_wait){ .id = id, .incarnation = 100 + id,
				     .remaining_ns = remaining_ms * MS, .full_ns = full_ms * MS };
}

static void commit_with_wait(u64 epoch, const char *members, struct member_wait wait)
{
	struct member_commit commit = commit_of(epoch, members, 1);

	commit.wait[commit.wait_count++] = wait;
	receive(COMMIT, 1, .commit = commit);
}

static void a_repeated_commit_can_only_shorten_a_wait(void **state)
{
	struct member_wait wait[2];

	begin(2);
	become_member("123", 1);
	commit_with_wait(EPOCH + 1, "12", wait_for(3, 900, 900));
	commit_with_wait(EPOCH + 1, "12", wait_for(3, 750, 750));
	commit_with_wait(EPOCH + 1, "12", wait_for(3, 800, 800));
	commit_with_wait(EPOCH, "123", wait_for(3, 100, 100));
	assert_int_equal(member_waits(s.member, s.now_ns, wait, 2), 1);
	assert_int_equal(wait[0].remaining_ns, 750 * MS);
	pass(749);
	assert_acted(NODE_SAFE, 0);
	pass(1);
	assert_acted(NODE_SAFE, 1);
	assert_true(member_waits_over(s.member, s.now_ns));
}

static void a_member_without_a_figure_waits_for_the_longest_lease(void **state)
{
	begin(2);
	s.config.wait_timeout_ns = 3000 * MS;
	become_member("123", 1);
	receive(COMMIT, 1, .commit = commit_of(EPOCH + 1, "12", 1));
	receive(COMMIT, 1, .commit = commit_of(EPOCH + 2, "12", 1));
	pass(3100);
	assert_acted(NODE_SAFE, 0);
	pass(10);
	assert_acted(NODE_SAFE, 1);
}

static void the_full_wait_outlasts_the_short_one_and_later_views(void **state)
{
	const struct core_member third = { .id = 3, .incarnation = 103 };

	begin(2);
	become_member("123", 1);
	commit_with_wait(EPOCH + 1, "12", wait_for(3, 100, 900));
	assert_int_equal(member_wait_rest_ns(s.member, &third, s.now_ns), 800 * MS);
	pass(200);
	assert_int_equal(member_wait_rest_ns(s.member, &third, s.now_ns), 700 * MS);
	commit_with_wait(EPOCH + 2, "12", wait_for(3, 0, 700));
	assert_acted(NODE_SAFE, 1);
	assert_int_equal(last_action(VIEW_INSTALLED)->installed.left_count, 0);
	assert_int_equal(member_wait_rest_ns(s.member, &third, s.now_ns), 700 * MS);
	assert_false(member_waits_over(s.member, s.now_ns + 699 * MS));
	assert_true(member_waits_over(s.member, s.now_ns + 700 * MS));
}

static void a_joiner_takes_over_the_waits_of_the_cluster(void **state)
{
	const struct core_member third = { .id = 3, .incarnation = 103 };

	begin(2);
	start(MEMBER_START_JOIN, NULL);
	commit_with_wait(EPOCH, "12", wait_for(3, 0, 400));
	assert_logged(FORMED, "0");
	assert_acted(NODE_SAFE, 1);
	assert_in_range(member_wait_rest_ns(s.member, &third, s.now_ns) / MS, 400, 410);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_message_that_no_peer_can_have_sent_is_refused_and_logged),
		cmocka_unit_test(a_proposer_of_a_past_epoch_is_told_the_view),
		cmocka_unit_test(a_prepare_that_brings_its_commit_is_answered_after_installing),
		cmocka_unit_test(a_value_is_written_once_and_before_it_is_answered),
		cmocka_unit_test(a_failure_of_the_disk_or_the_kernel_is_logged_and_not_answered),
		cmocka_unit_test(a_view_is_installed_as_soon_as_its_lease_holds),
		cmocka_unit_test(a_first_view_without_a_lease_is_given_up_without_a_reset),
		cmocka_unit_test(an_excluded_member_without_isolation_is_reset_at_once),
		cmocka_unit_test(an_excluded_member_purges_only_if_the_kernel_has_begun_to),
		cmocka_unit_test(a_purge_that_a_heartbeat_has_begun_is_asked_for_once),
		cmocka_unit_test(the_coordinator_repeats_the_commit_to_members_that_lag),
		cmocka_unit_test(a_member_asks_a_peer_with_a_later_view_for_its_commit),
		cmocka_unit_test(a_change_of_hearing_is_reported_to_the_members_and_the_proposer),
		cmocka_unit_test(the_disk_keeps_no_value_of_a_decided_epoch),
		cmocka_unit_test(a_leaver_asks_the_coordinator_or_else_the_lowest_member),
		cmocka_unit_test(a_leaver_disarms_with_its_vote_and_stays_an_acceptor),
		cmocka_unit_test(a_leaver_that_missed_the_ballot_disarms_with_the_commit),
		cmocka_unit_test(a_repeated_commit_can_only_shorten_a_wait),
		cmocka_unit_test(a_member_without_a_figure_waits_for_the_longest_lease),
		cmocka_unit_test(the_full_wait_outlasts_the_short_one_and_later_views),
		cmocka_unit_test(a_joiner_takes_over_the_waits_of_the_cluster),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
