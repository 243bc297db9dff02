// SPDX-License-Identifier: GPL-2.0-or-later
/* Rule 30, message by message: what a node that differs from the members sends, tells and saves. */
#include "member_script_peers.h"

#define GENERATION	5
#define CHECKSUM	0x55
#define LATER_ERA	(MEMBER_ERA_EPOCHS + 1)

static void configured_begin(u16 self)
{
	begin(self);
	s.config.generation = GENERATION;
	s.config.checksum = CHECKSUM;
}

/* Node 3 starts, and its disk has this view. @members: NULL for an empty disk. */
static void outsider_start(u64 epoch, const char *members)
{
	struct member_disk disk = { 0 };

	if (members)
		disk.committed = view_of(epoch, members, members[0] & 15);
	start(MEMBER_START_JOIN, members ? &disk : NULL);
}

/* A member of the view "12" answers. */
static void answer(u16 node, u64 generation, u64 checksum)
{
	receive(COMMIT, node, .generation = generation, .checksum = checksum,
		.commit = commit_of(EPOCH, "12", 1));
}

static struct member_conflict conflict_of(u16 node)
{
	return member_conflict_find(s.member, node);
}

static void join_is_sent_as_soon_as_the_last_member_has_answered(void **state)
{
	configured_begin(3);
	outsider_start(0, NULL);
	hear("12", EPOCH);
	hear("4", 0);
	pass(100);
	assert_sent(JOIN, "");
	forget();
	answer(1, GENERATION, CHECKSUM);
	assert_sent(JOIN, "");
	answer(2, GENERATION, CHECKSUM);
	assert_sent(JOIN, "12");
	answer(2, GENERATION, CHECKSUM);
	assert_sent(JOIN, "");
}

static void one_member_that_differs_prevents_each_join(void **state)
{
	configured_begin(3);
	outsider_start(0, NULL);
	hear("12", EPOCH);
	answer(2, GENERATION, CHECKSUM + 1);
	answer(1, GENERATION, CHECKSUM);
	forget();
	pass(100);
	assert_sent(JOIN, "");
	assert_sent(WANT_COMMIT, "12");
	assert_int_equal(conflict_of(3).with, 2);
}

static void a_newer_generation_is_offered_to_the_members_once(void **state)
{
	for (int asks = 0; asks <= 1; asks++) {
		configured_begin(3);
		s.config.asks = asks;
		outsider_start(0, NULL);
		hear("12", EPOCH);
		forget();
		answer(2, GENERATION, CHECKSUM + 1);
		assert_acted(ASK_GENERATION, 0);
		answer(1, GENERATION - 1, CHECKSUM - 1);
		assert_acted(ASK_GENERATION, asks);
		answer(1, GENERATION - 1, CHECKSUM - 1);
		assert_acted(ASK_GENERATION, 0);
	}
}

static void an_older_node_without_a_view_keeps_nobody_out(void **state)
{
	configured_begin(3);
	outsider_start(0, NULL);
	hear("1", 0);
	receive(HEARD, 1, .generation = GENERATION - 1, .checksum = CHECKSUM - 1);
	assert_int_equal(conflict_of(3).cause, MEMBER_CONFLICT_NONE);
}

static void only_the_newest_view_that_is_heard_keeps_a_node_out(void **state)
{
	configured_begin(3);
	outsider_start(0, NULL);
	hear("1", EPOCH);
	answer(1, GENERATION, CHECKSUM + 1);
	assert_int_equal(conflict_of(3).cause, MEMBER_CONFLICT_CONTENT);
	hear("2", EPOCH + 1);
	assert_int_equal(conflict_of(3).cause, MEMBER_CONFLICT_NONE);
	lose("2");
	assert_int_equal(conflict_of(3).cause, MEMBER_CONFLICT_CONTENT);
	lose("1");
	assert_int_equal(conflict_of(3).cause, MEMBER_CONFLICT_NONE);
}

/* A coordinator must not put it into a view with a member whose release it refuses. */
static void a_joiner_reports_only_the_members_that_it_has_a_session_with(void **state)
{
	configured_begin(3);
	start(MEMBER_START_JOIN, NULL);
	hear("12", EPOCH);
	tell(SESSION, .session = { 2, false });
	receive(COMMIT, 1, .generation = GENERATION, .checksum = CHECKSUM,
		.commit = commit_of(EPOCH, "12", 1));
	pass(100);
	assert_int_equal(last_sent(JOIN)->join.heard.count, 1);
	assert_int_equal(last_sent(JOIN)->join.heard.peer[0].id, 1);
	tell(SESSION, .session = { 2, true });
	pass(100);
	assert_int_equal(last_sent(JOIN)->join.heard.count, 2);
}

static void a_member_applies_the_first_row_that_fits(void **state)
{
	static const struct {
		u64 disk_epoch, generation, checksum;
		enum member_conflict_cause cause;
	} rows[] = {
		{ LATER_ERA, GENERATION - 1, CHECKSUM, MEMBER_CONFLICT_ERA },
		{ LATER_ERA, GENERATION, CHECKSUM, MEMBER_CONFLICT_ERA },
		{ EPOCH, GENERATION + 1, CHECKSUM, MEMBER_CONFLICT_NEWER },
		{ EPOCH, GENERATION, CHECKSUM + 1, MEMBER_CONFLICT_CONTENT },
		{ EPOCH + 9, GENERATION, CHECKSUM, MEMBER_CONFLICT_NONE },
		{ 0, GENERATION, CHECKSUM, MEMBER_CONFLICT_NONE },
		{ 0, 0, 0, MEMBER_CONFLICT_NONE },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		configured_begin(1);
		s.config.asks = true;
		become_member("12", 1);
		hear("3", 0);
		receive(JOIN, 3, .disk_epoch = rows[i].disk_epoch, .generation = rows[i].generation,
			.checksum = rows[i].checksum);
		assert_int_equal(conflict_of(3).cause, rows[i].cause);
		assert_sent(COMMIT, rows[i].cause ? "3" : "");
		assert_acted(ASK_GENERATION, 0);
		assert_acted(DISK_WRITE, 0);
	}
}

static void a_node_that_has_a_view_is_not_called_kept_out(void **state)
{
	configured_begin(1);
	become_member("12", 1);
	hear("3", EPOCH - 1);
	hear("2", 0);
	for (u16 node = 2; node <= 3; node++) {
		receive(WANT_COMMIT, node, .generation = GENERATION + 1);
		assert_int_equal(conflict_of(node).cause, MEMBER_CONFLICT_NONE);
	}
}

static void a_conflict_dates_from_the_first_message_of_the_incarnation(void **state)
{
	u64 first_ns;

	configured_begin(1);
	become_member("12", 1);
	hear("3", 0);
	first_ns = s.now_ns;
	for (int i = 0; i < 2; i++) {
		receive(WANT_COMMIT, 3, .generation = GENERATION + 1);
		pass(50);
		assert_int_equal(conflict_of(3).since_ns, first_ns);
	}
	tell(PEER_HEARD, .peer.id = 3, .peer.incarnation = 200);
	assert_int_equal(conflict_of(3).cause, MEMBER_CONFLICT_NONE);
	receive(WANT_COMMIT, 3, .generation = GENERATION + 1, .incarnation = 200);
	pass(50);
	assert_int_equal(conflict_of(3).since_ns, s.now_ns - 50 * MS);
}

static void a_node_that_is_kept_out_saves_the_members_view_once(void **state)
{
	static const struct {
		u64 epoch;
		const char *members, *committed, *accepted;
		size_t writes;
	} disks[] = {
		{ EPOCH - 1, "3", "12", "", 1 },
		{ EPOCH, "3", "12", "3", 1 },
		{ EPOCH + 2, "34", "12", "34", 1 },
		{ LATER_ERA, "3", "12", "3", 1 },
		{ EPOCH + 2, "45", "45", "", 0 },
		{ 0, NULL, "", "", 0 },
	};

	for (size_t i = 0; i < sizeof(disks) / sizeof(disks[0]); i++) {
		const struct member_disk *disk;

		configured_begin(3);
		outsider_start(disks[i].epoch, disks[i].members);
		hear("12", EPOCH);
		forget();
		answer(1, GENERATION, CHECKSUM + 1);
		answer(2, GENERATION, CHECKSUM + 1);
		assert_acted(DISK_WRITE, disks[i].writes);
		disk = &s.member->disk;
		assert_string_equal(members_of(&disk->committed), disks[i].committed);
		assert_int_equal(disk->value_count, disks[i].accepted[0] != '\0');
		if (disk->value_count)
			assert_string_equal(members_of(&disk->value[0].view), disks[i].accepted);
	}
}

static void a_view_of_its_own_past_does_not_replace_a_later_one(void **state)
{
	struct member_commit past;

	configured_begin(3);
	past = commit_of(EPOCH, "123", 1);
	past.view.member[2].incarnation = 50;
	past.view.hash = core_view_hash(&past.view);
	outsider_start(EPOCH + 2, "34");
	hear("12", EPOCH);
	forget();
	receive(COMMIT, 1, .generation = GENERATION, .checksum = CHECKSUM + 1,
		.commit = past);
	assert_int_equal(conflict_of(3).cause, MEMBER_CONFLICT_CONTENT);
	assert_acted(DISK_WRITE, 0);
}

static void a_node_that_is_no_member_takes_any_generation(void **state)
{
	configured_begin(3);
	outsider_start(0, NULL);
	assert_true(member_may_catch_up(s.member, GENERATION + 2));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(join_is_sent_as_soon_as_the_last_member_has_answered),
		cmocka_unit_test(one_member_that_differs_prevents_each_join),
		cmocka_unit_test(a_newer_generation_is_offered_to_the_members_once),
		cmocka_unit_test(an_older_node_without_a_view_keeps_nobody_out),
		cmocka_unit_test(only_the_newest_view_that_is_heard_keeps_a_node_out),
		cmocka_unit_test(a_joiner_reports_only_the_members_that_it_has_a_session_with),
		cmocka_unit_test(a_member_applies_the_first_row_that_fits),
		cmocka_unit_test(a_node_that_has_a_view_is_not_called_kept_out),
		cmocka_unit_test(a_conflict_dates_from_the_first_message_of_the_incarnation),
		cmocka_unit_test(a_node_that_is_kept_out_saves_the_members_view_once),
		cmocka_unit_test(a_view_of_its_own_past_does_not_replace_a_later_one),
		cmocka_unit_test(a_node_that_is_no_member_takes_any_generation),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
