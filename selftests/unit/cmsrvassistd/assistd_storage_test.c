// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Storage that moves with its package, in a mount namespace made here: file systems in
 * memory, a cmlvmd that is played, and commands that are laid over /usr/local/sbin.
 */
#include "assistd_mounts.h"

/* Each directory gets one named inner when something is mounted on it. */
static void moves_with_its_package(void **state)
{
	struct assist_message m;
	char *text;

	world_need();
	lvmd_start();
	ready(5);
	tool_write("mount", "#!/bin/sh\n/usr/bin/mount \"$@\" || exit\nfor d; do :; done\n"
		   "mkdir $d/inner\n");
	script_write("pre.sh", "#!/bin/sh\necho pre $1 >> $(dirname $0)/order\n");
	script_write("ext.sh", "#!/bin/sh\ncd $(dirname $0)\n"
		     "echo ext $1 $(ls data data/inner) >> order\n");
	package_init(&m, ASSIST_START, 1);
	word_add(&m, "pre=%s/pre.sh", top);
	word_add(&m, "external=%s/ext.sh", top);
	volume_add(&m, "data/inner");
	volume_add(&m, "data");
	word_add(&m, "vg=vg01");
	word_add(&m, "vg=vg02");
	word_add(&m, "pv=/dev/sdx");
	word_add(&m, "tape_drive=drive1");
	start(&m, PKG_OK);
	assert_true(mounted("data") && mounted("data/inner"));
	halt(&m, PKG_OK);
	assert_false(mounted("data") || mounted("data/inner"));
	assert_true(base_file_read(path_in_top("order"), 4096, &text) > 0);
	assert_string_equal(text, "pre start\nactivate vg01 for package web exclusive\n"
			    "activate vg02 for package web exclusive\n"
			    "reserve /dev/sdx for package web\n"
			    "claim drive1 for package web\n"
			    "ext start data: inner data/inner: inner\n"
			    "ext stop data: inner data/inner: inner\n"
			    "release drive1 for package web\n"
			    "unreserve /dev/sdx for package web\n"
			    "deactivate vg01\ndeactivate vg02\npre stop\n");
	free(text);
	assert_true(file_has("web.log", "text=\"volume group vg02: looking\""));
}

/* ramfs takes any name for its device. */
static void device_add(struct assist_message *m, const char *name, const char *options)
{
	const char *directory = strrchr(name, '/') + 1;

	mkdir(path_in_top(directory), 0755);
	word_add(m, "fs_name=%s", name);
	word_add(m, ".fs_directory=%s/%s", top, directory);
	word_add(m, ".fs_type=ramfs");
	word_add(m, ".fs_mount_opt=%s", options);
}

static void device_is_held_while_it_is_mounted(void **state)
{
	struct assist_message m;
	char *text;

	world_need();
	lvmd_start();
	ready(5);
	package_init(&m, ASSIST_START, 1);
	device_add(&m, "/disks/image", "-o noatime,ro");
	device_add(&m, "/disks/a", "-o rw");
	device_add(&m, "/disks/b", "-o errors=remount-ro");
	word_add(&m, "vg=vg01");
	start(&m, PKG_OK);
	halt(&m, PKG_OK);
	assert_true(base_file_read(path_in_top("order"), 4096, &text) > 0);
	assert_string_equal(text, "activate vg01 for package web exclusive\nhold-device /disks/a\n"
			    "hold-device /disks/b\nrelease-devices web\ndeactivate vg01\n");
	free(text);
}

/* Who uses it is killed and named; who is beside it, or has its name elsewhere, is not. */
static void busy_file_system(void **state)
{
	pid_t inside, beside, elsewhere;
	struct assist_message m;
	char said[100];

	world_need();
	ready(5);
	package_init(&m, ASSIST_START, 1);
	volume_add(&m, "data");
	start(&m, PKG_OK);
	inside = user_start(path_in_top("data"));
	beside = user_start(top);
	elsewhere = fork();
	if (!elsewhere) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		/* Another file system at the same place, in a namespace of its own. */
		if (unshare(CLONE_NEWNS) || umount(path_in_top("data")) ||
		    mount("other", path_in_top("data"), "tmpfs", 0, NULL) ||
		    chdir(path_in_top("data")))
			_exit(1);
		script_write("elsewhere", "");
		execl("/bin/sleep", "sleep", "1000", NULL);
		_exit(1);
	}
	wait_file("elsewhere", "");
	halt(&m, PKG_OK);
	assert_false(mounted("data"));
	assert_false(user_lives(inside));
	assert_true(user_lives(beside));
	assert_true(user_lives(elsewhere));
	base_str_print(said, sizeof(said), "is in use by process %d (", inside);
	assert_true(file_has("web.log", said) && file_has("web.log", "), which is killed"));
	user_end(beside);
	user_end(elsewhere);
}

/* Without retries nobody is killed: the halt fails, and the next start clears up. */
static void nobody_is_killed(void **state)
{
	struct assist_message m;
	char said[100];
	pid_t inside;

	world_need();
	lvmd_start();
	ready(5);
	package_init(&m, ASSIST_START, 1);
	word_add(&m, ".fs_umount_retry_count=0");
	volume_add(&m, "data");
	word_add(&m, "vg=vg01");
	start(&m, PKG_OK);
	inside = user_start(path_in_top("data"));
	halt(&m, PKG_NO_RESTART);
	assert_true(mounted("data") && user_lives(inside));
	base_str_print(said, sizeof(said), "is in use by process %d (", inside);
	assert_true(file_has("web.log", said) && !file_has("web.log", "is killed"));
	user_end(inside);
	script_write("data/old", "");
	m.head.run = 2;
	start(&m, PKG_OK);
	assert_true(mounted("data"));
	assert_int_equal(access(path_in_top("data/old"), F_OK), -1);
	halt(&m, PKG_OK);
	assert_false(mounted("data"));
}

/* LUKS is opened before the groups, or after them if it is on one of their volumes. */
static void layers_in_order(void **state)
{
	struct assist_message m;
	char *text;

	world_need();
	lvmd_start();
	ready(5);
	package_init(&m, ASSIST_START, 1);
	word_add(&m, "luks_device=/dev/mapper/above");
	word_add(&m, ".luks_source=/dev/mapper/vg--a-data");
	word_add(&m, "luks_device=/dev/mapper/below");
	word_add(&m, ".luks_source=/dev/md/db");
	word_add(&m, "vg=vg-a");
	word_add(&m, "raid_device=/dev/md/db");
	word_add(&m, ".raid_member=/dev/sdx");
	word_add(&m, "drbd_resource=r0");
	start(&m, PKG_OK);
	halt(&m, PKG_OK);
	assert_true(base_file_read(path_in_top("order"), 4096, &text) > 0);
	assert_string_equal(text, "activate drbd:r0 for package web exclusive\n"
			    "activate /dev/md/db for package web exclusive\n"
			    "activate /dev/mapper/below for package web exclusive\n"
			    "activate vg-a for package web exclusive\n"
			    "activate /dev/mapper/above for package web exclusive\n"
			    "deactivate /dev/mapper/above\ndeactivate vg-a\n"
			    "deactivate /dev/mapper/below\ndeactivate /dev/md/db\n"
			    "deactivate drbd:r0\n");
	free(text);
}

/* What a dead cmsrvassistd has left is found in the kernel's list. */
static void found_after_a_crash(void **state)
{
	struct assist_message m;

	world_need();
	lvmd_start();
	ready(5);
	script_write("ext.sh", "#!/bin/sh\n[ $1 = stop ] && exit\n"
		     "echo begun > $(dirname $0)/begun; sleep 1000\n");
	package_init(&m, ASSIST_START, 1);
	volume_add(&m, "data");
	word_add(&m, "vg=vg01");
	word_add(&m, "external=%s/ext.sh", top);
	put(&m);
	wait_file("begun", "begun");
	daemon_kill();
	assert_true(mounted("data"));
	daemon_start();
	cmcld_connect();
	ready(5);
	halt(&m, PKG_OK);
	assert_false(mounted("data"));
	assert_true(file_has("order", "deactivate vg01"));
	/* And what belongs to another incarnation. */
	m.package.word_count--;
	m.head.run = 2;
	start(&m, PKG_OK);
	ready(6);
	assert_false(mounted("data"));
}

/* A command that hangs is killed at its deadline. */
static void hanging_command(void **state)
{
	struct assist_message m;

	storage_timeout_us = 500000;
	world_need();
	ready(5);
	tool_write("mount", "#!/bin/sh\nexec sleep 1000\n");
	package_init(&m, ASSIST_START, 1);
	volume_add(&m, "data");
	start(&m, PKG_RESTART);
	assert_int_equal(got.head.clean, 1);
	assert_true(file_has("web.log", "what=storage-killed"));
	/* The node is not reset for it. */
	m.package.fail_fast = true;
	m.head.run = 3;
	start(&m, PKG_UNABLE);
}

static void checked_first(void **state)
{
	static const struct {
		int code;
		enum pkg_outcome outcome;
		bool mounts;
	} cases[] = {
		{ 0, PKG_RESTART, true }, { 1, PKG_RESTART, true }, { 4, PKG_NO_RESTART, false },
		{ 8, PKG_RESTART, false }, { 12, PKG_RESTART, false }, { 32, PKG_RESTART, false },
		{ 16, PKG_NO_RESTART, false },
	};
	struct assist_message m;
	char script[100];

	world_need();
	ready(5);
	tool_write("mount", "#!/bin/sh\necho \"$@\" > ${0%/*}/mounted\nexit 32\n");
	package_init(&m, ASSIST_START, 1);
	mkdir(path_in_top("data"), 0755);
	word_add(&m, "fs_name=/dev/null");
	word_add(&m, ".fs_directory=%s/data", top);
	word_add(&m, ".fs_type=ext4");
	word_add(&m, ".fs_mount_opt=noatime");
	for (u32 i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		base_str_print(script, sizeof(script), "#!/bin/sh\n[ \"$*\" = '-p /dev/null' ] || "
			       "exit 16\nexit %d\n", cases[i].code);
		script_write("tools/fsck.ext4", script);
		unlink(path_in_top("tools/mounted"));
		m.head.run = i + 1;
		start(&m, cases[i].outcome);
		assert_int_equal(file_has("tools/mounted", "-t ext4 -o noatime /dev/null /tmp"),
				 cases[i].mounts);
	}
}

/* The mount after the repair has its time, too. It fails, so that nothing is left. */
static void only_a_working_fsck_outlasts_the_start_timeout(void **state)
{
	struct assist_message m;

	world_need();
	ready(5);
	tool_write("mount", "#!/bin/sh\nsleep 0.8; echo tried > ${0%/*}/mounted; exit 32\n");
	script_write("tools/fsck.ext4", "#!/bin/sh\n[ ! -e ${0%/*}/mounted ] || exec sleep 1000\n"
		     "for i in $(seq 36); do sleep 0.1; done\n");
	package_init(&m, ASSIST_START, 1);
	mkdir(path_in_top("data"), 0755);
	word_add(&m, "fs_name=/dev/null");
	word_add(&m, ".fs_directory=%s/data", top);
	word_add(&m, ".fs_type=ext4");
	m.package.run_timeout_ns = 2 * BASE_NS_PER_S;
	start(&m, PKG_RESTART);
	assert_true(file_has("tools/mounted", "tried"));
	/* Now fsck hangs. */
	m.package.run_timeout_ns = BASE_NS_PER_S / 4;
	m.head.run = 2;
	start(&m, PKG_TIMEOUT);
}

/* The package is tried again later, or elsewhere; who has the group is said. */
static void group_of_another(void **state)
{
	struct assist_message m;

	world_need();
	lvmd_start();
	ready(5);
	script_write("held", "");
	package_init(&m, ASSIST_START, 1);
	word_add(&m, "vg=vg01");
	volume_add(&m, "data");
	put(&m);
	wait_file("order", "activate");
	wait_file("web.log", "volume group vg01: node2 has it for package db");
	unlink(path_in_top("held"));
	expect(ASSIST_STARTED, PKG_UNABLE);
	assert_false(mounted("data"));
}

/* Another package does not wait for the one whose command hangs. */
static void halt_while_it_hangs(void **state)
{
	struct assist_message m, other;

	world_need();
	ready(5);
	tool_write("mount", "#!/bin/sh\n/usr/bin/mount \"$@\"\n"
		   "echo begun > ${0%/*}/begun; exec sleep 1000\n");
	package_init(&m, ASSIST_START, 1);
	volume_add(&m, "data");
	put(&m);
	wait_file("tools/begun", "begun");
	assert_true(mounted("data"));
	package_init(&other, ASSIST_START, 2);
	other.package.name = "other";
	start(&other, PKG_OK);
	assert_string_equal(got.package.name, "other");
	halt(&m, PKG_OK);
	assert_string_equal(got.package.name, "web");
	assert_false(mounted("data"));
	assert_false(take(100));
}

/* Its process lives in the cgroup of its mount; a new cmsrvassistd counts from 0 again. */
static void file_system_in_user_space(void **state)
{
	struct assist_message m;

	world_need();
	ready(5);
	tool_write("mount", "#!/bin/sh\nsleep 1000 &\nexec /usr/bin/mount \"$@\"\n");
	package_init(&m, ASSIST_START, 1);
	volume_add(&m, "data");
	volume_add(&m, "data2");
	start(&m, PKG_OK);
	daemon_kill();
	daemon_start();
	cmcld_connect();
	hello(5);
	expect(ASSIST_FOUND, 0);
	expect(ASSIST_READY, 0);
	halt(&m, PKG_OK);
	assert_false(mounted("data") || mounted("data2"));
	m.head.run = 2;
	start(&m, PKG_OK);
}

/* What another incarnation left hanging holds up its package, not this node. */
static void hangs_from_before(void **state)
{
	struct assist_message m, other;

	purge_patience_us = 100000;
	world_need();
	ready(5);
	package_init(&m, ASSIST_START, 1);
	volume_add(&m, "data");
	start(&m, PKG_OK);
	tool_write("umount", "#!/bin/sh\nexec sleep 1000\n");
	ready(6);
	assert_true(mounted("data"));
	package_init(&other, ASSIST_START, 2);
	other.package.name = "other";
	start(&other, PKG_OK);
	start(&m, PKG_UNABLE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(moves_with_its_package, storage_up, storage_down),
		cmocka_unit_test_setup_teardown(device_is_held_while_it_is_mounted, storage_up,
						storage_down),
		cmocka_unit_test_setup_teardown(busy_file_system, storage_up, storage_down),
		cmocka_unit_test_setup_teardown(nobody_is_killed, storage_up, storage_down),
		cmocka_unit_test_setup_teardown(layers_in_order, storage_up, storage_down),
		cmocka_unit_test_setup_teardown(found_after_a_crash, storage_up, storage_down),
		cmocka_unit_test_setup_teardown(hanging_command, storage_up, storage_down),
		cmocka_unit_test_setup_teardown(checked_first, storage_up, storage_down),
		cmocka_unit_test_setup_teardown(only_a_working_fsck_outlasts_the_start_timeout,
						storage_up, storage_down),
		cmocka_unit_test_setup_teardown(group_of_another, storage_up, storage_down),
		cmocka_unit_test_setup_teardown(halt_while_it_hangs, storage_up, storage_down),
		cmocka_unit_test_setup_teardown(hangs_from_before, storage_up, storage_down),
		cmocka_unit_test_setup_teardown(file_system_in_user_space, storage_up,
						storage_down),
	};

	base_log_start("test", BASE_LOG_CRITICAL);
	if (geteuid() || unshare(CLONE_NEWNS) || mount("", "/", NULL, MS_REC | MS_PRIVATE, NULL)) {
		printf("1..0 # SKIP no mount namespace can be made here\n");
		return 0;
	}
	return cmocka_run_group_tests(tests, NULL, NULL);
}
