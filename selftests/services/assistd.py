# SPDX-License-Identifier: GPL-2.0-or-later
"""A real cmsrvassistd with a directory and a cgroup of its own.  The test plays cmcld, with the
messages of assist/assist.h."""
import collections
import os
import pathlib
import shutil
import socket
import struct
import subprocess
import sys
import tempfile

from lab import sandbox, waiting
from lab.tap import Skip, equal

HEAD = struct.Struct("=HHHHIiHBB4xQQ")
HELLO, START, HALT, SERVICE_START = range(1, 5)
FOUND, READY, STARTED, HALTED, SERVICE_EXIT, STEP = range(64, 70)
# STEP, ADDRESS, STORAGE, STALL, COMING and OUTPUT answer no request.
NEWS = (STEP, 70, 72, 80, 81, 113)
TAKES = 0xff  # PREVIOUS_TAKES_HELLO
PROBE, PROBED, NOBODY = 16, 96, 0xffff
OK, NO_RESTART, RESTART, TIMEOUT = range(4)
PROBE_FAILED, MONITOR_FAILED, STOP_FAILED = 0x17f, 0x27f, 0x67f
WAIT_S = 120

Message = collections.namedtuple("Message", "type number clean")


def enter():
    """Goes on in namespaces of its own, below a process 1 that reaps orphans."""
    sandbox.enter()
    child = os.fork()
    while child:
        pid, status = os.wait()
        if pid == child:
            sys.exit(1 if status else 0)
    subprocess.run(["mount", "-t", "cgroup2", "none", "/sys/fs/cgroup"], check=False)


def wait(what, condition):
    waiting.until(what, condition, WAIT_S, 0.01)


class Assistd:
    def __init__(self, sbin):
        own = pathlib.Path("/proc/self/cgroup").read_text().rpartition("0::")[2].strip()
        try:
            self.cgroup = pathlib.Path(tempfile.mkdtemp(prefix="tocsin-test-",
                                                        dir="/sys/fs/cgroup" + own))
        except OSError as err:
            raise Skip(f"cgroup v2 cannot be written: {err}") from None
        self.sbin = sbin
        self.top = pathlib.Path(tempfile.mkdtemp())
        self.words = ()
        self.daemon = self.socket = None

    def __enter__(self):
        self.restart()
        return self

    def __exit__(self, failure, *_):
        self.kill()
        (self.cgroup / "cgroup.kill").write_text("1")
        wait("the end of all processes", self.is_empty)
        for directory, _, _ in os.walk(self.cgroup, topdown=False):
            os.rmdir(directory)
        for line in self.read("log").splitlines()[-30:] if failure else ():
            print(f"# {line.split(' run=')[-1]}")
        shutil.rmtree(self.top)

    def is_empty(self):
        return "populated 0" in (self.cgroup / "cgroup.events").read_text()

    def pids(self, pattern="svc-*"):
        return [int(pid) for path in self.cgroup.glob(f"**/{pattern}/cgroup.procs")
                for pid in path.read_text().split()]

    def read(self, name):
        path = self.top / name
        return path.read_text(errors="replace") if path.exists() else ""

    def write(self, name, text=""):
        path = self.top / name
        path.parent.mkdir(parents=True, exist_ok=True)
        # A running agent may read and remove the file as soon as it has its name.
        draft = path.with_name(f".{path.name}.new")
        draft.write_text(text)
        draft.chmod(0o755)
        draft.replace(path)
        return path

    def kill(self):
        if self.daemon:
            self.daemon.kill()
            self.daemon.wait()
            self.socket.close()

    def restart(self, incarnation=1):
        """Returns the bit sets of living services that the new daemon reports."""
        self.kill()
        path = f"{self.top}/cmsrvassistd.sock"
        self.daemon = subprocess.Popen(
            [f"{self.sbin}/cmsrvassistd", "--socket", path, "--state-dir", self.top / "packages",
             "--cgroup", self.cgroup], env={"TOCSIN_ETC": self.top}, stderr=subprocess.DEVNULL)
        self.socket = socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET)
        wait("cmsrvassistd", lambda: not self.socket.connect_ex(path))
        self.socket.settimeout(WAIT_S)
        self.send(HELLO, incarnation=incarnation)
        found = []
        while (message := self.take()).type != READY:
            found += [message.number] if message.type == FOUND else []
        return found

    def send(self, kind, number=0, incarnation=1):
        words = ["package=app", "node=n1", "cluster=test", f"log={self.top}/log",
                 *(self.words if kind in (START, HALT, PROBE) else ())]
        self.socket.send(HEAD.pack(1, kind, 0, 0, 1, number, 1, 0, TAKES, incarnation, 0) +
                         b"".join(word.encode() + b"\0" for word in words))

    def _answer(self):
        while (head := HEAD.unpack_from(self.socket.recv(4096)))[1] in NEWS:
            pass
        return head

    def take(self):
        head = self._answer()
        return Message(head[1], head[5], bool(head[7]))

    def expect(self, kind, number):
        """Returns the message's flag "clean"."""
        message = self.take()
        equal((message.type, message.number), (kind, number))
        return message.clean

    def probe(self, *words):
        """Returns the index of the first active service."""
        self.words = words or self.words
        self.send(PROBE)
        head = self._answer()
        equal(head[1], PROBED)
        return head[3]

    def begin(self, *words):
        self.words = words or self.words
        self.send(START)

    def start(self, *words, outcome=OK, clean=True):
        self.begin(*words)
        equal(self.expect(STARTED, outcome), clean)

    def halt(self, outcome=OK):
        self.send(HALT)
        self.expect(HALTED, outcome)
        equal(self.pids("*"), [])

    def validate(self, agent, parameters, **environment):
        """The lines that cmclconfd would get."""
        environment |= {f"OCF_RESKEY_{name}": value for name, value in parameters.items()}
        environment |= {"TOCSIN_SERVICE_ocf_agent": agent, "SG_SERVICE_NAME": "one",
                        "PATH": "/usr/sbin:/usr/bin"}
        return subprocess.run([f"{self.sbin}/cmservice", "--validate"], env=environment, text=True,
                              stdout=subprocess.PIPE, check=True).stdout.splitlines()
