# SPDX-License-Identifier: GPL-2.0-or-later
"""For each problem of the table, what brings a healthy cluster into it.

A case has the problem's name. It may cause lesser problems, but no other that is as bad.
The cases of packages are in package_cases.py.
"""
from cluster import package

CASES = {}
# How the page begins its answer to "May one more node fail?"
YES, NO, STUCK, DOUBT = "Yes:", "No:", "Not for all: web would stay down", "Not certain:"
SURVIVAL = {"healthy": YES}


def case(survival):
    def add(function):
        CASES[function.__name__] = function
        SURVIVAL[function.__name__] = survival
        return function
    return add


def leave(cluster, state, *names):
    """Their packages run on n1 now."""
    for node in cluster.nodes:
        if node["name"] in names:
            node.update(status="unknown" if state == "unknown" else "down", state=state)
            for path in node["paths"]:
                path["state"] = "down"
    cluster.packages = [package(one["name"]) for one in cluster.packages]


def web(cluster, where=None, **fields):
    cluster.packages[0] = package("web", where, **fields)
    return cluster.packages[0]


# ---- the cluster ----

@case("No node is up")
def cluster_halted(cluster):
    cluster.halted = True
    cluster.stop()


@case("Not known")
def cluster_forming(cluster):
    cluster.own = {}
    cluster.cluster.update(status="starting", waiting={"for": "n2, n3", "remedy": ""})
    leave(cluster, "unknown", "n2", "n3")
    cluster.nodes[0].update(status="down", state="joining")


@case("Not known")
def cluster_unknown(cluster):
    cluster.own = {}
    cluster.stop()


@case(NO)
def last_node(cluster):
    leave(cluster, "failed", "n2", "n3")


@case(NO)
def others_halted(cluster):
    leave(cluster, "halted", "n2", "n3")


@case(YES)
def quorum_server_down(cluster):
    server = dict(cluster.cluster["quorum_server"], status="down", state="unknown", why="no route")
    cluster.own["n2"]["cluster"] = dict(cluster.cluster, quorum_server=server)


@case(YES)
def tie_breaker_refuses(cluster):
    server = dict(cluster.cluster["quorum_server"], status="down", state="refusing", refusal="era",
                  why="it knows of a cmruncl --powered-off that the members have missed")
    cluster.own["n2"]["cluster"] = dict(cluster.cluster, quorum_server=server)


@case(YES)
def quorum_server_path_down(cluster):
    server = dict(cluster.cluster["quorum_server"], address_down="192.0.2.9:1238: no route")
    cluster.own["n2"]["cluster"] = dict(cluster.cluster, quorum_server=server)


@case(YES)
def quorum_server_full(cluster):
    cluster.cluster["quorum_server"]["space_low"] = "/var/lib/tocsin/qs: 0 MiB free"


def with_lock_lun(cluster, **seen_by_n2):
    del cluster.cluster["quorum_server"]
    lun = cluster.cluster["lock_lun"] = {
        "name": "/dev/mapper/lock", "status": "up", "state": "running", "why": "", "arbiter": True,
        "latency_ns": 2 * 10**6, "latency_limit_ns": 75 * 10**6}
    cluster.own["n2"]["cluster"] = dict(cluster.cluster, lock_lun=dict(lun, **seen_by_n2))


@case(YES)
def lock_lun_down(cluster):
    with_lock_lun(cluster, status="down", state="unknown", why="Input/output error")


@case(YES)
def lock_lun_slow(cluster):
    with_lock_lun(cluster, latency_ns=90 * 10**6)


@case(NO)
def no_tie_breaker(cluster):
    del cluster.cluster["quorum_server"]
    leave(cluster, "halted", "n3")


@case(YES)
def configuration_differs(cluster):
    cluster.own["n2"]["cluster"] = dict(cluster.cluster, generation=6)


# ---- nodes ----

@case(YES)
def node_failed(cluster):
    leave(cluster, "failed", "n3")


def with_fence_device(cluster, policy, status, **fields):
    cluster.cluster["fencing"] = {"policy": policy, "arbiter": False}
    cluster.nodes[2].update(fields, fence_devices=[
        {"name": "1", "agent": "fence_ipmilan", "status": status, "why": "Connection timed out",
         "measured": status == "down"}])


@case(DOUBT)
def fence_blocked(cluster):
    leave(cluster, "failed", "n3")
    with_fence_device(cluster, "required", "up", fencing="blocked", fencing_why="no answer")


@case(YES)
def fence_device_down(cluster):
    with_fence_device(cluster, "takeover", "down")


@case(DOUBT)
def fence_impossible(cluster):
    with_fence_device(cluster, "required", "down")


@case(YES)
def fence_unproved(cluster):
    with_fence_device(cluster, "takeover", "up")


@case(DOUBT)
def fence_unproved_needed(cluster):
    with_fence_device(cluster, "required", "up")


@case(YES)
def node_missing(cluster):
    leave(cluster, "unknown", "n3")


@case(YES)
def node_halted(cluster):
    leave(cluster, "halted", "n3")


@case(YES)
def node_standby(cluster):
    cluster.nodes[2]["standby"] = True


@case(YES)
def node_changing(cluster):
    leave(cluster, "joining", "n3")


@case(DOUBT)
def node_waiting(cluster):
    cluster.cluster["waiting"] = {"for": "a session with n2", "remedy": "open the port"}
    cluster.own = {}


@case(YES)
def node_kept_out(cluster):
    leave(cluster, "joining", "n3")
    cluster.nodes[2]["kept_out"] = {"cause": "era", "with": "n1", "generation": 1000001,
                                    "their_generation": 7}


@case(DOUBT)
def node_duplicate(cluster):
    cluster.nodes[1]["duplicate"] = "52:54:00:12:34:56"


@case(DOUBT)
def session_lost(cluster):
    cluster.nodes[0]["no_session"] = ["n3"]
    cluster.nodes[2]["no_session"] = ["n1"]


@case(DOUBT)
def cmsrvassistd_down(cluster):
    cluster.own["n2"]["cmsrvassistd"] = False


@case(DOUBT)
def timer_not_armed(cluster):
    cluster.own["n2"]["armed"] = False


@case(YES)
def timer_late(cluster):
    cluster.own["n2"]["heartbeat"] = {"check_late_recent_ns": 60000000, "toc_margin_ns": 100000000}


@case(DOUBT)
def attributes_unsaved(cluster):
    cluster.own["n2"]["nodes"] = [dict(node, attributes_unsaved="Read-only file system")
                                  if node["name"] == "n2" else node for node in cluster.nodes]


@case(DOUBT)
def node_disk_failed(cluster):
    cluster.nodes[1]["disk_fault"] = "the disk does not answer"


def isolation(cluster, name, **fields):
    cluster.own.setdefault(name, {})["isolation"] = {
        "timeout_ns": 300 * 10**9, "mode": "gates", "isolated": False, "remaining_ns": 0,
        "outages": 0, "total_ns": 0, "last_ns": 0, "ended_ns": 0, "epoch": 0, **fields}


@case(DOUBT)
def cluster_isolated(cluster):
    isolation(cluster, "n1", isolated=True, remaining_ns=250 * 10**9)


@case(YES)
def quorum_returned(cluster):
    isolation(cluster, "n1", outages=1, last_ns=42 * 10**9, ended_ns=2**62, epoch=3)


@case(YES)
def cluster_was_down(cluster):
    cluster.was_down = {"cluster_down": {"id": "0123456789ab", "length_us": 75 * 10**6}}


def upkeep(cluster, **report):
    """Only the metrics of n2 have its report, and a node is scraped if its status differs."""
    cluster.own["n2"]["armed"] = True
    cluster.upkeep["n2"] = report


@case(YES)
def kernel_lacks_module(cluster):
    upkeep(cluster, bare_boot_kernel={"release": "9.1", "command": "dkms autoinstall"})


@case(YES)
def unit_stopped(cluster):
    upkeep(cluster, stopped_units=["tocsin-alert.socket"])


@case(YES)
def module_not_loaded(cluster):
    upkeep(cluster, module_error="Module tocsin not found")


@case(YES)
def certificate_expiring(cluster):
    upkeep(cluster, certificate={"until": 2000000000, "left_s": 30 * 86400})


@case(YES)
def certificate_expired(cluster):
    upkeep(cluster, certificate={"until": 1700000000, "left_s": -1, "made": True})


@case(YES)
def certificate_lacks_address(cluster):
    upkeep(cluster, certificate={"left_s": 31 * 86400, "lacks": "10.0.0.2"})


@case(YES)
def rolling_stopped(cluster):
    cluster.rolling = {"serial": 7, "stopped_at": "n2"}


@case(YES)
def node_cannot_wait(cluster):
    isolation(cluster, "n2", mode="reset", obstacle="eth0: XDP can bypass the gate")


@case(DOUBT)
def cluster_stuck(cluster):
    cluster.cluster["stuck"] = "n2 cannot write its vote to /var/lib/tocsin"


@case(YES)
def directory_unwritable(cluster):
    cluster.own["n2"]["nodes"] = [dict(node, unwritable="/etc/tocsin: Read-only file system")
                                  if node["name"] == "n2" else node for node in cluster.nodes]


@case(YES)
def large_packets_lost(cluster):
    lost = "10.0.0.3 answers small packets, but none of 9000 bytes"
    cluster.own["n2"]["nodes"] = [dict(node, large_packets_lost=lost)
                                  if node["name"] == "n3" else node for node in cluster.nodes]


@case(YES)
def low_space(cluster):
    cluster.own["n2"]["nodes"] = [dict(node, low_space="/var 3 MiB of 3800 MiB free")
                                  if node["name"] == "n2" else node for node in cluster.nodes]


@case(DOUBT)
def monitor_failed(cluster):
    cluster.nodes[1]["generic_resources"] = [{"name": "san", "value": "up", "type": "simple",
                                              "monitor": "failed", "restarts": 0,
                                              "max_restarts": 0}]


@case(DOUBT)
def interface_down(cluster):
    cluster.nodes[1]["interfaces"].append({"name": "eth2", "address": "192.0.2.66",
                                           "status": "down", "why": "no link", "heartbeat": False})


@case(YES)
def port_down(cluster):
    cluster.nodes[1]["interfaces"][0]["dead_port"] = "eno2"


@case(DOUBT)
def default_route_missing(cluster):
    cluster.nodes[1]["subnets"] = [{"name": "192.0.2.0", "status": "up",
                                    "default_route": "missing"}]


@case(YES)
def path_down(cluster):
    cluster.nodes[1]["paths"][1]["state"] = "down"
    cluster.nodes[1]["interfaces"][1]["status"] = "down"


@case(DOUBT)
def disks_missing(cluster):
    cluster.groups[0]["missing"] = 1


@case(YES)
def reservation_lost(cluster):
    cluster.groups[0].update(reservation="lost", note="another key holds it")


@case(YES)
def reservation_not_shared(cluster):
    cluster.groups[0].update(reservation="unshared",
                             note="n2 does not see the reservation of disk sdb")
