# SPDX-License-Identifier: GPL-2.0-or-later
"""Two nodes with a BMC each and Debian's fence_ipmilan: what the plays fence-* share."""
import contextlib

from lab import bmc, cluster, errors, extra, proof, testbed
from pair import check

CONFIG = testbed.Config(cpus=1, kdump=False)
# What cmdeploycl chooses for virtual machines. The agent is Python, and slow under emulation.
HEAD = """CLUSTER_NAME demo
MEMBER_TIMEOUT 4s
HEARTBEAT_INTERVAL 250ms
TOC_MARGIN 500ms
ISOLATION_TIMEOUT 5min
FENCE_TIMEOUT 90s
"""
PATIENCE_S = 240
# Each command takes the emulated processor from what is waited for.
POLL_S = 4
# What a drill would measure under emulation.
STOP_MS = 8000


class Fenced:
    """packages: Debian's, for the nodes; they include bmc.PACKAGES."""

    def __init__(self, lab, stage, packages):
        self.lab = lab
        self.first, self.second = lab.nodes
        self.cluster = cluster.Cluster(lab, "", {})
        self.bmcs = {node: bmc.Bmc(node) for node in lab.nodes}
        disk = lab.add_stage(stage, "fencing", below=extra.layer(packages))
        for node in lab.nodes:
            node.stage = disk

    def other(self, node):
        return self.second if node is self.first else self.first

    def wait(self, what, condition, every=POLL_S):
        return self.lab.wait(what, condition, PATIENCE_S, every)

    def switched(self, since_ms):
        """What the BMCs have done since then, such as ["node1 off", "node1 on"]."""
        return [text for ms, text in sorted(
            (ms, f"{node} {'on' if is_on else 'off'}")
            for node, device in self.bmcs.items() for ms, is_on in device.switched)
            if ms >= since_ms]

    def check_switched(self, since_ms, *expected):
        done = self.switched(since_ms)
        check(done == list(expected), f"the BMCs have switched {done}, and not {list(expected)}")

    def start(self):
        for node in self.lab.nodes:
            node.run("sync")
        with contextlib.suppress(errors.CommandFailed):     # too slow an answer on a busy host
            self.cluster.start()

    def prove(self):
        """Takes the place of the drills."""
        command = proof.command(self.first.run(proof.QUESTION, PATIENCE_S).out, lambda _: STOP_MS)
        for node in self.lab.nodes:
            node.run(f"{command} && sync")
        self.wait_status("the other node's device is proved", lambda status: any(
            device["status"] == "up" and device["measured"]
            for node in status["nodes"] for device in node.get("fence_devices", ())))

    def rejoin(self, node):
        """Waits for the boot of a node that has power, and lets it join."""
        node.wait_ready(PATIENCE_S)
        # It ends the rejoin delay of a node that has failed often.
        node.run("cmrunnode", timeout=PATIENCE_S, check=False)

    def wait_status(self, what, condition):
        """Until the status of each node meets the condition."""
        for node in self.lab.nodes:
            self.wait(f"{node} to say that {what}",
                      lambda n=node: (status := self.cluster.status(n)) and condition(status))


def power_breaks_tie(status):
    return status["cluster"].get("fencing", {}).get("arbiter")
