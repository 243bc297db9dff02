# SPDX-License-Identifier: GPL-2.0-or-later
"""The NFS server of recipe-nfs.rst under Tocsin, and with the same agents under Pacemaker."""
import abc
import re
import textwrap
from pathlib import Path

from demo import demo
from lab import cluster, extra, testbed
from lab.errors import LabError
from lab.node import Node

from . import pacemaker
from .contender import SETUP_S
from .pacemaker import PACKAGED_WATCHDOG_S, attributes

TOP = Path(__file__).resolve().parents[2]
RECIPE = (TOP / "userspace/recipes/nfs.conf").read_text(encoding="utf-8")
ADDRESS, DIRECTORY, EXPORT = "192.168.10.80", "/srv/nfs", "/srv/nfs/files"
DISK = "nfs"
DEVICE = f"/dev/disk/by-id/virtio-{DISK}"
MKFS = "mkdir -p /tmp/new/state && mkdir -m 777 /tmp/new/files && mkfs.ext4 -q -d /tmp/new"


def preparation() -> str:
    """The commands of the section "Prepare the nodes", without the installation."""
    page = (TOP / "Documentation/admin-guide/recipe-nfs.rst").read_text(encoding="utf-8")
    blocks = textwrap.dedent("".join(re.findall(r"^    all# .*\n(?:    .*\n)*", page, re.M)))
    return "set -e\n" + re.sub(r"^all# (apt .*)?", "", blocks, flags=re.M)


class Server(abc.ABC):
    """A new instance forms the cluster. The client is its third node, and its coordinator."""
    packages: tuple[str, ...] = extra.NFS
    client: Node
    heir: Node
    victim: Node

    @abc.abstractmethod
    def __init__(self, lab: testbed.Lab) -> None:
        """Assigns the roles."""

    @classmethod
    @abc.abstractmethod
    def stage(cls, lab: testbed.Lab, ours: str) -> str:
        """The disk with the software."""

    @abc.abstractmethod
    def serve(self) -> None:
        """Starts the NFS server on the victim."""


class Tocsin(Server):
    # What cmdeploycl chooses on virtual machines.
    HEAD = "CLUSTER_NAME bench\nMEMBER_TIMEOUT 4s\nHEARTBEAT_INTERVAL 250ms\nTOC_MARGIN 500ms"

    def __init__(self, lab: testbed.Lab) -> None:
        self.client, self.heir, self.victim = lab.nodes
        self._cluster = cluster.Cluster(lab, demo.cluster_file(lab, head=self.HEAD), {})
        self._cluster.configure()
        self._cluster.start()

    @classmethod
    def stage(cls, lab: testbed.Lab, ours: str) -> str:
        return str(lab.add_stage(ours, "tocsin", extra.install(cls.packages, "")))

    def serve(self) -> None:
        text = re.sub("node_name.*", f"node_name {self.victim}\nnode_name {self.heir}", RECIPE)
        self.victim.run(f"vgcreate -qq vg_a {DEVICE} && lvcreate -qq -y -L 32m -n data vg_a && "
                        f"{MKFS} /dev/vg_a/data && cmvgchange -c y vg_a", SETUP_S)
        self.victim.run("cmapplyconf -f -P -", SETUP_S, stdin=text.encode())
        self._cluster.wait_owner("nfs", [self.client], timeout=SETUP_S, every=5)


def primitive(agent: str, parameters: dict[str, object]) -> str:
    return f"""<primitive id="{agent}" class="ocf" provider="heartbeat" type="{agent}">
      {attributes("instance_attributes", agent, parameters)}
      <operations><op id="{agent}-monitor" name="monitor" interval="30"/></operations>
    </primitive>"""


def group() -> str:
    """The address comes last, so that clients get no errors. nfs_ip would need it earlier."""
    services = [primitive(part.split()[0],
                          dict(re.findall(r"ocf_param +(?!nfs_ip)(\w+)=(.*)", part)))
                for part in RECIPE.split("ocf:heartbeat:")[1:]]
    return "".join([
        primitive("Filesystem", {"device": DEVICE, "directory": DIRECTORY, "fstype": "ext4"}),
        *services, primitive("IPaddr2", {"ip": ADDRESS, "cidr_netmask": 24})])


class Pacemaker(Server):
    packages = (*extra.NFS, "corosync", "pacemaker", "pacemaker-cli-utils", "sbd", "dbus", "psmisc")

    def __init__(self, lab: testbed.Lab) -> None:
        self.client = pacemaker.start(lab, (), PACKAGED_WATCHDOG_S)
        self.heir, self.victim = (node for node in lab.nodes if node is not self.client)

    @classmethod
    def stage(cls, lab: testbed.Lab, ours: str) -> str:
        return extra.stage(cls.packages,
                           "systemctl disable corosync pacemaker; systemctl enable sbd")

    def serve(self) -> None:
        fencing = {"stonith-enabled": "true", "stonith-watchdog-timeout": 2 * PACKAGED_WATCHDOG_S}
        self.victim.run(f"{MKFS} {DEVICE}", SETUP_S)
        mark = self.victim.journal.mark()
        self.client.run("cibadmin --modify --xml-pipe", SETUP_S, stdin=f"""<configuration>
          <crm_config>{attributes("cluster_property_set", "bench", fencing)}</crm_config>
          <op_defaults>{attributes("meta_attributes", "ops", {"timeout": 180})}</op_defaults>
          <resources><group id="nfs">{group()}</group></resources>
          <constraints>
            <rsc_location id="victim" rsc="nfs" node="{self.victim}" score="100"/>
            <rsc_location id="client" rsc="nfs" node="{self.client}" score="-INFINITY"
                          resource-discovery="never"/>
          </constraints>
        </configuration>""".encode())
        if not self.victim.journal.wait("start operation for IPaddr2.*: ok", 2 * SETUP_S, mark):
            raise LabError(f"pacemaker does not start the server on {self.victim}")
