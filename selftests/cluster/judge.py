# SPDX-License-Identifier: GPL-2.0-or-later
"""Holds the cluster against the ledger and the book."""
import math
import time

import book
import edits
import ledger
import needless
import outranked
import past
import purges
import staging
import survivors
from world import Finding, each, instances, is_member

DOWN = ("halted", "failed", "start_wait")
AT_REST = (*DOWN, "running", "halt_aborted", "detached", "maintenance")
SEPARATOR = "#### "
CONFIGURATION = (f"rm -rf /run/got; cmgetconf -P /run/got >/dev/null; echo '{SEPARATOR}"
                 f"{book.CLUSTER}'; cmgetconf; for file in /run/got/*.conf; do [ ! -e $file ] || "
                 f"{{ echo \"{SEPARATOR}$(basename $file .conf)\"; cat $file; }}; done")


class Judge:
    def __init__(self, player):
        self.player, self.world = player, player.world
        self.downs, self.book = player.downs, player.book
        self._resets_judged = self._panics_judged = 0
        self.also = []      # further checks for every moment

    def always(self):
        """What must hold at every moment."""
        for older, newer in self.world.ledger.twice():
            raise Finding("runs twice", f"{older}, and {newer}")
        if text := self._nobody_left():
            raise Finding("nobody left", text)
        text = self.downs.unaccounted(self.world.nodes)
        if harm := self._unpurged() or self.player.faults.recovers and self._needless():
            raise Finding("needless", harm)
        if text:
            raise Finding("node down", text)
        for check in self.also:
            check()

    def _nobody_left(self):
        """Beside a node of an earlier release, two members may still end together."""
        mixed = self.player.hearing.earlier and not self.world.release
        no_arbiter = all(isinstance(version, dict) and
                         not {"qs_host", "cluster_lock_lun"} & set(version)
                         for version in self.book.possible(book.CLUSTER))
        return survivors.all_off(self.downs, self.world.nodes) or (
            no_arbiter and not mixed and survivors.none_serves(self.downs, self.world.nodes))

    def _unpurged(self):
        """Release 0.6 has no purge."""
        judged, self._panics_judged = self._panics_judged, len(self.downs.panics)
        for when, name in () if self.player.hearing.earlier else self.downs.panics[judged:]:
            known = self.player.hearing.known()
            if text := purges.objection(known, self.book.possible(book.CLUSTER), name,
                                        known.epoch + when):
                return text
        return None

    def _needless(self):
        known = self.player.hearing.known()
        known.deeds += [past.Deed(f"view {name}", known.epoch + when, known.epoch + when)
                        for name in known.machines for when, _ in self.downs.installed(name)]
        resets = [needless.Reset(name, package, known.epoch + when,
                                 known.epoch + self._alone_since(name, when))
                  for when, name, package in self.downs.recoveries]
        judged, self._resets_judged = self._resets_judged, len(resets)
        for number in range(judged, len(resets)):
            if text := needless.reset_objection(known, resets[number], resets[:number],
                                                needless.MARGIN_S * self.world.slow):
                return text
        return needless.interruption_objection(known)

    def _alone_since(self, name, when):
        return next((since for since, members in self.downs.installed(name, when)[-1:]
                     if members == {name}), math.inf)

    def quiet(self):
        """The first objection to a cluster that is said to be at rest, or None."""
        said = each(self.world.own_status, self.world.on())
        begin = time.monotonic()
        time.sleep(self.world.ledger.fresh_s / 2)
        runs = self.world.ledger.living(begin)
        for name, status in said.items():
            text = status and self._status(status, runs)
            if text:
                return Finding("wrong status", f"{name} says: {text}")
            text = status and is_member(status) and self._configuration(name, status)
            if text:
                return Finding("wrong configuration", f"on {name} {text}")
        return None

    def outranked(self, excused):
        """The first package that stays down for one of lower priority, or None."""
        def is_sound(node, package):
            barred = self.player.hearing.known().done(rf"cmmodpkg .*-d.* {package}\b")
            return (package not in excused and not barred and
                    needless.TYPO not in str(self.book.possible(package)) and
                    not self.downs.lasting(rf"node {node} (?!(break \d+s|package|recovery)$).*"))

        status = next(iter(self.world.members().values()), None)
        return status and outranked.objection(status, is_sound)

    def _unexcludable(self, status):
        """Without the vote of a member whose disk has failed, a silent member may have to stay.
        The status must then say that it is silent, and that no package is known to run."""
        if not (self.downs.lasting("root node. read-only") and
                all(package["status"] == "unknown" for package in status["packages"])):
            return set()
        return {node["name"] for node in status["nodes"] if node["state"] == "reforming"}

    def _status(self, status, runs):
        up = {node["name"] for node in status["nodes"] if node["status"] == "up"}
        for name in sorted(up - set(self.world.on()) - self._unexcludable(status)):
            return f"{name} is up, but it is off"
        # A replica that could be neither demoted nor stopped is shown in its own package.
        stuck = {part["node"] for package in status["packages"] for part in instances(package)
                 if package["name"] == edits.REPLICAS and part["state"] == "halt_aborted"}
        runs = [run for run in runs if run.name != "r2" or run.machine not in stuck]
        for package in status["packages"]:
            name = package["name"]
            if name in self.book.in_maintenance and package["state"] in ("running", "halted"):
                return f"{name} is not in maintenance mode, which nobody has ended"
            if package["status"] == "unknown":
                continue
            # A halt may wait for the disks of a node that must not be reset.
            if package["state"] not in AT_REST and not self.downs.lacks_disks(package.get("node")):
                return f"{name} stays {package['state']}"
            if package["state"] in ("maintenance", "detached"):
                continue
            text = (self._absent(package, runs) or self._present(package, runs, up) or
                    self._storage(package, runs))
            if text:
                return text
        return None

    @staticmethod
    def _absent(package, runs):
        """Something that is said to be up, and does not exist."""
        for part in (p for p in instances(package) if p["state"] == "running"):
            here = {run.name for run in runs if run.machine == part["node"]}
            said = [(s["name"], s["status"]) for s in part.get("services", ())]
            said += [(a["address"], a["status"]) for a in part.get("addresses", ())]
            for name, status in said:
                # cmmakepkg puts the package's name before that of the unit.
                name = name.removeprefix(f"{package['name']}_")
                # Nothing watches the work of a unit that has no process.
                if status == "up" and name not in here and not name.startswith("b"):
                    return f"{name} of {package['name']} is up on {part['node']}, but is not there"
        return None

    def _storage(self, package, runs):
        """Storage that is said to be up and does not work, or a package that runs without it."""
        node = package.get("node")
        diskless = self.downs.lacks_disks(node)
        works = {run.name for run in runs if run.machine == node and run.word != "ro"}
        for item in package.get("storage", ()) if package["state"] == "running" else ():
            name = item.get("directory") or item["name"]
            if diskless and name.endswith(staging.GROUPS[0]):
                if item["status"] == "up" and item["kind"] == "volume_group":
                    return f"{name} is up on {node}, which has lost its disk"
            elif item["kind"] in ("volume_group", "file_system") and name not in works:
                return f"{package['name']} runs on {node} without {name}"
        return None

    @staticmethod
    def _present(package, runs, up):
        """A process of the package on a member that is said not to have the package."""
        owners = {part["node"] for part in instances(package)
                  if part["state"] not in DOWN}
        for run in runs:
            if (run.kind in ledger.PROCESSES and run.package == package["name"] and
                    run.machine in up - owners and not run.excused):
                return f"{package['name']} is {package['state']}, but there is {run}"
        return None

    def _configuration(self, name, status):
        parts = (self.world.ask(name, CONFIGURATION) or "").split(SEPARATOR)[1:]
        printed = dict(part.split("\n", 1) for part in parts)
        if not printed:
            return "cmgetconf fails"
        for thing in sorted({*printed, *self.book.versions}):
            text = self.book.objection(thing, printed.get(thing))
            if text:
                return text
        shown = {package["name"] for package in status["packages"]}
        for package in sorted(shown ^ set(printed) - {book.CLUSTER}):
            return f"only one of cmviewcl and cmgetconf knows {package}"
        return None
