# SPDX-License-Identifier: GPL-2.0-or-later
"""The owner alone loses the other nodes, under writers with dirty pages.  Its storage and its
client stay within reach, and judge: nothing arrives after its deadline, also not when the network
returns and it is reset.  The writers are no part of the package, so only the gates stop them."""
import contextlib
import hashlib
import os
import pathlib
import socket
import threading
import time

from applications_long import NFS_INSTALL
from halts import SERVE, SERVER
from lab import extra, network, sandbox, storage, testbed
from lab.cluster import OWN_DISKS
from outages import MEMBER_TIMEOUT_S, PATIENCE_S, form
from pair import check

DEADLINE_S = MEMBER_TIMEOUT_S + 0.5
# The disk needs 2.3 s for a full queue.  tuning.rst asks for an extension that covers this.
QUEUE, WRITES_PER_S, EXTENSION_S = 300, 128, 3
PLAIN = "/dev/disk/by-id/virtio-plain"
HOST = network.address("data", 254)
PORT, EXEMPT_PORT = 7002, 5302
PACKAGE = b'package_name p\nservice_name p\nservice_cmd "/bin/sleep infinity"\n'
WRITER = b"""#!/usr/bin/python3
import os, socket, sys, threading, time

def repeat(action, pause_s):
    def run():
        while True:
            action()
            time.sleep(pause_s)
    threading.Thread(target=run).start()

peer = socket.create_connection((sys.argv[1], int(sys.argv[2])))
repeat(lambda: peer.send(b"x"), 0.05)
for path in sys.argv[3:]:
    fd = os.open(path, os.O_WRONLY | os.O_CREAT)
    repeat(lambda fd=fd: os.pwrite(fd, os.urandom(16) * 4096, 0), 0.05)
    repeat(lambda fd=fd: os.fsync(fd), 0.3)
"""
FLOOD = f"""#!/usr/bin/python3
import mmap, os, threading

def run(offset):
    block = mmap.mmap(-1, 512)
    ready.wait()
    while True:
        block[:16] = os.urandom(16)
        os.pwrite(fd, block, offset)

fd, ready = os.open("{PLAIN}", os.O_WRONLY | os.O_DIRECT), threading.Barrier({QUEUE})
for n in range(ready.parties):
    threading.Thread(target=run, args=[(512 + n) * 1024]).start()
"""


def digest(path):
    with open(path, "rb") as file:
        return hashlib.sha256(file.read(1 << 20)).hexdigest()


class CutOwner:
    def __init__(self, lab):
        self.lab = lab
        self.owner, *self.others = lab.nodes
        self.server = lab[testbed.QS]
        self.site = self.store = None
        self.received = 0

    def form(self):
        self.lab.start()
        self.store = storage.Storage(self.lab)
        self.store.disk("san", 32)
        self.store.connect([self.owner])
        for machine in (self.owner, self.server):
            for deb in extra.fetch(extra.NFS):
                machine.put(pathlib.Path(deb).read_bytes(), "/root/" + os.path.basename(deb))
            machine.run(NFS_INSTALL + "mkdir /srv/rows", timeout=PATIENCE_S)
        self.server.run(SERVE.format("/srv/rows", "mount -t tmpfs x /srv/rows"), timeout=PATIENCE_S)
        self.owner.put(WRITER, "/opt/writer", 0o755)
        self._obstacle()
        self.site = form(self.lab, f"CONFIGURED_IO_TIMEOUT_EXTENSION {EXTENSION_S}s\n")
        said = self.owner.run("cmcheckconf -P - 2>&1", PATIENCE_S, stdin=(
            f"package_name q\nnode_name {self.owner}\n"
            f"pv {self.store.device(self.owner, 'san')}\n").encode(), check=False).out
        check("is served by tgt" in " ".join(said.split()), said)
        self.owner.run("cmapplyconf -f -P - && sync", timeout=PATIENCE_S, stdin=PACKAGE)

    def _obstacle(self):
        """The module tells it before there is a cluster."""
        self.owner.put(OWN_DISKS.encode(), "/etc/tocsin/own-disks")
        said = self.owner.run(
            "tc qdisc add dev eth0 clsact && tc filter add dev eth0 ingress matchall classid 1:1 "
            f"&& cmkeygen && cmquerycl -n {self.owner} -C /tmp/c && cat /tmp/c && "
            "tc qdisc del dev eth0 clsact && rm /etc/tocsin/key", PATIENCE_S).out
        check("Not possible on" in said and "tc filter" in said, said)

    def _receive(self, listener):
        with contextlib.suppress(OSError):
            with listener:
                connection = listener.accept()[0]
            with connection:
                while data := connection.recv(4096):
                    self.received += len(data)

    def _look(self):
        return {"wire": self.received, "disk": digest(self.lab.disk_path("plain")),
                "iscsi": digest(os.path.join(sandbox.scratch(), "iscsi.san")),
                "nfs": self.server.run("md5sum /srv/rows/data", check=False).out}

    def _changed(self, before):
        return {name for name, value in self._look().items() if value != before[name]}

    def _begin(self, port, own_disks):
        self.owner.put(own_disks.encode(), "/etc/tocsin/own-disks")
        self.owner.run("cmrunnode", PATIENCE_S, check=False)
        self.site.wait_members(self.lab.nodes)
        if self.site.wait_owner("p") is not self.owner:
            self.owner.run(f"cmmovepkg -n {self.owner} p", PATIENCE_S)
        threading.Thread(target=self._receive, args=[socket.create_server((HOST, port))],
                         daemon=True).start()
        before = self._look()
        self.owner.run(f"mount -o vers=3,nolock,hard {SERVER}:/srv/rows /srv/rows && systemd-run "
                       f"/opt/writer {HOST} {port} {PLAIN} {self.store.device(self.owner, 'san')} "
                       "/srv/rows/data && sleep 4", PATIENCE_S)
        self.lab.wait("all writers", lambda: self._changed(before) == set(before), PATIENCE_S)
        # The mount of NFS rules out a purge.
        self.lab.wait("the mode gates", lambda: self.site.mode(self.owner) == "gates", 60, every=1)

    def _fill_queue(self):
        self.owner.put(FLOOD.encode(), "/opt/flood", 0o755)
        self.owner.throttle("plain", WRITES_PER_S)
        self.owner.run(f"systemd-run /opt/flood && disk=$(basename $(readlink {PLAIN})) && "
                       "until read _ n </sys/block/$disk/inflight && "
                       f"[ $n -ge {QUEUE * 2 // 3} ]; do sleep 0.2; done", PATIENCE_S)

    def cut(self, leaks=(), port=PORT, own_disks=OWN_DISKS, full=False):
        """With a full queue, the disk alone has the extension of the takeover wait."""
        self._begin(port, own_disks)
        if full:
            self._fill_queue()
        boot = self.owner.boot()
        self.lab.networks.partition([str(self.owner)], [str(node) for node in self.others])
        try:
            takeover = time.monotonic() + DEADLINE_S + EXTENSION_S
            time.sleep(DEADLINE_S)
            at_deadline = self._look()
            if full:
                time.sleep(max(0, takeover - time.monotonic()))
                drained = digest(self.lab.disk_path("plain"))
                check(drained != at_deadline["disk"], "the queue has not outlasted the lease")
                at_deadline["disk"] = drained
            self.site.wait_owner("p", self.others, self.owner)
            time.sleep(10)
            status = self.site.status(self.owner)
            check(status and status["isolation"]["isolated"], "the owner is not isolated")
        finally:
            self.owner.throttle("plain", 0)
            self.lab.networks.heal()
        self.owner.wait_boot(after=boot, timeout=PATIENCE_S)
        self.owner.wait_ready()
        late = self._changed(at_deadline)
        check(late == set(leaks), f"late effects: {sorted(late)}; expected: {sorted(leaks)}")


STEPS = (
    ("the owner has an unreserved disk, iSCSI and NFS", CutOwner.form),
    ("nothing of it arrives after its deadline", CutOwner.cut),
    ("with a full queue it is isolated, and no write follows the takeover wait",
     lambda play: play.cut(full=True)),
)
FULL_STEPS = (
    *STEPS,
    ("the judge notices a hole in the disk gate",
     lambda play: play.cut(["disk"], own_disks=OWN_DISKS + PLAIN)),
    ("the judge notices a hole in the packet gate", lambda play: play.cut(["wire"], EXEMPT_PORT)),
)


def prepare():
    extra.fetch(extra.NFS)


def run(steps, results, stage):
    with testbed.Lab(results, nodes=3, stage=stage, disks={"plain": 32},
                     config=testbed.Config(kdump=False)) as lab:
        play = CutOwner(lab)
        for name, method in STEPS:
            steps.run(name, lambda m=method: m(play), method is CutOwner.form)
