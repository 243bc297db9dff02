# SPDX-License-Identifier: GPL-2.0-or-later
"""The clusters of "bench-commands".  Each function yields a Scene while its cluster runs."""
import collections
import contextlib

import player
import scale_tocsin
import scale_units

WIDE = 16
# The package runs on "here", and may move "there" once the command "ready" succeeds.
Scene = collections.namedtuple("Scene", "package here there ready", defaults=["true"])
CAUGHT_UP = "cmviewcl -v -p db | grep -cE 'replica +1000$' | grep -x 2"
# A round of 1000 probes costs as much as a command, so the meter could not tell them apart.
RARE_PROBES = "service_probe_interval 86400"
RUNS = "until node1# cmviewcl -p {0} | grep 'up *running .*node1'"


@contextlib.contextmanager
def units(count, machines, logs):
    """The cluster of "scale": each package has a unit, an address and a probe."""
    addresses = scale_units.addresses(count)
    cluster = scale_tocsin.Tocsin(machines, addresses)
    cluster.boot(str(logs))
    for node in machines.nodes:
        scale_units.install(node, addresses)
    client = scale_units.Client(machines[scale_units.OWNER])
    cluster.form(RARE_PROBES)
    client.wait(count)
    cluster.settle(scale_units.OWNER)
    yield Scene(max(addresses), scale_units.OWNER, scale_units.HEIR)


@contextlib.contextmanager
def _played(machines, logs, package, steps, ready="true"):
    with open(logs / "transcript", "w", buffering=1, encoding="utf-8") as transcript:
        play = player.Player(machines, str(logs), lambda line: print(line, file=transcript))
        try:
            for step in (*steps, RUNS.format(package), "must node1# cmdo systemctl stop witness"):
                play.do(step)
            yield Scene(package, "node1", "node2", ready)
        finally:
            machines.stop()
            play.recipe.close()


def database(machines, logs):
    return _played(machines, logs, "db-primary", (
        "machines 3", "form node1 node2 node3 timeout=4 wide",
        "must node1# cmdo 'rm -r /etc/postgresql/*/main' && "
        "cmmakepkg -n db --replicas ocf:tocsin:postgresql db.conf && "
        "cmmakepkg -n db-primary --primary-of db --address 192.168.10.80 primary.conf && "
        "cmapplyconf -f -P db.conf -P primary.conf",
        f"until node1# {CAUGHT_UP}"), CAUGHT_UP)


def guest(machines, logs):
    return _played(machines, logs, "g1", (
        "recipe guest 2", "must qs# vm setup node1 node2",
        "must node1# virsh define /etc/g1.xml && cmmakepkg --guest g1 | cmapplyconf -f -P -"))


def volume(machines, logs):
    return _played(machines, logs, "p1", (
        "application volume 3 e2fsprogs",
        "must node1# cmmakepkg -n p1 --unit u1 --address 192.168.10.80 "
        "--volume /dev/vg_a/data "
        "--directory /srv/f1 --fs-type ext4 | cmapplyconf -f -P -"))


def wide(machines, logs):
    names = " ".join(f"node{i + 1}" for i in range(WIDE))
    return _played(machines, logs, "p1", (
        f"machines {WIDE}", f"form {names} timeout=10 wide",
        "must node1# cmmakepkg -n p1 --unit u1 --address 192.168.10.80 | cmapplyconf -f -P -"))


KINDS = {"database": database, "guest": guest, "volume": volume, "wide": wide}
