# SPDX-License-Identifier: GPL-2.0-or-later
"""Fifteen file systems in one package, over multipath on LIO: ext4, xfs and btrfs, each on a
linear, a raid1 and a thin volume, on LUKS and on MD."""
from lab import testbed
import stacks
from pair import check
from stacks import KEY, run_on

APP = "app"
MKFS = {
    "ext4": "mkfs.ext4 -q -E nodiscard",
    # These variables are how mkfs.xfs allows less than 300 MB.
    "xfs": "TEST_DIR=1 TEST_DEV=1 QA_CHECK_FS=1 mkfs.xfs -q -K",
    "btrfs": "mkfs.btrfs -q -K --mixed",
}
DEVICES = {f"{kind}_{fs}": f"/dev/{group}/{kind}_{fs}" for fs in MKFS
           for kind, group in (("linear", "vg_a"), ("raid1", "vg_a"), ("thin", "vg_a"),
                               ("luks", "vg_b"), ("md", "vg_c"))}
# vg_b is on LUKS; this one has LUKS on a volume.
DEVICES.update(luks_ext4="/dev/mapper/above")
DISKS = {"a1": 400, "a2": 400, "b": 100, "m1": 120, "m2": 120}
LUKS = f"cryptsetup luksFormat -q --pbkdf pbkdf2 --pbkdf-force-iterations 1000 -d {KEY}"
MAKE = """
mdadm --create /dev/md/group {mirror} {m1} {m2}
{luks} {b}
cryptsetup open -d {key} {b} below
udevadm settle
lvm <<END
vgcreate vg_a {a1} {a2}
vgcreate vg_b /dev/mapper/below
vgcreate vg_c /dev/md/group
lvcreate -L 120M -T vg_a/pool
lvcreate -L 48M -n secret vg_a
{volumes}
END
{luks} /dev/vg_a/secret
cryptsetup open -d {key} /dev/vg_a/secret above
{mkfs}
udevadm settle
cryptsetup close above
cmvgchange -c y vg_a vg_b vg_c
udevadm settle
cryptsetup close below
mdadm --stop /dev/md/group
"""
PACKAGE = """package_name app
node_name node1
node_name node2
raid_device /dev/md/group
  raid_member {m1}
  raid_member {m2}
luks_device /dev/mapper/below
  luks_source {b}
  luks_key_file {key}
luks_device /dev/mapper/above
  luks_source /dev/vg_a/secret
  luks_key_file {key}
vg vg_a
vg vg_b
vg vg_c
"""


def lvcreate(device):
    group, name = device.split("/")[2:]
    how = {"raid1": "--type raid1 --nosync -L", "thin": "--thinpool pool -V"}
    return f"lvcreate -y {how.get(name.split('_')[0], '-L')} 32M -n {name} {group}"


class Volumes(stacks.Stacks):
    def form(self):
        self.begin(DISKS)

    def make(self):
        # LVM's hints on node2 are older than the groups.
        run_on(self.second, "vgs")
        run_on(self.first, MAKE.format(
            mirror=stacks.MIRROR, luks=LUKS, key=KEY, **self.disks,
            volumes="\n".join(lvcreate(d) for d in DEVICES.values() if "/vg_" in d),
            mkfs="\n".join(f"{MKFS[n.split('_')[1]]} {d}" for n, d in DEVICES.items())))

    def start(self):
        text = PACKAGE.format(key=KEY, **self.disks) + "".join(
            f"fs_name {device}\n  fs_directory /srv/{name}\n  fs_type {name.split('_')[1]}\n"
            for name, device in DEVICES.items())
        for node in self.lab.nodes:
            run_on(node, "cd /srv; mkdir " + " ".join(DEVICES))
        self.first.put(text.encode(), "/root/app.pkg")
        run_on(self.first, "cmapplyconf -f -P /root/app.pkg")
        self._has_all(self.first, "")
        self._write(self.first, "first")

    def _write(self, node, word):
        run_on(node, f"cd /srv; for d in *_*; do echo {word} >>$d/log; done; sync *_*/log")

    def _has_all(self, node, words):
        self.wait_running(APP, node)
        mounts = node.run("cat /proc/mounts").out
        for name in DEVICES:
            check(f" /srv/{name} {name.split('_')[1]} rw," in mounts, f"{name}: {mounts}")
        if words:
            found = run_on(node, "cat /srv/*_*/log").split()
            check(found == words.split() * len(DEVICES), f"{node} reads {found}")
        holders = {name: self.store.holder(name) for name in self.disks}
        check(set(holders.values()) == {str(node)}, f"reservations: {holders}")

    def grow(self):
        """As the manual says."""
        self.add_disks({"new": 40})
        size = "df -m --output=size /srv/linear_xfs | tail -1"
        before = int(run_on(self.first, size))
        run_on(self.first, f"vgextend vg_a {self.disks['new']}\ncmvgchange -r vg_a\n"
               f"lvextend -r -L +32M vg_a/linear_xfs {self.disks['new']}")
        check(int(run_on(self.first, size)) >= before + 30, "the file system has not grown")
        self._has_all(self.first, "first")

    def move(self):
        run_on(self.first, f"systemctl restart tocsin-cmlvmd\ncmhaltpkg {APP}")
        left = run_on(self.first, "lsblk -nro TYPE").split()
        check(not {"lvm", "crypt", "raid1"} & set(left), f"node1 still has {left}")
        run_on(self.first, f"cmrunpkg -n node2 {APP}\ncmmodpkg -e {APP}")
        self._has_all(self.second, "first")

    def power_off(self):
        self._write(self.second, "second")
        self.second.power_off()
        self._has_all(self.first, "first second")


STEPS = (
    ("two nodes see five disks on two paths", Volumes.form, True),
    ("one of them makes an array, LUKS volumes, groups and file systems", Volumes.make, True),
    ("the package is accepted, and starts with fifteen file systems", Volumes.start, True),
    ("a volume grows onto a new disk while it runs", Volumes.grow, False),
    ("it moves with all of them, after a restart of cmlvmd", Volumes.move, True),
    ("its node is powered off: each has what was written", Volumes.power_off, False),
)
prepare = stacks.prepare


def run(steps, results, stage):
    with testbed.Lab(results, nodes=2, stage=stage, config=stacks.CONFIG) as lab:
        volumes = Volumes(lab, stage)
        for name, method, needed in STEPS:
            steps.run(name, lambda m=method: m(volumes), needed)
