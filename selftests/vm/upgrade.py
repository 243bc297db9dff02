# SPDX-License-Identifier: GPL-2.0-or-later
"""Two nodes go over from the last release to this one, one after the other, while their
package runs; between, nodes of both versions are members of one cluster."""
import contextlib
import os
import time

from demo import demo as demos
from demo.client import Client
from lab import released, testbed
import pair
from pair import WEB, check

TOP = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
# A request counts as lost after so long; emulated machines are slow while another one boots.
ANSWER_S = 5


class Upgrade(pair.Pair):
    """first keeps the released version until the last step."""

    def __init__(self, lab, new, old_version):
        super().__init__(lab)
        self.old_version = old_version
        self.new = lab.add_stage(new, "new")
        self.client = Client(demos.ADDRESS, demos.PORT, ANSWER_S)
        lab.at_end(self.client.stop)
        self.outages = []       # cause, from, until (ms)
        self.installed = ""

    def form(self):
        self.begin()
        self.installed = self._configuration(self.first)
        with self._outage("start"):
            self.client.start()

    @contextlib.contextmanager
    def _outage(self, cause):
        """Requests may fail from here until the package answers again."""
        begin_ms = time.monotonic() * 1000
        yield
        since_ms = time.monotonic() * 1000
        self.lab.wait("answers", lambda: self.client.up_since(since_ms), 120)
        self.outages.append((cause, begin_ms, time.monotonic() * 1000))

    def _move(self, asked, target):
        with self._outage("planned move"):
            asked.run(f"cmhaltpkg {WEB}; cmrunpkg -n {target} {WEB} && cmmodpkg -e {WEB}",
                      timeout=120)

    def _configuration(self, node):
        return node.run("sha256sum </etc/tocsin/cmclconfig").out

    def _exchange(self, machine):
        """The version of a machine that is down; what it stored stays."""
        machine.stage = self.new
        machine.power_on()

    def _upgrade(self, node, other):
        moves = self.cluster.owner(WEB, [other]) is node
        with self._outage("planned move") if moves else contextlib.nullcontext():
            node.run(f"cmhaltnode -f {node}", timeout=120)
            self.cluster.wait_owner(WEB, [other])
        node.shutdown(120)
        self._exchange(node)
        self._together()
        check(self._configuration(node) == self.installed, f"{node}: another configuration")

    def _together(self):
        self.cluster.wait_members(self.lab.nodes)
        for node in self.lab.nodes:
            said = node.run("cmviewcl -v").out
            check(all(str(n) in said for n in self.lab.nodes) and WEB in said, said)

    def _versions(self, old=None):
        """second, its module and its status agree on its version. old: that of first."""
        new, module = self.second.run("cmversion; cat /sys/module/tocsin/version").out.split()
        check(module == new, f"the module has version {module}, the commands {new}")
        wanted = [old or new, new]
        self.lab.wait(f"the versions {wanted} in the status", lambda: wanted == [
            node.get("version") for node in self.cluster.status(self.second)["nodes"]], 60)

    def second_first(self):
        self._upgrade(self.second, self.first)
        old, new = (n.run("cmviewcl -f line").out for n in self.lab.nodes)
        check(f"package:{WEB}|status=up" in old and f"package:{WEB}|status=up" in new,
              f"{old}\n{new}")
        self._versions(self.old_version)

    def moved(self):
        """Each version's commands move the package to the other one and back."""
        for asked in self.lab.nodes:
            for target in (self.second, self.first):
                self._move(asked, target)
                for node in self.lab.nodes:
                    self.lab.wait(f"{node} to see {WEB} on {target}",
                                  lambda n=node, t=target: self.cluster.owner(WEB, [n]) is t, 60)

    def configured(self):
        """A new configuration from either version is installed on both."""
        for node in self.lab.nodes:
            text = node.run("cmgetconf | grep -v ^AUTO_START_TIMEOUT").out
            text += f"AUTO_START_TIMEOUT {20 + node.index}min\n"
            node.put(text.encode(), "/root/other.ascii")
            node.run("cmapplyconf -f -C /root/other.ascii", timeout=120)
            sums = {self._configuration(n) for n in self.lab.nodes}
            check(len(sums) == 1, f"applied on {node}: the nodes hold different ones")
            check(self.installed not in sums, f"applied on {node}: nothing has changed")
            self.installed = sums.pop()

    def lost(self):
        """Either takes the package over when the other one loses power."""
        for node, heir in ((self.first, self.second), (self.second, self.first)):
            if self.cluster.owner(WEB, [heir]) is not node:
                self._move(heir, node)
            with self._outage("power failure"):
                node.power_off()
                self.cluster.wait_owner(WEB, [heir], other_than=node)
            node.power_on()
            self._together()

    def first_too(self):
        self._upgrade(self.first, self.second)
        self._versions()

    def server(self):
        """The quorum server goes over with what it stored."""
        server = self.lab[testbed.QS]
        server.shutdown(120)
        self._exchange(server)
        server.wait_ready(testbed.BOOT_S)
        self.lab.wait(f"{self.first} to reach the quorum server", lambda: self.cluster.status(
            self.first)["cluster"]["quorum_server"]["status"] == "up", 120)
        with self._outage("power failure"):
            self.second.power_off()
            self.cluster.wait_owner(WEB, [self.first], other_than=self.second)

    def requests(self):
        answers = self.client.answers()
        causes = [next((cause for cause, begin, end in self.outages
                        if a.done_ms >= begin and a.sent_ms <= end), None)
                  for a in answers if not a.body]
        moves = sum(cause == "planned move" for cause, _, _ in self.outages)
        print(f"# of {len(answers)} requests {causes.count('planned move')} were lost in {moves} "
              f"planned moves, {causes.count('power failure')} in staged power failures, and "
              f"{causes.count(None)} at other times")
        self.client.save(self.lab.result_path(demos.CLIENT_LOG), self.lab.epoch_ms)
        check(None not in causes, "requests were lost outside of the moves")


STEPS = (
    ("two nodes of the released version run a package", Upgrade.form, True),
    ("one goes over to this version, and is a member again", Upgrade.second_first, True),
    ("the package moves between the versions, by the commands of both", Upgrade.moved, False),
    ("a configuration is applied from each of them", Upgrade.configured, False),
    ("each takes over when the other one loses power", Upgrade.lost, True),
    ("the other node goes over", Upgrade.first_too, True),
    ("the quorum server goes over, and breaks a tie", Upgrade.server, False),
    ("the client lost requests only while the package moved", Upgrade.requests, False),
)


def run(steps, results, stage):
    with testbed.Lab(results, nodes=2, stage=released.build(TOP, released.LAST),
                     config=testbed.Config(cpus=1, kdump=False),
                     disks={demos.SHARED: demos.SHARED_MB}) as lab:
        upgrade = Upgrade(lab, stage, released.VERSIONS[released.LAST])
        for name, method, needed in STEPS:
            steps.run(name, lambda m=method: m(upgrade), needed)
