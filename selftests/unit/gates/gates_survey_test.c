// SPDX-License-Identifier: GPL-2.0-or-later
/* Exemptions and obstacles, in a directory that looks like a node. No device is opened. */
#include <sched.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include <base/child.h>
#include <gates/gates.h>
#include <nl/nl.h>

/* The root is a logical volume on sda1. The LUN has two paths. */
#define NODE	"mkdir -p sys/block sys/dev/block proc/self etc/tocsin dev/vg var; " \
		"disk() { mkdir -p sys/block/$1/$3; echo ${4:-100000} >sys/block/$1/size; " \
		"ln -s ../../block/$1 sys/dev/block/240:$2; mknod dev/${1#*/} b 240 $2; }; " \
		"part() { disk $1 $2 . 2048; echo 1 >sys/block/$1/partition; }; " \
		"on() { ln -s ../../$2 sys/block/$1/slaves/; }; " \
		"mounted() { echo \"$1 1 $2 / $3 rw - $4 x rw\" >>proc/self/mountinfo; }; " \
		"disk sda 1 mq; part sda/sda1 2; part sda/sda2 3; disk dm-0 4 slaves; " \
		"on dm-0 sda/sda1; disk sdb 5 mq; disk sdc 6 mq; disk dm-1 7 slaves; " \
		"on dm-1 sdb; on dm-1 sdc; disk sdd 8 mq; part sdd/sdd1 9; mounted 1 240:4 / ext4"
#define RDMA(gate)	"d=sys/module/tocsin/parameters; mkdir -p $d sys/class/infiniband/rxe0; " \
			"echo " gate " >$d/rdma_gate"
#define OWN(text)	"mounted 2 0:9 /var zfs; printf '" text "' >etc/tocsin/own-disks"

static const struct {
	const char *change, *lock_lun, *shared, *disks, *obstacle;
} cases[] = {
	{ ":", "", "/dev/sdd1", "sda", "" },
	{ ":", "/dev/dm-1", "", "sda sdb sdc", "" },
	{ ":", "/dev/gone", "", "sda", "" },
	{ ":", "/dev/sdd1", "", "sda sdd", "only a part of disk sdd" },
	{ "ln -s ../sda2 dev/vg/data", "", "/dev/vg/*", "sda", "also holds /dev/vg/data" },
	{ "disk drbd0 10 slaves; on drbd0 sda/sda2", "", "/dev/drbd0", "sda", "" },
	{ "disk pmem0 10 .", "", "/dev/pmem0", "sda", "persistent memory" },
	{ "echo '/dev/sdd1 partition' >proc/swaps", "", "", "sda sdd", "" },
	{ "disk zram0 10 .; echo /dev/zram0 >proc/swaps", "", "", "sda", "" },
	{ "disk nvme0n1 10 .; disk nvme0c1n1 11 mq; mounted 2 240:10 /var xfs", "", "",
	  "sda nvme0c1n1", "" },
	{ "d=sys/fs/btrfs/u/devices; mkdir -p $d; ln -s $PWD/sys/block/sdb $d/x; "
	  "ln -s $PWD/sys/block/sdc $d/y; mounted 2 0:9 /var btrfs", "", "", "sda sdb sdc", "" },
	{ "disk nvme1n1 10 mq; cd sys/block/nvme1n1; mkdir device; echo tcp >device/transport",
	  "/dev/nvme1n1", "", "sda nvme1n1", "nvme1n1 is on the network" },
	{ "mounted 2 0:9 /var nfs4", "", "", "sda", "/var, which is on the network" },
	{ "mounted 2 0:9 /var zfs", "", "", "sda", "list them in" },
	{ "mounted 2 0:9 /var zfs; printf '# pool\\n /dev/sd[bc]\\r\\n' >etc/tocsin/own-disks", "",
	  "", "sdb sdc sda", "" },
	{ OWN("\\357\\273\\277/dev/sdb\\r\"/dev/sdc\" # mirror"), "", "", "sdb sdc sda", "" },
	{ OWN("/dev/gone\\n/dev/sdb"), "", "", "sdb sda", "" },
	{ OWN("# none\\n"), "", "", "sda", "" },
	{ OWN("# pool\\n\\n/dev/sbd\\n"), "", "", "sda", "no existing path: /dev/sbd" },
	{ OWN("sdb"), "", "", "sda", "no existing path: sdb" },
	{ OWN("\\377\\376/\\0d\\0"), "", "", "sda", "no existing path" },
	{ "mkdir -p sys/class/infiniband/mlx5_0", "", "", "sda", "RDMA" },
	{ RDMA("0"), "", "", "sda", "blacklist its RDMA driver" },
	{ RDMA("1"), "", "", "sda", "" },
};

static void shell(const char *root, const char *first, const char *second)
{
	char command[2000];
	const char *const argv[] = { "/bin/sh", "-c", command, NULL };
	struct child_run run = { .timeout_ns = 60 * BASE_NS_PER_S };

	base_str_print(command, sizeof(command), "set -e; cd %s; %s; %s", root, first, second);
	assert_int_equal(child_exec(&run, argv, NULL), 0);
	free(run.output);
}

static void finds_disks_and_obstacles(void **state)
{
	static struct gates_plan plan;
	struct gates_survey survey;

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char root[] = "/tmp/gates.XXXXXX", disks[200] = "";

		assert_non_null(mkdtemp(root));
		shell(root, NODE, cases[i].change);
		memset(&plan, 0, sizeof(plan));
		base_str_copy(plan.lock_lun, sizeof(plan.lock_lun), cases[i].lock_lun);
		base_str_copy(plan.shared, sizeof(plan.shared), cases[i].shared);
		gates_survey_run(&survey, &plan, root);
		shell(root, "rm -r sys proc etc dev var", "rmdir \"$PWD\"");
		for (u16 k = 0; k < survey.disk_count; k++)
			base_str_print(disks + strlen(disks), sizeof(disks) - strlen(disks), "%s%s",
				       k ? " " : "", survey.disk[k]);
		assert_string_equal(disks, cases[i].disks);
		if (!*cases[i].obstacle || !strstr(survey.obstacle, cases[i].obstacle))
			assert_string_equal(survey.obstacle, cases[i].obstacle);
	}
}

static const struct {
	const char *change, *foreign;
} mounts[] = {
	{ "mounted 2 0:9 /run tmpfs; mounted 3 240:3 /boot ext4", "" },
	{ "disk zram0 10 .; mounted 2 240:10 /tmp ext4", "" },
	{ "mounted 2 240:9 /srv xfs", "/srv" },
	{ "mounted 2 240:9 /srv xfs; echo /dev/sdd >etc/tocsin/own-disks", "" },
	{ "mounted 2 240:7 /srv gfs2; echo /dev/sdb >etc/tocsin/own-disks", "/srv" },
	{ "mounted 2 0:9 /home nfs4; : >etc/tocsin/own-disks", "/home" },
	{ "mounted 2 0:9 /mnt fuse.sshfs", "/mnt" },
	{ "echo '2 1 0:9 / /usr/share ro - nfs4 x ro' >>proc/self/mountinfo", "" },
	{ "echo '2 1 0:9 / /view ro - nfs4 x rw' >>proc/self/mountinfo", "/view" },
	{ "disk drbd0 10 slaves; on drbd0 sda/sda2; mounted 2 240:10 /srv xfs", "/srv" },
};

static void finds_mounts_that_prevent_a_purge(void **state)
{
	static const struct gates_plan plan;
	struct gates_survey survey;

	for (size_t i = 0; i < sizeof(mounts) / sizeof(mounts[0]); i++) {
		char root[] = "/tmp/gates.XXXXXX";

		assert_non_null(mkdtemp(root));
		shell(root, NODE, mounts[i].change);
		gates_survey_run(&survey, &plan, root);
		shell(root, "rm -r sys proc etc dev var", "rmdir \"$PWD\"");
		assert_string_equal(survey.obstacle, "");
		assert_string_equal(survey.foreign, mounts[i].foreign);
	}
}

#define NETWORK	"ip link add v0 type veth peer v1; ip address add 10.1.0.1/16 dev v0; " \
		"ip link set v0 up; ip link set v1 up; mkdir -p sys/class/net/v1; " \
		"echo DEVTYPE=wireguard >sys/class/net/v1/uevent; " \
		"clear() { ip xfrm policy add dir out $*; }; " \
		"wrap() { clear $* tmpl proto esp level use; }"

static const struct {
	const char *change, *obstacle;
} networks[] = {
	{ ":", "" },
	{ "wrap src 10.1.0.0/24 dst 10.1.0.0/24", "port 5300 of 10.1.0.2" },
	{ "wrap dst 10.1.9.9", "port 1238 of 10.1.9.9" },
	{ "wrap dst 10.2.0.0/16; wrap src 10.1.0.80; wrap dst 10.1.0.2 proto tcp dport 80", "" },
	{ "wrap dst 0.0.0.0/0 priority 9", "IPsec" },
	{ "wrap dst 0.0.0.0/0 priority 9; clear dst 10.1.0.0/16 priority 1", "" },
	{ "wrap dst 0.0.0.0/0 mark 7", "" },
	{ "ip route add 10.1.9.9 dev v1", "the quorum server is behind v1" },
};

static void finds_tunnels(void **state)
{
	static const struct gates_plan plan = {
		.own[1] = { 4, 0, { 10, 1, 0, 1 } }, .peer[1][2] = { 4, 0, { 10, 1, 0, 2 } },
		.server[0] = { 4, 0, { 10, 1, 9, 9 } }, .rules.server_port = 1238,
		.heartbeat_port = 5300,
	};
	struct gates_survey survey;

	for (size_t i = 0; i < sizeof(networks) / sizeof(networks[0]); i++) {
		char root[] = "/tmp/gates.XXXXXX";

		assert_int_equal(unshare(CLONE_NEWNET), 0);
		assert_non_null(mkdtemp(root));
		shell(root, NODE "; " NETWORK, networks[i].change);
		gates_survey_run(&survey, &plan, root);
		shell(root, "rm -r sys proc etc dev var", "rmdir \"$PWD\"");
		assert_false(survey.unsafe);
		if (!*networks[i].obstacle || !strstr(survey.obstacle, networks[i].obstacle))
			assert_string_equal(survey.obstacle, networks[i].obstacle);
	}
}

static void leased_host_prefix_may_call_the_server(void **state)
{
	static const struct gates_plan plan = {
		.server[0] = { 4, 0, { 10, 5, 9, 9 } }, .rules.server_port = 1238,
	};
	char root[] = "/tmp/gates.XXXXXX";
	struct gates_survey survey;

	assert_int_equal(unshare(CLONE_NEWNET), 0);
	assert_non_null(mkdtemp(root));
	shell(root, NODE, "ip link add g0 up type veth; ip address add 10.5.0.2/32 dev g0; "
	      "ip route add default dev g0");
	gates_survey_run(&survey, &plan, root);
	assert_int_equal(survey.rules.address_count, 0);
	shell(root, ":", "ip address change 10.5.0.2/32 dev g0 valid_lft 900 preferred_lft 900");
	gates_survey_run(&survey, &plan, root);
	shell(root, "rm -r sys proc etc dev var", "rmdir \"$PWD\"");
	assert_int_equal(survey.rules.address_count, 1);
}

static void explains_the_module(void **state)
{
	struct nl_status status = { .obstacle = CORE_OBSTACLE_RING, .obstacle_device = "eth1" };
	char why[GATES_WHY_MAX] = "";

	gates_module_explain(&status, why);
	assert_string_equal(why, "");
	status.obstacle = CORE_OBSTACLE_XDP;
	gates_module_explain(&status, why);
	assert_string_equal(why, "eth1: XDP can bypass the gate; remove the XDP program or socket");
	status.obstacle = CORE_OBSTACLE_DEAD_LINK;
	gates_module_explain(&status, why);
	assert_string_equal(why, "eth1: the adapter has no link, and may hold packets; "
			    "connect it, or set it down");
	status.obstacle = CORE_OBSTACLE_KERNEL;
	snprintf(status.obstacle_device, sizeof(status.obstacle_device), "trafgen[812]");
	gates_module_explain(&status, why);
	assert_string_equal(why, "trafgen[812]: a packet socket with PACKET_QDISC_BYPASS can "
			    "bypass the gate on this kernel; stop that program");
	snprintf(status.obstacle_device, sizeof(status.obstacle_device), "AF_PACKET");
	gates_module_explain(&status, why);
	assert_non_null(strstr(why, "; boot a newer kernel"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(finds_disks_and_obstacles),
		cmocka_unit_test(finds_mounts_that_prevent_a_purge),
		cmocka_unit_test(finds_tunnels),
		cmocka_unit_test(leased_host_prefix_may_call_the_server),
		cmocka_unit_test(explains_the_module),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
