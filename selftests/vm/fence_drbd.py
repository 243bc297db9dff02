# SPDX-License-Identifier: GPL-2.0-or-later
"""Two nodes with DRBD and a BMC each, and no third host.  They lose their power and each other,
while a client writes.  One node survives each time, and it has every acknowledged write."""
import contextlib
import dataclasses
import functools
import itertools
import os
import socket
import threading

import drbd
from demo import demo as demos
from fencing import CONFIG, HEAD, PATIENCE_S, Fenced, power_breaks_tie
from lab import bmc, extra, network, testbed
from pair import check

PACKAGES = (*drbd.TOOLS, *bmc.PACKAGES)
SERVER = os.path.join(os.path.dirname(os.path.abspath(__file__)), "files", "journal-server")
ADDRESS, PORT = network.address("data", 81), 7000
JOURNAL = "/srv/files/journal"
DISK_MB = 16
SPLITS = 10
HEARTBEATS = ("hb0", "hb1")
# As in storage.rst, DRBD.
RESOURCE = """resource r0 {{
    device /dev/drbd0;
    meta-disk internal;
    net {{ protocol C; ping-int 1; }}
    disk {{ fencing resource-and-stonith; }}
    handlers {{ fence-peer "/usr/sbin/cmdrbd --fence-peer"; }}
{hosts}}}
"""
PACKAGE = "files"
PACKAGE_FILE = f"""package_name {PACKAGE}
node_name *
drbd_resource r0
fs_name /dev/drbd0
  fs_directory /srv/files
  fs_type ext4
ip_subnet {network.address("data", 0)}
ip_address {ADDRESS}
service_name journal
  service_cmd "/usr/local/bin/journal-server {JOURNAL} {PORT}"
"""
MAKE = f"""set -e
drbdadm wait-connect r0; drbdadm new-current-uuid --clear-bitmap r0/0; drbdadm primary r0
mkfs.ext4 -q /dev/drbd0; mount /dev/drbd0 /srv/files; : >{JOURNAL}; umount /srv/files
drbdadm secondary r0
"""


def prepare():
    extra.fetch(PACKAGES)


class Writer(threading.Thread):
    """Sends each number once.  acknowledged: (lab time, node's name, number)."""

    def __init__(self, lab):
        super().__init__(daemon=True)
        self.acknowledged = []
        self._lab = lab
        self._ended = threading.Event()
        lab.at_end(self._ended.set)

    def run(self):
        numbers = itertools.count(1)
        while not self._ended.wait(0.2):
            with contextlib.suppress(OSError), socket.create_connection((ADDRESS, PORT), 2) as link:
                for number in numbers:
                    link.sendall(f"{number}.".encode())
                    if not (name := link.recv(64).decode()):
                        break
                    self.acknowledged.append((self._lab.now_ms(), name, number))
                    if self._ended.wait(0.25):
                        break

    def since(self, since_ms):
        return [entry for entry in list(self.acknowledged) if entry[0] >= since_ms]


class Mirrored(Fenced):
    """The steps; each raises AssertionError with what was seen instead."""

    def __init__(self, lab, stage):
        super().__init__(lab, stage, PACKAGES)
        self.cluster.text = bmc.add_devices(demos.cluster_file(lab, HEAD), self.bmcs.values())
        self.writer = Writer(lab)
        self.owner = self.first
        for node in lab.nodes:
            node.config = dataclasses.replace(node.config, disks=(f"{node}-r0",))

    # -- tools -----------------------------------------------------------

    def _served(self):
        """The owner acknowledges new writes, and has all earlier ones."""
        since_ms = self.lab.now_ms()
        self.wait(f"{self.owner} to acknowledge writes", lambda: sum(
            name == self.owner.name for _, name, _ in self.writer.since(since_ms)) > 5, every=0.2)
        numbers = [number for _, _, number in self.writer.since(0)]
        there = set(self.owner.get(JOURNAL).decode().split())
        lost = [number for number in numbers if f"{number}." not in there]
        check(not lost, f"{len(lost)} acknowledged writes are lost: {lost[:10]}")

    def _wait_whole(self):
        """Either node could go on alone."""
        self.wait("both disks to be current", lambda: self.owner.run(
            "drbdadm dstate r0; cmattr -p drbd:r0 data", check=False).out.split()
            == ["UpToDate/UpToDate"])
        self.wait_status("it could go on alone", lambda status: power_breaks_tie(status) and all(
            problem["id"] != "no_failover_node" for problem in status["problems"]))

    def _survives(self, survivor, strike, ended):
        """strike() loses the other node, and ended() waits until that node boots again."""
        since_ms, boot = self.lab.now_ms(), survivor.boot()
        mark, former = survivor.journal.mark(), self.owner
        strike()
        off = survivor.journal.wait("what=fence-off ", PATIENCE_S, mark)
        check(off, f"{survivor} has no confirmation; the BMCs did {self.switched(since_ms)}")
        self.owner = survivor
        self._served()
        ended()
        self.rejoin(self.other(survivor))
        self._wait_whole()
        self._served()
        check(survivor.boot() == boot, f"{survivor} has booted, too")
        late = [entry for entry in self.writer.since(off[0]) if entry[1] != survivor.name]
        check(not late, f"the other node has acknowledged writes after its end: {late[:5]}")
        check(former is not survivor or not survivor.journal.find(
            f"package={PACKAGE} .*what=halt-begin", mark), "the package was halted")
        times = [since_ms, *(ms for ms, _, _ in self.writer.since(since_ms))]
        print(f"# {max(b - a for a, b in zip(times, times[1:])) / 1000:.1f} s without a write; "
              f"{len(self.writer.acknowledged)} are acknowledged so far", flush=True)

    # -- steps -----------------------------------------------------------

    def form(self):
        self.lab.start()
        hosts = "".join(f"    on {node} {{ disk /dev/disk/by-id/virtio-{node}-r0; "
                        f"address {network.address(drbd.LINK, node.index)}:{drbd.PORT}; }}\n"
                        for node in self.lab.nodes)
        for node in self.lab.nodes:
            node.put(SERVER, "/usr/local/bin/journal-server")
            node.put(drbd.COMMON.encode(), "/etc/drbd.d/global_common.conf")
            node.put(RESOURCE.format(hosts=hosts).encode(), "/etc/drbd.d/r0.res")
            node.run("set -e; modprobe drbd; mkdir /srv/files; drbdadm create-md r0; drbdadm up r0",
                     timeout=PATIENCE_S)
        self.first.run(MAKE, timeout=PATIENCE_S)
        self.cluster.packages = {"files.pkg": PACKAGE_FILE}
        self.cluster.configure(self.lab.note)
        self.start()
        self.prove()
        self.writer.start()
        self._served()
        self._wait_whole()
        self.lab.note(self.first.run("cmviewcl -v", check=False).out)

    def power_off(self, owner):
        """Somebody may work on a machine that was found off, so the cluster leaves it off."""
        victim = self.owner if owner else self.other(self.owner)
        survivor, since_ms = self.other(victim), self.lab.now_ms()

        def switch_on():
            self.wait(f"{survivor} to leave {victim} off", lambda: any(
                node.get("fencing") == "left_off"
                for node in (self.cluster.status(survivor) or {"nodes": []})["nodes"]))
            victim.power_on()
        self._survives(survivor, victim.power_off, switch_on)
        self.check_switched(since_ms)

    def split(self, number):
        """Odd splits take the replication link, too.  The package moves before every other split,
        which also shows that the disk of the node that lost has caught up."""
        if number % 2:
            self.move()
        loser, since_ms = self.other(self.owner), self.lab.now_ms()

        def heal():
            self.lab.networks.heal()
            self.wait(f"{loser} to be switched on", lambda: len(self.switched(since_ms)) > 1,
                      every=0.2)
        self._survives(self.owner, lambda: self.lab.networks.partition(
            ["node1"], ["node2"], nets=network.NETWORKS if number % 2 else HEARTBEATS), heal)
        self.check_switched(since_ms, f"{loser} off", f"{loser} on")

    def move(self):
        self.owner.run(f"cmmovepkg {PACKAGE}", timeout=PATIENCE_S)
        self.owner = self.other(self.owner)
        self._served()


STEPS = (
    ("two nodes mirror a disk, and power breaks their tie", Mirrored.form),
    ("node1 loses its power: node2 takes over, with all writes",
     functools.partial(Mirrored.power_off, owner=True)),
    ("node2 loses its power: node1 takes over, with all writes",
     functools.partial(Mirrored.power_off, owner=True)),
    ("the standby loses its power: the package runs on",
     functools.partial(Mirrored.power_off, owner=False)),
    *((f"split {number}, of {'all networks' if number % 2 else 'the heartbeats'}: only the node "
       "with the package survives, with all writes",
       functools.partial(Mirrored.split, number=number)) for number in range(1, SPLITS + 1)),
    ("the disk of the node that lost the last split has all writes, too", Mirrored.move),
)


def run(steps, results, stage):
    with testbed.Lab(results, nodes=2, quorum=False, stage=stage, config=CONFIG,
                     disks={f"node{i}-r0": DISK_MB for i in (1, 2)}) as lab:
        mirrored = Mirrored(lab, stage)
        for name, method in STEPS:
            steps.run(name, lambda m=method: m(mirrored), True)
