# SPDX-License-Identifier: GPL-2.0-or-later
"""Two nodes that have only a BMC each to break their tie, under Tocsin and under Pacemaker.

The lab's third machine is idle.  A machine that is found off stays off under both.
"""
import functools
import re

from lab import bmc, cluster, proof, testbed
from lab.node import Node

from . import pacemaker
from .contender import SETUP_S, Contender
from .pacemaker import Pacemaker, attributes
from .tocsin import Pair, Tocsin

TOCSIN, PACEMAKER = "tocsin-agents", "pacemaker-agents"     # the software
PACEMAKER_PACKAGES = ("corosync", "pacemaker", "pacemaker-cli-utils", "dbus", *bmc.PACKAGES)
PACEMAKER_SETUP = "systemctl disable corosync pacemaker"
# In place of the time that a drill would measure.
STOP_MS = 3000


@functools.cache
def device(node: Node) -> bmc.Bmc:
    return bmc.Bmc(node)


def warm_up_agent(who: Contender) -> None:
    """The emulator translates the agent's code, as it does that of a start."""
    lines: dict[str, object] = {"action": "status", **device(who.victim).parameters()}
    who.heir.run(bmc.AGENT, stdin="".join(f"{k}={v}\n" for k, v in lines.items()).encode())


class FencedTocsin(Pair):
    def __init__(self, name: str) -> None:
        super().__init__(name, TOCSIN)
        self.settings = f"two nodes, {bmc.AGENT}, defaults"

    def form(self, lab: testbed.Lab) -> None:
        Tocsin.form(self, lab)
        self._prove()
        self._wait_tie(lab)

    def _prove(self) -> None:
        command = proof.command(self.heir.run(proof.QUESTION).out, lambda _: STOP_MS)
        for node in self.heir, self.victim:
            node.run(f"{command} && sync")

    def _wait_tie(self, lab: testbed.Lab) -> None:
        ours = cluster.Cluster(lab, "", {})
        for node in self.heir, self.victim:
            lab.wait("power to break the tie", lambda n=node: (
                (ours.status(n) or {}).get("cluster", {}).get("fencing", {}).get("arbiter")),
                SETUP_S, every=1)

    def _with_arbiter(self, lab: testbed.Lab, text: str,
                      packages: dict[str, str]) -> cluster.Cluster:
        return cluster.Cluster(lab, bmc.add_devices(text, map(device, (self.heir, self.victim))),
                               packages)

    def start_twin(self) -> None:
        warm_up_agent(self)
        super().start_twin()

    def agent_ms(self, lines: list[tuple[float, str]]) -> float:
        return next((int(found[1]) / 1e6 for _, line in lines
                     if (found := re.search(r"what=fence-off .*took_ns=(\d+)", line))), 0)


class FavouredTocsin(FencedTocsin):
    """The heir has more packages than the victim, so it would not have to wait for its turn."""
    heir_is_busier = True

    def __init__(self, name: str) -> None:
        super().__init__(name)
        self.settings += ", the survivor has more packages"


class FencedPacemaker(Pacemaker):
    """It has no delay of fencing, so both nodes may be switched off in a split."""
    marks = {**Pacemaker.marks, "dead": r"Peer \S+ was terminated \(off\)"}

    def __init__(self, name: str) -> None:
        super().__init__(name)
        self.software = PACEMAKER
        self.settings = f"two_node, {bmc.AGENT}, default token, stonith-action off, no delay"

    def _start(self, lab: testbed.Lab) -> None:
        nodes = lab.nodes[:2]
        self.third = self.heir = pacemaker.elect(
            nodes, pacemaker.corosync_conf(nodes, (), ("two_node: 1",)),
            "systemctl start dbus corosync pacemaker")
        self.victim, = (node for node in nodes if node is not self.heir)

    def _fencing(self) -> tuple[dict[str, object], str]:
        return {"stonith-enabled": "true", "stonith-action": "off"}, "".join(
            f'<primitive id="bmc-{node}" class="stonith" type="{bmc.AGENT}">'
            + attributes("instance_attributes", f"bmc-{node}",
                         {**device(node).parameters(), "pcmk_host_list": node})
            + "</primitive>" for node in (self.heir, self.victim))

    def start_twin(self) -> None:
        warm_up_agent(self)
        super().start_twin()

    def agent_ms(self, lines: list[tuple[float, str]]) -> float:
        asked, ended = ([ms for ms, line in lines if re.search(pattern, line)] for pattern in (
            "Requesting that .* perform 'off'", "Operation 'off' .* returned 0"))
        return ended[0] - asked[0] if asked and ended else 0

    def version(self) -> str:
        return self.debian_versions("corosync pacemaker fence-agents")
