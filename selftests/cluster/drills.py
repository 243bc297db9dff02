# SPDX-License-Identifier: GPL-2.0-or-later
"""Faults aimed at something that runs.  Each ends with a request to run it on another node.

The drills are drawn like cards, so a seed has played them all before one repeats.
"""
import dataclasses
import time

import purges
import staging

MODULE = ("module",)
PURGEABLE = ("service_name p9-a; service_cmd /usr/bin/app service p9-a",
             "service_name web; service_unit web.service")
PURGEABLE_ADDRESS = "ip_subnet 192.168.10.0; ip_address 192.168.10.89"


@dataclasses.dataclass
class Target:
    """A part of a package, the node that has it, and another node."""
    part: str
    package: str
    owner: str
    other: str


def scripted_move(at):
    """As a script gives it, which looks at no exit status."""
    for command in ("cmhaltpkg", f"cmrunpkg -n {at.other}", "cmmodpkg -e"):
        yield f"{at.other}# {command} {at.package}"


def unit_start(package, unit, node, maintained):
    """Maintenance mode allows it on the package's own node, so it is then given only elsewhere."""
    return " && ".join([
        f"cmgetconf -p {package} >/run/conf", f"grep -q {unit}.service /run/conf",
        f"grep -qE '^node_name.*({node}|[*])' /run/conf",
        *[f"cmviewcl -p {package} | grep ' up ' | grep -v {node}"] * maintained,
        f"systemctl start {unit}"])


class Drills:
    def __init__(self, world, rng, files):
        self.world, self.rng, self.files = world, rng, files
        units, scripts = staging.BOXES + staging.CLIENTS, staging.SCRIPTS
        self.all = (
            (self._cut_off, staging.ADDRESSES + staging.UNITS + scripts),
            (self._lose_owner, staging.GROUPS + staging.DIRECTORIES + staging.AGENTS + units),
            (self._fail_start, scripts[:1]), (self._fail_start, scripts[1:]),
            (self._fail_start, units), (self._fail_start, staging.AGENTS + MODULE),
            (self._fail_stop, scripts), (self._fail_stop, staging.AGENTS),
            (self._fail_stop, units + MODULE), (self._mask, units),
            (self._crash, staging.CLIENTS), (self._crash, staging.LOGINS),
            (self._fail_probe, staging.CLIENTS + staging.LOGINS),
            (self._use_mount, staging.DIRECTORIES), (self._mount_below, staging.DIRECTORIES),
            (self._open_volume, staging.GROUPS), (self._take_volume, staging.GROUPS))
        self._deck = []

    def draw(self, nodes):
        """The next drill, if anything runs that it could aim at.  The ledger catches up first."""
        self._deck = self._deck or self.rng.sample(self.all, len(self.all))
        drill, parts = self._deck.pop()
        yield "wait 0.3"
        targets = list(self._targets(parts, nodes))
        if targets:
            at = self.rng.choice(targets)
            yield f"{at.other}# cmmodpkg -e -n {at.other} {at.package}"
            yield from drill(at)

    def _targets(self, parts, nodes):
        since = time.monotonic() - 0.25 * self.world.slow
        living = {(run.name.split("/")[-1].split(".")[-1], run.machine)
                  for run in self.world.ledger.living(since)}
        for name, package in sorted(self.files.packages.items()):
            for part, owner in sorted(living):
                if part in parts and part in package.parts and owner in nodes:
                    yield from (Target(part, name, owner, other)
                                for other in package.nodes or nodes if other != owner)

    def _move(self, at):
        yield from self.rng.choice((scripted_move(at),
                                    [f"{at.other}# cmmovepkg -n {at.other} {at.package}"]))

    def _cut_off(self, at):
        """The owner works on until its lease ends.  Another node wants a volume that it holds."""
        rest = [node.name for node in self.world.nodes if node.name != at.owner]
        spare = [group for group in staging.GROUPS if "storage" in self.files.themes and
                 not any(group in package.parts for package in self.files.packages.values())]
        if spare:
            yield f"{at.owner}# cmvgchange -a e {spare[0]}"
        yield f"cut {at.owner} {','.join(rest)},qs"
        if spare:
            yield f"{at.other}# until cmvgchange -a e {spare[0]}; do sleep 0.2; done"
        yield from ("wait 1" if spare else "wait 4", "reconnect")

    def _lose_owner(self, at):
        """Half of the time it is halting the package."""
        if self.rng.random() < 0.5:
            yield f"{at.other}# cmmovepkg {at.package} &"
            yield f"wait {self.rng.choice((0.05, 0.2))}"
        kill = f"{at.owner}# systemctl kill --kill-whom=main -s KILL tocsin-"
        yield self.rng.choice((f"power off {at.owner}", kill + "cmcld", kill + "cmsrvassistd"))
        yield "wait 3"

    def _fail_start(self, at):
        yield f"{at.other}# work break started {at.part} {self.rng.choice((1, 2, 'hang', 'kill'))}"
        yield f"{at.owner}# cmmovepkg -n {at.other} {at.package}"
        yield f"{at.owner}# cmrunpkg -n {at.owner} {at.package}"

    def _fail_stop(self, at):
        yield f"{at.owner}# work break stop {at.part} {self.rng.choice((1, 1, 2, 'hang', 'kill'))}"
        if self.files.recovers and self.rng.random() < 0.7:
            yield from self._unattended_halt(at)
            return
        yield from scripted_move(at)
        if self.rng.random() < 0.3:
            yield f"{at.other}# cmhaltpkg --abandon {at.package}"
            yield f"{at.other}# cmrunpkg -n {at.other} {at.package}"

    def _unattended_halt(self, at):
        parts = self.files.packages[at.package].parts
        services = [part for part in ("a2", "d1", "u1", "legacy") if part in parts]
        yield f"{at.owner}# " + self.rng.choice(
            [f"work kill {part}" for part in services] + ["systemctl reboot"])
        yield f"wait {self.rng.choice((1, 8, 16))}"

    def _mask(self, at):
        """systemd forgets the unit's ExecStop."""
        yield f"{at.owner}# systemctl mask --runtime {at.part}"
        yield from self._move(at)
        yield f"{at.owner}# systemctl unmask --runtime {at.part}"

    @staticmethod
    def _crash(at):
        yield from (f"{at.owner}# work crash {at.part}", "wait 0.5")

    @staticmethod
    def _fail_probe(at):
        yield from (f"{at.owner}# work break probe {at.part} 1", "wait 2")

    def _use_mount(self, at):
        yield f"{at.owner}# volume break busy /srv/{at.part}"
        yield from self._move(at)

    def _mount_below(self, at):
        yield f"{at.owner}# volume break mount-below /srv/{at.part}"
        yield from self._move(at)

    def _open_volume(self, at):
        """cmlvmd tries for 10 s to deactivate it, which is longer than the command may take."""
        yield f"{at.owner}# volume open {at.part}"
        yield from (f"{at.other}# cmmovepkg -n {at.other} {at.package}", "wait 4")
        yield from self._take_volume(at)

    @staticmethod
    def _take_volume(at):
        yield f"{at.other}# cmvgchange -a e {at.part} && sleep 0.5"


def with_silences(operator):
    return type(operator.__name__, (Silences, operator), {})


class Silences:
    """An operator of admin.py who also has a drill for the purge, before and after the others."""

    def _set_up(self):
        yield from super()._set_up()
        yield from self._silence()

    def _all_drills(self):
        yield from super()._all_drills()
        yield from self._silence()

    def _silence(self):
        """Cuts off a node for a random time.  It gets p9, and loses what would need a reset."""
        if "isolation=0" in self.options:
            return
        (node, other), versions = self.rng.sample(self.nodes, 2), self.player.book.ever
        if "p9" not in versions:
            parts = self.rng.sample(PURGEABLE, self.rng.randint(1, 2))
            parts += [PURGEABLE_ADDRESS] * self._chance(0.7)
            yield f"file p9.pkg package_name p9; {'; '.join(parts)}"
            yield f"{node}# cmapplyconf -f -P p9.pkg"
        yield "recover"
        for package in (self.world.status(other) or {}).get("packages", ()):
            name, is_there = package["name"], package.get("node") == node
            if name == "p9" and not is_there:
                yield f"{other}# cmmovepkg -n {node} p9"
            elif is_there and not purges.qualifies(versions.get(name, [None])):
                yield f"{other}# cmmovepkg {name}"
        rest = [name for name in self.machines + ["qs"] * self._chance(0.6) if name != node]
        yield from (f"wait {purges.SURVEY_S}", f"cut {node} {','.join(rest)}",
                    f"wait {self.rng.triangular(0.3, 12, 4):.1f}", "reconnect", "wait 2", "recover")
