# SPDX-License-Identifier: GPL-2.0-or-later
"""The hypervisor still has writes of a node that has sent its last words."""
from demo import demo as demos
from lab import cluster, lio, testbed
from manual import says
from pair import check

PATIENCE_S = 240
HEAD = ("CLUSTER_NAME demo\nMEMBER_TIMEOUT 20s\nSAFETY_TIMEOUT 20s\nTOC_MARGIN 500ms\n"
        "HEARTBEAT_INTERVAL 250ms\nISOLATION_TIMEOUT 0\n")
SLOW = "/dev/disk/by-id/virtio-slow"
FILE = "/srv/slow/data"
BURST = f"""#!/usr/bin/python3
import mmap, os, sys, threading
file, block = os.open("{FILE}", os.O_WRONLY | os.O_DIRECT), mmap.mmap(-1, 4096)
block.write(b"A" * 4096)
ready = threading.Barrier(int(sys.argv[1]))
for n in range(ready.parties):
    threading.Thread(target=lambda n=n: (ready.wait(), os.pwrite(file, block, n * 8192))).start()
"""
OVERWRITE = f"""#!/bin/sh
dd if=/dev/zero of={FILE} bs=512k count=1 oflag=direct conv=notrunc,fsync && : >/run/synced
exec sleep infinity
"""
MOUNT = 'fs_name {}\nfs_directory /srv/{}\nfs_type ext4\nfs_mount_opt "-o lazytime"\n'
EARLY = ("none", "disk", "group")


class Queued:
    def __init__(self, lab, stage):
        self.lab = lab
        self.stage = stage
        self.first, self.second = lab.nodes
        self.cluster = cluster.Cluster(lab, demos.cluster_file(lab, HEAD), {})

    def _all_run_on(self, node):
        for name in (*EARLY, "slow"):
            self.lab.wait(f"{name} on {node}", lambda n=name: self.cluster.owner(
                n, [self.second]) is node, PATIENCE_S, every=2)

    def _throttle(self, writes_per_s):
        self.first.run("sync", timeout=PATIENCE_S)
        self.first.throttle("slow", writes_per_s)

    def _burst(self):
        self._throttle(6)
        says(self.first, "/root/burst 24 && sleep 6")
        self._throttle(0)

    def form(self):
        lio.equip(self.lab, self.stage)
        self.lab.start()
        store = lio.Storage(self.lab)
        for name in ("disk", "group"):
            store.disk(name, 32)
        store.connect(self.lab.nodes)
        self.cluster.configure()
        self.cluster.start()
        for node in self.lab.nodes:
            node.run("mkdir /srv/slow /srv/disk /srv/group")
            disk, group = store.device(node, "disk"), store.device(node, "group")
        self.first.put(BURST.encode(), "/root/burst", 0o755)
        self.first.put(b"#!/bin/sh\nexec sleep infinity\n", "/root/slow", 0o755)
        self.second.put(OVERWRITE.encode(), "/root/slow", 0o755)
        says(self.first, "mkdir /root/seed && yes | head -c 512k >/root/seed/data && "
             f"mkfs.ext4 -q -b 4096 -E lazy_itable_init=0 -d /root/seed {SLOW} && "
             f"mkfs.ext4 -q {disk} && vgcreate -q vg {group} && lvcreate -qq -y -l 4 -n data vg && "
             "mkfs.ext4 -q /dev/vg/data && cmvgchange -c y vg")
        files = {"none": 'service_name none\nservice_cmd "/bin/sleep infinity"\n',
                 "disk": MOUNT.format(disk, "disk"),
                 "group": "vg vg\n" + MOUNT.format("/dev/vg/data", "group"),
                 "slow": MOUNT.format(SLOW, "slow") + "service_name slow\nservice_cmd /root/slow\n"}
        for name, text in files.items():
            self.first.put(f"package_name {name}\n{text}".encode(), f"/root/{name}.pkg")
        says(self.first, "cmapplyconf -f" + "".join(f" -P /root/{name}.pkg" for name in files))
        self._all_run_on(self.first)

    def measured(self):
        self._burst()
        self.lab.wait("the latency", lambda: "storage_latency_ns" in self.second.run(
            "cmviewcl -v -f line -p slow", timeout=PATIENCE_S, check=False).out,
                      PATIENCE_S, every=2)

    def overwritten(self):
        # A reboot would empty QEMU's queue.  The monitor needs a round to see the reservations.
        says(self.first, "until cmvgchange -l vg | grep ' held '; do sleep 1; done; "
             "sysctl -q kernel.panic=0 && sleep 6")
        self._throttle(6)
        self.first.start(f"pid=$(pidof cmcld); disk=$(basename $(readlink {SLOW})); "
                         "/root/burst 64 & until read _ n </sys/block/$disk/inflight && "
                         "[ $n -gt 40 ]; do sleep 0.1; done; kill -9 $pid")
        self._all_run_on(self.second)
        says(self.second, "until [ -e /run/synced ]; do sleep 1; done; sleep 11")
        lost = int(self.second.run(f"dd if={FILE} bs=512k iflag=direct status=none | "
                                   "tr -cd A | wc -c").out) // 4096
        check(not lost, f"{lost} of 64 synced blocks were overwritten")

    def explained(self):
        says(self.second, "cmwhy -v slow", "full takeover wait (its storage is not known to be")
        for name in EARLY:
            said = self.second.run(f"cmwhy -v {name}", timeout=PATIENCE_S).out
            check("is going down" in said and "full takeover wait" not in said, said)


STEPS = (
    ("packages run without storage, on reserved disks and on a virtio disk", Queued.form),
    ("the other node learns the latency of a slow disk", Queued.measured),
    ("after last words no queued write overwrites a synced one", Queued.overwritten),
    ("cmwhy says that only the unreserved disk had the full wait", Queued.explained),
)


def prepare():
    lio.fetch()


def run(steps, results, stage):
    with testbed.Lab(results, nodes=2, stage=stage, disks={"slow": 32},
                     config=testbed.Config(cpus=1, kdump=False)) as lab:
        queued = Queued(lab, stage)
        for name, method in STEPS:
            steps.run(name, lambda m=method: m(queued), method is Queued.form)
