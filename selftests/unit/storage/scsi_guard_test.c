// SPDX-License-Identifier: GPL-2.0-or-later
/* Who may write to a disk, against devices that keep SPC's rules. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <storage/scsi_guard.h>

#include "scsi_fake.h"

#define CLUSTER		0x0123456789abcdefULL

static struct fake_scsi fake;
static const struct scsi_transport transport = { .send = fake_send, .arg = &fake };
static struct scsi_guard_state state;
/* Two nodes with two paths each to one disk. */
static struct scsi_guard a = { .transport = &transport, .dev = "/dev" };
static struct scsi_guard b = { .transport = &transport, .dev = "/dev" };
static struct scsi_disk disk_a = {
	.name = "dm-0", .scsi = true, .path_count = 2, .path = { { "a1" }, { "a2" } }
};
static struct scsi_disk disk_b = {
	.name = "dm-0", .scsi = true, .path_count = 2, .path = { { "b1" }, { "b2" } }
};

static int setup(void **unused)
{
	memset(&fake, 0, sizeof(fake));
	fake_path_add(&fake, "a1", 0);
	fake_path_add(&fake, "a2", 0);
	fake_path_add(&fake, "b1", 0);
	fake_path_add(&fake, "b2", 0);
	fake_path_add(&fake, "stranger", 0);
	fake.lun[0].can_abort = true;
	a.key = scsi_guard_key(CLUSTER, 1);
	b.key = scsi_guard_key(CLUSTER, 2);
	return 0;
}

static void keys_tell_nodes_and_clusters(void **unused)
{
	assert_int_not_equal(a.key, b.key);
	assert_int_not_equal(scsi_guard_key(0, 1), 0);
	assert_int_equal(a.key & 0xffff, 1);
	assert_true(scsi_guard_key_is_ours(a.key, b.key));
	for (int bit = 0; bit < 64; bit++)
		assert_false(scsi_guard_key_is_ours(a.key,
						    scsi_guard_key(CLUSTER ^ 1ULL << bit, 1)));
}

static void only_the_owner_writes(void **unused)
{
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), 0);
	assert_int_equal(state.registered, 2);
	assert_true(fake_writes(&fake, "a1") && fake_writes(&fake, "a2"));
	assert_false(fake_writes(&fake, "b1") || fake_writes(&fake, "stranger"));
	assert_int_equal(scsi_guard_look(&a, &disk_a, &state), 0);
	/* Again: nothing changes. */
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), 0);
	assert_int_equal(fake.lun[0].count, 2);
	assert_int_equal(scsi_guard_drop(&a, &disk_a, &state), 0);
	assert_int_equal(fake.lun[0].count, 0);
	assert_true(fake_writes(&fake, "b1"));
}

static void takeover_removes_the_dead_nodes_keys(void **unused)
{
	for (int can_abort = 0; can_abort < 2; can_abort++) {
		setup(NULL);
		fake.lun[0].can_abort = can_abort;
		assert_int_equal(scsi_guard_take(&a, &disk_a, &state), 0);
		assert_int_equal(scsi_guard_take(&b, &disk_b, &state), 0);
		assert_int_equal(fake_keys(&fake.lun[0], a.key), 0);
		assert_int_equal(fake.lun[0].aborts, can_abort);
		assert_int_equal(fake.lun[0].preempts, 1);
		assert_false(fake_writes(&fake, "a1") || fake_writes(&fake, "a2"));
		assert_true(fake_writes(&fake, "b1") && fake_writes(&fake, "b2"));
	}
}

/* A device whose error handling hangs takes that path with it, not the disk. */
static void takeover_goes_on_down_another_path(void **unused)
{
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), 0);
	fake.path[2].dies_of_abort = true;
	assert_int_equal(scsi_guard_take(&b, &disk_b, &state), 0);
	assert_true(fake.path[2].gone);
	assert_int_equal(fake_keys(&fake.lun[0], a.key), 0);
	assert_true(fake_writes(&fake, "b2"));
}

/* Whatever a node does that was suspended and knows nothing, it does not write again. */
static void thawed_node_gets_no_key(void **unused)
{
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), 0);
	assert_int_equal(scsi_guard_take(&b, &disk_b, &state), 0);
	assert_int_equal(scsi_guard_look(&a, &disk_a, &state), -EOWNERDEAD);
	assert_int_equal(scsi_guard_mend(&a, &disk_a, &state), -EOWNERDEAD);
	assert_int_equal(scsi_guard_drop(&a, &disk_a, &state), 0);
	assert_int_equal(fake_keys(&fake.lun[0], a.key), 0);
	assert_int_equal(fake_keys(&fake.lun[0], b.key), 2);
	assert_int_equal(scsi_guard_look(&b, &disk_b, &state), 0);
}

/* Suspended after its look, just before it registers. */
static void taken_meanwhile(struct fake_scsi *scsi, int after)
{
	struct scsi_guard_state other;

	if (after || fake_find(&scsi->lun[0], 0) >= 0)
		return;
	scsi->effect = NULL;
	assert_int_equal(scsi_guard_take(&b, &disk_b, &other), 0);
}

static void mending_gives_way(void **unused)
{
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), 0);
	fake.lun[0].count = 0;
	fake.lun[0].type = 0;
	fake.effect = taken_meanwhile;
	assert_int_equal(scsi_guard_mend(&a, &disk_a, &state), -EOWNERDEAD);
	assert_null(fake.effect);
	assert_int_equal(fake_keys(&fake.lun[0], a.key), 0);
	assert_int_equal(scsi_guard_look(&b, &disk_b, &state), 0);
}

static void new_path_is_registered(void **unused)
{
	struct scsi_disk one = disk_a;

	one.path_count = 1;
	assert_int_equal(scsi_guard_take(&a, &one, &state), 0);
	assert_false(fake_writes(&fake, "a2"));
	assert_int_equal(scsi_guard_look(&a, &disk_a, &state), -ENOKEY);
	assert_int_equal(state.registered, 1);
	assert_int_equal(scsi_guard_mend(&a, &disk_a, &state), 0);
	assert_int_equal(state.registered, 2);
	assert_true(fake_writes(&fake, "a2"));
}

static void array_that_forgot_is_reserved_again(void **unused)
{
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), 0);
	fake.lun[0].count = 0;
	fake.lun[0].type = 0;
	assert_int_equal(scsi_guard_look(&a, &disk_a, &state), -ENOKEY);
	assert_int_equal(scsi_guard_mend(&a, &disk_a, &state), 0);
	assert_false(fake_writes(&fake, "b1"));
	assert_true(fake_writes(&fake, "a2"));
}

static void dead_path_delays_nothing(void **unused)
{
	fake.path[0].gone = true;
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), 0);
	assert_int_equal(state.registered, 1);
	assert_int_equal(scsi_guard_look(&a, &disk_a, &state), 0);
	fake.path[0].gone = false;
	assert_int_equal(scsi_guard_look(&a, &disk_a, &state), -ENOKEY);
	assert_int_equal(scsi_guard_mend(&a, &disk_a, &state), 0);
	assert_int_equal(state.registered, 2);
	fake.path[0].gone = fake.path[1].gone = true;
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), -ETIMEDOUT);
	assert_non_null(strstr(state.text, "does not answer"));
}

/* The session of before a reset is still listed, and holds the reservation. */
static void key_of_an_old_session(void **unused)
{
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), 0);
	/* The same node, new paths. */
	b.key = a.key;
	assert_int_equal(scsi_guard_take(&b, &disk_b, &state), 0);
	assert_true(fake_writes(&fake, "b1") && fake_writes(&fake, "b2"));
	assert_false(fake_writes(&fake, "stranger"));
	assert_int_equal(scsi_guard_drop(&b, &disk_b, &state), 0);
	assert_int_equal(fake.lun[0].count, 0);
}

static void strangers_are_left_alone(void **unused)
{
	const struct scsi_device stranger = { &transport, "/dev/stranger" };

	assert_int_equal(scsi_pr_register_ignore(&stranger, 0xabc), 0);
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), -EPERM);
	assert_non_null(strstr(state.text, "0x0000000000000abc"));
	assert_int_equal(fake_keys(&fake.lun[0], a.key), 0);
	assert_int_equal(scsi_pr_register(&stranger, 0xabc, a.key), 0);
	assert_int_equal(scsi_pr_reserve(&stranger, a.key, SCSI_PR_WRITE_ALL), 0);
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), -EPERM);
	assert_non_null(strstr(state.text, "all registrants"));
}

static void device_without_reservations(void **unused)
{
	assert_int_equal(scsi_guard_able(&a, &disk_a, &state), 0);
	fake.lun[0].without_pr = true;
	assert_int_equal(scsi_guard_able(&a, &disk_a, &state), -EOPNOTSUPP);
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), -EOPNOTSUPP);
	assert_non_null(strstr(state.text, "cannot be reserved"));
}

static void power_loss_only_where_it_can(void **unused)
{
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), 0);
	assert_int_equal(fake.lun[0].kept, 0);
	setup(NULL);
	fake.lun[0].without_capabilities = true;
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), 0);
	assert_int_equal(fake.lun[0].kept, 0);
	setup(NULL);
	fake.lun[0].can_keep = true;
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), 0);
	assert_int_equal(fake.lun[0].kept, 2);
	setup(NULL);
	fake.lun[0].can_keep = fake.lun[0].fails_to_keep = true;
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), 0);
	assert_int_equal(fake.lun[0].kept, 0);
	assert_int_equal(state.registered, 2);
}

static void attentions_are_no_answer(void **unused)
{
	fake.path[0].attentions = 5;
	fake.path[1].attentions = 3;
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), 0);
	assert_int_equal(state.registered, 2);
	fake.path[0].attentions = fake.path[1].attentions = 1000000;
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), -EIO);
}

static void only_an_unknown_command_is_unsupported(void **unused)
{
	/* No such unit; command sequence error; a passive controller of NetApp's E series. */
	static const struct { u8 code; int err; } answers[] = {
		{ 0x20, -EOPNOTSUPP }, { 0x24, -EOPNOTSUPP }, { 0x25, -ENODEV }, { 0x2c, -EIO },
		{ 0x94, -EIO },
	};

	for (size_t i = 0; i < sizeof(answers) / sizeof(*answers); i++) {
		fake.path[0].illegal = answers[i].code;
		fake.path[1].illegal = answers[i].code;
		assert_int_equal(scsi_guard_able(&a, &disk_a, &state), answers[i].err);
	}
}

static void one_path_does_not_speak_for_the_disk(void **unused)
{
	fake.path[0].illegal = 0x20;
	assert_int_equal(scsi_guard_able(&a, &disk_a, &state), 0);
	assert_int_equal(scsi_guard_take(&a, &disk_a, &state), 0);
	assert_false(fake_writes(&fake, "b1"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(keys_tell_nodes_and_clusters, setup),
		cmocka_unit_test_setup(only_the_owner_writes, setup),
		cmocka_unit_test_setup(takeover_removes_the_dead_nodes_keys, setup),
		cmocka_unit_test_setup(takeover_goes_on_down_another_path, setup),
		cmocka_unit_test_setup(thawed_node_gets_no_key, setup),
		cmocka_unit_test_setup(mending_gives_way, setup),
		cmocka_unit_test_setup(new_path_is_registered, setup),
		cmocka_unit_test_setup(array_that_forgot_is_reserved_again, setup),
		cmocka_unit_test_setup(dead_path_delays_nothing, setup),
		cmocka_unit_test_setup(key_of_an_old_session, setup),
		cmocka_unit_test_setup(strangers_are_left_alone, setup),
		cmocka_unit_test_setup(device_without_reservations, setup),
		cmocka_unit_test_setup(power_loss_only_where_it_can, setup),
		cmocka_unit_test_setup(only_an_unknown_command_is_unsupported, setup),
		cmocka_unit_test_setup(one_path_does_not_speak_for_the_disk, setup),
		cmocka_unit_test_setup(attentions_are_no_answer, setup),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
