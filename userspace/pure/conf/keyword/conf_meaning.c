// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What each keyword does. The reference, the manual pages, cmmakepkg's templates and cmquerycl's
 * file all take their sentences from here.
 */
#include "conf_meaning.h"
#include <conf/conf_resource.h>
#include <conf/conf_service.h>

#define TEXT(number)	#number
#define N(macro)	TEXT(macro)
#define WHOLE_TIME	"300s for each script or module, plus the time that services and storage " \
			"may need"
#define HOSTS		"CLUSTER_MEMBER_NODE, ANY_SERVICEGUARD_NODE, a node, or a host's address"

const struct conf_meaning conf_meanings[CONF_TAGS] = {
	/* ---- the cluster file ---- */
	[CONF_TAG_CLUSTER_NAME] = {
		"The name of the cluster. The quorum server knows the cluster by it.",
		.required = true },
	[CONF_TAG_FAMILY] = {
		"Ignored; it is accepted for files of ServiceGuard. Names are looked up for "
		"both IPv4 and IPv6." },
	[CONF_TAG_QS_HOST] = {
		"The quorum server, which decides between two equal halves of the cluster. It "
		"runs on a host outside the cluster. It is recommended for any even number of "
		"nodes." },
	[CONF_TAG_SMART_QUORUM] = {
		"With on, the half that runs more failover packages wins a tie, at the quorum "
		"server and at the lock LUN. With off either half may win." },
	[CONF_TAG_LOCK_LUN] = {
		"This node's name for a small shared disk that decides between two equal halves "
		"of the cluster, in place of a quorum server. Give it for all nodes or for none. "
		"tocsin apply formats it if it is empty." },
	[CONF_TAG_QS_ADDR] = {
		"A second address of the same quorum server, on another network." },
	[CONF_TAG_QS_PORT] = {
		"The TCP port of the quorum server." },
	[CONF_TAG_QS_POLLING] = {
		"Ignored; it is accepted for files of ServiceGuard. Each node checks the quorum "
		"server every 2 s." },
	[CONF_TAG_QS_EXTENSION] = {
		"Ignored; it is accepted for files of ServiceGuard. To allow for a slow quorum "
		"server, raise MEMBER_TIMEOUT." },
	[CONF_TAG_SITE_NAME] = {
		"Declares a site, such as a room or a data centre, for the failover policies "
		"site_preferred and site_preferred_manual." },
	[CONF_TAG_NODE] = {
		"Begins the description of a node. The value is its host name without the "
		"domain. A cluster has up to 64 nodes.",
		.required = true },
	[CONF_TAG_SITE] = {
		"The SITE_NAME of the site in which the node stands. Give it for all nodes or "
		"for none." },
	[CONF_TAG_FENCE_AGENT] = {
		"The fence agent with which the other nodes switch this node off. A second line "
		"begins a second device, which is tried if the first one fails. Two nodes that "
		"both have one take over without a quorum server or lock LUN.",
		.absent = "the node is never switched off" },
	[CONF_TAG_FENCE_PARAM] = {
		"A parameter of the FENCE_AGENT above it, which gets it on its standard input. "
		"The agent's manual page lists them. A name that is repeated has one value for "
		"each outlet of the device. A device has up to "
		N(CONF_FENCE_PARAMS_MAX) "." },
	[CONF_TAG_FENCE_POLICY] = {
		"When a node with a FENCE_AGENT is switched off. takeover: before its packages "
		"are taken over; if no device answers, the takeover relies on the lease. required: "
		"the same, but the takeover waits for a device. ties: only to break the tie of two "
		"members, which all three values do." },
	[CONF_TAG_FENCE_POWER_ON] = {
		"Whether a node that the cluster has switched off is switched on again after the "
		"takeover wait." },
	[CONF_TAG_FENCE_TIMEOUT] = {
		"The time after which a fence agent is killed, and its device has failed." },
	[CONF_TAG_INTERFACE] = {
		"A network interface of the node that the cluster watches. One without an "
		"address is a standby: it takes over the addresses of an interface that fails. "
		"A node has up to " N(CONF_INTERFACES_MAX) ", each with up to "
		N(CONF_ADDRESSES_MAX) " addresses." },
	[CONF_TAG_HEARTBEAT_IP] = {
		"An address of the interface that carries heartbeats. Each node needs one for "
		"each heartbeat network. Two networks are recommended, and 8 are allowed. A "
		"network is one subnet, or several with routers between them; list routed "
		"networks in the same order for each node." },
	[CONF_TAG_STATIONARY_IP] = {
		"An address of the interface that is watched, but carries no heartbeats. A "
		"subnet that a package uses needs a HEARTBEAT_IP or a STATIONARY_IP in it." },
	[CONF_TAG_CAPACITY] = {
		"Names something of which the node has a limited amount, such as memory. "
		"Packages use it up by their weight_name. The name package_limit counts "
		"packages. A cluster has up to " N(CONF_CAPACITIES_MAX) " names.",
		.absent = "no limit" },
	[CONF_TAG_CAPACITY_VALUE] = {
		"How much of this capacity the node has. A package starts there only if the "
		"weights of the node's packages stay within it.",
		.required = true },
	[CONF_TAG_MEMBER_TIMEOUT] = {
		"How long a node may act without an acknowledged heartbeat. Its packages start "
		"elsewhere after this time plus TOC_MARGIN. Choose it by the longest pause that a "
		"node must survive: the others forgive 0.7 to 0.8 of this time, and one of two "
		"nodes about 0.4 to 0.6. tocsin check -v prints values that fit.",
		.absent = "1s; 3s with one heartbeat network; 4s on virtual machines, or what "
			  "outlasts the maintenance of their cloud" },
	[CONF_TAG_INTERVAL] = {
		"The time between two heartbeats on each path. It must be at most an eighth of "
		"MEMBER_TIMEOUT.",
		.absent = "100ms, or an eighth of MEMBER_TIMEOUT if that is less; 250ms on virtual "
			  "machines whose file has no MEMBER_TIMEOUT" },
	[CONF_TAG_SAFETY_TIMEOUT] = {
		"The kernel resets a node whose cmcld has not run for this long.",
		.absent = "5s, or MEMBER_TIMEOUT if that is longer" },
	[CONF_TAG_ISOLATION_TIMEOUT] = {
		"How long a node without a quorum waits for the network, with its packages frozen "
		"and cut off from clients and shared disks. After that it is reset. With 0 it is "
		"reset at once. It does not delay the takeover from a single node." },
	[CONF_TAG_TOC_MARGIN] = {
		"The time that a node's reset may take, from the end of its lease to the stop of "
		"its last CPU. Each takeover waits that much longer. Unless reservations or fence "
		"devices protect the data, it must cover the longest pause of a virtual machine's "
		"CPU; tocsin check -v prints a value that fits.",
		.absent = "100ms; 500ms on virtual machines" },
	[CONF_TAG_IO_EXTENSION] = {
		"Each takeover waits this much longer, so that storage can complete the writes "
		"that a lost node has already sent." },
	[CONF_TAG_AUTO_START] = {
		"How long nodes that have booted wait for the cluster's last members. "
		"After that they form the cluster if they are a majority of these." },
	[CONF_TAG_NETWORK_POLLING] = {
		"The time between two checks of each network interface. The packages of a lost "
		"monitored_subnet move after 1.5 to 4 times this interval." },
	[CONF_TAG_AUTO_FAILBACK] = {
		"Whether addresses return from a standby interface as soon as their own "
		"interface works again. With no, they return after cmmodnet -e, or when the "
		"standby fails." },
	[CONF_TAG_HEARTBEAT_PORT] = {
		"The UDP port of the heartbeats on all nodes." },
	[CONF_TAG_SUBNET] = {
		"Begins the settings of the IP monitor for a subnet in which nodes have "
		"addresses. A cluster has up to " N(CONF_SUBNETS_MAX) "." },
	[CONF_TAG_IP_MONITOR] = {
		"With ON, each interface in the subnet polls other hosts, and is down when none "
		"answers. This finds a network that fails while the link stays up.",
		.absent = "in a subnet that packages use, the default gateway is polled" },
	[CONF_TAG_TARGET] = {
		"A host in the subnet that the IP monitor polls, best a router. A subnet has up "
		"to " N(CONF_TARGETS_MAX) ".",
		.absent = "the other members" },
	[CONF_TAG_MAX_PACKAGES] = {
		"The most packages that the cluster may have; tocsin apply refuses more." },
	[CONF_TAG_PR_DISABLE] = {
		"With yes, the disks of packages get no persistent reservation. Nothing then "
		"keeps out the writes of a virtual machine that continues after a pause." },
	[CONF_TAG_ALERT_COMMAND] = {
		"A command that one node runs for each alert: after a takeover, and when a "
		"problem comes or goes. It gets the alert as JSON on its standard input." },
	[CONF_TAG_ALERT_MAIL] = {
		"Mail addresses that get each alert through sendmail, separated by blanks or "
		"commas." },
	[CONF_TAG_DEFAULT_WEIGHT] = {
		"Names the capacity for which WEIGHT_DEFAULT follows." },
	[CONF_TAG_DEFAULT_WEIGHT_VALUE] = {
		"How much of this capacity a package uses if it has no weight_value for it.",
		.absent = "0; for package_limit 1" },
	[CONF_TAG_MONITOR] = {
		"Begins a generic resource whose monitor the cluster runs on every member. A "
		"package follows it if it has this generic_resource_name." },
	[CONF_TAG_MONITOR_TYPE] = {
		"A simple resource is up, down or unknown. An extended one has a number, which "
		"each package judges by its generic_resource_up_criteria.",
		.absent = "simple" },
	[CONF_TAG_MONITOR_CMD] = {
		"The monitor: a command that keeps running, and reports with cmsetresource. "
		"/bin/sh runs it as root on each node while that node is a member.",
		.absent = "something outside the cluster reports the resource" },
	[CONF_TAG_MONITOR_SCOPE] = {
		"Each node has its own value. Values of a site or of the whole cluster are not "
		"supported.",
		.absent = "node" },
	[CONF_TAG_MONITOR_RESTART] = {
		"How often a node starts the monitor again when it ends. After that the resource "
		"keeps its last value there, and the list of problems names it.",
		.absent = "unlimited" },
	[CONF_TAG_MONITOR_HALT] = {
		"How long the monitor may take to end after SIGTERM; then it is killed.",
		.absent = "0, which means 5s" },
	[CONF_TAG_USER_NAME] = {
		"Begins a rule that gives these users a role. The cluster file has up to "
		N(CONF_POLICIES_MAX) " rules." },
	[CONF_TAG_USER_HOST] = {
		"The host from which the users have the role.",
		.required = true,
		.allowed = HOSTS },
	[CONF_TAG_USER_ROLE] = {
		"What the users may do. MONITOR may look, PACKAGE_ADMIN may also run, halt and "
		"move packages, and FULL_ADMIN may also run and halt nodes and the cluster.",
		.required = true },

	/* ---- package files ---- */
	[CONF_TAG_PACKAGE] = {
		"The name by which commands and other packages refer to the package. It is "
		"unique in the cluster.",
		.required = true },
	[CONF_TAG_DESCRIPTION] = {
		"A text for people, which the status shows with the package." },
	[CONF_TAG_TYPE] = {
		"A failover package runs on one node at a time. A multi_node package runs on "
		"each node of its list. A system_multi_node package runs on every node, and a node "
		"on which one of its services fails is reset." },
	[CONF_TAG_PKG_NODE] = {
		"A node that may run the package. List the nodes in the order of preference.",
		.absent = "*" },
	[CONF_TAG_AUTO_RUN] = {
		"Whether the package starts when the cluster forms, and fails over. This is the "
		"initial value of AUTO_RUN, which tocsin start and tocsin stop change." },
	[CONF_TAG_NODE_FAIL_FAST] = {
		"With yes, the node is reset when a start or halt of the package times out, "
		"when a script of the start exits with 2, or when the package loses a monitored "
		"subnet, a generic resource or its disks." },
	[CONF_TAG_FAIL_FAST_LIMIT] = {
		"When the package has caused this many resets within fail_fast_period, its "
		"AUTO_RUN is disabled, so that it does not reset one node after the other. "
		"recovery_policy automatic instead resets no further node in that period." },
	[CONF_TAG_FAIL_FAST_PERIOD] = {
		"The resets that count for fail_fast_limit are forgotten this long after the "
		"last one." },
	[CONF_TAG_FAILURE_TIMEOUT] = {
		"A node on which a failure has disabled switching is enabled again after this "
		"time. That never applies after cmmodpkg -d, or after a failed halt with "
		"recovery_policy manual." },
	[CONF_TAG_RECOVERY] = {
		"With automatic, a halt that fails while no command waits is repeated. If it fails "
		"again, the node's other packages move, the node resets itself, and the package "
		"starts elsewhere. A failed start goes on to the next node, and is tried again "
		"after all nodes have failed. With manual, the package waits for an "
		"administrator." },
	[CONF_TAG_FAILOVER] = {
		"How the package's node is chosen. configured_node follows the order of "
		"node_name. min_package_node takes the node with the fewest packages. "
		"site_preferred tries the nodes of the package's site first, and "
		"site_preferred_manual only those." },
	[CONF_TAG_FAILBACK] = {
		"With automatic, the running package moves when a node that it prefers can take "
		"it. With manual it stays where it is." },
	[CONF_TAG_PRIORITY] = {
		"A package may displace packages of lower priority to get a node. 1 is the "
		"highest and no_priority the lowest. No two packages have the same number." },
	[CONF_TAG_RUN_TIMEOUT] = {
		"How long the whole start may take, apart from an fsck that is working. After that "
		"it has failed; with node_fail_fast_enabled the node is reset.",
		.absent = WHOLE_TIME },
	[CONF_TAG_HALT_TIMEOUT] = {
		"How long the whole halt may take. After that it has failed, and recovery_policy "
		"applies; with node_fail_fast_enabled the node is reset.",
		.absent = WHOLE_TIME },
	[CONF_TAG_SUCCESSOR_TIMEOUT] = {
		"How long a halt of the package waits for the packages that depend on it to "
		"halt first. With 0 all halt at once." },
	[CONF_TAG_LOG_FILE] = {
		"The package's log. It gets each step of a start or halt, and the output of "
		"scripts and services.",
		.absent = "/var/log/tocsin/PACKAGE.log" },
	[CONF_TAG_LOG_LEVEL] = {
		"Ignored; it is accepted for files of ServiceGuard. The package's log always "
		"has every step. cmsetlog sets how much the daemons log." },
	[CONF_TAG_EMAIL] = {
		"Mail addresses that get the alerts about this package through sendmail, "
		"separated by blanks or commas." },
	[CONF_TAG_RUN_SCRIPT] = {
		"The control script of a legacy package, which is called with \"start\". It "
		"needs a halt_script. New packages use external_script." },
	[CONF_TAG_HALT_SCRIPT] = {
		"The control script that is called with \"stop\" to halt a legacy package." },
	[CONF_TAG_PRIMARY_OF] = {
		"A package of replicas. The start of this package first promotes the replica on "
		"its node. Its halt demotes it last, but before it removes the addresses. It "
		"depends on that package, and goes to the replica with the highest score." },
	[CONF_TAG_DEPENDENCY] = {
		"Begins a dependency on another package. The name is only a label." },
	[CONF_TAG_CONDITION] = {
		"With UP, this package runs only while the other one does: it starts after it "
		"and halts before it. With DOWN the two exclude each other, and each must name "
		"the other.",
		.required = true },
	[CONF_TAG_LOCATION] = {
		"Where the condition must hold. UP goes with same_node, any_node or "
		"different_node, and DOWN with same_node or all_nodes.",
		.absent = "same_node" },
	[CONF_TAG_START_AFTER] = {
		"Another package. If that one is about to start, on any node, this one waits until "
		"it runs. Unlike with a dependency, this one keeps running when the other halts, "
		"and also starts if the other stays down." },
	[CONF_TAG_PREFER_WITH] = {
		"Another package, whose node this one tries first when it starts. It does not "
		"follow that package while it runs." },
	[CONF_TAG_PREFER_AWAY] = {
		"Another package, whose node this one tries last when it starts. If both run on "
		"one node and another node can take this one, it moves there. A package has up to "
		"8 lines of this keyword and prefer_with together." },
	[CONF_TAG_WEIGHT] = {
		"A CAPACITY_NAME of the cluster file, of which the package uses a part on its "
		"node." },
	[CONF_TAG_WEIGHT_VALUE] = {
		"How much of this capacity the package uses.",
		.required = true },
	[CONF_TAG_RESOURCE] = {
		"A condition that a monitor of yours reports with cmsetresource. The package "
		"fails on a node where it is down, and does not start there. A cluster has up "
		"to " N(CONF_RESOURCES_MAX) " names." },
	[CONF_TAG_RESOURCE_EVALUATION] = {
		"With before_package_start the package starts only where the resource is up, so "
		"its monitor must run outside the package. With during_package_start it also "
		"starts where the state is unknown.",
		.absent = "during_package_start" },
	[CONF_TAG_RESOURCE_CRITERIA] = {
		"Makes the resource a number, which is up while this comparison is true, "
		"such as \">= 10\".",
		.allowed = "==, !=, <, <=, > or >= and a number up to 2147483647" },
	[CONF_TAG_EXTERNAL_PRE] = {
		"A script that is called with \"start\" before the storage is activated, with "
		"\"stop\" after it is deactivated, and with \"validate\" when the configuration "
		"is checked." },
	[CONF_TAG_EXTERNAL] = {
		"A script that is called with \"start\" when storage and addresses are there "
		"and before the services start, with \"stop\" after they have stopped, and with "
		"\"validate\" when the configuration is checked." },
	[CONF_TAG_SCRIPT_LEAVES] = {
		"A mount or an address that a script or module adds, and that may stay after a "
		"halt. A directory includes the mounts below it." },
	[CONF_TAG_SYNC_PATH] = {
		"A file or directory that must be the same on the package's nodes, such as "
		"/etc/nginx. The nodes compare it, tocsin copy copies it, and tocsin save saves "
		"it." },
	[CONF_TAG_UNCONFINED] = {
		"Lets the package's scripts and commands reach systemd, D-Bus and the container "
		"engines. The cluster can neither guard nor check what they start there. "
		"run_script implies it." },
	[CONF_TAG_DRBD_RESOURCE] = {
		"A DRBD resource that is Primary on the package's node and Secondary on its other "
		"node. The package's vg or fs_name lies on it. A node with a stale disk does not "
		"start the package." },
	[CONF_TAG_RAID_DEVICE] = {
		"An MD array, as /dev/md/NAME, that is assembled on the package's node only." },
	[CONF_TAG_RAID_MEMBER] = {
		"A disk of this array. An array has up to 64.",
		.required = true },
	[CONF_TAG_LUKS_DEVICE] = {
		"An encrypted volume, as /dev/mapper/NAME, that is opened on the package's node "
		"only." },
	[CONF_TAG_LUKS_SOURCE] = {
		"The device with the encrypted data: a disk, a raid_device or a volume of a vg.",
		.required = true },
	[CONF_TAG_LUKS_KEY_FILE] = {
		"The file with the volume's key. It must be on every node of the package.",
		.required = true },
	[CONF_TAG_VG] = {
		"An LVM volume group that is reserved for the package's node and activated "
		"there. No other package may have it." },
	[CONF_TAG_VGCHANGE_CMD] = {
		"Checked, but not kept; it is accepted for files of ServiceGuard. A volume "
		"group is always activated on one node only." },
	[CONF_TAG_VG_CONCURRENT] = {
		"How many volume groups are activated or deactivated at a time." },
	[CONF_TAG_VG_RETRIES] = {
		"How often a failed deactivation of a volume group, array or encrypted volume "
		"is repeated, a second apart." },
	[CONF_TAG_VG_KILL] = {
		"With yes, processes that have a volume open are killed before its volume group "
		"is deactivated." },
	[CONF_TAG_PV] = {
		"A disk without a volume group that is reserved for the package's node." },
	[CONF_TAG_PKG_TAPE] = {
		"A tape drive or library of the tape file that is claimed for the package's "
		"node. Scripts find it as /run/tocsin/tape/NAME." },
	[CONF_TAG_FSCK_CONCURRENT] = {
		"How many file systems are checked at a time." },
	[CONF_TAG_MOUNT_CONCURRENT] = {
		"How many file systems are mounted or unmounted at a time." },
	[CONF_TAG_FS_MOUNT_RETRIES] = {
		"How often a failed mount is repeated, a second apart. Processes that have the "
		"device open are killed first." },
	[CONF_TAG_FS_UMOUNT_RETRIES] = {
		"How often a failed unmount is repeated. Processes that use the file system are "
		"killed first. With 0 none is killed, and the halt fails." },
	[CONF_TAG_STORAGE_HALT] = {
		"How long a halt waits for storage that does not answer. Then the node is "
		"reset, if that lets the package move. A halt that no failure has caused waits "
		"for storage_check_timeout first." },
	[CONF_TAG_STORAGE_INTERVAL] = {
		"The time between two checks of the running package's disks, mounts and NFS "
		"servers. 0 turns off the checks, and the protection of the mount points." },
	[CONF_TAG_STORAGE_TIMEOUT] = {
		"A disk or NFS server that is silent for longer is lost, and the package moves "
		"to a node that can read it. Together with storage_halt_timeout it must exceed the "
		"time for which multipath queues." },
	[CONF_TAG_FS_NAME] = {
		"Begins a file system that is mounted while the package runs. The value is its "
		"device, with fs_server the exported directory, or the source of a bind mount.",
		.allowed = "up to 255 characters without white space: what mount takes" },
	[CONF_TAG_FS_SERVER] = {
		"The NFS server that exports fs_name." },
	[CONF_TAG_FS_DIRECTORY] = {
		"The mount point. Its path has no symbolic links, and no other file system has "
		"it.",
		.required = true },
	[CONF_TAG_FS_TYPE] = {
		"The type of the file system, such as ext4, xfs, btrfs or nfs.",
		.absent = "nfs with fs_server; otherwise it is required" },
	[CONF_TAG_FS_MOUNT_OPT] = {
		"Options for mount, such as \"-o rw,noatime\". The -o may be left out." },
	[CONF_TAG_FS_UMOUNT_OPT] = {
		"Options for umount." },
	[CONF_TAG_FS_FSCK_OPT] = {
		"Options for fsck.TYPE, which checks the file system before it is mounted.",
		.absent = "-p for ext2, ext3 and ext4; other types are not checked" },
	[CONF_TAG_LIVE_MIGRATION] = {
		"The package's virtual machine runs on while tocsin move, a standby, the halt of "
		"its node or a failback moves it." },
	[CONF_TAG_MIGRATION_TIMEOUT] = {
		"A live migration that takes longer is aborted, and the guest stays on its node.",
		.absent = "30 min" },
	[CONF_TAG_MIGRATION_AUTO_CONVERGE] = {
		"QEMU slows down a guest that changes its memory faster than a live migration "
		"copies it." },
	[CONF_TAG_MIGRATION_MAX_PAUSE] = {
		"QEMU pauses a migrating guest when it expects to copy the rest of the memory in "
		"this time. The handover of the package adds to the pause.",
		.absent = "QEMU's own limit, 300 ms" },
	[CONF_TAG_IP_TICKLE] = {
		"After a takeover the new node resets the TCP connections that clients had to the "
		"package's addresses, so that idle clients reconnect at once." },
	[CONF_TAG_ADDRESS_POLICY] = {
		"With when_ready, clients wait while the package starts or halts, and while a "
		"service restarts. Servers can bind to an ip_address all the same, and probes "
		"reach it. With at_once, clients reach the address as long as the node has it." },
	[CONF_TAG_IP_SOURCE] = {
		"With yes, the package's processes send from its first ip_address of each family, "
		"and not from the node's address. A UDP server that listens on all addresses needs "
		"this. Write no if a firewall or a cloud accepts only the nodes' addresses." },
	[CONF_TAG_MONITORED] = {
		"A subnet that the package needs. When its node loses the subnet, the package "
		"moves to a node that still has it. With none, a failed network moves "
		"nothing. A package has up to " N(CONF_PKG_SUBNETS_MAX) ".",
		.absent = "each ip_subnet" },
	[CONF_TAG_MONITORED_ACCESS] = {
		"With PARTIAL, only some nodes of the package are in the monitored_subnet "
		"above, and it counts only on these.",
		.absent = "FULL" },
	[CONF_TAG_IP_SUBNET] = {
		"The subnet of the ip_address lines that follow. Each node of the package needs "
		"an address in it." },
	[CONF_TAG_IP_SUBNET_NODE] = {
		"A node on which the package gets the addresses of this subnet. Other nodes "
		"need not be in the subnet.",
		.absent = "all nodes of the package" },
	[CONF_TAG_IP_ADDRESS] = {
		"A relocatable address: it is added and announced on the node that runs the "
		"package. A package has up to " N(CONF_PKG_ADDRESSES_MAX) "." },
	[CONF_TAG_MODULE] = {
		"Adds a toolkit or another installed module to the package. Its attributes follow "
		"as MODULE/NAME VALUE. tocsin make -l lists the modules." },
	[CONF_TAG_SERVICE] = {
		"Begins a service: a part of the package that is watched, and whose failure "
		"moves the package. The name is unique in the cluster. A package has up to "
		N(CONF_SERVICES_MAX) " services, and a cluster " N(CONF_ALL_SERVICES_MAX) "." },
	[CONF_TAG_SERVICE_CMD] = {
		"The service is this command, which /bin/sh runs. It must stay in the "
		"foreground: when it ends, the service has failed. A service has one of "
		"service_cmd, service_unit and ocf_agent, unless a run_script starts it." },
	[CONF_TAG_SERVICE_UNIT] = {
		"The service is this systemd unit. It has failed when the unit is no longer "
		"active. What a timer, socket, path or target starts stops with it." },
	[CONF_TAG_OCF_AGENT] = {
		"This OCF resource agent starts, monitors and stops the service." },
	[CONF_TAG_OCF_PARAM] = {
		"A parameter of the agent. Write one line for each." },
	[CONF_TAG_OCF_INTERVAL] = {
		"The time between two calls of the agent's monitor.",
		.absent = N(CONF_OCF_INTERVAL_S) "s; " N(CONF_REPLICA_INTERVAL_S) "s for "
			  "replicas" },
	[CONF_TAG_OCF_TIMEOUT] = {
		"How long a call of the agent's monitor may take.",
		.absent = N(CONF_OCF_TIMEOUT_S) "s, or more if the agent advises it" },
	[CONF_TAG_OCF_PROMOTABLE] = {
		"The agent starts a replica, and can promote it. The package is multi_node, and "
		"another one names it in primary_of." },
	[CONF_TAG_OCF_LEVEL] = {
		"The depth of the agent's monitor (OCF_CHECK_LEVEL), usually 0, 10 or 20." },
	[CONF_TAG_OCF_TRUST_STOP] = {
		"The agent's monitor still reports success after a stop, as for a DNS record that "
		"stays. The exit code of the stop then decides alone, and the nodes do not look "
		"for the service outside the cluster." },
	[CONF_TAG_SERVICE_START] = {
		"How long a unit or an agent may take to start, and the probe to pass for the "
		"first time. After that the package is tried on another node.",
		.absent = N(CONF_SERVICE_START_S) "s, or more if the unit or agent asks for it" },
	[CONF_TAG_RESTART_TIMEOUT] = {
		"If a restart fails, or the service is not up again within this time, the package "
		"moves, whatever service_restart says. An instance of a multi-node package halts. "
		"It does not apply if the package could not move, to the last instance that is up, "
		"or in a system_multi_node package.",
		.absent = "30s, or a longer service_start_timeout; none for replicas, for a "
			  "command without a probe, and if service_restart is given" },
	[CONF_TAG_CRASH_TIMEOUT] = {
		"When the main process of a unit has ended by itself, the unit's other processes "
		"get this time from SIGTERM to SIGKILL. It does not shorten a halt.",
		.absent = N(CONF_SERVICE_CRASH_S) "s" },
	[CONF_TAG_PROBE] = {
		"A check that finds a service that hangs. It passes with an HTTP status of 200 "
		"to 399, an accepted connection, or exit status 0. With https the certificate is "
		"not verified." },
	[CONF_TAG_PROBE_INTERVAL] = {
		"The time from the end of one probe to the next.",
		.absent = N(CONF_PROBE_INTERVAL_S) "s" },
	[CONF_TAG_PROBE_TIMEOUT] = {
		"A probe that takes longer has failed.",
		.absent = N(CONF_PROBE_TIMEOUT_S) "s" },
	[CONF_TAG_PROBE_FAILURES] = {
		"How many failed probes in a row, or timeouts of an agent's monitor, are "
		"tolerated. At the next one the service is killed and has failed.",
		.absent = N(CONF_PROBE_FAILURES) },
	[CONF_TAG_SERVICE_NEEDED] = {
		"With no, the package's addresses stay open while this service restarts, in spite "
		"of address_policy when_ready." },
	[CONF_TAG_MEMORY_LIMIT] = {
		"The most memory that the service may use. Above it the kernel swaps, or kills "
		"one of its processes.",
		.absent = "no limit" },
	[CONF_TAG_CPU_LIMIT] = {
		"The most processor time that the service may use. 150% is one and a half CPUs.",
		.absent = "no limit" },
	[CONF_TAG_SERVICE_RESTART] = {
		"How often the service is restarted on the same node in one run of the package. "
		"At its next failure the package fails." },
	[CONF_TAG_SERVICE_FAIL_FAST] = {
		"With yes, the node is reset when the service fails and has no restart left. "
		"The package then moves without a halt." },
	[CONF_TAG_SERVICE_HALT] = {
		"The time from SIGTERM to SIGKILL when the service is stopped, or the time that "
		"the stop of a unit or an agent may take. 0 means " N(CONF_SERVICE_STOP_S) "s, or "
		"more if the unit or agent asks for that." },
	[CONF_TAG_PKG_USER_NAME] = {
		"Begins a rule that lets these users administer this package. A package has up "
		"to " N(CONF_PKG_POLICIES_MAX) " rules." },
	[CONF_TAG_PKG_USER_HOST] = {
		"The host from which the users have the role.",
		.required = true,
		.allowed = HOSTS },
	[CONF_TAG_PKG_USER_ROLE] = {
		"Lets the users run, halt, move and enable this package. Other roles are given "
		"in the cluster file.",
		.required = true,
		.allowed = "package_admin" },
	[CONF_TAG_PEV] = {
		"A variable that the package's scripts and services get in their environment, "
		"as PEV_NAME in upper case. A package has up to " N(CONF_PEVS_MAX) "." },
	[CONF_TAG_SECRET] = {
		"Has no effect. Only root and the package's administrators see the values of "
		"variables and parameters, and the arguments of commands." },

	/* ---- the tape file ---- */
	[CONF_TAG_TAPE_DRIVE] = {
		"Begins a tape drive that the nodes share, and gives it the name that cmtape "
		"and tape_drive use. A cluster has up to " N(CONF_TAPES_MAX) " drives and "
		"libraries together." },
	[CONF_TAG_TAPE_LIBRARY] = {
		"Begins a tape library (media changer), which is claimed separately from its "
		"drives." },
	[CONF_TAG_TAPE_SERIAL] = {
		"The serial number by which each node finds the device, as lsscsi and "
		"/dev/tape/by-id show it.",
		.required = true },
};
