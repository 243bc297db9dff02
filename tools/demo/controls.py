# SPDX-License-Identifier: GPL-2.0-or-later
"""Lets the nodes of make try operate the power and the switch.

node-lab sends the line "NUMBER WORD...", and gets the line "NUMBER STATUS TEXT".
"""
import contextlib
import socket
import threading
from typing import Any

from lab import network

_lock = threading.Lock()


def _power(lab: Any, node: Any, state: str) -> tuple[int, str]:
    if node.is_on() == (state == "on"):
        return 0, f"{node} is {state} already."
    if state == "on":
        node.power_on()
        return 0, f"{node} boots and joins by itself, in a minute or so. cmviewcl shows when."
    if not any(other.is_on() for other in lab.nodes if other is not node):
        return 1, f"{node} is the last node for your shell. \"exit\" removes the cluster."
    node.power_off()
    return 0, f"{node} has lost power. The cluster needs about five seconds to react."


def execute(lab: Any, words: list[str]) -> tuple[int, str]:
    """Returns the command's exit status and its line of output."""
    if len(words) == 2 and words[0] in ("on", "off") and words[1] in lab.machines:
        return _power(lab, lab.machines[words[1]], words[0])
    if words == ["cut"]:
        lab.networks.partition([network.CLIENT], *([name] for name in lab.machines))
        return 0, "The switch is off. Give \"lab heal\" within five minutes, or nodes are reset."
    if words == ["heal"]:
        lab.networks.heal()
        return 0, "The switch is on."
    return (0 if words in (["-h"], ["--help"]) else 2,
            f"usage: lab off NODE | on NODE | cut | heal    (NODE: {', '.join(lab.machines)})")


def serve(lab: Any, port: socket.socket) -> None:
    """Answers a node until the node loses power."""
    with contextlib.suppress(OSError), port, port.makefile(errors="replace") as requests:
        for line in requests:
            number, *words = line.split() or ["-"]
            with _lock:
                status, text = execute(lab, words)
            port.sendall(f"{number} {status} {text}\n".encode())
