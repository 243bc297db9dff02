# SPDX-License-Identifier: GPL-2.0-or-later
"""cmdeleteconf and cmkeygen -r, while no real cmcld runs."""
import contextlib
import errno
import glob
import json
import os
import pathlib
import socketserver
import struct
import threading

from confnet import wait_for


def keys(node):
    """Its key files, by name."""
    return {os.path.basename(path): pathlib.Path(path).read_text(encoding="ascii")
            for path in glob.glob(node.path("key*"))}


def counter(node, protocol, name):
    """Of the node's network, since it exists."""
    rows = [line.split() for file in ("snmp", "netstat") for line in pathlib.Path(
        f"/proc/{node.space.holder.pid}/net/{file}").read_text(encoding="ascii").splitlines()]
    return int(dict(zip(*(row for row in rows if row[0] == f"{protocol}:")))[name])


class IdleCmcld(socketserver.StreamRequestHandler):
    """Is there, and refuses every request."""

    def handle(self):
        head = self.rfile.read(4)
        if not head:
            return
        self.rfile.read(struct.unpack(">I", head)[0])
        data = json.dumps({"error": "no such operation", "code": 95}).encode()
        self.wfile.write(struct.pack(">I", len(data)) + data)


@contextlib.contextmanager
def idle_cmcld(node):
    path = os.path.join(node.run_dir, "cmcld.sock")
    with socketserver.UnixStreamServer(path, IdleCmcld) as server:
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        try:
            yield
        finally:
            server.shutdown()
            os.unlink(path)


class Changes:
    def test_delete_package(self):
        """cmdeleteconf -p asks, and deletes these packages on all nodes"""
        self.good(self.n1, "cmapplyconf", "-f", "-C", self.cluster(), "-P", self.package("a"),
                  "-P", self.package("b", "/bin/false"), "-P", self.package("c"))
        kept = self.good(self.n3, "cmgetconf", "-p", "b")
        self.bad(self.n1, ["package a is to be removed", "[y/n]"], "cmdeleteconf", "-p", "a")
        self.bad(self.n1, ["package x is not"], "cmdeleteconf", "-f", "-p", "a", "-p", "x")
        self.good(self.n2, "cmdeleteconf", "-f", "-p", "a", "-p", "c", "-p", "a")
        self.settled(self.n2.digest())
        assert "packages: 1" in self.good(self.n3, "cmcheckconf", "-v", "-P", self.file("b", kept))
        assert "nothing to change" in self.good(self.n3, "cmapplyconf", "-P", self.file("b", kept))

    def test_one_connection(self):
        """a change opens one connection to each node, and sends only what differs"""
        def counts():
            return (counter(self.n2, "Tcp", "PassiveOpens"), counter(self.n2, "Tcp", "ActiveOpens"),
                    counter(self.n2, "IpExt", "InOctets"))

        def change(number):
            before = counts()
            self.good(self.n1, "cmapplyconf", "-f", "--set", f"priority={number}", "a")
            return [now - then for then, now in zip(before, counts())]

        pevs = "".join(f"pev_v{i} {'x' * 1000}\n" for i in range(60))
        large = pathlib.Path(self.package("b")).read_text(encoding="ascii") + pevs
        self.good(self.n1, "cmapplyconf", "-f", "-C", self.cluster(), "-P", self.package("a"),
                  "-P", self.file("large", large))
        # On a busy host a connection may be replaced, and the history may still be fetched.
        accepted, opened, received = map(min, zip(*map(change, range(1, 6))))
        assert (accepted, opened) == (1, 0) and received < len(large), (accepted, opened, received)
        self.settled(self.n1.digest())

    def test_piece_of_another_base(self):
        """a piece cannot copy from another configuration, nor from beyond the installed one"""
        self.created()
        checksum = self.ask(self.n2, "ping", {"upload": "x"})["result"]["checksum"]
        size = os.path.getsize(self.n2.path("cmclconfig"))

        def stage(*copy):
            return self.ask(self.n2, "stage",
                            {"id": "x", "size": size, "offset": 0, "data": "", "copy": copy})

        for copy in ((checksum ^ 1, 0, size), (checksum, 1, size), (checksum, -1, 1),
                     (checksum, 0, -1), (checksum, 0)):
            assert stage(*copy).get("code") == errno.ESTALE, copy
        assert stage(checksum, 0, size)["result"]["got"] == size
        assert self.ask(self.n2, "ping", {"upload": "x"})["result"]["upload"] == checksum

    def test_delete_cluster(self):
        """cmdeleteconf deletes a halted cluster, and finishes an interrupted deletion"""
        self.created()
        self.bad(self.n1, ["Delete cluster demo"], "cmdeleteconf")
        self.bad(self.n1, ["not in other"], "cmdeleteconf", "-f", "-c", "other")
        with idle_cmcld(self.n3):
            self.bad(self.n1, ["cmcld runs on node n3"], "cmdeleteconf", "-f")
        self.n3.stop()
        self.bad(self.n1, ["n3: ", "nothing was changed"], "cmdeleteconf", "-f")
        self.n3.start()
        os.mkdir(self.n2.path("cmclconfig.retired"))
        code, out = self.n1.command("cmdeleteconf", "-f")
        assert code == 1 and "from 1 of 3 nodes" in out, out
        os.rmdir(self.n2.path("cmclconfig.retired"))
        self.good(self.n1, "cmdeleteconf", "-f", "-c", "demo")
        assert self.net.digests() == {None}
        self.created()

    def test_key_interrupted(self):
        """nodes at different steps of cmkeygen -r reach each other, and any of them finishes"""
        self.created()
        old = keys(self.n1)
        self.n3.block("key.former")
        proc = self.n1.start_command("cmkeygen", "-r")
        wait_for("n3 blocked in its switch", self.n3.blocked)
        self.n3.crash()
        assert "not finished: node n3" in proc.communicate(timeout=60)[0]
        self.n3.unblock("key.former")
        self.n3.start()
        assert keys(self.n3)["key"] == old["key"] != keys(self.n1)["key"]
        out = self.good(self.n2, "cmapplyconf", "-f", "-P", self.package("web"))
        assert "node n3: warning: a change of the key is not finished" in out, out
        assert "key 2 is in use" in self.good(self.n3, "cmkeygen", "-r")
        assert keys(self.n1) == keys(self.n2) == keys(self.n3) and list(keys(self.n1)) == ["key"]
        self.file("n3/etc/key", old["key"])
        self.bad(self.n3, ["another cluster key"], "cmdeleteconf", "-f", "-p", "web")
