# SPDX-License-Identifier: GPL-2.0-or-later
"""Nodes lose power in the middle of changes.  Afterwards all have one generation, the other
nodes have stayed up, and the command finishes the change when it is run again.

A pipe in place of a file that cmclconfd is about to write holds it at that step."""
from changing import Changing, ETC, SPARE, make_lab
from pair import WEB, check

PREPARE, COMMIT = "cmclconfig.staged", "cmclconfig"
KEY_ADD, KEY_USE = "key.next", "key.former"
HELD = ("p=$(systemctl show -P MainPID tocsin-cmclconfd); "
        "grep -qE 'wait_for_partner|fifo_open' /proc/$p/wchan")


class Power(Changing):
    """node1 leads each change."""

    def __init__(self, lab):
        super().__init__(lab)
        self.members = self.nodes
        self.before = 1

    def _hold(self, command, node, file, second):
        pipe = f"{ETC}/{file}.new"
        if second:
            node.run(f"ln -f {ETC}/cmclconfig {ETC}/before")
            node.start(f"while [ {ETC}/cmclconfig -ef {ETC}/before ]; do :; done; mkfifo {pipe}")
        else:
            node.run(f"mkfifo {pipe}")
        running = self.first.start(f"sync; {command} 2>&1")
        self.lab.wait(f"{node} to write {file}",
                      lambda: not running.running() or node.run(HELD, check=False), 120, 1)
        check(running.running(), f"{command} has ended: {running.output()}")
        node.run(f"rm {pipe}; sync {ETC}")
        return running

    def cut(self, command, held, file, gain, victim=None, second=False):
        """gain: by how much the generation must have grown afterwards."""
        held, victim = self.lab[held], self.lab[victim or held]
        boots = {node: node.boot() for node in self.lab.nodes if node is not victim}
        # Else its third loss of power would make it pause before it joins.
        victim.run("rm -f /var/lib/tocsin/resets; sync")
        running = self._hold(command, held, file, second)
        victim.power_off()
        if held is not victim:
            held.run("systemctl kill -s KILL tocsin-cmclconfd")
        victim.power_on()
        victim.wait_ready()
        if victim is not self.first:
            self.lab.note(running.wait(180).out)
        self.cluster.wait_members(self.members)
        self.before += gain
        self.lab.wait(f"generation {self.before} on all nodes",
                      lambda: self.generation(self.members) == self.before, 60)
        self.cluster.wait_owner(WEB, self.members)
        check(all(node.boot() == boot for node, boot in boots.items()), "another node went down")

    def add_undecided(self):
        self.nodes = self.lab.nodes
        self.cut(self.applying(), "node1", COMMIT, 0)
        self.lab.wait("node3 to discard it",
                      lambda: "cmclconfig" not in self.lab["node3"].run(f"ls {ETC}").out, 60)

    def add_decided(self):
        self.cut(self.applying(), "node2", COMMIT, 1)
        self.do("cmrunnode node3")
        self.members = self.nodes
        self.cluster.wait_members(self.members)

    def timing_prepared(self):
        self.timeout_ms = 8000
        self.cut(self.applying(), "node3", PREPARE, 0)

    def timing_first(self):
        self.cut(self.applying(), "node2", COMMIT, 1, victim="node1")
        self.before += self.do(self.applying(), 0, "interrupted").count("is installed")

    def timing_second(self):
        self.timeout_ms = 6000
        self.cut(self.applying(), "node3", COMMIT, 2, second=True)
        self.do(self.applying(), 0, "nothing to change")

    def key_added(self):
        self.cut("cmkeygen -r", "node2", KEY_ADD, 0)

    def key_used(self):
        self.cut("cmkeygen -r", "node1", KEY_USE, 0)
        self.finish_key()

    def delete_prepared(self):
        self.do(f"cmhaltpkg {SPARE}")
        # If both other members had prepared, they would complete the change.
        self.cut(f"cmdeleteconf -f -p {SPARE}", "node2", PREPARE, 0, victim="node1")

    def delete_decided(self):
        self.cut(f"cmdeleteconf -f -p {SPARE}", "node3", COMMIT, 1)
        check(not any(self.cluster.package(n, SPARE) for n in self.nodes), "it is still there")

    def remove(self):
        self.do("cmhaltnode -f node3")
        self.members = self.nodes = self.lab.nodes[:2]
        self.cut(self.applying(), "node2", COMMIT, 1)


STEPS = (
    ("two nodes run a package", Power.form),
    ("adding a node: the leader loses power before its commit", Power.add_undecided),
    ("adding a node: a member does, in its commit", Power.add_decided),
    ("a longer timeout: a member, while it prepares", Power.timing_prepared),
    ("a longer timeout: the leader, after its first commit", Power.timing_first),
    ("a shorter timeout: a member, in the second commit", Power.timing_second),
    ("the key: a member, before it has the new one", Power.key_added),
    ("the key: the leader, before it uses the new one", Power.key_used),
    ("deleting a package: the leader, while a member prepares", Power.delete_prepared),
    ("deleting a package: a member, in its commit", Power.delete_decided),
    ("removing a node: a member, in its commit", Power.remove),
)


def run(steps, results, stage):
    with make_lab(results, stage, 3) as lab:
        power = Power(lab)
        for name, method in STEPS:
            steps.run(name, lambda m=method: m(power), True)
