// SPDX-License-Identifier: GPL-2.0-or-later
/* The storage monitor, with real file systems in a mount namespace that is made here. */
#include "assistd_world_files.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <ipc/ipc.h>

/* The same in ext4, XFS and f2fs; 2: without a flush of the log. */
#define FS_SHUTDOWN	_IOR('X', 125, u32)
#define QUIET_MS	500

static struct assist_message m;

/* In the world's directory. */
static bool shell(const char *script)
{
	char command[1024];
	int status;
	pid_t pid;

	base_str_print(command, sizeof(command), "cd %s && { %s; } >/dev/null 2>&1", top, script);
	pid = fork();
	if (!pid) {
		execl("/bin/sh", "sh", "-c", command, NULL);
		_exit(127);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	return !status;
}

static int monitor_down(void **state)
{
	if (daemon_pid > 0)
		daemon_kill();
	daemon_pid = 0;
	shell("fsfreeze -u data; umount -Rl data");
	shell("losetup -d $(cat loop)");
	return world_down(state);
}

static void greet(void)
{
	hello_watch(5, ASSIST_STORAGE);
	do {
		assert_true(take(WAIT_MS));
	} while (got.head.type != ASSIST_READY);
}

static void begin(unsigned int interval_ms)
{
	world_need();
	greet();
	package_init(&m, ASSIST_START, 1);
	word_add(&m, ".storage_check_interval=%u", interval_ms);
	assert_true(shell("mkdir -p data"));
}

static void volume_add(const char *name, const char *type, const char *directory)
{
	word_add(&m, "fs_name=%s", name);
	word_add(&m, ".fs_directory=%s/%s", top, directory);
	word_add(&m, ".fs_type=%s", type);
}

/* Return: its name. */
static const char *loop_make(const char *type)
{
	static char name[64];
	char script[200], *text;

	base_str_print(script, sizeof(script), "truncate -s 320M image && mkfs.%s -q image && "
		       "mount -o loop image data && umount data && "
		       "losetup -f --show image >loop", type);
	if (!shell(script)) {
		print_message("# SKIP: %s on a loop device cannot be made here\n", type);
		skip();
	}
	assert_true(base_file_read(path_in_top("loop"), sizeof(name) - 1, &text) > 0);
	base_str_copy(name, sizeof(name), base_str_trim(text));
	free(text);
	return name;
}

/* Reports of other states may come before it. */
static void report_wait(enum pkg_storage state, const char *why)
{
	do {
		assert_true(take(WAIT_MS));
	} while (got.head.type != ASSIST_STORAGE || got.head.number != (s32)state);
	assert_non_null(strstr(got.storage.why, why));
	assert_int_equal(!got.storage.why[0], !why[0]);
}

static bool mount_up(u16 position)
{
	return assist_storage_up(&got.storage,
				 assist_storage_item(conf_storage_first(CONF_STORAGE_FS),
						     position));
}

static void ask(enum assist_type type, enum assist_type answer, enum pkg_outcome outcome)
{
	m.head.type = (u16)type;
	put(&m);
	do {
		assert_true(take(WAIT_MS));
	} while (got.head.type != answer);
	assert_int_equal(got.head.number, outcome);
}

static void start(void)
{
	ask(ASSIST_START, ASSIST_STARTED, PKG_OK);
	report_wait(PKG_STORAGE_OK, "");
}

static void check(enum pkg_storage state, const char *why)
{
	m.head.type = ASSIST_CHECK;
	put(&m);
	report_wait(state, why);
	assert_int_equal(got.head.run, 0);
}

/* ---- mounts ---- */

/* The interval is an hour: the mount table's event does it. */
static void a_lost_mount_is_noticed_and_takes_no_writes(void **state)
{
	begin(3600000);
	assert_true(shell("mkdir data/old && touch data/old/rows data/own && chattr +i data/own"));
	volume_add("tmpfs", "tmpfs", "data");
	start();
	assert_true(mount_up(0));
	assert_true(shell("touch data/new && until umount data; do :; done"));
	report_wait(PKG_STORAGE_BROKEN, "/data: it is no longer mounted");
	assert_false(mount_up(0));
	assert_false(shell("touch data/new || touch data/old/new || echo row >>data/old/rows"));
	ask(ASSIST_HALT, ASSIST_HALTED, PKG_OK);
	assert_true(shell("touch data/new data/old/new && echo row >>data/old/rows"));
	assert_false(shell("rm data/own"));
}

static void a_lost_inner_mount_takes_no_writes(void **state)
{
	begin(3600000);
	volume_add(loop_make("ext4"), "ext4", "data");
	assert_true(shell("mount $(cat loop) data && mkdir data/inner && umount data"));
	volume_add("tmpfs", "tmpfs", "data/inner");
	start();
	assert_true(shell("until umount data/inner; do :; done"));
	report_wait(PKG_STORAGE_BROKEN, "/data/inner: it is no longer mounted");
	assert_true(mount_up(0) && !mount_up(1));
	assert_false(shell("touch data/inner/new"));
	ask(ASSIST_HALT, ASSIST_HALTED, PKG_OK);
	assert_true(shell("mount $(cat loop) data && touch data/inner/new"));
}

static void a_mount_of_its_own_mount_point_stays_writable(void **state)
{
	begin(3600000);
	assert_true(shell("mkdir upper work && touch data/rows"));
	volume_add("overlay", "overlay", "data");
	word_add(&m, ".fs_mount_opt=lowerdir=%s/data,upperdir=%s/upper,workdir=%s/work", top, top,
		 top);
	start();
	assert_true(shell("echo row >>data/rows"));
}

static void the_standby_unseals_what_a_crash_has_left(void **state)
{
	begin(3600000);
	volume_add("tmpfs", "tmpfs", "data");
	start();
	daemon_kill();
	assert_true(shell("umount -l data && rm state/* && ! touch data/new"));
	daemon_start();
	cmcld_connect();
	greet();
	check(PKG_STORAGE_OK, "");
	assert_true(shell("timeout 20 sh -c 'until touch data/new; do sleep 0.01; done'"));
}

static void read_only_is_noticed_also_by_a_new_daemon(void **state)
{
	begin(3600000);
	volume_add("tmpfs", "tmpfs", "data");
	start();
	daemon_kill();
	assert_true(shell("mount -o remount,ro data"));
	daemon_start();
	cmcld_connect();
	greet();
	report_wait(PKG_STORAGE_BROKEN, "it has become read-only");
	assert_true(shell("mount -o remount,rw data"));
	report_wait(PKG_STORAGE_OK, "");
}

static void a_configured_read_only_mount_is_no_fault(void **state)
{
	begin(20);
	volume_add("tmpfs", "tmpfs", "data");
	word_add(&m, ".fs_mount_opt=-o noatime,ro");
	start();
	assert_false(take(QUIET_MS));
}

static void the_watch_can_be_turned_off(void **state)
{
	begin(0);
	volume_add("tmpfs", "tmpfs", "data");
	start();
	assert_true(shell("umount data && touch data/new"));
	assert_false(take(QUIET_MS));
}

static void a_mount_that_a_failed_halt_leaves_is_up(void **state)
{
	int busy;

	begin(3600000);
	word_add(&m, ".fs_umount_retry_count=0");
	volume_add("tmpfs", "tmpfs", "data");
	start();
	busy = open(path_in_top("data"), O_RDONLY | O_CLOEXEC);
	ask(ASSIST_HALT, ASSIST_HALTED, PKG_NO_RESTART);
	greet();
	report_wait(PKG_STORAGE_UNKNOWN, "");
	assert_true(mount_up(0));
	close(busy);
	assert_true(shell("umount data"));
	report_wait(PKG_STORAGE_UNKNOWN, "");
	assert_false(mount_up(0));
}

/* ---- file systems on a device ---- */

/* The reports that come meanwhile only tell how long writes take. */
static void assert_storage_stays_up(void)
{
	u64 until_ns = base_clock_ns() + QUIET_MS * BASE_NS_PER_MS;

	while (base_clock_ns() < until_ns && take(QUIET_MS)) {
		assert_int_equal(got.head.type, ASSIST_STORAGE);
		assert_int_equal(got.head.number, PKG_STORAGE_OK);
		assert_string_equal(got.storage.why, "");
	}
}

static void shut_down(const char *type)
{
	u32 how = 2;
	int fd;

	begin(20);
	word_add(&m, ".storage_check_timeout=5000");
	volume_add(loop_make(type), type, "data");
	start();
	assert_true(shell("fsfreeze -f data"));
	assert_storage_stays_up();
	assert_true(shell("fsfreeze -u data"));
	fd = open(path_in_top("data"), O_RDONLY | O_CLOEXEC);
	assert_int_equal(ioctl(fd, FS_SHUTDOWN, &how), 0);
	close(fd);
	report_wait(PKG_STORAGE_BROKEN, "it has shut down");
	ask(ASSIST_HALT, ASSIST_HALTED, PKG_OK);
}

static void ext4_is_frozen_then_shut_down(void **state)
{
	shut_down("ext4");
}

static void xfs_is_frozen_then_shut_down(void **state)
{
	shut_down("xfs");
}

static void ext4_finds_an_error(void **state)
{
	begin(20);
	volume_add(loop_make("ext4"), "ext4", "data");
	word_add(&m, ".fs_mount_opt=errors=remount-ro");
	start();
	assert_true(shell("echo test >/sys/fs/ext4/$(basename $(cat loop))/trigger_fs_error"));
	report_wait(PKG_STORAGE_BROKEN, "/data: it has");
}

static void ext4_continues_after_an_error(void **state)
{
	begin(20);
	volume_add(loop_make("ext4"), "ext4", "data");
	word_add(&m, ".fs_mount_opt=errors=continue");
	start();
	assert_true(shell("echo test >/sys/fs/ext4/$(basename $(cat loop))/trigger_fs_error"));
	assert_storage_stays_up();
}

/* The lost disk counts, not the file system that fails for it. */
static void btrfs_loses_its_disk(void **state)
{
	begin(20);
	volume_add(loop_make("btrfs"), "btrfs", "data");
	start();
	assert_true(shell("truncate -s 0 image && losetup -c $(cat loop)"));
	assert_false(shell("touch data/new && sync data/new"));
	report_wait(PKG_STORAGE_LOST, "/data: disk loop");
	assert_false(mount_up(0));
	assert_true(shell("truncate -s 320M image && losetup -c $(cat loop)"));
	report_wait(PKG_STORAGE_BROKEN, "it has become read-only");
}

static void check_answer(struct ipc_request *request, json_t *args, void *arg)
{
	ipc_reply_result(request, json_pack("{s:b,s:s}", "taken", 1, "why", "n2 has taken it"));
}

static void a_reservation_is_taken(void **state)
{
	static const struct ipc_op ops[] = { { "check", IPC_ROLE_FULL_ADMIN, check_answer }, { } };
	struct ipc_server_config config = { .mode = 0600, .ops = ops };
	struct ipc_server *server;
	pid_t lvmd;

	begin(20);
	volume_add(loop_make("ext4"), "ext4", "data");
	start();
	lvmd = fork();
	if (!lvmd) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		config.path = path_in_top("lvm");
		_exit(sd_event_new(&config.event) < 0 || ipc_server_create(&config, &server) ||
		      sd_event_loop(config.event));
	}
	report_wait(PKG_STORAGE_BROKEN, "/data: n2 has taken it");
	kill(lvmd, SIGKILL);
	waitpid(lvmd, NULL, 0);
}

/* ---- a standby ---- */

static void a_standby_reads_the_disk(void **state)
{
	begin(5000);
	word_add(&m, "pv=%s/link", top);
	check(PKG_STORAGE_LOST, "/link: there is no such device");
	loop_make("ext4");
	assert_true(shell("ln -s $(cat loop) link"));
	check(PKG_STORAGE_OK, "");
	assert_true(shell("truncate -s 0 image && losetup -c $(cat loop)"));
	check(PKG_STORAGE_LOST, "cannot be read");
}

static void a_standby_without_cmlvmd_proves_nothing(void **state)
{
	begin(5000);
	word_add(&m, "vg=vg01");
	check(PKG_STORAGE_UNKNOWN, "");
}

static void a_standby_reads_the_members_of_an_array(void **state)
{
	begin(5000);
	word_add(&m, "raid_device=/dev/md/db");
	word_add(&m, ".raid_member=%s/absent", top);
	check(PKG_STORAGE_LOST, "/absent: there is no such device");
	word_add(&m, ".raid_member=%s", loop_make("ext4"));
	word_add(&m, "luks_device=/dev/mapper/db");
	word_add(&m, ".luks_source=/dev/md/db");
	volume_add("/dev/mapper/db", "ext4", "data");
	check(PKG_STORAGE_OK, "array /dev/md/db: ");
}

static void a_standby_calls_the_nfs_server(void **state)
{
	struct sockaddr_in at = { .sin_family = AF_INET, .sin_addr = { htonl(INADDR_LOOPBACK) } };
	int server, client;
	socklen_t size = sizeof(at);
	u32 call[11];

	begin(5000);
	server = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	assert_false(bind(server, (struct sockaddr *)&at, size) ||
		     getsockname(server, (struct sockaddr *)&at, &size));
	volume_add("127.0.0.1:/export", "nfs", "data");
	word_add(&m, ".fs_mount_opt=-o hard,port=%u", ntohs(at.sin_port));
	check(PKG_STORAGE_LOST, "server 127.0.0.1 does not answer");
	assert_int_equal(listen(server, 1), 0);
	put(&m);
	client = accept(server, NULL, NULL);
	assert_int_equal(recv(client, call, sizeof(call), MSG_WAITALL), sizeof(call));
	assert_int_equal(ntohl(call[4]), 100003);
	assert_false(take(QUIET_MS));
	assert_int_equal(write(client, call, 28), 28);
	report_wait(PKG_STORAGE_OK, "");
	close(client);
	close(server);
}

/* A Secondary cannot be read; the state of its disk is cmlvmd's to report. */
static void a_standby_of_raw_drbd_has_no_fault(void **state)
{
	begin(3600000);
	word_add(&m, "drbd_resource=r0");
	check(PKG_STORAGE_OK, "");
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, world_up, monitor_down)
	const struct CMUnitTest tests[] = {
		TEST(a_lost_mount_is_noticed_and_takes_no_writes),
		TEST(a_lost_inner_mount_takes_no_writes),
		TEST(a_mount_of_its_own_mount_point_stays_writable),
		TEST(the_standby_unseals_what_a_crash_has_left),
		TEST(read_only_is_noticed_also_by_a_new_daemon),
		TEST(a_configured_read_only_mount_is_no_fault),
		TEST(the_watch_can_be_turned_off),
		TEST(a_mount_that_a_failed_halt_leaves_is_up),
		TEST(ext4_is_frozen_then_shut_down),
		TEST(xfs_is_frozen_then_shut_down),
		TEST(ext4_finds_an_error),
		TEST(ext4_continues_after_an_error),
		TEST(btrfs_loses_its_disk),
		TEST(a_reservation_is_taken),
		TEST(a_standby_reads_the_disk),
		TEST(a_standby_without_cmlvmd_proves_nothing),
		TEST(a_standby_reads_the_members_of_an_array),
		TEST(a_standby_of_raw_drbd_has_no_fault),
		TEST(a_standby_calls_the_nfs_server),
	};

	base_log_start("test", BASE_LOG_CRITICAL);
	if (geteuid() || unshare(CLONE_NEWNS) || mount("", "/", NULL, MS_REC | MS_PRIVATE, NULL)) {
		printf("1..0 # SKIP no mount namespace can be made here\n");
		return 0;
	}
	return cmocka_run_group_tests(tests, NULL, NULL);
}
