# SPDX-License-Identifier: GPL-2.0-or-later
"""Each single fault on each role of three clusters, and of a replicated PostgreSQL.
A cell is named CLUSTER.ROLE.FAULT."""
import dataclasses
import re
import zlib

import dbclient
import sweep_recovery

CLUSTERS = {"server": "node1 node2 qs", "lun": "node1 node2 lun", "three": "node1 node2 node3",
            "database": "node1 node2 qs"}
# The faulty machine, and the package's nodes in their order.  node1 is the coordinator.
ROLES = {
    "server.owner": ("node2", "21"), "server.standby": ("node2", "12"),
    "server.coordinator": ("node1", "21"), "server.arbiter": ("qs", "12"),
    "lun.owner": ("node2", "21"), "lun.standby": ("node2", "12"),
    "lun.coordinator": ("node1", "12"), "lun.arbiter": ("lun", "12"),
    "three.owner": ("node2", "231"), "three.standby": ("node3", "231"),
    "three.coordinator": ("node1", "231"),
}
NODES = r".*\.(owner|standby|coordinator)"
MACHINES = NODES + "|server.arbiter"
BUSY = r".*\.owner|lun.coordinator"
IDLE = r".*\.standby|server.coordinator"
SIGNAL = "must {x}# systemctl kill --kill-whom=main -s "
BRIDGE = ("ip link add br0 type bridge && ip link add vm0 type veth peer name guest && "
          "ip link set guest up && ip link set vm0 address fe:00:00:00:00:0{n} master br0 up && "
          "ip address flush eth0 && ip link set eth0 master br0 && "
          "ip address add 192.168.10.{n}/24 dev br0 && ip link set br0 up")
ROUTE = ("ip route add default via 192.168.10.254 && "
         "systemctl --no-reload add-wants sysinit.target route.service")


@dataclasses.dataclass
class Fault:
    """In the steps {x} is the machine, {n} its number, {nodes} the other nodes, {all} those with
    the server.  watch: for how many seconds the client must be served in a row.
    stays: false if the cluster's reaction ends the fault, so that there is nothing to list."""
    roles: str
    steps: str
    watch: int = 6
    stays: bool = True


FAULTS = {
    "power": Fault(MACHINES, "power off {x}"),
    "root-read-only": Fault(MACHINES, "root {x} read-only", 15),
    "root-full": Fault(MACHINES, "root {x} full", 15),
    "root-hung": Fault(MACHINES, "root {x} hung", 15),

    "cmcld-dies": Fault(NODES, "{x}# systemctl kill --kill-whom=main -s KILL tocsin-cmcld",
                        stays=False),
    "cmcld-hangs": Fault(NODES, SIGNAL + "STOP tocsin-cmcld", stays=False),
    "cmsrvassistd-hangs": Fault(NODES, SIGNAL + "STOP tocsin-cmsrvassistd", stays=False),
    "cmlvmd-hangs": Fault(IDLE, SIGNAL + "STOP tocsin-cmlvmd", stays=False),
    "qs-hangs": Fault("server.arbiter", SIGNAL + "STOP tocsin-qs"),
    "lun-erased": Fault("lun.arbiter", "lun erase"),
    "lun-damaged": Fault("lun.arbiter", "lun damage"),
    "lun-hangs": Fault("lun.(owner|standby|coordinator)", "must {x}# pkill -STOP -x cmdisklockd"),
    "server-cut": Fault("server.(owner|standby|coordinator)", "cut {x} qs"),

    "network-cut": Fault(NODES, "cut {x} client data\ncut {x} {all}"),
    "network-mute": Fault(MACHINES, "drop {x} client data\ndrop {x} {all}"),
    "network-deaf": Fault(MACHINES, "drop client {x} data\ndrop {all} {x}"),
    "heartbeats-unsent": Fault(NODES, "drop {x} {nodes} udp 5300"),
    "heartbeats-unheard": Fault(NODES, "drop {nodes} {x} udp 5300"),
    "one-path": Fault(NODES, "drop {x} {nodes} hb1"),
    "sessions": Fault(NODES, "cut {x} {nodes} tcp 5300"),
    "large-packets": Fault(NODES, "cut {x} {all} large"),
    "switch-reboots": Fault("(server|three).(owner|standby|coordinator)",
                            "switch off links\nwait 8\nswitch on {all}\nwait 3\nreconnect\n"
                            "served 3\nalone nobody", stays=False),

    "data-cable": Fault(NODES, "unplug {x} data"),
    "bridge-uplink": Fault(NODES, "unplug {x} data"),
    "data-address": Fault(MACHINES, "must {x}# ip address del 192.168.10.{n}/24 dev eth0"),
    "heartbeat-link": Fault(NODES, "must {x}# ip link set eth1 down"),
    "heartbeat-address": Fault(NODES, "must {x}# ip address del 192.168.11.{n}/24 dev eth1"),
    "default-route": Fault(NODES, "must {x}# ip route del default"),
    "package-address": Fault(BUSY, "must {x}# ip address del 192.168.10.81/32 dev eth0",
                             stays=False),

    "service-dies": Fault(BUSY, "must {x}# work kill web", stays=False),
    "service-hangs": Fault(BUSY, "must {x}# pkill -STOP -f '^/usr/bin/app service'", stays=False),
    "service-sick": Fault(BUSY, "must {x}# touch /run/work.sick"),
    "mount-lost": Fault(BUSY, "must {x}# volume break unmount /srv/f1", 15, stays=False),
    "no-script": Fault(IDLE, "must {x}# rm /opt/s1"),
    "no-unit": Fault(IDLE, "must {x}# systemctl mask web"),
    # A warning about the disks may precede the verdict of the standby check by some seconds.
    "no-group": Fault(IDLE, "must {x}# rm /run/lvm-state/vg\n"
                            "until {x}# cmviewcl -v | grep -E 'could not start on|not fail over'"),
}
SAMPLE = ("three.standby.root-read-only", "server.owner.root-hung", "server.arbiter.root-read-only",
          "lun.standby.root-full", "lun.owner.heartbeats-unsent", "three.coordinator.network-deaf",
          "three.owner.large-packets", "three.owner.default-route", "lun.coordinator.bridge-uplink",
          "three.owner.package-address", "server.owner.service-sick", "three.standby.no-script",
          "recovery.script.stop-leaves")
CELLS = [f"{role}.{name}" for name, fault in FAULTS.items() for role in ROLES
         if re.fullmatch(fault.roles, role)] + sweep_recovery.CELLS
# The faulty machine, and the role whose faults of disks and networks it gets.
DATABASE_ROLES = {"primary": ("node1", "server.owner"), "replica": ("node2", "server.standby")}
DATABASE_CELLS = [f"database.{role}.{name}" for name in FAULTS
                  for role, (_, like) in DATABASE_ROLES.items()
                  if f"{like}.{name}" in CELLS and not re.match("cm|service|mount|no-", name)]
ALL_CELLS = CELLS + DATABASE_CELLS
# Longer than the agent's server_timeout and a monitor.
DATABASE_WATCH = 20


def is_bare(cell):
    """Half of the cells leave to the defaults what their files can do without."""
    return bool(zlib.crc32(cell.encode()) % 2)


def _form(cluster, order, bridged, bare):
    yield f"machines {len(order)}"
    for number in order:
        yield f"must node{number}# " + f"{BRIDGE.format(n=number)} && " * bridged + ROUTE
    yield from ["wait 2"] * bridged
    yield f"cluster {CLUSTERS[cluster]} {'bare' if bare else 'smart timeout=3 isolation=300'}"
    yield (f"must node1# sed 's/^SAFETY_TIMEOUT.*/SAFETY_TIMEOUT 4s/{';s/eth0/br0/' * bridged}' "
           "cluster.ascii >edited && cmapplyconf -f -C edited && cmruncl")


def _set_up(cluster, order, bridged, bare):
    yield from _form(cluster, order, bridged, bare)
    yield "must node1# volume create vg_a && cmvgchange -c y vg_a"
    yield "file more external_script /opt/s1; vg vg_a; fs_name f1; fs_directory /srv/f1; " \
          "fs_type tmpfs"
    yield ("must node1# cmmakepkg -n p1 --unit web --probe '/usr/bin/work ask' --address "
           f"192.168.10.81 {' '.join(f'--node node{n}' for n in order)} | cat - more | "
           "cmapplyconf -f -P -")
    yield f"until node1# cmviewcl -p p1 | grep 'running.*node{order[0]}'"
    yield "must node1# cmviewcl -f line | grep -x coordinator=node1"
    yield "sound"


def _stage(fault, machine, nodes):
    return fault.steps.format(x=machine, n=machine[4:] or 100, nodes=",".join(nodes),
                              all=",".join(nodes + ["qs"] * (machine != "qs"))).splitlines()


def _database_steps(role, name, bare):
    machine, fault = DATABASE_ROLES[role][0], FAULTS[name]
    other = "node2" if role == "primary" else "node1"
    suspect = "node2" if name.startswith("heartbeats") else machine
    yield from _form("database", "12", name == "bridge-uplink", bare)
    yield from ("database", "must node1# cmviewcl -p db-primary | grep 'running.*node1'", "sound")
    yield from _stage(fault, machine, [other])
    # The client's rows alone need no new file and no large packet.
    if name in ("root-full", "large-packets"):
        yield f"node1# db load {dbclient.ADDRESS} &"
    yield from [f"listed {suspect}"] * fault.stays
    yield from (f"served {DATABASE_WATCH}", f"alone {suspect}")


def steps(cell):
    if cell in sweep_recovery.CELLS:
        return list(sweep_recovery.steps(cell, ROUTE, is_bare(cell)))
    cluster, role, name = cell.split(".")
    if cluster == "database":
        return list(_database_steps(role, name, is_bare(cell)))
    (machine, order), fault = ROLES[f"{cluster}.{role}"], FAULTS[name]
    nodes = [f"node{n}" for n in sorted(order) if f"node{n}" != machine]
    suspect = "arbiter" if role == "arbiter" else machine
    # Of two nodes that only lose each other's heartbeats, the idle one must go.
    if name.startswith("heartbeats") and len(order) == 2:
        suspect = f"node{order[1]}"
    checks = ([f"listed {suspect}"] * fault.stays +
              [f"served {fault.watch}", f"alone {suspect}", f"takeover {suspect}"])
    return [*_set_up(cluster, order, name == "bridge-uplink", is_bare(cell)),
            *_stage(fault, machine, nodes), *checks]
