// SPDX-License-Identifier: GPL-2.0-or-later
/* The rows are in the order of problem_table.c. */
#include "problem_detail.h"

#include <string.h>

struct detail {
	const char *id;
	const char *text;
};

static const struct detail details[] = {
	{ "cluster_stuck",
	  "If a member cannot write to its own disk, repair it without a reboot." },
	{ "cluster_isolated",
	  "Do not reboot the nodes: if the quorum returns within ISOLATION_TIMEOUT, the packages "
	  "normally continue. One heartbeat network is enough, and UDP and TCP port 5300 must "
	  "pass. Also repair the quorum server or lock LUN, if there is one. Do not test with "
	  "ping, because an isolated node answers none." },
	{ "rolling_stopped",
	  "No new run can begin until this one is finished or aborted." },
	{ "quorum_server_down",
	  "tocsin status -v shows the server's state for each node. unknown: start tocsin-qs "
	  "there, and check TCP port 1238. access_denied: add the cluster's name and the output of "
	  "qs -key to /etc/tocsin/qs_authfile on the server, and run systemctl reload tocsin-qs. "
	  "cannot_write: repair the file system of /var/lib/tocsin/qs. state_lost: journalctl -u "
	  "tocsin-qs names the damaged file; remove it while all nodes are up, and never restore "
	  "it from a backup." },
	{ "quorum_server_full",
	  "Free space in the file system of /var/lib/tocsin/qs. Votes are overwritten in place, "
	  "which needs space only for a new cluster, in a full thin pool, and after a snapshot or "
	  "a reflink copy." },
	{ "lock_lun_down",
	  "If only a path was lost, the problem ends when it is back. If the node has a copy of "
	  "the LUN, as after a storage migration, give all nodes the same one. If the LUN is empty "
	  "or damaged, run cmdisklock reset." },
	{ "lock_lun_slow",
	  "One read and one write together may take an eighth of MEMBER_TIMEOUT, minus half of "
	  "HEARTBEAT_INTERVAL. Aim at half of that, because near the limit a vote can come too "
	  "late, and both nodes stop serving." },
	{ "node_failed",
	  "If the node was installing a change of the configuration, the others normally complete "
	  "or discard that within seconds. If they still refuse further changes, and the node does "
	  "not come back, halt the cluster and start it with --powered-off, which drops the "
	  "change." },
	{ "fence_blocked",
	  "If the cluster has a quorum, you can also correct the device's parameters or change "
	  "FENCE_POLICY with tocsin edit." },
	{ "fence_device_down",
	  "To see what the agent prints, run it by hand with action=status and the same parameters "
	  "on its standard input, one on each line. The cluster checks one device a minute, so a "
	  "repair can take some minutes to show. Some agents say off of a machine that they cannot "
	  "find, so such a device is not used until it says on again." },
	{ "fence_impossible",
	  "tocsin help fence_device_down says how to test a device." },
	{ "node_cannot_wait",
	  "If you need only the Ethernet of an RDMA adapter, unload and blacklist its RDMA driver, "
	  "such as mlx5_ib or irdma. If the node's own disks are not found, as below ZFS, list "
	  "them in /etc/tocsin/own-disks. ss -0 -e lists the packet sockets of a program that is "
	  "named as unknown[0]. If the kernel is the obstacle on RHEL 9, check that "
	  "/sys/kernel/debug/kprobes/enabled and kernel.ftrace_enabled are 1. You may accept the "
	  "warning, because the reset is safe." },
	{ "node_kept_out",
	  "A node whose release is older than the previous one is refused. Upgrade it through each "
	  "release in turn. If it is the last member of a cluster of its own release, that halts "
	  "its packages. If the message names the loaded tocsin.ko, reboot the node. An old member "
	  "does not know the cause, and blames a firewall. If the configurations differ, compare "
	  "the output of cmgetconf on both sides first, because one side's changes are dropped. If "
	  "both sides have run the packages, check all data that are not on shared disks." },
	{ "timer_late",
	  "TOC_MARGIN should be four times the longest delay. On a virtual machine whose clocks "
	  "jump, each pause counts as such a delay; with a smaller margin, only reservations or "
	  "fence devices protect the data." },
	{ "node_disk_failed",
	  "journalctl -k shows the fault. If the cluster also cannot agree on its members, repair "
	  "the disk without a reboot, or the others lose their quorum. If you restore the disk "
	  "from a backup, delete /var/lib/tocsin/member before the node boots, because old votes "
	  "can let a second cluster form." },
	{ "kernel_lacks_module",
	  "Install the headers' metapackage, such as linux-headers-amd64, so that each later "
	  "kernel brings its headers. Tocsin assumes that the node boots the highest version in "
	  "/boot, and does not check whether Secure Boot will accept the module. The problem "
	  "appears only when the package manager has finished, or after an hour." },
	{ "module_not_loaded",
	  "Usually the node has booted a new kernel. Install its headers, and run dkms "
	  "autoinstall. If Secure Boot rejects the module, run mokutil --import "
	  "/var/lib/dkms/mok.pub, reboot, and choose Enroll MOK at the console. On Ubuntu that "
	  "file is /var/lib/shim-signed/mok/MOK.der." },
	{ "certificate_expiring",
	  "Intermediate certificates are not checked." },
	{ "interface_down",
	  "The reason 'no uplink' means that a bridge or bond has no working port to the outside; "
	  "after you have removed one on purpose, run cmmodnet -e INTERFACE. If the interface was "
	  "renamed, give it its name again or change the cluster file." },
	{ "default_route_missing",
	  "A failover package moves to a node that has a default route. This node still takes a "
	  "package as a last resort, because it can serve the clients in its own subnets." },
	{ "large_packets_lost",
	  "No package moves for it. A firewall that drops all echo requests hides the fault, and "
	  "one that drops only large ones causes a false alarm." },
	{ "disks_missing",
	  "Map the LUN to the node and scan for it, for iSCSI with iscsiadm -m session --rescan. "
	  "The cluster would still try to start the package there. With LVM's devices file the "
	  "cluster adds the disks by itself, unless the node also sees a copy of one; then run lvm "
	  "lvmdevices --adddev DISK." },
	{ "reservation_lost",
	  "cmpr show lists the keys on the disk. To remove a foreign key, stop the host or program "
	  "that has registered it, stop the package, run cmpr clear DEVICE, and start the package. "
	  "For a tape drive, sg_persist --in --read-full-status /dev/sgN names the host. When that "
	  "host no longer uses the drive, run sg_persist --out --register-ignore --param-sark=1 "
	  "/dev/sgN, and then sg_persist --out --clear --param-rk=1 /dev/sgN." },
	{ "reservation_not_shared",
	  "If the storage cannot share reservations, FORCED_PR_DISABLE yes accepts the risk and "
	  "ends the warning from the package's next start." },
	{ "package_halt_failed",
	  "tocsin why and tocsin logs show the step that has failed. If you cannot repair it now, "
	  "tocsin start starts the package again on the same node. To let another node start it, "
	  "end its processes, units, mounts, volume groups and addresses by hand, and run "
	  "tocsin stop --abandon. That checks nothing: a part that is left then runs twice. "
	  "If you have stopped an agent's or module's application by hand, and its stop cannot "
	  "succeed, also remove its record in /run/tocsin/packages/PACKAGE.active. If a part of "
	  "the package would outlast a reboot, the loss of the node disables AUTO_RUN instead of "
	  "moving the package." },
	{ "package_detached",
	  "If the node does not come back, power it off, and run tocsin stop --abandon and tocsin "
	  "start for the package. If the node still runs, the package then runs twice." },
	{ "primary_stranded",
	  "If no member has all its generic resources, or with node_fail_fast_enabled, the package "
	  "halts instead. A primary starts on a node without its subnet if no other can be "
	  "promoted, but never where one of its resources is down." },
	{ "service_outside",
	  "The package can start only on that node, which stops the service first, and the node "
	  "cannot be halted meanwhile. If an agent wrongly reports its application as running, "
	  "start the package in maintenance mode. After a boot, journalctl -u tocsin-leftovers "
	  "shows why an agent could not be stopped." },
	{ "address_conflict",
	  "A conflict does not delay the package's start, and is detected only on Ethernet. The "
	  "problem ends 30 to 40 s after the other machine's last claim." },
	{ "address_missing",
	  "IPv6 addresses vanish with their link, and all addresses when systemd-networkd restarts "
	  "without KeepConfiguration=static. The package does not move." },
	{ "storage_failed",
	  "On the node, journalctl -k has the kernel's messages, and multipath -ll and iscsiadm -m "
	  "session show the paths. If a disk does not come back and an lvm hangs on it, move the "
	  "packages and reboot the node. If no node can read the disks, the package waits where it "
	  "is." },
	{ "guest_storage_lost",
	  "After 60 s of errors the guest is powered off and boots elsewhere, if another node "
	  "reaches its images. A package with storage of its own follows storage_check_timeout "
	  "instead. A guest whose mount only hangs stays, because the mount may still deliver its "
	  "writes. If only this node has lost the server and you cannot repair that, power the "
	  "node off." },
	{ "guest_network_lost",
	  "After 10 s the guest moves to a node where its networks work, but off the same node at "
	  "most once in 10 minutes; a guest that cannot migrate moves only if it has lost all of "
	  "them. tocsin why shows this move as an administrator's command." },
	{ "guest_state_behind",
	  "The state may have 16 MiB after compression, and the nodes need tar, gzip and cmp. "
	  "After virsh undefine --nvram the guest writes its variables to a deleted file; use "
	  "--keep-nvram instead." },
	{ "guest_cannot_migrate",
	  "The query of QEMU changes nothing, although libvirt logs it as \"tainted: "
	  "custom-monitor\"." },
	{ "guest_medium_missing",
	  "The cluster inserts the medium when its file appears." },
	{ "standby_not_ready",
	  "Each member repeats the checks soon after a change, and every 20 to 80 s, each time "
	  "with the disks of up to 16 packages. A failover tries such a node last. After you have "
	  "added a drop-in outside /etc, run systemctl daemon-reload." },
	{ "standby_differs",
	  "A failover does not wait for that. Units are compared only in /etc/systemd/system, and "
	  "compiled programs and agents only if sync_path names them. A file above 16 MiB is "
	  "compared by its size. For a directory of more than 500 files, only cmcompare names the "
	  "file. After you have changed the number of a user, give it its files again with chown "
	  "-Rh --from=OLD USER /etc /run /var; for a group, write :OLD and :GROUP. That clears the "
	  "setgid bit of programs, so reinstall those." },
	{ }
};

const char *problem_detail(const char *id)
{
	for (const struct detail *row = details; row->id; row++)
		if (!strcmp(row->id, id))
			return row->text;
	return "";
}
