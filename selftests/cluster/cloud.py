# SPDX-License-Identifier: GPL-2.0-or-later
"""The network data as in Azure or Google Cloud, with the host as its fabric and load balancer.

All of it stays in the sandbox.  The network passes no broadcast and ignores gratuitous ARP.  The
gateway has the subnet's first address, and answers no ping.  The balancer sends the packets for the
package's address, unchanged, to the node that accepts its probe.

Azure: a node has a /24, and one hardware address answers ARP for every address.  The probe goes to
the node's address (assumed).  After "Azure Virtual Network FAQ" and "Azure Load Balancer Floating
IP configuration".

Google Cloud: a node has a /32 with a route to the gateway, and a local route for the balancer's
address, as the guest agent adds it.  ARP is answered for the gateway and the balancer, and the
probe goes to the balancer's address (both assumed).  After "Advanced VPC concepts", "Internal
passthrough Network Load Balancer overview" and the guest agent's addresses.go.

Azure's hardware address and Google's routes are from output that their users have published.  Left
out are DHCP, IPv6, the clouds' adapters and firewalls, the balancers' delays, and the pause of a
whole machine.  The real kernel module is not tested with /32 addresses.
"""
import contextlib
import socket
import subprocess
import threading

from lab import network, testbed

import recipes
import staging

NET = "data"
GATEWAY, FRONT, PROBE_PORT = "192.168.10.1", "192.168.10.80", 61000
PROBE_S = 0.5
MACS = {"azure": "12:34:56:78:9a:bc", "google": "42:01:c0:a8:0a:01"}
NOBODY = "02:00:00:00:00:00"
ARP = 0x806
PAGE = staging.TOP / "Documentation/admin-guide/platforms.rst"
UNIT = ("[Unit]\nDefaultDependencies=no\nBefore=sysinit.target\n[Service]\nType=oneshot\n"
        "ExecStart=sh -e /etc/cloud.sh\n[Install]\nWantedBy=sysinit.target\n")
# The ledger keeps its way on eth2, but that is no subnet any more.
MACHINE = """for n in 0 1 2; do ip address flush dev eth$n; done
sysctl -qw net.ipv4.conf.all.rp_filter=1
ip link set eth1 down
ip address add 192.168.12.{index}/32 dev eth2
ip route add 192.168.12.254 dev eth2
"""
FIRMWARE = {"azure": {"sys_vendor": "Microsoft Corporation", "product_name": "Virtual Machine",
                      "chassis_asset_tag": "7783-7084-3265-9085-8269-3286-77"},
            "google": {"sys_vendor": "Google", "product_name": "Google Compute Engine"}}
# Nothing can be created in sysfs, so /sys/class is put together again.
CLASSES = """for class in /sys/class/*; do
    mkdir -p /run$class
    [ $class = /sys/class/dmi ] || mount --rbind $class /run$class
done
mkdir -p /run/sys/class/dmi/id
mount --rbind /run/sys/class /sys/class
"""


def address(machine):
    """The gateway has the first address of the subnet."""
    return network.address(NET, machine.index + 10 * (machine.name != testbed.QS))


def package(kind):
    """The command of the manual that creates the package there."""
    agent = {"azure": "azure-lb", "google": "gcp-ilb"}[kind]
    (_, text), = (one for one in recipes.commands(PAGE.read_text()) if "azure-lb" in one[1])
    return text.replace("azure-lb", agent)


def _run(*argv):
    subprocess.run(argv, check=True)


class Cloud:
    def __init__(self, world, kind):
        self.kind, self.nodes = kind, world.nodes
        self.machines = [*world.nodes, world[testbed.QS]]
        self._ended = threading.Event()
        with contextlib.ExitStack() as undo:
            self._fabric(world.lab.networks, undo)
            for work in (self._answer, self._balance):
                thread = threading.Thread(target=work, daemon=True)
                thread.start()
                undo.callback(thread.join)
            undo.callback(self._ended.set)
            for machine in self.machines:
                self._install(machine)
            self.close = undo.pop_all().close

    def _fabric(self, networks, undo):
        """No frame passes from one machine to another: the host routes, and sends no ARP."""
        undo.callback(network.batch, [
            f"link set {NET} address {network.mac(NET, network.CLIENT_INDEX)}",
            f"address replace {network.address(NET, network.CLIENT_INDEX)}/24 dev {NET}",
            f"neighbour flush dev {NET} nud all"])
        undo.callback(networks.end_routing)
        network.batch([f"link set {NET} address {MACS[self.kind]}"])
        for machine in self.machines:
            own, number = address(machine), machine.index
            networks.route(machine.name, NET, own, GATEWAY)
            network.batch([f"neighbour replace {own} dev {NET} lladdr {network.mac(NET, number)}",
                           f"route replace {FRONT} via {own} table {number}",
                           f"rule add fwmark {number} table {number}"])
            undo.callback(network.batch, [f"rule del fwmark {number} table {number}"])
        network.set_ipv4(NET, "arp_ignore", 8)
        undo.callback(network.set_ipv4, NET, "arp_ignore", 0)
        ports = ", ".join(f'"{network.tap(machine.name, NET)}"' for machine in self.machines)
        _run("nft", f"""table bridge cloud {{
            chain forward {{ type filter hook forward priority 0; iifname {{ {ports} }} drop; }}
            chain input {{ type filter hook input priority 0
                           ip daddr {GATEWAY} icmp type echo-request drop; }}
            }}""")
        undo.callback(_run, "nft", "delete table bridge cloud")

    def _install(self, machine):
        own, script = address(machine), MACHINE.format(index=machine.index)
        if self.kind == "azure":
            script += f"ip address add {own}/24 dev eth0\n"
        else:
            script += f"ip address add {own}/32 dev eth0\nip route add {GATEWAY} dev eth0\n"
        if self.kind == "google" and machine in self.nodes:
            script += f"ip route add to local {FRONT}/32 scope host dev eth0 proto 66\n"
        script += f"ip route add default via {GATEWAY} src {own}\n"
        script += CLASSES + "".join(f"echo {text} >/sys/class/dmi/id/{name}\n"
                                    for name, text in FIRMWARE[self.kind].items())
        hosts = "".join(f"{address(one)} {one.name}\n" for one in self.machines)
        for path, text in (("cloud.sh", script), ("systemd/system/cloud.service", UNIT),
                           ("hosts", "127.0.0.1 localhost\n" + hosts)):
            machine.run(f"cat >/etc/{path}", stdin=text.encode())
        machine.run("systemctl enable --now cloud && { [ -d /mnt/shared ] || sync; }")

    def _answer(self):
        """For Google it assumes the worst: an answer for the balancer, and none for a machine."""
        mac = bytes.fromhex(MACS[self.kind].replace(":", ""))
        with socket.socket(socket.AF_PACKET, socket.SOCK_RAW) as link:
            link.bind((NET, ARP))
            link.settimeout(PROBE_S)
            while not self._ended.is_set():
                with contextlib.suppress(OSError):
                    frame = link.recv(99)
                    asker, wanted = frame[22:32], frame[38:42]
                    if frame[21] == 1 and asker[6:] != wanted and (
                            self.kind == "azure" or socket.inet_ntoa(wanted) in (GATEWAY, FRONT)):
                        link.send(asker[:6] + mac + frame[12:21] + b"\2" + mac + wanted + asker)

    def _is_healthy(self, node):
        with socket.socket() as probe:
            probe.settimeout(PROBE_S)
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_MARK, node.index)
            target = FRONT if self.kind == "google" else address(node)
            return not probe.connect_ex((target, PROBE_PORT))

    def _balance(self):
        """Packets keep their destination, and go to a node that answers the probe."""
        former = None
        while not self._ended.wait(PROBE_S):
            mac = next((network.mac(NET, node.index) for node in self.nodes
                        if self._is_healthy(node)), NOBODY)
            if mac != former:
                network.batch([f"neighbour replace {FRONT} dev {NET} lladdr {mac}"])
            former = mac
