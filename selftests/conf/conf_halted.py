# SPDX-License-Identifier: GPL-2.0-or-later
"""Halting and starting the cluster, removals while it is down, nodes that come back."""
import pathlib
import shutil
import threading

from conf_members import Members
from confnet import wait_for

AGAIN = 75


class Units(Members):
    """A thread plays systemd: it starts a cmcld when asked to, and again after exit code 75."""

    def __init__(self, suite):
        super().__init__(suite)
        self.timeout_s = 2
        self.lock, self.ended = threading.Lock(), threading.Event()
        self.thread = threading.Thread(target=self._supervise)

    def __enter__(self):
        super().__enter__()
        for node in self.net.nodes:
            script = pathlib.Path(node.dir, "systemctl")
            script.write_text(f"#!/bin/sh\ntouch {self.dir}/{node.name}.start\n")
            script.chmod(0o755)
        self.thread.start()
        return self

    def __exit__(self, *failure):
        self.ended.set()
        self.thread.join()
        super().__exit__(*failure)
        for node in self.net.nodes:
            pathlib.Path(node.dir, "systemctl").unlink()

    def _supervise(self):
        while not self.ended.wait(0.05):
            for node in self.net.nodes:
                with self.lock:
                    asked, process = self.dir / f"{node.name}.start", self.processes.get(node.name)
                    code = process.poll() if process else 0
                    if code == AGAIN or (asked.exists() and code is not None):
                        self.start(node)
                    asked.unlink(missing_ok=True)

    def boot(self, node):
        node.start()
        with self.lock:
            self.start(node)

    def off(self, node):
        with self.lock:
            self.kill(node.name)
        node.crash()

    def status(self, node):
        return super().status(node) if self.processes[node.name].poll() is None else None

    @staticmethod
    def run(node, *argv, code=0):
        """A command on a host that has the node's name."""
        got, out = node.command(*argv, wrap=(
            "unshare", "-u", "sh", "-c", f'hostname {node.name} && exec "$@"', "sh"))
        assert got == code, f"{argv}: exit {got}: {out}"
        return out


class Halts:
    def test_halted_majority(self):
        """after cmhaltcl any majority starts the cluster, no minority, and the advice works"""
        n1, n2, n3 = self.net.nodes
        with Units(self) as units:
            units.form()
            units.run(n1, "cmhaltcl", "-f")
            advice = "run tocsin start --cluster -f -n n1 -n n2 -n n3"
            assert advice in units.run(n1, "cmruncl", "-f", "-n", "n1", code=1)
            units.off(n1)
            advice = units.run(n2, "cmruncl", code=1).split(": ")[-1].split()
            assert advice == "tocsin start --cluster -f -n n2 -n n3".split(), advice
            units.run(n2, *advice[1:])
            units.together([n2, n3])

    def test_lost_site(self):
        """the last member is removed only by --powered-off, and gives up when it comes back"""
        n1, n2, n3 = self.net.nodes
        with Units(self) as units:
            units.form()
            units.run(n1, "cmhaltnode", "n3", "n2")
            units.off(n1)
            out = units.run(n2, "cmruncl", "-f", "-n", "n2", "-n", "n3", code=1)
            assert "a majority of n1" in out and out.count("--cluster -") == 1, out
            assert "tocsin start --cluster -n n2 -n n3 --powered-off n1" in out, out
            units.nodes = [n2, n3]
            units.run(n2, "cmhaltnode", "n2", "n3")
            self.bad(n2, ["not a majority", "--powered-off n1"], *units.applying())
            self.bad(n2, ["must be removed"], *units.applying(), "--powered-off", "n3")
            self.good(n2, *units.applying(), "--powered-off", "n1")
            assert "2000001" in units.run(n2, "cmgetconf", "--history")
            units.run(n2, "cmruncl")
            units.boot(n1)
            wait_for("n1 to give up", lambda: units.processes["n1"].poll() == 0)
            assert not n1.has("cmclconfig")
            units.together()

    def test_restored_and_reinstalled(self):
        """a node with an older or no configuration gets the newest before it joins"""
        n1, n2, n3 = self.net.nodes
        with Units(self) as units:
            units.form()
            backup = shutil.copy2(n2.path("cmclconfig"), units.dir)
            self.good(n1, "cmapplyconf", "-f", "-P", self.package("newer"))
            units.off(n2)
            shutil.copy2(backup, n2.path("cmclconfig"))
            units.boot(n2)
            units.together()
            assert [package["name"] for package in units.status(n2)["packages"]] == ["newer"]
            units.off(n3)
            for path in n3.path("cmclconfig"), n3.disk:
                pathlib.Path(path).unlink()
            n3.start()
            units.run(n1, "cmrunnode", "n3")
            units.together()

    def test_lacking_generation(self):
        """cmapplyconf installs on a node that lacks the configuration, and works on an old one"""
        self.created()
        for argv in ("-f", "-C", self.cluster()), ("-f",):
            pathlib.Path(self.n2.path("cmclconfig")).unlink()
            self.bad(self.n1, ["run cmapplyconf -f"], "cmcheckconf")
            assert "missing or older on: n2" in self.good(self.n1, "cmapplyconf", *argv)
            assert len(self.net.digests()) == 1
        backup = shutil.copy2(self.n2.path("cmclconfig"), self.net.dir)
        self.good(self.n1, "cmapplyconf", "-f", "-P", self.package("web"))
        shutil.copy2(backup, self.n2.path("cmclconfig"))
        self.good(self.n2, "cmapplyconf", "-f", "-P", self.package("db"))
        assert "web_srv" in self.good(self.n3, "cmgetconf", "-p", "web")


class LongHalts:
    def test_halted_one_by_one(self):
        """after cmhaltnode of each node, or cmhaltcl -d, the last to leave is not needed"""
        n1, n2, n3 = self.net.nodes
        with Units(self) as units:
            units.form()
            for argv in ("cmhaltnode", "n1", "n2", "n3"), ("cmhaltcl", "-d"):
                units.run(n1, *argv)
                units.off(n3)
                units.run(n1, "cmruncl", "-f", "-n", "n1", "-n", "n2")
                units.boot(n3)
                units.together()

    def test_halted_by_signal(self):
        """cmruncl makes up for a missing handover while the last member answers"""
        n1, n2, n3 = self.net.nodes
        with Units(self) as units:
            units.form()
            units.run(n1, "cmhaltnode", "n2", "n3")
            units.processes["n1"].terminate()
            units.processes["n1"].wait()
            units.run(n2, "cmruncl", "-f", "-n", "n2", "-n", "n3")
            units.together([n2, n3])

    def test_removed_by_tie(self):
        """removing one of two takes the quorum server's vote, which the removed one then lacks"""
        n1, n2, _ = self.net.nodes
        with Units(self) as units:
            units.nodes = [n1, n2]
            units.form()
            units.run(n2, "cmhaltcl", "-f")
            units.off(n2)
            units.nodes = [n1]
            units.kill("qs1238")
            self.bad(n1, ["without the quorum server"], *units.applying())
            units.serve()
            units.apply()
            units.off(n1)
            units.boot(n2)
            assert "a majority of n1" in units.run(n2, "cmruncl", "-f", "-n", "n2", code=1)

    def test_outdated_stays_out(self):
        """a node that cannot fetch the newer configuration stays out, and says why"""
        n1, n2, n3 = self.net.nodes
        with Units(self) as units:
            units.form()
            backup = shutil.copy2(n2.path("cmclconfig"), units.dir)
            self.good(n1, "cmapplyconf", "-f", "-P", self.package("newer"))
            units.off(n2)
            shutil.copy2(backup, n2.path("cmclconfig"))
            with units.lock:
                units.start(n2)
            wait_for("n2's reason", lambda: "newer configuration" in (units.status(n2) or {})
                     .get("cluster", {}).get("waiting", {}).get("for", ""), 60, 0.3)
            units.together([n1, n3])
            n2.start()
            units.together()
