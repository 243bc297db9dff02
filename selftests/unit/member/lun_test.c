// SPDX-License-Identifier: GPL-2.0-or-later
/* The lock LUN, one request at a time. The simulator has nodes that contend for it. */
#include "member_sample.h"

#include "lun.h"
#include "member_state.h"

static u8 disk[LUN_BYTES];
static struct lun one, two;

static int format(void **state)
{
	memset(disk, 0, sizeof(disk));
	lun_header_encode(&(struct lun_header){ CLUSTER, 5 }, disk);
	lun_init(&one, CLUSTER, 1);
	lun_init(&two, CLUSTER, 2);
	return 0;
}

/* Return: the number of writes, or -errno. */
static int finish(struct lun *lun, enum lun_step step)
{
	int writes = 0;

	while (step != LUN_ANSWERED && step != LUN_FAILED) {
		if (step == LUN_WRITE)
			memcpy(disk + lun->offset, lun->block, LUN_BLOCK);
		writes += step == LUN_WRITE;
		step = step == LUN_WRITE ? lun_written(lun, 0) : lun_read(lun, disk, 0);
	}
	return step == LUN_FAILED ? lun->error : writes;
}

static enum lun_step prepare_begin(struct lun *lun, u64 counter)
{
	struct member_message request = { .type = MEMBER_MESSAGE_ARBITER_PREPARE };

	request.arbiter_prepare.epoch = 2;
	request.arbiter_prepare.ballot = (struct member_ballot){ counter, lun->node };
	return lun_begin(lun, &request);
}

static int prepare(struct lun *lun, u64 counter)
{
	return finish(lun, prepare_begin(lun, counter));
}

static int probe(struct lun *lun)
{
	return finish(lun, lun_begin(lun, NULL));
}

static void only_a_change_is_written(void **state)
{
	assert_int_equal(probe(&one), 1);
	assert_int_equal(prepare(&one, 4), 2);
	assert_true(one.answer.arbiter_answer.granted);
	assert_int_equal(member_message_check(&one.answer, CLUSTER), 0);
	assert_int_equal(prepare(&one, 4), 0);
	assert_true(one.answer.arbiter_answer.granted);
	assert_int_equal(prepare(&one, 5), 1);
	assert_int_equal(prepare(&two, 3), 0);
	assert_false(two.answer.arbiter_answer.granted);
	assert_int_equal(two.answer.arbiter_answer.promised.counter, 5);
}

/* Up to the end of the write of its promise. */
static void promise_write(struct lun *lun)
{
	memcpy(disk + lun->offset, lun->block, LUN_BLOCK);
	assert_int_equal(lun_written(lun, 0), LUN_READ);
}

static void both_begin(void)
{
	probe(&one);
	probe(&two);
	prepare_begin(&one, 20);
	prepare_begin(&two, 3);
}

static void a_request_gives_way_but_not_for_ever(void **state)
{
	both_begin();
	assert_int_equal(lun_read(&one, disk, 0), LUN_WRITE);
	promise_write(&one);
	assert_int_equal(lun_read(&two, disk, 0), LUN_PAUSE);
	assert_int_equal(finish(&two, LUN_PAUSE), 2);
	assert_true(two.answer.arbiter_answer.granted);
}

static void the_favoured_of_two_at_once_goes_on(void **state)
{
	both_begin();
	one.request.favoured = true;
	assert_int_equal(lun_read(&one, disk, 0), LUN_WRITE);
	assert_int_equal(lun_read(&two, disk, 0), LUN_WRITE);
	promise_write(&one);
	promise_write(&two);
	assert_int_equal(lun_read(&two, disk, 0), LUN_PAUSE);
	assert_int_equal(finish(&one, LUN_READ), 1);
	assert_true(lun_answers(&one.answer, &one.request));
	assert_false(lun_answers(&one.answer, &two.request));
}

static void a_refused_prepare_shows_a_won_tie(void **state)
{
	static struct member m = {
		.config = { .node_id = 1, .incarnation = 11 }, .kernel_accepted = { 2, 77 },
		.proposal.phase = MEMBER_PROPOSAL_PREPARE,
	};
	struct member_arbiter_answer refusal = {
		.request = MEMBER_MESSAGE_ARBITER_PREPARE, .has_accepted = true, .newest_epoch = 2,
		.accepted.view = { .epoch = 2, .hash = 77, .count = 1, .member = { { 11, 1 } } },
	};

	assert_true(member_tie_won(&m, &refusal));
	refusal.newest_epoch = 3;
	assert_false(member_tie_won(&m, &refusal));
	refusal.newest_epoch = 2;
	refusal.accepted.view.member[0].id = 2;
	assert_false(member_tie_won(&m, &refusal));
}

static void a_read_that_overlaps_two_writes_is_repeated(void **state)
{
	static u8 seen[LUN_BYTES];
	u32 newest;

	assert_int_equal(prepare(&one, 4), 3);
	newest = one.offset;
	memcpy(seen, disk, sizeof(seen));
	seen[newest + 30] ^= 1;
	assert_int_equal(probe(&one), 1);
	assert_int_equal(probe(&one), 1);
	assert_int_equal(one.offset, newest);
	assert_int_equal(prepare_begin(&two, 3), LUN_READ);
	assert_int_equal(lun_read(&two, seen, 0), LUN_READ);
	assert_int_equal(finish(&two, LUN_READ), 0);
	assert_false(two.answer.arbiter_answer.granted);
}

static void one_torn_slot_is_borne_and_two_are_damage(void **state)
{
	assert_int_equal(prepare(&one, 4), 3);
	assert_int_equal(probe(&one), 1);
	disk[one.offset + 30] ^= 1;
	assert_int_equal(prepare(&two, 3), 0);
	assert_false(two.answer.arbiter_answer.granted);
	disk[lun_slot_offset(1, 0)] = 1;
	assert_int_equal(prepare(&two, 9), -EBADMSG);
}

static void a_counter_that_passes_its_limit_is_damage_until_a_reset(void **state)
{
	const struct lun_record records[] = {
		{ .sequence = 1ULL << 62 },
		{ .sequence = 1, .promised = { 1ULL << 62, 1 } },
	};

	for (size_t i = 0; i < sizeof(records) / sizeof(*records); i++) {
		struct lun_record record = records[i];

		format(state);
		arbiter_init(&record.state, CLUSTER, 5);
		lun_record_encode(&record, disk + lun_slot_offset(1, 0));
		assert_int_equal(prepare(&one, 4), -EBADMSG);
		assert_int_equal(probe(&two), -EBADMSG);
		lun_header_encode(&(struct lun_header){ CLUSTER, 6 }, disk);
		assert_int_equal(prepare(&one, 4), 3);
	}
}

static void only_a_header_of_this_cluster_counts(void **state)
{
	disk[30] ^= 1;
	assert_int_equal(probe(&one), -EBADMSG);
	lun_header_encode(&(struct lun_header){ CLUSTER + 1, 5 }, disk);
	assert_int_equal(probe(&one), -EXDEV);
	memset(disk, 0, LUN_BLOCK);
	assert_int_equal(probe(&one), -ENOMEDIUM);
}

static void a_reset_forgets_the_votes_and_has_another_identity(void **state)
{
	assert_int_equal(prepare(&one, 4), 3);
	lun_header_encode(&(struct lun_header){ CLUSTER, 6 }, disk);
	assert_int_equal(prepare(&one, 1), 3);
	assert_true(one.answer.arbiter_answer.granted);
	assert_int_equal(one.answer.arbiter_answer.identity, 6);
}

/* ---- rule 21 ---- */

static void join(struct lun *lun)
{
	struct lun_peers *peers = &lun->proof.peers;

	*peers = (struct lun_peers){ .now_ns = 1, .epoch = 1, .patience_ns = 100 };
	peers->incarnation[2 - lun->node] = 9;
	peers->claim_ns[2 - lun->node] = 1;
}

static void reboot(struct lun *lun)
{
	u8 file[LUN_CLAIM_BYTES];

	lun_claim_encode(&lun->proof.kept, file);
	lun_init(lun, CLUSTER, lun->node);
	assert_int_equal(lun_claim_decode(&lun->proof.kept, file, sizeof(file) - 1), -EBADMSG);
	assert_int_equal(lun_claim_decode(&lun->proof.kept, file, sizeof(file)), 0);
}

static int prove(void **state)
{
	format(state);
	join(&one);
	join(&two);
	assert_int_equal(probe(&one), -ENOKEY);
	assert_int_equal(prepare(&one, 4), -ENOKEY);
	assert_int_equal(probe(&two), -ENOKEY);
	assert_int_equal(probe(&one), 1);
	assert_int_equal(probe(&two), 1);
	return 0;
}

static void a_missing_write_of_a_voter_ends_the_proof(void **state)
{
	struct lun_claim *claim = &one.proof.peers.claim[1];

	*claim = lun_claim(&two);
	assert_int_equal(probe(&one), 1);
	claim->sequence++;
	claim->proven = false;
	assert_int_equal(probe(&one), 1);
	claim->proven = true;
	assert_int_equal(probe(&one), -ENOKEY);
	assert_int_equal(one.proof.missed, 2);
	reboot(&one);
	assert_int_equal(prepare(&one, 4), -ENOKEY);
}

static void a_member_that_cannot_write_must_say_so(void **state)
{
	probe(&one);
	one.proof.peers.now_ns = one.proof.peers.claim_ns[1] = 1000;
	assert_int_equal(probe(&one), 1);
	one.proof.peers.now_ns = 2000;
	assert_int_equal(probe(&one), -ENOKEY);
	probe(&two);
	assert_int_equal(probe(&one), 1);
}

static void a_joiner_does_not_suspend_the_vote(void **state)
{
	one.proof.peers.incarnation[1]++;
	assert_int_equal(probe(&one), 1);
}

static void after_a_reboot_only_the_proven_lun_votes(void **state)
{
	reboot(&one);
	one.proof.device = 2;
	assert_int_equal(prepare(&one, 4), -ENOKEY);
	one.proof.device = 0;
	assert_int_equal(prepare(&one, 4), 3);
	reboot(&one);
	memset(disk + LUN_BLOCK, 0, LUN_BYTES - LUN_BLOCK);
	assert_int_equal(prepare(&one, 4), -ENOKEY);
}

static void a_rollback_is_undone(void **state)
{
	static u8 snapshot[LUN_BYTES];

	memcpy(snapshot, disk, LUN_BYTES);
	assert_int_equal(prepare(&one, 4), 2);
	memcpy(disk, snapshot, LUN_BYTES);
	assert_int_equal(probe(&one), -ENOKEY);
	assert_int_equal(prepare(&two, 3), 0);
	assert_false(two.answer.arbiter_answer.granted);
}

static void a_detour_to_an_older_copy_costs_no_vote(void **state)
{
	static u8 copy[LUN_BYTES], original[LUN_BYTES];

	memcpy(copy, disk, LUN_BYTES);
	assert_int_equal(prepare(&one, 4), 2);
	memcpy(original, disk, LUN_BYTES);
	memcpy(disk, copy, LUN_BYTES);
	lun_init(&one, CLUSTER, 1);
	for (int i = 0; i < 10; i++)
		probe(&one);
	memcpy(disk, original, LUN_BYTES);
	probe(&one);
	assert_int_equal(prepare(&two, 3), 0);
	assert_false(two.answer.arbiter_answer.granted);
}

static void an_isolated_node_leaves_a_reused_id_alone(void **state)
{
	static struct lun heir;

	lun_peers_no_quorum(&two.proof.peers, two.proof.peers.now_ns);
	assert_int_equal(probe(&two), 0);
	assert_int_equal(prepare(&two, 4), 2);
	lun_init(&heir, CLUSTER, 2);
	assert_int_equal(probe(&heir), 1);
	assert_int_equal(probe(&two), 0);
	assert_int_equal(prepare(&two, 5), -EIDRM);
	/* A new view shows that the id is still its own. */
	two.proof.peers.epoch++;
	assert_int_equal(probe(&two), 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(only_a_change_is_written, format),
		cmocka_unit_test_setup(a_request_gives_way_but_not_for_ever, format),
		cmocka_unit_test_setup(the_favoured_of_two_at_once_goes_on, format),
		cmocka_unit_test(a_refused_prepare_shows_a_won_tie),
		cmocka_unit_test_setup(a_read_that_overlaps_two_writes_is_repeated, format),
		cmocka_unit_test_setup(one_torn_slot_is_borne_and_two_are_damage, format),
		cmocka_unit_test_setup(a_counter_that_passes_its_limit_is_damage_until_a_reset,
				       format),
		cmocka_unit_test_setup(only_a_header_of_this_cluster_counts, format),
		cmocka_unit_test_setup(a_reset_forgets_the_votes_and_has_another_identity, format),
		cmocka_unit_test_setup(a_missing_write_of_a_voter_ends_the_proof, prove),
		cmocka_unit_test_setup(a_member_that_cannot_write_must_say_so, prove),
		cmocka_unit_test_setup(a_joiner_does_not_suspend_the_vote,
				       prove),
		cmocka_unit_test_setup(after_a_reboot_only_the_proven_lun_votes, prove),
		cmocka_unit_test_setup(a_rollback_is_undone, prove),
		cmocka_unit_test_setup(a_detour_to_an_older_copy_costs_no_vote, prove),
		cmocka_unit_test_setup(an_isolated_node_leaves_a_reused_id_alone, prove),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
