# SPDX-License-Identifier: GPL-2.0-or-later
"""cmwhy, cmreadlog and cmsetlog on nodes with a journal each: tests of selftests/conf/run.

The journals' events are those of selftests/unit/status/events, as the daemons write them; a
journald of its own in a mount namespace with an empty /run takes them.
"""
import json
import os
import re
import shutil
import socket
import struct
import subprocess
import time

from conf_doors import as_user
from confnet import BOUND, TOP, wait_for

JOURNALD = "/lib/systemd/systemd-journald"
SCENES = os.path.join(TOP, "selftests", "unit", "status", "events")
SETTINGS = """[Journal]
Storage=volatile
ReadKMsg=no
Audit=no
ForwardToSyslog=no
ForwardToWall=no
"""
PREPARE = """mount --make-rprivate / && mount -t tmpfs tmpfs /run &&
mkdir -p /run/systemd/journal /run/systemd/journald.conf.d /run/log/journal &&
printf %s "$1" >/run/systemd/journald.conf.d/test.conf && exec """ + JOURNALD
WORD = re.compile(r'(\w+)=("[^"]*"|\S+)')


class Journal:
    """A journald, and its files as a cmclconfd beside it sees them."""

    def __init__(self):
        self.daemon = subprocess.Popen(
            BOUND + ["unshare", "-m", "sh", "-c", PREPARE, "sh", SETTINGS],
            stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.run = f"/proc/{self.daemon.pid}/root/run"
        self.files = os.path.join(self.run, "log", "journal")
        self.socket = os.path.join(self.run, "systemd", "journal", "socket")
        wait_for("journald", lambda: os.path.exists(self.socket))

    def put(self, **fields):
        data = "".join(f"{key}={value}\n" for key, value in fields.items())
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as sender:
            sender.sendto(data.encode(), self.socket)

    def close(self):
        self.daemon.kill()
        self.daemon.wait()


def identifiers():
    """what -> MESSAGE_ID, from the page."""
    with open(os.path.join(TOP, "Documentation/reference/events.rst"), encoding="utf-8") as page:
        return dict(re.findall(r"^\.\. _event-([a-z-]+):$.*?^:MESSAGE_ID: `([0-9a-f]{32})`$",
                               page.read(), re.M | re.S))


def play(name, journals, begin):
    """The events of a scene, as if it had begun then; each into the journal of its node."""
    ids = identifiers()
    with open(os.path.join(SCENES, name), encoding="utf-8") as scene:
        rows = [line.split(" ", 2) for line in scene if not line.startswith("#")]
    shift = int(begin * 1e6) - int(rows[0][0])
    for stamp, _, line in rows:
        fields = {key: value.strip('"') for key, value in WORD.findall(line)}
        node, what, t_ns = fields.pop("node"), fields.pop("what"), fields.pop("t")
        journals[node].put(
            MESSAGE=line.strip(), MESSAGE_ID=ids[what], SYSLOG_IDENTIFIER="cmcld", PRIORITY=6,
            TOCSIN_WHAT=what, TOCSIN_NODE=node, TOCSIN_T_NS=t_ns,
            TOCSIN_REALTIME_NS=(int(stamp) + shift) * 1000,
            **{"TOCSIN_" + key.upper(): value for key, value in fields.items()})
    return len(rows)


class Stories:
    """Mixed into the suite, which has the nodes and the files."""

    def with_journals(self, work):
        """Runs work(journals) on a configured cluster whose nodes have a journal each."""
        if not os.access(JOURNALD, os.X_OK) or not shutil.which("journalctl"):
            raise AssertionError("systemd is missing: tools/setup")
        code, out = self.n1.command("cmapplyconf", "-f", "-C", self.cluster())
        assert code == 0, out
        journals = {node.name: Journal() for node in self.net.nodes}
        try:
            for node in self.net.nodes:
                node.crash()
                node.more = ["--journal", journals[node.name].files]
                node.start()
            work(journals)
        finally:
            for node in self.net.nodes:
                node.more = []
            for journal in journals.values():
                journal.close()

    def events(self, node, *more):
        """What cmreadlog says, as objects."""
        _, out = node.command("cmreadlog", "-a", "-e", "-f", "json", *more)
        return [json.loads(line) for line in out.splitlines() if line.startswith("{")]

    def test_story_of_all_nodes(self):
        """cmwhy tells a failover from the journals of all nodes, and who is missing"""
        def work(journals):
            count = play("power-off", journals, time.time() - 100)
            wait_for("the events", lambda: len(self.events(self.n2)) == count)
            code, out = self.n2.command("cmwhy", "-v")
            assert code == 0, out
            for text in ("Package web was started on n2, because node n1 was lost.",
                         "It was out of service for about 5.4 s", "journals of n1, n2, n3"):
                assert text in out, out
            self.n1.crash()
            code, out = self.n2.command("cmwhy", "-f", "json", "web")
            story = json.loads(out)
            assert story["kind"] == "failover" and story["to"] == "n2", out
            assert [m["node"] for m in story["missing"]] == ["n1"], out
            code, out = self.n2.command("cmwhy", "nothing")
            assert code == 1 and "Nothing is recorded of package nothing." in out, out
            assert "tocsin status names the packages" in out, out
            code, out = self.n2.command("cmreadlog", "--until", "3d", "--since", "4d")
            assert code == 0 and "nothing was written in that time" in out, out
            code, out = self.n2.command("cmwhy", "--since", "yesterday")
            assert code == 2 and "is not a time" in out, out
        self.with_journals(work)

    def test_log_of_all_nodes(self):
        """cmreadlog filters lines by node, package and level, and waits for more"""
        def work(journals):
            for number, node in enumerate(("n1", "n2", "n3")):
                journals[node].put(MESSAGE=f"Package web is {node}'s", PRIORITY=4 + number,
                                   SYSLOG_IDENTIFIER="cmcld")
                journals[node].put(MESSAGE="Package web-2 is another", PRIORITY=4,
                                   SYSLOG_IDENTIFIER="cmcld")
                journals[node].put(MESSAGE="web, but no daemon of ours", PRIORITY=4,
                                   SYSLOG_IDENTIFIER="login")

            def lines(*options):
                return [line for line in self.n1.command("cmreadlog", *options)[1].splitlines()
                        if "Package" in line or "web," in line]
            wait_for("the lines", lambda: len(lines("-a")) == 6)
            assert len(lines("-a", "-p", "web")) == 3, lines("-a", "-p", "web")
            assert len(lines("-a", "-p", "web", "-l", "notice")) == 2
            assert len(lines("-n", "n3", "-p", "web")) == 1
            assert len(lines()) == 2
            code, out = self.n1.command("cmreadlog", "-n", "n3", "-n", "n9")
            assert code == 1 and "node n9 is not configured" in out, out
            watch = self.n1.start_command("cmreadlog", "-a", "-w", "--since", "0s")
            time.sleep(0.2)
            journals["n3"].put(MESSAGE="Package late is here", PRIORITY=5,
                               SYSLOG_IDENTIFIER="cmcld")
            line = next(line for line in watch.stdout if "Package late is here" in line)
            watch.kill()
            watch.communicate()
            assert " n3 " in line, line
            self.as_other_user()
        self.with_journals(work)

    def as_other_user(self):
        """Events are for everybody, other lines for root, on this and other nodes."""
        def ask(op, args):
            with socket.socket(socket.AF_UNIX) as connection:
                connection.connect(os.path.join(self.n1.run_dir, "cmclconfd.sock"))
                body = json.dumps({"op": op, "args": args}).encode()
                connection.sendall(struct.pack(">I", len(body)) + body)
                return connection.recv(300)[4:].decode()
        self.open_to_users(self.n1)
        for wanted, word in ((False, '{"result"'), (True, "only root may")):
            args = {"lines": wanted, "limit": 1}
            for op, inner in (("events", args), ("cluster-events", args),
                              ("node-call", {"node": "n2", "op": "events", "args": args})):
                said = as_user(lambda op=op, inner=inner: ask(op, inner))
                assert word in said, (op, said)
        roles = "USER_NAME tim\nUSER_HOST n1\nUSER_ROLE MONITOR\n"
        self.good(self.n1, "cmapplyconf", "-f", "-C", self.cluster(extra=roles))
        for op in ("events", "cluster-events"):
            said = as_user(lambda op=op: ask(op, {"limit": 1}))
            assert "nobody on n1 needs the role MONITOR" in said, (op, said)

    def test_levels(self):
        """cmsetlog sets levels on all nodes, for a time, and back"""
        code, out = self.n1.command("cmapplyconf", "-f", "-C", self.cluster())
        assert code == 0, out
        code, out = self.n1.command("cmsetlog", "-a", "-t", "10min", "cmlvmd", "debug")
        assert code == 0 and out.count("cmlvmd debug until") == 3, out
        code, out = self.n1.command("cmsetlog", "-n", "n2", "cmlvmd", "default")
        assert code == 0 and out.strip() == "n2: default", out
        code, out = self.n1.command("cmsetlog", "-n", "n3")
        assert code == 0 and "cmlvmd debug" in out, out
        code, out = self.n1.command("cmsetlog", "cron", "debug")
        assert code == 1 and "is not a daemon" in out, out
        code, out = self.n1.command("cmsetlog", "-n", "n1", "cmcld", "loud")
        assert code == 1 and "is not a level" in out, out
