# SPDX-License-Identifier: GPL-2.0-or-later
"""The node of nginx and of a PostgreSQL primary falls silent for 0.5 to 120 s, under load.  It is
not reset, no acknowledged row is lost, and nothing of its old work leaves it after a takeover.
Where a purge cannot be proved, it is reset.

Each silence hits the node that runs the packages then, so they go back and forth between two nodes.
A third exclusion within an hour would delay the return, so the test removes the record of them."""
import functools
import os
import pathlib
import random
import re
import socket
import subprocess
import time

import askers
import old_work
import replicas
from demo import demo
from lab import cluster, errors, network, sandbox, testbed
from pair import check
from replicas import PATIENCE_S

OPTIONS = None      # of selftests/vm/run
SHORTEST_S, LONGEST_S = 0.5, 120
DEFAULT_TIMEOUT_S = 4       # MEMBER_TIMEOUT on virtual machines
HOST, PORT = network.address("data", network.CLIENT_INDEX), 7003
WEB = old_work.Work(network.address("data", 83), calls=PORT)
DATABASE = old_work.Work(replicas.ADDRESS, serves=5432)
DISK = "/dev/disk/by-id/virtio-shared"
PACKAGE = f"""package_name web
node_name *
ip_subnet 192.168.10.0
ip_address {WEB.address}
ip_source no
service_name nginx
service_unit nginx.service
service_name sender
service_cmd /opt/sender
"""
# With "ip_source no" it sends from an address that stays.  What it writes in a silence is unsent.
SENDER = f"""#!/bin/bash
sleep infinity | until read -rt 1; do
    until read -rt 0.1; do
        echo || break
        echo >/dev/udp/{HOST}/{PORT}
    done >/dev/tcp/{HOST}/{PORT}
done
"""
CONNECTED = f"until ss -Htn state established dport {PORT} | grep -q .; do sleep 1; done"
# An orphan with data sends again by its timer, and the capture must last until then.
DRAINED = f"while ss -Htn state fin-wait-1 dport {PORT} | grep -q .; do sleep 1; done"
BLIND = "/run/systemd/system/tocsin-cmsrvassistd.service.d/blind.conf"
RESTART = "systemctl daemon-reload && systemctl restart tocsin-cmsrvassistd"
# A direct read behind the shut gate ends for no signal.
UNKILLABLE = f"""dd if={DISK} of=/dev/null count=1 iflag=direct >/dev/null 2>&1 &
until sleep 3; [ "$(cut -d' ' -f2,3 /proc/$!/stat)" = "(dd) D" ]; do
    kill -0 $! || exit
done
echo $! >/sys/fs/cgroup/system.slice/nginx.service/cgroup.procs"""
EVICTED = "evicted|not in the committed membership"


def lengths(count, seed):
    """Log-uniform, with one in each of count equal parts of the range."""
    dice = random.Random(seed)
    drawn = [SHORTEST_S * (LONGEST_S / SHORTEST_S) ** ((part + dice.random()) / count)
             for part in range(count)]
    return dice.sample(drawn, count)


class Silences:
    def __init__(self, lab, timeout_s):
        self.lab = lab
        self.timeout_s = timeout_s or DEFAULT_TIMEOUT_S
        head = "CLUSTER_NAME demo\n"
        if timeout_s:
            head += f"MEMBER_TIMEOUT {timeout_s}s\nSAFETY_TIMEOUT {min(5 * timeout_s, 30)}s\n"
        self.site = cluster.Cluster(lab, demo.cluster_file(lab, head), {"web.pkg": PACKAGE})
        self.database = replicas.Replicas(lab)
        self.database.cluster = self.site
        # At the default of 2 s, three emulated monitors leave two cores no time for a rewind.
        self.database.setting = "ocf_monitor_interval 8"
        # The kernel acknowledges the few bytes, so nobody needs to accept the connections.
        lab.at_end(socket.create_server((HOST, PORT), backlog=1024).close)
        self.asker = askers.Asker(askers.by_http, WEB.address, 80)
        lab.at_end(self.asker.ended.set)
        self.returns_s = []

    def form(self):
        self.lab.start()
        for node in self.lab.nodes:
            node.put(SENDER.encode(), "/opt/sender", 0o755)
            node.run("uname -n >/var/www/html/index.html")
        self.site.configure()
        self.site.start()
        self.asker.start()
        self._prepare(self.lab.nodes[0])

    def _boots(self):
        return [node.run("cat /proc/sys/kernel/random/boot_id", PATIENCE_S).out
                for node in self.lab.nodes]

    def _await_web(self):
        owner = self.site.wait_owner("web", timeout=PATIENCE_S, every=1)
        since = time.monotonic()
        self.lab.wait(f"nginx on {owner}", lambda: self.asker.hears(owner, since), PATIENCE_S)
        return owner

    def _prepare(self, node, mode="purge"):
        """The node gets nginx and its client."""
        if self._await_web() is not node:
            node.run(f"cmmovepkg -n {node} web", PATIENCE_S)
            self._await_web()
        for one in self.lab.nodes:
            one.run("rm -f /var/lib/tocsin/resets && sync")
        node.run(CONNECTED, PATIENCE_S)
        try:
            self.lab.wait(f"the mode {mode}", lambda: self.site.mode(node) == mode, 60, every=1)
        except errors.NodeTimeout as err:
            raise AssertionError(f"{err}: {self.site.status(node)['isolation']}") from None

    def _sides(self, node):
        return [str(node)], [network.CLIENT, *(str(n) for n in self.lab.nodes if n is not node)]

    def _silence(self, node, seconds, settle=lambda: None):
        """Returns the packets until all has settled, and whether the node has purged."""
        self._prepare(node)
        boots, mark = self._boots(), node.journal.mark()
        with old_work.capture() as packets:
            time.sleep(1)
            end_ms = self.lab.now_ms() + 1000 * seconds
            self.lab.networks.interrupt(seconds, *self._sides(node))
            # The others may just be agreeing on its exclusion.
            time.sleep(max(0, 1.5 * self.timeout_s - seconds))
            self.site.wait_members(self.lab.nodes)
            self._await_web()
            settle()
            node.run(DRAINED, PATIENCE_S)
        check(self._boots() == boots, f"a node was reset:\n{node.console.tail(10)}")
        said = "no purge"
        purged = node.journal.find("what=purge-end ", mark)
        if purged:
            joined_ms = next(ms for ms, line in node.journal.lines(mark)
                             if ms >= purged[0] and "what=view-installed " in line)
            self.returns_s.append((joined_ms - end_ms) / 1000)
            said = (f"purged {(purged[0] - end_ms) / 1000:.1f} s and a member "
                    f"{self.returns_s[-1]:.1f} s after the network's return")
        print(f"# {node} was silent for {seconds:.1f} s: {said}", flush=True)
        return packets, bool(purged)

    def control(self):
        """cmsrvassistd is made blind to the sockets."""
        node, library = self.lab.nodes[0], os.path.join(sandbox.scratch(), "blind.so")
        subprocess.run(["gcc", "-shared", "-fPIC", "-Wall", "-Werror", "-o", library,
                        pathlib.Path(__file__).with_name("files") / "blind.c"], check=True)
        node.put(library, "/opt/blind.so")
        node.put(b"[Service]\nEnvironment=LD_PRELOAD=/opt/blind.so\n", BLIND)
        try:
            node.run(RESTART, PATIENCE_S)
            packets, _ = self._silence(node, 6 + 2 * self.timeout_s)
        finally:
            node.run(f"rm -f {BLIND} && {RESTART}", PATIENCE_S)
        self.returns_s.clear()
        late = old_work.late(packets, str(node), WEB)
        check(late and any(packet.protocol == "tcp" for packet in late), f"it has seen {late}")

    def _reset(self, node, reason, meanwhile="true"):
        """The node is cut off until nginx has moved."""
        boot = node.boot()
        with old_work.capture() as packets:
            self.lab.networks.partition(*self._sides(node))
            try:
                self.site.wait_owner("web", self.lab.nodes[1:], node, PATIENCE_S, every=1)
                node.run(meanwhile, PATIENCE_S)
            finally:
                self.lab.networks.heal()
            node.wait_boot(after=boot, timeout=PATIENCE_S)
        node.wait_ready()
        panic = node.run("grep -ah 'Kernel panic' /var/crash/*/dmesg && ls /var/crash/*/vmcore && "
                         "rm -r /var/crash/[0-9]*").out.splitlines()[0]
        print(f"# {panic}", flush=True)
        node.run("cmrunnode", PATIENCE_S, check=False)
        self.site.wait_members(self.lab.nodes)
        check(re.search(f"TOC: .*({reason})", panic), panic)
        late = old_work.late(packets, str(node), WEB)
        check(late == [], f"after the takeover: {late}")

    def obstacle(self, lines):
        """Another package of the node has these lines."""
        node = self.lab.nodes[0]
        node.run("cmapplyconf -f -P -", PATIENCE_S,
                 stdin=f"package_name other\nnode_name {node}\n{lines}\n".encode())
        try:
            self.site.wait_owner("other", timeout=PATIENCE_S, every=1)
            self._prepare(node, "gates")
            self._reset(node, EVICTED)
        finally:
            node.run("cmhaltpkg other; cmdeleteconf -f -p other", PATIENCE_S)

    def shared_disk(self):
        self.lab.nodes[0].run(f"mkfs.ext4 -q {DISK} && mkdir -p /srv/other", PATIENCE_S)
        self.obstacle(f"fs_name {DISK}\nfs_directory /srv/other\nfs_type ext4")

    def unkillable(self):
        node = self.lab.nodes[0]
        self._prepare(node)
        self._reset(node, "excluded, and (its packages did not end|package web could not be)",
                    UNKILLABLE)

    def make_database(self):
        self.database.make()

    def _database_settles(self):
        self.database._await_primary(self.lab.nodes)
        self.database._whole()

    def silence(self, number, count):
        seconds, node = lengths(count, OPTIONS.seed)[number], self.database.primary
        packets, purged = self._silence(node, seconds, self._database_settles)
        for work in (WEB, DATABASE):
            late = old_work.late(packets, str(node), work)
            check(not late, f"{len(late or ())} packets after the takeover: {(late or ())[:5]}")
            check(late is None or purged, f"{work.address} has moved without a purge")
            check(late is not None or seconds < 8 * self.timeout_s,
                  f"the capture has no takeover of {work.address}")

    def summary(self):
        check(self.returns_s, "no silence has led to a purge")
        times = sorted(self.returns_s)
        print(f"# seed {OPTIONS.seed}: {len(self.database.client.committed())} rows, "
              f"{len(times)} purges; a member again after {times[0]:.1f} to {times[-1]:.1f} s, "
              f"median {times[len(times) // 2]:.1f} s", flush=True)


def _steps(count):
    return (
        ("nginx and a client of an outside server run on a node that can purge", Silences.form),
        ("the capture sees old packets if the sockets are not destroyed", Silences.control),
        ("with a shared disk the node is reset", Silences.shared_disk),
        ("with a script the node is reset",
         functools.partial(Silences.obstacle, lines="external_script /bin/true")),
        ("with a process that cannot be killed the node is reset", Silences.unkillable),
        ("a database with two replicas takes rows", Silences.make_database),
        *((f"silence {number + 1}: no reset, no lost row, and no old packet",
           functools.partial(Silences.silence, number=number, count=count))
          for number in range(count)),
        ("some silences have led to a purge", Silences.summary))


STEPS, FULL_STEPS = _steps(3), _steps(20)


def run(steps, results, stage):
    with testbed.Lab(results, quorum=False, stage=stage, disks={"shared": 32}) as lab:
        play = Silences(lab, OPTIONS.member_timeout)
        print("# /var/lib/tocsin/resets is removed before each silence", flush=True)
        for name, method in STEPS:
            steps.run(name, functools.partial(method, play),
                      method in (Silences.form, Silences.make_database))
