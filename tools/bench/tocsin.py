# SPDX-License-Identifier: GPL-2.0-or-later
"""Tocsin as a contender."""
import re

from demo import demo
from lab import cluster, network, testbed
from lab.node import Node

from .contender import PROGRAM, TWIN, WEB, Contender, Service, run_on

LAST_WORDS = "crash_kexec_post_notifiers"
LOCK = "lock"       # the lab's shared disk
# Each heartbeat interface becomes a bond of its former self.
BONDS = """set -e
for name in eth1 eth2; do
    address=$(ip -4 -o address show dev $name | awk '{ print $4 }')
    ip address flush dev $name
    ip link set $name down
    ip link set $name name port-$name
    ip link add $name up type bond mode active-backup miimon 100
    ip link set port-$name master $name
    ip address add $address dev $name
done
grep -qx 1 /sys/kernel/kexec_crash_loaded
"""
EARLIER = ("release", "before")


def head_of(lines: tuple[str, ...] = (), knows_isolation: bool = True) -> str:
    """The lab's machines stand in for physical ones, and get their timeouts unless lines differ."""
    usual = ["MEMBER_TIMEOUT 1s", "TOC_MARGIN 100ms", *["ISOLATION_TIMEOUT 0"] * knows_isolation]
    given = {line.split()[0] for line in lines}
    return "\n".join(["CLUSTER_NAME bench", *lines,
                      *(line for line in usual if line.split()[0] not in given)])


def package_file(service: Service, nodes: list[Node], auto_run: str) -> str:
    return "\n".join([f"package_name {service.name}", *(f"node_name {node}" for node in nodes),
                      f"auto_run {auto_run}", "ip_subnet 192.168.10.0",
                      f"ip_address {service.address}", f"service_name {service.name}",
                      f'service_cmd "{PROGRAM} {service.port}"', ""])


class Tocsin(Contender):
    daemon = "cmcld"
    marks = {"noticed": "what=peer-(silent|gasp) ", "agreed": "what=excluded ",
             "dead": "what=node-safe "}
    # A step is as long as a heartbeat interval, so one try could be luck.
    silences_s: tuple[float, ...] = (0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1)
    silence_tries = 3
    silence_after_s = 2.5

    def __init__(self, name: str, software: str = "tocsin", lines: tuple[str, ...] = (),
                 last_words: bool = False) -> None:
        settings = [*lines, *([LAST_WORDS] if last_words else [])]
        super().__init__(name, software, ", ".join(settings) or "defaults")
        self._lines = lines
        self._last_words = last_words

    def form(self, lab: testbed.Lab) -> None:
        run_on(lab.nodes, BONDS)
        if self._last_words:
            run_on(lab.nodes, f"echo Y >/sys/module/kernel/parameters/{LAST_WORDS}")
        ours = self._cluster(lab)
        ours.configure()
        ours.start()
        ours.wait_owner(WEB.name)

    def _cluster(self, lab: testbed.Lab) -> cluster.Cluster:
        self.third, self.heir, self.victim = lab.nodes
        return cluster.Cluster(lab, self._text(lab), self._packages())

    def _text(self, lab: testbed.Lab) -> str:
        return str(demo.cluster_file(lab, head=head_of(self._lines, self.software not in EARLIER)))

    def _packages(self) -> dict[str, str]:
        return {"web.pkg": package_file(WEB, [self.victim, self.heir], "yes"),
                "twin.pkg": package_file(TWIN, [self.heir], "no")}

    def start_twin(self) -> None:
        self.third.run(f"cmrunpkg -n {self.heir} {TWIN.name}", timeout=20)

    def move(self) -> None:
        """The released versions have no cmmovepkg."""
        self.third.start(f"cmmovepkg -n {self.heir} {WEB.name}" if self.software == "tocsin" else
                         f"cmhaltpkg {WEB.name} && cmrunpkg -n {self.heir} {WEB.name}")

    def version(self) -> str:
        """The released version has no --version."""
        return f"Tocsin {self.third.run('cmviewcl --version', check=False).out}".strip()

    def time_ms(self, node: Node, arrived_ms: float, line: str) -> float:
        return float(node.lab_ms(int(re.findall(r" t=(\d+)", line)[0])))


class Patient(Tocsin):
    """With timeouts of many seconds.  It gets the same silences as the other managers."""
    silences_s = Contender.silences_s
    silence_tries = Contender.silence_tries
    silence_after_s = Contender.silence_after_s


class Isolating(Tocsin):
    """With ISOLATION_TIMEOUT.  A node with an obstacle would be measured without its gates."""

    def form(self, lab: testbed.Lab) -> None:
        super().form(lab)
        ours = cluster.Cluster(lab, "", {})
        lab.wait(f"gates on {self.victim}", lambda: ours.mode(self.victim) == "purge", 60)


class Pair(Tocsin):
    """Two nodes with a lock LUN, or with a quorum server on the third machine."""
    heir_is_busier = False

    def __init__(self, name: str, software: str = "tocsin", lines: tuple[str, ...] = (),
                 lun: bool = False) -> None:
        super().__init__(name, software, lines)
        self.settings = ", ".join(["two nodes", "lock LUN" if lun else "quorum server", *lines])
        self._lun = lun

    def form(self, lab: testbed.Lab) -> None:
        super().form(lab)
        kind = "lock_lun" if self._lun else "quorum_server"
        ours = cluster.Cluster(lab, "", {})
        lab.wait(f"the view to name its {kind}", lambda: (
            (ours.status(self.heir) or {}).get("cluster", {}).get(kind) or {}).get("arbiter"), 60)

    def _cluster(self, lab: testbed.Lab) -> cluster.Cluster:
        self.heir, self.victim, server = lab.nodes
        self.third = self.heir
        text = self._text(lab).split(f"\nNODE_NAME {server}")[0]
        # The heir's twin runs, so each node has one package without this one.
        busier = self.heir if self.heir_is_busier else self.victim
        packages = dict(self._packages(), **{"more.pkg": (
            f"package_name more\nnode_name {busier}\nauto_run yes\n"
            'service_name more\nservice_cmd "/bin/sleep infinity"\n')})
        return self._with_arbiter(lab, text, packages)

    def _with_arbiter(self, lab: testbed.Lab, text: str,
                      packages: dict[str, str]) -> cluster.Cluster:
        server = lab.nodes[2]
        if self._lun:
            return cluster.Cluster(lab, re.sub(
                "NODE_NAME .*", rf"\g<0>\n  CLUSTER_LOCK_LUN /dev/disk/by-id/virtio-{LOCK}", text),
                packages)
        return cluster.Cluster(lab, f"QS_HOST {network.address('data', server.index)}\n{text}",
                               packages, server)
