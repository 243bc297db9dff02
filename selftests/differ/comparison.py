# SPDX-License-Identifier: GPL-2.0-or-later
"""Takes both clusters through the same events, each from its own last placement.

After each event the same resources must run, as many instances of each. Where the nodes differ,
Pacemaker judges Tocsin's choice: it gets the event in Tocsin's former placement, and must arrive at
Tocsin's new one. For that a resource gets one more point on Tocsin's node, which only breaks a tie.
Where from-pacemaker.rst says that Tocsin chooses differently, or where scores are infinite, it is
banned from the other nodes instead, which still shows that no constraint forbids the choice."""
from simulated import PROMOTED


def words(placement):
    return " ".join(f"{name}@{node}" for name, node in sorted(placement))


def running(placement):
    return sorted(name for name, _ in placement)


def story(fault, before, theirs, ours):
    return (f"{fault}\nbefore:    {words(before)}\nPacemaker: {words(theirs)}\n"
            f"Tocsin:    {words(ours)}")


class Comparison:
    def __init__(self, root, pacemaker, tocsin):
        self.root, self.pacemaker, self.tocsin = root, pacemaker, tocsin
        self.top = {at.get("id"): top.get("id") for top in root.find(".//resources")
                    for at in top.iter()}
        self.cloned = {at.get("id"): at.get("type") for at in root.iterfind(".//clone//primitive")}
        self.free, self.idle, self.ties = set(), set(self.top.values()), []
        for at in root.iter("rsc_colocation"):
            names = [ref.get("id") for ref in at.iter("resource_ref")]
            tie = {self.top[name] for name in names or (at.get("rsc"), at.get("with-rsc"))}
            self.ties.append(tie)
            if at.get("score") != "INFINITY" or at.get("influence") or \
                    "Promoted" in at.attrib.values():
                self.free |= tie
        self.free |= self._saturated()
        if tocsin.standby:
            self.free |= {self.top[at] for at in tocsin.other_failback()}

    def _saturated(self):
        """A point cannot break a tie between nodes that both have INFINITY."""
        sticky = self.root.findall(".//nvpair[@name='resource-stickiness'][@value='INFINITY']")
        tops = []
        for at in self.root.iter("rsc_location"):
            if any(part.get("score") == "INFINITY" for part in at.iter()):
                tops += [self.top[at.get("rsc")]] * (1 + len(at.findall(".//*[@operation='ne']")))
        return {top for top in tops
                if sticky or sum(at in self._with_colocated({top}) for at in tops) > 1}

    def _with_colocated(self, tops):
        for _ in self.ties:
            tops = tops.union(*(tie for tie in self.ties if tie & tops))
        return tops

    def _scores(self, placement, free):
        for name, node in sorted(placement):
            if name in self.cloned:
                continue
            if name.endswith(PROMOTED):
                name = self.top[name.removesuffix(PROMOTED)] + PROMOTED
            elif self.top[name] not in free:
                yield name, node, "1"
                continue
            yield from ((name, at, "-INFINITY") for at in self.tocsin.nodes if at != node)

    def _event(self, event, before, up):
        theirs = self.pacemaker.settle(before[0], up)
        ours = self.tocsin.settle(before[1], up)
        self.idle -= {self.top.get(name) for name, _ in theirs}
        judged, fault = theirs, "other resources run"
        if ours != theirs and running(ours) == running(theirs):
            # A package that is halted anyway chooses its node anew, and one that never runs
            # moves no other.
            free = self._with_colocated(self.free | self.idle | {
                self.top[at.removesuffix(PROMOTED)] for at in self.tocsin.restarted})
            judged = self.pacemaker.settle(before[1], up, None, [*self._scores(ours, free)])
            fault = "they run on other nodes"
        assert ours == judged, story(f"{event}: {fault}", before[1], judged, ours)
        return theirs, ours

    def _break(self, before, broken):
        """Nothing may stay beside an instance that cannot start, if Pacemaker forbids that."""
        ours = self.tocsin.settle(before, self.tocsin.nodes, broken)
        judged = self.pacemaker.settle(ours, self.tocsin.nodes, broken,
                                       [*self._scores(ours, self.top)])
        assert ours <= judged, story(f"{words([broken])} cannot start", before, judged, ours)

    def run(self):
        nodes = self.tocsin.nodes
        started = self._event("cold start", ((), ()), nodes)
        for node in nodes:
            lost = self._event(f"loss of {node}", started, [at for at in nodes if at != node])
            self._event(f"return of {node}", lost, nodes)
        for name, node in sorted(started[1]):
            # Tocsin goes on restarting a last instance.
            if self.cloned.get(name) == "Dummy" and sum(at[0] == name for at in started[1]) > 1:
                self._break(started[1], (name, node))
