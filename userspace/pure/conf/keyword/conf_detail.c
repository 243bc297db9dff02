// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The limits and exceptions of keywords. tocsin help and the reference print them after the
 * sentences of conf_meaning.c. The comments of generated files leave them out, to stay short.
 */
#include "conf_meaning.h"

const char *const conf_details[CONF_TAGS] = {
	[CONF_TAG_QS_HOST] =
		"That host needs the package tocsin-qs, and must authorize the cluster; see "
		"access_denied in tocsin help quorum_server_down. tocsin deploy -q does that.",
	[CONF_TAG_LOCK_LUN] =
		"It is a whole disk of at least 196 KiB, its multipath device or its only "
		"partition. Deleting the cluster empties it.",
	[CONF_TAG_FENCE_AGENT] =
		"For a proxy, set https_proxy in a drop-in for tocsin-fence@.service.",
	[CONF_TAG_FENCE_PARAM] =
		"Where the agent has password_script, that keeps the password out of this file. A "
		"device that serves several machines needs plug=.",
	[CONF_TAG_FENCE_POWER_ON] =
		"A machine that was found off stays off, because somebody may be working on it.",
	[CONF_TAG_FENCE_TIMEOUT] =
		"The agents of clouds can need minutes. The agent's own timeouts are off, unless "
		"it gets disable_timeout=false.",
	[CONF_TAG_INTERFACE] =
		"Name a bond, bridge or VLAN, not its ports.",
	[CONF_TAG_HEARTBEAT_IP] =
		"If the interface has its IPv4 address as /32, as in Google Cloud, write the "
		"prefix length of the subnet.",
	[CONF_TAG_INTERVAL] =
		"A longer one saves CPU time and delays no takeover. But it can shorten the pause "
		"that a node survives, and a paused machine that resumes without a network runs "
		"for longer.",
	[CONF_TAG_TOC_MARGIN] =
		"Raise it to at least four times the largest lateness of the safety timer, which "
		"shows after some days with backups and migrations.",
	[CONF_TAG_AUTO_FAILBACK] =
		"An interface without its address polls from 0.0.0.0, so a POLLING_TARGET must "
		"answer such ARP requests.",
	[CONF_TAG_PR_DISABLE] =
		"A change applies from a package's next start.",
	[CONF_TAG_ALERT_COMMAND] =
		"The shell /bin/sh runs it as root, so quote a URL that contains &. It fails with "
		"a status other than 0, or after 30 s.",
	[CONF_TAG_MONITOR_CMD] =
		"Its output goes to /var/log/tocsin/@NAME.log.",
	[CONF_TAG_TYPE] =
		"It can be changed only while the package is halted and not in maintenance mode. A "
		"system_multi_node package needs node_name * and node_fail_fast_enabled yes.",
	[CONF_TAG_AUTO_RUN] =
		"A change of the keyword applies when the cluster next forms.",
	[CONF_TAG_FAILURE_TIMEOUT] =
		"It covers only the first 24 disabled nodes of a package.",
	[CONF_TAG_SUCCESSOR_TIMEOUT] =
		"A package whose halt fails does not keep this one from halting. A failover from a "
		"lost node does not wait for them.",
	[CONF_TAG_LOG_FILE] =
		"At 10 MB the log is copied to LOG.old.1 and emptied, and four copies are kept. A "
		"path on one of the package's own file systems is replaced by the default.",
	[CONF_TAG_EMAIL] =
		"They get the whole message, also what it says about other packages.",
	[CONF_TAG_PRIMARY_OF] =
		"A change takes effect at the next start of this package.",
	[CONF_TAG_START_AFTER] =
		"A package has up to 8. Of a multi-node package, one running instance is enough. "
		"If a node's or the cluster's halt ends both, this one halts first.",
	[CONF_TAG_PREFER_AWAY] =
		"It does not move a primary, or a package on which a running one depends.",
	[CONF_TAG_RESOURCE] =
		"If the monitor is a service of the package, the resource stays down after a "
		"failure until cmsetresource -r NAME -s unknown.",
	[CONF_TAG_EXTERNAL] =
		"It runs in /, with /dev/null as standard input and usually a limit of 1024 open "
		"files. It gets PATH, SG_PACKAGE, SG_NODE, SG_CLUSTER, SG_SCRIPT_LOG_FILE, except "
		"for \"validate\" SG_RUN_ID, and in a halt SG_HALT_REASON.",
	[CONF_TAG_SCRIPT_LEAVES] =
		"Only what the script's own processes add is noticed, and only on x86-64 and arm64 "
		"with BPF.",
	[CONF_TAG_SYNC_PATH] =
		"If a link in the directory leads to another directory, name that one, too.",
	[CONF_TAG_UNCONFINED] =
		"Agents, modules and probes are never confined. What a confined script mounts "
		"below /run is not seen by the node.",
	[CONF_TAG_DRBD_RESOURCE] =
		"Without vg or fs_name the package uses the raw device, which is not checked while "
		"it runs. After tocsin stop -d, a loss of the peer stops all writes until the peer "
		"is back or the node joins. It can be changed or removed only while the package is "
		"halted.",
	[CONF_TAG_RAID_DEVICE] =
		"It needs metadata 1.x.",
	[CONF_TAG_VG] =
		"With lvm2 before 2.03.14, lvextend fails on the group and its thin pools do not "
		"grow, unless auto_activation_volume_list in lvm.conf is set. List there only the "
		"groups that the node needs at boot, and no tag. Then rebuild the initramfs, and "
		"restart the package.",
	[CONF_TAG_PV] =
		"The package does not start on a node that cannot reserve it, unless the cluster "
		"has FORCED_PR_DISABLE yes.",
	[CONF_TAG_FS_NAME] =
		"A mount or unmount may take 30 minutes, unless run_script_timeout or "
		"halt_script_timeout is shorter; by default the latter allows for about two "
		"minutes of unmounting. fsck may take a day: run_script_timeout restarts while "
		"fsck uses the CPU, and when it ends. If a file system comes up read-only without "
		"the option ro, the package tries another node.",
	[CONF_TAG_LIVE_MIGRATION] =
		"For a standby, its own halt or a failback, a node migrates two guests at a time. "
		"If a migration fails, the guest stays, and a failback is postponed for 10 "
		"minutes; only tocsin stop -f NODE shuts the guest down.",
	[CONF_TAG_IP_SOURCE] =
		"A UDP server must bind to any further address itself.",
	[CONF_TAG_MONITORED] =
		"If none of its nodes has the subnet, the package starts all the same.",
	[CONF_TAG_IP_ADDRESS] =
		"It goes to the interface that has an address in the ip_subnet. The announcement, "
		"by gratuitous ARP or a neighbour advertisement, is repeated every 30 s.",
	[CONF_TAG_MODULE] =
		"The prefix MODULE/ may be left out if only one module of the package has the "
		"attribute. Modules start in the order of the file. Your own modules lie in "
		"/etc/tocsin/modules on every node.",
	[CONF_TAG_SERVICE_CMD] =
		"It gets the variables of a script, and SG_SERVICE_NAME and SG_SERVICE_RESTARTS.",
	[CONF_TAG_SERVICE_UNIT] =
		"Do not order the unit after tocsin-leave.service. A path or socket unit fails "
		"when its service starts more than five times in 10 s, unless that service has "
		"StartLimitIntervalSec=0. With RemainAfterExit=yes, the end of the unit's last "
		"process is a failure if it has left a daemon, unless the service's probe still "
		"passes.",
	[CONF_TAG_OCF_PROMOTABLE] =
		"This service can be renamed or removed only while its package is halted. Its "
		"scores keep the old name, so delete them with cmattr.",
	[CONF_TAG_OCF_TRUST_STOP] =
		"It is implied for aws-vpc-route53, ibm-cloud-vpc-cr-vip, ibm-cloud-vpc-move-par, "
		"ipsec and openstack-virtual-ip.",
	[CONF_TAG_PROBE_FAILURES] =
		"No service is killed in maintenance mode, while it is detached, or while its "
		"storage is unavailable.",
	[CONF_TAG_SERVICE_RESTART] =
		"A service that keeps ending is restarted after growing pauses, of up to a minute "
		"with unlimited. cmmodpkg -R -s SERVICE PACKAGE sets the count back.",
	[CONF_TAG_SERVICE_HALT] =
		"A unit that asks for more must finish 60 s before halt_script_timeout. Its "
		"timeout infinity counts as an hour.",
	[CONF_TAG_PEV] =
		"A systemd unit does not get it.",
};
