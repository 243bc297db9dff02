# SPDX-License-Identifier: GPL-2.0-or-later
"""Three nodes that share no subnet.  The machine qs routes IPv4 on data and IPv6 on hb0, and no
frame passes from one node to another."""
import functools
import json
import time

from lab import cluster, testbed
from pair import WEB, check

FLUSH = "for n in 0 1 2; do ip address flush dev eth$n scope global; done\n"
NODE = FLUSH + """sysctl -qw net.ipv4.conf.all.rp_filter=1
ip address add 10.0.{n}.1/24 dev eth0
ip route add 10.0.0.0/16 via 10.0.{n}.254
ip address add fd01:{n}::1/64 dev eth1 nodad
ip route add fd01::/16 via fd01:{n}::fe
"""
UNIT = ("[Unit]\nDefaultDependencies=no\nBefore=sysinit.target\n[Service]\nType=oneshot\n"
        "ExecStart=sh -e /etc/room\n[Install]\nWantedBy=sysinit.target\n")
ROUTER = {
    4: "sysctl -w net.ipv4.ip_forward=1 net.ipv4.conf.all.send_redirects=0 "
       "net.ipv4.conf.eth0.send_redirects=0 && "
       "for n in 1 2 3; do ip address add 10.0.$n.254/24 dev eth0; done",
    6: "sysctl -w net.ipv6.conf.all.forwarding=1 && "
       "for n in 1 2 3; do ip address add fd01:$n::fe/64 dev eth1 nodad; done"}
# A router with one port would send the nodes to each other.
NO_REDIRECTS = "sysctl -qw net.ipv6.conf.eth1.accept_redirects=0\n"
OUTAGE_S = 10


class Routed:
    def __init__(self, lab):
        self.lab, self.router = lab, lab[testbed.QS]
        self.cluster = cluster.Cluster(lab, "", {})

    def _prepare(self):
        first = self.lab.nodes[0]
        key = first.run("mkdir -p /root/.ssh && cd /root/.ssh && "
                        "echo StrictHostKeyChecking no >config && "
                        "ssh-keygen -q -t ed25519 -N '' -f id_ed25519 && cat id_ed25519.pub").out
        hosts = "".join(f"10.0.{node.index}.1 {node}\n" for node in self.lab.nodes)
        for node in self.lab.nodes:
            for path, text in (("/etc/room", NO_REDIRECTS + NODE.format(n=node.index)),
                               ("/etc/systemd/system/room.service", UNIT),
                               ("/etc/hosts", "127.0.0.1 localhost\n" + hosts),
                               ("/etc/tocsin/own-disks", cluster.OWN_DISKS),
                               ("/root/.ssh/authorized_keys", key)):
                node.put(text.encode(), path)
            node.run("systemctl enable --now room && systemctl start ssh.socket", timeout=120)

    def deploy(self):
        first = self.lab.nodes[0]
        self.lab.networks.partition(*((node.name,) for node in self.lab.nodes))
        self.lab.start()
        self.router.run(" && ".join(ROUTER.values()))
        self._prepare()
        first.run("cmdeploycl -n node1 -n node2 -n node3", timeout=600)
        self.cluster.wait_members(self.lab.nodes)
        text = first.run("cmgetconf").out
        check(text.count(" HEARTBEAT_IP ") == 6, text)

    def _served(self, among=None, other_than=None):
        owner = self.cluster.wait_owner(WEB, among, other_than, every=1)
        self.router.run(f"ping -c 1 -w 20 10.0.{owner.index}.80")
        return owner

    def package(self):
        addresses = " ".join(f"--address 10.0.{node.index}.80" for node in self.lab.nodes)
        self.lab.nodes[0].run(f"cmmakepkg -n {WEB} --command '/bin/sleep 9999' {addresses} | "
                              "cmapplyconf -f -P - && cmdo sync", timeout=120)
        self._served()

    def _lives(self):
        """What a reset or a restart would change."""
        return [(node.boot(), node.run("pidof cmcld; pgrep -fx '/bin/sleep 9999'", check=False).out)
                for node in self.lab.nodes]

    def restart_router(self, family):
        """The nodes must find the router anew from behind their gates."""
        owner, before = self._served(), self._lives()
        check(self.cluster.mode(owner) == "purge", json.dumps(self.cluster.status(owner)))
        events = f"/sys/fs/cgroup/system.slice/*/pkg-{WEB}/cgroup.events"
        self.router.power_off()
        self.lab.wait("the freeze", lambda: "frozen 1" in owner.run(f"cat {events}").out, 60, 1)
        time.sleep(OUTAGE_S)
        for node in self.lab.nodes:
            node.run("ip neighbour flush all")
        self.router.power_on()
        self.router.wait_ready()
        self.router.run(ROUTER[family])
        self.lab.wait("the thaw", lambda: "frozen 0" in owner.run(f"cat {events}").out, 120, 1)
        self.cluster.wait_members(self.lab.nodes)
        self.router.run(ROUTER[6 if family == 4 else 4])
        check(self._served() is owner, "the package has moved")
        after = self._lives()
        check(after == before, f"something has restarted: {before} became {after}")

    def _others(self, node):
        return [other for other in self.lab.nodes if other is not node]

    def power_off(self):
        owner = self._served()
        owner.power_off()
        self._served(self._others(owner), owner)
        owner.power_on()
        owner.wait_ready()
        self.cluster.wait_members(self.lab.nodes)

    def panic(self):
        owner = self._served()
        owner.start("echo c >/proc/sysrq-trigger")
        self._served(self._others(owner), owner)
        for node in self._others(owner):
            node.run(f"dmesg | grep '{owner} says that it goes down'")


STEPS = (
    ("one command deploys three nodes in three subnets", Routed.deploy),
    ("a package gets the address of its node's subnet", Routed.package),
    *((f"the router restarts, IPv{family} first: no reset and no restart",
       functools.partial(Routed.restart_router, family=family)) for family in ROUTER),
    ("the package's node loses its power, is taken over, and joins again", Routed.power_off),
    ("the last words of a panic cross the router", Routed.panic),
)


def run(steps, results, stage):
    config = testbed.Config(cpus=1, kdump=False, append="crash_kexec_post_notifiers")
    with testbed.Lab(results, nodes=3, stage=stage, config=config) as lab:
        routed = Routed(lab)
        for name, method in STEPS:
            steps.run(name, functools.partial(method, routed), True)
