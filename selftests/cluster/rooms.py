# SPDX-License-Identifier: GPL-2.0-or-later
"""Heartbeat subnets with the host as their router, for containers.

On hb0 the nodes are in two rooms, and on hb1 each has a subnet of its own.
"""
import pathlib
import shutil

from lab import container, network

NETS = ("hb0", "hb1")
# Also at each boot, and after a node has lost its disk.
UNIT = ("Type=oneshot\nExecStart=ip -batch /mnt/shared/rooms/%H\n[Unit]\nDefaultDependencies=no\n"
        "Before=sysinit.target\nConditionPathExists=/mnt/shared/rooms/%H\n"
        "[Install]\nWantedBy=sysinit.target")


def _range(net):
    return f"10.{10 + network.NETWORKS.index(net)}"


def address(net, index, host=None):
    """That of a node, or of another host in its subnet."""
    return f"{_range(net)}.{2 - index % 2 if net == 'hb0' else index}.{host or index}"


def _directory():
    return pathlib.Path(container.shared(), "rooms")


def build(networks, nodes):
    _directory().mkdir()
    for node in nodes:
        lines = ""
        for net in NETS:
            own, router = address(net, node.index), address(net, node.index, network.CLIENT_INDEX)
            networks.route(node.name, net, own, router)
            lines += (f"address add {own}/24 dev eth{network.NETWORKS.index(net)}\n"
                      f"route add {_range(net)}.0.0/16 via {router}\n")
        (_directory() / node.name).write_text(lines)
        node.run("systemctl start rooms")


def remove(networks):
    shutil.rmtree(_directory(), ignore_errors=True)
    networks.end_routing()
