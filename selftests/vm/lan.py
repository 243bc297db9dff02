# SPDX-License-Identifier: GPL-2.0-or-later
"""The network manager: steps for the two nodes of packages.py, or on a cluster of their own.

The client network has a standby interface, carries heartbeats, and is polled.
"""
import contextlib
import socket
import threading
import time

from demo import demo as demos
from lab import cluster as clusters
from lab import network, testbed
from pair import check

SUBNET, ADDRESS, PORT = "192.168.10.0", "192.168.10.90", 7007
PRIMARY, STANDBY = "data", "data" + network.STANDBY
GATEWAY = network.address("data", network.CLIENT_INDEX)
PATIENCE_S = 60
PACKAGES = {"lan.pkg": f"""package_name lan
auto_run no
monitored_subnet {SUBNET}
ip_subnet {SUBNET}
ip_address {ADDRESS}
ip_tickle yes
service_name echo
service_cmd "/bin/busybox nc -ll -p {PORT} -e /bin/cat"
"""}


def cluster_file(text):
    text = text.replace("STATIONARY_IP", "HEARTBEAT_IP")
    text = text.replace("  NETWORK_INTERFACE eth1", "  NETWORK_INTERFACE eth3\n"
                        "  NETWORK_INTERFACE eth1")
    return (f"{text}NETWORK_POLLING_INTERVAL 1s\n"
            f"SUBNET {SUBNET}\n  IP_MONITOR ON\n  POLLING_TARGET {GATEWAY}\n")


class Client(threading.Thread):
    """Has a byte echoed ten times a second, and prints its longest wait at the end.

    With same_connection a connection that breaks fails the step.
    """

    def __init__(self, lab, what, same_connection):
        super().__init__(daemon=True)
        self.lab, self.what, self.same_connection = lab, what, same_connection
        self.answers = []
        self.error = None
        self.done = threading.Event()

    def run(self):
        while not self.error and not self.done.wait(0.1):
            try:
                self._talk()
            except OSError as err:
                if self.same_connection and self.answers:
                    self.error = err

    def _talk(self):
        with socket.create_connection((ADDRESS, PORT), timeout=0.5) as connection:
            connection.settimeout(PATIENCE_S if self.same_connection else 1)
            while not self.done.is_set():
                connection.sendall(b"x")
                if connection.recv(1) != b"x":
                    raise ConnectionError("closed by the service")
                self.answers.append(time.monotonic())
                self.done.wait(0.1)

    def served(self):
        count = len(self.answers) + 1
        self.lab.wait("an answer for the client",
                      lambda: self.error or len(self.answers) > count, PATIENCE_S, every=0.05)
        check(not self.error, f"the client's connection broke: {self.error}")

    def __enter__(self):
        self.start()
        self.served()
        return self

    def __exit__(self, failure, *_):
        try:
            if not failure:
                self.served()
                outage = max(b - a for a, b in zip(self.answers, self.answers[1:]))
                print(f"# {self.what}: the client's longest wait was {outage:.2f} s", flush=True)
        finally:
            self.done.set()


def wait_lines(lab, reader, *wanted):
    """Until cmviewcl on this node prints all these lines."""
    lab.wait(f"{reader} to print {wanted}", lambda: set(wanted) <= set(
        reader.run("cmviewcl -v -f line").out.splitlines()), PATIENCE_S)


def wait_well(lab, cluster):
    def is_well(node):
        return (all(one["status"] == "up" and "moved_to" not in one
                    for one in node["interfaces"] + node["standbys"])
                and node["standbys"][0]["covers"] == ["eth0"])

    def all_well():
        status = cluster.status(lab.nodes[0])
        return status and all(map(is_well, status["nodes"]))
    lab.wait("all interfaces to be up and at home", all_well, PATIENCE_S)


def roles(lab, cluster):
    """The package's node and the other one, once the network is whole."""
    wait_well(lab, cluster)
    owner = cluster.wait_owner("lan")
    return owner, next(node for node in lab.nodes if node is not owner)


def plug(node, is_up, cables=(STANDBY, PRIMARY)):
    for cable in cables:
        node.link(cable, is_up)


def history(cluster, node):
    """Changes when a package is started, or the membership changes."""
    status = cluster.status(node)
    return status["cluster"]["epoch"], [(p["node"], p["run"], p["state"])
                                        for p in status["packages"] if p["name"] == "lan"]


def interface_lost(lab, cluster, meanwhile=lambda: None):
    lab.nodes[0].run("cmmodpkg -e lan")
    owner, other = roles(lab, cluster)
    before = history(cluster, other)
    with Client(lab, "interface lost beside a standby, and back", True) as client:
        owner.link(PRIMARY, False)
        try:
            client.served()
            wait_lines(lab, other, f"node:{owner}|interface:eth0|status=down",
                       f"node:{owner}|interface:eth3|carries=eth0",
                       f"node:{owner}|subnet:{SUBNET}|status=up")
            meanwhile()
        finally:
            owner.link(PRIMARY, True)
        wait_well(lab, cluster)
    check(history(cluster, other) == before, "the package or the membership has changed")


def one_node_cut(lab, cluster):
    owner, other = roles(lab, cluster)
    try:
        with Client(lab, "client network of one node cut", False):
            plug(owner, False)
            cluster.wait_owner("lan", among=[other], other_than=owner)
    finally:
        plug(owner, True, (PRIMARY, STANDBY))
    told = f"subnet {SUBNET} is down (eth"
    lab.wait(f"cmwhy to say: {told}",
             lambda: told in " ".join(other.run("cmwhy -v lan").out.split()), PATIENCE_S)


def all_nodes_cut(lab, cluster):
    """The package's node notices at once, the other only by its polls."""
    owner, other = roles(lab, cluster)
    before = history(cluster, other)
    with Client(lab, "client network of all nodes cut until both had noticed", False):
        faults = lab.networks.cut(str(other), network.CLIENT, ["data"])
        plug(owner, False)
        try:
            wait_lines(lab, other, *(f"node:{n}|subnet:{SUBNET}|status=down" for n in lab.nodes))
        finally:
            plug(owner, True, (PRIMARY, STANDBY))
            lab.networks.remove(*faults)
        wait_well(lab, cluster)
    check(history(cluster, other) == before, "the package or the membership has changed")


def target_lost(lab, cluster):
    owner, other = roles(lab, cluster)
    try:
        with Client(lab, "one node reaches no target, though it has its links", False):
            lab.networks.cut(str(owner), network.CLIENT, ["data"])
            cluster.wait_owner("lan", among=[other], other_than=owner)
        wait_lines(lab, other, f"node:{owner}|interface:eth0|why=no answer to polls")
    finally:
        lab.networks.heal()


def rehearsal(lab, cluster):
    owner, other = roles(lab, cluster)
    with Client(lab, "cmmodnet -d and -e", True) as client:
        said = owner.run("cmmodnet -v -d eth0").out
        check("its addresses are on eth3" in said, said)
        client.served()
        owner.run("cmgetconf /run/lan.ascii && cmcheckconf -C /run/lan.ascii && "
                  f"ip address show eth3 | grep {ADDRESS}", timeout=120)
        table = other.run("cmviewcl -v").out
        check("Carries: eth0" in table and "disabled by cmmodnet" in table, table)
        said = owner.run("cmmodnet -v -e eth0").out
        check(said == "eth0: up\n", said)
    owner.run("cmmodnet -d eth9 2>&1 | grep 'no NETWORK_INTERFACE'")


def only_heartbeat_path(lab, cluster):
    count = "journalctl -b -o cat | grep -c what=peer-silent || :"
    owner, other = roles(lab, cluster)
    before = history(cluster, other), other.run(count).out
    try:
        plug(owner, False, ("hb0", "hb1", PRIMARY))
        time.sleep(2 * demos.MEMBER_TIMEOUT_MS / 1000)    # what must not happen takes so long
        wait_lines(lab, other, f"node:{owner}|interface:eth3|carries=eth0")
    finally:
        plug(owner, True, ("hb0", "hb1", PRIMARY))
    check((history(cluster, other), other.run(count).out) == before, f"{owner} was suspected")


def bond_and_vlan(lab, cluster):
    """The standby becomes a bond of its former self, and then a VLAN on that."""
    owner, other = roles(lab, cluster)
    line = f"node:{owner}|interface:eth3|"
    owner.run("ip link set eth3 down && ip link set eth3 name port && "
              "ip link add eth3 type bond mode active-backup miimon 100 && "
              "ip link set port master eth3")
    try:
        interface_lost(lab, cluster)
        owner.run("ip link del eth3 && ip link set port up && "
                  "ip link add link port name eth3 type vlan id 7")
        lab.wait("a standby in another VLAN to cover nothing",
                 lambda: "Covers: nothing" in other.run("cmviewcl -v").out, PATIENCE_S)
        owner.link(STANDBY, False)
        wait_lines(lab, other, line + "why=no link")
    finally:
        owner.link(STANDBY, True)
        owner.run("ip link del eth3; ip link set port down && ip link set port name eth3")
    wait_well(lab, cluster)


def stacked_devices(lab, cluster):
    """The standby becomes a VLAN on a bridge, which has a guest and a bond of two ports."""
    owner, other = roles(lab, cluster)
    before = history(cluster, other)
    line = f"node:{owner}|interface:eth3|"
    owner.run("set -e; ip link set eth3 down; ip link set eth3 name port; "
              "ip link add br9 up type bridge; ip link add second type veth peer name switch; "
              "ip link add bond9 up master br9 type bond mode active-backup miimon 100; "
              "ip link set port master bond9; ip link set second master bond9; "
              "ip link add vm up master br9 type veth peer name guest; ip link set guest up; "
              "ip link set switch up; ip link add link br9 name eth3 type vlan id 7", timeout=120)
    try:
        owner.link(STANDBY, False)
        wait_lines(lab, other, line + "dead_port=port", line + "status=up")
        other.run(f"cmviewcl -v | grep 'Port port is down on {owner}'")
        owner.run("ip link set switch down")
        wait_lines(lab, other, line + "why=no uplink")
        owner.link(STANDBY, True)
        wait_lines(lab, other, line + "dead_port=second", line + "status=up")
    finally:
        owner.link(STANDBY, True)
        owner.run("for name in eth3 br9 bond9 vm second; do ip link del $name; done; "
                  "ip link set port down && ip link set port name eth3")
    wait_well(lab, cluster)
    check(history(cluster, other) == before, "the package or the membership has changed")


def idle_client(lab, cluster):
    owner, other = roles(lab, cluster)
    with socket.create_connection((ADDRESS, PORT), timeout=2 * PATIENCE_S) as connection:
        time.sleep(5)    # the other node shows no sign that it has the list
        try:
            plug(owner, False)
            with contextlib.suppress(ConnectionResetError):
                check(False, f"the client got {connection.recv(1)!r} instead of a reset")
            cluster.wait_owner("lan", among=[other], other_than=owner)
        finally:
            plug(owner, True, (PRIMARY, STANDBY))


def under_networkd(lab, cluster):
    """By default it drops addresses and routes with the carrier, and adds them again with it."""
    owner, _ = roles(lab, cluster)
    own = network.address("data", owner.index)
    owner.put(f"[Match]\nName=eth0\n[Network]\nAddress={own}/24\nGateway={GATEWAY}\n"
              "LinkLocalAddressing=no\n".encode(), "/etc/systemd/network/00-lan.network")
    owner.run("systemctl unmask systemd-networkd systemd-networkd.socket && "
              "systemctl restart systemd-networkd", timeout=120)

    def wait_route(name):
        lab.wait(f"the only default route to use {name}", lambda: owner.run(
            "ip route show default | cut -d' ' -f5").out == f"{name}\n", PATIENCE_S)
    wait_route("eth0")
    for _ in range(2):
        interface_lost(lab, cluster, lambda: wait_route("eth3"))
        wait_route("eth0")
    all_nodes_cut(lab, cluster)


STEPS = [
    ("an interface is lost beside a standby: an open connection goes on", interface_lost),
    ("the client network of one node is cut: the package moves, cmwhy says why", one_node_cut),
    ("the client network of all nodes is cut: the package stays", all_nodes_cut),
]
FULL_STEPS = STEPS + [
    ("the IP monitor finds a fault behind a good link: the package moves", target_lost),
    ("cmmodnet rehearses the loss of an interface", rehearsal),
    ("the only heartbeat path moves to the standby: nobody is suspected", only_heartbeat_path),
    ("a bond and a VLAN as standby", bond_and_vlan),
    ("a VLAN on a bridge on a bond: a dead port is shown, and a lost uplink", stacked_devices),
    ("the new node resets the connection of an idle client", idle_client),
    ("failover and failback while systemd-networkd manages the primary", under_networkd),
]


def run(steps, results, stage):
    config = testbed.Config(standby=("data",))
    with testbed.Lab(results, nodes=2, stage=stage, config=config) as lab:
        cluster = clusters.Cluster(lab, cluster_file(demos.cluster_file(lab)), PACKAGES)
        lab.start()
        cluster.configure()
        cluster.start()
        cluster.wait_members(lab.nodes)
        for title, step in STEPS:
            steps.run(title, lambda s=step: s(lab, cluster))
