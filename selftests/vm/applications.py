# SPDX-License-Identifier: GPL-2.0-or-later
"""Steps of the play "packages": PostgreSQL as an OCF agent, nginx as a unit, and a control
script.  Their data is local; the play "database" moves it."""
import functools
import pathlib
import re
import time

import askers
from lab.image import POSTGRESQL
from lab.manual_package import made_manual
from pair import check

WAIT_S = 180
BIN = f"/usr/lib/postgresql/{POSTGRESQL}/bin"
CONF = f"/etc/postgresql/{POSTGRESQL}/main"
PROBE = "service_probe_interval 1\nservice_probe_timeout 4\nservice_probe_failures 1\n"
PACKAGES = {
    "pg": f"""ip_subnet 192.168.10.0
        ip_address 192.168.10.82
        service_name pg_server
        ocf_agent ocf:heartbeat:pgsql
        ocf_param pgctl={BIN}/pg_ctl
        ocf_param psql={BIN}/psql
        ocf_param pgdata=/var/lib/postgresql/{POSTGRESQL}/main
        ocf_param config={CONF}/postgresql.conf
        ocf_param socketdir=/var/run/postgresql
        ocf_monitor_interval 20
        service_restart 2
        service_probe "{BIN}/pg_isready -q -t 0 -U postgres"
        service_probe_interval 2
        service_probe_timeout 6
        service_probe_failures 1
        """,
    "site": f"""ip_subnet 192.168.10.0
        ip_address 192.168.10.83
        service_name site_nginx
        service_unit nginx.service
        service_restart 2
        service_memory_limit 100M
        service_probe http://192.168.10.83/
        {PROBE}""",
    "old": f"""RUN_SCRIPT /root/old.cntl
        HALT_SCRIPT /root/old.cntl
        SERVICE_NAME old_httpd
        SERVICE_HALT_TIMEOUT 30
        service_memory_limit 64M
        service_cpu_limit 150%
        service_probe http://192.168.10.84:8084/
        {PROBE}""",
    "stuck": """halt_script_timeout 2
        recovery_policy manual
        external_script /root/stuck.sh
        service_name stuck_sleep
        service_cmd "/bin/sleep 86400"
        service_restart none
        """,
}
PREPARE = f"""set -e
uname -n >/var/www/html/index.html
echo "host all all 192.168.10.0/24 trust" >>{CONF}/pg_hba.conf
printf '%s\\n' "listen_addresses = '*'" "cluster_name = '$(uname -n)'" ssl=off fsync=off \
    shared_buffers=8MB autovacuum=off >>{CONF}/postgresql.conf
printf '#!/bin/sh\\n[ $1 != stop ] || sleep 1000\\n' >/root/stuck.sh
chmod +x /root/stuck.sh
"""
SERVERS = {"pg": "postgres:|[^ ]*/postgres ", "site": "nginx:",
           "old": "/bin/busybox httpd -f -p 192.168.10.84"}
CLIENTS = {
    "pg": askers.Asker(askers.by_sql, "192.168.10.82"),
    "site": askers.Asker(askers.by_http, "192.168.10.83", 80),
    "old": askers.Asker(askers.by_http, "192.168.10.84", 8084),
}
NAMES = " ".join(CLIENTS)
ALL = tuple(CLIENTS)


def explained(step):
    """After a failure, prints the packages' states and the ends of their logs."""
    @functools.wraps(step)
    def run(lab, cluster, **options):
        lab.note(f"step {step.__name__}")
        try:
            step(lab, cluster, **options)
        except Exception:
            for node in (node for node in lab.nodes if node.is_on()):
                said = node.run("cmviewcl; tail -n 14 /var/log/tocsin/*.log", check=False).out
                for line in said.splitlines():
                    print(f"# {node}: {line.split(' run=')[-1]}")
            raise
    return run


def apply(node, packages):
    for name, text in packages.items():
        node.put(made_manual(f"package_name {name}\n{text}").encode(), f"/root/{name}.pkg")
    return node.run("cmapplyconf -f" + "".join(f" -P /root/{name}.pkg" for name in packages),
                    timeout=WAIT_S)


def states(cluster, node, names):
    status = cluster.status(node) or {"packages": []}
    return [package for package in status["packages"] if package["name"] in names]


def settle(lab, cluster, node, restarts, names=ALL):
    """Waits until they run and answer on this node, after so many restarts."""
    def answer():
        now = time.monotonic()
        lab.wait(f"answers of {names} from {node}",
                 lambda: all(CLIENTS[name].hears(node, now) for name in names), WAIT_S)

    answer()  # costs the node less than cmviewcl
    wanted = [("running", str(node), restarts)] * len(names)
    lab.wait(f"{names}: {wanted[0]}", lambda: wanted == [
        (p["state"], p["node"], p["services"][0]["restarts"]) for p in states(cluster, node, names)
    ], WAIT_S, every=1)
    # A service that has not passed its first probe yet would get service_start_timeout.
    lab.wait("the first probes", lambda: all(
        log.count("what=service-start") == log.count(": it is up\n")
        for log in (log_of(node, name) for name in names)), WAIT_S, every=1)
    answer()


def log_of(node, name):
    return node.get(f"/var/log/tocsin/{name}.log").decode()


def strike(lab, cluster, fault, heir, restarts, names=ALL):
    since = time.monotonic()
    fault()
    settle(lab, cluster, heir, restarts, names)
    print("# outage: " + ", ".join(f"{name} {CLIENTS[name].outage(since):.1f} s"
                                   for name in names), flush=True)


def processes(names):
    return f"-f '^({'|'.join(SERVERS[name] for name in names)})'"


def check_nothing_left(node, names=ALL):
    addresses = "".join(f" -e {CLIENTS[name].address}/" for name in names)
    left = node.run(f"pgrep -a {processes(names)}; ip -o address | grep -F{addresses}; cd "
                    f"/run/tocsin/packages; ls {' '.join(f'{name}.active' for name in names)}",
                    check=False).out
    check(not left, f"left on {node}: {left}")


def check_probe_found_it(node, name):
    check(re.search("service-failed.*probe.*no answer", log_of(node, name)),
          f"the probe of {name} has not failed")


def signal(node, number, names):
    return lambda: node.run(f"pkill -{number} {processes(names)}")


@explained
def start(lab, cluster, names):
    script = pathlib.Path(__file__).with_name("files").joinpath("old.cntl").read_bytes()
    for node in lab.nodes:
        node.put(script, "/root/old.cntl", 0o755)
        node.run(PREPARE)
    done = apply(lab.nodes[0], PACKAGES)
    for client in CLIENTS.values():
        client.start()
        lab.at_end(client.ended.set)
    settle(lab, cluster, lab.nodes[0], 0, names)
    check("site_nginx" not in done.err and "validate-all: exit" not in done.err, done.err)
    limits = lab.nodes[0].run("cd /sys/fs/cgroup; cat system.slice/nginx.service/memory.max "
                              "tocsin/pkg-old/svc-*/memory.max tocsin/pkg-old/svc-*/cpu.max").out
    check(limits.split() == [str(100 << 20), str(64 << 20), "150000", "100000"], limits)


@explained
def killed(lab, cluster, names):
    strike(lab, cluster, signal(lab.nodes[0], "KILL", names), lab.nodes[0], 1, names)


@explained
def frozen(lab, cluster, names):
    node = lab.nodes[0]
    node.run("systemctl restart tocsin-cmsrvassistd")
    strike(lab, cluster, signal(node, "STOP", names), node, 2, names)
    for name in names:
        check_probe_found_it(node, name)


@explained
def out_of_restarts(lab, cluster, names):
    first, second = lab.nodes
    strike(lab, cluster, signal(first, "KILL", names), second, 0, names)
    switching = [[n["switching"] for n in p["nodes"]] for p in states(cluster, first, names)]
    first.run(f"cmmodpkg -e -n {first} {' '.join(names)}; "
              "test \"$(ls /run/systemd/system/nginx.service.d)\" = tocsin-keep")
    check(switching == [[False, True]] * len(names), f"switching: {switching}")
    check_nothing_left(first, names)


@explained
def halt_hangs(lab, cluster):
    first, second = lab.nodes
    first.run("pkill -f '^/bin/sleep 86400'")
    lab.wait("halt_aborted", lambda: cluster.package(first, "stuck")["state"] == "halt_aborted",
             WAIT_S, every=1)
    package = cluster.package(first, "stuck")
    check(not package["auto_run"], f"AUTO_RUN stays enabled: {package}")
    check(second.run(f"cmrunpkg -n {second} stuck", check=False).code, f"it started on {second}")


@explained
def node_lost(lab, cluster):
    first, second = lab.nodes
    check({p["node"] for p in states(cluster, first, ALL)} == {str(second)}, f"not on {second}")
    strike(lab, cluster, second.power_off, first, 0)


def faults(names):
    return [(f"{', '.join(names)}: {title}", functools.partial(step, names=names))
            for title, step in (
                ("they start, with their limits", start),
                ("killed, they are restarted", killed),
                ("SIGSTOP after a restart of cmsrvassistd: their probes find it", frozen),
                ("out of restarts, they move and leave nothing behind", out_of_restarts))]


HANG = ("a halt script that hangs ends in halt_aborted, and no other node starts", halt_hangs)
STEPS = [*faults(ALL), HANG]
LAST = [("node2 loses its power: all answer from node1", node_lost)]
