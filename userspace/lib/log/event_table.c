// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Every event, here and in event_table_packages.c. From here come the fields of the journal,
 * its catalog and events.rst (cmlogd --messages writes that; a test compares).
 * An identifier stays as it is for ever; a new event gets one of `systemd-id128 new`.
 * LOG_CRIT makes journald write all that it has to disk: for the last words of a node.
 */
#include "event.h"

#include <stddef.h>
#include <syslog.h>

/* what, id, priority; keys; subject; cause; remedy ("": none is needed) */
static const struct event_kind event_kinds[] = {
	{ .group = "Cluster membership" },
	{ "peer-heard", "6b18b9fad8504a17a8115661a3fc0e0f", LOG_INFO,
	  "peer, incarnation",
	  "@TOCSIN_NODE@ receives heartbeats from node @TOCSIN_PEER@",
	  "Heartbeats from that node arrive again, or for the first time.", "", NULL },
	{ "peer-silent", "7c8ee207118f42beb6000cfaf5062371", LOG_INFO,
	  "peer, incarnation, age_ns",
	  "@TOCSIN_NODE@ receives no heartbeats from node @TOCSIN_PEER@",
	  "No heartbeat arrived on any path for half of MEMBER_TIMEOUT. That node has lost power, "
	  "hangs, is cut off from the network, or gets no CPU time. The other members agree on a "
	  "membership without it, unless it returns in time.",
	  "Check that node's console and its switch ports. tocsin why shows what happened next.",
	  NULL },
	{ "peer-gasp", "a7984711f83c40a5bd82978ebdc0c881", LOG_INFO,
	  "peer, incarnation",
	  "Node @TOCSIN_PEER@ reported that it is going down",
	  "That node's kernel sent its last words: a panic, a reset by the safety timer, or a "
	  "shutdown. The other nodes need not wait for its lease to expire.",
	  "When the node is back, run cmcrash on its crash dump.", NULL },
	{ "session-lost", "5d0c8f3b7a2e4c61b9f41e6a83d27c05", LOG_INFO,
	  "peer",
	  "@TOCSIN_NODE@ receives heartbeats from node @TOCSIN_PEER@, but has no TCP session with "
	  "it",
	  "Heartbeats (UDP) pass between the two nodes, but TCP port 5300 does not. If one of them "
	  "is the coordinator, no package can start, halt or move. After 20 s one node withdraws, "
	  "if the others can continue without it.",
	  "Look for a firewall between the nodes.", NULL },
	{ "withdraws", "c27e94a1d6b84f0fa35b7c108e4f92d3", LOG_INFO,
	  "members",
	  "@TOCSIN_NODE@ withdraws from the cluster: it has no TCP sessions with other members",
	  "Other members have sessions with each other, and asked this node to withdraw. The key "
	  "members is their number. This node halts its packages and leaves. The others treat it "
	  "as failed.",
	  "Open TCP port 5300 between the nodes. The node then rejoins automatically.", NULL },
	{ "disk-failed", "e83b5a1c47d24f96a0c2791db6f4358e", LOG_INFO,
	  "peer",
	  "Node @TOCSIN_PEER@ cannot write to /var/lib/tocsin",
	  "That node's disk is read-only, has failed or hangs, so the node cannot vote. The node "
	  "withdraws as soon as the quorum and all packages can do without it.",
	  "Repair that file system; see tocsin help node_disk_failed.", NULL },
	{ "duplicate", "9a41b7e05c3d4f28864be2d19f70a6c3", LOG_INFO,
	  "peer, mac",
	  "Two machines claim to be node @TOCSIN_PEER@",
	  "The machine with this hardware address has the node's identity or one of its addresses: "
	  "a clone, a restored backup, or a mistake. The node that ran first continues and defends "
	  "its addresses.",
	  "Disconnect that machine from the cluster's networks.", NULL },
	{ "membership", "1f21158564b24aa9aea2b529ea627617", LOG_INFO,
	  "reason, peer, a, b, text",
	  "Membership on @TOCSIN_NODE@: @TOCSIN_TEXT@",
	  "A step of the membership protocol. The key reason is the step's number. The meaning of "
	  "the keys a and b depends on the step.", "", NULL },
	{ "quorum-asked", "bdc130e8d3044506a58e993613e90e61", LOG_INFO,
	  "epoch, lun",
	  "@TOCSIN_NODE@ asks the quorum server for its vote",
	  "Exactly half of the members are left. The quorum server decides which half continues. "
	  "If the key lun is 1, the node asks a lock LUN instead of a quorum server.", "", NULL },
	{ "quorum-answered", "7804d6a7159c4d28b43798edcc17de19", LOG_INFO,
	  "epoch, answer, newest, lun",
	  "The quorum server's answer to @TOCSIN_NODE@: @TOCSIN_ANSWER@",
	  "The key answer is granted (this half of the cluster continues), refused (the other half "
	  "asked first) or unknown (the quorum server has lost its state and must not vote yet). "
	  "If the key lun is 1, the answer comes from a lock LUN.",
	  "If the answer is refused, this node resets itself, as intended. If the answer is "
	  "unknown, see tocsin help quorum_server_down.", NULL },
	{ "no-quorum", "a1f97a0a6feb40a58281d009d21eb810", LOG_INFO,
	  "votes, members",
	  "@TOCSIN_NODE@ cannot form a cluster: @TOCSIN_VOTES@ of @TOCSIN_MEMBERS@ members "
	  "agree",
	  "This node has no quorum. Its kernel isolates or resets it when its lease expires.",
	  "Check the network between the nodes: cables and switches. Run tocsin status -v on a "
	  "node of the other side.", NULL },
	{ "evicted", "97977c0fddc649ccb06a19697425ade0", LOG_CRIT,
	  "peer, epoch",
	  "@TOCSIN_NODE@ was evicted: node @TOCSIN_PEER@ reports a membership without it",
	  "The other nodes received no heartbeats from this node for too long and formed a "
	  "membership without it, although it was still running. It resets itself, unless it "
	  "runs nothing or can end its packages (purge-begin).",
	  "Look for a network failure, an overloaded host or a paused virtual machine.", NULL },
	{ "split-brain", "cc32ffca6c3948d2a4cfa0f5e7eff46d", LOG_CRIT,
	  "peer, incarnation, epoch",
	  "@TOCSIN_NODE@ and @TOCSIN_PEER@ have run as two clusters",
	  "Each side had taken the other for switched off, so packages may have run twice. The "
	  "sides hear each other again, and one of them is reset.",
	  "Check the packages' data. Find out which fence device, lock LUN or use of "
	  "--powered-off let both sides go on.", NULL },
	{ "isolated", "ad6777b629d24c6fb0038e44589c5e9d", LOG_CRIT,
	  "mode, timeout_ns",
	  "@TOCSIN_NODE@ has no quorum, and waits for it",
	  "The node's lease has ended, and the node waits up to ISOLATION_TIMEOUT. The key mode is "
	  "gates (its packages are frozen and cut off from clients and shared disks) or idle (the "
	  "node runs nothing).",
	  "Repair the heartbeat networks.", NULL },
	{ "purge-begin", "3265696ea3d84f9693757212dcfa781e", LOG_CRIT,
	  "why",
	  "@TOCSIN_NODE@ is out of the cluster, and ends its packages: @TOCSIN_WHY@",
	  "The node was cut off for too long, and other nodes may have taken over its packages. It "
	  "kills them behind its shut gates. It is reset if that fails.",
	  "Check the heartbeat networks.", NULL },
	{ "purge-end", "d67686ac792c4cf8bc614a5c4e99315a", LOG_NOTICE,
	  "took_ns",
	  "@TOCSIN_NODE@ has ended its packages, and joins again without a reset",
	  "No process, address or connection of the packages is left. The gates open, and cmcld "
	  "restarts.",
	  "tocsin why shows where the packages run now.", NULL },
	{ "isolation-over", "bc5e23acb57b40f0a15ef58c6c86d05e", LOG_INFO,
	  "outage_ns",
	  "@TOCSIN_NODE@ has a quorum again after @TOCSIN_OUTAGE_NS@ ns",
	  "The node's packages reach clients and disks again, and continue without a restart.",
	  "Find out why all heartbeat networks failed together.", NULL },
	{ "lease-at-risk", "59fba983e3484116822e988878fc0f96", LOG_CRIT,
	  "lease, left_ns",
	  "@TOCSIN_NODE@ is about to be isolated or reset: its @TOCSIN_LEASE@ lease expires in "
	  "@TOCSIN_LEFT_NS@ ns",
	  "Three quarters of the lease have passed. The key lease is quorum (no majority "
	  "acknowledges this node's heartbeats) or safety (cmcld got no CPU time). The kernel "
	  "resets the node when the lease expires, unless the node can wait for a quorum "
	  "(ISOLATION_TIMEOUT).",
	  "For the quorum lease, check the network. For the safety lease, look for a real-time "
	  "process or an overloaded host.", NULL },
	{ "takes-part", "656a0d4f9ee04cc4bd1a62b203118ab8", LOG_INFO,
	  "incarnation",
	  "cmcld on @TOCSIN_NODE@ has started and is looking for the cluster",
	  "cmcld sends heartbeats, and joins or forms a cluster.", "", NULL },
	{ "last-alive", "e76114b7e86b45659cb2cd84738ca04a", LOG_INFO,
	  "wall_us, mark_ns",
	  "The former cmcld on @TOCSIN_NODE@ was last alive at @TOCSIN_WALL_US@",
	  "cmcld writes the time to its disk every 2 s, so that an outage of all nodes can be "
	  "dated. The key wall_us has that time in microseconds since 1970, and the key mark_ns "
	  "has it on the clock of the leases.", "", NULL },
	{ "accepted", "3cb30b29bd13428abe42ae0e23ff86a5", LOG_INFO,
	  "epoch, hash, ballot, result",
	  "The kernel of @TOCSIN_NODE@ has accepted a membership",
	  "A step of the membership protocol. The key result is 0, or a negative error number.",
	  "", NULL },
	{ "armed", "189d30d3cfd748e1b7d86b1f127d8087", LOG_INFO,
	  "incarnation",
	  "The safety timer of @TOCSIN_NODE@ is armed",
	  "From now on its kernel resets the node when a lease expires.", "", NULL },
	{ "disarmed", "c9a92bae9ac84c13ac8ffa49eefb5f6f", LOG_INFO,
	  "result",
	  "The safety timer of @TOCSIN_NODE@ is disarmed",
	  "The node has left the cluster, or has ended its packages after an exclusion. The key "
	  "result is 0, or a negative error number.", "", NULL },
	{ "view-installed", "e3294c404bfd4f07aa40b2863855fc3c", LOG_INFO,
	  "epoch, hash, coordinator, members",
	  "New cluster membership: @TOCSIN_MEMBERS@",
	  "The members have agreed. Coordinator @TOCSIN_COORDINATOR@ decides where packages "
	  "run.", "", NULL },
	{ "view-origin", "1fc3bb1284384f80ba03da28c9ede7c0", LOG_INFO,
	  "cluster, empty, timeout_ns",
	  "The new membership belongs to cluster @TOCSIN_CLUSTER@",
	  "The key empty is 1 if the new membership inherits no state, as when the cluster forms. "
	  "The key timeout_ns is MEMBER_TIMEOUT.", "", NULL },
	{ "excluded", "89463d767a464a899aa3f8383e8c1f8f", LOG_INFO,
	  "epoch, peer, incarnation, clean, wait_ns, asked, back, tie",
	  "A membership of node @TOCSIN_PEER@ has ended",
	  "That node has left or failed. The key clean is 1 if it left cleanly. Otherwise its "
	  "packages start elsewhere only after the takeover wait (the key wait_ns): by then its "
	  "own kernel has isolated or reset it. The key asked is 1 if the node had announced that "
	  "it would leave. The key back is 1 if the node is a member again: the event is then "
	  "about its earlier incarnation. The key tie is 1 if the two members relied on power to "
	  "break a tie: that node may then have run its packages until it was switched off.",
	  "Run tocsin why to see what happened to the node. It rejoins by itself.", NULL },
	{ "fence-begin", "eb14c70690dd439c86d75bad8dc04f64", LOG_WARNING,
	  "peer, incarnation, tie",
	  "@TOCSIN_NODE@ begins to switch node @TOCSIN_PEER@ off",
	  "That node has fallen silent without last words, and has a fence device. If the key tie "
	  "is 1, the two were the only members, and only one of them can go on.", "", NULL },
	{ "fence-off", "7c21878b2e954eaaaa7953d9a4123619", LOG_WARNING,
	  "peer, agent, took_ns, was_off",
	  "@TOCSIN_AGENT@ confirms that node @TOCSIN_PEER@ is off",
	  "That node can write nothing any more. If the key was_off is 1, the agent found it off.",
	  "Run tocsin why to see what happened to the node.", NULL },
	{ "fence-failed", "0fa7c085c06340c38254fc285dcedcac", LOG_ERR,
	  "peer, took_ns, waits, devices, why",
	  "Node @TOCSIN_PEER@ could not be switched off",
	  "All its fence devices have failed, or it has none. If the key waits is 1, its packages "
	  "are not taken over until it is off. Otherwise the takeover relies on its lease.",
	  "Repair the device. tocsin status -v says how to go on without it.", NULL },
	{ "fence-vouched", "312144e4189a47bcb8f24cbc92a642fe", LOG_WARNING,
	  "peer",
	  "The administrator states that node @TOCSIN_PEER@ is off",
	  "cmruncl --powered-off has ended the wait for that node's fence device.", "", NULL },
	{ "fence-on", "aa9f1ca7cb86409ebc4956f1ae8605df", LOG_INFO,
	  "peer, agent",
	  "@TOCSIN_NODE@ has switched node @TOCSIN_PEER@ on again",
	  "The takeover wait for that node is over. It rejoins after it has booted.", "", NULL },
	{ "fence-device-down", "999080d616d04bdda70bc8bfc4858fa4", LOG_WARNING,
	  "peer, agent, why",
	  "Fence device @TOCSIN_AGENT@ of node @TOCSIN_PEER@ fails",
	  "A check has failed, or has said that the running node is off.",
	  "Check the network to the device, and its FENCE_PARAM lines.", NULL },
	{ "fence-device-up", "bac922f4fb314a36aa9662f05b80c1b9", LOG_INFO,
	  "peer, agent",
	  "Fence device @TOCSIN_AGENT@ of node @TOCSIN_PEER@ works again",
	  "It has said that the node is on.", "", NULL },
	{ "node-safe", "78ebcd6768854e0ab2eab347086c0928", LOG_INFO,
	  "peer, incarnation",
	  "The takeover wait for node @TOCSIN_PEER@ is over",
	  "That node is down, or its own kernel has isolated or reset it by now. Its packages can "
	  "start elsewhere, except those that a package-wait event names.", "", NULL },
	{ "package-wait", "bb020a5f4a7c49e597a76ab232ffb7fb", LOG_INFO,
	  "package, peer, wait_ns, why",
	  "Package @TOCSIN_PACKAGE@ needs the full takeover wait",
	  "Node @TOCSIN_PEER@ is down, but storage may still have that node's writes in a queue. "
	  "The key wait_ns says how much longer the package waits.", "", NULL },
	{ "left", "dc00872e81be4011bb72c5c536925d89", LOG_INFO,
	  "incarnation, asked, purged",
	  "@TOCSIN_NODE@ has left the cluster",
	  "The node is no longer a member. The key asked is 1 after cmhaltnode, cmhaltcl or a "
	  "shutdown. The key is 0 if cmcld restarts on purpose, in order to join the cluster "
	  "again. The key purged is 1 after purge-end.", "", NULL },
	{ "toc-request", "77dbaa2856154b3e95cc00dbaea1107c", LOG_CRIT,
	  "why, text",
	  "@TOCSIN_NODE@ resets itself now: @TOCSIN_WHY@",
	  "A package with fail-fast has failed, or the membership protocol requires the reset. If "
	  "the key why is purge-failed, the key text says what has kept the excluded node from "
	  "ending its packages.",
	  "Run cmcrash on the crash dump.", NULL },
	{ "watchdog-has-reset", "d336249494664ce383fe4293fa773767", LOG_INFO,
	  "device",
	  "The hardware watchdog reset @TOCSIN_NODE@ before this boot",
	  "The kernel itself had stopped, so the safety timer could not act.",
	  "Check for hardware faults and firmware updates. On a virtual machine, read the "
	  "hypervisor's log.", NULL },
	{ "late", "5b7f33a7fb6f43c9bf34477344482109", LOG_INFO,
	  "late_ns",
	  "cmcld on @TOCSIN_NODE@ could not run for @TOCSIN_LATE_NS@ ns",
	  "A real-time process or an overloaded host kept cmcld from the CPU.",
	  "tocsin check -v prints a MEMBER_TIMEOUT that fits.", NULL },
	{ "kernel-waited", "df2786e0f17f407d923cf87a20b53c6d", LOG_INFO,
	  "wait_ns",
	  "The kernel kept cmcld on @TOCSIN_NODE@ waiting for @TOCSIN_WAIT_NS@ ns",
	  "Requests to the kernel module took this long since cmcld's real-time thread last "
	  "renewed the leases. Another thread renewed them meanwhile.",
	  "Look for other programs that configure the network on that node, and read journalctl "
	  "-k.", NULL },
	{ .group = "Requests by administrators" },
	{ "request", "56bbfa6d0b1e4c8fa69bdd962f92d368", LOG_INFO,
	  "op, user, host, code",
	  "@TOCSIN_USER@ on @TOCSIN_HOST@ requested @TOCSIN_OP@",
	  "A command, cmomd or the web page requested a change. The key code is 0 on success, "
	  "otherwise the error number. The previous line in the journal has the details.",
	  "", NULL },
	{ 0 },
};

const struct event_kind *event_kind_next(const struct event_kind *kind)
{
	static const size_t last = sizeof(event_kinds) / sizeof(event_kinds[0]) - 1;

	if (!kind)
		return event_kinds;
	if (++kind == &event_kinds[last])
		return event_package_kinds;
	return kind->what || kind->group ? kind : NULL;
}
