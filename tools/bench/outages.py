# SPDX-License-Identifier: GPL-2.0-or-later
"""The other side of a fast takeover: the longest outage or silence that a cluster survives."""
import contextlib
import random
import time
from collections.abc import Iterator

from lab import testbed
from lab.errors import LabError
from lab.snapshot import Snapshot

from .contender import AFTERWARDS_S, WEB, Contender
from .figures import OUTAGES_S, Survival
from .takeover import Unhealthy, answers_of, asking, off_after_panic, wait_answer, wait_service

WARM_UP_S = 3


def _trouble(lab: testbed.Lab, who: Contender, sides: list[list[str]], seconds: float,
             after_s: float, greeting: str) -> tuple[str, bool]:
    """Returns what has not survived, and whether another node has answered meanwhile."""
    with asking(WEB, 0.1) as client:
        lab.networks.interrupt(seconds, *sides)
        time.sleep(after_s)
    others = any(answers_of(client, node) for node in lab.nodes if node is not who.victim)
    lost = sum(not node.is_on() for node in lab.nodes)
    # The greeting has the node's name and the time of the service's start.
    last = {answer.body for answer in client.answers()[-20:] if answer.body}
    if lost:
        return f"{lost} of {len(lab.nodes)} nodes reset", others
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


def silences(lab: testbed.Lab, who: Contender, snapshot: Snapshot) -> Survival:
    """The service's node is cut off from the others for ever longer, until that has an effect."""
    lab.note(f"round: {who.name}, silences")
    sides = [[who.victim.name], [node.name for node in lab.nodes if node is not who.victim]]
    forgiven_s: float = 0
    with _healthy(lab, who, snapshot) as greeting:
        for seconds in who.silences_s:
            for _ in range(who.silence_tries):
                # The next cut falls anywhere between two heartbeats.
                after_s = who.silence_after_s + random.uniform(0, 0.1)
                trouble, others = _trouble(lab, who, sides, seconds, after_s, greeting)
                if trouble or others:
                    return Survival(who.name, forgiven_s,
                                    f"at {seconds} s {trouble or 'another node answered'}")
            forgiven_s = seconds
    return Survival(who.name, forgiven_s, "no longer one was tried")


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
