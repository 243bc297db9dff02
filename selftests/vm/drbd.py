# SPDX-License-Identifier: GPL-2.0-or-later
"""PostgreSQL on a volume group on DRBD, with the kernel's module.  Nodes lose their power and the
replication link in the orders that make a disk stale.  Every row that a client saw committed is
there, and one node accepts writes at a time."""
import dataclasses
import re
import time

from demo import database, demo as demos, rows
from demo.database import PACKAGE
from lab import cluster, extra, network, testbed
from pair import check

TOOLS = ("drbd-utils",)
CONFIG = testbed.Config(cpus=1, kdump=False)
HEAD = demos.read("cluster.head").replace("@TIMEOUT@", "8000")
PATIENCE_S = 240
LINK = "data"
PORT = 7788
HANDLER = "/usr/sbin/cmdrbd"
# Each node has two disks of its own, one for each resource.
DISKS_MB = {"r0": 160, "r1": 16}
# Until the nodes boot again r1 lies on this device, so that its disk can be made to fail.
BELOW = "/dev/mapper/below"
SECTORS = DISKS_MB["r1"] * 2048
WHOLE = f'"0 {SECTORS} linear /dev/disk/by-id/virtio-$(uname -n)-r1 0"'
BROKEN = f'"0 {SECTORS} error"'
LOAD = "dmsetup load below --table {} && dmsetup resume --nolockfs below"
WRITE = "echo {} >>/srv/files/note && sync -f /srv/files/note"
# cmlvmd looks at each resource every 2 s.
SOME_LOOKS_S = 8
COMMON = """global { usage-count no; udev-always-use-vnr; }
common { disk { c-plan-ahead 0; c-min-rate 0; resync-rate 100M; } }
"""
FILES = """package_name files
node_name *
drbd_resource r1
fs_name /dev/drbd1
  fs_directory /srv/files
  fs_type ext4
"""
REPLICAS = """package_name disks
package_type multi_node
node_name *
service_name disks_r1
  ocf_agent ocf:linbit:drbd
  ocf_param drbd_resource=r1
  ocf_promotable yes
"""
PRIMARY = FILES.replace("drbd_resource r1", "primary_of disks")


def prepare():
    extra.fetch(TOOLS)


class RowsOfNode(rows.Rows):
    """A client that knows one node only.  Its numbers are beyond those of the other client."""

    def _commit(self, psql, number):
        return super()._commit(psql, max(number, 10**9))


class Drbd(database.Database):
    """The steps; each raises AssertionError with what was seen instead."""

    def __init__(self, lab, stage):
        super().__init__(lab)
        self.cluster = cluster.Cluster(lab, demos.cluster_file(lab, HEAD), {})
        self.first = lab.nodes[0]
        disk = lab.add_stage(stage, "drbd", below=extra.install(TOOLS, ""))
        for node in lab.nodes:
            node.stage = disk
            node.config = dataclasses.replace(
                node.config, disks=tuple(f"{node}-{name}" for name in DISKS_MB))

    # -- tools -----------------------------------------------------------

    def _on_all(self, script):
        for node, command in [(n, n.start("set -e\n" + script)) for n in self.lab.nodes]:
            done = command.wait(PATIENCE_S)
            check(not done.code, f"{node}: {script}: {done.out} {done.err}")

    def _wait(self, what, condition):
        return self.lab.wait(what, condition, PATIENCE_S, every=1)

    def _other(self, node):
        return next(n for n in self.lab.nodes if n is not node)

    def _define(self, name, lines="", mapped=True):
        minor = int(name[1:])
        text = f"resource {name} {{\n device /dev/drbd{minor};\n meta-disk internal;\n {lines}\n"
        for node in self.lab.nodes:
            disk = BELOW if name == "r1" and mapped else f"/dev/disk/by-id/virtio-{node}-{name}"
            text += (f" on {node} {{ disk {disk}; "
                     f"address {network.address(LINK, node.index)}:{PORT + minor}; }}\n")
        for node in self.lab.nodes:
            node.put(f"{text}}}\n".encode(), f"/etc/drbd.d/{name}.res")

    def _apply(self, *texts, check_only=False):
        for number, text in enumerate(texts):
            self.first.put(text.encode(), f"/root/{number}.pkg")
        files = " ".join(f"-P /root/{number}.pkg" for number in range(len(texts)))
        return self.first.run(f"{'cmcheckconf' if check_only else 'cmapplyconf -f'} {files} 2>&1",
                              timeout=PATIENCE_S, check=not check_only)

    def _problem(self, node, name, package=PACKAGE):
        status = self.cluster.status(node) or {"problems": []}
        return next((p for p in status["problems"]
                     if p["id"] == name and p["object"] == package), None)

    def _mark(self, node, name="r0"):
        return node.run(f"cmattr -p drbd:{name} data", check=False).out.strip()

    def _cut_link(self):
        """Returns when the owner has gone on alone."""
        owner = self.owner()
        since = time.monotonic()
        self.lab.networks.cut(str(owner), str(self._other(owner)), nets=(LINK,))
        self._wait(f"the mark to name {owner}", lambda: self._mark(owner) == str(owner))
        self.wait_commits()
        self._say_pause(since, "the link was cut")
        return owner, self._other(owner)

    def _say_pause(self, since, event):
        print(f"# {self.rows.longest_pause(since):.1f} s without a commit after {event}",
              flush=True)

    def _all_there(self):
        lost = self.lost()
        check(not lost, f"{len(lost)} committed rows are lost: {lost[:10]}")

    def _wait_whole(self):
        """Both nodes are back, and the standby could take over."""
        for node in self.lab.nodes:
            if not node.is_on():
                node.power_on()
                node.wait_ready(PATIENCE_S)
                # It ends the rejoin delay of a node that has failed often.
                node.run("cmrunnode", timeout=PATIENCE_S, check=False)
        self.cluster.wait_members(self.lab.nodes, PATIENCE_S)
        owner = self.cluster.wait_owner(PACKAGE, timeout=PATIENCE_S, every=1)
        self._wait("a standby", lambda: not self._problem(owner, "no_failover_node"))
        states = owner.run("drbdadm dstate r0").out.strip()
        check(states == "UpToDate/UpToDate" and not self._mark(owner),
              f"no problem is listed, but the disks are {states}, the mark {self._mark(owner)}")
        self.wait_commits()
        self._all_there()

    def _stays_down(self, stale, holder):
        """Returns the advice to go on."""
        def named():
            problem = self._problem(stale, "package_down") or {}
            return re.search(f"{holder} (?:has|may have) .* run (.*) on {stale}",
                             problem.get("why", ""))
        advice = self._wait(f"{stale} to say that {holder} has the data", named)
        view = stale.run("cmviewcl -v").out
        self.lab.note(view)
        check(advice.group() in " ".join(view.split()), f"cmviewcl lacks the advice: {view}")
        done = stale.run(f"cmrunpkg -n {stale} {PACKAGE}", check=False)
        check(done.code and str(holder) in done.err, f"cmrunpkg: {done.err}")
        check(stale.run("cmvgchange -a e drbd:r0", check=False).code, "activated by hand")
        check(stale.run("drbdadm primary r0", check=False).code, "promoted by hand")
        return advice.group(1)

    def _move(self, name=PACKAGE):
        owner = self.cluster.owner(name)
        owner.run(f"cmmovepkg {name}", timeout=PATIENCE_S)
        check(self.cluster.owner(name) is self._other(owner), f"{name} has not moved")
        return owner

    # -- steps -----------------------------------------------------------

    def form(self):
        self.lab.start()
        self.cluster.configure()
        self.cluster.start()
        for node in self.lab.nodes:
            node.put(COMMON.encode(), "/etc/drbd.d/global_common.conf")
        for name in DISKS_MB:
            self._define(name)
        self._on_all("modprobe -a drbd dm-mod; mkdir /srv/db /srv/files\n"
                     f"dmsetup create below --table {WHOLE}; udevadm settle\n"
                     "drbdadm create-md all; drbdadm up all; drbdadm wait-connect all")
        self.first.run("set -e; drbdadm new-current-uuid --clear-bitmap r0/0 r1/0\n"
                       "drbdadm primary all; mkfs.ext4 -q /dev/drbd1", timeout=PATIENCE_S)

    def refuse_unsafe(self):
        """Then the advice is followed to the letter."""
        text = database.PACKAGE_FILE + "drbd_resource r0\n"
        self.first.run("pvcreate -q /dev/drbd0")
        self._define("r0", "net { protocol B; allow-two-primaries yes; }")
        done = self._apply(text, check_only=True)
        lines = re.search(r"drbdadm adjust r0 there: (.*\})", done.out)
        filters = re.findall(r"global_filter = \[ (.*?) \]", done.out)
        check(done.code and lines and len(filters) == 2 and "ping-int 1;" in done.out, done.out)
        for name in DISKS_MB:
            self._define(name, lines.group(1).replace("net { ", "net { ping-int 1; "))
        self._on_all(f"echo 'devices {{ global_filter = [ {', '.join(filters)} ] }}' "
                     ">/etc/lvm/lvm.conf\ndrbdadm adjust all")
        done = self._apply(text, check_only=True)
        check(not done.code and "r0" not in done.out, done.out)

    def make(self):
        self.first.run(database.MAKE.format(device="/dev/drbd0") + "drbdadm secondary all",
                       timeout=PATIENCE_S)
        self._apply(database.PACKAGE_FILE + "drbd_resource r0\n", FILES)
        self._on_all("sync")
        self.cluster.wait_owner(PACKAGE, timeout=PATIENCE_S, every=2)
        self.rows.start()
        self._wait_whole()

    def move(self):
        former = self._move()
        check(former.run("drbdadm role r0").out.strip() == "Secondary/Primary", "not demoted")
        self._wait_whole()
        self.cluster.wait_owner("files").run("echo moved >/srv/files/note")
        former = self._move("files")
        check(self._other(former).get("/srv/files/note") == b"moved\n", "the file is lost")
        done = self.first.run("cmapplyconf -f -P -", timeout=PATIENCE_S, check=False,
                              stdin=FILES.partition("drbd_resource")[0].encode())
        check(done.code and "run tocsin stop files first" in done.err, f"{done.out}{done.err}")

    def disk_fails_alone(self):
        """The node without a disk then meets a stale peer that calls itself UpToDate."""
        owner = self.cluster.wait_owner("files")
        stale = self._other(owner)
        self._cut_link()
        owner.run(WRITE.format("alone"), timeout=PATIENCE_S)
        owner.run(LOAD.format(BROKEN))
        owner.run(WRITE.format("fails") + "; cmhaltpkg files; cmmodpkg -e files",
                  timeout=PATIENCE_S, check=False)
        self.lab.networks.heal()
        self._wait(f"{owner} to meet its peer without a disk",
                   lambda: "Connected" in owner.run("drbdadm cstate r1", check=False).out)
        time.sleep(SOME_LOOKS_S)
        check(self._mark(stale, "r1").startswith(str(owner)), "the mark is gone")
        check(stale.run("test -e /srv/files/note", check=False).code, "it runs on the stale disk")
        owner.run(LOAD.format(WHOLE) + " && drbdadm down r1", timeout=PATIENCE_S)
        heir = self.cluster.wait_owner("files", timeout=PATIENCE_S, every=2)
        check(b"alone" in heir.get("/srv/files/note"), "an acknowledged write is lost")
        self._wait("both disks of r1 to be current", lambda: not self._mark(heir, "r1"))
        self.first.run("cmhaltpkg files && cmdeleteconf -f -p files", timeout=PATIENCE_S)
        self._wait_whole()

    def power_off(self):
        owner = self.owner()
        since = time.monotonic()
        owner.power_off()
        self.wait_moved(owner)
        self._say_pause(since, "the primary lost its power")
        self._all_there()
        self._wait_whole()

    def freeze(self):
        owner = self.owner()
        own = RowsOfNode(network.address("data", owner.index))
        self.lab.at_end(own.end)
        own.start()
        self._wait(f"{owner} to commit for its own client", own.committed)
        boot = owner.wait_boot()
        owner.freeze()
        self.wait_moved(owner)
        since = time.monotonic()
        owner.thaw()
        owner.wait_boot(after=boot, timeout=PATIENCE_S)
        own.end()
        check(not own.committed(since), f"{owner} committed rows after it was replaced")
        there = self.owner().run(f"{database.BIN}/psql -qAtX -h /tmp -U postgres "
                                 "-c 'SELECT n FROM rows' postgres").out.split()
        check(set(own.committed()) <= set(map(int, there)), "rows of its own client are lost")
        self._wait_whole()

    def break_handler(self):
        owner = self.owner()
        owner.run(f"mv {HANDLER} {HANDLER}.away")
        try:
            self._cut_link()
        finally:
            owner.run(f"mv {HANDLER}.away {HANDLER}; sync")
        self.lab.networks.heal()
        self._wait_whole()

    def cut_and_die(self):
        owner, stale = self._cut_link()
        check(self._problem(owner, "no_failover_node"), "the stale standby is not reported")
        check(owner.run(f"cmmovepkg {PACKAGE}", check=False).code, "moved to a stale disk")
        check(stale.run("cmdrbd -f --go-on r0", check=False).code, "went on beside the owner")
        done = owner.run("cmhaltnode -f -t", timeout=PATIENCE_S)
        check(f"{PACKAGE} would go down and stay down" in done.out, done.out)
        owner.power_off()
        self._stays_down(stale, owner)
        self.lab.networks.heal()
        self._wait_whole()

    def all_off(self):
        """The stale node forms the cluster. Only the mark on its disk tells that it is stale."""
        owner, stale = self._cut_link()
        for node in self.lab.machines.values():
            node.power_off()
        self.lab.networks.heal()
        for machine in stale, self.lab[testbed.QS]:
            machine.power_on()
        for machine in stale, self.lab[testbed.QS]:
            machine.wait_ready(PATIENCE_S)
        stale.run(f"cmruncl -f -n {stale}", timeout=PATIENCE_S)
        self._stays_down(stale, owner)
        self._wait_whole()

    def go_on(self):
        """Only rows from after the cut are lost, and they stay lost when their node returns."""
        before = set(self.rows.committed())
        owner, stale = self._cut_link()
        owner.power_off()
        self.lab.networks.heal()
        stale.run(self._stays_down(stale, owner), stdin=b"y\n", timeout=PATIENCE_S)
        self.wait_moved(owner)
        given_up = self.lost()
        check(given_up and not before.intersection(given_up), f"lost: {given_up[:10]}")
        self.lost = lambda: sorted(set(database.Database.lost(self)) ^ set(given_up))
        self._wait_whole()
        self._move()
        self._wait_whole()

    def agent(self):
        """Without drbd_resource nobody holds r1, so Tocsin's handler would refuse."""
        self.rows.end()
        self.first.run(f"cmhaltpkg {PACKAGE}", timeout=PATIENCE_S)
        self._define("r1", "net { ping-int 1; }", mapped=False)
        self._on_all("drbdadm down r1")
        self._apply(REPLICAS, PRIMARY)
        owner = self.cluster.wait_owner("files", timeout=PATIENCE_S, every=2)
        self._wait("r1 to be connected",
                   lambda: owner.run("drbdadm dstate r1").out.strip() == "UpToDate/UpToDate")
        status = self.cluster.package(owner, "files")
        check(not any("storage" in node for node in status["nodes"]), f"{status['nodes']}")
        owner.run("echo promoted >/srv/files/note; sync")
        owner.power_off()
        heir = self.cluster.wait_owner("files", other_than=owner, timeout=PATIENCE_S, every=2)
        check(heir.get("/srv/files/note") == b"promoted\n", "the file is lost")


STEPS = (
    # name, method, do the following need it?
    ("two nodes mirror their disks", Drbd.form, True),
    ("cmcheckconf refuses unsafe settings, and accepts those that it advises",
     Drbd.refuse_unsafe, True),
    ("a database on DRBD runs as a package", Drbd.make, True),
    ("it moves, and so does a file system directly on DRBD", Drbd.move, True),
    ("the link is cut and the only current disk fails: the stale one is not promoted",
     Drbd.disk_fails_alone, True),
    ("its node is powered off: no row is lost, and the node returns as a standby",
     Drbd.power_off, True),
    ("its node is frozen and thawed: it commits nothing more", Drbd.freeze, True),
    ("the link is cut and the handler fails: writes go on", Drbd.break_handler, True),
    ("the link is cut and its node dies: it waits for that node", Drbd.cut_and_die, True),
    ("all lose their power and the stale node returns first: it waits", Drbd.all_off, True),
    ("the advice to go on works, also when the lost node returns", Drbd.go_on, True),
    ("ocf:linbit:drbd runs as a promotable service, and fails over", Drbd.agent, False),
)


def make_lab(results, stage):
    disks = {f"node{i}-{name}": size for i in (1, 2) for name, size in DISKS_MB.items()}
    return testbed.Lab(results, nodes=2, stage=stage, disks=disks, config=CONFIG)


def run(steps, results, stage):
    with make_lab(results, stage) as lab:
        drbd = Drbd(lab, stage)
        for name, method, needed in STEPS:
            steps.run(name, lambda m=method: m(drbd), needed)
