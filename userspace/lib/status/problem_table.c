// SPDX-License-Identifier: GPL-2.0-or-later
/* Every kind of problem. hacking.rst says how to add one. */
#include "problem_private.h"

#define LOG		"/var/log/tocsin/{object}.log (or its script_log_file)"
#define READ_LOG	"Read " LOG " on {node}"
#define RENEW		"Make a new certificate, and copy /etc/tocsin/cmomd-nodes.crt to the " \
			"clients again."

const struct problem_word problem_takeovers[TAKEOVER_VALUES] = {
	[TAKEOVER_UNAFFECTED] = { "unaffected", "The problem does not hinder a takeover." },
	[TAKEOVER_WEAKENED] = { "weakened", "A takeover works, but the cluster has less reserve." },
	[TAKEOVER_DOUBTFUL] = { "doubtful", "A takeover may fail." },
	[TAKEOVER_UNFIT] = { "unfit", "The named node cannot take over. Another node may." },
	[TAKEOVER_STALLED] = { "stalled", "The members may be unable to agree on a takeover." },
	[TAKEOVER_TIE] = { "tie", "Of two members, neither can take over from the other." },
	[TAKEOVER_NONE] = { "none", "No node takes over the named package, or any package." },
};

const struct problem_row problem_table[] = {
	/* ---- the cluster ---- */
	{ "cluster_halted", PROBLEM_CRITICAL, "cluster", TAKEOVER_NONE, PROBLEM_NO_MEMBER,
	  "Cluster {object} is halted", "Start it.", "cmruncl",
	  "Every node answers, and cmcld runs on none. Only detached packages run." },
	{ "cluster_forming", PROBLEM_CRITICAL, "cluster", TAKEOVER_NONE, PROBLEM_NO_MEMBER,
	  "Cluster {object} has not formed yet", "If it does not form by itself, start it.",
	  "cmruncl", "cmcld runs on the node that answers, but no node is known to be a member." },
	{ "cluster_unknown", PROBLEM_CRITICAL, "cluster", TAKEOVER_DOUBTFUL, PROBLEM_NO_MEMBER,
	  "The state of cluster {object} is not known",
	  "Run cmviewcl on another node. If no node is up, start the cluster with cmruncl; "
	  "otherwise let this node join.", "cmrunnode {node}",
	  "The node that answers is no member, and knows of none. The cluster may still run." },
	{ "cluster_stuck", PROBLEM_CRITICAL, "cluster", TAKEOVER_STALLED, 0,
	  "Cluster {object} cannot agree on its members, so no package starts or moves",
	  "Repair the members' disks and sessions. Without one of these members the others may be "
	  "reset.", "",
	  "A change of members has lasted longer than MEMBER_TIMEOUT. Packages run on, but their "
	  "state is not known." },
	{ "cluster_isolated", PROBLEM_CRITICAL, "cluster", TAKEOVER_STALLED, 0,
	  "{node} has no quorum, and is isolated",
	  "Repair the heartbeat networks. Other nodes may have taken the packages over; see "
	  "no-answer.rst. If they are powered off, see --powered-off in lost-site.rst.", "",
	  "The node that answers waits for a quorum, and serves no client meanwhile." },
	{ "quorum_returned", PROBLEM_NOTICE, "cluster", TAKEOVER_UNAFFECTED, 0,
	  "Cluster {object} has waited for its quorum, and goes on",
	  "Find out why all heartbeat networks failed together.", "cmwhy",
	  "An isolation has ended within the last ten minutes. This notice causes one alert." },
	{ "rolling_stopped", PROBLEM_WARNING, "cluster", TAKEOVER_UNAFFECTED, 0,
	  "cmdo --rolling has stopped at {part}",
	  "Fix the cause, and go on. Or give the run up with cmdo --abort.", "cmdo --continue",
	  "A step has failed, or a package has not stayed up. No further node gets the command." },
	{ "cluster_was_down", PROBLEM_NOTICE, "cluster", TAKEOVER_UNAFFECTED, 0,
	  "Cluster {object} was down, and has formed again",
	  "Find out why all nodes went down together.", "cmwhy --incident {part}",
	  "All members stopped without being halted. The notice lasts for 12 hours." },
	{ "last_node", PROBLEM_CRITICAL, "cluster", TAKEOVER_NONE, 0,
	  "Only {node} is left in cluster {object}, and no node can take over from it",
	  "Bring another node back.", "cmrunnode {part}",
	  "One member is left, and another node has failed or is missing." },
	{ "others_halted", PROBLEM_WARNING, "cluster", TAKEOVER_NONE, 0,
	  "All nodes but {node} are halted, and no node can take over from it",
	  "Start another node when the work on it is done.", "cmrunnode {part}",
	  "One member is left because the other nodes were halted, or are still joining." },
	{ "quorum_server_down", PROBLEM_WARNING, "cluster", TAKEOVER_TIE, PROBLEM_REDUNDANCY,
	  "Quorum server {part} is down",
	  "Check the network to {part}, and start the server there.", "systemctl start tocsin-qs",
	  "A member cannot use the quorum server. The cluster would not survive the loss of half "
	  "of its members." },
	{ "quorum_server_path_down", PROBLEM_WARNING, "cluster", TAKEOVER_UNAFFECTED,
	  PROBLEM_REDUNDANCY,
	  "An address of quorum server {part} is down for {node}",
	  "Check the network from {node} to that address, and QS_HOST and QS_ADDR.", "",
	  "A member reaches the quorum server, but not at all addresses of QS_HOST and QS_ADDR." },
	{ "quorum_server_full", PROBLEM_WARNING, "cluster", TAKEOVER_UNAFFECTED, 0,
	  "The disk of quorum server {part} is nearly full",
	  "Free space on {part}; see quorum-server.rst.", "",
	  "The quorum server still votes, but some file systems need space even for that." },
	{ "lock_lun_down", PROBLEM_WARNING, "cluster", TAKEOVER_TIE, PROBLEM_REDUNDANCY,
	  "Lock LUN {part} is down for {node}",
	  "Check the LUN and its paths on {node}; see lock-lun.rst.", "cmdisklock check",
	  "A member cannot use the lock LUN. The cluster may not survive the loss of half of its "
	  "members." },
	{ "lock_lun_slow", PROBLEM_WARNING, "cluster", TAKEOVER_TIE, 0,
	  "Lock LUN {part} is too slow on {node} to break a tie in time",
	  "Use a faster LUN, or raise MEMBER_TIMEOUT; see lock-lun.rst.", "",
	  "Reads and writes of the lock LUN take longer than MEMBER_TIMEOUT allows." },
	{ "tie_breaker_refuses", PROBLEM_CRITICAL, "cluster", TAKEOVER_TIE, PROBLEM_REDUNDANCY,
	  "Quorum server {part} would refuse its vote to {node}",
	  "Give it a new state, or restart the cluster; see lost-site.rst.", "",
	  "The quorum server or lock LUN answers, but it knows of a later membership, or is not "
	  "the one that the members rely on. The cluster would not survive the loss of half of its "
	  "members." },
	{ "no_tie_breaker", PROBLEM_WARNING, "cluster", TAKEOVER_TIE, 0,
	  "Two members have no tie-breaker, so nothing is taken over if one falls silent",
	  "For a takeover without you, bring a third node back, or configure a quorum server, a "
	  "lock LUN or fence devices; see quorum-server.rst.", "",
	  "The cluster has two members, and no quorum server, lock LUN or pair of fence devices "
	  "breaks their tie." },
	{ "configuration_differs", PROBLEM_WARNING, "cluster", TAKEOVER_UNAFFECTED, 0,
	  "The members run with different configurations",
	  "Check TCP port 5302 between the nodes, and read why {node} does not catch up.",
	  "cmreadlog",
	  "A member runs with an older generation of the configuration. During cmapplyconf this "
	  "passes in seconds." },

	/* ---- nodes ---- */
	{ "node_failed", PROBLEM_WARNING, "node", TAKEOVER_WEAKENED, PROBLEM_LASTING,
	  "{object} is down",
	  "Check its power, console and network; cmwhy tells what happened. If it does not join "
	  "after its boot, start it.", "cmrunnode {object}",
	  "The node was lost without being halted. A package that found no other node is a "
	  "problem of its own." },
	{ "fence_blocked", PROBLEM_CRITICAL, "node", TAKEOVER_STALLED, PROBLEM_LASTING,
	  "{object} is silent and not known to be off, so nothing is taken over from it",
	  "Repair its network and any fence device. If it was halted, start it with cmrunnode. If "
	  "it has failed, make sure that it is powered off, and then say so.",
	  "cmruncl -f --powered-off {object}",
	  "The node is silent, and it has no fence device, or none has switched it off. The "
	  "members' own packages run on, and the devices are tried again and again." },
	{ "fence_device_down", PROBLEM_WARNING, "node", TAKEOVER_WEAKENED, PROBLEM_REDUNDANCY,
	  "Fence device {part} of {object} fails for {node}",
	  "Check the network from {node} to the device, and its FENCE_PARAM lines; see "
	  "fencing.rst.", "",
	  "The last check has failed, or has said that the running node is off. A takeover would "
	  "use the node's other device, or rely on the lease." },
	{ "fence_impossible", PROBLEM_WARNING, "node", TAKEOVER_DOUBTFUL,
	  PROBLEM_REDUNDANCY | PROBLEM_LASTING,
	  "{node} cannot switch {object} off, so it could not take over after a sudden failure",
	  "Check the network from {node} to the device, and its FENCE_PARAM lines; see "
	  "fencing.rst.", "",
	  "All fence devices of the node fail. A takeover needs one, because power breaks the tie "
	  "or FENCE_POLICY is required." },
	{ "fence_unproved", PROBLEM_WARNING, "node", TAKEOVER_WEAKENED,
	  PROBLEM_REDUNDANCY | PROBLEM_LASTING,
	  "{node} does not use fence device {part} of {object}, which has not passed its drill",
	  "Run the drill on {node}, with --outlet for a power strip. It reboots {object}.",
	  "cmdrill --fence {object}",
	  "The device is new, has changed, or has failed the drill. A takeover would use the "
	  "node's other device, or rely on the lease." },
	{ "fence_unproved_needed", PROBLEM_CRITICAL, "node", TAKEOVER_DOUBTFUL,
	  PROBLEM_REDUNDANCY | PROBLEM_LASTING,
	  "{node} could not take over from {object}, whose fence device has not passed its drill",
	  "Run the drill on {node}, with --outlet for a power strip. It reboots {object}.",
	  "cmdrill --fence {object}",
	  "The node has no device that is proved and works. A takeover needs one, because power "
	  "breaks the tie or FENCE_POLICY is required." },
	{ "node_cannot_wait", PROBLEM_WARNING, "node", TAKEOVER_UNAFFECTED, 0,
	  "{object} would be reset without a quorum, in spite of ISOLATION_TIMEOUT",
	  "Remove the obstacle, or the keyword; see isolation.rst.", "",
	  "Something can bypass the node's gates, or the node needs what they stop. It waits for a "
	  "quorum only while it runs nothing." },
	{ "node_missing", PROBLEM_WARNING, "node", TAKEOVER_UNAFFECTED, 0,
	  "{object} is not in the cluster, and its state is not known",
	  "Check its power, console and network, then start it.", "cmrunnode {object}",
	  "The node has not been a member since the node that answers joined." },
	{ "node_halted", PROBLEM_NOTICE, "node", TAKEOVER_UNAFFECTED, 0,
	  "{object} is halted",
	  "Start it when the work on it is done.", "cmrunnode {object}",
	  "The node has left the cluster cleanly." },
	{ "node_standby", PROBLEM_NOTICE, "node", TAKEOVER_UNAFFECTED, 0,
	  "{object} is in standby",
	  "End the standby when the work on it is done.", "cmrunnode {object}",
	  "The node keeps its vote, but takes no package." },
	{ "node_changing", PROBLEM_NOTICE, "node", TAKEOVER_UNAFFECTED, 0,
	  "{object} is {part}", "", "",
	  "The node is joining, or the cluster is re-forming because the node is silent." },
	{ "node_waiting", PROBLEM_WARNING, "node", TAKEOVER_DOUBTFUL, 0,
	  "{object} is waiting", "", "",
	  "Something keeps the node from joining, or from working as a member. Its cmcld supplies "
	  "the cause and the remedy." },
	{ "node_kept_out", PROBLEM_CRITICAL, "node", TAKEOVER_WEAKENED, 0,
	  "{object} may not join {part}",
	  "Restart the cluster, or replace the node's configuration; see not-joining.rst.", "",
	  "The node has a configuration that the members cannot take over while they run, it "
	  "has gone on without them by cmruncl --powered-off, or its release is too old." },
	{ "node_duplicate", PROBLEM_CRITICAL, "node", TAKEOVER_DOUBTFUL,
	  PROBLEM_REDUNDANCY | PROBLEM_MEMBERSHIP,
	  "Two machines claim to be node {object}",
	  "Disconnect the duplicate from the cluster's networks.", "",
	  "A second machine, usually a clone, sends heartbeats in the node's name." },
	{ "session_lost", PROBLEM_CRITICAL, "node", TAKEOVER_STALLED,
	  PROBLEM_REDUNDANCY | PROBLEM_MEMBERSHIP,
	  "No session (TCP port 5300) between {object} and {part}, though heartbeats pass",
	  "Let TCP port 5300 pass between the nodes.", "",
	  "While the coordinator lacks a session with a member, no package starts or moves." },
	{ "cmsrvassistd_down", PROBLEM_CRITICAL, "node", TAKEOVER_UNFIT, 0,
	  "{object} can neither start nor halt packages, because cmsrvassistd is not connected",
	  "Start it on {object}; journalctl -u tocsin-cmsrvassistd there tells why it ended.",
	  "systemctl start tocsin-cmsrvassistd",
	  "cmcld has no connection to the daemon that runs and watches the node's packages." },
	{ "node_unchecked", PROBLEM_WARNING, "node", TAKEOVER_DOUBTFUL, 0,
	  "{object} could not be checked, because its cmclconfd does not answer",
	  "Restart it on {object}. If that does not help, check TCP port 5302 and the key.",
	  "systemctl restart tocsin-cmclconfd",
	  "It is not known whether this member could start its packages, or what other problems "
	  "it has. The configuration cannot be changed." },
	{ "timer_not_armed", PROBLEM_CRITICAL, "node", TAKEOVER_DOUBTFUL, 0,
	  "The safety timer of {object} is not armed", "Read why on {object}.",
	  "journalctl -t cmcld",
	  "The node is a member, and would not be reset if it were cut off." },
	{ "timer_late", PROBLEM_WARNING, "node", TAKEOVER_UNAFFECTED, 0,
	  "The safety timer of {object} has run late by more than half of TOC_MARGIN",
	  "Find what blocks its CPUs or its host, or raise TOC_MARGIN; see tuning.rst.", "",
	  "A timer that is later than TOC_MARGIN could reset the node after its packages have "
	  "started elsewhere. The problem ends 24 to 48 hours after the last such delay." },
	{ "node_disk_failed", PROBLEM_CRITICAL, "node", TAKEOVER_DOUBTFUL,
	  PROBLEM_REDUNDANCY | PROBLEM_LASTING,
	  "{object} cannot vote, because it cannot write to /var/lib/tocsin",
	  "Repair that file system. The node leaves by itself as soon as the quorum and all "
	  "packages can do without it; see node-disk.rst.", "",
	  "A trial write has failed, or has taken 10 s. The problem stays when the node has left, "
	  "until it is back." },
	{ "directory_unwritable", PROBLEM_WARNING, "node", TAKEOVER_UNAFFECTED, 0,
	  "{object} cannot write its configuration or logs", "Repair that file system.", "",
	  "/etc/tocsin, /var/log/tocsin or /run/tocsin is read-only or hangs. The node can still "
	  "vote." },
	{ "attributes_unsaved", PROBLEM_CRITICAL, "node", TAKEOVER_DOUBTFUL, 0,
	  "{object} holds up replicated packages, because it cannot write to /var/lib/tocsin",
	  "Repair that file system, or halt the node. If the halt does not end, power the node "
	  "off.", "cmhaltnode -f {object}",
	  "Its disk is read-only, has failed or hangs. While it is a member, no score or mark can "
	  "be saved, so a failover or the loss of a replica may stop all commits." },
	{ "low_space", PROBLEM_WARNING, "node", TAKEOVER_UNAFFECTED, 0,
	  "{object} is short of disk space",
	  "Free some space, or logs and crash dumps will be lost.", "",
	  "A file system that Tocsin writes to is nearly full." },
	{ "kernel_lacks_module", PROBLEM_WARNING, "node", TAKEOVER_UNAFFECTED, PROBLEM_LASTING,
	  "{object} could not join after a reboot, because kernel {part} has no tocsin module",
	  "Build the module on {object}, or remove that kernel; see upgrading.rst, Upgrade the "
	  "kernel.", "dkms autoinstall -k {part}",
	  "The newest installed kernel lacks the module, usually because its headers are missing. "
	  "The node works normally until it reboots or is reset." },
	{ "module_not_loaded", PROBLEM_WARNING, "node", TAKEOVER_UNAFFECTED, PROBLEM_LASTING,
	  "{object} cannot join, because tocsin.ko is not available",
	  "Build or sign the module on {object}; see not-joining.rst. The node then joins by "
	  "itself.", "",
	  "The kernel module did not load when cmcld was to start. Only nodes outside the cluster "
	  "list this problem; the members list the node as halted or down." },
	{ "certificate_expiring", PROBLEM_WARNING, "node", TAKEOVER_UNAFFECTED, PROBLEM_LASTING,
	  "The HTTPS certificate of {object} expires within 30 days",
	  RENEW, "cmom setup --renew -n {object}",
	  "Clients will soon refuse the node's web page, API and metrics. The connections between "
	  "the nodes use no certificates." },
	{ "certificate_expired", PROBLEM_WARNING, "node", TAKEOVER_UNAFFECTED, PROBLEM_LASTING,
	  "The HTTPS certificate of {object} has expired",
	  RENEW, "cmom setup --renew -n {object}",
	  "Clients refuse the node's web page, API and metrics. Packages are not affected." },
	{ "certificate_lacks_address", PROBLEM_WARNING, "node", TAKEOVER_UNAFFECTED,
	  PROBLEM_LASTING, "The HTTPS certificate of {object} is not valid for {part}",
	  RENEW, "cmom setup --renew -n {object}",
	  "A certificate from cmom setup lacks the node's name or one of its configured addresses. "
	  "A site's certificate is listed only if it has none of them, and no DNS name." },
	{ "monitor_failed", PROBLEM_WARNING, "node", TAKEOVER_DOUBTFUL, 0,
	  "The monitor of generic resource {part} has failed on {object}",
	  "Read /var/log/tocsin/@{part}.log on {object}, and fix the cause. Then start it again "
	  "there.", "cmsetresource -r {part} -R",
	  "A GENERIC_RESOURCE_CMD has ended, and has no restart left. The resource keeps its last "
	  "value on that node, so packages would not notice a change." },
	{ "interface_down", PROBLEM_WARNING, "node", TAKEOVER_DOUBTFUL, PROBLEM_REDUNDANCY,
	  "Interface {part} is down on {object}",
	  "Check its cable and switch port, and its state on {object}.", "ip address show {part}",
	  "A configured interface has failed: for clients, for heartbeats, or a standby." },
	{ "port_down", PROBLEM_WARNING, "node", TAKEOVER_UNAFFECTED, PROBLEM_REDUNDANCY,
	  "Port {part} is down on {object}",
	  "Check its cable and switch port, and its state on {object}.", "ip link show {part}",
	  "A port of a bond or team, or an uplink of a bridge, has failed below a configured "
	  "interface. Nothing moves while another one works." },
	{ "default_route_missing", PROBLEM_WARNING, "node", TAKEOVER_UNFIT, PROBLEM_REDUNDANCY,
	  "{object} has no default route for {part}",
	  "Add the route on {object}. If no node needs one any more, run cmmodnet -e there with "
	  "one of its interfaces.", "",
	  "The node has lost its default route, or lacks the one that another member has. It "
	  "cannot answer clients behind a router." },
	{ "path_down", PROBLEM_WARNING, "node", TAKEOVER_WEAKENED, PROBLEM_REDUNDANCY,
	  "{node} does not hear {object} on heartbeat path {part}",
	  "Check the cables, switch ports and firewalls of that network.",
	  "cmom path peer={object}",
	  "Heartbeats of a member arrive on other paths only. Another fault may cut it off." },
	{ "large_packets_lost", PROBLEM_WARNING, "node", TAKEOVER_UNAFFECTED, 0,
	  "Large packets are lost between {object} and {part}",
	  "Give all interfaces and switch ports of that network the same MTU.", "ip link show",
	  "Small ICMP echoes are answered, and those of the full MTU are not. The cluster's own "
	  "traffic passes, but that of clients and replicas may hang." },
	{ "disks_missing", PROBLEM_WARNING, "node", TAKEOVER_DOUBTFUL, 0,
	  "{object} does not see all disks of volume group {part}",
	  "Check the disks, and the paths to them from {object}.", "cmom disk volume_group={part}",
	  "A package that needs the volume group may be unable to start on this node." },
	{ "reservation_lost", PROBLEM_CRITICAL, "node", TAKEOVER_UNAFFECTED, 0,
	  "{object} has lost the reservation of {part}",
	  "Find out whether another host uses the device; see reservations.rst.", "",
	  "The reservation of a volume group or tape drive is gone or cannot be checked, so "
	  "another host could write to it." },
	{ "reservation_not_shared", PROBLEM_WARNING, "node", TAKEOVER_UNAFFECTED, 0,
	  "The reservation of {part} on {object} does not keep other nodes out",
	  "Connect all nodes through one target, or through gateways that share persistent "
	  "reservations; see reservations.rst.", "",
	  "The disk has accepted the reservation, but does not show it on every path of the other "
	  "nodes. The package runs, and the cluster treats the disk as unreserved." },

	/* ---- packages ---- */
	{ "package_down", PROBLEM_CRITICAL, "package", TAKEOVER_UNAFFECTED, PROBLEM_OUTAGE,
	  "{object} is not running",
	  "It starts by itself as soon as one of its nodes can take it.", "cmviewcl -v -p {object}",
	  "The package should run, and no node can take it." },
	{ "package_failed", PROBLEM_CRITICAL, "package", TAKEOVER_UNAFFECTED, PROBLEM_OUTAGE,
	  "{object} is not running",
	  "Read " LOG " on the node where it ran, and fix the cause. Then enable the package, "
	  "which starts it.", "cmmodpkg -e {object}",
	  "A fault has halted the package, and AUTO_RUN is disabled, so it stays down." },
	{ "package_halt_failed", PROBLEM_CRITICAL, "package", TAKEOVER_UNAFFECTED, PROBLEM_OUTAGE,
	  "{object} could not be halted on {node}",
	  "Parts of it may still run. " READ_LOG " and fix the cause. Then halt it again. "
	  "After that it stays down until you enable it with cmmodpkg -e {object}.",
	  "cmhaltpkg {object}", "The package starts nowhere until a halt has succeeded." },
	{ "reset_pending", PROBLEM_CRITICAL, "package", TAKEOVER_DOUBTFUL, PROBLEM_OUTAGE,
	  "{node} may be reset, because {object} could not be halted there",
	  "To call the reset off, halt the package; it then stays down until you enable it. That "
	  "is not possible while {node} shuts down or syncs its disks.", "cmhaltpkg {object}",
	  "With recovery_policy automatic the stop is repeated, the node's other packages move "
	  "away, and the node is reset." },
	{ "package_partly_down", PROBLEM_WARNING, "package", TAKEOVER_UNAFFECTED, 0,
	  "{object} is not running on {part}",
	  "It starts by itself as soon as {part} can take it.", "cmviewcl -v -p {object}",
	  "A multi-node package runs, but not on a member where it should." },
	{ "package_unknown", PROBLEM_WARNING, "package", TAKEOVER_DOUBTFUL, 0,
	  "Whether {object} runs is not known",
	  "Ask on another node.", "cmviewcl -v -p {object}",
	  "The node that answers has no current record of the package, as after a lost session." },
	{ "package_detached", PROBLEM_WARNING, "package", TAKEOVER_NONE, 0,
	  "{object} is detached, and nothing watches or moves it",
	  "Let its node join the cluster again.", "cmrunnode {node}",
	  "Its node was halted with -d, and has left the package running." },
	{ "package_halted", PROBLEM_NOTICE, "package", TAKEOVER_UNAFFECTED, 0,
	  "{object} is halted",
	  "Enable it when it should run again.", "cmmodpkg -e {object}",
	  "The package was halted on purpose, or is configured not to start by itself." },
	{ "package_maintenance", PROBLEM_NOTICE, "package", TAKEOVER_NONE, 0,
	  "{object} is in maintenance mode",
	  "End the mode when the work is done.", "cmmodpkg -m off {object}",
	  "The cluster does not watch, start or move the package." },
	{ "package_changing", PROBLEM_NOTICE, "package", TAKEOVER_UNAFFECTED, 0,
	  "{object} is {part}", "", "",
	  "The package starts, halts or moves, or waits for another package that does." },
	{ "auto_run_disabled", PROBLEM_WARNING, "package", TAKEOVER_NONE, 0,
	  "{object} would not fail over, because AUTO_RUN is disabled", "Enable it.",
	  "cmmodpkg -e {object}",
	  "The package runs, but would stay down after a fault." },
	{ "no_failover_node", PROBLEM_WARNING, "package", TAKEOVER_NONE, 0,
	  "{object} would not fail over, because no other node could take it",
	  "Make another of its nodes available.", "cmviewcl -v -p {object}",
	  "Its other nodes are down, are disabled for it, lack its storage or a generic resource, "
	  "fail its checks, have failed its last start, or have no room for it; or that holds for "
	  "a package that it needs." },
	{ "no_replica_ready", PROBLEM_WARNING, "package", TAKEOVER_NONE, PROBLEM_SLOW,
	  "No replica could take over from {object}",
	  "A replica that is catching up needs only time. Otherwise read "
	  "/var/log/tocsin/{part}.log on the nodes of the replicas.", "cmviewcl -v -p {part}",
	  "Replicas run on other nodes, but their agent allows the promotion of none: they may "
	  "lack data that the primary has acknowledged." },
	{ "primary_stranded", PROBLEM_CRITICAL, "package", TAKEOVER_NONE, 0,
	  "{object} stays on {node}, where {part} is down, because no other node can take over",
	  "Repair {part} on {node}. With AUTO_RUN the package moves as soon as a replica can take "
	  "over.", "cmviewcl -v",
	  "The primary lacks a monitored subnet or a generic resource, so clients may not reach "
	  "it. It runs on, so that the replicas can catch up." },
	{ "replica_degraded", PROBLEM_WARNING, "package", TAKEOVER_UNAFFECTED, 0,
	  "{object} is degraded on {part}",
	  "For more, read /var/log/tocsin/{object}.log (or its script_log_file) on {node}.", "",
	  "The agent of a replica or primary reports a problem, which the sentence quotes. Nodes "
	  "with the same problem are named together." },
	{ "replica_critical", PROBLEM_CRITICAL, "package", TAKEOVER_UNAFFECTED, 0,
	  "{object} is degraded on {part}", "For more, read " LOG " on {node}.", "",
	  "The agent reports a problem as critical, for example because commits are blocked. Or a "
	  "replica that may take over is silent, and cannot lose its score before the tie of two "
	  "nodes is broken." },
	{ "agent_call_unsupported", PROBLEM_WARNING, "package", TAKEOVER_UNAFFECTED, 0,
	  "An agent of {object} on {part} made a call that Tocsin does not support",
	  "Change the agent or its parameters; see agent-tools.rst. Then remove the record on "
	  "{part}.", "rm /run/tocsin/agents/unsupported/{object}:*",
	  "The agent called one of Pacemaker's tools and did not get Pacemaker's answer, so it may "
	  "decide wrongly. The problem also ends with a restart of the service on that node, or a "
	  "day after the last such call." },
	{ "service_restarting", PROBLEM_WARNING, "package", TAKEOVER_WEAKENED, 0,
	  "Service {part} of {object} is restarting on {node}", READ_LOG ".", "",
	  "A service is not up again after a failure or a restart, or it keeps failing." },
	{ "package_frozen", PROBLEM_CRITICAL, "package", TAKEOVER_UNAFFECTED, PROBLEM_OUTAGE,
	  "{object} is still frozen on {part} after an isolation",
	  "Restart cmsrvassistd on {node}, which thaws it. If that does not help, write 0 into "
	  "that file there.", "cmexec {node} systemctl restart tocsin-cmsrvassistd",
	  "The node's gates have been open for 3 s, but processes of the package do not run, so "
	  "it serves no client. cmsrvassistd hangs or has ended, or somebody has frozen a slice." },
	{ "service_outside", PROBLEM_CRITICAL, "package", TAKEOVER_DOUBTFUL, 0,
	  "{object} could run twice",
	  "Stop what runs outside the cluster, also its container, and find out who started it.",
	  "",
	  "A unit or agent of the package is active on a node where the package does not run." },
	{ "address_conflict", PROBLEM_CRITICAL, "package", TAKEOVER_UNAFFECTED, 0,
	  "Address {part} of {object} is in use twice",
	  "Remove the address from the other machine.", "",
	  "Clients may reach the wrong machine." },
	{ "address_missing", PROBLEM_WARNING, "package", TAKEOVER_UNAFFECTED, 0,
	  "Address {part} of {object} is missing on {node}",
	  "The cluster adds it again. Find out on {node} what removes it.",
	  "journalctl -t cmsrvassistd", "Something has removed the address from its interface." },
	{ "address_closed", PROBLEM_CRITICAL, "package", TAKEOVER_UNAFFECTED, 0,
	  "Address {part} of {object} is closed to all clients on {node}",
	  READ_LOG ", and repair that service. If the clients do not need the service, add "
	  "\"service_needed_by_clients no\" below its service_name, and restart the package.", "",
	  "The package has address_policy when_ready, and one of its services has been restarting "
	  "for 6 s or longer. The node drops the packets of the other services' clients, too." },
	{ "ip_source_failed", PROBLEM_WARNING, "package", TAKEOVER_UNAFFECTED, PROBLEM_LASTING,
	  "{object} does not send from {part} on {node}, in spite of ip_source",
	  "Check that the kernel of {node} has CONFIG_CGROUP_BPF, and that no security policy "
	  "keeps cmsrvassistd from loading BPF programs. Then restart the package.", "",
	  "The node could not set the source address, so the package sends from the node's own." },
	{ "storage_failed", PROBLEM_CRITICAL, "package", TAKEOVER_UNAFFECTED, 0,
	  "Storage {part} of {object} is down", READ_LOG ", and check the disks.", "",
	  "The package runs, but a file system, volume group or disk of it has failed." },
	{ "storage_unavailable", PROBLEM_WARNING, "package", TAKEOVER_DOUBTFUL, PROBLEM_SLOW,
	  "Storage of {object} has a fault on {part}",
	  "Check the disks, and the paths to them from {part}.", "",
	  "One of the package's nodes cannot read all of its disks." },
	{ "isolation_disk_slow", PROBLEM_WARNING, "package", TAKEOVER_UNAFFECTED, 0,
	  "A slow disk of {object} may reset {part} in an outage, in spite of ISOLATION_TIMEOUT",
	  "Use disks with reservations, or raise MEMBER_TIMEOUT.", "",
	  "The node's gates shut only after the writes to this unreserved disk have ended. The "
	  "disk was too slow for that. The remedy names the value to set." },
	{ "guest_io_error", PROBLEM_CRITICAL, "package", TAKEOVER_UNAFFECTED, 0,
	  "Guest {part} is paused on {node} by an I/O error",
	  "Free some space on the disk's storage, or repair it. The cluster then resumes the "
	  "guest. To see the disk's file, run this on {node}.", "virsh domblklist {part}",
	  "QEMU has paused the guest instead of passing the error on, so no write is lost." },
	{ "guest_hangs", PROBLEM_CRITICAL, "package", TAKEOVER_UNAFFECTED, 0,
	  "The QEMU of guest {part} hangs on {node}",
	  "Check its storage. If the guest does not recover, power it off on {node}; the cluster "
	  "treats that like a crash.", "virsh destroy {part}",
	  "libvirt answers, but has been waiting for QEMU for at least 15 s." },
	{ "guest_storage_lost", PROBLEM_CRITICAL, "package", TAKEOVER_DOUBTFUL, 0,
	  "Guest {part} has lost its storage on {node}",
	  "Repair the file server, or the connection of {node} to it; see guest-problems.rst.", "",
	  "The file system of one of the guest's images returns errors, or has not answered for "
	  "5 s." },
	{ "guest_image_missing", PROBLEM_CRITICAL, "package", TAKEOVER_DOUBTFUL, 0,
	  "The image {part} of {object} is gone on {node}",
	  "Mount its file system again, or give the file its name back. If the file was deleted, "
	  "do not halt the guest before you have saved the disk with virsh blockcopy.", "",
	  "An image or backing file of a running guest was deleted, renamed or unmounted." },
	{ "guest_network_lost", PROBLEM_CRITICAL, "package", TAKEOVER_UNAFFECTED, 0,
	  "The guest of {object} has lost a network on {node}",
	  "Repair {part} on {node}, or move the package to a node where {part} works.", "",
	  "A bridge or interface that the guest uses is missing or down, or has no working "
	  "uplink." },
	{ "guest_paused", PROBLEM_WARNING, "package", TAKEOVER_UNAFFECTED, 0,
	  "Guest {part} is paused on {node}", "Resume it on {node}.", "virsh resume {part}",
	  "No I/O error has caused the pause, so the cluster does not resume the guest." },
	{ "guest_unwatched", PROBLEM_WARNING, "package", TAKEOVER_UNAFFECTED, 0,
	  "Guest {part} cannot be monitored or migrated on {node}",
	  "Restart libvirt's daemon on {node}, libvirtd or virtqemud. The guests keep running.",
	  "systemctl restart libvirtd",
	  "libvirt has not answered two monitors in a row. The cluster still notices if QEMU "
	  "ends." },
	{ "guest_image_local", PROBLEM_WARNING, "package", TAKEOVER_DOUBTFUL, PROBLEM_LASTING,
	  "{object} writes to {part}, which only {node} has",
	  "Move the image to shared storage with virsh blockcopy, or merge an overlay with virsh "
	  "blockcommit.", "", "Another node could not boot the guest with its present data." },
	{ "guest_state_behind", PROBLEM_WARNING, "package", TAKEOVER_DOUBTFUL, PROBLEM_SLOW,
	  "Guest {part} might not boot elsewhere as it runs on {node}",
	  "Remove the cause. {node} keeps trying to store and send the guest's state.", "",
	  "The guest's newest definition, UEFI variables or TPM have not reached another node." },
	{ "guest_cannot_migrate", PROBLEM_WARNING, "package", TAKEOVER_UNAFFECTED, 0,
	  "Guest {part} cannot migrate live",
	  "Remove the obstacle. Or set live_migration no, so that a move shuts the guest down.", "",
	  "The package has live_migration yes, but libvirt would refuse to migrate the guest." },
	{ "guest_medium_missing", PROBLEM_WARNING, "package", TAKEOVER_UNAFFECTED, 0,
	  "The guest of {object} runs on {node} with an empty drive {part}",
	  "Put the file on {node}, or remove the medium from the guest's definition.", "",
	  "The guest's definition names a CD or floppy that its node lacks." },
	{ "guest_degraded", PROBLEM_WARNING, "package", TAKEOVER_UNAFFECTED, 0,
	  "The guest of {object} is degraded on {node}", "For more, read " LOG " on {node}.", "",
	  "The agent reports another problem, for example that the guest was migrated by hand." },
	{ "standby_not_ready", PROBLEM_WARNING, "package", TAKEOVER_UNFIT, 0,
	  "{object} could not start on {part}",
	  "Fix this on {part}; cmsync on another node copies a missing script. Then check again.",
	  "cmcheckconf",
	  "The checks of cmcheckconf, which each member runs by itself, have found an error: a "
	  "missing script, a disk that is not visible, a missing unit, or the like. Or the "
	  "package's last start on that node has failed." },
	{ "standby_differs", PROBLEM_WARNING, "package", TAKEOVER_UNAFFECTED, 0,
	  "{object} would start differently on {part}",
	  "Run cmsync -p {object} on the node that has the right version.", "",
	  "A script, module or unit of the package, or the number of a user or group that uses its "
	  "files, differs from that on the node where the package runs." },
	{ "move_waits", PROBLEM_WARNING, "package", TAKEOVER_UNAFFECTED, 0,
	  "the automatic move of {object} to {part} waits",
	  "Run cmsync -p {object} on the node that has the right version.", "",
	  "A failback or prefer_away_from would move the package, but the files of that node "
	  "differ from those where it runs, or cannot be compared. The move follows by itself when "
	  "they agree. A failover does not wait." },
	{ }
};
