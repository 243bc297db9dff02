# SPDX-License-Identifier: GPL-2.0-or-later
"""Tocsin as a contender."""
import re

from demo import demo
from lab import cluster, testbed
from lab.node import Node

from .contender import PROGRAM, TWIN, WEB, Contender, Service, run_on

LAST_WORDS = "crash_kexec_post_notifiers"


def package_file(service: Service, nodes: list[Node], auto_run: str) -> str:
    return "\n".join([f"package_name {service.name}", *(f"node_name {node}" for node in nodes),
                      f"auto_run {auto_run}", "ip_subnet 192.168.10.0",
                      f"ip_address {service.address}", f"service_name {service.name}",
                      f'service_cmd "{PROGRAM} {service.port}"', ""])


class Tocsin(Contender):
    daemon = "cmcld"
    marks = {"noticed": "what=peer-(silent|gasp) ", "agreed": "what=excluded ",
             "dead": "what=node-safe "}

    def __init__(self, name: str, software: str = "tocsin", timing: tuple[str, ...] = (),
                 last_words: bool = False) -> None:
        settings = [*timing, *([LAST_WORDS] if last_words else [])]
        super().__init__(name, software, ", ".join(settings) or "defaults")
        self._timing = timing
        self._last_words = last_words

    def form(self, lab: testbed.Lab) -> None:
        self.third, self.heir, self.victim = lab.nodes
        if self._last_words:
            run_on(lab.nodes, f"echo Y >/sys/module/kernel/parameters/{LAST_WORDS}")
        text = demo.cluster_file(lab, head="\n".join(["CLUSTER_NAME bench", *self._timing]))
        ours = cluster.Cluster(lab, text, {
            "web.pkg": package_file(WEB, [self.victim, self.heir], "yes"),
            "twin.pkg": package_file(TWIN, [self.heir], "no")})
        ours.configure()
        ours.start()
        ours.wait_owner(WEB.name)

    def start_twin(self) -> None:
        self.third.run(f"cmrunpkg -n {self.heir} {TWIN.name}", timeout=20)

    def version(self) -> str:
        """The released version has no --version."""
        return f"Tocsin {self.third.run('cmviewcl --version', check=False).out}".strip()

    def time_ms(self, node: Node, arrived_ms: float, line: str) -> float:
        return float(node.lab_ms(int(re.findall(r" t=(\d+)", line)[0])))
