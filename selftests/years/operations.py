# SPDX-License-Identifier: GPL-2.0-or-later
"""The cluster of the part "count", and everything that recurs in it."""
import dataclasses
import os
import subprocess
import time
from typing import Callable

DAYS = 3652.5
MONTHS, WEEKS, HOURS, MINUTES, SECONDS = 120, DAYS / 7, DAYS * 24, DAYS * 1440, DAYS * 86400

# The package web stays on node1, and p1 is moved, crashed and changed. Only node3 leaves the
# cluster. An open web page keeps cmomd running, which would otherwise end when it is idle.
# p1 has no service_restart_timeout, with which it would move after five crashes in quick
# succession.
SETUP = r"""
form node1 node2 node3 qs smart alerts timeout=8 wide
must node1# cmdo systemctl stop witness
must node1# volume create vg_a && cmvgchange -c y vg_a
must node1# cmmakepkg -n web --unit nginx --probe http://127.0.0.1/ --agent ocf:heartbeat:Dummy \
    --address 192.168.10.120 | sed -e '/^node_name/a vg vg_a' \
    -e '/service_probe /a service_probe_interval 1s' >web.pkg
must node1# cmmakepkg -n p1 --unit u1 --probe /bin/true --address 192.168.10.80 --node node1 \
    --node node2 | sed '$a service_restart 1000000' >p1.pkg
must node1# cmapplyconf -f -P web.pkg -P p1.pkg
until node1# test $(cmviewcl -l package | grep -c 'running.*node1') = 2
must node1# cmom setup | sed -n 's/^ *token: //p' >admin
file get exec curl -fsS --cacert /etc/tocsin/cmomd-nodes.crt -u admin:$(cat admin) \
    -H 'Connection: close' --fail-early "$@" >/dev/null
must node1# systemd-run -d -u page sh get -N https://node1:5303/events
file snmp.conf rocommunity lab; agentaddress 192.168.10.1; trap2sink 127.0.0.1 lab
must node1# mkdir -p /etc/snmp/snmpd.conf.d && cp snmp.conf /etc/snmp/snmpd.conf.d && \
    touch /etc/tocsin/cmsnmpd.conf && systemctl start snmpd
until node1# test -S /var/agentx/master && systemctl start tocsin-cmsnmpd
# Many requests at once bring the thread pools to their full size.
must node1# cmdo 'for i in $(seq 8); do cmviewcl & cmwhy --list & done >/dev/null; wait'
"""
MEASURED_MACHINES = ("node1", "node2", "qs")
# These must be measured in every operation, so none of them may restart.
DAEMONS = {("qs", "qs"), ("node1", "cmomd"), ("node1", "cmsnmpd"), ("node1", "cmservice")} | {
    (node, daemon) for node in ("node1", "node2")
    for daemon in ("cmcld", "cmclconfd", "cmsrvassistd", "cmlogd", "cmlvmd", "cmtaped")}

# The record of incidents and the history of changes grow until they reach their limits. That growth
# must be over before a slope is measured. The halts and starts leave more than INCIDENT_FACTS.
FILL_RECORDS = r"""
must node1# for name in $(seq -f fill%g 20); do cmmakepkg -n $name --node node3 \
    --command '/bin/sleep infinity' >$name; echo $name; done >list; cmapplyconf -f -p list
until node1# test $(cmviewcl -l package | grep -c 'fill.*running') = 20
""" + 30 * """
must node1# cmhaltpkg $(cat list) >out && cmrunpkg -n node3 $(cat list) >out
""" + """
must node1# cmhaltpkg $(cat list) >out && cmdeleteconf -f $(sed 's/^/-p /' list)
""" + "".join(f"must node1# cmapplyconf -f --set priority={n} p1\n" for n in range(100, 150))

# The longest period of a round, except for the hourly rounds, is a minute.
ALL_PERIODS_S = 70
SNMP_TREES = (".1.3.6.1.4.1.11.2.3.1.6", ".1.3.6.1.4.1.8072.9999.9999.5300")


@dataclasses.dataclass(frozen=True)
class Operation:
    """perform(rig, numbers) performs it once for each number; no number is used twice.
    block: how often it is performed for the first measurement, and least: the lower limit of that.
    recorded: it adds to the record of incidents or to the history of changes."""
    name: str
    in_ten_years: float
    block: int
    perform: Callable
    least: int = 2
    recorded: bool = False


def command(text):
    """For a quick command on node1, which a shell repeats."""
    def perform(rig, numbers):
        for first in range(0, len(numbers), 20):
            times = len(numbers[first:first + 20])
            rig.play(f"must node1# for i in $(seq {times}); do {{ {text}; }} >out || exit; done")
    return perform


def steps(text):
    def perform(rig, numbers):
        for number in numbers:
            rig.play(text.replace("NUMBER", str(1000 + number)))
    return perform


def requests(*paths):
    """Each request has its own TLS connection."""
    urls = " ".join(f"https://node1:5303{path}" for path in paths)

    def perform(rig, numbers):
        for first in range(0, len(numbers), 100):
            times = len(numbers[first:first + 100])
            rig.play(f"must node1# sh get $(yes {urls} | head -n {times})")
    return perform


def snmp_walks(rig, numbers):
    environment = {**os.environ, "SNMP_PERSISTENT_DIR": str(rig.results / "snmp")}
    for tree in SNMP_TREES * len(numbers):
        answer = subprocess.check_output(["snmpbulkwalk", "-v2c", "-c", "lab", "-t", "20", "-On",
                                          "192.168.10.1", tree], text=True, env=environment)
        assert answer.count(f"{tree}.") > 1, answer
    # cmsnmpd keeps the status and the reports of the last walk. They take memory of their own only
    # when newer ones have arrived, so every block is measured after that.
    time.sleep(ALL_PERIODS_S)


CRASH = """
must node1# systemctl show -P MainPID u1 >pid && systemctl kill -s KILL u1
until node1# systemctl is-active u1 && test $(systemctl show -P MainPID u1) != $(cat pid)
wait 1
"""
NEW_PACKAGE = r"""
must node1# cmmakepkg -n newNUMBER --unit u2 --address 192.168.10.81 | cmapplyconf -f -P -
until node1# cmviewcl -p newNUMBER | grep 'up *running'
must node1# cmhaltpkg newNUMBER && cmdeleteconf -f -p newNUMBER
"""
# A node that remembers several crashes within an hour delays its return.
NODE_CRASH = """
must node3# rm -f /var/lib/tocsin/resets
power off node3
until node1# cmviewcl -l node -n node3 | grep 'node3 *down'
power on node3
until node1# cmviewcl -l node -n node3 | grep 'node3 *up *running'
"""

# The operations that cause alerts come last, because alerts keep the daemons busy for minutes.
OPERATIONS = (
    Operation("second-at-rest", SECONDS, ALL_PERIODS_S,
              lambda rig, numbers: time.sleep(len(numbers)), least=ALL_PERIODS_S),
    Operation("status", MINUTES, 200, command("cmviewcl -v"), least=20),
    Operation("scrape", 4 * MINUTES, 500, requests("/metrics"), least=100),
    Operation("snmp-walk", MINUTES / 5, 50, snmp_walks),
    Operation("page", HOURS, 20, requests("/", "/v1/me", "/v1/story", "/v1/incidents",
                                          "/v1/history")),
    # These commands make cmclconfd repeat its hourly checks, and fetch the other nodes' incidents.
    # The warm-up must fill its table of checked configurations, which has CLCONFD_UPLOADS places.
    Operation("hourly-round", HOURS, 16, command("cmcheckconf 2>&1 && cmwhy --list"), least=16),
    Operation("remote-command", HOURS, 20, command("cmdo true")),
    Operation("move-and-back", WEEKS, 10,
              command("cmmovepkg -n node2 p1 && cmmovepkg -n node1 p1"), recorded=True),
    Operation("change", DAYS, 10, steps("must node1# cmapplyconf -f --set priority=NUMBER p1"),
              recorded=True),
    Operation("new-package", WEEKS, 5, steps(NEW_PACKAGE), recorded=True),
    Operation("service-crash", DAYS, 5, steps(CRASH), recorded=True),
    Operation("node-halt", WEEKS, 3, command("cmhaltnode node3 && cmrunnode node3"), recorded=True),
    Operation("node-crash", MONTHS, 1, steps(NODE_CRASH), least=1, recorded=True),
)
