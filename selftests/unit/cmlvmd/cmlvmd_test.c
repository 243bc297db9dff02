// SPDX-License-Identifier: GPL-2.0-or-later
/* What cmlvmd does with volume groups when nothing kills it. */
#include "lvmd_state.h"

#include <sys/sysmacros.h>

#include "../base/growing_log.h"

static void cluster_aware_and_back(void **state)
{
	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	assert_string_equal(said, "volume group pg is cluster-aware");
	assert_null(not_down());
	assert_string_equal(get_line(in_top("vg/pg/tags")), "tocsin=0000000000001234");
	/* Again: nothing to do. */
	assert_int_equal(aware_vg("pg", true), 0);
	assert_int_equal(aware_vg("pg", false), 0);
	assert_null(not_ordinary());
	assert_string_equal(get_line(in_top("vg/pg/systemid")), "n1.00000000");
	assert_string_equal(get_line(in_top("vg/slow/auto")), "enabled");
}

static void up_and_down(void **state)
{
	daemon_start();
	assert_int_equal(activate_vg("pg"), -EPERM);
	assert_non_null(strstr(said, "cmvgchange -c y pg"));
	assert_int_equal(aware_vg("pg", true), 0);
	assert_int_equal(deactivate_vg("pg", false), -EALREADY);
	assert_int_equal(deactivate_vg("pg", true), 0);
	assert_int_equal(activate_vg("pg"), 0);
	assert_null(not_up("n1"));
	assert_string_equal(hold_of(get_line(in_top("vg/pg/uuid")))->what_for, "package db");
	assert_int_equal(activate_for("pg", "package other"), 0);
	assert_string_equal(hold_of(get_line(in_top("vg/pg/uuid")))->what_for, "package other");
	assert_int_equal(aware_vg("pg", false), -EBUSY);
	assert_int_equal(deactivate_vg("pg", false), 0);
	assert_null(not_down());
	assert_int_equal(activate_vg("nonsense"), -ENOENT);
	assert_int_equal(deactivate_vg("nonsense", true), 0);
}

static void holder_is_named(void **state)
{
	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	assert_int_equal(activate_vg("pg"), 0);
	daemon_kill();
	remove_all(in_top("dm/pg"));
	node_set("n2");
	daemon_start();
	assert_int_equal(activate_vg("pg"), -EBUSY);
	assert_non_null(strstr(said, "held by n1 for package db"));
	assert_int_equal(devices_of("pg"), 0);
	assert_int_equal(fake_keys(&scsi->lun[0], key_of("n2")), 0);
}

/* n1 dies with the group active; n2 takes it over, and n1 cannot write any more. */
static void takeover(void **state)
{
	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	assert_int_equal(activate_vg("pg"), 0);
	daemon_kill();
	remove_all(in_top("dm/pg"));
	hold_of(get_line(in_top("vg/pg/uuid")))->dead = true;
	node_set("n2");
	daemon_start();
	assert_int_equal(activate_vg("pg"), 0);
	assert_null(not_up("n2"));
	assert_false(fake_writes(scsi, "n1/sda") || fake_writes(scsi, "n1/sdb"));
	assert_int_equal(deactivate_vg("pg", false), 0);
	assert_null(not_down());
}

static void volume_that_lvm_leaves_out(void **state)
{
	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	put_file(in_top("filtered"), "wal\n");
	assert_int_equal(activate_vg("pg"), -EIO);
	assert_non_null(strstr(said, "pg/wal did not become active"));
	assert_null(not_down());
}

/* mkfs has just closed it. */
static void volume_that_udev_looks_at(void **state)
{
	daemon_start();
	put_file(in_top("udev.1"), "");
	put_file(in_top("udev.2"), "");
	put_file(in_top("udev.3"), "");
	assert_int_equal(aware_vg("pg", true), 0);
	assert_null(not_down());
}

static void busy_group_stays_and_its_user_is_named(void **state)
{
	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	assert_int_equal(activate_vg("pg"), 0);
	put_file(in_top("dm/pg/data"), "7 1 Writeable\n");
	mkdir(in_top("1"), 0755);
	put_file(in_top("1/mountinfo"), "1 2 253:7 / /srv/pg rw - ext4 /dev/mapper/pg-data rw\n");
	assert_int_equal(deactivate_vg("pg", true), -EBUSY);
	assert_non_null(strstr(said, "data is mounted at /srv/pg"));
	assert_null(not_up("n1"));
	put_file(in_top("dm/pg/data"), "7 0 Writeable\n");
	assert_int_equal(deactivate_vg("pg", true), 0);
	assert_null(not_down());
}

/* Also a disk that hangs while LVM reads it, and is gone for good. */
static void storage_lost_while_active(void **state)
{
	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	assert_int_equal(activate_vg("pg"), 0);
	daemon_kill();
	put_file(in_top("gone/sda"), "");
	put_file(in_top("gone/sdb"), "");
	for (unsigned int i = 0; i < scsi->path_count; i++)
		scsi->path[i].gone = true;
	daemon_start();
	assert_int_equal(deactivate_vg("pg", true), 0);
	assert_int_equal(devices_of("pg"), 0);
	assert_string_equal(hold_of("none")->id, "");
	assert_int_equal(hold_of(get_line(in_top("vg/pg/uuid")))->id[0], 0);
}

static void mirror_with_a_missing_disk_moves(void **state)
{
	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	put_file(in_top("gone/sdb"), "");
	assert_int_equal(activate_vg("pg"), 0);
	assert_int_equal(devices_of("pg"), 2);
	assert_int_equal(fake_keys(&scsi->lun[0], key_of("n1")), 1);
	assert_int_equal(deactivate_vg("pg", false), 0);
	assert_int_equal(devices_of("pg"), 0);
}

static bool check_says(const char *field)
{
	json_t *result;
	bool is;

	assert_int_equal(ask_for("check", json_pack("{s:s,s:b}", "vg", "pg", "read", 1), &result),
			 0);
	is = json_is_true(json_object_get(result, field));
	json_decref(result);
	return is;
}

static void check_finds_a_missing_disk(void **state)
{
	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	assert_true(check_says("complete") && check_says("usable") && !check_says("active"));
	put_file(in_top("gone/sdb"), "");
	assert_false(check_says("complete") || check_says("usable"));
	put_file(in_top("vg/pg/lvs"), "data raid1\n");
	assert_true(!check_says("complete") && check_says("usable"));
	put_file(in_top("gone/sda"), "");
	assert_false(check_says("usable"));
}

/* The other group's requests are answered while one waits for its disk. */
static void slow_group_delays_no_other(void **state)
{
	struct ipc_call call = { .op = "activate", .timeout_ns = PATIENCE_NS };
	json_t *reply = NULL;
	pid_t waiting;
	int status;

	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	assert_int_equal(aware_vg("slow", true), 0);
	assert_int_equal(mkfifo(in_top("hang/sdc"), 0600), 0);
	waiting = fork();
	if (!waiting) {
		call.args = json_pack("{s:s,s:s,s:s}", "vg", "slow", "for", "x", "mode",
				      "exclusive");
		_exit(-ipc_call_path(in_top("cmlvmd.sock"), &call, &reply));
	}
	assert_int_equal(activate_vg("pg"), 0);
	assert_null(not_up("n1"));
	assert_int_equal(deactivate_vg("pg", false), 0);
	assert_int_equal(waitpid(waiting, &status, WNOHANG), 0);
	/* Somebody opens the other end: the disk answers. */
	status = open(in_top("hang/sdc"), O_RDWR);
	unlink(in_top("hang/sdc"));
	assert_int_equal(waitpid(waiting, &status, 0), waiting);
	assert_int_equal(WEXITSTATUS(status), 0);
}

/* Also when nothing is known yet: LVM waits for the other group's disk before all. */
static void hanging_disk_of_another_group(void **state)
{
	char block[4097];

	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	daemon_kill();
	assert_int_equal(mkfifo(in_top("hang/sdc"), 0600), 0);
	memset(block, 'x', sizeof(block) - 1);
	block[sizeof(block) - 1] = '\0';
	mkdir(in_top("n1"), 0755);
	put_file(in_top("n1/sda"), block);
	put_file(in_top("n1/sdb"), block);
	options.command_ns = 2 * BASE_NS_PER_S;
	daemon_start();
	assert_int_equal(activate_vg("pg"), 0);
	assert_null(not_up("n1"));
}

static void hanging_disk_is_given_up(void **state)
{
	daemon_start();
	assert_int_equal(aware_vg("slow", true), 0);
	daemon_kill();
	assert_int_equal(mkfifo(in_top("hang/sdc"), 0600), 0);
	options.command_ns = 50 * BASE_NS_PER_MS;
	/* The limit also applies to dmsetup, which runs first and is slow on a busy host. */
	do {
		daemon_start();
		assert_int_not_equal(activate_vg("slow"), 0);
		daemon_kill();
		options.command_ns *= 2;
	} while (strstr(said, "dmsetup info has not answered") && options.command_ns < PATIENCE_NS);
	assert_non_null(strstr(said, "slow"));
}

static void tool_break(const char *name)
{
	put_file(in_top("bin/%s", name), "#!/bin/sh\nexit 5\n");
}

/* A start that could not begin is undone, but not a group that the kernel or the hold shows. */
static void tools_fail(void **state)
{
	static const char *const tools[] = { "lvm", "dmsetup" };

	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	for (size_t i = 0; i < sizeof(tools) / sizeof(tools[0]); i++) {
		daemon_kill();
		tool_break(tools[i]);
		daemon_start();
		assert_int_not_equal(activate_vg("pg"), 0);
		assert_int_equal(deactivate_vg("pg", true), 0);
		copy_fake(tools[i], "bin");
	}
	assert_int_equal(activate_vg("pg"), 0);
	tool_break("dmsetup");
	assert_int_not_equal(deactivate_vg("pg", true), 0);
	assert_int_equal(deactivate_vg("slow", true), 0);
	make("class/block/dm-7/dm/name", "slow-data");
	assert_int_not_equal(deactivate_vg("slow", true), 0);
	make("class/block/dm-7/dm/name", "slow--er-data");
	assert_int_equal(deactivate_vg("slow", true), 0);
	copy_fake("dmsetup", "bin");
}

static void read_only_elsewhere(void **state)
{
	json_t *args;

	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	assert_int_equal(activate_vg("pg"), 0);
	daemon_kill();
	remove_all(in_top("dm/pg"));
	node_set("n2");
	daemon_start();
	args = json_pack("{s:s,s:s,s:s}", "vg", "pg", "for", "root", "mode", "read_only");
	assert_int_equal(ask("activate", json_incref(args)), 0);
	assert_non_null(strstr(get_line(in_top("dm/pg/data")), "Read-only"));
	assert_string_equal(hold_of(get_line(in_top("vg/pg/uuid")))->node, "n1");
	assert_int_equal(fake_keys(&scsi->lun[0], key_of("n1")), 1);
	assert_int_equal(deactivate_vg("pg", false), 0);
	assert_int_equal(devices_of("pg"), 0);
	assert_int_equal(fake_keys(&scsi->lun[0], key_of("n1")), 1);
	put_file(in_top("vg/pg/lvs"), "data raid1\n");
	assert_int_equal(ask("activate", args), -EOPNOTSUPP);
	assert_non_null(strstr(said, "raid1"));
}

static bool logged(const char *words)
{
	char *text;
	bool found;

	if (growing_log_read(in_top("daemon.log"), &text) < 0)
		return false;
	found = strstr(text, words);
	free(text);
	return found;
}

static void reservation_is_mended_and_loss_is_seen(void **state)
{
	struct scsi_guard_state other;
	const struct scsi_guard n2 = {
		.transport = &transport, .dev = "/n2", .key = key_of("n2")
	};
	const struct scsi_disk disk = { .name = "sda", .scsi = true, .path_count = 1,
					.path = { { .name = "sda" } } };

	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	assert_int_equal(activate_vg("pg"), 0);
	/* The array has forgotten it. */
	memset(&scsi->lun[0], 0, sizeof(scsi->lun[0]));
	until(!not_up("n1"));
	assert_true(check_says("active") && !check_says("taken"));
	assert_int_equal(scsi_guard_take(&n2, &disk, &other), 0);
	until(logged("has been taken by another node"));
	assert_true(check_says("taken"));
	assert_int_equal(fake_keys(&scsi->lun[0], key_of("n1")), 0);
	assert_false(fake_writes(scsi, "n1/sda"));
}

/* Everything but the reservation is as ever. */
static void reservations_turned_off(void **state)
{
	configuration_make("QS_HOST 192.0.2.9\nFORCED_PR_DISABLE 1\n");
	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	assert_int_equal(activate_vg("pg"), 0);
	assert_int_equal(scsi->lun[0].count, 0);
	assert_int_equal(scsi->lun[1].count, 0);
	assert_true(fake_writes(scsi, "n2/sda"));
	assert_string_equal(hold_of(get_line(in_top("vg/pg/uuid")))->node, "n1");
	assert_int_equal(devices_of("pg"), 2);
	assert_true(logged("turned off by FORCED_PR_DISABLE"));
	assert_int_equal(deactivate_vg("pg", false), 0);
	assert_null(not_down());
	configuration_make("QS_HOST 192.0.2.9\n");
}

/* A new incarnation of cmcld has no holds; then another node is faster. */
static void hold_that_ended_is_asked_for_again(void **state)
{
	struct fake_hold *hold;

	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	assert_int_equal(activate_vg("pg"), 0);
	hold = hold_of(get_line(in_top("vg/pg/uuid")));
	memset(hold, 0, sizeof(*hold));
	until(!not_up("n1"));
	assert_string_equal(hold_of(get_line(in_top("vg/pg/uuid")))->what_for, "package db");
	hold = hold_of(get_line(in_top("vg/pg/uuid")));
	snprintf(hold->node, sizeof(hold->node), "n2");
	until(!devices_of("pg"));
	until(logged("held by n2"));
}

/* Somebody was faster than cmlvmd after a boot. */
static void activated_by_hand(void **state)
{
	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	daemon_kill();
	put_file(in_top("vg/pg/systemid"), "n1.00000000\n");
	mkdir(in_top("dm/pg"), 0755);
	put_file(in_top("dm/pg/data"), "7 0 Writeable\n");
	daemon_start();
	until(!not_down());
	daemon_kill();
	put_file(in_top("vg/pg/systemid"), "n1.00000000\n");
	put_file(in_top("dm/pg/data"), "7 1 Writeable\n");
	daemon_start();
	until(!not_up("n1"));
}

/* A disk without LVM; it is known by its identity, also to the next cmlvmd. */
static void single_disk(void **state)
{
	char *device = in_top("node-sdc");
	json_t *args = json_pack("{s:s,s:s}", "device", device, "for", "package raw");

	unlink(device);
	if (mknod(device, S_IFBLK | 0600, makedev(8, 32))) {
		json_decref(args);
		print_message("# no right to make a device file\n");
		skip();
	}
	daemon_start();
	assert_int_equal(ask("reserve", json_incref(args)), -EPERM);
	assert_non_null(strstr(said, "volume group slow"));
	assert_int_equal(scsi->lun[2].count, 0);
	remove_all(in_top("vg/slow"));
	assert_int_equal(ask("reserve", json_incref(args)), 0);
	assert_string_equal(hold_of("disk-naa.c")->what_for, "package raw");
	assert_false(fake_writes(scsi, "n2/sdc"));
	daemon_kill();
	memset(&scsi->lun[2], 0, sizeof(scsi->lun[2]));
	daemon_start();
	until(!fake_writes(scsi, "n2/sdc"));
	assert_int_equal(ask("unreserve", json_incref(args)), 0);
	assert_true(fake_writes(scsi, "n2/sdc"));
	assert_string_equal(hold_of("disk-naa.c")->id, "");
	scsi->lun[2].without_pr = true;
	assert_int_equal(ask("reserve", args), -EOPNOTSUPP);
	assert_string_equal(hold_of("disk-naa.c")->id, "");
}

/* Two names that cmcld cannot tell apart; the link of one is gone when its package halts. */
static void vanished_disk_is_released(void **state)
{
	char device[2][300];

	for (int i = 0; i < 2; i++) {
		snprintf(device[i], sizeof(device[i]), "%s", in_top("by-id-%040d", i));
		if (mknod(device[i], S_IFBLK | 0600, makedev(8, 16 + 16 * i)))
			skip();
	}
	remove_all(in_top("vg/slow"));
	remove_all(in_top("vg/pg"));
	daemon_start();
	for (int i = 0; i < 2; i++)
		assert_int_equal(ask("reserve", json_pack("{s:s,s:s}", "device", device[i], "for",
							  i ? "package raw" : "package db")), 0);
	unlink(device[0]);
	unlink(device[1]);
	for (int again = 0; again < 2; again++)
		assert_int_equal(ask("unreserve", json_pack("{s:s,s:s}", "device", device[1], "for",
							    "package raw")), 0);
	assert_string_equal(hold_of("disk-naa.c")->id, "");
	assert_string_equal(hold_of("disk-naa.b")->what_for, "package db");
}

static void hold_outlasts_the_last_write(void **state)
{
	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	assert_int_equal(activate_for("pg", "package db"), 0);
	make("devices/sdb/inflight", "       0        1");
	assert_int_equal(deactivate_vg("pg", true), -ETIMEDOUT);
	assert_non_null(strstr(said, "requests for disk sdb"));
	assert_string_equal(hold_of(get_line(in_top("vg/pg/uuid")))->node, "n1");
	make("devices/sdb/inflight", "       0        0");
	until(!not_down());
}

static void system_id_is_given_once(void **state)
{
	char *text;

	put_file(in_top("lvm-n1/lvmlocal.conf"), "# mine\nlocal {\n}");
	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	assert_int_equal(aware_vg("slow", true), 0);
	assert_true(base_file_read(in_top("lvm-n1/lvmlocal.conf"), 4096, &text) > 0);
	assert_ptr_equal(strstr(text, "# mine\nlocal {\n}\n# Added by cmlvmd"), text);
	assert_non_null(strstr(text, "system_id_source = \"lvmlocal\""));
	assert_null(strstr(strstr(text, "system_id =") + 1, "system_id ="));
	free(text);
}

static void refused_change_quotes_lvm(void **state)
{
	put_file(in_top("vg/pg/refusal"), "Metadata too large for circular buffer\n");
	daemon_start();
	assert_int_equal(aware_vg("pg", true), -EIO);
	assert_non_null(strstr(said, "pg cannot be changed: Metadata too large"));
}

static void status_shows_what_there_is(void **state)
{
	struct ipc_call call = { .op = "status", .timeout_ns = PATIENCE_NS };
	const char *name, *holder, *guard, *lv;
	int aware, active, open;
	json_t *reply;

	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	assert_int_equal(activate_vg("pg"), 0);
	assert_int_equal(ipc_call_path(in_top("cmlvmd.sock"), &call, &reply), 0);
	assert_int_equal(json_unpack(reply, "{s:[{s:s,s:b,s:b,s:s,s:s,s:[{s:s,s:b}]}]}", "vgs",
				     "name", &name, "aware", &aware, "active", &active, "holder",
				     &holder, "reservation", &guard, "lvs", "name", &lv, "open",
				     &open), 0);
	assert_string_equal(name, "pg");
	assert_string_equal(holder, "n1");
	assert_string_equal(guard, "unconfirmed");
	assert_string_equal(lv, "data");
	assert_true(aware && active && !open);
	json_decref(reply);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(cluster_aware_and_back, setup),
		cmocka_unit_test_setup(up_and_down, setup),
		cmocka_unit_test_setup(holder_is_named, setup),
		cmocka_unit_test_setup(takeover, setup),
		cmocka_unit_test_setup(volume_that_lvm_leaves_out, setup),
		cmocka_unit_test_setup(volume_that_udev_looks_at, setup),
		cmocka_unit_test_setup(busy_group_stays_and_its_user_is_named, setup),
		cmocka_unit_test_setup(storage_lost_while_active, setup),
		cmocka_unit_test_setup(mirror_with_a_missing_disk_moves, setup),
		cmocka_unit_test_setup(check_finds_a_missing_disk, setup),
		cmocka_unit_test_setup(slow_group_delays_no_other, setup),
		cmocka_unit_test_setup(hanging_disk_of_another_group, setup),
		cmocka_unit_test_setup(hanging_disk_is_given_up, setup),
		cmocka_unit_test_setup(tools_fail, setup),
		cmocka_unit_test_setup(read_only_elsewhere, setup),
		cmocka_unit_test_setup(reservation_is_mended_and_loss_is_seen, setup),
		cmocka_unit_test_setup(reservations_turned_off, setup),
		cmocka_unit_test_setup(hold_that_ended_is_asked_for_again, setup),
		cmocka_unit_test_setup(activated_by_hand, setup),
		cmocka_unit_test_setup(single_disk, setup),
		cmocka_unit_test_setup(vanished_disk_is_released, setup),
		cmocka_unit_test_setup(hold_outlasts_the_last_write, setup),
		cmocka_unit_test_setup(system_id_is_given_once, setup),
		cmocka_unit_test_setup(refused_change_quotes_lvm, setup),
		cmocka_unit_test_setup(status_shows_what_there_is, setup),
	};

	return cmocka_run_group_tests(tests, world_make, world_remove);
}
