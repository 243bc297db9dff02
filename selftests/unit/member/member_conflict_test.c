// SPDX-License-Identifier: GPL-2.0-or-later
/* Rule 30 on both sides of a join, and an arbiter that would refuse. */
#include "member_world_setup.h"

#define GENERATION	5
#define CHECKSUM	0x55

static void configure(struct world *w, u16 id, u64 generation, u64 checksum)
{
	struct member_config config = {
		.cluster = CLUSTER, .incarnation = inc(w, id), .interval_ns = INTERVAL_NS,
		.timeout_ns = TIMEOUT_NS, .toc_margin_ns = MARGIN_NS, .form_wait_ns = 3000 * MS,
		.node_id = id, .has_arbiter = w->arbiter_up, .node_count = w->count,
		.node = { 1, 2, 3 }, .generation = generation, .checksum = checksum,
		.arbiter_check_ns = TIMEOUT_NS,
	};

	assert_int_equal(member_configure(w->node[id].member, &config), 0);
}

static struct world *cluster_make(u16 count, bool arbiter)
{
	struct world *w = world_make(count, arbiter);

	for (u16 id = 1; id <= count; id++)
		configure(w, id, GENERATION, CHECKSUM);
	world_run(w, 3000);
	assert_int_equal(world_members(w, 1), (2u << count) - 2);
	return w;
}

/* Node 3 of three returns with this configuration. */
static struct world *node_returns(u64 generation, u64 checksum)
{
	struct world *w = cluster_make(3, false);

	world_crash(w, 3);
	world_run(w, 3000);
	world_boot(w, 3, MEMBER_START_AUTO);
	configure(w, 3, generation, checksum);
	world_run(w, 3000);
	return w;
}

static void assert_kept_out(struct world *w, enum member_conflict_cause cause, u64 generation)
{
	assert_int_equal(world_members(w, 1), 0x06);
	for (u16 id = 1; id <= 3; id++) {
		struct member_conflict conflict = member_conflict_find(w->node[id].member, 3);

		assert_int_equal(conflict.cause, cause);
		assert_int_equal(conflict.with, id == 3 ? 1 : id);
		assert_int_equal(conflict.generation, generation);
		assert_int_equal(conflict.their_generation, GENERATION);
		assert_true(conflict.since_ns < w->now_ns - 2000 * MS);
		assert_int_equal(member_conflict_find(w->node[id].member, 2).cause, 0);
	}
}

static void a_newer_generation_waits_for_all_members(void **state)
{
	struct world *w = node_returns(GENERATION + 1, CHECKSUM + 1);

	assert_kept_out(w, MEMBER_CONFLICT_NEWER, GENERATION + 1);
	configure(w, 1, GENERATION + 1, CHECKSUM + 1);
	world_run(w, 2000);
	assert_int_equal(world_members(w, 1), 0x06);
	assert_int_equal(member_conflict_find(w->node[3].member, 3).with, 2);
	configure(w, 2, GENERATION + 1, CHECKSUM + 1);
	world_run(w, 2000);
	assert_int_equal(world_members(w, 3), 0x0e);
	assert_int_equal(member_conflict_find(w->node[2].member, 3).cause, 0);
	world_free(w);
}

static void another_content_stays_out_and_saves_the_view(void **state)
{
	struct world *w = node_returns(GENERATION, CHECKSUM + 1);
	struct member_disk disk;

	assert_kept_out(w, MEMBER_CONFLICT_CONTENT, GENERATION);
	assert_int_equal(member_disk_decode(&disk, w->node[3].disk, w->node[3].disk_length, CLUSTER,
					    3), 0);
	assert_int_equal(disk.committed.hash, world_view(w, 1)->hash);
	world_free(w);
}

static void an_older_generation_is_only_outdated(void **state)
{
	struct world *w = node_returns(GENERATION - 1, CHECKSUM - 1);

	assert_int_equal(world_members(w, 1), 0x06);
	assert_int_equal(member_outdated(w->node[3].member), GENERATION);
	assert_int_equal(member_conflict_find(w->node[1].member, 3).cause, 0);
	world_free(w);
}

static void the_members_check_the_request_too(void **state)
{
	struct world *w = node_returns(GENERATION + 1, CHECKSUM);
	struct member_message *join = calloc(1, sizeof(*join));
	struct member_event event = { .type = MEMBER_EVENT_MESSAGE, .message = join };

	*join = (struct member_message){
		.cluster = CLUSTER, .incarnation = inc(w, 3), .from = 3,
		.generation = GENERATION + 1, .checksum = CHECKSUM, .type = MEMBER_MESSAGE_JOIN,
		.join.heard = { .count = 2, .peer = { { .id = 1, .incarnation = inc(w, 1) },
						      { .id = 2, .incarnation = inc(w, 2) } } },
	};
	assert_int_equal(member_message_check(join, CLUSTER), 0);
	world_event(w, 1, &event);
	world_run(w, 2000);
	assert_int_equal(world_members(w, 1), 0x06);
	join->generation = GENERATION;
	world_event(w, 1, &event);
	world_run(w, 2000);
	assert_int_equal(world_members(w, 1), 0x0e);
	free(join);
	world_free(w);
}

static void two_contents_do_not_form_together(void **state)
{
	struct world *w = world_make(2, false);

	configure(w, 1, GENERATION, CHECKSUM);
	configure(w, 2, GENERATION, CHECKSUM + 1);
	world_run(w, 5000);
	for (u16 id = 1; id <= 2; id++) {
		assert_int_equal(world_members(w, id), 0);
		assert_int_equal(member_conflict_find(w->node[id].member, id).cause,
				 MEMBER_CONFLICT_CONTENT);
	}
	world_free(w);
}

static void only_a_single_member_skips_generations(void **state)
{
	struct world *two = cluster_make(2, false), *one = cluster_make(1, false);

	assert_true(member_may_catch_up(two->node[1].member, GENERATION + 1));
	assert_false(member_may_catch_up(two->node[1].member, GENERATION + 2));
	assert_false(member_may_catch_up(two->node[1].member, GENERATION));
	assert_true(member_may_catch_up(one->node[1].member, GENERATION + 2));
	world_free(two);
	world_free(one);
}

static void a_later_era_of_the_arbiter_is_noticed(void **state)
{
	struct world *w = cluster_make(2, true);
	u64 epoch = world_view(w, 1)->epoch;

	assert_int_equal(member_arbiter_refusal(w->node[2].member), MEMBER_REFUSAL_NONE);
	w->arbiter.newest_epoch = MEMBER_ERA_EPOCHS;
	world_run(w, 3000);
	assert_int_equal(member_arbiter_refusal(w->node[2].member), MEMBER_REFUSAL_ERA);
	assert_int_equal(world_view(w, 1)->epoch, epoch);
	world_free(w);
}

static void the_members_catch_up_with_an_unknown_arbiter(void **state)
{
	struct world *w = cluster_make(2, true);

	w->arbiter.identity++;
	w->arbiter.newest_epoch += 4;
	world_answer(w, 2, MEMBER_EVENT_ARBITER_CHECK, 0);
	world_run(w, 50);
	assert_int_equal(member_arbiter_refusal(w->node[2].member), MEMBER_REFUSAL_EPOCH);
	world_run(w, 10000);
	assert_int_equal(member_arbiter_refusal(w->node[2].member), MEMBER_REFUSAL_NONE);
	assert_int_equal(world_view(w, 2)->arbiter, w->arbiter.identity);
	world_free(w);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_newer_generation_waits_for_all_members),
		cmocka_unit_test(another_content_stays_out_and_saves_the_view),
		cmocka_unit_test(an_older_generation_is_only_outdated),
		cmocka_unit_test(the_members_check_the_request_too),
		cmocka_unit_test(two_contents_do_not_form_together),
		cmocka_unit_test(only_a_single_member_skips_generations),
		cmocka_unit_test(a_later_era_of_the_arbiter_is_noticed),
		cmocka_unit_test(the_members_catch_up_with_an_unknown_arbiter),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
