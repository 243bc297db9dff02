# SPDX-License-Identifier: GPL-2.0-or-later
"""Gives fence devices the proof of cmdrill --fence, without the minutes that the drill takes.

The files get the names of release 0.6, which each release reads (lib/fence/fence_measured.c).
"""
import json
import re
import shlex
from collections.abc import Callable, Iterator

DIRECTORY = "/var/lib/tocsin/fence"
MASK = 2 ** 64 - 1
# Prints what command() needs.
QUESTION = "cmviewcl -f json; echo ---; cmgetconf"


def _digest(text: str) -> int:
    digest = 0xcbf29ce484222325
    for byte in text.encode():
        digest = (digest ^ byte) * 0x100000001b3 & MASK
    return (digest ^ digest >> 32) * 0x9e3779b97f4a7c15


def _devices(cluster_file: str) -> Iterator[tuple[str, str, list[str]]]:
    """The node, the agent and the parameters of each device."""
    for block in cluster_file.split("\nNODE_NAME")[1:]:
        devices: list[tuple[str, list[str]]] = []
        for keyword, text in re.findall(r"^ *(FENCE_\w+) +(.*)", block, re.M):
            value = shlex.split(text)[0] if text.startswith('"') else text
            if keyword == "FENCE_AGENT":
                devices.append((value.rpartition("/")[2], []))
            elif keyword == "FENCE_PARAM":
                devices[-1][1].append(value)
        yield from ((block.split()[0], *device) for device in devices)


def command(answer: str, stop_ms: Callable[[str], int]) -> str:
    """The shell command for each node. answer: to QUESTION. stop_ms: by the name of a node."""
    status, _, cluster_file = answer.partition("\n---\n")
    ids = {node["name"]: node["id"] for node in json.loads(status)["nodes"]}
    commands = [f"mkdir -p {DIRECTORY}", f"cd {DIRECTORY}"]
    for node, agent, params in _devices(cluster_file):
        names = [param.partition("=")[0] for param in params]
        digest = ids[node] + _digest(agent) + sum(
            _digest(param) * names[:i + 1].count(names[i]) for i, param in enumerate(params))
        commands += [f"echo {stop_ms(node)} >new", f"mv new {digest & MASK:016x}"]
    return " && ".join(commands)
