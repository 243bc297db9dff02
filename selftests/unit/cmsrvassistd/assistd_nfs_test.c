// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The kernel's own NFS client and server, in network namespaces made here; selftests/services
 * runs this in a micro VM. The test fills the server's caches in place of rpc.mountd.
 */
#include "assistd_disks.h"

#include <storage/mounts_nfs.h>

/* With their paths: the shell of the micro VM prefers its own applets. */
#define IP	"/usr/sbin/ip "
#define MOUNT	"/usr/bin/mount "
#define OPTIONS	"vers=4.1,hard,addr=192.0.2.2"

/* $1: the directory to export, $2: where its control files go */
static const char serve[] =
	"#!/bin/sh\nset -e\nip link set lo up\nmount -t nfsd nfsd $2\n"
	"echo -3 >$2/versions; echo 10 >$2/nfsv4gracetime; echo 'tcp 2049' >$2/portlist\n"
	"echo 2 >$2/threads; echo Y >$2/v4_end_grace || :\ncd /proc/net/rpc; end=2147483647\n"
	"for a in 192.0.2.1 127.0.0.1; do echo \"nfsd $a $end all\" >auth.unix.ip/channel; done\n"
	"echo \"all $1 $end 9218 0 0 0\" >nfsd.export/channel\n"
	"printf 'all 1 \\\\x00000000 %s %s\\n' $end $1 >nfsd.fh/channel\n";

static struct assist_message m;

static void nfs_need(void)
{
	char *types = NULL;
	bool has = base_file_read("/proc/filesystems", 65536, &types) > 0 &&
		   strstr(types, "\tnfsd\n") && strstr(types, "\tnfs4\n");

	free(types);
	if (!has) {
		print_message("# SKIP: the modules nfsd and nfsv4 are not loaded\n");
		skip();
	}
	assert_int_equal(unshare(CLONE_NEWNET), 0);
	world_need();
	ready_for_stalls();
	script_write("serve", serve);
}

static void runs_on_a_server(const char *detail)
{
	nfs_need();
	assert_int_equal(shell("mkdir data export nfsd && mount -t tmpfs x export && "
			       "touch net && /usr/bin/unshare --net=net true && "
			       IP "link add near type veth peer name far netns $PWD/net && "
			       IP "addr add 192.0.2.1/24 dev near && " IP "link set near up && "
			       "/usr/bin/nsenter --net=net sh -c '"
			       IP "addr add 192.0.2.2/24 dev far && " IP "link set far up && "
			       "./serve $PWD/export $PWD/nfsd'"), 0);
	disk_package(&m, "/");
	m.package.word_count--;
	word_add(&m, ".fs_server=192.0.2.2");
	word_add(&m, "%s", detail);
	word_add(&m, ".fs_mount_opt=" OPTIONS);
	start(&m, PKG_OK);
}

/* The server is cut off, and a process is killed while its direct write waits. */
static void write_gets_stuck(void)
{
	static _Alignas(4096) char block[4096] = "late";
	const struct mounts_server server = { AF_INET, 2049, { 192, 0, 2, 2 } };
	int fd = open(path_in_top("data/rows"), O_WRONLY | O_CREAT | O_DIRECT, 0600);
	struct mounts_backlog backlog = { 0 };
	pid_t writer;

	assert_true(fd >= 0);
	assert_int_equal(shell(IP "neigh replace 192.0.2.2 lladdr 02:00:00:00:00:01 dev near"),
			 0);
	writer = fork();
	if (!writer)
		_exit(write(fd, block, sizeof(block)) < 0);
	close(fd);
	for (int i = 0; !backlog.timeouts; i++) {
		FILE *table = fopen("/proc/net/tcp", "re");

		assert_true(i < WAIT_MS / 50);
		backlog = mounts_nfs_backlog(table, &server);
		fclose(table);
		poll(NULL, 0, 50);
	}
	user_end(writer);
}

/* Either the write has arrived when the halt ends, or it never will. */
static void halt_waits_for_the_server(void)
{
	m.head.type = ASSIST_HALT;
	m.head.number = PKG_HALT_FAILURE;
	put(&m);
	for (int second = 0; second < 3; second++)
		expect(ASSIST_STALL, 1);
	assert_true(file_has("web.log", "NFS server 192.0.2.2 of /tmp/"));
	assert_false(file_has("export/rows", "late"));
	assert_int_equal(shell(IP "neigh del 192.0.2.2 dev near"), 0);
	do
		assert_true(take(6 * WAIT_MS));
	while (got.head.type == ASSIST_STALL);
	assert_int_equal(got.head.type, ASSIST_HALTED);
	assert_int_equal(got.head.number, PKG_OK);
	assert_true(file_has("export/rows", "late"));
}

static void late_write(void **state)
{
	runs_on_a_server(".fs_type=nfs");
	write_gets_stuck();
	halt_waits_for_the_server();
	assert_true(file_has("web.log", "the kernel's last requests"));
}

/* umount -f ends the requests, but not their data in the socket. */
static void late_write_after_force(void **state)
{
	runs_on_a_server(".fs_umount_opt=-f");
	write_gets_stuck();
	halt_waits_for_the_server();
}

static void late_write_beside_another_mount(void **state)
{
	runs_on_a_server(".fs_mount_opt=sharecache," OPTIONS);
	assert_int_equal(shell("mkdir other && " MOUNT "-t nfs -o " OPTIONS " 192.0.2.2:/ other"),
			 0);
	write_gets_stuck();
	halt_waits_for_the_server();
	assert_true(mounted("other"));
	assert_int_equal(shell("umount other"), 0);
}

static void exported_and_open(void **state)
{
	pid_t client;

	nfs_need();
	package_init(&m, ASSIST_START, 1);
	volume_add(&m, "data");
	start(&m, PKG_OK);
	assert_int_equal(shell("./serve $PWD/data /proc/fs/nfsd && mkdir client && " MOUNT
			       "-t nfs -o vers=4.1,soft,addr=127.0.0.1 127.0.0.1:/ client"), 0);
	client = fork();
	if (!client) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		close_range(0, ~0U, 0);
		dprintf(open(path_in_top("client/row"), O_WRONLY | O_CREAT | O_SYNC, 0600), "row");
		pause();
	}
	wait_file("data/row", "row");
	m.package.log_file = path_in_top("web.log");
	halt(&m, PKG_OK);
	assert_false(mounted("data"));
	assert_true(file_has("web.log", "is in use by the NFS export of /tmp/"));
	/* It may take the client a while to give up on its file. */
	kill(client, SIGKILL);
	umount2(path_in_top("client"), MNT_DETACH);
}

int main(void)
{
#define TEST(name)	cmocka_unit_test_setup_teardown(name, storage_up, storage_down)
	const struct CMUnitTest tests[] = {
		TEST(late_write),
		TEST(late_write_after_force),
		TEST(late_write_beside_another_mount),
		TEST(exported_and_open),
	};

	base_log_start("test", BASE_LOG_CRITICAL);
	if (geteuid() || unshare(CLONE_NEWNS) || mount("", "/", NULL, MS_REC | MS_PRIVATE, NULL)) {
		printf("1..0 # SKIP no mount namespace can be made here\n");
		return 0;
	}
	return cmocka_run_group_tests(tests, NULL, NULL);
}
