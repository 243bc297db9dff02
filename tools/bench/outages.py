# SPDX-License-Identifier: GPL-2.0-or-later
"""The other side of a fast takeover: the longest outage or silence that a cluster survives."""
import contextlib
import math
import random
import time
from collections.abc import Iterator

from lab import testbed
from lab.errors import LabError
from lab.snapshot import Snapshot

from .contender import AFTERWARDS_S, WEB, Contender
from .figures import LONG_SILENCES_S, OUTAGES_S, Longest, Silences, Survival
from .takeover import Unhealthy, answers_of, asking, off_after_panic, wait_answer, wait_service

WARM_UP_S = 3
# A node of Tocsin that fails to end its packages is reset 30 s after the network has returned.
RESET_S = 35


def _lost(lab: testbed.Lab) -> str:
    count = sum(not node.is_on() for node in lab.nodes)
    return f"{count} of {len(lab.nodes)} nodes reset" if count else ""


def _trouble(lab: testbed.Lab, who: Contender, sides: list[list[str]], seconds: float,
             after_s: float, greeting: str) -> tuple[str, bool]:
    """Returns what has not survived, and whether another node has answered meanwhile."""
    with asking(WEB, 0.1) as client:
        lab.networks.interrupt(seconds, *sides)
        time.sleep(after_s)
    others = any(answers_of(client, node) for node in lab.nodes if node is not who.victim)
    # The greeting has the node's name and the time of the service's start.
    last = {answer.body for answer in client.answers()[-20:] if answer.body}
    if _lost(lab):
        return _lost(lab), others
    if last != {greeting}:
        return "the service restarted" if last else "the service is down", others
    return "", others


@contextlib.contextmanager
def _healthy(lab: testbed.Lab, who: Contender, snapshot: Snapshot) -> Iterator[str]:
    """Restores the cluster, and yields the greeting of its service."""
    lab.networks.heal()
    snapshot.restore()
    with off_after_panic(lab.nodes, 0):
        try:
            wait_service(WEB, who.victim)
            time.sleep(WARM_UP_S)
            with asking(WEB, 0.1) as client:
                greeting = wait_answer(client, who.victim, WARM_UP_S).body
        except LabError as err:
            raise Unhealthy(str(err)) from err
        if not all(node.is_on() for node in lab.nodes):
            raise Unhealthy("a node was lost before the first outage")
        yield greeting


def _sides(lab: testbed.Lab, who: Contender) -> list[list[str]]:
    return [[who.victim.name], [node.name for node in lab.nodes if node is not who.victim]]


def _without_move(lab: testbed.Lab, who: Contender, snapshot: Snapshot) -> Longest:
    """One cluster gets ever longer silences, until one has an effect."""
    forgiven_s: float = 0
    with _healthy(lab, who, snapshot) as greeting:
        for seconds in who.silences_s:
            for _ in range(who.silence_tries):
                # The next cut falls anywhere between two heartbeats.
                after_s = who.silence_after_s + random.uniform(0, 0.1)
                trouble, others = _trouble(lab, who, _sides(lab, who), seconds, after_s, greeting)
                if trouble or others:
                    return Longest(forgiven_s,
                                   f"at {seconds} s {trouble or 'another node answered'}")
            forgiven_s = seconds
    return Longest(forgiven_s)


def _resets(lab: testbed.Lab, who: Contender, snapshot: Snapshot, seconds: float) -> str:
    """Restores the cluster, so that the silent node has the service.  Returns the failure."""
    with _healthy(lab, who, snapshot):
        lab.networks.interrupt(seconds, *_sides(lab, who))
        end = time.monotonic() + RESET_S
        while time.monotonic() < end and not _lost(lab):
            time.sleep(0.2)
    return _lost(lab) and f"at {seconds} s {_lost(lab)}"


def _without_reset(lab: testbed.Lab, who: Contender, snapshot: Snapshot, good_s: float) -> Longest:
    """Long steps up to the first reset, and then the contender's own steps below that one."""
    failure, bad_s = "", math.inf
    for steps in (LONG_SILENCES_S, who.silences_s):
        for seconds in steps:
            if not good_s < seconds < bad_s:
                continue
            if found := _resets(lab, who, snapshot, seconds):
                failure, bad_s = found, seconds
            else:
                good_s = seconds
    return Longest(good_s, failure)


def silences(lab: testbed.Lab, who: Contender, snapshot: Snapshot) -> Silences:
    """The service's node is cut off from the others."""
    lab.note(f"round: {who.name}, silences")
    unmoved = _without_move(lab, who, snapshot)
    return Silences(who.name, unmoved,
                    unmoved if _lost(lab) else _without_reset(lab, who, snapshot, unmoved.seconds))


def play(lab: testbed.Lab, who: Contender, snapshot: Snapshot) -> Survival:
    """One cluster gets ever longer outages, until it fails."""
    lab.note(f"round: {who.name}, outages")
    sides = [[node.name] for node in lab.nodes]
    with _healthy(lab, who, snapshot) as greeting:
        survived_s, remark = 0, ""
        for seconds in OUTAGES_S:
            trouble, others = _trouble(lab, who, sides, seconds, AFTERWARDS_S, greeting)
            if trouble:
                return Survival(who.name, survived_s, f"at {seconds} s {trouble}")
            if others and not remark:
                remark = f"from {seconds} s on, several nodes had the address"
            survived_s = seconds
    return Survival(who.name, survived_s, remark)
