// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Stacks of devices in a sysfs that is made here.  A disk that answers is a file, one that fails
 * is an empty file, and one that hangs is a pipe that nobody opens.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <cmocka.h>

#include <poll.h>
#include <sys/sysmacros.h>
#include <sys/wait.h>
#include <unistd.h>

#include <base/base_pause.h>
#include <storage/disk_gate.h>
#include <storage/diskcheck.h>
#include <storage/latency.h>

#define PATIENT_NS	(60 * BASE_NS_PER_S)
#define IMPATIENT_NS	(200 * BASE_NS_PER_MS)

/* device NAME UUID DM-NAME PART...; the device that is checked is "top". */
static const char functions[] =
	"device() { d=sys/class/block/$1; mkdir -p $d/dm $d/md $d/slaves; echo 1:1 >$d/dev;"
	"  echo $2 >$d/dm/uuid; echo $3 >$d/dm/name; shift 3;"
	"  for part; do touch $d/slaves/$part; done; };"
	"good() { device $1 '' ''; rm -f dev/$1; echo data >dev/$1; };"
	"bad() { device $1 '' ''; rm -f dev/$1; : >dev/$1; };"
	"hung() { device $1 '' ''; rm -f dev/$1; mkfifo dev/$1; };"
	"gate() { echo $2 >sys/class/block/$1/tocsin_gate; };"
	"raid() { device i0 LVM-a vg-lv_rimage_0 sda; device i1 LVM-b vg-lv_rimage_1 sdb;"
	"  device m0 LVM-c vg-lv_rmeta_0 sda; device top LVM-d vg-lv i0 i1 $1; };";

static char top[64], sys[80], dev[80];
static struct diskcheck *checks;

static void shell(const char *script)
{
	char command[2048];
	int status;
	pid_t pid;

	base_str_print(command, sizeof(command), "set -e; cd %s; %s %s", top, functions, script);
	pid = fork();
	if (!pid) {
		execl("/bin/sh", "sh", "-c", command, NULL);
		_exit(127);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_int_equal(status, 0);
}

static int world_up(void **state)
{
	base_str_copy(top, sizeof(top), "/tmp/diskcheck-XXXXXX");
	assert_non_null(mkdtemp(top));
	base_str_print(sys, sizeof(sys), "%s/sys", top);
	base_str_print(dev, sizeof(dev), "%s/dev", top);
	shell("mkdir -p dev sys/dev/block; ln -s ../../class/block/top sys/dev/block/1:1");
	checks = diskcheck_create(sys, dev);
	return !checks;
}

static int world_down(void **state)
{
	diskcheck_destroy(checks);
	shell("rm -r \"$PWD\"");
	return 0;
}

static struct diskcheck_result look(const struct diskcheck_round *round)
{
	poll(&(struct pollfd){ .fd = diskcheck_fd(checks), .events = POLLIN }, 1, 10);
	diskcheck_collect(checks);
	return diskcheck_device(round, makedev(1, 1));
}

/* On a slow machine a good disk may be silent for a while. */
static void expect(enum diskcheck_state state, u64 timeout_ns, const char *why)
{
	const struct diskcheck_round round = { checks, base_clock_ns(), timeout_ns, NULL, NULL };
	struct diskcheck_result result;

	do {
		result = look(&round);
	} while ((result.state == DISKCHECK_PENDING ||
		  (result.state == DISKCHECK_SILENT && state != DISKCHECK_SILENT)) &&
		 base_clock_ns() < round.since_ns + PATIENT_NS);
	assert_int_equal(result.state, state);
	assert_non_null(strstr(result.why, why));
}

/* The volume itself has no file in dev: it is never opened. */
static void each_disk_of_a_volume_counts(void **state)
{
	shell("good sda; good sdb; device c CRYPT-LUKS2-x c sdb; device top LVM-x vg-lv sda c");
	expect(DISKCHECK_OK, PATIENT_NS, "");
	shell("bad sdb");
	expect(DISKCHECK_FAILED, PATIENT_NS, "disk sdb cannot be read");
	shell("hung sdb");
	expect(DISKCHECK_SILENT, IMPATIENT_NS, "has not answered");
	shell("rm -r sys/class/block/sdb");
	expect(DISKCHECK_FAILED, PATIENT_NS, "disk sdb is gone");
	shell("rm -r sys/class/block/top");
	expect(DISKCHECK_FAILED, PATIENT_NS, "device 1:1 is gone");
}

static void a_mirror_needs_one_leg(void **state)
{
	shell("hung sda; good sdb; raid m0");
	expect(DISKCHECK_OK, PATIENT_NS, "");
	shell("bad sdb");
	expect(DISKCHECK_SILENT, IMPATIENT_NS, "has not answered");
}

static void raid0_needs_all(void **state)
{
	shell("bad sda; good sdb; raid");
	expect(DISKCHECK_FAILED, PATIENT_NS, "disk sda");
	shell("rm -r sys/class/block/top; device top '' '' sda sdb;"
	      "echo raid0 >sys/class/block/top/md/level");
	expect(DISKCHECK_FAILED, PATIENT_NS, "disk sda");
	shell("echo raid1 >sys/class/block/top/md/level");
	expect(DISKCHECK_OK, PATIENT_NS, "");
}

static void a_map_with_a_good_path_is_not_silent(void **state)
{
	shell("hung sda; good sdb; hung top; device top mpath-x lun3 sda sdb");
	expect(DISKCHECK_OK, IMPATIENT_NS, "");
	shell("bad sdb");
	expect(DISKCHECK_SILENT, IMPATIENT_NS, "disk lun3 has not answered");
}

static void a_busy_disk_is_not_silent(void **state)
{
	const struct diskcheck_round round = { checks, base_clock_ns(), IMPATIENT_NS, NULL, NULL };
	char script[100];

	shell("hung top");
	look(&round);
	look(&round);
	for (int i = 1; base_clock_ns() < round.since_ns + 3 * IMPATIENT_NS; i++) {
		base_str_print(script, sizeof(script), "echo 0 0 0 0 %d >sys/class/block/top/stat",
			       i);
		shell(script);
		assert_int_equal(look(&round).state, DISKCHECK_PENDING);
	}
	expect(DISKCHECK_SILENT, IMPATIENT_NS, "disk top");
}

static int hang(const void *path, int fd)
{
	FILE *file = fopen(path, "a");

	fputs("begun\n", file);
	fclose(file);
	return pause();
}

static void checks_that_hang_do_not_pile_up(void **state)
{
	char path[100];

	base_str_print(path, sizeof(path), "%s/begun", top);
	for (int i = 0; i < 20; i++) {
		const struct diskcheck_round round = { checks, base_clock_ns(), 0, NULL, NULL };

		diskcheck_collect(checks);
		assert_int_equal(diskcheck_call(&round, "key", hang, path).state, DISKCHECK_SILENT);
	}
	shell("until [ -s begun ]; do sleep 0.01; done; [ $(wc -l <begun) = 1 ]");
	diskcheck_cancel(checks, "k");
	assert_int_equal(poll(&(struct pollfd){ .fd = diskcheck_fd(checks), .events = POLLIN }, 1,
			      60000), 1);
}

static void latency_of_disks(void **state)
{
	static const struct { const char *stat; u32 ms; } samples[] = {
		{ "10 0 0 90000 10 0 0 90000", 0 }, { "1010 0 0 91000 14 0 0 98000", 2000 },
		{ "1011 0 0 91030 14 0 0 98000", 30 }, { "1012 0 0 5 1 0 0 99000", 0 },
	};

	shell("good sda; gate sda waits; device top LVM-x vg-lv sda");
	expect(DISKCHECK_OK, PATIENT_NS, "");
	for (size_t i = 0; i < sizeof(samples) / sizeof(*samples); i++) {
		char script[100];
		u32 ms = 0, gate = 0;

		base_str_print(script, sizeof(script), "echo %s >sys/class/block/sda/stat",
			       samples[i].stat);
		shell(script);
		look(&(struct diskcheck_round){ checks, base_clock_ns(), PATIENT_NS, &ms, &gate });
		assert_int_equal(ms, samples[i].ms);
		assert_int_equal(gate, samples[i].ms ?: 1);
	}
}

static void one_path_makes_the_gate_wait(void **state)
{
	shell("good sda; good sdb; device top mpath-x map sda sdb");
	assert_false(disk_gate_waits(sys, "top"));
	shell("gate sda reserved; gate sdb virtio");
	assert_false(disk_gate_waits(sys, "top"));
	shell("gate sdb waits; cd sys/class/block; mkdir sdb/sdb1; echo 1 >sdb/sdb1/partition;"
	      "ln -s sdb/sdb1 .");
	assert_true(disk_gate_waits(sys, "top"));
	assert_true(disk_gate_waits(sys, "sdb1"));
}

static void the_gate_hears_of_hidden_paths(void **state)
{
	const struct scsi_disk disk = { .path_count = 1, .path = { { "nvme1n2", 7 } } };

	shell("good nvme1n2; echo 7 >sys/class/block/nvme1n2/diskseq;"
	      "for p in nvme1c0n2 nvme1c3n2 nvme1c0n12; do good $p; gate $p waits; done");
	assert_true(disk_gate_waits(sys, "nvme1n2"));
	disk_gate_tell(sys, &disk, true);
	assert_false(disk_gate_waits(sys, "nvme1n2"));
	assert_true(disk_gate_waits(sys, "nvme1n12"));
	shell("cd sys/class/block; grep -qx reserved nvme1c3n2/tocsin_gate;"
	      "echo 8 >nvme1n2/diskseq");
	disk_gate_tell(sys, &disk, true);
	shell("grep -qx unreserved sys/class/block/nvme1c3n2/tocsin_gate");
}

static void latency_of_nfs(void **state)
{
	char text[] = "device s:/a mounted on /a\\040b with fstype nfs4 statvers=1.1\n"
		      "\t       WRITE: 4 4 0 900 700 50000 6000 56001 0\n"
		      "\t      STATFS: 2 2 0 300 200 0 10 11 0\n"
		      "device s:/c mounted on /a with fstype nfs statvers=1.1\n"
		      "\t       WRITE: 1 1 0 900 700 0 9000 9000 0\n";
	struct latency latency = { .sampled_ns = 1 };
	FILE *stats = fmemopen(text, strlen(text), "r");

	latency_sample_nfs(&latency, stats, "/a b");
	fclose(stats);
	assert_int_equal(latency.ms, 1500);
}

static void shut_gates_are_no_latency(void **state)
{
	struct latency latency = { 0 };
	char path[100];

	base_str_print(path, sizeof(path), "%s/pause", top);
	assert_int_equal(base_pause_open(path), 0);
	latency_sample_disk(&latency, "0 0 0 0 1 0 0 10");
	base_pause_set(true);
	while (base_clock_machine_ns() < base_pause_clock_ns() + IMPATIENT_NS)
		poll(NULL, 0, 10);
	base_pause_set(false);
	latency_sample_disk(&latency, "0 0 0 0 2 0 0 210");
	assert_int_equal(latency.ms, 0);
	latency_sample_disk(&latency, "0 0 0 0 3 0 0 217");
	assert_int_equal(latency.ms, 7);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, world_up, world_down)
	const struct CMUnitTest tests[] = {
		TEST(each_disk_of_a_volume_counts),
		TEST(a_mirror_needs_one_leg),
		TEST(raid0_needs_all),
		TEST(latency_of_nfs),
		TEST(latency_of_disks),
		TEST(one_path_makes_the_gate_wait),
		TEST(the_gate_hears_of_hidden_paths),
		TEST(a_map_with_a_good_path_is_not_silent),
		TEST(a_busy_disk_is_not_silent),
		TEST(checks_that_hang_do_not_pile_up),
		TEST(shut_gates_are_no_latency),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
