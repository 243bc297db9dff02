# SPDX-License-Identifier: GPL-2.0-or-later
"""All networks fail under a PostgreSQL that commits rows.  No node is reset, no package restarts,
and no row is lost."""
import errno
import functools
import itertools
import os
import socket
import subprocess
import time

from demo import database, demo, rows
from lab import cluster, lio, network, testbed
from pair import check
from replicas import LOGIN, Replicas

MEMBER_TIMEOUT_S = 2
HEAD = (f"CLUSTER_NAME demo\nMEMBER_TIMEOUT {MEMBER_TIMEOUT_S}s\nSAFETY_TIMEOUT 10s\n"
        "TOC_MARGIN 500ms\nISOLATION_TIMEOUT 6min\nQS_SMART_QUORUM on\n")
PATIENCE_S = 240
# The kernel's share of the return: a retry of ARP, heartbeats and the opening.
RETURN_S = 1 + MEMBER_TIMEOUT_S
CLOSED_PORT = 9
POSTGRESQL_PORT = 5432
SSL_REQUEST = bytes.fromhex("0000000804d2162f")


def form(lab, more=""):
    """Returns the running cluster.  more: further lines of the cluster file."""
    site = cluster.Cluster(lab, demo.cluster_file(lab, HEAD + more), {})
    site.configure()
    site.start()
    site.wait_members(lab.nodes)
    return site


def reachable():
    """A client whose SYN meets the shut gate would wait for TCP's timer, not for the cluster."""
    with socket.socket() as probe:
        probe.settimeout(0.1)
        return probe.connect_ex((database.ADDRESS, CLOSED_PORT)) == errno.ECONNREFUSED


def thaw_await():
    """The server answers this request as soon as it runs, without its storage or its replicas."""
    with socket.create_connection((database.ADDRESS, POSTGRESQL_PORT), PATIENCE_S) as probe:
        probe.sendall(SSL_REQUEST)
        check(probe.recv(1), "the server has closed a new connection")


class Virtio:
    """In the place of lab.lio.Storage."""

    @staticmethod
    def device(_node, name):
        return f"/dev/disk/by-id/virtio-{name}"


class Outages:
    """kind: virtio, replicas, or iscsi with multipath, whose target is cut off too."""

    def __init__(self, lab, kind):
        self.lab, self.kind = lab, kind
        self.play = Replicas(lab) if kind == "replicas" else database.Database(lab)
        self.login = LOGIN if kind == "replicas" else "user=postgres dbname=postgres"
        self.row = 0

    def make(self):
        self.lab.start()
        self.play.store = Virtio
        if self.kind == "iscsi":
            self.play.store = lio.Storage(self.lab)
            self.play.store.disk(database.DISK, database.DISK_MB)
            self.play.store.connect(self.lab.nodes)
        self.play.cluster = form(self.lab)
        self.play.make()
        found = self.play.cluster.mode(self.lab.nodes[0])
        check(found == ("purge" if self.kind == "replicas" else "gates"),
              f"the owner's mode is {found}")

    def _lives(self):
        """What a reset or a restart would change."""
        status = self.play.cluster.status(self.lab.nodes[0])
        return ([(node.boot(), node.run("pidof cmcld; pgrep -o -x postgres", check=False).out)
                 for node in self.lab.nodes],
                [(one["name"], one["node"], one["run"]) for one in status["packages"]])

    def _commits(self):
        """Through a new connection."""
        self.row -= 1
        try:
            return not subprocess.run(
                [rows.PSQL, "-qAtX", "-c", f"INSERT INTO rows VALUES ({self.row})",
                 f"host={database.ADDRESS} {self.login} connect_timeout=2"],
                capture_output=True, timeout=10, check=False).returncode
        except subprocess.TimeoutExpired:
            return False

    def _commit_time(self):
        begin = time.monotonic()
        self.lab.wait("a commit", self._commits, PATIENCE_S, every=0.05)
        return time.monotonic() - begin

    def _links(self, is_up):
        for node in self.lab.nodes:
            for net in network.NETWORKS:
                node.link(net, is_up)

    def outage(self, seconds, apart_s=0, links=False):
        """With apart_s the owner's ports return last."""
        before, networks = self._lives(), self.lab.networks
        faults = networks.partition(*((name,) for name in self.lab.machines))
        try:
            if links:
                self._links(False)
            time.sleep(seconds)
            dark = [str(node) for node in self.lab.nodes] if apart_s else []
            while len(dark) > 1:
                dark.pop()
                networks.remove(*(f for f in faults if not {f.source, f.target} & set(dark)))
                time.sleep(apart_s)
        finally:
            if links:
                self._links(True)
            networks.heal()
        back = time.monotonic()
        self.lab.wait("the address", reachable, PATIENCE_S, every=0.02)
        opened = time.monotonic() - back
        thaw_await()
        thawed = time.monotonic() - back
        took = thawed + self._commit_time()
        print(f"# {self.kind}: a new connection commits {took:.1f} s after an outage of "
              f"{seconds} s; the address answers after {opened:.1f} s, and the server after "
              f"{thawed:.1f} s", flush=True)
        self._judge(before)
        # The server's own time depends on the host's load, and on iSCSI on the new login.
        check(opened <= RETURN_S, f"the cluster took {opened:.1f} s to open the gates")

    def _judge(self, before):
        self.play.cluster.wait_members(self.lab.nodes)
        if self.kind == "replicas":
            self.play._whole()
        else:
            self.play.wait_commits()
            check(not self.play.lost(), "committed rows are lost")
        after = self._lives()
        check(after == before, f"something has restarted: {before} became {after}")


def _steps(site, *outages):
    return ((site, "the database runs behind open gates", Outages.make),
            *((site, name, functools.partial(Outages.outage, **how)) for name, how in outages))


def _plain(seconds):
    return f"all networks fail for {seconds} s", {"seconds": seconds}


SHORT = (_plain(20), _plain(2), ("the ports return 10 s apart", {"seconds": 20, "apart_s": 10}),
         ("all links go down for 20 s", {"seconds": 20, "links": True}))
# name: nodes, kind of storage
SITES = {"three": (3, "virtio"), "two": (2, "virtio"), "iscsi": (2, "iscsi"),
         "replicas": (3, "replicas")}
STEPS = _steps("three", *SHORT)
FULL_STEPS = (*_steps("three", *SHORT, _plain(240)), *_steps("two", *SHORT, _plain(240)),
              *_steps("iscsi", _plain(20), _plain(240)), *_steps("replicas", _plain(20)))


def prepare():
    lio.fetch()


def run(steps, results, stage):
    for site, own in itertools.groupby(STEPS, lambda step: step[0]):
        nodes, kind = SITES[site]
        with testbed.Lab(os.path.join(results, site), nodes=nodes, quorum=nodes == 2, stage=stage,
                         disks={database.DISK: database.DISK_MB} if kind == "virtio" else None,
                         config=testbed.Config(kdump=False)) as lab:
            if kind == "iscsi":
                lio.equip(lab, stage)
            outages = Outages(lab, kind)
            for _, name, method in own:
                steps.run(f"{site}: {name}", functools.partial(method, outages),
                          method is Outages.make)
