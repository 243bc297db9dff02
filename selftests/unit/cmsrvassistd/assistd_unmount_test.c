// SPDX-License-Identifier: GPL-2.0-or-later
/* Whatever holds a package's file system, it is free after the halt, or the halt names it. */
#include "assistd_disks.h"

static struct assist_message m;

static void running(void)
{
	disk_need();
	ready(5);
	disk_package(&m, disk);
	start(&m, PKG_OK);
}

static void halts_and_frees_the_disk(void)
{
	halt(&m, PKG_OK);
	assert_false(mounted("data"));
	assert_true(disk_is_free());
}

static void mounts_below_and_on_top(void **state)
{
	pid_t user;

	running();
	assert_int_equal(shell("mkdir -p 'data/a b/c' && mount -t tmpfs x 'data/a b/c' && "
			       "mount -t tmpfs x 'data/a b' && mkdir 'data/a b/d' && "
			       "mount -t tmpfs x 'data/a b/d'"), 0);
	user = user_start(path_in_top("data/a b/d"));
	assert_int_equal(shell("mount -t tmpfs x data"), 0);
	halts_and_frees_the_disk();
	assert_false(user_lives(user));
	assert_true(file_has("web.log", "/data/a b/d, which is mounted below"));
}

/* A chroot's copy of /dev, in small. */
static void original_of_a_bind_mount_stays(void **state)
{
	running();
	assert_int_equal(shell("mkdir dev data/dev && mount -t tmpfs --make-shared x dev && "
			       "mkdir dev/pts && mount -t tmpfs x dev/pts && "
			       "mount --rbind dev data/dev"), 0);
	halts_and_frees_the_disk();
	assert_true(mounted("dev/pts"));
}

static void other_package_below(void **state)
{
	struct assist_message other;

	running();
	package_init(&other, ASSIST_START, 2);
	other.package.name = "other";
	volume_add(&other, "data/inner");
	other.package.log_file = m.package.log_file;
	start(&other, PKG_OK);
	halt(&m, PKG_NO_RESTART);
	assert_true(mounted("data/inner"));
	assert_true(file_has("web.log", "run tocsin stop other first"));
	halt(&other, PKG_OK);
	halts_and_frees_the_disk();
}

static void bind_mount_elsewhere(void **state)
{
	running();
	assert_int_equal(shell("mkdir bound && mount --bind data/lost+found bound"), 0);
	halts_and_frees_the_disk();
}

static void bind_add(const char *source, const char *directory, const char *option)
{
	word_add(&m, "fs_name=%s/%s", top, source);
	word_add(&m, ".fs_directory=%s/%s", top, directory);
	word_add(&m, ".fs_type=ext4");
	word_add(&m, ".fs_mount_opt=%s", option);
}

static void own_binds_wait_for_their_sources(void **state)
{
	disk_need();
	ready(5);
	disk_package(&m, disk);
	bind_add("first", "second", "bind");
	bind_add("data/lost+found", "first", "bind");
	bind_add("link", "linked", "bind");
	assert_int_equal(shell("mkdir first second linked real && ln -s real link"), 0);
	start(&m, PKG_OK);
	assert_int_equal(shell("touch second/a && test -e data/lost+found/a && mv real moved"), 0);
	halts_and_frees_the_disk();
	assert_false(mounted("first") || mounted("second") || mounted("linked"));
}

static void own_rbind_spares_its_source(void **state)
{
	disk_need();
	ready(5);
	disk_package(&m, disk);
	bind_add("dev", "copy", "rbind");
	assert_int_equal(shell("mkdir dev copy && mount -t tmpfs --make-shared x dev && "
			       "mkdir dev/pts && mount -t tmpfs x dev/pts"), 0);
	start(&m, PKG_OK);
	assert_true(mounted("copy/pts"));
	halts_and_frees_the_disk();
	assert_true(mounted("dev/pts") && !mounted("copy"));
}

static void circle_of_binds_does_not_hang(void **state)
{
	disk_need();
	ready(5);
	disk_package(&m, disk);
	bind_add("a", "b", "bind");
	bind_add("b", "a", "bind");
	assert_int_equal(shell("mkdir a b"), 0);
	start(&m, PKG_OK);
	halts_and_frees_the_disk();
	assert_false(mounted("a") || mounted("b"));
}

static pid_t namespace_start(void)
{
	pid_t pid = fork();

	if (!pid) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		if (unshare(CLONE_NEWNS))
			_exit(1);
		script_write("unshared", "");
		execl("/bin/sleep", "sleep", "1000", NULL);
		_exit(1);
	}
	wait_file("unshared", "");
	return pid;
}

static void copy_in_another_namespace(void **state)
{
	pid_t pid;

	running();
	pid = namespace_start();
	halts_and_frees_the_disk();
	assert_true(user_lives(pid));
	assert_true(file_has("web.log", "in the mount namespace of process"));
	user_end(pid);
}

static void unmounted_lazily_by_hand(void **state)
{
	pid_t user;

	running();
	user = user_start(path_in_top("data"));
	assert_int_equal(shell("umount -l data"), 0);
	halts_and_frees_the_disk();
	assert_false(user_lives(user));
}

/* It starts a job in @directory each millisecond, and stays outside itself. */
static pid_t agent_start(const char *directory, bool in_copy)
{
	pid_t pid;

	unlink(path_in_top("entered"));
	pid = fork();
	if (pid) {
		wait_file("entered", "");
		return pid;
	}
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (in_copy && (unshare(CLONE_NEWNS) || mount("", "/", NULL, MS_REC | MS_SLAVE, NULL)))
		_exit(1);
	signal(SIGCHLD, SIG_IGN);
	for (int jobs = 0; ; jobs++) {
		if (!fork()) {
			close(STDERR_FILENO);
			execlp("env", "env", "-C", path_in_top(directory), "sleep", "0.2", NULL);
			_exit(1);
		}
		if (jobs == 10)
			script_write("entered", "");
		poll(NULL, 0, 1);
	}
}

static void agent_keeps_starting_jobs(void **state)
{
	pid_t agent;

	running();
	agent = agent_start("data", false);
	halts_and_frees_the_disk();
	assert_true(user_lives(agent));
	user_end(agent);
}

static void binds_from_a_shared_mount(const char *source)
{
	world_need();
	ready(5);
	assert_int_equal(shell("mkdir host && mount -t tmpfs --make-shared x host && "
			       "mkdir host/foreign host/bound"), 0);
	package_init(&m, ASSIST_START, 1);
	volume_add(&m, "host/own");
	bind_add(source, "host/bound", "bind");
	start(&m, PKG_OK);
}

/* A unit with PrivateTmp has such a copy. */
static void agent_in_a_copy_of_a_bind_mount(void **state)
{
	pid_t agent;

	binds_from_a_shared_mount("host/own");
	agent = agent_start("host/bound", true);
	halt(&m, PKG_OK);
	assert_false(mounted("host/bound") || mounted("host/own"));
	user_end(agent);
}

/* The loop ends as soon as the file is hidden. */
static void foreign_source_is_not_covered(void **state)
{
	pid_t agent;

	binds_from_a_shared_mount("host/foreign");
	assert_int_equal(shell("touch host/foreign/file; { while [ -e host/foreign/file ]; do :; "
			       "done; touch hidden; } &"), 0);
	agent = agent_start("host/bound", false);
	halt(&m, PKG_OK);
	user_end(agent);
	assert_int_equal(access(path_in_top("hidden"), F_OK), -1);
	assert_int_equal(unlink(path_in_top("host/foreign/file")), 0);
	wait_file("hidden", "");
}

/* This program counts as a daemon of the cluster, so it is not killed. */
static void user_that_stays_is_named(void **state)
{
	char said[100];
	int fd;

	running();
	fd = open(path_in_top("data/file"), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
	halt(&m, PKG_NO_RESTART);
	base_str_print(said, sizeof(said), "unmounted: it is in use by process %d (", getpid());
	assert_true(file_has("web.log", said));
	assert_int_equal(shell("test -e data/file && umount -l data"), 0);
	halt(&m, PKG_NO_RESTART);
	base_str_print(said, sizeof(said), "is still in use by process %d (", getpid());
	assert_true(file_has("web.log", said));
	close(fd);
	halts_and_frees_the_disk();
}

static void frozen(void **state)
{
	running();
	assert_int_equal(shell("fsfreeze -f data"), 0);
	halts_and_frees_the_disk();
}

/* fsck exits with 8, but no other node may try. */
static void mounted_by_hand_at_the_start(void **state)
{
	disk_need();
	ready(5);
	assert_int_equal(shell("mkdir mine && mount $D mine"), 0);
	disk_package(&m, disk);
	start(&m, PKG_NO_RESTART);
	assert_true(mounted("mine"));
}

static void loop_device(void **state)
{
	running();
	assert_int_equal(shell("truncate -s 1M data/image && losetup -f data/image"), 0);
	halts_and_frees_the_disk();
	assert_true(file_has("web.log", "is in use by the loop device /dev/loop"));
}

/* The disk stays this node's, and cmcld learns which step failed. */
static void nothing_is_released_under_a_mount(void **state)
{
	pid_t user;

	disk_need();
	lvmd_start();
	ready(5);
	disk_package(&m, disk);
	m.package.word[0] = ".fs_umount_retry_count=0";
	word_add(&m, "pv=/dev/sdx");
	start(&m, PKG_OK);
	user = user_start(path_in_top("data"));
	halt(&m, PKG_NO_RESTART);
	assert_false(file_has("order", "unreserve"));
	assert_int_equal(got.head.service, conf_storage_first(CONF_STORAGE_FS)->step);
	assert_string_equal(got.text, path_in_top("data"));
	user_end(user);
	halts_and_frees_the_disk();
	assert_true(file_has("order", "unreserve"));
}

static void link_to_the_device_is_gone(void **state)
{
	char link[100];

	disk_need();
	ready(5);
	assert_int_equal(mount("x", "/dev/shm", "tmpfs", 0, NULL), 0);
	base_str_print(link, sizeof(link), "/dev/shm/by-id");
	assert_int_equal(symlink(disk, link), 0);
	disk_package(&m, link);
	start(&m, PKG_OK);
	assert_int_equal(umount("/dev/shm"), 0);
	halts_and_frees_the_disk();
}

static void write_protected(void **state)
{
	disk_need();
	ready(5);
	tool_write("fsck.ext4", "#!/bin/sh\n");
	assert_int_equal(shell("blockdev --setro $D"), 0);
	disk_package(&m, disk);
	start(&m, PKG_RESTART);
	assert_true(got.head.clean && disk_is_free());
	assert_true(file_has("web.log", "could only be mounted read-only"));
	word_add(&m, ".fs_mount_opt=-o noatime,ro");
	m.head.run = 2;
	start(&m, PKG_OK);
	halts_and_frees_the_disk();
}

int main(void)
{
#define TEST(name)	cmocka_unit_test_setup_teardown(name, storage_up, disks_down)
	const struct CMUnitTest tests[] = {
		TEST(mounts_below_and_on_top),
		TEST(original_of_a_bind_mount_stays),
		TEST(other_package_below),
		TEST(bind_mount_elsewhere),
		TEST(own_binds_wait_for_their_sources),
		TEST(own_rbind_spares_its_source),
		TEST(circle_of_binds_does_not_hang),
		TEST(copy_in_another_namespace),
		TEST(unmounted_lazily_by_hand),
		TEST(agent_keeps_starting_jobs),
		TEST(agent_in_a_copy_of_a_bind_mount),
		TEST(foreign_source_is_not_covered),
		TEST(user_that_stays_is_named),
		TEST(frozen),
		TEST(mounted_by_hand_at_the_start),
		TEST(loop_device),
		TEST(nothing_is_released_under_a_mount),
		TEST(link_to_the_device_is_gone),
		TEST(write_protected),
	};

	base_log_start("test", BASE_LOG_CRITICAL);
	if (geteuid() || unshare(CLONE_NEWNS) || mount("", "/", NULL, MS_REC | MS_PRIVATE, NULL)) {
		printf("1..0 # SKIP no mount namespace can be made here\n");
		return 0;
	}
	return cmocka_run_group_tests(tests, NULL, NULL);
}
