# SPDX-License-Identifier: GPL-2.0-or-later
"""The step "secrets": no planted value may be in what users see, or in what is sent away.

edits.py writes the values into the package files, under names that tell nothing, and guest/work
prints them with "set -x".  The password of the fence devices is in the cluster file, and in their
errors.  Not even the journals of Tocsin's daemons may have one.
"""
from lab import testbed

import devices
from world import GONE, Finding

VARIABLE = "variable-sesame"
PARAMETER = "parameter-sesame"
ARGUMENT = "argumentsesame"
PRINTED = "printed-sesame"      # it is in no package file
PLANTED = (VARIABLE, PARAMETER, ARGUMENT, PRINTED, devices.PASSWORD)
SEARCH_S = 90
JOURNAL = "journalctl -q -o export " + " ".join(
    f"-t {daemon}" for daemon in ("cmcld", "cmsrvassistd", "cmclconfd", "cmomd", "cmsnmpd"))
# The archive is written even if a node is away.
REPORT = "cmscancl -o /tmp/leaks.tar.gz >/dev/null 2>&1; tar -xOf /tmp/leaks.tar.gz"


def found(text):
    """The lines with a password, or with as much of one as tells it from other words."""
    parts = (VARIABLE[:10], PARAMETER[:11], ARGUMENT[:10], PRINTED[:9], devices.PASSWORD[:9],
             "sesame")
    return [line for line in text.splitlines() if any(part in line for part in parts)]


def _output(world, node, command):
    try:
        done = world[node].run(f"({command}) >/tmp/leaks && tr -cd '\\n -~' </tmp/leaks",
                               SEARCH_S * world.slow, check=False)
    except GONE:
        return ""
    if not done:
        raise Finding("expectation", f"{node}# {command} fails: {done.err[-300:]}")
    return done.out


def search(world):
    """One member is asked, because it gathers the texts of all."""
    texts = {"an alert": world.ask(testbed.QS, "cat /var/lib/inbox/*; true") or ""}
    for node in sorted(world.members())[-1:]:
        texts[f"an answer to a user of {node}"] = _output(world, node, "onlooker")
        texts[f"the archive of cmscancl on {node}"] = _output(world, node, REPORT)
    for node in sorted(world.members()):
        texts[f"the journal of {node}"] = _output(world, node, f"{JOURNAL} | grep -a sesam; true")
    for source, text in texts.items():
        if lines := found(text):
            raise Finding("secret shown", f"{source} has {lines[0][:400]!r}")
