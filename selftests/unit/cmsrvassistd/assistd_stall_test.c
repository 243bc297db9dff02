// SPDX-License-Identifier: GPL-2.0-or-later
/* Halts on a disk that does not answer, and slow halts on one that does. */
#include "assistd_disks.h"

static void disk_freeze(void)
{
	assert_int_equal(shell("sync -f data && fsfreeze -f array"), 0);
}

static void halt_for_failure(struct assist_message *m)
{
	m->head.type = ASSIST_HALT;
	m->head.number = PKG_HALT_FAILURE;
	put(m);
}

/* The stall is repeated until the disk answers. */
static void disk_thaw(void)
{
	assert_int_equal(shell("fsfreeze -u array"), 0);
	do
		assert_true(take(WAIT_MS));
	while (got.head.type == ASSIST_STALL && got.head.number);
	assert_int_equal(got.head.type, ASSIST_STALL);
}

/* halt_script_timeout does not end a halt that waits for its storage. */
static void unmount_hangs(void **state)
{
	struct assist_message m;

	disk_need();
	ready_for_stalls();
	disk_package(&m, disk);
	m.package.halt_timeout_ns = 4 * BASE_NS_PER_S;
	start(&m, PKG_OK);
	disk_freeze();
	halt_for_failure(&m);
	for (int second = 0; second < 4; second++)
		expect(ASSIST_STALL, 1);
	assert_true(file_has("web.log", "what=storage-silent text=\"umount /tmp/"));
	assert_true(file_has("web.log", "/data: disk loop"));
	disk_thaw();
	expect(ASSIST_HALTED, PKG_OK);
	assert_true(disk_is_free());
}

/* It gives up on the disk, and is repeated when the disk answers; nothing overtakes it. */
static void script_fails_on_it(void **state)
{
	struct assist_message m;

	disk_need();
	ready_for_stalls();
	script_write("ext.sh", "#!/bin/sh\ncd ${0%/*}\n[ $1 = start -o -e failed ] && exit\n"
		     "dd if=/dev/zero of=data/row count=1 conv=fsync &\n"
		     "until grep -q storage-silent web.log; do sleep 0.1; done\n"
		     "touch failed; exit 1\n");
	disk_package(&m, disk);
	word_add(&m, "external=%s/ext.sh", top);
	start(&m, PKG_OK);
	disk_freeze();
	halt_for_failure(&m);
	wait_file("web.log", "script-end exit=1");
	expect(ASSIST_STALL, 1);
	assert_true(file_has("web.log", "/ext.sh stop: disk loop"));
	assert_true(mounted("data"));
	disk_thaw();
	expect(ASSIST_HALTED, PKG_OK);
}

static void undo_hangs(void **state)
{
	struct assist_message m;

	disk_need();
	ready_for_stalls();
	script_write("ext.sh", "#!/bin/sh\ncd ${0%/*}\n[ $1 = stop ] && exit\n"
		     "sync -f data; fsfreeze -f array; exit 2\n");
	disk_package(&m, disk);
	word_add(&m, "external=%s/ext.sh", top);
	put(&m);
	expect(ASSIST_STALL, 1);
	disk_thaw();
	expect(ASSIST_STARTED, PKG_RESTART);
	assert_true(got.head.clean);
}

/* The package has no file system, and the silent disk is the resource's second volume. */
static void raw_drbd_hangs(void **state)
{
	struct assist_message m;
	char text[300];

	disk_need();
	lvmd_start();
	ready_for_stalls();
	base_str_print(text, sizeof(text), "#!/bin/sh\n[ \"$*\" = 'sh-dev r0' ] || exit\n"
		       "echo /dev/null; echo %s\n", disk);
	tool_write("drbdadm", text);
	script_write("ext.sh", "#!/bin/sh\ncd ${0%/*}\n[ $1 = start ] && exit\n"
		     "dd if=/dev/zero of=$(cat name) bs=4k count=1 oflag=direct\n");
	disk_package(&m, disk);
	m.package.word_count = 1;
	word_add(&m, "drbd_resource=r0");
	word_add(&m, "external=%s/ext.sh", top);
	start(&m, PKG_OK);
	disk_freeze();
	halt_for_failure(&m);
	expect(ASSIST_STALL, 1);
	assert_true(file_has("web.log", "of DRBD resource r0 does not answer"));
	disk_thaw();
	expect(ASSIST_HALTED, PKG_OK);
}

/* Several times storage_halt_timeout, first idle and then writing. */
static void slow_is_not_dead(void **state)
{
	struct assist_message m;

	disk_need();
	ready_for_stalls();
	script_write("ext.sh", "#!/bin/sh\ncd ${0%/*}\n[ $1 = start ] && exit\nsleep 3\n"
		     "for i in $(seq 20); do echo >data/row; sync data/row; sleep 0.1; done\n");
	disk_package(&m, disk);
	m.package.word[0] = ".storage_halt_timeout=3000";
	word_add(&m, "external=%s/ext.sh", top);
	start(&m, PKG_OK);
	halt_for_failure(&m);
	expect(ASSIST_HALTED, PKG_OK);
}

/* One run begins before the log hangs, and one meanwhile. The log of another directory works on. */
static void log_hangs(void **state)
{
	struct assist_message talker, other;
	char log[100];

	disk_need();
	ready(5);
	base_str_print(log, sizeof(log), "%s/array/web.log", top);
	script_write("talk", "#!/bin/sh\necho $1 && echo $1 >>$SG_SCRIPT_LOG_FILE\n");
	package_init(&talker, ASSIST_START, 1);
	talker.package.log_file = log;
	word_add(&talker, "external=%s/talk", top);
	service_add(&talker, "web.a", "echo up; exec sleep 1000", BASE_NS_PER_S);
	start(&talker, PKG_OK);
	wait_file("array/web.log", "up\n");
	assert_int_equal(shell("fsfreeze -f array"), 0);
	halt(&talker, PKG_OK);
	talker.head.run = 2;
	start(&talker, PKG_OK);
	package_init(&other, ASSIST_START, 7);
	other.package.name = "other";
	start(&other, PKG_OK);
	assert_true(file_has("web.log", "run=7 what=start-end"));
	assert_int_equal(shell("fsfreeze -u array"), 0);
	wait_file("array/web.log", "run=1 what=halt-begin");
	halt(&talker, PKG_OK);
	talker.head.run = 3;
	start(&talker, PKG_OK);
	assert_true(file_has("array/web.log", "run=3 what=start-end"));
	assert_false(file_has("array/web.log", "run=2 what=start-end"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(unmount_hangs, storage_up, disks_down),
		cmocka_unit_test_setup_teardown(script_fails_on_it, storage_up, disks_down),
		cmocka_unit_test_setup_teardown(undo_hangs, storage_up, disks_down),
		cmocka_unit_test_setup_teardown(raw_drbd_hangs, storage_up, disks_down),
		cmocka_unit_test_setup_teardown(slow_is_not_dead, storage_up, disks_down),
		cmocka_unit_test_setup_teardown(log_hangs, storage_up, disks_down),
	};

	base_log_start("test", BASE_LOG_CRITICAL);
	if (geteuid() || unshare(CLONE_NEWNS) || mount("", "/", NULL, MS_REC | MS_PRIVATE, NULL)) {
		printf("1..0 # SKIP no mount namespace can be made here\n");
		return 0;
	}
	return cmocka_run_group_tests(tests, NULL, NULL);
}
