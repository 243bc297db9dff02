# SPDX-License-Identifier: GPL-2.0-or-later
"""Two nodes and a lock LUN over iSCSI: the node with the package survives each cut of the
heartbeats, and without the LUN both go down and say why."""
import re
import subprocess
import time

from demo import demo as demos
from demo.client import Client
from lab import network, storage, testbed
import pair
from pair import WEB, check

CUTS, FULL_CUTS = 4, 10
# Three times the demo's: the idle node waits 1.5 s for the other's request to the LUN.
TIMING = {"MEMBER_TIMEOUT": "12s", "HEARTBEAT_INTERVAL": "300ms", "SAFETY_TIMEOUT": "15s"}
HEARTBEATS = ("hb0", "hb1")
PATIENCE_S = 240
# A request counts as lost after so long; emulated machines are slow while another one boots.
ANSWER_S = 5
# Ten requests a second overload an emulated node on a busy host.
ASK_EVERY_S = 0.5
# A LUN that needs no network, as with Fibre Channel.
DIRECT = "/dev/disk/by-id/virtio-direct"


class Tie(pair.Pair):
    def __init__(self, lab):
        super().__init__(lab)
        self.client = Client(demos.ADDRESS, demos.PORT, ANSWER_S, ASK_EVERY_S)
        lab.at_end(self.client.stop)
        self.link = self.other = ""
        self.repeated = False

    def _lun(self, node):
        return ((self.cluster.status(node) or {}).get("cluster") or {}).get("lock_lun") or {}

    def _whole(self):
        self.cluster.wait_members(self.lab.nodes)
        for node in self.lab.nodes:
            self.lab.wait(f"{node} to use the lock LUN", lambda n=node: self._lun(n).get(
                "status") == "up" and self._lun(n).get("arbiter"), PATIENCE_S)

    def _cut(self):
        self.lab.networks.cut(str(self.first), str(self.second), HEARTBEATS)

    def connect(self):
        self.lab.start()
        store = storage.Storage(self.lab)
        store.disk("lock", 1)
        store.disk("other", 4)
        store.connect(self.lab.nodes)
        self.link, self.other = (next(link for link in self.first.run(
            f"udevadm info -rq symlink {store.device(self.first, disk)}").out.split()
            if "/by-id/scsi-" in link) for disk in ("lock", "other"))
        self.cluster.share_key()

    def _text(self, *luns):
        names = iter(luns)
        text = re.sub(f"(?m)^({'|'.join(TIMING)}) .*", lambda line: f"{line[1]} {TIMING[line[1]]}",
                      self.cluster.text)
        return re.sub(
            "NODE_NAME .*", lambda line: f"{line[0]}\n  CLUSTER_LOCK_LUN {next(names)}", text)

    def _refused(self, words, *luns):
        done = self.first.run("cmapplyconf -f -C -", PATIENCE_S, False, self._text(*luns).encode())
        check(done.code and words in done.out + done.err, f"{luns}: {done.out}{done.err}")

    def unfit(self):
        self._refused("is not the same LUN", self.link, self.other)
        self.first.run(f"cmp -n 1M {self.link} /dev/zero")
        self._refused("it is not a block device", "/dev/null", self.link)
        self.first.run("modprobe dm_mod && dmsetup create part --table "
                       f"'0 999 linear {self.other} 0'")
        self._refused("it is a volume or a mirror", "/dev/mapper/part", self.link)
        self._refused("it is in use", self.other, self.link)
        self.first.run(f"dmsetup remove --retry part && addpart {self.other} 1 2048 2048 && "
                       f"addpart {self.other} 2 4096 2048")
        self._refused("its LUN has other partitions", self.first.run(
            f"realpath {self.other}").out.strip() + "1", self.link)

    def form(self):
        self.first.put(demos.read("web.pkg").encode(), "/root/web.pkg")
        self.first.run("cmapplyconf -f -C - -P /root/web.pkg", PATIENCE_S,
                       stdin=self._text(self.link, self.link).encode())
        self.cluster.start()
        self._whole()
        self.cluster.wait_owner(WEB)
        self.second.run("cmdisklock check | grep 'it is shared'", PATIENCE_S)
        self.client.start()

    def _split(self):
        """Returns the winner, when the loser is a member again."""
        nodes = self.lab.nodes
        boots = [node.boot() for node in nodes]
        marks = [node.console.mark() for node in nodes]
        self._cut()
        # Until then the status of each node shows only itself as running.
        loser, = self.lab.wait("a node to be reset", lambda: [
            node for node, mark in zip(nodes, marks)
            if node.console.wait("tocsin: TOC: ", 0.1, mark)], 90)
        won = 1 - nodes.index(loser)
        winner = nodes[won]
        loser.wait_boot(after=boots[1 - won], timeout=PATIENCE_S)
        self.lab.networks.heal()
        loser.wait_ready()
        loser.run("cmrunnode", PATIENCE_S, check=False)
        self._whole()
        check(winner.boot() == boots[won], f"{winner} has gone down")
        return winner

    def _lose(self, busy, idle):
        if self.cluster.wait_owner(WEB) is not busy:
            busy.run(f"cmmovepkg -n {busy} {WEB}", PATIENCE_S)
        since_ms = time.monotonic() * 1000
        self.lab.wait("answers", lambda: self.client.up_since(since_ms, str(busy)), PATIENCE_S)
        idle.run("kexec -p -u")     # a dump would take a minute
        since_ms = time.monotonic() * 1000
        if self._split() is idle:
            # The host can stall a machine for any time. The simulator has the exact rule.
            check(not self.repeated, "the idle node has won twice")
            self.repeated = True
            print(f"# {busy} has asked too late; this cut is repeated")
            return self._lose(busy, idle)
        answers = self.client.answers(since_ms)
        lost = [a for a in answers if not a.body or a.node != str(busy)]
        check(answers and not lost, f"{len(lost)} of {len(answers)} requests were lost")
        return len(answers)

    def cuts(self, count=CUTS):
        """The package moves after every other cut, so its node coordinates in half of them."""
        requests = 0
        for number in range(count):
            busy, idle = self.lab.nodes[::1 if (number + 1) // 2 % 2 else -1]
            requests += self._lose(busy, idle)
        lun = self._lun(self.first)
        print(f"# {requests} requests in {count} cuts; the LUN's latency is "
              f"{lun['latency_ns'] / 1e6:.0f} ms, of {lun['latency_limit_ns'] / 1e6:.0f} allowed")

    def copy(self):
        """Only this command gets the copy, so nothing but the WWID can show it."""
        said = self.second.run(
            f"set -e; dd if={self.link} of={self.other} bs=196k count=1 iflag=direct oflag=direct; "
            f"udevadm settle; unshare -m sh -c 'mount --bind {self.other} {self.link} && "
            "cmdisklock check' 2>&1", PATIENCE_S).out
        check("it breaks no tie for this node" in said, said)

    def lun_gone(self):
        self.client.stop()
        for node in self.lab.nodes:
            self.lab.networks.cut(str(node), network.CLIENT, ("data",), both=False,
                                  match=f"ether type ip tcp dport {storage.PORT}")
        for node in self.lab.nodes:
            self.lab.wait(f"the problem of {node}", lambda n=node: re.search(
                f"Lock LUN .* is down for {n}", self.first.run("cmviewcl", check=False).out), 60)

    def restart(self):
        self.second.run("cmhaltnode -f && cmrunnode", PATIENCE_S / 2)
        self.cluster.wait_members(self.lab.nodes)

    def both_go_down(self):
        boots = [node.boot() for node in self.lab.nodes]
        marks = [node.console.mark() for node in self.lab.nodes]
        self._cut()
        for node, mark in zip(self.lab.nodes, marks):
            check(node.console.wait("tocsin: TOC: ", PATIENCE_S, mark), f"{node} goes on")
        self.lab.networks.heal()
        for node, boot in zip(self.lab.nodes, boots):
            node.wait_boot(after=boot, timeout=PATIENCE_S)
            node.wait_ready()
            said = subprocess.check_output([demos.COMMAND, "cmcrash", node.fetch_dump()], text=True)
            check("the lock LUN could not be used" in " ".join(said.split()), said)

    def recover(self):
        self.first.run("cmruncl || cmrunnode node1 node2", PATIENCE_S, check=False)
        self._whole()
        self.cluster.wait_owner(WEB)

    def other_lun(self):
        self.second.run(f"blockdev --setro {DIRECT}")
        self._refused("it is read-only", DIRECT, DIRECT)
        self.second.run(f"blockdev --setrw {DIRECT}")
        self.first.run("cmapplyconf -f -C -", PATIENCE_S, stdin=self._text(DIRECT, DIRECT).encode())
        self.lab.wait("the new LUN", lambda: all(
            self._lun(node).get("name") == DIRECT for node in self.lab.nodes), PATIENCE_S)
        self._whole()

    def unlinked(self):
        busy = self.cluster.wait_owner(WEB)
        idle = next(node for node in self.lab.nodes if node is not busy)
        boot, mark = idle.boot(), busy.console.mark()
        for net in ("data", *HEARTBEATS):
            busy.link(net, False)
        check(busy.console.wait("TOC: .*the lock LUN voted for the other half", PATIENCE_S, mark),
              f"{busy} goes on, or does not say why it stops")
        self.cluster.wait_owner(WEB, [idle])
        check(idle.boot() == boot, f"{idle} has gone down")


STEPS = (
    ("two nodes have two LUNs", Tie.connect),
    ("different LUNs, and devices that are not fit, are refused", Tie.unfit),
    ("two nodes form a cluster with a lock LUN", Tie.form),
    ("a copy on another LUN has no vote", Tie.copy),
    ("cuts of all heartbeats: the node with the package lives, and loses no request", Tie.cuts),
    ("a LUN that does not answer is a problem in the list", Tie.lun_gone),
    ("cmcld restarts although its I/O hangs", Tie.restart),
    ("without it a cut takes both nodes down, and cmcrash says why", Tie.both_go_down),
    ("with the LUN back the cluster forms again", Tie.recover),
    ("the running cluster changes to another LUN, once all can write to it", Tie.other_lun),
    ("a node whose cables are all pulled loses the tie, although it has the package", Tie.unlinked),
)
FULL_STEPS = tuple((name, (lambda tie: tie.cuts(FULL_CUTS)) if method is Tie.cuts else method)
                   for name, method in STEPS)


def run(steps, results, stage):
    with testbed.Lab(results, nodes=2, quorum=False, stage=stage,
                     disks={demos.SHARED: demos.SHARED_MB, "direct": 1}) as lab:
        tie = Tie(lab)
        for name, method in STEPS:
            steps.run(name, lambda m=method: m(tie), True)
