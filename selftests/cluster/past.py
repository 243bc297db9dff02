# SPDX-License-Identifier: GPL-2.0-or-later
"""What has really happened, from the ledger, the consoles and the steps.

Times are those of the host's wall clock, which containers share.
"""
import dataclasses
import functools
import math
import re

# The cluster and the ledger notice one event at most so far apart, also on a busy host.
SLACK_S = 2
# A fault can have its effect so long after its end.
ECHO_S = 6
ROLLING = "cmdo --(rolling|continue)"
NODE_HALTS = rf"{ROLLING}|cmhalt(node|cl)|systemctl (reboot|stop .*cmcld)|cmdrill .*--fence"
HALTS = rf"cm(halt|move|restart)pkg|cmdrill|cm(apply|delete)conf|--copy|--bring-back|{NODE_HALTS}"
DETACHES = r"cmhalt(node|cl) -d"
UNWATCHED = DETACHES + r"|cmmodpkg .*-m on|cmhaltpkg -s|cmrunpkg .* sg/"
# While these last, the cluster may learn late of an event.
DELAYS = r"fault (node .* stop|root|cut sessions)|systemctl (kill|restart) .*tocsin-cm(srv|log)"
LOSSES = r"^down |fault (cut|root|clone|node .* stop)|systemctl reboot|--reboot|--continue"
# One of these deeds must have come before an incident with that cause.
GROUNDS = {
    "node_lost": LOSSES, "cluster_down": LOSSES, "isolation": LOSSES,
    "command": r"cm(halt|move|restart|run|mod)pkg|cm(apply|delete)conf|--standby|--bring-back|"
               f"cmdrill|{ROLLING}",
    "node_halt": NODE_HALTS, "cluster_halt": NODE_HALTS,
}
# Only for plain packages: scripts and agents also fail when the host is busy.
PLAIN_GROUNDS = {
    "service_failed": f"work kill|cmdrill|{DELAYS}",
    "start_failed": f"work kill|{DELAYS}|{LOSSES}",
    "halt_failed": DELAYS, "resource_failed": "fault (root|cut)|ip route",
    "policy": "cmapplyconf",
}


@dataclasses.dataclass
class Deed:
    """text: "NODE# COMMAND", "down NODE" or "fault TAG NODE..." (downs.py).
    output: what the command has printed."""
    text: str
    begin: float
    end: float = math.inf
    output: str = ""


@dataclasses.dataclass
class Outage:
    """A time in which a package had no process.  target is None while it lasts."""
    package: str
    source: str
    target: str
    down: float
    up: float


@dataclasses.dataclass
class Past:
    """runs: the processes of the ledger.  rests: the status whenever it was seen at rest.
    versions: all that each package may have had (book.py).  epoch: when the play began."""
    machines: list
    runs: list
    deeds: list
    rests: dict
    versions: dict
    epoch: float
    now: float

    def at(self, when):
        """As in the transcript."""
        return f"{min(when, self.now) - self.epoch:.1f} s"

    def words(self, outage):
        return (f"{outage.package} ended on {outage.source} at {self.at(outage.down)}" +
                f" and began on {outage.target} at {self.at(outage.up)}" * bool(outage.target))

    def done(self, pattern, begin=-math.inf, end=math.inf):
        return [deed for deed in self.deeds
                if deed.begin <= end and deed.end >= begin and re.search(pattern, deed.text)]

    def removals(self, package=r"\S+", begin=-math.inf, end=math.inf):
        """The commands that may have removed the package, after which it has no outage.
        An undo or a restore can remove a package, too."""
        return self.done("cmdeleteconf", begin, end) + [
            deed for deed in self.done(r"cmapplyconf(?![^;&|]* -t\b)", begin, end)
            if re.search(f"removed package {package}$|package {package} is to be removed$",
                         deed.output, re.M)]

    def rest_before(self, when):
        return max((rest for rest in self.rests if rest < when), default=-math.inf)

    def led_to(self, pattern, begin, end):
        """The deeds that may have caused something in that time."""
        return self.done(pattern, self.rest_before(begin) - ECHO_S, end + SLACK_S)

    def visible(self, package):
        """Whenever this failover package runs, the ledger has a process with its name.
        One below "su -" does not count: it may come seconds after the start."""
        versions = self.versions.get(package)
        return bool(versions) and package[0] == "p" and not self.done(UNWATCHED) and all(
            isinstance(version, dict) and (
                {"external_script", "external_pre_script", "run_script"} & set(version) or
                any("/bin/su" not in command for command in version.get("service_cmd", ())))
            for version in versions)

    def plain(self, package):
        """Its services, if it has never had anything else."""
        if not self.visible(package):
            return set()
        first, *others = self.versions[package]
        if (set(first) - {"node_name", "service_name", "service_cmd", "service_restart",
                          "recovery_policy", "failure_timeout"} or
                first.get("service_restart") != ["none"] * len(first.get("service_name", ())) or
                first.get("failure_timeout", ["no_timeout"]) != ["no_timeout"] or
                any(other != first for other in others) or
                not all(name.startswith(package) for name in first["service_name"])):
            return set()
        return set(first["service_name"])

    def runs_of(self, package, begin=-math.inf, end=math.inf):
        return [run for run in self.runs
                if run.package == package and run.first <= end and run.last >= begin]

    def places(self, package, begin, end=math.inf):
        return {run.machine for run in self.runs_of(package, begin, end)}

    @functools.cached_property
    def outages(self):
        found = []
        for package in filter(self.visible, self.versions):
            last = None
            for run in sorted(self.runs_of(package), key=lambda run: run.first):
                if last and run.first > last.last:
                    found.append(Outage(package, last.machine, run.machine, last.last, run.first))
                if not last or run.last > last.last:
                    last = run
            if last and last.last < self.now - SLACK_S:
                found.append(Outage(package, last.machine, None, last.last, math.inf))
        return sorted(found, key=lambda outage: outage.down)

    def served_s(self, package, begin, end):
        """How long a plain package had all its services in that time, with nothing in its way."""
        services, ticks = self.plain(package), 0
        runs, troubles = self.runs_of(package), self.done(f"{LOSSES}|{DELAYS}")
        begin = max(begin, self.epoch)
        for tick in range(int((min(end, self.now) - begin) * 10)) if services else ():
            when = begin + tick / 10
            ticks += (services <= {run.name for run in runs if run.heard_at(when)} and
                      not any(deed.begin <= when <= deed.end + SLACK_S for deed in troubles))
        return ticks / 10

    def killed(self, outage):
        """The services whose kill has begun the outage."""
        return {run.name for run in self.runs_of(outage.package, outage.down - SLACK_S, outage.down)
                if run.kind == "service" and
                self.done(f"^{outage.source}# .*work kill {run.name}$", run.last, run.last + 0.3)}

    def began_with_halt_of_all(self, outage):
        """The halt of the last member counts as cmhaltcl, which begins no outage."""
        return all(self.done(f"^{name}# .*(cmhaltnode|systemctl reboot)",
                             outage.down - SLACK_S, outage.down + SLACK_S)
                   for name in self.machines)

    def accident(self, outage):
        """The cause of an outage that nobody can have asked for, or None."""
        down = outage.down
        if self.done(f"{HALTS}|{DELAYS}", self.rest_before(down), down + SLACK_S) or any(
                "failback_policy" in version or "prefer_away_from" in version
                for version in self.versions[outage.package]):
            return None
        # What a failed start or halt has left is no running package.
        if self.done("work break|volume (break|open)", self.rest_before(down), down) or (
                not self.plain(outage.package) and outage.source not in self.places(
                    outage.package, *[self.rest_before(down)] * 2)):
            return None
        fallen = {name for name in self.machines
                  if self.done(f"^down {name}", down - 1, min(down + 1, outage.up))}
        if outage.source in fallen:
            return "cluster_down" if fallen == set(self.machines) else "node_lost"
        return "service_failed" if outage.target != outage.source and self.killed(outage) else None

    @functools.cached_property
    def accidents(self):
        return [outage for outage in self.outages
                if not self.removals(outage.package, outage.down) and self.accident(outage)]
