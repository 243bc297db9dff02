# SPDX-License-Identifier: GPL-2.0-or-later
"""Two nodes with mdadm, cryptsetup and all of LVM's tools, on disks of LIO."""
from demo import demo as demos
from lab import cluster, lio, testbed

TOOLS = ("btrfs-progs", "cryptsetup-bin", "mdadm", "thin-provisioning-tools")
CONFIG = testbed.Config(cpus=1, kdump=False)
# Fifteen mounts keep an emulated CPU busy.
HEAD = demos.read("cluster.head").replace("@TIMEOUT@", "20000")
KEY = "/etc/luks.key"
MIRROR = "--run --level 1 --raid-devices 2 --bitmap internal --assume-clean"
PATIENCE_S = 600
RESCAN = f"iscsiadm -m session --rescan && udevadm settle -t {PATIENCE_S}"


def prepare():
    lio.fetch(TOOLS)


def run_on(node, script):
    return node.run("set -e\n" + script, timeout=PATIENCE_S).out


class Stacks:
    def __init__(self, lab, stage):
        self.lab = lab
        self.first, self.second = lab.nodes
        self.cluster = cluster.Cluster(lab, demos.cluster_file(lab, HEAD), {})
        self.store = None
        self.disks = {}
        lio.equip(lab, stage, TOOLS)

    def begin(self, sizes):
        """sizes: {name of a disk: megabytes}"""
        self.lab.start()
        self.store = lio.Storage(self.lab)
        for node in self.lab.nodes:
            node.put(b"AUTO -all\n", "/etc/mdadm/mdadm.conf")
            node.put(b"open sesame", KEY, 0o600)
        self.store.connect(self.lab.nodes)
        self.add_disks(sizes)
        self.cluster.configure()
        self.cluster.start()

    def add_disks(self, sizes):
        for name, size in sizes.items():
            self.store.disk(name, size)
        for scan in [node.start(RESCAN) for node in self.lab.nodes]:
            scan.wait(PATIENCE_S)
        for node in self.lab.nodes:
            self.disks.update({name: self.store.device(node, name) for name in sizes})

    def wait_running(self, name, node):
        self.lab.wait(f"{name} on {node}", lambda: self.cluster.owner(name, [node]) is node,
                      PATIENCE_S, every=3)
