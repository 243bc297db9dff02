# SPDX-License-Identifier: GPL-2.0-or-later
"""A node is paused for a minute, with its clocks, while it writes to a disk that has no
reservations.  The host watches the disk.  The node is also cut off, because the first heartbeat
after the pause would reset it within milliseconds, and its late writes would depend on luck."""
import os
import re
import time

from demo import demo as demos
from fencing import CONFIG, HEAD, PATIENCE_S, Fenced, power_breaks_tie
from lab import bmc, extra, testbed
from pair import check

WRITER = os.path.join(os.path.dirname(os.path.abspath(__file__)), "files", "disk-writer")
DISK, BLOCK = "data", 4096
PAUSE_S = 60
# A node that resumes resets itself within 1.63 s (timing.rst).
WATCH_S = 10
PACKAGE_FILE = f"""package_name writer
node_name *
service_name writer
  service_cmd "/usr/local/bin/disk-writer /dev/disk/by-id/virtio-{DISK}"
"""


def prepare():
    extra.fetch(bmc.PACKAGES)


class Paused(Fenced):
    """The steps; each raises AssertionError with what was seen instead."""

    def __init__(self, lab, stage):
        super().__init__(lab, stage, bmc.PACKAGES)
        self.cluster.text = demos.cluster_file(lab, HEAD)
        self.owner = self.first

    # -- tools -----------------------------------------------------------

    def _last_write(self, node):
        with open(self.lab.disk_path(DISK), "rb", buffering=0) as disk:
            return os.pread(disk.fileno(), 8, node.index * BLOCK)

    def _wait_write(self, node):
        before = self._last_write(node)
        self.wait(f"{node} to write", lambda: self._last_write(node) != before, every=0.01)

    def _apply(self, text):
        self.cluster.text = text
        self.first.put(text.encode(), "/root/new.ascii")
        self.lab.note(self.first.run("cmapplyconf -f -C /root/new.ascii 2>&1",
                                     timeout=PATIENCE_S).out)

    def _late_writes(self):
        """Pauses the owner for a minute, or until the takeover if that comes later.  Returns how
        many of its writes the host has seen after the first write of the other node."""
        paused, heir = self.owner, self.other(self.owner)
        for node in self.lab.nodes:
            node.run("sync")
        self._wait_write(paused)
        boot, end = paused.boot(), time.monotonic() + PAUSE_S
        paused.freeze()
        self.lab.networks.partition(
            [paused.name], [name for name in self.lab.machines if name != paused.name])
        self._wait_write(heir)
        self.owner, seen = heir, {self._last_write(paused)}
        time.sleep(max(0, end - time.monotonic()))
        # If the machine has been switched off and on, this has no effect.
        self.wait(f"{paused} to have power", paused.is_on)
        paused.thaw()
        end = time.monotonic() + WATCH_S
        while time.monotonic() < end:
            seen.add(self._last_write(paused))
            time.sleep(0.005)
        paused.wait_boot(after=boot, timeout=PATIENCE_S)
        self.lab.networks.heal()
        self.rejoin(paused)
        self.cluster.wait_members(self.lab.nodes, PATIENCE_S)
        self._wait_write(heir)
        seen.add(self._last_write(paused))
        print(f"# {len(seen) - 1} writes of {paused} were seen after the takeover", flush=True)
        return len(seen) - 1

    # -- steps -----------------------------------------------------------

    def form(self):
        self.lab.start()
        for node in self.lab.nodes:
            node.put(WRITER, "/usr/local/bin/disk-writer")
        self.cluster.packages = {"writer.pkg": PACKAGE_FILE}
        self.cluster.configure()
        self.start()
        self.wait_status("the quorum server breaks the tie",
                         lambda status: status["cluster"]["quorum_server"].get("arbiter"))

    def unfenced(self):
        check(self._late_writes(), "the test sees no late write, so it cannot prove their absence")

    def add_devices(self):
        self._apply(bmc.add_devices(self.cluster.text, self.bmcs.values()))
        self.prove()

    def fenced(self):
        paused, since_ms = self.owner, self.lab.now_ms()
        check(not self._late_writes(), f"{paused} has written after the takeover")
        self.check_switched(since_ms, f"{paused} off", f"{paused} on")
        said = " ".join(self.owner.run("cmwhy writer", timeout=PATIENCE_S).out.split())
        self.lab.note(said)
        check(f"{self.owner} switched {paused} off" in said, said)

    def remove_server(self):
        self._apply(re.sub("QS_HOST .*\n", "", self.cluster.text))
        self.wait_status("power breaks the tie", power_breaks_tie)
        self.lab[testbed.QS].power_off()


STEPS = (
    ("two nodes with a quorum server run a writer", Paused.form),
    ("without a fence device, a paused node writes after the takeover", Paused.unfenced),
    ("the running cluster gets a device for each node", Paused.add_devices),
    ("with the device, a paused node writes nothing after the takeover", Paused.fenced),
    ("the quorum server is removed, and power breaks the tie", Paused.remove_server),
    ("without a third host, a paused node writes nothing after the takeover", Paused.fenced),
)


def run(steps, results, stage):
    with testbed.Lab(results, nodes=2, stage=stage, disks={DISK: 1}, config=CONFIG) as lab:
        paused = Paused(lab, stage)
        for name, method in STEPS:
            steps.run(name, lambda m=method: m(paused), True)
