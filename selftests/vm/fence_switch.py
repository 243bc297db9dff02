# SPDX-License-Identifier: GPL-2.0-or-later
"""The one switch of two nodes and their BMCs fails, for random times.  Agents that have waited for
it must not switch both nodes off.  FENCE_SEED repeats the times of a run."""
import functools
import os
import random
import time

from demo import demo as demos
from fencing import CONFIG, HEAD, PATIENCE_S, POLL_S, Fenced
from lab import bmc, extra, network, testbed
from pair import check

OUTAGES = 20
SHORTEST_S, LONGEST_S = 1, 60
# A request that ipmitool has kept repeating reaches its BMC within this time after the outage.
AFTERMATH_S = 20
DRILL_S = 900
PACKAGE = "sleeper"
PACKAGE_FILE = f"""package_name {PACKAGE}
node_name *
service_name sleeper
  service_cmd "/bin/sleep infinity"
"""


def prepare():
    extra.fetch(bmc.PACKAGES)


class Switched(Fenced):
    """The steps; each raises AssertionError with what was seen instead."""

    def __init__(self, lab, stage):
        super().__init__(lab, stage, bmc.PACKAGES)
        self.cluster.text = bmc.add_devices(demos.cluster_file(lab, HEAD), self.bmcs.values())

    def _drill(self, node):
        other = self.other(node)
        self.cluster.wait_members(self.lab.nodes, PATIENCE_S)
        self.wait(f"the drill of {node} to be possible", lambda: other.run(
            f"cmdrill -t --fence {node}", timeout=PATIENCE_S, check=False))
        node.run("sync")
        self.lab.note(other.run(f"cmdrill -f --fence {node}", timeout=DRILL_S).out)

    def form(self):
        """The drills are real, because their times decide when a node has its turn."""
        self.lab.start()
        self.cluster.configure(self.lab.note)
        self.start()
        for node in self.lab.nodes:
            self._drill(node)
        self.first.put(PACKAGE_FILE.encode(), "/root/sleeper.pkg")
        self.first.run("cmapplyconf -f -P /root/sleeper.pkg", timeout=PATIENCE_S)
        self.cluster.wait_owner(PACKAGE, timeout=PATIENCE_S, every=POLL_S)

    def outage(self, seconds):
        """The BMCs listen on the host.  The package must run before any node is helped to join."""
        since_ms = self.lab.now_ms()
        self.lab.networks.interrupt(seconds, ["node1"], ["node2"], [network.CLIENT])
        time.sleep(AFTERMATH_S)
        self.cluster.wait_owner(PACKAGE, timeout=PATIENCE_S, every=POLL_S)
        lost = [node for node in self.lab.nodes if f"{node} off" in self.switched(since_ms)]
        check(len(lost) < 2, f"the BMCs have switched {self.switched(since_ms)}")
        for node in lost:
            self.wait(f"{node} to be switched on", node.is_on)
            self.rejoin(node)
        self.cluster.wait_members(self.lab.nodes, PATIENCE_S)
        self.cluster.wait_owner(PACKAGE, timeout=PATIENCE_S, every=POLL_S)
        print(f"# {seconds:.1f} s; switched: {', '.join(self.switched(since_ms)) or 'nothing'}",
              flush=True)


SEED = int(os.environ.get("FENCE_SEED") or random.randrange(10**9))
_lengths = random.Random(SEED)
STEPS = (
    ("two nodes prove their BMCs, and run a package", Switched.form),
    *((f"outage {number} of the switch leaves a node on, and the package running",
       functools.partial(Switched.outage, seconds=_lengths.uniform(SHORTEST_S, LONGEST_S)))
      for number in range(1, OUTAGES + 1)),
)


def run(steps, results, stage):
    print(f"# FENCE_SEED={SEED}", flush=True)
    with testbed.Lab(results, nodes=2, quorum=False, stage=stage, config=CONFIG) as lab:
        switched = Switched(lab, stage)
        for name, method in STEPS:
            steps.run(name, lambda m=method: m(switched), True)
