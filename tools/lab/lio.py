# SPDX-License-Identifier: GPL-2.0-or-later
"""Shared disks from the kernel's iSCSI target (LIO), with two paths and multipathd.

The target runs in the lab's machine qs.  Unlike tgt (storage.py) it has the reservations
of an array: APTPL, PREEMPT AND ABORT, a target port for each path.

    lio.fetch(MORE)                       # before testbed.enter(); MORE: Debian packages
    lio.equip(lab, stage, MORE)           # before lab.start()
    store = lio.Storage(lab)              # after it
    store.disk("db", 256)
    store.connect(lab.nodes)
    store.device(node, "db")              # /dev/mapper/3600140...
"""
import re
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from . import extra, network, storage, testbed
from .errors import LabError

MANUAL = Path(__file__).resolve().parents[2] / "Documentation/admin-guide/storage.rst"
NETS = ("data", "hb1")
CORE = "/sys/kernel/config/target/core/fileio_0"
TARGET = "/sys/kernel/config/target/iscsi/" + storage.DISKS
IMAGES = "/var/lib/lio"
PATIENCE_S = 120
# /etc/target/pr is where LIO saves reservations with APTPL; it refuses them without.
START = f"""mkdir -p /etc/target/pr {IMAGES}
modprobe -a target_core_file iscsi_target_mod
mount -t configfs configfs /sys/kernel/config
mkdir -p {CORE} {TARGET}
"""


def _packages(more: Iterable[str]) -> tuple[str, ...]:
    return ("multipath-tools", *sorted(more))


def fetch(more: Iterable[str] = ()) -> None:
    """Downloads what equip() installs."""
    extra.fetch(_packages(more))


def multipath_conf() -> str:
    """/etc/multipath.conf as the manual shows it, but tests wait less for a map without paths."""
    found = re.search(r"^    defaults \{\n(?:    .*\n)+", MANUAL.read_text("utf-8"), re.M)
    if not found:
        raise LabError(f"{MANUAL} shows no multipath.conf")
    return found.group() + "overrides {\n    no_path_retry 5\n}\n"


def equip(lab: Any, stage: str | None, more: Iterable[str] = ()) -> None:
    """Gives the nodes, which are off, multipath-tools and more packages beside the stage."""
    changes = extra.install(_packages(more), "")
    Path(changes, "etc/multipath.conf").write_text(multipath_conf(), "utf-8")
    disk = lab.add_stage(stage, "multipath", below=changes)
    for node in lab.nodes:
        node.stage = disk


class Storage:
    """One target; nets: the networks on which nodes reach it, a path for each."""

    def __init__(self, lab: Any, nets: tuple[str, ...] = NETS) -> None:
        self._lab = lab
        self._nets = nets
        self._names: list[str] = []
        self._groups = [f"{TARGET}/tpgt_{i + 1}" for i in range(len(nets))]
        script = START
        for group, net in zip(self._groups, nets):
            script += (f"mkdir -p {group}/np/{self.portal(net)} {' '.join(self._acls(group))}\n"
                       f"echo 0 >{group}/attrib/authentication\n"
                       f"echo 1 >{group}/enable\n")
        self._run(script)

    def _run(self, script: str) -> str:
        return str(self._lab[testbed.QS].run("set -e\n" + script, timeout=PATIENCE_S).out)

    def _acls(self, group: str, nodes: Iterable[Any] | None = None) -> list[str]:
        return [f"{group}/acls/{storage.INITIATOR}{node}"
                for node in (self._lab.nodes if nodes is None else nodes)]

    def _lun(self, name: str) -> str:
        """Not LUN 0: where that is unmapped, LIO answers for a dummy disk."""
        return f"lun_{self._names.index(name) + 1}"

    @staticmethod
    def portal(net: str) -> str:
        """For "iscsiadm -p"."""
        return f"{network.address(net, testbed.QS_INDEX)}:{storage.PORT}"

    # -- what is served --------------------------------------------------

    def disk(self, name: str, size_mb: int, nodes: Iterable[Any] | None = None) -> None:
        """Adds a disk for these nodes (default: all).  A node that is logged in finds it
        with rescan()."""
        self._names.append(name)
        unit, lun = f"{CORE}/{name}", self._lun(name)
        script = (f"mkdir {unit}\n"
                  f"echo fd_dev_name={IMAGES}/{name},fd_dev_size={size_mb << 20},"
                  f"fd_buffered_io=1 >{unit}/control\n"
                  f"echo {self._serial(name)} >{unit}/wwn/vpd_unit_serial\n"
                  f"echo 1 >{unit}/enable\n")
        for group in self._groups:
            script += f"mkdir {group}/lun/{lun}\nln -s {unit} {group}/lun/{lun}/unit\n"
        self._run(script)
        self.map(name, nodes)

    def _serial(self, name: str) -> str:
        """LIO makes the WWID from the first 25 hexadecimal digits."""
        return f"{self._names.index(name) + 1:025x}"

    def map(self, name: str, nodes: Iterable[Any] | None = None) -> None:
        lun = self._lun(name)
        self._run("".join(f"mkdir {acl}/{lun}\nln -s {group}/lun/{lun} {acl}/{lun}/lun\n"
                          for group in self._groups for acl in self._acls(group, nodes)))

    def unmap(self, name: str, nodes: Iterable[Any] | None = None) -> None:
        """The target answers these nodes LOGICAL UNIT NOT SUPPORTED, until map()."""
        lun = self._lun(name)
        self._run("".join(f"rm {acl}/{lun}/lun\nrmdir {acl}/{lun}\n"
                          for group in self._groups for acl in self._acls(group, nodes)))

    # -- the nodes -------------------------------------------------------

    def connect(self, nodes: Iterable[Any]) -> None:
        """Logs the nodes in; from then on they log in when they boot."""
        for node in nodes:
            # One portal tells of all.
            storage.log_in(node, [network.address(self._nets[0], testbed.QS_INDEX)])

    @staticmethod
    def rescan(node: Any) -> None:
        node.run("iscsiadm -m session --rescan && udevadm settle", timeout=PATIENCE_S)

    def wwid(self, name: str) -> str:
        """Also the name of the multipath device."""
        return "36001405" + self._serial(name)

    def paths(self, node: Any, name: str) -> list[str]:
        """The paths that multipathd has in use, such as sda."""
        lines = node.run("multipathd show paths raw format '%d %m %t %T'", check=False).out
        return re.findall(rf"^(\S+) {self.wwid(name)} active ready$", lines, re.M)

    def device(self, node: Any, name: str) -> str:
        """The multipath device, once it has all its paths; the same on each node."""
        path = "/dev/mapper/" + self.wwid(name)
        self._lab.wait(f"all paths of {name} on {node}",
                       lambda: len(self.paths(node, name)) == len(self._nets) and
                       node.run(f"test -b {path}", check=False), PATIENCE_S, every=1)
        return path

    def cut(self, node: Any, nets: tuple[str, ...] | None = None) -> list[network.Fault]:
        """Drops the node's iSCSI frames on these networks (default: all), and no others.
        lab.networks.remove(*faults) ends it."""
        return [fault for port in ("sport", "dport") for fault in self._lab.networks.cut(
            str(node), testbed.QS, nets or self._nets, match=f"tcp {port} {storage.PORT}")]

    # -- what the target knows -------------------------------------------

    def registered(self, name: str) -> list[str]:
        """The node of each registration, sorted: a node has one for each path."""
        text = self._run(f"cat {CORE}/{name}/pr/res_pr_registered_i_pts")
        return sorted(re.findall(rf"{re.escape(storage.INITIATOR)}(\w+)", text))

    def holder(self, name: str) -> str | None:
        """The node that has the reservation."""
        text = self._run(f"cat {CORE}/{name}/pr/res_holder")
        found = re.search(rf"{re.escape(storage.INITIATOR)}(\w+)", text)
        return found.group(1) if found else None
