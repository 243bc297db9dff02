# SPDX-License-Identifier: GPL-2.0-or-later
"""cmcld and cmclconfd as cmviewcl meets them: sockets that answer from a recorded status."""
import copy
import json
import os
import subprocess
import tempfile

from lab.fake_cmcld import Cmcld, Server

HERE = os.path.dirname(os.path.abspath(__file__))
TOP = os.path.dirname(os.path.dirname(HERE))
PROGRAM = os.path.join(TOP, "build", "release", "sbin", "tocsin")


def recorded():
    """The status of a healthy cluster of three nodes and three packages, as n1 tells it."""
    with open(os.path.join(HERE, "healthy.json"), encoding="utf-8") as file:
        return json.load(file)


def named(status, kind, name):
    return next(item for item in status[kind] if item["name"] == name)


class Mock:
    """Answers with self.status; `with Mock(status) as node: node.run("-v")`.

    Without a status nothing answers; @halted: the other nodes only.
    """

    def __init__(self, status, halted=False):
        self.status = status
        self.hangs = ""         # the node whose cmcld does not answer
        self.variables = {}     # more of the command's environment
        self.program = PROGRAM
        self._dir = tempfile.TemporaryDirectory(prefix="view.")
        self._servers = []
        self.cmcld = Cmcld(os.path.join(self._dir.name, "cmcld.sock"), lambda: self.status,
                           self._cmcld)
        if status is not None and not halted:
            self.cmcld.start()
        if status is not None:
            self.serve("cmclconfd.sock", self._cmclconfd)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.cmcld.stop()
        for server in self._servers:
            server.close()
        self._dir.cleanup()

    def serve(self, name, answer):
        self._servers.append(Server(os.path.join(self._dir.name, name), answer))

    def _cmcld(self, _op, _args, _progress):
        return self.status

    def _cmclconfd(self, op, args, _progress):
        """Another node's cmcld: it knows its own interfaces."""
        if op == "standby":
            return {"complete": True, "packages": {}}
        if op == "drills":
            return {"drills": {}}
        if args["node"] == self.hangs:
            return None
        status = copy.deepcopy(self.status)
        status["self"] = args["node"]
        for interface in named(status, "nodes", args["node"])["interfaces"]:
            if interface["status"] == "unknown":
                interface["status"] = "up"
        return status

    def change(self, status):
        """The cluster changes, and who watches is told. Returns which question from now on
        is the first to be answered with it."""
        with self.cmcld.lock:
            self.cmcld.wait_watched()
            self.status = status
            self.cmcld.tell(again=True)
            return self.cmcld.asked + 1

    def environment(self):
        return {**os.environ, "TOCSIN_RUN": self._dir.name, "TOCSIN_ETC": HERE, "LC_ALL": "C",
                **self.variables}

    def run(self, *arguments, code=0, both=False):
        """What cmviewcl prints; with `both` also on stderr, as 2>&1 gives it."""
        done = subprocess.run([self.program, "cmviewcl", *arguments], env=self.environment(),
                              stdout=subprocess.PIPE, text=True, check=False, timeout=60,
                              stderr=subprocess.STDOUT if both else subprocess.PIPE)
        said = done.stdout + (done.stderr or "")
        assert done.returncode == code, f"{arguments}: exit {done.returncode}: {said}"
        return done.stdout
