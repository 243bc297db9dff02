# SPDX-License-Identifier: GPL-2.0-or-later
"""The cluster of make try, set up as getting-started.rst describes."""
import os
import re
import socket
import threading
from typing import Any

from lab import cluster, network, testbed
from lab.errors import LabError
from lab.node import Node

from . import controls, forward, progress, shell

PAGE_PORT = 5303
SETUP_S = 600
DEPLOY = "cmdeploycl -n node1 -n node2 -n node3"
EXAMPLES = "/usr/share/doc/tocsin/examples"
SUGGESTIONS = (
    ("cmviewcl", "show the nodes, and package web"),
    ("wget -qO- 192.168.10.80/where.txt", "ask web which node it runs on"),
    ("lab off node2", "pull the power cord of that node"),
    ("cmwhy", "ask what happened, and why"),
    ("lab on node2", "the node boots and joins again"),
    ("lab cut", "cut the switch: the nodes freeze and wait"),
    ("lab heal", "the switch is back: web goes on"),
    ("cmapplyconf --restart --edit web", "edit web in vi, say its service_restart"),
    ("cmmovepkg -n node1 web", "move web by hand"),
    ("exit", "remove the cluster (so does Ctrl-])"),
)

MAKE_KEY = """set -e
mkdir -p /root/.ssh && cd /root/.ssh
echo StrictHostKeyChecking accept-new >config
ssh-keygen -q -t ed25519 -N '' -f id_ed25519
cp id_ed25519.pub authorized_keys
tar -c -C /root .ssh | base64
"""
PREPARE_NODE = f"""set -e
base64 -d | tar -xm -C /root
printf '{cluster.OWN_DISKS}' >/etc/tocsin/own-disks
install {EXAMPLES}/web.sh /etc/tocsin
for name in vi less wget; do ln -s /bin/busybox /usr/local/bin/$name; done
systemctl enable --no-reload ssh.socket
systemctl start ssh.socket
"""
# web starts on node2, so that the first power failure spares the shell.  The role gives the
# page its buttons.
ADD_PACKAGE = f"""set -e
cd /root
sed '/^node_name/ {{ s/n1$/node2/; s/n2$/node3/; s/n3$/node1/; }}' {EXAMPLES}/web.pkg >web.pkg
cmgetconf >cluster.ascii
echo "USER_NAME admin
USER_HOST {network.address("data", network.CLIENT_INDEX)}
USER_ROLE FULL_ADMIN" >>cluster.ascii
cmapplyconf -f -C cluster.ascii -P web.pkg
"""


class Machine(Node):
    """A node with two more virtio ports, for shell.py and controls.py."""
    SOCKETS = (*Node.SOCKETS, "terminal", "lab")

    def power_on(self) -> None:
        super().power_on()
        threading.Thread(target=controls.serve, args=(self.lab, self.sockets["lab"]),
                         daemon=True).start()

    def _argv(self, fds: dict[str, int]) -> list[str]:
        return [*super()._argv(fds), "-device", "virtconsole,chardev=terminal",
                "-device", "virtserialport,chardev=lab,name=lab"]


def _prepare(lab: Any) -> None:
    progress.say("allowing root's ssh between the machines")
    keys = lab.nodes[0].run(MAKE_KEY, SETUP_S).out.encode()
    for node in lab.nodes:
        node.run(PREPARE_NODE, SETUP_S, stdin=keys)
        node.put(os.path.join(os.path.dirname(__file__), "node-lab"), "/usr/local/bin/lab", 0o755)


def _deploy(node: Any) -> str:
    """Returns the page's token."""
    command = node.start(f"{DEPLOY} 2>&1")

    def last_line() -> str:
        return str(command.output().strip().rpartition("\n")[2][:80] or "starting")

    with progress.step(f"{node}# {DEPLOY}", last_line):
        done = command.wait(SETUP_S)
    token = re.search(r"token: (\w+)", done.out)
    if not done or not token:
        raise LabError(f"cmdeploycl failed:\n{done.out}")
    return token[1]


def _add_package(lab: Any) -> None:
    with progress.step(f"{lab.nodes[0]}# cmapplyconf -P web.pkg", lambda: "waiting for web"):
        lab.nodes[0].run(ADD_PACKAGE, SETUP_S)
        cluster.Cluster(lab, "", {}).wait_owner("web", every=1)
        for node in lab.nodes:
            node.run("sync")    # the user is about to pull power cords


def run(results: str, stage: str, listener: socket.socket) -> None:
    """Holds the cluster until the user leaves the shell.  The listener serves the page."""
    with testbed.Lab(results, quorum=False, stage=stage, machine=Machine) as lab:
        progress.boot(lab)
        _prepare(lab)
        token = _deploy(lab.nodes[0])
        _add_package(lab)
        forward.start(listener, lab.nodes, PAGE_PORT)
        address, port = listener.getsockname()
        welcome = (f"\nThe cluster's page is https://{address}:{port}/ (self-signed certificate)\n"
                   f"  user:  admin\n  token: {token}\n\n"
                   "Ten things to try (\"cat /etc/motd\" shows this text again):\n"
                   + "".join(f"  {command:34} # {text}\n" for command, text in SUGGESTIONS))
        for node in lab.nodes:
            node.run("cat >/etc/motd && sync", stdin=welcome.encode())
        print(welcome, flush=True)
        shell.run(lab)
