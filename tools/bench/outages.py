# SPDX-License-Identifier: GPL-2.0-or-later
"""The other side of a fast takeover: the longest outage of all networks that a cluster survives."""
import time

from lab import testbed
from lab.errors import LabError
from lab.snapshot import Snapshot

from .contender import WEB, Contender
from .figures import OUTAGES_S, Survival
from .takeover import Unhealthy, answers_of, asking, off_after_panic, wait_answer, wait_service

# sbd may reset a node some seconds after the network has returned.
AFTERWARDS_S = 15
WARM_UP_S = 3


def _trouble(lab: testbed.Lab, who: Contender, seconds: int, greeting: str) -> tuple[str, bool]:
    """Returns what has not survived, and whether another node has answered meanwhile."""
    with asking(WEB, 0.1) as client:
        lab.networks.partition(*([node.name] for node in lab.nodes))
        time.sleep(seconds)
        lab.networks.heal()
        time.sleep(AFTERWARDS_S)
    others = any(answers_of(client, node) for node in lab.nodes if node is not who.victim)
    lost = sum(not node.is_on() for node in lab.nodes)
    # The greeting has the node's name and the time of the service's start.
    last = {answer.body for answer in client.answers()[-20:] if answer.body}
    if lost:
        return f"{lost} of {len(lab.nodes)} nodes reset", others
    if last != {greeting}:
        return "the service restarted" if last else "the service is down", others
    return "", others


def play(lab: testbed.Lab, who: Contender, snapshot: Snapshot) -> Survival:
    """One cluster gets ever longer outages, until it fails."""
    lab.note(f"round: {who.name}, outages")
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
        survived_s, remark = 0, ""
        for seconds in OUTAGES_S:
            trouble, others = _trouble(lab, who, seconds, greeting)
            if trouble:
                return Survival(who.name, survived_s, f"at {seconds} s {trouble}")
            if others and not remark:
                remark = f"from {seconds} s on, several nodes had the address"
            survived_s = seconds
    return Survival(who.name, survived_s, remark)
