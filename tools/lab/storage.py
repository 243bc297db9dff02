# SPDX-License-Identifier: GPL-2.0-or-later
"""Shared storage over iSCSI: disks with SCSI-3 reservations, and tape drives.

Debian's tgt serves them, an ordinary process in the lab's network namespace, so the
disks are outside of every machine and cost no emulation.

    store = storage.Storage(lab)
    store.disk("db", 256)
    store.tape("drive")
    store.connect(lab.nodes)              # /dev/disk/by-id/scsi-..., see device()
    store.counts("db", "node1").writes    # how many writes it has sent
"""
import collections
import os
import re
import subprocess
import time

from . import network, qemu, sandbox
from .errors import LabError

PORT = 3260
DISKS = "iqn.2026-12.lab.tocsin:disks"
INITIATOR = "iqn.2026-12.lab.tocsin:"
TAPE_MB = 64
MODULES = "iscsi_tcp sd_mod st sg"
# tgt counts a write also if it refuses it.  Errors are those of all commands.
Counts = collections.namedtuple("Counts", "write_bytes writes errors")


def log_in(node, addresses):
    """Logs a node in at the portals with these addresses, now and whenever it boots."""
    node.put(f"InitiatorName={INITIATOR}{node}\n".encode(), "/etc/iscsi/initiatorname.iscsi")
    node.run(f"modprobe -a {MODULES} && systemctl restart iscsid")
    for address in addresses:
        node.run(f"iscsiadm -m discovery -t sendtargets -p {address}:{PORT}")
    node.run("iscsiadm -m node -o update -n node.startup -v automatic && "
             "SYSTEMCTL_SKIP_SYSV=1 systemctl enable --no-reload iscsid open-iscsi && "
             f"echo '{MODULES}' | tr ' ' '\\n' >/etc/modules-load.d/iscsi.conf && "
             "iscsiadm -m node -L all && udevadm settle", timeout=120)


class Storage:
    """One target; nets: the networks on which nodes reach it, a path for each."""

    def __init__(self, lab, nets=("data",)):
        self._lab = lab
        self._nets = nets
        self._serials = []
        self._env = dict(os.environ,
                         TGT_IPC_SOCKET=os.path.join(sandbox.scratch(), "tgt"))
        portals = ",".join(f"portal={self._address(net)}:{PORT}" for net in nets)
        with open(lab.result_path("tgtd.log"), "w", encoding="utf-8") as log:
            self._daemon = subprocess.Popen(
                ["tgtd", "-f", "--iscsi", portals], env=self._env, stdout=log, stderr=log,
                preexec_fn=qemu.die_with_parent)
        lab.at_end(self.close)
        self._wait_daemon()
        self._admin("new", "target", "--tid", "1", "-T", DISKS)
        self._admin("bind", "target", "--tid", "1", "-I", "ALL")

    @staticmethod
    def _address(net):
        return network.address(net, network.CLIENT_INDEX)

    @staticmethod
    def _path(name):
        return os.path.join(sandbox.scratch(), "iscsi." + name)

    def close(self):
        self._daemon.kill()
        self._daemon.wait()

    def _wait_daemon(self):
        deadline = time.monotonic() + 30
        while subprocess.run(["tgtadm", "--op", "show", "--mode", "sys"], env=self._env,
                             capture_output=True, check=False).returncode:
            if self._daemon.poll() is not None or time.monotonic() > deadline:
                raise LabError("tgtd does not run; see tgtd.log in the results")
            time.sleep(0.1)

    def _admin(self, operation, mode, *words):
        argv = ["tgtadm", "--lld", "iscsi", "--op", operation, "--mode", mode, *words]
        done = subprocess.run(argv, env=self._env, capture_output=True, text=True,
                              check=False)
        if done.returncode:
            raise LabError(f"{' '.join(argv)}: {done.stderr.strip()}")
        return done.stdout

    # -- what is served --------------------------------------------------

    def disk(self, name, size_mb):
        """Adds a disk; its serial number is its name in capitals."""
        path = self._path(name)
        with open(path, "wb") as dst:
            dst.truncate(size_mb << 20)
        self._unit(name, path)

    def tape(self, name):
        """Adds a tape drive with a medium in it."""
        path = self._path(name)
        subprocess.run(["tgtimg", "--op", "new", "--device-type", "tape", "--barcode",
                        "T0000001", "--size", str(TAPE_MB), "--type", "data", "--file",
                        path], check=True, capture_output=True)
        self._unit(name, path, "--device-type=tape")

    def _unit(self, name, path, *words):
        self._serials.append(name.upper())
        number = str(len(self._serials))
        where = ("--tid", "1", "--lun", number)
        self._admin("new", "logicalunit", *where, "-b", path, *words)
        # The designator ends in the number, 16 digits from the 8 characters of scsi_id.
        self._admin("update", "logicalunit", *where, "--params",
                    f"scsi_id=lab{int(number):05d},scsi_sn={name.upper()}")

    # -- the nodes -------------------------------------------------------

    def connect(self, nodes):
        """Logs the nodes in; from then on they log in when they boot."""
        for node in nodes:
            log_in(node, [self._address(net) for net in self._nets])

    @staticmethod
    def device(node, name):
        """Path of the disk or drive on this node, which has its name as serial number."""
        found = node.run("lsscsi -tU >/dev/null 2>&1; for d in /sys/class/scsi_device/*/device; "
                         f"do if grep -aq {name.upper()} $d/vpd_pg80; then "
                         "ls $d/block $d/scsi_tape 2>/dev/null | grep -E '^(sd[a-z]+|nst[0-9]+)$'; "
                         "fi; done").out.split()
        if not found:
            raise LabError(f"{node} does not see the device {name}")
        return "/dev/" + found[0]

    # -- what the target knows -------------------------------------------

    def read(self, name, offset, size):
        """What is on a disk."""
        with open(self._path(name), "rb", buffering=0) as disk:
            return os.pread(disk.fileno(), size, offset)

    def counts(self, name, node):
        """What a node has sent to a device since it logged in; None if it is not logged in."""
        number = str(1 + self._serials.index(name.upper()))
        sessions = re.findall(rf"I_T nexus: (\d+)\s+Initiator: {re.escape(INITIATOR)}{node}\s",
                              self._admin("show", "target"))
        rows = [[int(word) for word in words[9:12]]
                for words in map(str.split, self._admin("stat", "sys").splitlines()[1:])
                if words[1] == number and words[2] in sessions]
        return Counts(*map(sum, zip(*rows))) if rows else None
