// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The table of the status document. A released field keeps its name, type and meaning.
 * An object is defined before the object that contains it, so the top level is at the end.
 */
#include "status_table.h"

#define INTEGER		STATUS_INTEGER
#define NUMBER		STATUS_NUMBER
#define STRING		STATUS_STRING
#define BOOLEAN		STATUS_BOOLEAN
#define OR_NULL		STATUS_NULL
#define LIST		STATUS_LIST
#define OPTIONAL	STATUS_OPTIONAL
#define OWN		STATUS_OWN

#define FIELD(name, type, meaning)		{ name, type, meaning, NULL }
#define PART(name, type, object, meaning)	{ name, STATUS_OBJECT | (type), meaning, &(object) }
#define FIELDS(...)				(const struct status_field[]){ __VA_ARGS__, { } }

/* ---- cluster ---- */

static const struct status_object waiting = { "waiting", FIELDS(
	FIELD("for", STRING, "The reason, in words."),
	FIELD("remedy", STRING, "What to do; empty if there is nothing to do."),
	FIELD("needs_upgrade", BOOLEAN | OPTIONAL, "The release of a member is too old."),
	FIELD("remaining_ns", INTEGER | OPTIONAL,
	      "Time until the wait ends by itself, if that is known.")
) };

#define REFUSAL	FIELD("refusal", STRING | OPTIONAL, \
		      "Why it answers, but would refuse its vote: `era`, `epoch` or `identity`.")

const struct status_object status_quorum_server = { "quorum_server", FIELDS(
	FIELD("name", STRING, "QS_HOST of the configuration."),
	FIELD("status", STRING, "`up` or `down`, as the answering node sees it."),
	FIELD("state", STRING,
	      "`running`, `refusing`, `access_denied`, `state_lost`, `cannot_write`, `too_old` or "
	      "`unknown`."),
	REFUSAL,
	FIELD("address", STRING, "The address at which it is reached."),
	FIELD("version", STRING, "Its release."),
	FIELD("why", STRING, "Why it is down."),
	FIELD("arbiter", BOOLEAN, "The current membership relies on it to break a tie."),
	FIELD("address_down", STRING | OPTIONAL,
	      "With QS_ADDR: an address at which it cannot be used while it is up, and why."),
	FIELD("space_low", STRING | OPTIONAL, "What is left on its disk, if that is little.")
) };

static const struct status_object lock_lun = { "lock_lun", FIELDS(
	FIELD("name", STRING, "CLUSTER_LOCK_LUN of the node that reports."),
	FIELD("status", STRING, "`up` or `down`, as that node sees it."),
	FIELD("state", STRING, "`running`, `refusing`, `state_lost` or `unknown`."),
	REFUSAL,
	FIELD("why", STRING, "Why it is down."),
	FIELD("arbiter", BOOLEAN, "The current membership relies on it to break a tie."),
	FIELD("latency_ns", INTEGER,
	      "The time of a read and a write: the third longest of the last minute."),
	FIELD("latency_limit_ns", INTEGER, "The longest such time that MEMBER_TIMEOUT allows.")
) };

static const struct status_object fencing = { "fencing", FIELDS(
	FIELD("policy", STRING, "FENCE_POLICY: `takeover`, `required` or `ties`."),
	FIELD("arbiter", BOOLEAN, "Each of two members goes on alone only when the other is off.")
) };

const struct status_object status_cluster = { "cluster", FIELDS(
	FIELD("name", STRING, "The name of the cluster."),
	FIELD("status", STRING, "`up`, `down`, `starting` or `unknown`."),
	FIELD("phase", STRING, "What the answering node is doing, in words."),
	FIELD("id", STRING, "The identifier of the cluster, hexadecimal."),
	FIELD("generation", INTEGER, "The generation of the configuration in use."),
	FIELD("epoch", INTEGER, "The number of the view. It grows with each change of members."),
	FIELD("coordinator", STRING | OR_NULL, "The node that decides about packages."),
	FIELD("interval_ns", INTEGER, "The time between two heartbeats."),
	FIELD("member_timeout_ns", INTEGER, "The silence after which a node is excluded."),
	FIELD("safety_timeout_ns", INTEGER,
	      "The time after which a node without a lease resets itself."),
	FIELD("installed_ns", INTEGER, "When the view was installed."),
	FIELD("stuck", STRING | OPTIONAL,
	      "Why a change of members does not end. No package starts or moves meanwhile."),
	FIELD("stuck_remedy", STRING | OPTIONAL,
	      "What to do, if the members only wait for missing nodes after an isolation."),
	PART("waiting", OPTIONAL, waiting, "What keeps the answering node from being a member."),
	PART("quorum_server", OPTIONAL, status_quorum_server,
	     "The quorum server, if one is configured."),
	PART("lock_lun", OPTIONAL, lock_lun, "The lock LUN, if one is configured."),
	PART("fencing", OPTIONAL, fencing, "Present with fence devices, or two members alone.")
) };

/* ---- nodes ---- */

const struct status_object status_interface = { "interface", FIELDS(
	FIELD("name", STRING, "The kernel's name of the interface."),
	FIELD("address", STRING, "One of its addresses. An interface is listed once for each."),
	FIELD("status", STRING, "`up`, `down`, or `unknown` if its node has not reported it."),
	FIELD("heartbeat", BOOLEAN, "Heartbeats use this address."),
	FIELD("subnet", STRING, "The address of its network."),
	FIELD("why", STRING | OPTIONAL, "Why it is down, if its node reports that."),
	FIELD("fault", STRING | OPTIONAL,
	      "The same for programs: `no_link`, `no_uplink`, `absent`, `port`, `disabled`, "
	      "`silent`, `no_address` or `no_route`."),
	FIELD("moved_to", STRING | OPTIONAL, "The standby interface that has the address now."),
	FIELD("dead_port", STRING | OPTIONAL,
	      "A failed port of its bond, or a failed uplink of its bridge."),
	FIELD("standby_status", STRING | OPTIONAL, "The status of that standby interface.")
) };

static const struct status_object standby = { "interface", FIELDS(
	FIELD("name", STRING, "The kernel's name of the interface."),
	FIELD("status", STRING, "`up`, `down` or `unknown`."),
	FIELD("why", STRING | OPTIONAL, "Why it is down."),
	FIELD("fault", STRING | OPTIONAL, "The same for programs, as for a primary interface."),
	FIELD("carries", STRING | OPTIONAL, "The primary interface whose addresses it has now."),
	FIELD("dead_port", STRING | OPTIONAL,
	      "A failed port of its bond, or a failed uplink of its bridge."),
	FIELD("covers", STRING | LIST, "The primary interfaces on its LAN.")
) };

static const struct status_object node_subnet = { "subnet", FIELDS(
	FIELD("name", STRING, "The address of the network."),
	FIELD("status", STRING, "`up` or `down` on this node."),
	FIELD("default_route", STRING | OPTIONAL,
	      "`missing` if the node has lost it, or lacks the one that another member has.")
) };

static const struct status_object frozen_package = { "frozen package", FIELDS(
	FIELD("name", STRING, "The name of the package."),
	FIELD("cgroup", STRING, "The directory of a cgroup that keeps it frozen.")
) };

const struct status_object status_path = { "path", FIELDS(
	FIELD("peer", STRING, "The node at the other end."),
	FIELD("path", INTEGER, "The number of the path."),
	FIELD("local", STRING, "The address of the answering node."),
	FIELD("remote", STRING, "The address of the peer."),
	FIELD("state", STRING, "`up`, `init` or `down`."),
	FIELD("rtt_ns", INTEGER, "The round-trip time."),
	FIELD("last_heard_ns", INTEGER, "The time since the last heartbeat arrived."),
	FIELD("lost", INTEGER, "The number of heartbeats that did not arrive."),
	FIELD("last_words", STRING | OPTIONAL,
	      "When the answering node sends last words on it: `reset` (by its safety timer), "
	      "`panic` (also at any other panic) or `none`."),
	FIELD("last_words_why", STRING | OPTIONAL, "Why it sends none.")
) };

static const struct status_object capacity = { "capacity", FIELDS(
	FIELD("name", STRING, "CAPACITY_NAME of the configuration."),
	FIELD("limit", NUMBER, "CAPACITY_VALUE of the node."),
	FIELD("used", NUMBER, "The sum of the weights of the packages on the node.")
) };

static const struct status_object node_resource = { "generic_resource", FIELDS(
	FIELD("name", STRING, "The name of the resource."),
	FIELD("value", INTEGER | STRING,
	      "`up`, `down` or `unknown`; the number of an extended resource."),
	FIELD("type", STRING | OPTIONAL,
	      "`simple` or `extended`. Only a resource of the cluster file has it."),
	FIELD("monitor", STRING | OPTIONAL,
	      "Its GENERIC_RESOURCE_CMD on this node: `running`, `restarting`, `failed`, `halted` "
	      "or `unknown`."),
	FIELD("restarts", INTEGER | OPTIONAL, "How often the monitor was restarted."),
	FIELD("max_restarts", INTEGER | STRING | OPTIONAL,
	      "GENERIC_RESOURCE_RESTART: a number, or `unlimited`.")
) };

static const struct status_object kept_out = { "kept_out", FIELDS(
	FIELD("cause", STRING, "`era`, `generation` or `content`."),
	FIELD("with", STRING, "The node that it differs from; a member, if there is one."),
	FIELD("generation", INTEGER, "The generation of its configuration."),
	FIELD("their_generation", INTEGER, "The generation that the other node uses.")
) };

static const struct status_object fence_device = { "fence_device", FIELDS(
	FIELD("name", STRING, "Its position among the node's devices: `1` or `2`."),
	FIELD("agent", STRING, "FENCE_AGENT of the configuration, without a directory."),
	FIELD("status", STRING,
	      "`up`, `down`, `wrong` (it says that a running node is off) or `unknown`. A node "
	      "does not check its own devices."),
	FIELD("why", STRING | OPTIONAL, "Why it is not up."),
	FIELD("stop_ns", INTEGER | OPTIONAL,
	      "The time from a request until the machine stands still, as its drill has measured."),
	FIELD("measured", BOOLEAN, "It has passed `cmdrill --fence`; otherwise it is not used.")
) };

const struct status_object status_node = { "node", FIELDS(
	FIELD("name", STRING, "The name of the node."),
	FIELD("id", INTEGER, "Its number."),
	FIELD("status", STRING, "`up`, `down` or `unknown`."),
	FIELD("state", STRING,
	      "`running`, `halted`, `failed`, `reforming`, `joining` or `unknown`."),
	FIELD("incarnation", STRING, "Changes with each start of its cmcld; hexadecimal."),
	FIELD("connected", BOOLEAN, "The answering node has a session with it."),
	FIELD("no_session", STRING | LIST | OPTIONAL,
	      "The nodes that it hears but has no session with."),
	FIELD("duplicate", STRING | OPTIONAL,
	      "The hardware address of another machine that claims to be this node."),
	FIELD("too_old", STRING | OPTIONAL,
	      "The release of its cmcld, if the answering node refuses that as too old."),
	PART("kept_out", OPTIONAL, kept_out,
	     "Why it may not join. The members report that, and the node itself."),
	PART("fence_devices", LIST | OPTIONAL, fence_device,
	     "Its fence devices, as the answering node sees them."),
	FIELD("fencing", STRING | OPTIONAL,
	      "`pending` while a takeover waits until it is off, and `blocked` if its devices have "
	      "failed to switch it off. `left_off`: it is off, and will not be switched on."),
	FIELD("fencing_why", STRING | OPTIONAL, "Why it is `blocked` or `left_off`."),
	FIELD("standby", BOOLEAN | OPTIONAL, "True while it is in standby, and takes no package."),
	FIELD("safe_waiting", BOOLEAN, "It is excluded, but may still be alive."),
	FIELD("version", STRING | OPTIONAL, "The release of its cmcld, while that runs."),
	FIELD("installed_version", STRING | OPTIONAL | STATUS_DERIVED,
	      "The release that is installed on it, if that differs. `cmviewcl -v` and "
	      "`cmom version` add it."),
	FIELD("silence_cost", STRING | OPTIONAL | STATUS_DERIVED,
	      "What it would cost if this member were cut off until the others go on: `none`, "
	      "`move` (of its packages), `reset` or `power_off`. A node that runs packages is also "
	      "reset after ISOLATION_TIMEOUT, or if it was paused. `cmviewcl -v` adds it."),
	FIELD("silence_why", STRING | OPTIONAL | STATUS_DERIVED, "The reason for that cost."),
	FIELD("site", STRING | OPTIONAL, "Its SITE."),
	PART("capacities", LIST | OPTIONAL, capacity, "Its capacities."),
	PART("interfaces", LIST, status_interface, "The addresses of its interfaces."),
	PART("standbys", LIST | OPTIONAL, standby, "Its standby interfaces."),
	PART("subnets", LIST | OPTIONAL, node_subnet, "Its subnets, once it has reported them."),
	PART("paths", LIST, status_path,
	     "The heartbeat paths to it, as the answering node sees them."),
	FIELD("attributes_unsaved", STRING | OPTIONAL,
	      "Why it cannot write its file of attributes. Only the answering node has it."),
	FIELD("disk_fault", STRING | OPTIONAL,
	      "Why it cannot write its votes. After it has left, this stays until it is heard "
	      "again."),
	FIELD("unwritable", STRING | OPTIONAL,
	      "A directory of Tocsin that is read-only or hangs. Only the answering node has it."),
	FIELD("large_packets_lost", STRING | OPTIONAL,
	      "An address of it that the answering node reaches only with small packets."),
	FIELD("low_space", STRING | OPTIONAL,
	      "File systems that are nearly full. Only the answering node has it."),
	PART("frozen", LIST | OPTIONAL, frozen_package,
	     "Packages that are still frozen after an isolation. Only the answering node has it."),
	PART("generic_resources", LIST | OPTIONAL, node_resource,
	     "The values of the generic resources on it.")
) };

/* ---- packages ---- */

const struct status_object status_service = { "service", FIELDS(
	FIELD("name", STRING, "The name of the service."),
	FIELD("status", STRING,
	      "`up`, `down`, `restarting` (not up again yet, or it keeps failing) or `unknown`."),
	FIELD("max_restarts", INTEGER | STRING, "A number, or `unlimited`."),
	FIELD("restarts", INTEGER, "How often it was restarted in this run."),
	FIELD("failed", BOOLEAN, "Its failure caused the package's state.")
) };

static const struct status_object address = { "ip_address", FIELDS(
	FIELD("subnet", STRING, "The address of its network."),
	FIELD("address", STRING, "The relocatable address."),
	FIELD("status", STRING, "`up`, `down`, `missing`, `conflict`, `closed` or `unknown`."),
	FIELD("why", STRING | OPTIONAL, "The reason for `missing`, `conflict` or `closed`."),
	FIELD("closed_long", BOOLEAN | OPTIONAL,
	      "With `closed`: a service of the running package has kept it closed for 6 s."),
	FIELD("source_error", STRING | OPTIONAL, "Why ip_source has no effect.")
) };

static const struct status_object storage = { "storage", FIELDS(
	FIELD("kind", STRING,
	      "`drbd`, `raid`, `luks`, `volume_group`, `disk`, `tape_drive` or `file_system`."),
	FIELD("name", STRING, "Its name in the package file."),
	FIELD("status", STRING, "`up`, `down` or `unknown`."),
	FIELD("directory", STRING | OPTIONAL, "The mount point of a file system.")
) };

static const struct status_object package_node = { "node", FIELDS(
	FIELD("name", STRING, "The name of the node."),
	FIELD("order", INTEGER, "Its position in the package's list, from 0."),
	FIELD("switching", BOOLEAN, "The package may start on this node."),
	FIELD("expires", BOOLEAN | OPTIONAL,
	      "True if a failure has disabled switching, and failure_timeout will enable it."),
	FIELD("on_purpose", BOOLEAN | OPTIONAL, "True if a command has disabled switching."),
	FIELD("until", STRING | OPTIONAL,
	      "What enables switching again: `retry`, `failure_timeout` or `command`. Absent while "
	      "that depends on a start or halt that is under way."),
	FIELD("error", STRING | OPTIONAL, "The error of the failure that has disabled switching."),
	FIELD("current", BOOLEAN, "The package is on this node."),
	FIELD("unready", STRING | OPTIONAL,
	      "Why this member is not ready: `check`, `start` or `replica`, as in failover."),
	FIELD("storage", STRING | OPTIONAL,
	      "`down`, or `degraded` if the node lacks a disk but could start the package."),
	FIELD("storage_why", STRING | OPTIONAL, "The storage fault that the node reports."),
	FIELD("storage_latency_ns", INTEGER | OPTIONAL,
	      "The highest recent latency of the run's unreserved storage. Present only if it "
	      "exceeds half the takeover's margin. A takeover waits for twice this time."),
	FIELD("gate_latency_ns", INTEGER | OPTIONAL,
	      "The highest recent latency of the run's disks whose writes must end before the "
	      "node's gates shut. Present only if it has such a disk.")
) };

static const struct status_object monitored_subnet = { "monitored_subnet", FIELDS(
	FIELD("name", STRING, "The address of the network.")
) };

static const struct status_object package_resource = { "generic_resource", FIELDS(
	FIELD("name", STRING, "The name of the resource."),
	FIELD("status", STRING,
	      "`up`, `down` or `unknown` on the package's node, else on the answering node."),
	FIELD("evaluation_type", STRING, "`before_package_start` or `during_package_start`."),
	FIELD("up_criteria", STRING | OPTIONAL, "As in the package file."),
	FIELD("obstacle", STRING | OPTIONAL,
	      "The first member on which it prevents a start, as in `down on n2`.")
) };

static const struct status_object dependency = { "dependency", FIELDS(
	FIELD("name", STRING, "The name of the dependency."),
	FIELD("package", STRING, "The package that it refers to."),
	FIELD("condition", STRING, "`UP` or `DOWN`."),
	FIELD("location", STRING, "dependency_location of the package file."),
	FIELD("satisfied", BOOLEAN, "The condition holds.")
) };

static const struct status_object start_after = { "start_after", FIELDS(
	FIELD("name", STRING, "The name of the other package."),
	FIELD("awaited", BOOLEAN, "The start of this package waits for it now.")
) };

static const struct status_object preference = { "preference", FIELDS(
	FIELD("name", STRING, "The name of the other package."),
	FIELD("prefer", STRING, "`with` or `away_from`.")
) };

static const struct status_object weight = { "weight", FIELDS(
	FIELD("name", STRING, "The name of the capacity."),
	FIELD("value", NUMBER, "The package's weight.")
) };

static const struct status_object instance = { "instance", FIELDS(
	FIELD("name", STRING, "The name of the node."),
	FIELD("status", STRING, "As for a package."),
	FIELD("state", STRING, "As for a package."),
	FIELD("why", STRING, "The reason for the state, in a sentence."),
	FIELD("run", INTEGER, "The number of the run."),
	FIELD("restarts", INTEGER, "The restarts of all its services in this run."),
	FIELD("changed_since_start", BOOLEAN | OPTIONAL, "As for a package."),
	FIELD("change_undone", BOOLEAN | OPTIONAL, "As for a package."),
	FIELD("role", STRING | OPTIONAL,
	      "Of a replica: `primary`, `replica`, `changing` (between the two) or `stopped`."),
	FIELD("score", INTEGER | OPTIONAL | OR_NULL,
	      "Of a replica: the highest is promoted; one that is negative or null never is."),
	FIELD("replica_state", STRING | OPTIONAL,
	      "What its agent says that the replica does, such as `streaming` or `copying`."),
	FIELD("detail", STRING | OPTIONAL, "A few more words about that."),
	FIELD("timeline", INTEGER | OPTIONAL, "The timeline of the replica's data."),
	FIELD("lag_bytes", INTEGER | OPTIONAL, "How far the replica is behind the primary."),
	FIELD("progress_percent", INTEGER | OPTIONAL, "How much of a copy is done."),
	FIELD("degraded", STRING | OPTIONAL, "Why its agent reports the replica as degraded."),
	FIELD("critical", BOOLEAN | OPTIONAL, "True if its agent calls that problem critical."),
	FIELD("next", STRING | OPTIONAL, "As for a package."),
	FIELD("next_node", STRING | OPTIONAL, "As for a package."),
	FIELD("error", STRING | OPTIONAL, "As for a package."),
	FIELD("error_node", STRING | OPTIONAL, "As for a package."),
	FIELD("awaited_probe", STRING | OPTIONAL, "As for a package."),
	FIELD("waits", STRING | OPTIONAL, "Why it does not start or halt now.")
) };

const struct status_object status_drill = { "drill", FIELDS(
	FIELD("result", STRING,
	      "Of the last drill: `passed`, `data_not_tested` if it has passed without `--write` "
	      "and `--read`, `failed`, `interrupted`, or `unfinished` if it is under way or was "
	      "cut off."),
	FIELD("time_us", INTEGER, "When it got that result, in microseconds since 1970."),
	FIELD("passed_us", INTEGER | OPTIONAL, "When a drill last passed."),
	FIELD("changed", BOOLEAN | OPTIONAL,
	      "The configuration of the package or of its replicas differs from that time."),
	FIELD("data_tested", BOOLEAN | OPTIONAL,
	      "That drill has read its writes back. No drill of 0.6 or earlier has."),
	FIELD("client", BOOLEAN | OPTIONAL, "That drill had a client."),
	FIELD("reset", BOOLEAN | OPTIONAL, "That drill reset a node."),
	FIELD("skipped", INTEGER | OPTIONAL, "How many steps that drill skipped."),
	FIELD("skipped_steps", STRING | LIST | OPTIONAL, "Each of those steps, with the reason."),
	FIELD("checked", STRING | OPTIONAL, "What that drill has checked, in sentences."),
	FIELD("warnings", STRING | LIST | OPTIONAL,
	      "Its warnings, such as of a port that a node lacks.")
) };

const struct status_object status_package = { "package", FIELDS(
	FIELD("name", STRING, "The name of the package."),
	FIELD("description", STRING, "As in the package file."),
	FIELD("type", STRING, "`failover`, `multi_node` or `system_multi_node`."),
	FIELD("status", STRING,
	      "`up`, `down`, `restarting` (one of its services is), `starting`, `halting`, "
	      "`failing`, `start_wait`, `relocate_wait`, `halt_wait`, `fail_wait`, "
	      "`partially_down`, `detached` or `unknown`. cmviewcl prints `frozen` in place of "
	      "`up` while it lists the problem package_frozen."),
	FIELD("state", STRING,
	      "`running`, `halted`, `failed`, `starting`, `halting`, `halt_aborted`, "
	      "`maintenance`, `detached` or `unknown`."),
	FIELD("node", STRING | OR_NULL,
	      "The node that it is on. Always null for a package with instances."),
	FIELD("auto_run", BOOLEAN, "It starts and fails over automatically."),
	FIELD("failover_policy", STRING, "As in the package file."),
	FIELD("failback_policy", STRING, "As in the package file."),
	FIELD("reason", STRING, "The reason for its state, in a few fixed words."),
	FIELD("why", STRING, "The same in a sentence."),
	FIELD("cause", STRING,
	      "The same for programs. No fault: `none`, `cluster_start`, `administrator`, "
	      "`node_halt`, `node_standby`, "
	      "`cluster_halt`, `failback`, `reconfigured`. Faults: `node_failed`, "
	      "`service_failed`, `subnet_lost`, `resource_lost`, `disks_lost`, `storage_failed`, "
	      "`start_exit_1`, `start_exit_2`, `start_timeout`, `undo_failed`, `halt_failed`, "
	      "`halt_timeout`, `not_found`, `refused`. Because of another package: `dependency`, "
	      "`excluded`, `capacity`, `dragged`, `preference`, `evacuation`."),
	FIELD("recovery_policy", STRING | OPTIONAL, "`automatic`; absent if it is manual."),
	FIELD("recovery", STRING | OPTIONAL,
	      "What the cluster does by itself after a failed halt: `repeat`, `evacuate`, `reset`, "
	      "or `wait` while the node may not be reset. `retry`: failed nodes are tried again."),
	FIELD("reset_pending", BOOLEAN | OPTIONAL,
	      "Its halt has failed, and its node may be reset if the stop goes on failing."),
	FIELD("about_to_start", BOOLEAN | OPTIONAL,
	      "No obstacle to its start is known, and it has only just begun to wait."),
	FIELD("untried", BOOLEAN | OPTIONAL,
	      "It is not up, and has never run with the definition of its last start."),
	FIELD("run", INTEGER, "The number of the run. Always 0 for a package with instances."),
	FIELD("last_halt_failed", STRING | OR_NULL, "The node on which its halt failed."),
	PART("services", LIST, status_service, "Its services."),
	PART("addresses", LIST, address, "Its relocatable addresses."),
	PART("storage", LIST, storage, "Its storage."),
	PART("nodes", LIST, package_node, "The nodes that it may run on."),
	FIELD("waits", STRING | OPTIONAL, "Why it does not start or halt now."),
	FIELD("next", STRING | OPTIONAL,
	      "What a package that should run waits for: `start` (no obstacle is known), `retry`, "
	      "`failure_timeout`, `wait` (the end of the obstacle in waits), or a `command`."),
	FIELD("next_node", STRING | OPTIONAL, "The node on which it is closest to a start."),
	FIELD("error", STRING | OPTIONAL,
	      "The most telling line of the script, service or step that has failed. A member "
	      "that has joined since the failure does not know it."),
	FIELD("error_node", STRING | OPTIONAL, "The node on which that line was printed."),
	FIELD("error_of_storage", BOOLEAN | OPTIONAL, "That line is from a step of its storage."),
	FIELD("awaited_probe", STRING | OPTIONAL,
	      "Which probe its start has waited for since 5 s or more, and how that probe fails."),
	FIELD("outside", STRING | OPTIONAL,
	      "Which of its services is active outside the cluster, and where."),
	FIELD("failover", STRING | OPTIONAL,
	      "While it starts or runs: `ready` if it would go on whichever node failed; "
	      "`other_node` if the loss of another node would leave it down. Else why it would not "
	      "fail over: `no_node`, `dependency`, `exclusion`, `capacity`, a failed `check`, a "
	      "failed last `start`, or no `replica` that may be promoted."),
	FIELD("failover_node", STRING | OPTIONAL, "The node that this is about."),
	FIELD("failover_why", STRING | OPTIONAL, "That obstacle in words."),
	FIELD("primary_of", STRING | OPTIONAL, "As in the package file."),
	FIELD("replica_agent", STRING | OPTIONAL, "The OCF agent of its promotable service."),
	FIELD("caused_by", STRING | OPTIONAL, "The package that caused its last halt."),
	FIELD("priority", INTEGER | OPTIONAL, "As in the package file."),
	PART("dependencies", LIST | OPTIONAL, dependency, "Its dependencies."),
	PART("start_after", LIST | OPTIONAL, start_after, "The packages after which it starts."),
	PART("preferences", LIST | OPTIONAL, preference, "Its preferences."),
	PART("weights", LIST | OPTIONAL, weight, "Its weight for each capacity."),
	PART("instances", LIST | OPTIONAL, instance,
	     "The state of a multi-node package on each node."),
	FIELD("run_script", STRING,
	      "As in the package file; empty for a package made of modules."),
	FIELD("halt_script", STRING,
	      "As in the package file; empty for a package made of modules."),
	FIELD("subnets", STRING | LIST,
	      "The subnets of its addresses, and its monitored subnets."),
	PART("monitored_subnets", LIST | OPTIONAL, monitored_subnet, "Its monitored subnets."),
	PART("generic_resources", LIST | OPTIONAL, package_resource, "Its generic resources."),
	FIELD("maintenance", BOOLEAN | OPTIONAL, "True while it is in maintenance mode."),
	FIELD("left", STRING | OPTIONAL, "The node whose standby has moved it, until it is back."),
	FIELD("migration", STRING | OPTIONAL,
	      "The stage of its last live migration: `copy`, `handover`, `done` or `failed`."),
	FIELD("migration_node", STRING | OPTIONAL, "The target of that migration."),
	FIELD("migration_percent", INTEGER | OPTIONAL, "How much of the memory it has copied."),
	PART("drill", OPTIONAL | STATUS_DERIVED, status_drill,
	     "Its drills, if it has had any. `cmviewcl -v` adds this, and `cmom drill` lists it."),
	FIELD("omitted", STRING | OPTIONAL, "The modules that a partial start has left out."),
	FIELD("changed_since_start", BOOLEAN | OPTIONAL,
	      "True if its configuration has changed since it started. Its services, addresses, "
	      "storage, scripts, subnets and resources are then those of the run."),
	FIELD("change_undone", BOOLEAN | OPTIONAL,
	      "True if a later change has returned to the definition that it started with.")
) };

/* ---- the top level ---- */

static const struct status_object hold = { "hold", FIELDS(
	FIELD("kind", STRING, "`vg` or `tape`."),
	FIELD("id", STRING, "What identifies the thing on all nodes."),
	FIELD("name", STRING, "Its name, for people."),
	FIELD("node", STRING | OR_NULL, "The node that holds it."),
	FIELD("for", STRING, "The package, person or program that it is held for."),
	FIELD("state", STRING,
	      "`held`; `waiting` while the holder is out of the cluster but may be alive; then "
	      "`dead`.")
) };

static const struct status_object late = { "late", FIELDS(
	FIELD("below_ns", INTEGER | OR_NULL,
	      "The upper end of the bucket; null for the last one."),
	FIELD("count", INTEGER, "How often the delay was in this bucket.")
) };

static const struct status_object heartbeat = { "heartbeat", FIELDS(
	FIELD("sent", INTEGER, "The number of heartbeats sent."),
	FIELD("received", INTEGER, "The number of heartbeats accepted."),
	FIELD("send_errors", INTEGER, "The number of heartbeats that could not be sent."),
	FIELD("late_max_ns", INTEGER, "The longest delay of the heartbeat timer."),
	FIELD("check_late_max_ns", INTEGER, "The longest delay of a check of the safety timer."),
	FIELD("check_late_recent_ns", INTEGER | OPTIONAL,
	      "The same, but a delay counts for only 24 to 48 hours."),
	FIELD("toc_margin_ns", INTEGER, "TOC_MARGIN of the configuration."),
	PART("late", LIST, late,
	     "A histogram of the heartbeat timer's delay, without its trailing empty buckets."),
	FIELD("refused", STATUS_OBJECT,
	      "The number of refused datagrams: a member for each reason.")
) };

const struct status_object status_problem = { "problem", FIELDS(
	FIELD("id", STRING, "Which problem it is; `tocsin help` explains it."),
	FIELD("severity", STRING, "`critical`, `warning` or `notice`."),
	FIELD("kind", STRING, "The kind of its object: `cluster`, `node` or `package`."),
	FIELD("object", STRING, "The name of that object."),
	FIELD("part", STRING, "Its interface, service, address or the like; may be empty."),
	FIELD("node", STRING, "The node to look at; may be empty."),
	FIELD("nodes", STRING | LIST | OPTIONAL, "The other nodes that it affects."),
	FIELD("text", STRING, "The problem in a sentence."),
	FIELD("why", STRING, "The end of that sentence, which gives the cause; may be empty."),
	FIELD("error", STRING | OPTIONAL,
	      "The beginning of why, if that is the error of a package, with its nodes."),
	FIELD("remedy", STRING, "What to do; may be empty."),
	FIELD("command", STRING, "A command for that; may be empty."),
	FIELD("takeover", STRING, "Whether another node could take over; see problems.rst.")
) };

static const struct status_object isolation = { "isolation", FIELDS(
	FIELD("timeout_ns", INTEGER, "ISOLATION_TIMEOUT of the configuration."),
	FIELD("mode", STRING,
	      "What the node does without a quorum: `gates`, `idle` or `reset`."),
	FIELD("obstacle", STRING | OPTIONAL, "Why it cannot wait behind its gates."),
	FIELD("can_purge", BOOLEAN,
	      "If it is excluded, it ends its packages and joins again, instead of being reset."),
	FIELD("purge_obstacle", STRING | OPTIONAL,
	      "The package, hold, address or mount for which an exclusion resets it."),
	FIELD("doubtful_adapter", STRING | OPTIONAL,
	      "An adapter that may keep the gates from shutting when it loses its link."),
	FIELD("isolated", BOOLEAN, "Its lease has ended, and it waits for a quorum or purges."),
	FIELD("purging", BOOLEAN, "It is excluded, and is ending its packages."),
	FIELD("remaining_ns", INTEGER, "How much longer it waits for a quorum, or 0."),
	FIELD("outages", INTEGER, "How often its quorum has returned since cmcld started."),
	FIELD("total_ns", INTEGER, "The length of all these outages."),
	FIELD("last_ns", INTEGER, "The length of the last one, or 0."),
	FIELD("ended_ns", INTEGER, "When the last one ended, or 0."),
	FIELD("epoch", INTEGER, "The view in which it last lost its quorum, or 0.")
) };

const struct status_object status_document = { "status", FIELDS(
	PART("cluster", 0, status_cluster, "The cluster."),
	FIELD("self", STRING, "The name of the answering node."),
	FIELD("t_ns", INTEGER, "When cmcld took this snapshot of its state."),
	FIELD("change", INTEGER, "The number of the snapshot."),
	FIELD("armed", BOOLEAN | OWN, "The safety timer of the answering node is armed."),
	FIELD("watchdog_s", INTEGER | OWN,
	      "The timeout of the hardware watchdog that its cmcld feeds; 0 without one."),
	FIELD("cmsrvassistd", BOOLEAN | OWN,
	      "Its cmsrvassistd is connected, so it can start and halt packages."),
	FIELD("late_max_ns", INTEGER | OWN,
	      "The longest time that the real-time thread of its cmcld could not run. Waits for "
	      "the kernel do not count; they are logged."),
	FIELD("dropped", INTEGER | OWN,
	      "The messages that its cmcld dropped because a thread did not keep up."),
	PART("heartbeat", OWN, heartbeat, "The counters of its kernel module."),
	PART("isolation", OWN | OPTIONAL, isolation,
	     "Its wait for a quorum; only with ISOLATION_TIMEOUT."),
	PART("nodes", LIST, status_node, "The configured nodes."),
	PART("packages", LIST, status_package, "The configured packages."),
	PART("holds", LIST, hold, "The volume groups, disks and tape drives that nodes hold."),
	PART("problems", LIST | OPTIONAL | STATUS_DERIVED, status_problem,
	     "What is wrong, worst first. cmviewcl adds this list; cmcld's answer lacks it.")
) };
