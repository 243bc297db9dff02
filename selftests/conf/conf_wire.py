# SPDX-License-Identifier: GPL-2.0-or-later
"""A clone of a node on the cluster's networks, and sessions that are blocked (--full)."""
import contextlib
import json
import shutil
import subprocess

from conf_members import Members
from confnet import Node, wait_for

DROP = ("add table inet block; add chain inet block in { type filter hook input priority 0; }; "
        "add rule inet block in tcp dport 5300 drop; add rule inet block in tcp sport 5300 drop")


@contextlib.contextmanager
def blocked(node):
    node.space.run("nft", DROP)
    try:
        yield
    finally:
        node.space.run("nft", "delete table inet block")


@contextlib.contextmanager
def clone_of(net, node):
    """Another machine with the node's name, addresses and files."""
    clone = Node(net, 9)
    try:
        clone.name = node.name
        shutil.copytree(node.etc, clone.etc, dirs_exist_ok=True)
        for path in (1, 2):
            clone.space.run("ip", "address", "flush", f"eth{path - 1}")
            clone.space.run("ip", "address", "add", f"10.{path}.0.{node.number}/24", "dev",
                            f"eth{path - 1}")
        yield clone
    finally:
        for path in (1, 2):
            net.switch.run("ip", "link", "delete", f"p{path}n9")
        clone.close()
        shutil.rmtree(clone.dir)


def ip_json(node, *argv):
    return json.loads(subprocess.check_output(node.space.command("ip", "-j", *argv)))


def shown(node, *argv):
    return node.command("cmviewcl", *argv)[1]


class Wire:
    def test_clone(self):
        """a clone stays out and is named, and takes neither ARP entries nor the node's place"""
        with Members(self) as members:
            members.nodes.pop()
            members.form()
            epoch = members.status(self.n2)["cluster"]["epoch"]
            with clone_of(self.net, self.n1) as clone:
                own = ip_json(self.n1, "link", "show", "eth0")[0]["address"]
                members.start(clone, label="clone")
                assert members.processes["clone"].wait(20) == 78
                for node in members.nodes:
                    wait_for("the duplicate", lambda n=node: "Two machines claim to be node n1"
                             in shown(n, "-l", "node"), 10, 0.3)
                assert "Two machines claim to be node n1" in (members.dir / "n2.log").read_text()
                self.n2.space.run("ip", "neighbour", "replace", "10.1.0.1", "dev", "eth0", "nud",
                                  "stale", "lladdr",
                                  ip_json(clone, "link", "show", "eth0")[0]["address"])
                wait_for("n1's ARP entry", lambda: ip_json(
                    self.n2, "neighbour", "show", "10.1.0.1")[0].get("lladdr") == own, 5)
                assert members.status(self.n2)["cluster"]["epoch"] == epoch
                members.kill("n1")
                members.start(self.n1)
                members.together()

    def test_sessions_blocked(self):
        """blocked sessions are shown, and end a command; a short outage changes nothing"""
        with Members(self) as members:
            members.form()
            self.good(self.n1, "cmapplyconf", "-f", "-P", self.package("web"))
            epoch = members.status(self.n1)["cluster"]["epoch"]
            with blocked(self.n3):
                waiting = self.n3.start_command("cmmodpkg", "-d", "web")
                for node in members.nodes:
                    wait_for("the outage", lambda n=node: "(TCP port 5300) between n1 and n3" in
                             shown(n), 10, 0.3)
                    assert members.status(node)["packages"][0]["status"] == "unknown"
                self.bad(self.n2, ["n1 has no session with n3"], "cmmodpkg", "-e", "web")
                out = waiting.communicate(timeout=15)[0]
                assert waiting.returncode and "n1 has no session with n3" in out, out
            for node in members.nodes:
                wait_for("its end", lambda n=node: "No session" not in shown(n), 20, 0.3)
            assert members.status(self.n3)["cluster"]["epoch"] == epoch

    def test_sessions_withdrawal(self):
        """a coordinator without sessions withdraws, and joins when they are back"""
        with Members(self) as members:
            members.form()
            with blocked(self.n1):
                assert members.processes["n1"].wait(60) == 75
                members.together(members.nodes[1:])
                members.start(self.n1)
                wait_for("n1 to say why", lambda: "a session with node n2" in
                         self.n1.command("cmviewcl")[1], 20, 0.3)
            members.together()
