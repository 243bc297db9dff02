# SPDX-License-Identifier: GPL-2.0-or-later
"""The steps that are commands, and what must and refused expect of them."""
import re

COMMAND = re.compile(r"(?:(must|until|refused)(?:(?<=refused) /(.+?)/)? )?(node\d|qs)# (.*?)( &)?")
# From 124 on a status means a timeout, a command that could not be run, or a signal.
REFUSALS = range(1, 124)
# What the shell prints, also for a command whose status is not that of the whole line.
CRASH = re.compile(r"^(?:Segmentation fault|Aborted|Bus error|Illegal instruction|"
                   r"Floating point exception)(?: \(core dumped\))?$", re.M)
NOT_FOUND = re.compile(r"^\S*sh: .*not found$", re.M)
NEGATED_PIPE = re.compile(r"(?<!test)(?<!\[)[ '(]! [^|&;]*(?:>&\d *)?\| *grep")


def objection(demand, reason, code, output):
    """Why this end of a command is not what the step expects, or None."""
    if code not in (REFUSALS if demand == "refused" else [0]):
        return f"status {code}"
    if demand == "refused" and (accident := CRASH.search(output) or NOT_FOUND.search(output)):
        return accident[0]
    if reason and not re.search(reason, output.strip(), re.M):
        return f"the output does not match /{reason}/"
    return None


def weakness(step):
    """Why this step could pass for the wrong reason, or None."""
    match = COMMAND.fullmatch(step)
    if match and match[1] == "refused" and not match[2]:
        return "name the reason: refused /REGEX/"
    if NEGATED_PIPE.search(step):
        return "this passes if the command fails; write COMMAND >out && ! grep TEXT out"
    return None
