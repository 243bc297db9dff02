# SPDX-License-Identifier: GPL-2.0-or-later
"""Tocsin with ocf:tocsin:postgresql, set up as in postgresql.rst."""
import contextlib
import re

from demo import demo
from lab import cluster, testbed
from lab.errors import NodeTimeout
from lab.node import Node

from .contender import SETUP_S, run_on
from .database_contender import ADDRESS, ADOPT, DATA, Contender
from .tocsin import head_of

# The event that ends each phase.
MARKS = {"noticed": "what=peer-silent ", "agreed": "what=excluded ", "dead": "what=node-safe ",
         "begun": "package=db-primary .*what=start-begin ",
         "promoted": "package=db-primary .*what=script-end exit=0 ",
         "started": "package=db-primary .*what=start-end outcome=0 "}
JOURNAL_S = 15


def adopt(nodes: list[Node]) -> None:
    """Makes the packages in a running cluster. The first node gets the primary."""
    listed = " ".join(f"--node {node}" for node in nodes)
    run_on(nodes, ADOPT)
    nodes[0].run(f"""set -e
cmmakepkg -n db --replicas ocf:tocsin:postgresql --param pgdata={DATA} {listed} db.conf
cmmakepkg -n db-primary --primary-of db --address {ADDRESS} {listed} primary.conf
cmapplyconf -f -P db.conf -P primary.conf
cmattr -p db -n {nodes[0]} master-db_postgresql=1""", SETUP_S)


class Tocsin(Contender):
    packages = ""
    cycle_s = 4.0       # a monitor, and the pause after it

    def __init__(self, name: str, software: str) -> None:
        self.name, self.software = name, software
        self._marks: dict[Node, int] = {}

    def form(self, lab: testbed.Lab) -> None:
        self.victim = lab.nodes[-1]
        ours = cluster.Cluster(lab, demo.cluster_file(lab, head=head_of()), {})
        ours.configure()
        ours.start()
        adopt(lab.nodes[::-1])

    def is_ready(self, survivor: Node) -> bool:
        return bool(survivor.run("cmattr -p db", check=False).out.split().count("1000") == 2)

    def arm(self, survivors: list[Node]) -> None:
        for node in survivors:
            node.clock()

    def take_over(self, fault: float) -> None:
        self._marks = {node: node.journal.mark() for node in self.victim.lab.nodes
                       if node is not self.victim}

    def phases(self) -> dict[str, float]:
        with contextlib.suppress(NodeTimeout):
            self.victim.lab.wait("the events", lambda: all(map(self._logged, MARKS)), JOURNAL_S)
        return {phase: min(times) for phase in MARKS if (times := self._logged(phase))}

    def _logged(self, phase: str) -> list[float]:
        return [(node.lab_ms(int(re.findall(r" (?:t|raw)=(\d+)", line)[-1]))
                 + node.lab.epoch_ms) / 1000
                for node, mark in self._marks.items() for _, line in node.journal.lines(mark)
                if re.search(MARKS[phase], line)]

    def version(self) -> str:
        return f"Tocsin {self.victim.run('cmviewcl --version').out.strip()}, {super().version()}"
