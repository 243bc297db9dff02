// SPDX-License-Identifier: GPL-2.0-or-later
/* What a formation and a handover conclude from the nodes' disks (rules 9 and 13). */
#include "member_handover.h"
#include "member_script_peers.h"

static struct member_ids ids_of(const char *nodes)
{
	struct member_ids ids = { 0 };

	for_each_node(id, nodes)
		member_ids_add(&ids, id);
	return ids;
}

static struct member_value value_of(u64 epoch, const char *members, u64 counter, bool formed)
{
	return (struct member_value){ { counter, 1 }, formed,
				      view_of(epoch, members, members[0] & 15) };
}

static struct member_disk disk_of(const char *committed, const struct member_value *accepted)
{
	struct member_disk disk = { .value_count = accepted != NULL };

	if (committed)
		disk.committed = value_of(EPOCH, committed, 1, false).view;
	if (accepted)
		disk.value[0] = *accepted;
	return disk;
}

static void only_formations_and_the_highest_value_of_an_epoch_need_a_quorum(void **state)
{
	/* Nodes 1 and 2 are a quorum of the committed view and of @high, and not of @low. */
	static const struct {
		u64 low_epoch, low_again;
		bool low_formed, high_formed, allowed;
	} cases[] = {
		{ EPOCH + 1, 1, false, false, true }, { EPOCH + 1, 4, false, false, false },
		{ EPOCH + 1, 1, true, false, false }, { EPOCH + 1, 1, false, true, false },
		{ EPOCH + 2, 1, false, false, false }, { EPOCH, 4, false, false, true },
	};
	const struct member_ids voters = ids_of("12"), missing = ids_of("45");

	begin(1);
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		const struct core_view committed = view_of(EPOCH, "123", 1);
		const struct member_value values[] = {
			value_of(cases[i].low_epoch, "345", 2, cases[i].low_formed),
			value_of(EPOCH + 1, "12", 3, cases[i].high_formed),
			value_of(cases[i].low_epoch, "345", cases[i].low_again,
				 cases[i].low_formed),
		};
		struct member_census census = { 0 };
		struct member_verdict verdict;

		member_census_add(&census, &committed, values, 3);
		assert_int_equal(member_census_allows(&census, &voters, &verdict),
				 cases[i].allowed);
		assert_int_equal(member_census_misses(&census, &missing), !cases[i].allowed);
	}
}

static void a_new_epoch_lies_above_that_of_the_arbiter(void **state)
{
	struct member_census census = { .committed.epoch = EPOCH };

	member_census_arbiter(&census, &(struct member_arbiter_answer){
		.identity = IDENTITY, .newest_epoch = EPOCH + 5 });
	assert_int_equal(member_census_epoch(&census), EPOCH + 6);
}

static struct member_handover handover;

static int halt_with(const char *present, const struct member_disk *disk)
{
	const struct member_ids configured = ids_of("123");

	memset(&handover, 0, sizeof(handover));
	for_each_node(id, present)
		member_handover_add(&handover, id, disk);
	return member_handover_halt(&handover, &configured);
}

static void a_handover_is_final_only_if_no_absent_node_can_hold_a_lease(void **state)
{
	struct member_value accepted;
	struct member_disk disk;

	begin(1);
	disk = disk_of("12", NULL);
	assert_int_equal(halt_with("12", &disk), 0);
	assert_true(member_view_is_halted(&handover.value.view));
	assert_false(member_view_is_halted(&disk.committed));
	/* Nobody runs in the view of an earlier handover. */
	disk.committed = handover.value.view;
	assert_int_equal(halt_with("12", &disk), 0);
	disk = disk_of("123", NULL);
	assert_int_equal(halt_with("12", &disk), -EPERM);
	accepted = value_of(EPOCH + 1, "123", 2, false);
	disk = disk_of("12", &accepted);
	assert_int_equal(halt_with("12", &disk), -EPERM);
	accepted = value_of(EPOCH, "123", 2, false);
	disk = disk_of("12", &accepted);
	assert_int_equal(halt_with("12", &disk), 0);
	/* A disk with nothing but an accepted value is not empty. */
	disk = disk_of(NULL, &accepted);
	halt_with("12", &disk);
	assert_int_equal(handover.voters.count, 2);
}

static int remove_without_disks(const char *present, const char *off)
{
	const struct member_ids configured = ids_of("123"), staying = ids_of("12");
	const struct member_ids off_ids = ids_of(off);

	memset(&handover, 0, sizeof(handover));
	for_each_node(id, present)
		member_handover_add(&handover, id, NULL);
	return member_handover_remove(&handover, &configured, &staying, &off_ids);
}

static void a_minority_cannot_tell_that_the_cluster_has_never_run(void **state)
{
	assert_int_equal(remove_without_disks("1", ""), -EPERM);
	assert_int_equal(remove_without_disks("12", ""), -EALREADY);
	assert_int_equal(remove_without_disks("1", "23"), -EALREADY);
}

static void a_repeated_handover_replaces_only_its_own_value_on_a_disk(void **state)
{
	struct member_value later, halted, other;
	struct member_disk disk;

	begin(1);
	disk = disk_of("12", NULL);
	halt_with("12", &disk);
	halted = other = handover.value;
	other.view.member[2].id = 4;
	later = value_of(EPOCH + 5, "123", 2, true);
	disk = disk_of("12", &later);
	assert_int_equal(member_handover_accept(&disk, &other), 0);
	assert_int_equal(member_handover_accept(&disk, &halted), 0);
	assert_int_equal(member_handover_accept(&disk, &halted), 0);
	assert_int_equal(disk.value_count, 3);
	member_handover_commit(&disk, &halted.view);
	assert_int_equal(disk.value_count, 1);
	assert_int_equal(disk.value[0].view.epoch, EPOCH + 5);
}

static void a_handover_ends_if_the_arbiter_has_a_value_that_it_did_not_count(void **state)
{
	struct member_arbiter_answer answer = { .granted = true, .identity = IDENTITY };

	memset(&handover, 0, sizeof(handover));
	member_census_arbiter(&handover.census, &answer);
	assert_true(member_handover_promised(&handover, &answer));
	answer.has_accepted = true;
	answer.accepted = value_of(EPOCH, "3", 2, false);
	assert_false(member_handover_promised(&handover, &answer));
}

static void no_two_nodes_begin_the_same_era(void **state)
{
	const struct member_ids configured = ids_of("1246");

	for_each_node(a, "1246") {
		u64 era = member_era_next(EPOCH, a, &configured);

		assert_true(member_era_later(era, EPOCH));
		for_each_node(b, "1246")
			assert_int_equal(era == member_era_next(EPOCH, b, &configured), a == b);
	}
}

static void form_prepare(u16 node, u64 counter)
{
	receive(FORM_PREPARE, node, .form_prepare.ballot = { counter, node });
}

static void form_propose(u64 counter)
{
	receive(FORM_ACCEPT, 1, .accept = value_of(1, "12", counter, true));
}

static void a_forming_node_writes_each_vote_once_and_before_it_answers(void **state)
{
	begin(2);
	start(MEMBER_START_JOIN, NULL);
	s.disk_slow = true;
	form_prepare(1, 30);
	form_prepare(1, 30);
	assert_sent(FORM_PROMISE, "");
	disk_done();
	assert_sent(FORM_PROMISE, "1");
	assert_false(last_sent(FORM_PROMISE)->form_promise.held);
	form_propose(30);
	form_propose(30);
	disk_done();
	assert_sent(FORM_ACCEPTED, "1");
	assert_acted(DISK_WRITE, 2);
	form_propose(31);
	form_propose(32);
	disk_done();
	disk_done();
	assert_sent(FORM_ACCEPTED, "1");
	assert_int_equal(last_sent(FORM_ACCEPTED)->accepted.ballot.counter, 32);
	form_prepare(1, 40);
	form_prepare(3, 41);
	disk_done();
	disk_done();
	assert_sent(FORM_PROMISE, "3");
	assert_true(last_sent(FORM_PROMISE)->form_promise.held);
}

/* Nodes 1 and 2 of three are there; node 1 begins its ballot. */
static void form_with(const struct member_disk *disk, bool with_arbiter)
{
	s.config.node_count = 3;
	s.config.has_arbiter = with_arbiter;
	start(MEMBER_START_AUTO, disk);
	hear("2", 0);
	s.hears[2] = "1";
	/* The third node is awaited for a timeout at least. */
	assert_sent_after(1000, FORM_PREPARE, "2");
	assert_int_equal(member_phase(s.member), MEMBER_PHASE_FORMING);
}

static void form_promise(const struct member_disk *disk)
{
	receive(FORM_PROMISE, 2, .form_promise = {
		last_sent(FORM_PREPARE)->form_prepare.ballot, true, disk->committed,
		disk->value_count, { disk->value[0] }, heard_by(2) });
}

static void form_accept(void)
{
	const struct member_value *value = &last_sent(FORM_ACCEPT)->accept;

	receive(FORM_ACCEPTED, 2,
		.accepted = { value->ballot, value->view.epoch, value->view.hash });
}

static void a_formation_waits_once_for_each_absent_member(void **state)
{
	const struct member_commit *commit = &last_sent(COMMIT)->commit;
	struct member_value accepted;
	struct member_disk disk;

	for (int restarted = 0; restarted < 2; restarted++) {
		begin(1);
		accepted = value_of(EPOCH + 1, "123", 2, false);
		accepted.view.member[2].incarnation += 100 * restarted;
		accepted.view.hash = core_view_hash(&accepted.view);
		disk = disk_of("123", &accepted);
		form_with(&disk, false);
		assert_sent_after(100, FORM_PREPARE, "2");
		form_promise(&disk);
		form_accept();
		assert_int_equal(commit->view.epoch, EPOCH + 2);
		assert_int_equal(commit->wait_count, 1 + restarted);
		assert_int_equal(commit->wait[0].id, 3);
	}
}

static void a_refused_formation_backs_off(void **state)
{
	struct member_disk disk;

	begin(1);
	disk = disk_of("123", NULL);
	form_with(&disk, false);
	receive(REFUSE, 2, .refuse = { { 1, 1 }, { 2, 2 } });
	assert_int_equal(member_phase(s.member), MEMBER_PHASE_FORMING);
	receive(REFUSE, 2, .refuse = { last_sent(FORM_PREPARE)->form_prepare.ballot, { 50, 2 } });
	assert_int_equal(member_phase(s.member), MEMBER_PHASE_SEARCHING);
	pass(399);
	assert_sent(FORM_PREPARE, "");
	pass(1201);
	assert_int_equal(last_sent(FORM_PREPARE)->form_prepare.ballot.counter, 51);
}

static void a_node_that_is_heard_but_does_not_promise_is_asked_for(void **state)
{
	struct member_disk disk;

	for (int later = 0; later < 2; later++) {
		begin(1);
		s.config.node_count = 2;
		s.config.asks = true;
		disk = disk_of("1", NULL);
		start(MEMBER_START_AUTO, &disk);
		hear("2", 0);
		pass(300);
		assert_int_equal(member_phase(s.member), MEMBER_PHASE_FORMING);
		assert_acted(ASK_GENERATION, 0);
		pass(2000);
		assert_acted(ASK_GENERATION, 1);
		assert_int_equal(member_phase(s.member), MEMBER_PHASE_FORMING);
		tell(EPOCH_SEEN, .epoch = later ? MEMBER_ERA_EPOCHS + 1 : EPOCH);
		tell(GENERATION, .generation = s.config.generation);
		pass(100);
		assert_int_equal(member_phase(s.member),
				 later ? MEMBER_PHASE_SEARCHING : MEMBER_PHASE_MEMBER);
	}
}

static void too_few_nodes_are_logged_once(void **state)
{
	struct member_disk disk;

	begin(1);
	s.config.node_count = 3;
	disk = disk_of("123", NULL);
	start(MEMBER_START_AUTO, &disk);
	pass(30000);
	assert_logged(FORM_REFUSED, "0");
}

static void a_majority_forms_in_the_end_without_an_arbiter_that_fell_silent(void **state)
{
	struct arbiter_state arbiter;
	struct member_disk disk;

	for (int promises = 0; promises < 2; promises++) {
		begin(1);
		disk = disk_of("123", NULL);
		form_with(&disk, true);
		arbiter_connect(&arbiter, IDENTITY);
		form_promise(&disk);
		assert_sent(ARBITER_PREPARE, "0");
		if (promises)
			arbiter_answers(&arbiter, PREPARE);
		else
			pass(1500);
		assert_sent(FORM_ACCEPT, promises ? "2" : "");
		pass(promises ? 0 : 100);
		form_accept();
		assert_sent(ARBITER_ACCEPT, "0");
		assert_sent_after(1600, COMMIT, "2");
		assert_int_equal(last_sent(COMMIT)->commit.view.arbiter, IDENTITY);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_formations_and_the_highest_value_of_an_epoch_need_a_quorum),
		cmocka_unit_test(a_new_epoch_lies_above_that_of_the_arbiter),
		cmocka_unit_test(a_handover_is_final_only_if_no_absent_node_can_hold_a_lease),
		cmocka_unit_test(a_minority_cannot_tell_that_the_cluster_has_never_run),
		cmocka_unit_test(a_repeated_handover_replaces_only_its_own_value_on_a_disk),
		cmocka_unit_test(a_handover_ends_if_the_arbiter_has_a_value_that_it_did_not_count),
		cmocka_unit_test(no_two_nodes_begin_the_same_era),
		cmocka_unit_test(a_forming_node_writes_each_vote_once_and_before_it_answers),
		cmocka_unit_test(a_formation_waits_once_for_each_absent_member),
		cmocka_unit_test(a_refused_formation_backs_off),
		cmocka_unit_test(a_node_that_is_heard_but_does_not_promise_is_asked_for),
		cmocka_unit_test(too_few_nodes_are_logged_once),
		cmocka_unit_test(a_majority_forms_in_the_end_without_an_arbiter_that_fell_silent),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
