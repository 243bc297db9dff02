# SPDX-License-Identifier: GPL-2.0-or-later
"""What the database benchmark needs of a cluster manager."""
import abc

from lab import image, network, testbed
from lab.node import Node

BIN = f"/usr/lib/postgresql/{image.POSTGRESQL}/bin"
SETTINGS = f"/etc/postgresql/{image.POSTGRESQL}/main"
DATA = f"/var/lib/postgresql/{image.POSTGRESQL}/main"
AS_OWNER = "setpriv --reuid postgres --regid postgres --init-groups --reset-env"
ADDRESS = network.address("data", 81)
TRUST = f"host all postgres {network.address('data', network.CLIENT_INDEX)}/32 trust"


def address(node: Node) -> str:
    return str(network.address("data", node.index))


class Contender(abc.ABC):
    """One manager of a primary and two replicas.  The victim has the primary, and is not the node
    that coordinates the cluster."""
    name: str
    software = "rivals"     # contenders with the same software share one boot
    packages: str           # of Debian, for their versions
    cycle_s = 2.0           # of its periodic work; the power fails anywhere in it
    victim: Node

    @abc.abstractmethod
    def form(self, lab: testbed.Lab) -> None:
        """Makes a cluster of freshly booted nodes, whose servers trust the client."""

    @abc.abstractmethod
    def is_ready(self, survivor: Node) -> bool:
        """Would the manager promote either replica?"""

    def hosts(self, nodes: list[Node]) -> list[str]:
        """Where a client looks for the primary, if it is among these nodes."""
        return [ADDRESS]

    def version(self) -> str:
        said = self.victim.run("dpkg-query -Wf '${Package} ${source:Upstream-Version}\\n' "
                               f"{self.packages} postgresql-{image.POSTGRESQL}")
        return ", ".join(said.out.splitlines())
