# SPDX-License-Identifier: GPL-2.0-or-later
"""The machines of a play: containers, or the lab's virtual machines."""
import concurrent.futures
import json
import os
import shutil
import subprocess
import threading

from lab import console, container, errors, extra, network, postgresql, storage, testbed
from lab.node import Node

import devices
import ledger
import rooms
import staging

NODES_MAX = 5
CLONE = f"node{NODES_MAX + 1}"
SAN_NET = "hb1"
LUN, LUN_BYTES = "lun", 1 << 20
# Unlike an array, tgt forgets a registration at each login.  So a session must outlast a pause.
KEEP_SESSION = ("sed -i -E 's/(noop_out_[a-z]+ =).*/\\1 0/; s/(abort_timeout =).*/\\1 300/' "
                "/etc/iscsi/iscsid.conf")
GONE = (errors.NodeOff, errors.NodeRebooted, errors.NodeTimeout)


class Finding(Exception):
    """A broken promise.  Findings of one kind count as the same while steps are shrunk."""

    def __init__(self, kind, text):
        super().__init__(f"{kind}: {text}")
        self.kind = kind


def instances(package):
    """What a status document says of each node's part of a package."""
    return [dict(part, node=part["name"]) for part in package.get("instances", ())] or [package]


def is_member(status):
    return "member" in status["cluster"]["phase"]


def each(function, names):
    """Calls it for all machines at the same time.  Returns the results by name."""
    with concurrent.futures.ThreadPoolExecutor(NODES_MAX + 1) as threads:
        return dict(zip(names, threads.map(function, names)))


def empty_shared():
    """Removes the last play's files from /mnt/shared.  Devices, mounts and servers stay."""
    for entry in os.scandir(container.shared()):
        if os.path.ismount(entry):
            continue
        if not entry.is_dir(follow_symlinks=False):
            os.unlink(entry)
        elif entry.name != "dev" and not entry.name.startswith("postgresql-"):
            shutil.rmtree(entry)


class World:
    """slow: the factor of all times, for machines that are emulated.
    machines: how many nodes it may have; a play needs NODES_MAX and the clone."""

    def __init__(self, results, in_lab, release, machines=NODES_MAX + 1):
        self.in_lab, self.release = in_lab, release
        self.programs = release     # the stage of new machines
        self.slow = 4 if in_lab else 1
        self.lab = testbed.Lab(results, nodes=machines,
                               disks=dict.fromkeys((*staging.GROUPS, LUN), 32) if in_lab else None,
                               config=testbed.Config(cpus=1, kdump=False),
                               machine=Node if in_lab else container.Container)
        self.ledger = ledger.Ledger(0.5 * self.slow)
        self.ledger.listen()
        self.nodes = []
        self.power = threading.Lock()       # fence devices switch machines from their own threads
        self.devices = devices.Devices(self)
        self.postgresql = []        # (version, beside) of each step "postgresql"
        self._stages = {}
        self.routed = False
        self.san = None
        self.lun = f"/dev/disk/by-id/virtio-{LUN}" if in_lab else f"/dev/{LUN}"
        self._lun = (open(self.lab.disk_path(LUN), "r+b", buffering=0) if in_lab else
                     container.shared_disk(LUN, LUN_BYTES))
        self._other_lun = None if in_lab else container.shared_disk("other-lun", LUN_BYTES)

    def __getitem__(self, name):
        return self.lab[name]

    def stage(self, release):
        if release not in self._stages:
            source = str(staging.Stage(release, self.in_lab).root)
            self._stages[release] = self.lab.add_stage(source, f"stage-{release}")
        return self._stages[release]

    def boot_with(self, packages):
        """dpkg does not run in virtual machines, so their stage gets the packages."""
        below = extra.install(packages, "")
        stage = self.lab.add_stage(str(staging.Stage(self.release, True).root), "extra", below)
        shutil.rmtree(below)
        for node in self.nodes:
            node.power_off()
            node.stage = stage
            node.power_on()
        for node in self.nodes:
            node.wait_ready()

    def stop(self):
        self.devices.reset()
        for machine in self.lab.machines.values():
            machine.power_off()
        self.lab.networks.heal()
        if self.san:
            self.san.close()
            self.san = None

    def route(self):
        self.routed = True
        rooms.build(self.lab.networks, self.nodes)

    def add_san(self):
        """The disk of the first group is an iSCSI disk, with reservations."""
        self.san = storage.Storage(self.lab, nets=(SAN_NET,))
        self.san.disk(staging.GROUPS[0], 32)
        for name in self.on():
            self.log_in(name)

    def write_lun(self, data, offset=0):
        os.pwrite(self._lun.fileno(), data, offset)
        os.fsync(self._lun.fileno())

    def log_in(self, name):
        """Once for each installation of a node."""
        if self.san and self.ask(name, "test ! -d /etc/iscsi/nodes") is not None:
            self.ask(name, KEEP_SESSION)
            self.san.connect([self[name]])

    def install_postgresql(self, name):
        for version, beside in self.postgresql:
            postgresql.install(self[name], version, beside)

    def begin(self, count, release, results, stages):
        """Newly installed machines, all booted, with their logs in this directory.
        stages: by name, for machines that have more than Tocsin installed."""
        self.nodes = self.lab.nodes[:count]
        self.lab.epoch_ms += self.lab.now_ms()
        self.postgresql = []
        self.routed = False
        rooms.remove(self.lab.networks)
        self.ledger.clear()
        self.devices.reset()
        self.write_lun(bytes(LUN_BYTES))
        empty_shared()
        for group in staging.GROUPS if self.in_lab else ():
            with open(self.lab.disk_path(group), "r+b") as disk:
                disk.write(bytes(2 << 20))
        for machine in dict.fromkeys([*self.nodes, self[CLONE], self[testbed.QS]]):
            for log in ("console", "journal"):
                path = os.path.join(results, f"{machine}.{log}")
                setattr(machine, log, console.Log(path, self.lab.epoch_ms))
            machine.stage = stages.get(machine.name) or self.stage(release or self.programs)
            machine.wipe()
            if machine.name != CLONE or machine in self.nodes:
                machine.power_on()
        for machine in [*self.nodes, self[testbed.QS]]:
            machine.wait_ready()

    def on(self):
        return [node.name for node in self.nodes if node.is_on()]

    def ask(self, name, command, stdin=b""):
        """The output of a command that is not part of the play; None if it fails."""
        try:
            self[name].wait_boot(timeout=self.slow)
            done = self[name].run(command, 10 * self.slow, check=False, stdin=stdin)
        except GONE:
            return None
        return done.out if done else None

    def own_status(self, name):
        """The status document of a node's own cmcld, in whatever phase."""
        text = self.ask(name, "pidof cmcld >/dev/null && cmviewcl -f json")
        status = json.loads(text) if text else {}
        return status if status.get("self") == name else None

    def status(self, name):
        """That of a node that says that it is a member."""
        status = self.own_status(name)
        return status if status and is_member(status) else None

    def members(self):
        return {name: status for name, status in each(self.status, self.on()).items() if status}

    @staticmethod
    def copy_disk(source, target):
        # That of a container is a mount point.
        subprocess.run(["find", target, "-mindepth", "1", "-delete"] if os.path.isdir(target) else
                       ["rm", "-f", target], check=True)
        # A running machine may rename a file meanwhile; a backup has the same trouble.
        subprocess.run(["cp", "-aT", "--sparse=always", source, target], check=False,
                       stderr=subprocess.DEVNULL)

    def cluster_file(self, words):
        """words: names of nodes, qs, lun, smart[=off], alerts, one-network, no-hb1, timeout=FACTOR,
        packages=MAXIMUM, monitor=RESTARTS, isolation=SECONDS, wide, bare, calm.  lun takes the
        place of qs.  bare leaves out the timeouts that no other word asks for.  calm leaves the
        processor of an emulated machine to the application.
        For fence devices: fence, strip[=2], policy=POLICY, power-on=no, fence-timeout=SECONDS,
        plugs=PLUG,PLUG... (what the BMCs of the nodes switch; - for no BMC)."""
        given = dict(word.partition("=")[::2] for word in words)
        wide, bare = "wide" in given, "bare" in given
        calm = "calm" in given and self.in_lab
        timeout_ms = float(given.get("timeout", 1)) * self.slow * 1000
        lines = ["CLUSTER_NAME lab",
                 *[f"MEMBER_TIMEOUT {timeout_ms:.0f}ms"] * ("timeout" in given or not bare),
                 *[f"SAFETY_TIMEOUT {(3 if wide else 2) * self.slow}s",
                   f"TOC_MARGIN {(300 if wide else 100) * self.slow}ms"] * (wide or not bare),
                 f"AUTO_START_TIMEOUT {3 * self.slow}s",
                 f"NETWORK_POLLING_INTERVAL {5 if calm else 1}s",
                 *["HEARTBEAT_INTERVAL 1s"] * calm,
                 f"MAX_CONFIGURED_PACKAGES {given.get('packages', 300)}"]
        if "isolation" in given:
            lines.append(f"ISOLATION_TIMEOUT {int(given['isolation']) * self.slow}s")
        if "smart" in given:
            lines.append(f"QS_SMART_QUORUM {given['smart'].upper() or 'ON'}")
        if "qs" in given and "lun" not in given:
            lines.append(f"QS_HOST {network.address('data', testbed.QS_INDEX)}")
        if "alerts" in given:
            lines += ["ALERT_MAIL_ID ops@lab.test",
                      f"ALERT_COMMAND /usr/lib/tocsin/alert-webhook http://{staging.INBOX}:8025/"]
        if "monitor" in given:
            lines += ["GENERIC_RESOURCE_NAME san", "GENERIC_RESOURCE_CMD /opt/monitor",
                      f"GENERIC_RESOURCE_RESTART {given['monitor']}",
                      "GENERIC_RESOURCE_HALT_TIMEOUT 5000000"]
        if given.keys() & {"fence", "strip"}:
            lines += [f"FENCE_TIMEOUT {int(given.get('fence-timeout', 4)) * self.slow}s",
                      f"FENCE_POLICY {given.get('policy', 'takeover')}",
                      f"FENCE_POWER_ON {given.get('power-on', 'yes')}"]
        names = [word for word in words if word.startswith("node")]
        plugs = dict(zip(names, given["plugs"].split(","))) if "plugs" in given else {}
        for name in names:
            lines.append(f"NODE_NAME {name}")
            if "fence" in given and plugs.get(name) != "-":
                lines += devices.lines(devices.BMC, plugs.get(name, name))
            spare = [name + devices.SPARE] * (given.get("strip") == "2")
            lines += devices.lines(devices.STRIP, *spare, name) * ("strip" in given)
            lines += [f"CLUSTER_LOCK_LUN {self.lun}"] * ("lun" in given)
            for number, net in enumerate(network.NETWORKS):
                if net == "hb1" and "no-hb1" in given:
                    continue
                beats = net == "hb0" or (net == "hb1" and "one-network" not in given)
                plan = rooms if self.routed and net in rooms.NETS else network
                lines += [f"NETWORK_INTERFACE eth{number}",
                          f"{'HEARTBEAT' if beats else 'STATIONARY'}_IP "
                          f"{plan.address(net, self[name].index)}/24"]
        return "\n".join(lines) + "\n"
