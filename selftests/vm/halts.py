# SPDX-License-Identifier: GPL-2.0-or-later
"""Halts on storage that is busy, gone or silent, with real NFS and iSCSI."""
import concurrent.futures
import os
import pathlib
import re
import time

from applications_long import NFS_INSTALL
from demo import demo as demos
from lab import cluster, extra, network, storage, testbed
from lab.manual_package import made_manual
from pair import check

HEAD = ("CLUSTER_NAME demo\nMEMBER_TIMEOUT 10s\nSAFETY_TIMEOUT 30s\nTOC_MARGIN 500ms\n"
        "ISOLATION_TIMEOUT 0\n")
WAIT_S = 240
SERVER = network.address("data", testbed.QS_INDEX)
SERVE = """set -e
mkdir -p {0}; {1}
echo '{0} 192.168.10.0/24(rw,mp,fsid=8,no_root_squash,no_subtree_check)' >/etc/exports
systemctl start nfs-server
"""
# As a database does: a write that is killed stays in the kernel, with its offset.
ROWS = """#!/usr/bin/python3
import itertools, os, time
fd = os.open("/srv/rows/rows", os.O_WRONLY | os.O_CREAT | os.O_DIRECT)
os.lseek(fd, 0, os.SEEK_END)
for n in itertools.count(1):
    os.write(fd, f"{os.uname().nodename} {n:03}\\n".encode())
    os.fsync(fd)
    time.sleep(1)
"""
PACKAGES = {
    "files": "vg vgf\nfs_name /dev/vgf/data\nfs_directory /srv/files\nfs_type ext4\n"
             "ip_subnet 192.168.10.0\nip_address 192.168.10.87\n"
             "service_name files\nservice_cmd /bin/sleep 100010",
    "raw": "pv {link}\nfs_name {link}\nfs_directory /srv/raw\nfs_type ext4",
    "plain": "fs_name {plain}\nfs_directory /srv/plain\nfs_type ext4",
    "rows": f"fs_name /srv/rows\nfs_server {SERVER}\nfs_directory /srv/rows\n"
            'fs_mount_opt "-o vers=3,nolock,hard"\nservice_name rows\nservice_cmd /opt/rows',
}


class Halts:
    def __init__(self, lab):
        self.lab = lab
        self.first, self.second = lab.nodes
        self.server = lab[testbed.QS]
        self.cluster = cluster.Cluster(lab, demos.cluster_file(lab, HEAD), {})
        self.store = None

    def _link(self, disk):
        links = self.first.run(f"udevadm info -rq symlink {self.store.device(self.first, disk)}")
        return next(link for link in links.out.split() if "/by-id/scsi-" in link)

    def begin(self):
        self.lab.start()
        self.cluster.configure()
        self.cluster.start()
        self.cluster.wait_members(self.lab.nodes)

    def _apply(self, names, **devices):
        for name in names:
            text = made_manual(f"package_name {name}\n{PACKAGES[name].format(**devices)}")
            self.first.put(text.encode(), f"/root/{name}.pkg")
        self.first.run("cmapplyconf -f " + " ".join(f"-P /root/{name}.pkg" for name in names),
                       timeout=WAIT_S)
        for name in names:
            self._runs(name, self.first)

    def _install_nfs(self, machine):
        machine.run(NFS_INSTALL + "mkdir /srv/rows\n" +
                    SERVE.format("/srv/rows", "mount -t tmpfs x /srv/rows") *
                    (machine is self.server), timeout=WAIT_S)

    def with_nfs(self):
        machines = (*self.lab.nodes, self.server)
        for machine in machines:
            machine.put(ROWS.encode(), "/opt/rows", 0o755)
            for deb in extra.fetch(extra.NFS):
                machine.put(pathlib.Path(deb).read_bytes(), "/root/" + os.path.basename(deb))
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(self._install_nfs, machines))
        self._apply(["rows"])

    def slow_server(self):
        self._wait(self.server, "grep 'node1 007' /srv/rows/rows")
        self.lab.networks.cut(str(self.first), testbed.QS, match="tcp dport 2049")
        time.sleep(8)
        self.lab.networks.heal()
        self._wait(self.second, "cmviewcl -f line | grep storage_latency_ns")

    def with_disks(self):
        self.store = storage.Storage(self.lab)
        for disk in ("files", "raw", "plain"):
            self.store.disk(disk, 64)
        self.store.connect(self.lab.nodes)
        for node in self.lab.nodes:
            node.run("mkdir -p /srv/files /srv/raw /srv/plain")
        link, plain = self._link("raw"), self._link("plain")
        self.first.run(f"vgcreate -qq vgf {self._link('files')} && "
                       "lvcreate -qq -y -L 40M -n data vgf && "
                       f"for d in /dev/vgf/data {link} {plain}; do mkfs.ext4 -q $d; done && "
                       "cmvgchange -c y vgf", timeout=WAIT_S)
        self._apply(["files", "raw", "plain"], link=link, plain=plain)

    def _runs(self, name, node):
        self.lab.wait(f"{name} to run on {node}",
                      lambda: self.cluster.owner(name, [self.second]) is node, WAIT_S, 2)

    def _wait(self, machine, command):
        self.lab.wait(command, lambda: not machine.run(command, check=False).code, WAIT_S, 2)

    def export(self):
        """A server that is always on, and that a client has used."""
        self.first.run(SERVE.format("/srv/files", "true"), timeout=WAIT_S)
        self.second.run("mount -o vers=3,nolock,soft 192.168.10.87:/srv/files /mnt && "
                        "echo row >/mnt/row && umount /mnt", timeout=WAIT_S)
        self.first.run("pkill -fx '/bin/sleep 100010'")
        self._runs("files", self.second)
        self.first.run("grep 'in use by the NFS export of /srv/files' /var/log/tocsin/files.log")
        self.second.run("grep row /srv/files/row")

    def disk_offline(self):
        disk = os.path.basename(self.store.device(self.first, "plain"))
        self.first.run(f"cmhaltpkg plain && echo offline >/sys/block/{disk}/device/state && "
                       "cmmodpkg -e plain", timeout=WAIT_S, check=False)
        self._runs("plain", self.second)

    def disk_vanishes(self):
        disk = os.path.basename(self.store.device(self.first, "raw"))
        self.first.run(f"cmmodpkg -d raw && echo 1 >/sys/block/{disk}/device/delete && "
                       "udevadm settle && cmhaltpkg raw && ! grep /srv/raw /proc/mounts && "
                       "cmrunpkg -n node2 raw", timeout=WAIT_S)

    def _lose_server(self):
        """The service is killed while a write of it is under way."""
        self._wait(self.server, "tail -n 1 /srv/rows/rows | grep node1")
        self.lab.networks.cut(str(self.first), testbed.QS, match="tcp dport 2049")
        self._wait(self.first, "grep -v ' 0000000[01]:' /proc/net/tcp | grep ':0801 01'")
        self.first.run("pkill -9 -x rows")

    def no_reset_in_vain(self):
        boot = self.first.boot()
        self.first.run("cmmodpkg -d -n node2 rows")
        try:
            self._lose_server()
            # By itself the package waits for its storage.
            self._wait(self.second, "cmviewcl -p rows | grep restarting")
            self.first.start("cmhaltpkg rows")
            self._wait(self.second, "cmviewcl -v -p rows | tr -s ' \\n' ' ' | "
                       "grep 'not reset because'")
            self.first.run(f"grep 'NFS server {SERVER} of /srv/rows' /var/log/tocsin/rows.log")
        finally:
            self.lab.networks.heal()
        self._wait(self.first, "grep 'halt-end outcome=0' /var/log/tocsin/rows.log")
        check(self.first.boot() == boot, "node1 was reset")
        self.first.run("cmmodpkg -e rows && cmmodpkg -e -n node2 rows", timeout=WAIT_S)
        self._runs("rows", self.first)

    def late_write(self):
        boot = self.first.boot()
        self._lose_server()
        begin = time.monotonic()
        self._runs("rows", self.second)
        print(f"# from the failure to the takeover: {time.monotonic() - begin:.0f} s")
        self._wait(self.server, "grep 'node2 002' /srv/rows/rows")
        self.lab.networks.heal()
        self.first.wait_boot(after=boot)
        self.server.run("grep 'node2 001' /srv/rows/rows")
        why = " ".join(self.second.run("cmwhy -v rows", timeout=WAIT_S).out.split())
        check(re.search("hung on storage that did not answer, so node1 was reset", why), why)


STEPS = [
    ("two nodes form a cluster", Halts.begin, True),
    ("a package runs on NFS", Halts.with_nfs, True),
    ("a slow NFS server makes the takeover wait a problem", Halts.slow_server, False),
    ("three packages run on iSCSI disks", Halts.with_disks, True),
    ("an NFS export is withdrawn, and the package moves", Halts.export, False),
    ("a package whose disk is offline on node1 starts on node2", Halts.disk_offline, False),
    ("a package whose disk has vanished is halted and moved", Halts.disk_vanishes, False),
    ("a halt without its NFS server waits if no node can take over", Halts.no_reset_in_vain, False),
    ("otherwise the node is reset, and its last write harms nothing", Halts.late_write, False),
]


def run(steps, results, stage):
    with testbed.Lab(results, nodes=2, stage=stage,
                     config=testbed.Config(cpus=1, kdump=False)) as lab:
        halts = Halts(lab)
        for name, method, needed in STEPS:
            steps.run(name, lambda m=method: m(halts), needed)
