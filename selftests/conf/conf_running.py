# SPDX-License-Identifier: GPL-2.0-or-later
"""Changes of a running cluster, and the death of each node at each of their steps (--full)."""
import itertools

from conf_change import keys
from conf_members import Members
from confnet import wait_for

STEPS = ("cmclconfig.staged", "cmclconfig")


class Running:
    def _interrupt(self, members, argv, held, file, victim):
        """n1 leads.  The victim loses both daemons while a node is about to write this file."""
        before = self.n1.digest()
        running = [node for node in self.net.nodes if node.name in members.processes]
        held.block(file)
        proc = self.n1.start_command(*argv)
        wait_for(f"{held.name} at {file}", lambda: held.blocked() or proc.poll() is not None)
        assert proc.poll() is None, proc.communicate()[0]
        members.kill(victim.name)
        for node in victim, held:
            node.crash()
        proc.communicate(timeout=120)
        held.unblock(file)
        for node in {victim, held}:
            node.start()
        if victim in running:
            members.start(victim)
        members.together(running)
        wait_for("all settled", lambda: not any(n.has(STEPS[0]) for n in self.net.nodes))
        decided = file == "cmclconfig" and held is not self.n1
        assert (self.n1.digest() != before) == decided, (held.name, file, victim.name)
        return decided

    def _points(self, nodes, files=STEPS):
        """Each node at each file; and the leader, after its own last step."""
        return [(node, file, node) for node, file in itertools.product(nodes, files)] + [
            (self.n2, files[-1], self.n1)]

    def test_running_timing(self):
        """MEMBER_TIMEOUT of a running cluster changes, whoever dies when"""
        with Members(self) as members:
            members.form()
            for point in self._points(members.nodes):
                members.timeout_s = 3 if members.timeout_s != 3 else 4 + point[0].number % 2
                self._interrupt(members, members.applying(), *point)
                members.apply()
                assert "nothing to change" in members.apply()
                assert {members.status(n)["cluster"]["member_timeout_ns"]
                        for n in members.nodes} == {members.timeout_s * 10**9}

    def test_running_add(self):
        """a node is added to a running cluster, whoever dies when"""
        with Members(self) as members:
            members.nodes.pop()
            members.form()
            for point in self._points(self.net.nodes):
                members.nodes = self.net.nodes[:2]
                members.apply()
                members.nodes = self.net.nodes
                decided = self._interrupt(members, members.applying(), *point)
                assert self.n3.digest() == (self.n1.digest() if decided else None)
            members.start(self.n3)
            members.together()

    def test_running_remove(self):
        """a dead node is removed, whoever dies when; with its old configuration it stays out"""
        with Members(self) as members:
            members.form()
            members.nodes.pop()
            self.bad(self.n1, ["node n3 is a member"], *members.applying())
            members.kill("n3")
            members.together()
            for point in self._points(members.nodes):
                members.nodes = self.net.nodes
                members.apply()
                self.n3.crash()
                members.nodes = self.net.nodes[:2]
                self._interrupt(members, members.applying(), *point)
                self.n3.start()
            members.start(self.n3)
            wait_for("n3 to give up", lambda: not self.n3.has("cmclconfig"), 60)
            members.together()

    def test_running_delete(self):
        """a package is deleted from a running cluster, whoever dies when"""
        with Members(self) as members:
            members.form()
            for point in self._points(members.nodes):
                self.good(self.n1, "cmapplyconf", "-f", "-P", self.package("web"))
                gone = self._interrupt(members, ("cmdeleteconf", "-f", "-p", "web"), *point)
                assert all(bool(members.status(n)["packages"]) != gone for n in members.nodes)

    def test_running_leader_lost(self):
        """the members complete the change of a leader that stays dead, and make further ones"""
        with Members(self) as members:
            members.form()
            for count, name in enumerate(("web", "mail"), 1):
                leader, *others = members.nodes[count - 1:]
                leader.block("cmclconfig")
                proc = leader.start_command("cmapplyconf", "-f", "-P", self.package(name))
                wait_for("the commit", leader.blocked, 60)
                members.kill(leader.name)
                leader.crash()
                proc.communicate(timeout=120)
                leader.unblock("cmclconfig")
                wait_for("the completion", lambda: all(
                    len(members.status(node)["packages"]) == count for node in others), 60)
            self.good(self.n3, "cmapplyconf", "-f", "--set", "priority=5", "web")
            for node in self.n1, self.n2:
                node.start()
                wait_for("the drop", lambda: not node.has(STEPS[0]))
                self.good(node, "cmapplyconf", "-f")
                members.start(node)
            members.together()
            assert len({node.digest() for node in members.nodes}) == 1

    def test_running_key(self):
        """the key of a running cluster changes without a refused heartbeat, whoever dies when"""
        with Members(self) as members:
            members.form()

            def refused(node):
                return members.status(node)["heartbeat"]["refused"]

            # A module receives for a moment before its starting cmcld has given it the keys.
            at_start = {node: refused(node) for node in members.nodes}
            for point in self._points(members.nodes, ("key.next", "key.former")):
                old = keys(self.n1)
                self._interrupt(members, ("cmkeygen", "-r"), *point)
                at_start[point[2]] = refused(point[2])
                self.bad(self.n2, ["still accept the old one", "qs -key"], "cmkeygen", "-r")
                members.serve()
                self.good(self.n3, "cmkeygen", "-r")
                for node in members.nodes:
                    assert keys(node) == {"key": keys(self.n1)["key"]} != old
                    assert refused(node) == at_start[node], (point, refused(node))

    def test_running_networks(self):
        """heartbeat networks and the quorum server change, and the cluster then relies on them"""
        with Members(self) as members:
            members.paths = (1,)
            members.form()
            members.paths = (2,)
            self.bad(self.n1, ["one heartbeat network must keep"], *members.applying())
            for members.paths, members.port in ((1, 2), 1238), ((1,), 0), ((1, 2), 0):
                members.apply()
            members.port = 1239
            self.bad(self.n1, ["does not answer on port 1239"], *members.applying())
            members.kill("qs1238")
            members.serve()
            epoch = members.status(self.n1)["cluster"]["epoch"]
            members.apply()
            wait_for("a new view", lambda: members.status(self.n1)["cluster"]["epoch"] > epoch)
            members.together()
            self.net.cut(self.n2, 1)
            for count in 2, 1:
                members.kill(members.nodes[count].name)
                members.together(members.nodes[:count])
