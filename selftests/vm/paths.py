# SPDX-License-Identifier: GPL-2.0-or-later
"""Reservations over multipath, with the kernel's target: paths and LUNs go and return."""
from demo import demo as demos
from lab import cluster, lio, testbed
from manual import says
from pair import check

PATIENCE_S = 240
MEMBER_TIMEOUT_MS = 20000
CONF = "/etc/multipath.conf"
WRITER = b"""#!/usr/bin/python3
import os, time
file = os.open("/srv/w/data", os.O_WRONLY | os.O_CREAT | os.O_APPEND)
while True:
    try:
        os.write(file, b".")
        os.fsync(file)
        result = "/run/written"
    except OSError:
        result = "/run/failed"
    with open(result, "a") as out:
        out.write(".")
    time.sleep(0.05)
"""
PACKAGE = """package_name w
vg vg_w
fs_name /dev/vg_w/data
  fs_directory /srv/w
  fs_type ext4
service_name writer
  service_cmd /root/writer
"""
PLAIN = """package_name {name}
fs_name {device}
  fs_directory /srv/{name}
  fs_type ext4
"""
VIRTIO = "/dev/disk/by-id/virtio-bare"
# With this the array's entry in multipathd's table says "queue", as that of many does.
CARELESS = b"""defaults {
    find_multipaths yes
    no_path_retry 5
}
devices {
    device {
        vendor "LIO-ORG"
        product ".*"
        no_path_retry queue
    }
}
"""
ADVISED = """multipaths {{
    multipath {{
        wwid {wwid}
        no_path_retry 14
    }}
}}
"""
# Adds what multipath-tools 0.13.1 does for a map without a key, here for any map.
UNREGISTERS = b"""#!/bin/sh
if [ "$1" = setprstatus ]; then
    : >/run/setprstatus
    for path in /sys/block/"$(basename "$(readlink -f "/dev/mapper/$3")")"/slaves/*; do
        sg_persist -n --out --register-ignore --param-sark=0 "/dev/${path##*/}"
    done
fi
exec /sbin/multipathd "$@"
"""


class Paths:
    def __init__(self, lab, stage):
        self.lab = lab
        self.stage = stage
        self.first, self.second = lab.nodes
        head = demos.read("cluster.head").replace("@TIMEOUT@", str(MEMBER_TIMEOUT_MS))
        self.cluster = cluster.Cluster(lab, demos.cluster_file(lab, head), {})
        self.store = None

    def _wait(self, what, condition):
        self.lab.wait(what, condition, PATIENCE_S, every=1)

    def _written(self):
        return int(self.first.run("cat /run/written 2>/dev/null | wc -c").out)

    def _writes_go_on(self):
        before = self._written()
        self._wait("writes", lambda: self._written() > before + 10 or
                   self.first.run("test -e /run/failed", check=False))
        check(not self.first.run("test -e /run/failed", check=False), "a write has failed")

    def _paths(self, count):
        self._wait(f"{count} paths", lambda: len(self.store.paths(self.first, "w")) == count)

    def form(self):
        lio.equip(self.lab, self.stage)
        self.lab.start()
        self.store = lio.Storage(self.lab)
        for name in ("w", "hand", "plain"):
            self.store.disk(name, 32)
        self.store.connect(self.lab.nodes)
        self.cluster.configure()
        self.cluster.start()
        for node in self.lab.nodes:
            node.put(WRITER, "/root/writer", 0o755)
            node.run("mkdir /srv/w /srv/plain /srv/bare")
        for name in ("w", "hand"):
            says(self.first, f"vgcreate -q vg_{name} {self.store.device(self.first, name)} && "
                 f"lvcreate -qq -y -l 4 -n data vg_{name} && mkfs.ext4 -q /dev/vg_{name}/data && "
                 f"cmvgchange -c y vg_{name}")
        self.store.device(self.second, "w")
        self.first.put(PACKAGE.encode(), "/root/w.pkg")
        says(self.first, "cmapplyconf -f -P /root/w.pkg")
        self.cluster.wait_owner("w", timeout=PATIENCE_S, every=1)
        self._writes_go_on()

    def key(self):
        """cmlvmd is stopped from here on: what is registered, multipathd has registered."""
        key = self.first.run(f"multipathd getprkey map {self.store.wwid('w')}").out.strip()
        check(key.startswith("0x"), f"multipathd's key: {key}")
        says(self.first, "cmpr show vg_w", f"0x{int(key, 16):016x} 2 paths node1")
        self.first.run("systemctl stop tocsin-cmlvmd")

    def sessions(self):
        """A new session is a new initiator port, which the target has not registered."""
        for net in (*lio.NETS, lio.NETS[0]):
            portal = self.store.portal(net)
            says(self.first, f"iscsiadm -m node -p {portal} -u")
            self._paths(1)
            self._writes_go_on()
            says(self.first, f"iscsiadm -m node -p {portal} -l")
            self._paths(2)

    def cables(self):
        self.first.run("systemctl restart multipathd")
        for net in lio.NETS:
            self._paths(2)
            faults = self.store.cut(self.first, (net,))
            try:
                self._paths(1)
                self._writes_go_on()
            finally:
                self.lab.networks.remove(*faults)
        self._paths(2)
        self.first.run("systemctl start tocsin-cmlvmd")
        self._writes_go_on()
        check(self.cluster.owner("w") is self.first, "the package has moved")

    def unmapped(self):
        def state():
            return self.second.run("cmvgchange -l vg_hand").out

        says(self.second, "cmvgchange -a e vg_hand")
        self.store.unmap("hand")
        try:
            self._wait("the loss to be noticed", lambda: " held " not in state())
            # This makes cmlvmd scan, which does not find the group.
            self.second.run("cmvgchange -a e vg_none", PATIENCE_S, check=False)
            check(" fault " in state(), state())
        finally:
            self.store.map("hand")
        self._wait("the reservation", lambda: self.store.holder("hand") == "node2")
        self._wait("the status", lambda: " held " in state())
        says(self.second, "cmvgchange -a n vg_hand")

    def disturbed(self):
        self.second.put(UNREGISTERS, "/usr/local/sbin/multipathd", 0o755)
        for has_key in (True, False):
            if not has_key:
                says(self.second, f"sed -i /reservation_key/d {CONF} && multipathd reconfigure")
                self._wait("the new settings", lambda: "reservation_key" not in self.second.run(
                    "multipathd show config").out)
            says(self.second, "cmvgchange -a e vg_hand")
            check(self.store.holder("hand") == "node2", "the disk is not reserved")
            says(self.second, "rm /run/setprstatus", code=0 if has_key else 1)
            says(self.second, "cmvgchange -a n vg_hand")
        self.second.run("rm /usr/local/sbin/multipathd")

    def _warnings(self, package):
        return self.first.run(f"cmcheckconf -P /root/{package}.pkg 2>&1", timeout=PATIENCE_S).out

    def _reconfigure(self, text, warning):
        self.second.put(text, CONF)
        says(self.second, "multipathd reconfigure")
        self._wait(warning or "the warnings to end", lambda: warning in self._warnings("w")
                   if warning else "multipath" not in self._warnings("w"))

    def settings(self):
        self.first.put(PLAIN.format(name="bare", device=VIRTIO).encode(), "/root/bare.pkg")
        self.second.put(CARELESS, CONF)
        says(self.second, "multipathd reconfigure")
        self._wait("the new settings", lambda: "on" in self.second.run(
            "multipathd show maps raw format %Q", check=False).out.split())
        wwid = self.store.wwid("w")
        says(self.first, "cmcheckconf -P /root/bare.pkg -P /root/w.pkg",
             f"node2: warning: package w: vg vg_w: {wwid} queues requests for ever",
             f"has no reservation key for {wwid}", "cannot be reserved", "paused")
        keyed = CARELESS.replace(b"no_path_retry 5", b"reservation_key file")
        self._reconfigure(keyed.replace(b"queue", b"30"), "set storage_halt_timeout 160s")
        self.first.put((PACKAGE + "storage_halt_timeout 160s\n").encode(), "/root/patient.pkg")
        check("multipath" not in self._warnings("patient"), "the advised wait is too short")
        check(f"no_path_retry 14 for wwid {wwid} " in self._warnings("w"), "no value is advised")
        self._reconfigure(keyed + ADVISED.format(wwid=wwid).encode(), None)

    def plain(self):
        device = self.store.device(self.first, "plain")
        self.first.put(PLAIN.format(name="plain", device=device).encode(), "/root/plain.pkg")
        says(self.first, f"mkfs.ext4 -q {device} && mkfs.ext4 -q {VIRTIO} && "
             "cmapplyconf -f -P /root/plain.pkg -P /root/bare.pkg")
        for name in ("plain", "bare"):
            self.cluster.wait_owner(name, timeout=PATIENCE_S, every=1)
        says(self.second, "cmviewcl -v", "held mount of package plain",
             "held mount of package bare")
        says(self.second, f"dd if=/dev/zero of={device} count=1 oflag=direct", "Invalid exchange",
             code=1)
        says(self.second, f"cmpr clear {device}", "mount of package plain, by node1", code=1)

    def power_off(self):
        """Another disk hangs on the next node, and so does LVM's scan there."""
        says(self.second, f"dmsetup suspend {self.store.wwid('hand')}")
        says(self.second, "cmvgchange -a e vg_none", code=1)
        self._wait("the scan to outlast its timeout", lambda: any(
            int(age) > 65 for age in self.second.run("ps -o etimes= -C lvm").out.split()))
        says(self.first, "echo kept >/srv/plain/file && sync /srv/plain/file")
        self.first.power_off()
        for name in ("w", "plain", "bare"):
            self.cluster.wait_owner(name, [self.second], self.first, PATIENCE_S, every=1)
        for name in ("w", "plain"):
            check(self.store.registered(name) == ["node2"] * 2, self.store.registered(name))
        says(self.second, "cat /srv/plain/file && touch /srv/plain/more && sync /srv/plain", "kept")
        says(self.second, "cmhaltpkg plain bare")
        check(not self.store.registered("plain"), "a key is left")
        check("mount of" not in self.second.run("cmviewcl -v").out, "a hold is left")


STEPS = (
    ("a package writes to a volume group with two paths", Paths.form),
    ("multipathd has the node's key", Paths.key),
    ("sessions end and begin, and no write fails", Paths.sessions),
    ("paths are cut and return, and no write fails", Paths.cables),
    ("a LUN that was unmapped is reserved again", Paths.unmapped),
    ("a disk is reserved although multipathd unregisters paths", Paths.disturbed),
    ("cmcheckconf finds long queueing, a missing key and a bare disk", Paths.settings),
    ("a disk that only fs_name names is held and reserved", Paths.plain),
    ("the reservations are taken over after a power-off", Paths.power_off),
)


def prepare():
    lio.fetch()


def run(steps, results, stage):
    with testbed.Lab(results, nodes=2, stage=stage, disks={"bare": 16},
                     config=testbed.Config(cpus=1, kdump=False)) as lab:
        paths = Paths(lab, stage)
        for name, method in STEPS:
            steps.run(name, lambda m=method: m(paths), method is Paths.form)
