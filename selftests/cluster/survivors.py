# SPDX-License-Identifier: GPL-2.0-or-later
"""The finding "nobody left": the cluster has lost all its nodes, although one was healthy.

downs.py judges each loss by itself, and may accept both of two.
"""
import typing

from downs import SWITCHED

OFF, ON = "--- power off", "--- power on"
# A sound device of the rig needs less than this part of Downs.echo_s, and so do new heartbeats.
MOMENT = 0.2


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
