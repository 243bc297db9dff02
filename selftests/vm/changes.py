# SPDX-License-Identifier: GPL-2.0-or-later
"""A running cluster is changed, and the client of its package notices nothing."""
import json
import time

from demo import demo as demos
from demo.client import Client
from lab import testbed
from changing import Changing, ETC, SPARE, make_lab
from pair import WEB, check

# Five emulated machines share the host.  A takeover takes longer than this.
CLIENT_TIMEOUT_S = 2


class Changes(Changing):
    def __init__(self, lab):
        super().__init__(lab)
        self.client = Client(demos.ADDRESS, demos.PORT, CLIENT_TIMEOUT_S)
        lab.at_end(self.client.stop)
        self.since_ms = 0

    def begin(self):
        self.form()
        self.client.start()
        self.lab.wait("answers", lambda: self.client.up_since(0), 60)
        self.since_ms = time.monotonic() * 1000

    def _epoch(self):
        return self.cluster.status(self.first)["cluster"]["epoch"]

    def _paths(self, node):
        status = self.cluster.status(node)
        return [p for n in status["nodes"] if n["name"] != str(node) for p in n["paths"]]

    def add(self):
        self.nodes = self.lab.nodes
        self.do(self.applying(), 0, "new node node4")
        self.do("cmrunnode node4")
        self.cluster.wait_members(self.nodes)

    def remove(self):
        dead = self.nodes.pop(1)
        self.do(self.applying(), 1, f"node {dead} is a member")
        dead.power_off()
        self.cluster.wait_members(self.nodes)
        self.do(self.applying(), 0, f"removed node {dead}")
        check(self.generation(self.nodes), "the generations differ")
        check(all(p["peer"] != str(dead) for p in self._paths(self.first)), "it has paths")

    def timing(self):
        epoch = self._epoch()
        for self.timeout_ms, self.interval_ms in (16000, 1000), (5000, 150):
            self.do(self.applying(), 0, "MEMBER_TIMEOUT")
            for node in self.nodes:
                kernel = json.loads(node.run("cmcrash --live --json").out)
                has = kernel["member_timeout_ns"] // 10**6, kernel["interval_ns"] // 10**6
                check(has == (self.timeout_ms, self.interval_ms), f"the kernel of {node}: {has}")
        check(self._epoch() == epoch, "the cluster has re-formed")

    def safety(self):
        epoch = self._epoch()
        for self.safety_ms, self.margin_ms in (60000, 2000), (7000, 80), (20000, 500):
            self.do(self.applying(), 0, "TOC_MARGIN")
            for node in self.nodes:
                kernel = json.loads(node.run("cmcrash --live --json").out)
                has = kernel["safety_timeout_ns"] // 10**6, kernel["toc_margin_ns"] // 10**6
                check(has == (self.safety_ms, self.margin_ms), f"the kernel of {node}: {has}")
        check(self._epoch() == epoch, "the cluster has re-formed")

    def _losses(self):
        return [([p["lost"] for p in self._paths(n)],
                 self.cluster.status(n)["heartbeat"]["refused"]) for n in self.nodes]

    def key(self):
        old, before = self.first.get(f"{ETC}/key"), self._losses()
        self.finish_key()
        after = self._losses()
        check(self.first.get(f"{ETC}/key") != old, "the key is the same")
        check(after == before and all(lost for lost, _ in after), f"{before}, then {after}")

    def delete(self):
        self.do(f"cmdeleteconf -f -p {SPARE}", 1, f"run tocsin stop {SPARE}")
        self.do(f"cmhaltpkg {SPARE}")
        self.do(f"echo y | cmdeleteconf -p {SPARE}", 0, f"removed package {SPARE}")
        for node in self.nodes:
            names = [p["name"] for p in self.cluster.status(node)["packages"]]
            check(names == [WEB], f"{node} has {names}")

    def networks(self):
        epoch = self._epoch()
        for self.heartbeats in ("data", "hb0", "hb1"), ("data", "hb1"):
            self.do(self.applying())
            wanted = ["up"] * len(self.heartbeats) * (len(self.nodes) - 1)
            self.lab.wait("all paths", lambda w=wanted: all(
                [p["state"] for p in self._paths(n)] == w for n in self.nodes), 60)
        check(self._epoch() == epoch, "the cluster has re-formed")

    def server(self):
        epoch, server = self._epoch(), self.lab[testbed.QS]
        self.qs_port = 1239
        self.do(self.applying(), 1, "does not answer on port 1239")
        server.run("mkdir /var/lib/other && systemd-run -p Type=notify "
                   "/usr/lib/tocsin/qs -p 1239 -d /var/lib/other")
        self.do(self.applying())
        server.run("systemctl stop tocsin-qs")
        self.wait_quorum_server()
        self.lab.wait("a view with the new server", lambda: self._epoch() > epoch, 60)

    def unnoticed(self):
        answers = self.client.answers(self.since_ms)
        failed = [a for a in answers if not a.body]
        self.client.save(self.lab.result_path("client.log"), self.lab.epoch_ms)
        print(f"# {len(answers)} requests, {len(failed)} failed, the slowest took "
              f"{max(a.done_ms - a.sent_ms for a in answers):.0f} ms")
        check(not failed and {a.node for a in answers} == {str(self.first)}, "see client.log")

    def takeover(self):
        heir = self.nodes[-1]
        self.do(f"cmhaltnode {self.nodes[1]}")
        for node in self.first, heir:
            node.link("hb1", False)
        self.cluster.wait_members([self.first, heir])
        self.first.power_off()
        check(self.cluster.wait_owner(WEB, [heir], other_than=self.first) is heir, "no takeover")


STEPS = (
    ("three nodes run a package", Changes.begin, True),
    ("a fourth node is added", Changes.add, True),
    ("a dead node is removed, a member is not", Changes.remove, True),
    ("MEMBER_TIMEOUT and the interval go up and down", Changes.timing, False),
    ("SAFETY_TIMEOUT and TOC_MARGIN go up and down", Changes.safety, False),
    ("the key is changed, and no heartbeat is lost", Changes.key, False),
    ("a halted package is deleted, a running one is not", Changes.delete, False),
    ("a heartbeat network is added, another one removed", Changes.networks, False),
    ("the quorum server is replaced", Changes.server, False),
    ("no request of the client has failed", Changes.unnoticed, False),
    ("the new node takes over, by the new network and server", Changes.takeover, False),
)


def run(steps, results, stage):
    with make_lab(results, stage, 4) as lab:
        changes = Changes(lab)
        for name, method, needed in STEPS:
            steps.run(name, lambda m=method: m(changes), needed)
