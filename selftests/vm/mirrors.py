# SPDX-License-Identifier: GPL-2.0-or-later
"""Mirrors of LVM and MD lose legs and are repaired as the manual says; every type of LVM's
volumes moves, and is removed when its disks are gone."""
from lab import testbed
import stacks
from pair import check
from stacks import run_on

GROUP, ARRAY = "vg_r", "/dev/md/r"
# A mirror: its device, and its two disks.
MIRRORS = {GROUP: ("/dev/vg_r/data", "a", "b"), ARRAY: (ARRAY, "c", "d")}
DISKS = {name: 64 for name in "abcdvwxyz"}
PACKAGE = """package_name r
auto_run no
raid_device /dev/md/r
  raid_member {c}
  raid_member {d}
vg vg_r
"""
TYPES = """
vgcreate -s 1M vg_t {v} {w} {x} {y} {z}
lvcreate -y -L 2M -n striped -i2 vg_t
lvcreate -y -L 2M -n mirrored --type mirror -m1 vg_t
lvcreate -y -L 2M -n r0 --type raid0_meta -i2 vg_t
lvcreate -y -L 2M -n r4 --type raid4 -i2 vg_t
lvcreate -y -L 2M -n r5 --type raid5 -i2 vg_t
lvcreate -y -L 3M -n r6 --type raid6 -i3 vg_t
lvcreate -y -L 2M -n r10 --type raid10 -i2 -m1 vg_t
lvcreate -y -L 4M -n integrity --type raid1 -m1 --raidintegrity y vg_t
lvcreate -y -L 8M -n pool --type raid1 -m1 vg_t
lvconvert -y --type thin-pool vg_t/pool
lvcreate -y -V 4M -n thin vg_t/pool
lvcreate -y -s -n skipped vg_t/thin
lvcreate -y -L 2M -n external vg_t
lvchange -an -pr vg_t/external
lvcreate -y -s -n on_external --thinpool vg_t/pool vg_t/external
lvcreate -y -L 2M -n origin vg_t
lvcreate -y -L 2M -n old -s vg_t/origin
lvcreate -y -L 8M -n cached vg_t
lvcreate -y -L 8M -n fast --type cache vg_t/cached
lvcreate -y -L 8M -n unused --type cache-pool vg_t
lvcreate -y -L 8M -n buffered vg_t
lvcreate -y -L 8M -n buffer -an -Zn vg_t
lvconvert -y --type writecache --cachevol buffer vg_t/buffered
"""


class Mirrors(stacks.Stacks):
    def form(self):
        self.begin(DISKS)
        self.first.put(PACKAGE.format(**self.disks).encode(), "/root/r.pkg")
        run_on(self.first, """vgcreate vg_r {a} {b}
            lvcreate -y --type raid1 --nosync -L 8M -n data vg_r
            mdadm --create /dev/md/r {mirror} {c} {d}
            cmvgchange -c y vg_r
            cmapplyconf -f -P /root/r.pkg""".format(mirror=stacks.MIRROR, **self.disks))

    def _lose(self, node, *names):
        """The node's multipath devices fail at once."""
        for name in names:
            run_on(node, f"multipathd disablequeueing map {self.store.wwid(name)}")
            self.store.unmap(name, [node])

    def _regain(self, node, *names):
        for name in names:
            self.store.map(name, [node])
        self.store.rescan(node)
        for name in names:
            self.store.device(node, name)

    @staticmethod
    def _write(node, word):
        for device, _, _ in MIRRORS.values():
            run_on(node, f"echo {word} | dd of={device} bs=4k conv=sync oflag=direct")

    @staticmethod
    def _reads(node, word):
        for device, _, _ in MIRRORS.values():
            found = run_on(node, f"dd if={device} bs=4k count=1 iflag=direct | tr -d '\\0'")
            check(found.strip() == word, f"{node} reads {found!r} from {device}")

    @staticmethod
    def _refused(node, advice):
        for name in MIRRORS:
            done = node.run(f"cmvgchange -a e {name}", timeout=stacks.PATIENCE_S, check=False)
            check(done.code == 1 and f"cmvgchange -a e {advice} {name}" in done.err, done.err)

    def _wait_in_sync(self, node):
        self.lab.wait("both mirrors in sync", lambda: node.run(
            "dmsetup status vg_r-data | grep ' AA .* idle' && grep -F '[UU]' /proc/mdstat",
            check=False), stacks.PATIENCE_S, every=2)

    def halts(self):
        run_on(self.first, "cmrunpkg -n node1 r")
        self._write(self.first, "old")
        run_on(self.first, "cmhaltpkg r")

    def clean(self):
        self._lose(self.first, "b", "d")
        run_on(self.first, "cmrunpkg -n node1 r")
        self._write(self.first, "new")
        run_on(self.first, "cmhaltpkg r")

    def stale(self):
        self._lose(self.second, "a", "c")
        self._refused(self.second, "-f")
        for name in MIRRORS:
            run_on(self.second, f"cmvgchange -a e -f {name}")
        self._reads(self.second, "old")
        run_on(self.second, f"cmvgchange -a n {GROUP} {ARRAY}")

    def diverged(self):
        self._regain(self.second, "a", "c")
        self._refused(self.second, "-x DISK")
        for name, (_, _, disk) in MIRRORS.items():
            run_on(self.second, f"cmvgchange -a e -x {self.disks[disk]} {name}")
        self._wait_in_sync(self.second)
        self._reads(self.second, "new")

    def repair(self):
        self._lose(self.second, "a", "c")
        self._reads(self.second, "new")
        self._write(self.second, "newer")
        self._regain(self.second, "a", "c")
        run_on(self.second, f"cmvgchange -r {GROUP}\ncmvgchange -r {ARRAY}")
        self._wait_in_sync(self.second)
        run_on(self.second, f"cmvgchange -a n {GROUP} {ARRAY}")
        # node1 still has the repaired legs alone.
        run_on(self.first, "cmrunpkg -n node1 r")
        self._reads(self.first, "newer")

    def watched(self):
        run_on(self.first, "cmmodpkg -e r")
        self._lose(self.first, "c")
        self.wait_running("r", self.second)
        self._reads(self.second, "newer")

    def types(self):
        run_on(self.first, TYPES.format(**self.disks) + "cmvgchange -c y vg_t")
        run_on(self.second, "cmvgchange -a e vg_t")
        self._lose(self.second, *"vwxyz")
        run_on(self.second, "cmvgchange -a n vg_t")
        for node in self.lab.nodes:
            left = run_on(node, "dmsetup ls")
            check("vg_t" not in left, f"{node}: {left}")


STEPS = (
    ("two nodes have a package with a mirror of LVM and one of MD", Mirrors.form, True),
    ("it starts and halts", Mirrors.halts, True),
    ("after that clean stop it starts on one leg of each", Mirrors.clean, True),
    ("the other legs start only by force", Mirrors.stale, True),
    ("of the diverged legs the administrator keeps one", Mirrors.diverged, True),
    ("legs fail and return, and the repair copies what they missed", Mirrors.repair, False),
    ("the array loses its last member: the package moves", Mirrors.watched, False),
    ("all types of volumes move, and go when their disks are gone", Mirrors.types, False),
)
prepare = stacks.prepare


def run(steps, results, stage):
    with testbed.Lab(results, nodes=2, stage=stage, config=stacks.CONFIG) as lab:
        mirrors = Mirrors(lab, stage)
        for name, method, needed in STEPS:
            steps.run(name, lambda m=method: m(mirrors), needed)
