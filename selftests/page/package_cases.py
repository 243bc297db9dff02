# SPDX-License-Identifier: GPL-2.0-or-later
"""Adds the problems of packages to the cases of problem_cases.py."""
from cluster import package
from problem_cases import CASES, DOUBT, STUCK, SURVIVAL, YES, case, leave, web


@case(YES)
def package_down(cluster):
    for node in web(cluster, status="start_wait", state="failed", cause="service_failed",
                    why="service failed", waits="switching is disabled on n1")["nodes"]:
        node["switching"] = False


@case(YES)
def package_failed(cluster):
    web(cluster, auto_run=False, cause="node_failed", why="node failed: n1")


@case(YES)
def package_halt_failed(cluster):
    web(cluster, "n1", status="down", state="halt_aborted", auto_run=False, why="halt timed out")


@case(DOUBT)
def reset_pending(cluster):
    web(cluster, "n1", status="failing", state="halting", recovery="evacuate", reset_pending=True,
        why="halt script failed")


@case(YES)
def package_partly_down(cluster):
    up = {"status": "up", "state": "running"}
    web(cluster, type="multi_node", status="partially_down", state="running", instances=[
        {"name": "n1", **up}, {"name": "n2", **up},
        {"name": "n3", "status": "down", "state": "failed", "why": "service failed"}])


@case(DOUBT)
def package_unknown(cluster):
    web(cluster, status="unknown", state="unknown")


@case(STUCK)
def package_detached(cluster):
    leave(cluster, "halted", "n3")
    web(cluster, "n3", status="detached", state="detached")


@case(YES)
def package_halted(cluster):
    web(cluster, auto_run=False, cause="administrator", reason="words of a later release")


@case(YES)
def package_maintenance(cluster):
    web(cluster, state="maintenance", maintenance=True, auto_run=False)


@case(STUCK)
def maintenance_fault(cluster):
    web(cluster, "n1", state="maintenance", maintenance=True)["services"][0]["status"] = "down"


@case(YES)
def package_changing(cluster):
    """db starts, and web waits for it."""
    cluster.packages[1].update(status="starting", state="starting")
    web(cluster, status="start_wait", waits="it needs db to run",
        dependencies=[{"name": "d", "package": "db", "satisfied": False}])


@case(STUCK)
def auto_run_disabled(cluster):
    web(cluster, "n1", auto_run=False)


@case(STUCK)
def no_failover_node(cluster):
    for node in web(cluster, "n1", failover="no_node")["nodes"][1:]:
        node["switching"] = False


@case(STUCK)
def no_replica_ready(cluster):
    web(cluster, "n1", primary_of="replicas", failover="replica", failover_node="n2")
    cluster.packages.append(package("replicas", "n1", instances=[
        {"name": name, "status": "up", "state": "running", "role": role, "score": score}
        for name, role, score in (("n1", "primary", 1), ("n2", "replica", -1),
                                  ("n3", "replica", None))]))


@case(YES)
def package_stranded(cluster):
    web(cluster, "n1", monitored_subnets=[{"name": "192.0.2.0"}])
    for node in cluster.nodes:
        node["subnets"] = [{"name": "192.0.2.0", "status": "down"}]


@case(STUCK)
def primary_stranded(cluster):
    no_replica_ready(cluster)
    cluster.packages[0]["monitored_subnets"] = [{"name": "192.0.2.0"}]
    cluster.nodes[0]["subnets"] = [{"name": "192.0.2.0", "status": "down"}]


@case(YES)
def replica_degraded(cluster):
    cluster.packages.append(package("replicas", "n1", instances=[
        {"name": name, "status": "up", "state": "running", "role": "replica", "score": 1,
         "degraded": "its disk has no room for a <copy>"} for name in ("n1", "n2")]))


@case(YES)
def replica_critical(cluster):
    cluster.packages.append(package("replicas", "n1", instances=[
        {"name": "n1", "status": "up", "state": "running", "role": "primary", "score": 1,
         "degraded": "commits wait", "critical": True}]))


@case(YES)
def service_restarting(cluster):
    web(cluster, "n1", status="restarting")["services"][0]["status"] = "restarting"


@case(YES)
def job_failed(cluster):
    cluster.upkeep["n1"] = {"failed_jobs": [{"package": "web", "name": "backup.service"}]}


@case(DOUBT)
def reload_failed(cluster):
    cluster.upkeep["n1"] = {"failed_reloads": [{"package": "web", "name": "nginx.service"}]}


@case(YES)
def package_frozen(cluster):
    cluster.nodes[0]["frozen"] = [{"name": "web", "cgroup": "/sys/fs/cgroup/web.slice"}]


@case(DOUBT)
def service_outside(cluster):
    web(cluster, "n1", outside="service web-srv is active on n2 outside the cluster")


@case(YES)
def address_conflict(cluster):
    web(cluster, "n1")["addresses"][0].update(status="conflict", why="another host has it, too")


@case(YES)
def address_missing(cluster):
    web(cluster, "n1")["addresses"][0].update(status="missing", why="it was removed")


@case(YES)
def address_closed(cluster):
    web(cluster, "n1")["addresses"][0].update(status="closed", closed_long=True,
                                              why="service web-srv is not ready")


@case(YES)
def ip_source_failed(cluster):
    web(cluster, "n1")["addresses"][0].update(source_error="Operation not permitted")


@case(YES)
def storage_failed(cluster):
    broken = web(cluster, "n1", storage=[{"kind": "volume_group", "name": "vg", "status": "down"}])
    broken["nodes"][0].update(storage="down", storage_why="its disks do not answer")


@case(DOUBT)
def storage_unavailable(cluster):
    web(cluster, "n1")["nodes"][1].update(storage="down", storage_why="its disks do not answer")


@case(YES)
def isolation_disk_slow(cluster):
    cluster.cluster["member_timeout_ns"] = 10**9
    web(cluster, "n1")["nodes"][0].update(gate_latency_ns=2_300_000_000)


@case(DOUBT)
def standby_not_ready(cluster):
    cluster.own["n2"]["armed"] = True       # so that Prometheus asks n2
    cluster.standby["n2"] = {"web": {"errors": 2, "error": "/opt/web.sh is missing"}}


@case(DOUBT)
def node_unchecked(cluster):
    cluster.standby["n1"] = False


@case(YES)
def agent_call_unsupported(cluster):
    cluster.calls = [{"package": "web", "service": "httpd", "call": "crm_node -R"}]


def guest_case(kind, survival, reported=None):
    """Each node reports the problem, but only the report of the package's node counts."""
    def report(cluster):
        cluster.guests = [{"package": "web", "id": f"guest_{reported or kind}", "part": "g1",
                           "why": "the agent's reason"}]
    CASES[f"guest_{kind}"], SURVIVAL[f"guest_{kind}"] = report, survival


guest_case("io_error", YES)
guest_case("hangs", YES)
guest_case("storage_lost", DOUBT)
guest_case("image_missing", DOUBT)
guest_case("network_lost", YES)
guest_case("paused", YES)
guest_case("unwatched", YES)
guest_case("image_local", DOUBT)
guest_case("state_behind", DOUBT)
guest_case("cannot_migrate", YES)
guest_case("medium_missing", YES)
guest_case("degraded", YES, reported="of_a_later_release")


@case(YES)
def standby_differs(cluster):
    cluster.own["n2"]["armed"] = True
    for name, digest in (("n1", "0123"), ("n2", "4567")):
        cluster.standby[name] = {"web": {"errors": 0, "scripts": {"/opt/web.sh": digest}}}


@case(YES)
def node_differs(cluster):
    cluster.own["n2"]["armed"] = True
    for name, digest in (("n1", "0123"), ("n2", "4567")):
        cluster.upkeep[name] = {"synced": {"/etc/nginx": {"key": 1, "digest": digest}}}


@case(YES)
def move_waits(cluster):
    cluster.own["n2"]["armed"] = True
    cluster.waits["n2"] = {"web": {"owner": "n1", "why": "/opt/web.sh differs from the file on n1",
                                   "remedy": "Run cmsync -p web -n n2 /opt/web.sh on n1."}}
