// SPDX-License-Identifier: GPL-2.0-or-later
/* Reservations of disks that come and go, multipathd's key, and the devices of fs_name. */
#include "lvmd_reserved.h"

#include <sched.h>
#include <sys/sysmacros.h>

#define NO_SUCH_UNIT	0x25

/* ---- groups ---- */

static void absent_lun_does_not_start_unreserved(void **state)
{
	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	path_of("n1/sdb")->illegal = NO_SUCH_UNIT;
	assert_int_equal(activate_vg("pg"), -ENODEV);
	assert_non_null(strstr(said, "sdb is missing"));
	assert_int_equal(devices_of("pg"), 0);
}

static void lun_that_returns_is_reserved_again(void **state)
{
	group_up();
	until(reservation_is("held"));
	path_of("n1/sda")->illegal = NO_SUCH_UNIT;
	until(reservation_is("fault"));
	memset(&scsi->lun[0], 0, sizeof(scsi->lun[0]));
	path_of("n1/sda")->illegal = 0;
	until(!not_up("n1") && reservation_is("held"));
}

static void gate_knows_only_of_reservations_that_stand(void **state)
{
	make("devices/sda/tocsin_gate", "waits");
	make("devices/sdb/tocsin_gate", "waits");
	scsi->lun[1].without_pr = true;
	group_up();
	until(gate_is("sda", "reserved") && gate_is("sdb", "unreserved"));
	path_of("n1/sda")->illegal = NO_SUCH_UNIT;
	until(gate_is("sda", "unreserved"));
	path_of("n1/sda")->illegal = 0;
	until(gate_is("sda", "reserved"));
	configuration_make("QS_HOST 192.0.2.9\nFORCED_PR_DISABLE 1\n");
	until(gate_is("sda", "unreserved"));
	configuration_make("QS_HOST 192.0.2.9\n");
	until(gate_is("sda", "reserved"));
	assert_int_equal(deactivate_vg("pg", false), 0);
	assert_true(gate_is("sda", "unreserved"));
}

static void unsupported_is_no_verdict_for_good(void **state)
{
	scsi->lun[0].without_pr = true;
	group_up();
	assert_true(reservation_is("unsupported"));
	assert_false(fake_writes(scsi, "n2/sdb"));
	scsi->lun[0].without_pr = false;
	until(!not_up("n1") && reservation_is("held"));
}

static void disk_that_missed_the_takeover_is_taken(void **state)
{
	group_up();
	daemon_kill();
	remove_all(in_top("dm/pg"));
	hold_of(get_line(in_top("vg/pg/uuid")))->dead = true;
	put_file(in_top("gone/sdb"), "");
	node_set("n2");
	daemon_start();
	assert_int_equal(activate_vg("pg"), 0);
	assert_true(fake_writes(scsi, "n1/sdb"));
	/* A request for an unknown group makes it scan all disks. */
	unlink(in_top("gone/sdb"));
	assert_int_equal(deactivate_vg("unknown", true), 0);
	until(!fake_writes(scsi, "n1/sdb") && reservation_is("held"));
}

static size_t disks_known(void)
{
	json_t *status;
	size_t count;

	assert_int_equal(ask_for("status", NULL, &status), 0);
	count = json_array_size(json_object_get(json_array_get(json_object_get(status, "vgs"), 0),
						"devices"));
	json_decref(status);
	return count;
}

/* vgreduce, then cmpr clear, before the next scan of all disks. */
static void disk_that_left_the_group_is_left_alone(void **state)
{
	group_up();
	assert_int_equal(disks_known(), 2);
	put_file(in_top("vg/pg/pvs"), "/dev/sda 8 0 sda\n");
	memset(&scsi->lun[1], 0, sizeof(scsi->lun[1]));
	until(disks_known() == 1 || scsi->lun[1].count);
	assert_int_equal(scsi->lun[1].count, 0);
	until(reservation_is("held"));
}

/* ---- single devices: sdc, its partitions, and a map of it ---- */

static const char *node_make(const char *name, unsigned int major, unsigned int minor)
{
	static char paths[4][200];
	static int next;
	char *path = paths[next++ % 4];

	snprintf(path, sizeof(paths[0]), "%s", in_top("node-%s", name));
	unlink(path);
	if (mknod(path, S_IFBLK | 0600, makedev(major, minor))) {
		print_message("# no right to make a device file\n");
		skip();
	}
	return path;
}

static const char *partition_make(unsigned int number)
{
	char name[20], text[40];

	snprintf(name, sizeof(name), "sdc/sdc%u", number);
	snprintf(text, sizeof(text), "8:%u", 32 + number);
	device(name, text);
	snprintf(text, sizeof(text), "devices/%s/partition", name);
	make(text, "1");
	return node_make(name + 4, 8, 32 + number);
}

static const char *map_make(const char *reservation_key, const char *queueing)
{
	device("dm-0", "253:0");
	make("devices/dm-0/dm/uuid", "mpath-360c");
	make("devices/dm-0/dm/name", "mpatha");
	make("devices/dm-0/slaves/sdc", NULL);
	mkdir(in_top("mpath"), 0755);
	put_file(in_top("mpath/reservation_key"), reservation_key);
	put_file(in_top("mpath/queueing"), queueing);
	return node_make("mpatha", 253, 0);
}

static int setup_device(void **state)
{
	static const char *const made[] = {
		"mpath", "sys/devices/dm-0", "sys/class/block/dm-0", "sys/dev/block/253:0",
		"sys/devices/sdc/sdc1", "sys/class/block/sdc1", "sys/dev/block/8:33",
		"sys/devices/sdc/sdc2", "sys/class/block/sdc2", "sys/dev/block/8:34", "vg/slow",
	};

	setup(state);
	copy_fake("multipathd", "bin");
	copy_fake("blkid", "bin");
	make("devices/sdc/device/wwid", "naa.c");
	for (size_t i = 0; i < sizeof(made) / sizeof(*made); i++)
		remove_all(in_top("%s", made[i]));
	daemon_start();
	return 0;
}

static int reserve(const char *device)
{
	return ask("reserve", json_pack("{s:s,s:s}", "device", device, "for", "package a"));
}

static int hold(const char *name, const char *package)
{
	return ask("hold-device", json_pack("{s:s,s:s}", "name", name, "package", package));
}

static int release(const char *package)
{
	return ask("release-devices", json_pack("{s:s}", "package", package));
}

static unsigned int holds(void)
{
	unsigned int count = 0;

	for (int i = 0; i < HOLDS_MAX; i++)
		count += cmcld->hold[i].id[0] != '\0';
	return count;
}

static void other_node(const char *node)
{
	daemon_kill();
	node_set(node);
	daemon_start();
}

static void multipathd_gets_the_key(void **state)
{
	const char *map = map_make("file\n", "5 chk\n");

	assert_int_equal(reserve(map), 0);
	assert_int_equal(strtoull(get_line(in_top("mpath/key")), NULL, 16), key_of("n1"));
	assert_string_equal(get_line(in_top("mpath/status")), "1");
	/* It has forgotten. */
	unlink(in_top("mpath/status"));
	until(!access(in_top("mpath/status"), F_OK));
	assert_int_equal(ask("unreserve", json_pack("{s:s}", "device", map)), 0);
	assert_int_equal(access(in_top("mpath/key"), F_OK), -1);
}

static void map_without_key_gets_no_status(void **state)
{
	assert_int_equal(reserve(map_make("\n", "5 chk\n")), 0);
	assert_int_equal(access(in_top("mpath/called"), F_OK), -1);
	assert_false(fake_writes(scsi, "n2/sdc"));
}

static void reservation_is_read_back_after_multipathd(void **state)
{
	const char *map = map_make("file\n", "5 chk\n");
	struct fake_lun *lun = &scsi->lun[path_of("n1/sdc")->lun];
	pid_t pid;

	close(creat(in_top("mpath/stall"), 0600));
	pid = fork();
	if (!pid) {
		alarm(60);
		while (access(in_top("mpath/called"), F_OK))
			sched_yield();
		lun->count = lun->type = 0;
		lun->holder = -1;
		_exit(unlink(in_top("mpath/stall")));
	}
	assert_int_equal(reserve(map), 0);
	assert_false(fake_writes(scsi, "n2/sdc"));
	assert_true(fake_writes(scsi, "n1/sdc"));
	waitpid(pid, NULL, 0);
}

static int release_one(const char *name, const char *keep)
{
	return ask("release-device", json_pack("{s:s,s:s,s:[s]}", "name", name, "package", "a",
					       "keep", keep));
}

static void one_device_is_released_alone(void **state)
{
	const char *kept = node_make("sdc", 8, 32), *added = node_make("sdb", 8, 16);

	assert_int_equal(hold(kept, "a"), 0);
	assert_int_equal(hold(added, "a"), 0);
	assert_int_equal(release_one(kept, kept), 0);
	assert_int_equal(release_one("/dev/missing", kept), 0);
	assert_int_equal(holds(), 2);
	assert_int_equal(release_one(added, kept), 0);
	assert_int_equal(holds(), 1);
	assert_false(fake_writes(scsi, "n2/sdc"));
}

static void whole_disk_is_held_and_reserved(void **state)
{
	const char *disk = node_make("sdc", 8, 32);

	assert_int_equal(hold(disk, "a"), 0);
	assert_int_equal(hold(disk, "a"), 0);
	assert_int_equal(holds(), 1);
	assert_false(fake_writes(scsi, "n2/sdc"));
	other_node("n2");
	assert_int_equal(hold(disk, "b"), -EBUSY);
	assert_non_null(strstr(said, "held by n1 for mount of package a"));
	assert_int_equal(release("a"), 0);
	assert_false(fake_writes(scsi, "n2/sdc"));
	hold_of("disk-naa.c")->dead = true;
	assert_int_equal(hold(disk, "a"), 0);
	assert_false(fake_writes(scsi, "n1/sdc"));
	/* Its link is gone. */
	unlink(disk);
	assert_int_equal(release("a"), 0);
	assert_int_equal(holds(), 0);
	assert_int_equal(scsi->lun[2].count, 0);
}

static void partitions_may_be_on_different_nodes(void **state)
{
	const char *first = partition_make(1), *second = partition_make(2);

	assert_int_equal(hold(first, "a"), 0);
	other_node("n2");
	assert_int_equal(hold(second, "b"), 0);
	assert_int_equal(scsi->lun[2].count, 0);
	assert_int_equal(hold(first, "c"), -EBUSY);
	assert_int_equal(release("b"), 0);
	assert_int_equal(holds(), 1);
}

static void reservation_of_the_only_partition_is_taken_over(void **state)
{
	const char *first = partition_make(1);

	assert_int_equal(hold(first, "a"), 0);
	assert_false(fake_writes(scsi, "n2/sdc"));
	partition_make(2);
	hold_of("disk-naa.c")->dead = true;
	other_node("n2");
	assert_int_equal(hold(first, "a"), 0);
	assert_true(fake_writes(scsi, "n2/sdc"));
}

static void local_disks_do_not_meet(void **state)
{
	const char *disk = node_make("sdc", 8, 32);

	scsi->lun[2].without_pr = true;
	assert_int_equal(hold(disk, "a"), 0);
	other_node("n2");
	assert_int_equal(hold(disk, "b"), -EBUSY);
	make("devices/sdc/device/wwid", "naa.other");
	assert_int_equal(hold(disk, "b"), 0);
	assert_int_equal(holds(), 2);
}

static void labels_and_what_is_no_device(void **state)
{
	const char *disk = node_make("sdc", 8, 32);

	assert_int_equal(hold("LABEL=data", "a"), 0);
	assert_int_equal(hold(top, "a"), 0);
	assert_int_equal(holds(), 0);
	mkdir(in_top("n1"), 0755);
	mkdir(in_top("n1/disk"), 0755);
	mkdir(in_top("n1/disk/by-label"), 0755);
	assert_int_equal(symlink(disk, in_top("n1/disk/by-label/data")), 0);
	assert_int_equal(hold("LABEL=data", "a"), 0);
	assert_string_equal(hold_of("disk-naa.c")->name, "LABEL=data");
}

static void disk_of_pv_stays_reserved(void **state)
{
	const char *disk = node_make("sdc", 8, 32);

	assert_int_equal(reserve(disk), 0);
	assert_int_equal(hold(partition_make(1), "a"), 0);
	assert_int_equal(release("a"), 0);
	assert_string_equal(hold_of("disk-naa.c")->what_for, "package a");
	assert_false(fake_writes(scsi, "n2/sdc"));
}

static void keys_of_other_programs_stay(void **state)
{
	scsi->lun[2].registered[0].key = 0xabcdef0000;
	scsi->lun[2].registered[0].nexus = 99;
	scsi->lun[2].count = 1;
	assert_int_equal(hold(node_make("sdc", 8, 32), "a"), 0);
	assert_int_equal(holds(), 1);
	assert_int_equal(scsi->lun[2].count, 1);
}

/* ---- cmcheckconf ---- */

static int wait_s = 80;

/* Return: how many warnings; the last is in said. */
static size_t examine(const char *keyword, const char *name)
{
	const json_t *list;
	json_t *result;
	size_t count;

	assert_int_equal(ask_for("examine", json_pack("{s:s,s:s,s:i}", "keyword", keyword, "name",
						      name, "wait_s", wait_s), &result), 0);
	list = json_object_get(result, "warnings");
	count = json_array_size(list);
	snprintf(said, sizeof(said), "%s",
		 json_string_value(json_array_get(list, count - 1)) ?: "");
	assert_int_equal(json_array_size(json_object_get(result, "fatal")),
			 !!strstr(said, "does not start"));
	assert_int_equal(json_integer_value(json_object_get(result, "unreservable")) > 0,
			 strstr(said, "cannot be reserved") || strstr(said, "is not reserved"));
	assert_true(count || json_integer_value(json_object_get(result, "reservable")));
	json_decref(result);
	return count;
}

static void disks_that_cannot_be_reserved_are_named(void **state)
{
	assert_int_equal(examine("vg", "pg"), 0);
	scsi->lun[1].without_pr = true;
	assert_int_equal(examine("vg", "pg"), 1);
	assert_true(strstr(said, "disk sdb cannot be reserved") && strstr(said, "paused"));
	assert_int_equal(examine("pv", node_make("sdb", 8, 16)), 1);
	assert_non_null(strstr(said, "does not start"));
	assert_int_equal(examine("fs_name", partition_make(1)), 0);
	assert_int_equal(examine("fs_name", partition_make(2)), 1);
	assert_non_null(strstr(said, "a disk to itself"));
}

static void maps_are_examined(void **state)
{
	const char *map = map_make("file\n", "5 chk\n");

	assert_int_equal(examine("pv", map), 0);
	put_file(in_top("mpath/queueing"), "on\n");
	assert_int_equal(examine("pv", map), 1);
	assert_true(strstr(said, "mpatha queues requests for ever") &&
		    strstr(said, "no_path_retry 14 for wwid 360c"));
	put_file(in_top("mpath/reservation_key"), "0x1\n");
	assert_int_equal(examine("pv", map), 2);
	assert_non_null(strstr(said, "reservation_key file"));
}

static void makers_queueing_stands_where_the_waits_allow_it(void **state)
{
	const char *map = map_make("file\n", "14 chk\n");

	assert_int_equal(examine("pv", map), 0);
	put_file(in_top("mpath/queueing"), "30 chk\n");
	assert_int_equal(examine("pv", map), 1);
	assert_true(strstr(said, "for 150 s") && strstr(said, "storage_halt_timeout 160s") &&
		    strstr(said, "no_path_retry 14 "));
	wait_s = 60 + 160;
	assert_int_equal(examine("pv", map), 0);
	wait_s = 0;
	assert_int_equal(examine("pv", map), 0);
	wait_s = 2;
	assert_int_equal(examine("pv", map), 1);
	assert_non_null(strstr(said, "no_path_retry fail "));
	put_file(in_top("mpath/queueing"), "off\n");
	assert_int_equal(examine("pv", map), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(absent_lun_does_not_start_unreserved, setup),
		cmocka_unit_test_setup(lun_that_returns_is_reserved_again, setup),
		cmocka_unit_test_setup(unsupported_is_no_verdict_for_good, setup),
		cmocka_unit_test_setup(gate_knows_only_of_reservations_that_stand, setup),
		cmocka_unit_test_setup(disk_that_missed_the_takeover_is_taken, setup),
		cmocka_unit_test_setup(disk_that_left_the_group_is_left_alone, setup),
		cmocka_unit_test_setup(multipathd_gets_the_key, setup_device),
		cmocka_unit_test_setup(map_without_key_gets_no_status, setup_device),
		cmocka_unit_test_setup(reservation_is_read_back_after_multipathd, setup_device),
		cmocka_unit_test_setup(whole_disk_is_held_and_reserved, setup_device),
		cmocka_unit_test_setup(one_device_is_released_alone, setup_device),
		cmocka_unit_test_setup(partitions_may_be_on_different_nodes, setup_device),
		cmocka_unit_test_setup(reservation_of_the_only_partition_is_taken_over,
				       setup_device),
		cmocka_unit_test_setup(local_disks_do_not_meet, setup_device),
		cmocka_unit_test_setup(labels_and_what_is_no_device, setup_device),
		cmocka_unit_test_setup(disk_of_pv_stays_reserved, setup_device),
		cmocka_unit_test_setup(keys_of_other_programs_stay, setup_device),
		cmocka_unit_test_setup(disks_that_cannot_be_reserved_are_named, setup_device),
		cmocka_unit_test_setup(maps_are_examined, setup_device),
		cmocka_unit_test_setup(makers_queueing_stands_where_the_waits_allow_it,
				       setup_device),
	};

	return cmocka_run_group_tests(tests, world_make_with_peers, world_remove);
}
