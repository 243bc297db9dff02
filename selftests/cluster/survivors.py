# SPDX-License-Identifier: GPL-2.0-or-later
"""The finding "nobody left": the cluster has lost all its nodes, although one was healthy.

downs.py judges each loss by itself, and may accept both of two.
"""
import re
import typing

from downs import ENDS_ISOLATION, PANIC, SWITCHED

OFF, ON = "--- power off", "--- power on"
# A sound device of the rig needs less than this part of Downs.echo_s, and so do new heartbeats.
MOMENT = 0.2
ISOLATED = "what=isolated "
# The tags of the faults that leave a running node healthy.
OUTSIDE = re.compile("none|power|cut|cut all|cut switch|device .*")


class Request(typing.NamedTuple):
    """A power-off by a fence device.  Times are seconds of the lab."""
    done: float
    asked: float
    asker: str
    name: str


def _last_request(node):
    """Returns whether the machine is off, and the request that has switched it off, if any."""
    is_off = False
    for ms, text in reversed(node.console.lines()):
        if text == ON:
            break
        is_off |= text == OFF
        match = SWITCHED.match(text)
        if match and match[1]:
            return is_off, Request(ms / 1000, float(match[2]), match[1], node.name)
    return is_off, None


def all_off(downs, nodes):
    """Says so if all machines are off, and two of them have switched each other off.

    No rule can prevent that if a device has become slow, and its node still hears nobody when its
    own turn comes.
    """
    requests = []
    for node in nodes:
        is_off, request = _last_request(node)
        if not is_off:
            return None
        requests += [request] if request else []
    if len(requests) < 2:
        return None
    first, last = sorted(requests)[-2:]
    moment_s = MOMENT * downs.echo_s
    split = any(fault.tag.startswith("cut") and fault.begin <= last.asked <= fault.end + moment_s
                for fault in downs.faults)
    if last.asker != first.name or (split and first.done - first.asked > moment_s):
        return None
    return (f"{first.asker} switched {first.name} off at {first.done:.1f} s, and {last.asker} "
            f"switched {last.name} off at {last.done:.1f} s")


def _loss(node):
    """(time, line) of the end of the node's last membership, or None while that lasts."""
    journal = node.journal.lines()
    since = max((ms for ms, text in journal if ENDS_ISOLATION.search(text)), default=0)
    ends = [(ms, text) for ms, text in node.console.lines() if text == OFF or PANIC in text]
    ends += [(ms, text) for ms, text in journal if ISOLATED in text]
    return min(((ms / 1000, text) for ms, text in ends if ms >= since), default=None)


def _was_off(node, since):
    """Has the machine been off for all the time since then?"""
    ms, text = max((line for line in node.console.lines() if line[1] in (ON, OFF)), default=(0, ON))
    return text == OFF and ms / 1000 < since


def _was_healthy(downs, when, others):
    """No fault was aimed at a node itself, the file was not changing, and nobody could join."""
    since = when - 2 * downs.echo_s
    return (downs.unsteady < when - downs.echo_s and
            all(OUTSIDE.fullmatch(fault.tag) for fault in downs.faults
                if fault.begin <= when and fault.end >= since) and
            all(_was_off(node, since) for node in others))


def none_serves(downs, nodes):
    """Says so if both of two members are lost, and a healthy one has reset or isolated itself.

    This holds only without a quorum server or lock LUN: such members keep their own packages.
    """
    losses = {node.name: loss for node in nodes if (loss := _loss(node))}
    for name, (when, text) in sorted(losses.items()):
        for _, members in downs.installed(name, when)[-1:] if text != OFF else ():
            if len(members) == 2 and members <= losses.keys() and _was_healthy(
                    downs, when, [node for node in nodes if node.name not in members]):
                return (f"{name} was healthy, but has {'reset' if PANIC in text else 'isolated'} "
                        f"itself at {when:.1f} s, and its partner is lost, too")
    return None
