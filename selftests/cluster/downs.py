# SPDX-License-Identifier: GPL-2.0-or-later
"""Whether the staged faults account for a node that has gone down.

A panic, and a power-off by a fence device (devices.py), is read from the console.  Of the product
only the installed views are used, to know how many members a fault took from how many.
"""
import dataclasses
import math
import re

VIEW = re.compile(r"what=view-installed .*members=(\S+)")
ENDS_ISOLATION = re.compile(r"what=(view-installed|isolation-over)")
PANIC = "Kernel panic"
FOR_PACKAGE = re.compile(r"requested by the cluster manager: package (\S+):")
SWITCHED = re.compile(r"--- switched off (?:late|by (\w+), which asked at ([\d.]+))")
SERVER = frozenset(["qs"])


@dataclasses.dataclass
class Fault:
    """sides: the cluster loses one of these sets of nodes.  tag: what ends it."""
    sides: tuple
    tag: str
    begin: float
    end: float = math.inf
    voluntary: bool = False     # the node may reset itself, but that may cost no other node
    borne_until: float = 0      # alone it resets nobody before then: the nodes are isolated
    ties: bool = False          # but a lock LUN or power decides between two nodes

    def loses(self, view):
        """How many members are lost, and which may be among them."""
        sides = [side & view for side in self.sides]
        count = min(map(len, sides))
        return count, set().union(*(side for side in sides if len(side) == count))


class Downs:
    """Times are seconds of the lab.  echo_s: how long after its end a fault can have an effect."""

    def __init__(self, lab, echo_s):
        self.lab, self.echo_s = lab, echo_s
        self.faults = []
        self.panics = []        # (time, name)
        self.recoveries = []    # (time, name, package): only a failed stop can account for these
        self.unsteady = -math.inf   # when a node was last told something that may end its wait
        self.called_off = set()     # running nodes of which a device has said "off"
        self._read = {}

    def now(self):
        return self.lab.now_ms() / 1000

    def stage(self, tag, *sides, lasts=False, voluntary=False):
        self.faults.append(Fault(tuple(map(frozenset, sides)), tag, self.now(),
                                 math.inf if lasts else self.now(), voluntary))
        return self.faults[-1]

    def end(self, pattern):
        for fault in self.faults:
            if fault.end == math.inf and re.fullmatch(pattern, fault.tag):
                fault.end = self.now()

    def lasting(self, pattern):
        return any(f.end == math.inf and re.fullmatch(pattern, f.tag) for f in self.faults)

    def lasting_at(self, tag, when):
        return any(f.tag == tag and f.begin <= when <= f.end for f in self.faults)

    def lacks_disks(self, name):
        return self.lasting(f"cut disks {name}|node {name} disk")

    def unaccounted(self, nodes):
        """The first new panic or power-off of these nodes that nothing accounts for, in words."""
        new = []
        for node in nodes:
            lines = node.console.lines(self._read.get(node.name, 0))
            self._read[node.name] = self._read.get(node.name, 0) + len(lines)
            new += [(ms / 1000, node.name, text) for ms, text in lines
                    if PANIC in text or SWITCHED.match(text)]
        for when, name, text in sorted(new):
            if match := SWITCHED.match(text):
                if not self._may_switch_off(name, when, *match.groups()):
                    return f"{match[1]} switched {name} off at {when:.1f} s"
                self.end(f"node {name} .*")
                continue
            self.panics.append((when, name))
            cases = [(view, name, then) for then in self._moments(name, when)
                     for view in self._views(name, then)]
            match = FOR_PACKAGE.search(text)
            if match and not any(self._accounts(*case, recovery=False) for case in cases):
                self.recoveries.append((when, name, match[1]))
            if not (any(self._accounts(*case) for case in cases) or self._yields(name, when)):
                return f"{name} went down at {when:.1f} s: {text[text.index(PANIC):]}"
            self.end(f"node {name} .*")
        return None

    def _may_switch_off(self, name, when, asker, asked):
        """A late request is a fault itself.  Others may be repeated long after the loss."""
        if not asker:
            self.faults.append(Fault((frozenset([name]),), "power", when, when))
            return True
        views = self.installed(asker, when)
        since = max((t for t, members in views if name in members), default=math.inf)
        fell = any(PANIC in text or text == "--- power off"
                   for ms, text in self.lab[name].console.lines()
                   if since - self.echo_s < ms / 1000 < when)
        self.panics.append((when, name))
        moments = [float(asked), *[t for t, _ in views if t > since][:1]]
        return fell or self.lasting_at(f"drill {name}", when) or any(
            self._accounts(view, name, then) for then in moments
            for view in self._views(asker, then) if name in view)

    def _yields(self, name, when):
        """After false answers two nodes have gone on without each other, and the other stays."""
        def lacks(node, other):
            return any(other not in members for _, members in self.installed(node, when)[-1:])

        fallen = {node for then, node in self.panics if then > when - self.echo_s}
        return name in self.called_off and any(
            lacks(name, other) and lacks(other, name) for other in self.called_off - fallen)

    def _moments(self, name, when):
        """An isolated node learns that its quorum is gone for good only when the others boot,
        and a purge may fail long after its cause."""
        lines = [(ms / 1000, text) for ms, text in self.lab[name].journal.lines()]
        began = [then for what in ("what=isolated ", "what=purge-begin ")
                 for then in [t for t, text in lines if what in text and t <= when][-1:]]
        return [when] + [then for then in began if not any(
            then < t <= when and ENDS_ISOLATION.search(text) for t, text in lines)]

    def installed(self, name, when=math.inf):
        """(time, members) of each view that the node has had until then."""
        return [(ms / 1000, set(match.group(1).split(",")))
                for ms, text in self.lab[name].journal.lines()
                for match in [VIEW.search(text)] if match and ms / 1000 <= when]

    def _views(self, name, when):
        """Those that the node had shortly before; also with a node that was lost as it joined."""
        found = self.installed(name, when)
        since = when - self.echo_s
        views = [{name}] + [v for t, v in found if t <= since][-1:]
        views += [v for t, v in found if t > since]
        joiners = [side for fault in self._active(when) if not fault.voluntary
                   for side in fault.sides if side != SERVER and self._joining(side, since)]
        return views + [view | side for view in views for side in joiners]

    def _joining(self, names, since):
        return any("what=takes-part" in text and ms / 1000 > since - self.echo_s
                   for name in names - SERVER for ms, text in self.lab[name].journal.lines())

    def _active(self, when):
        """Lost sessions alone reset nobody (membership.rst, rule 17)."""
        active = [f for f in self.faults if f.begin <= when <= f.end + self.echo_s]
        alone = sorted(f.tag for f in active if f.tag != "none") == ["cut sessions"]
        return [] if alone else active

    def _borne(self, active, view, when):
        """The outage that the members must wait out, if nothing else has happened to them."""
        real = [f for f in active if f.tag != "none" and any(f.sides)]
        if len(real) != 1 or when >= real[0].borne_until:
            return None
        begin = real[0].begin
        joined = any("what=takes-part" in text and begin - self.echo_s < ms / 1000 < when
                     for name in view for ms, text in self.lab[name].journal.lines())
        return None if joined or self.unsteady > begin - self.echo_s else real[0]

    def _by_power(self, view, when):
        """Two members have long heard each other's device say "on", so power breaks their tie."""
        until = when - 2 * self.echo_s

        def trusts(name, other):
            views = self.installed(name, when)
            since = max([self.unsteady] + [t for t, members in views if members != view] + [
                ms / 1000 for ms, text in self.lab[name].journal.lines()
                if "what=takes-part" in text and ms / 1000 < when])
            return any(since < ms / 1000 < until and text == f"--- hears that {other} is on"
                       for ms, text in self.lab[name].console.lines())

        return len(view) == 2 and all(trusts(name, *view - {name}) for name in view) and not any(
            f.tag.startswith("device") and any(f.sides) for f in self.faults)

    def _accounts(self, view, name, when, recovery=True):
        active = [f for f in self._active(when) if recovery or f.tag != f"node {name} recovery"]
        outage = self._borne(active, view, when)
        if outage:
            return outage.ties and len(view) % 2 == 0 and (
                2 * len({n for t, n in self.panics if t > outage.begin}) <= len(view))
        forced = [f.loses(view) for f in active if not f.voluntary]
        willing = set().union(*(f.loses(view)[1] for f in active if f.voluntary))
        fallen = {n for t, n in self.panics if t > when - self.echo_s} & view
        suspects = set().union(*(who for _, who in forced))
        lost = min(sum(count for count, _ in forced), len(suspects))
        no_server = [f for f in active if f.sides == (SERVER,) and not (
            f.tag == "none" and self._by_power(view, when))]
        # A reset may coincide with a fault that its node could not know yet.
        if lost or any(f.begin > when - self.echo_s and f.tag != "none" for f in no_server):
            lost += len(fallen & willing - suspects)
        if 2 * lost > len(view) or (2 * lost == len(view) and no_server):
            return True
        return name in willing or (name in suspects and len(fallen & suspects) <= lost)
