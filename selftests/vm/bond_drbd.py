# SPDX-License-Identifier: GPL-2.0-or-later
"""Two nodes with heartbeats on an 802.3ad bond, a package on DRBD and a hardware watchdog wait
through outages of all networks.  An owner that is cut off alone loses no acknowledged write."""
import dataclasses
import functools
import subprocess
import time

from drbd import COMMON, HANDLER, PATIENCE_S, PORT, TOOLS
from lab import cluster, extra, network, testbed
from pair import check

CONFIG = testbed.Config(cpus=1, kdump=False, watchdog=True,
                        qemu_args=("-global", "virtio-net-device.speed=1000",
                                   "-global", "virtio-net-device.duplex=full"))
WATCHDOG_S = 15
OUTAGE_S = 2 * WATCHDOG_S
# The bit of LACP's group address, which a bridge does not forward by default.
LACP_MASK = "4"
CLUSTER = """CLUSTER_NAME demo
MEMBER_TIMEOUT 4s
HEARTBEAT_INTERVAL 250ms
SAFETY_TIMEOUT 10s
TOC_MARGIN 500ms
ISOLATION_TIMEOUT 5min
QS_HOST 192.168.10.100
QS_SMART_QUORUM on
""" + "".join(f"""NODE_NAME node{i}
  NETWORK_INTERFACE eth0
    STATIONARY_IP 192.168.10.{i}
  NETWORK_INTERFACE bond1
    HEARTBEAT_IP 192.168.11.{i}
""" for i in (1, 2))
RESOURCE = f"""resource r0 {{
 device /dev/drbd0;
 meta-disk internal;
 net {{ protocol C; ping-int 1; }}
 disk {{ fencing resource-and-stonith; }}
 handlers {{ fence-peer "{HANDLER} --fence-peer"; }}
""" + "".join(f" on node{i} {{ disk /dev/disk/by-id/virtio-node{i}-r0; "
              f"address 192.168.10.{i}:{PORT}; }}\n" for i in (1, 2)) + "}\n"
PACKAGE = """package_name log
node_name node1
node_name node2
drbd_resource r0
fs_name /dev/drbd0
  fs_directory /srv/log
  fs_type ext4
monitored_subnet 192.168.10.0
ip_subnet 192.168.10.0
  ip_address 192.168.10.80
service_name writer
  service_cmd /opt/writer
"""
# Each node has its own file on DRBD, and counts its acknowledged bytes in memory.
WRITER = """#!/bin/sh
file=/srv/log/$(uname -n)
echo $$ >/run/writer
while echo >>$file && sync -f $file; do
    echo >>/run/acknowledged
    sleep 0.3
done
"""
SETUP = """set -e
mkdir /srv/log
touch /run/acknowledged
modprobe -a drbd bonding i6300esb
ip link add bond1 type bond mode 802.3ad miimon 100 lacp_rate fast
for port in eth1 eth2; do
    ip addr flush dev $port
    ip link set $port down
    ip link set $port master bond1
done
ip addr add 192.168.11.{}/24 dev bond1
ip link set bond1 up
drbdadm create-md r0
drbdadm up r0
drbdadm wait-connect r0
"""


def prepare():
    extra.fetch(TOOLS)


def size(node, path="/run/acknowledged"):
    return int(node.run(f"stat -c %s {path}").out)


class Site:
    """The steps; each raises AssertionError with what was seen instead."""

    def __init__(self, lab, stage):
        self.lab = lab
        self.owner, self.standby = lab.nodes
        self.cluster = cluster.Cluster(lab, CLUSTER, {"log.pkg": PACKAGE})
        disk = lab.add_stage(stage, "drbd", below=extra.install(TOOLS, ""))
        for node in lab.nodes:
            node.stage = disk
            node.config = dataclasses.replace(node.config, disks=(f"{node}-r0",))
            for net in ("hb0", "hb1"):
                subprocess.run(["ip", "link", "set", f"{node}.{net}", "type", "bridge_slave",
                                "group_fwd_mask", LACP_MASK], check=True)

    def _wait(self, what, condition):
        self.lab.wait(what, condition, PATIENCE_S, every=1)

    def _wait_writes(self, node):
        before = size(node)
        self._wait(f"writes on {node}", lambda: size(node) > before)

    def _wait_bond(self):
        self._wait("both ports to aggregate", lambda: self.owner.run(
            "cat /proc/net/bonding/bond1").out.count("port state: 63") == 4)

    def _wait_whole(self):
        self._wait_writes(self.owner)
        self._wait_bond()
        self.cluster.wait_members(self.lab.nodes)
        self._wait("both disks to be current", lambda:
                   self.owner.run("drbdadm dstate r0").out.strip() == "UpToDate/UpToDate" and
                   not self.owner.run("cmattr -p drbd:r0 data", check=False).out.strip())
        self._wait("a standby", lambda: (status := self.cluster.status(self.owner)) and
                   all(problem["id"] != "no_failover_node" for problem in status["problems"]))

    def _lives(self):
        """What a reset or a restart would change."""
        return [node.boot() for node in self.lab.nodes], self.owner.run("cat /run/writer").out

    def _links(self, is_up):
        for node in self.lab.nodes:
            for net in network.NETWORKS:
                node.link(net, is_up)

    def make(self):
        self.lab.start()
        for node in self.lab.nodes:
            node.put(COMMON.encode(), "/etc/drbd.d/global_common.conf")
            node.put(RESOURCE.encode(), "/etc/drbd.d/r0.res")
            node.put(WRITER.encode(), "/opt/writer", 0o755)
        for command in [node.start(SETUP.format(node.index)) for node in self.lab.nodes]:
            done = command.wait(PATIENCE_S)
            check(not done.code, f"the setup has failed: {done.out} {done.err}")
        self.owner.run("set -e; drbdadm new-current-uuid --clear-bitmap r0/0; drbdadm primary r0\n"
                       "mkfs.ext4 -q /dev/drbd0; udevadm settle; drbdadm secondary r0",
                       timeout=PATIENCE_S)
        self._wait_bond()
        self.cluster.configure()
        for node in self.lab.nodes:
            node.run("printf '%s\\n' CMCLD_WATCHDOG=/dev/watchdog0 "
                     f"CMCLD_WATCHDOG_TIMEOUT_S={WATCHDOG_S} >>/etc/tocsin/tocsin.conf; sync")
        self.cluster.start()
        self._wait_whole()
        mode = self.cluster.mode(self.owner)
        check(mode == "gates", f"the owner's mode is {mode}")
        for node in self.lab.nodes:
            state = node.run("cat /sys/class/watchdog/watchdog0/state").out.strip()
            check(state == "active", f"the watchdog of {node} is {state}")

    def outage(self, links):
        before = self._lives()
        self.lab.networks.partition(*((name,) for name in self.lab.machines))
        try:
            if links:
                self._links(False)
            time.sleep(OUTAGE_S / 2)
            written = size(self.owner)
            time.sleep(OUTAGE_S / 2)
            check(size(self.owner) == written, "writes were acknowledged without a quorum")
        finally:
            if links:
                self._links(True)
            self.lab.networks.heal()
        self._wait_whole()
        after = self._lives()
        check(after == before, f"something has restarted: {before} became {after}")

    def cut(self):
        self.lab.networks.partition([str(self.owner)], [str(self.standby), testbed.QS])
        self._wait_writes(self.standby)
        acknowledged, kept = size(self.owner), size(self.standby, f"/srv/log/{self.owner}")
        check(kept >= acknowledged, f"{acknowledged} writes were acknowledged, {kept} are there")
        self.lab.networks.heal()
        self._wait("the former owner's reset", lambda: any(
            "tocsin: TOC" in text for _, text in self.owner.console.lines()))
        self._wait_writes(self.standby)


STEPS = (
    ("a package writes to DRBD behind open gates", Site.make),
    ("all networks fail for longer than the watchdog's timeout",
     functools.partial(Site.outage, links=False)),
    ("all links go down, and the bond negotiates again",
     functools.partial(Site.outage, links=True)),
    ("the owner alone is cut off: its successor has every acknowledged write", Site.cut),
)


def run(steps, results, stage):
    with testbed.Lab(results, nodes=2, stage=stage, config=CONFIG,
                     disks={"node1-r0": 32, "node2-r0": 32}) as lab:
        site = Site(lab, stage)
        for name, method in STEPS:
            steps.run(name, functools.partial(method, site), True)
