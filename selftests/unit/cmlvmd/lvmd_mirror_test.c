// SPDX-License-Identifier: GPL-2.0-or-later
/* A raid1 volume on sda and sdb, whose superblocks the test writes as the kernel does. */
#include "lvmd_peers.h"
#include "lvmd_state.h"

#include <endian.h>

enum { A, B };

static void superblock_put(int slot, u64 events, u64 failed)
{
	u64 block[512] = {
		htole64(0x164526d44), htole64(2 | (u64)slot << 32), htole64(events),
		htole64(failed), UINT64_MAX, UINT64_MAX, htole64(1)
	};

	assert_int_equal(base_file_write(in_top("sd%c", 'a' + slot), block, sizeof(block), 0600),
			 0);
}

static void only(int slot)
{
	put_file(in_top("gone/sd%c", 'b' - slot), "");
	unlink(in_top("gone/sd%c", 'a' + slot));
}

static void both(void)
{
	unlink(in_top("gone/sda"));
	unlink(in_top("gone/sdb"));
}

/* The other leg fails, and the volume is written. */
static void write_alone(int slot, u64 events)
{
	only(slot);
	superblock_put(slot, events, 1U << !slot);
}

static int activate_with(const char *option, json_t *value)
{
	return ask("activate", json_pack("{s:s,s:s,s:s,s:o}", "vg", "pg", "for", "root", "mode",
					 "exclusive", option, value));
}

static void refused(const char *text)
{
	assert_int_equal(activate_vg("pg"), -ESTALE);
	if (!strstr(said, text))
		fail_msg("said: %s", said);
	assert_int_equal(devices_of("pg"), 0);
	assert_string_equal(hold_of(get_line(in_top("vg/pg/uuid")))->id, "");
}

static int mirror_setup(void **state)
{
	char pvs[500];

	setup(state);
	options.look_ns = PATIENCE_NS;
	put_file(in_top("vg/pg/lvs"), "data raid1\n");
	put_file(in_top("vg/pg/legs"), "data 0 sda\ndata 1 sdb\n");
	snprintf(pvs, sizeof(pvs), "%s/sda 8 0 sda\n%s/sdb 8 16 sdb\n", top, top);
	put_file(in_top("vg/pg/pvs"), pvs);
	superblock_put(A, 19, 0);
	superblock_put(B, 19, 0);
	move_to("n2");
	move_to("n1");
	assert_int_equal(aware_vg("pg", true), 0);
	assert_int_equal(activate_vg("pg"), 0);
	return 0;
}

static void power_off(void)
{
	node_die();
	remove_all(in_top("dm/pg"));
}

static void halts_although_its_legs_are_open(void **state)
{
	assert_int_equal(deactivate_vg("pg", false), 0);
	assert_null(not_down());
	assert_int_equal(activate_vg("pg"), 0);
	put_file(in_top("gone/sda"), "");
	put_file(in_top("gone/sdb"), "");
	remove_all(in_top("vg/pg/pvs"));
	assert_int_equal(deactivate_vg("pg", false), 0);
	assert_int_equal(rmdir(in_top("dm/pg")), 0);
}

static void stale_leg_is_refused(void **state)
{
	write_alone(A, 21);
	assert_int_equal(deactivate_vg("pg", false), 0);
	only(B);
	move_to("n2");
	refused("cmvgchange -a e -f pg on n2 (no clean stop");
	only(A);
	assert_int_equal(activate_vg("pg"), 0);
}

static void current_leg_starts_after_a_death(void **state)
{
	write_alone(A, 21);
	power_off();
	move_to("n2");
	assert_int_equal(activate_vg("pg"), 0);
}

/* n1 may have lost B a moment before it died. Its return proves nothing, either. */
static void array_dies_with_its_node(void **state)
{
	power_off();
	only(B);
	move_to("n2");
	refused("n1 cannot say");
	unlink(in_top("gone/n1"));
	refused("no clean stop");
	assert_int_equal(activate_with("accept_stale", json_true()), 0);
	assert_int_equal(devices_of("pg"), 1);
}

static void clean_stop_allows_one_leg_only(void **state)
{
	assert_int_equal(deactivate_vg("pg", false), 0);
	only(B);
	move_to("n2");
	put_file(in_top("gone/n1"), "");
	refused("n1 cannot say");
	unlink(in_top("gone/n1"));
	assert_int_equal(activate_vg("pg"), 0);
	write_alone(B, 21);
	assert_int_equal(deactivate_vg("pg", false), 0);
	only(A);
	move_to("n1");
	refused("no clean stop");
	/* Nor after n2 was installed anew. */
	put_file(in_top("state-n2/mirrors"), "{\"version\":1,");
	move_to("n2");
	refused("no clean stop");
}

/* lvconvert -m0, a restart, lvconvert -m1: the clean stop was one of the former mirror. */
static void start_without_a_mirror_ends_a_clean_stop(void **state)
{
	assert_int_equal(deactivate_vg("pg", false), 0);
	put_file(in_top("vg/pg/lvs"), "data linear\n");
	put_file(in_top("vg/pg/legs"), "");
	assert_int_equal(activate_vg("pg"), 0);
	put_file(in_top("vg/pg/lvs"), "data raid1\n");
	put_file(in_top("vg/pg/legs"), "data 0 sda\ndata 1 sdb\n");
	write_alone(A, 21);
	assert_int_equal(deactivate_vg("pg", false), 0);
	only(B);
	move_to("n2");
	refused("no clean stop");
}

static void stop_with_a_leg_behind_is_not_clean(void **state)
{
	superblock_put(A, 21, 1 << B);
	assert_int_equal(deactivate_vg("pg", false), 0);
	only(B);
	refused("no clean stop");
}

static void force_on_the_stale_leg(void)
{
	write_alone(A, 30);
	assert_int_equal(deactivate_vg("pg", false), 0);
	only(B);
	move_to("n2");
	assert_int_equal(activate_with("accept_stale", json_true()), 0);
	write_alone(B, 21);
}

static void diverged_legs_need_a_choice(void **state)
{
	char *wiped;

	force_on_the_stale_leg();
	assert_int_equal(deactivate_vg("pg", false), 0);
	only(A);
	move_to("n1");
	refused("n2 was forced");
	both();
	refused("cmvgchange -a e -x DISK pg");
	assert_int_equal(activate_with("accept_stale", json_true()), -ESTALE);
	assert_int_equal(activate_with("discard", json_pack("[s]", "/dev/none")), -EINVAL);
	make("devices/sdb/holders/dm-1", "");
	put_file(in_top("bin/wipefs"), "#!/bin/sh\ncd $FAKE; echo $2 >>wiped; :>gone/${2##*/}\n");
	chmod(in_top("bin/wipefs"), 0755);
	assert_int_equal(activate_with("discard", json_pack("[s]", in_top("sda"))), 0);
	assert_int_equal(base_file_read(in_top("wiped"), 100, &wiped), strlen(in_top("sda\n")));
	assert_string_equal(wiped, in_top("sda\n"));
	free(wiped);
}

static void repair_takes_a_disk_back(void **state)
{
	write_alone(A, 21);
	power_off();
	move_to("n2");
	assert_int_equal(ask("repair", json_pack("{s:s}", "vg", "pg")), -EPERM);
	assert_int_equal(activate_vg("pg"), 0);
	assert_int_equal(ask("repair", json_pack("{s:s}", "vg", "pg")), -ENODEV);
	assert_non_null(strstr(said, "cmvgchange -r pg DISK"));
	both();
	assert_int_equal(ask("repair", json_pack("{s:s}", "vg", "pg")), 0);
	assert_false(fake_writes(scsi, "n1/sdb"));
	assert_memory_equal(get_line(in_top("vg/pg/systemid")), "n2.", 3);
}

static int group_setup(void **state)
{
	world_make(state);
	peers_start();
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(halts_although_its_legs_are_open, mirror_setup),
		cmocka_unit_test_setup(stale_leg_is_refused, mirror_setup),
		cmocka_unit_test_setup(current_leg_starts_after_a_death, mirror_setup),
		cmocka_unit_test_setup(array_dies_with_its_node, mirror_setup),
		cmocka_unit_test_setup(clean_stop_allows_one_leg_only, mirror_setup),
		cmocka_unit_test_setup(start_without_a_mirror_ends_a_clean_stop, mirror_setup),
		cmocka_unit_test_setup(stop_with_a_leg_behind_is_not_clean, mirror_setup),
		cmocka_unit_test_setup(diverged_legs_need_a_choice, mirror_setup),
		cmocka_unit_test_setup(repair_takes_a_disk_back, mirror_setup),
	};

	return cmocka_run_group_tests(tests, group_setup, world_remove);
}
