# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds the commands that a message advises."""
import re

from commands import meaning

NAME = r"(?:node\d|[pm]\d|vg_[a-z]|db-primary|db)"
COMMAND = re.compile(
    r"\b(cm(?:run|halt|mod|move|apply|vgchange|keygen|deploy)[a-z]*)\b(?!:)"
    rf"((?: (?:-m o(?:n|ff)|-[ac] [enry]|-[CP] [\w.]+\w|--?[a-z][a-z-]*|{NAME})\b)*)"
    r"(?: on (node\d))?")
VERB = re.compile(
    r"\b(tocsin (?:start|stop|move|maintain|edit|undo(?! --list)))\b(?!:)"
    rf"((?: (?:--?[a-z][a-z-]*|{NAME})\b)*)(?: on (node\d))?")
STOP = re.compile(r"run (\S+/cmservice --sweep \S+) on (node\d)")
WITHOUT_OPERAND = ("cmruncl", "cmhaltcl", "cmrunnode", "cmhaltnode", "cmapplyconf", "cmkeygen",
                   "tocsin undo")


def commands(message):
    """(command, node or None) of each complete command, in the order of the message."""
    found = list(dict.fromkeys(STOP.findall(message)))
    found += [(command, None) for command in re.findall("run (cmdisklock (?:-f )?reset)", message)]
    for match in sorted([*COMMAND.finditer(message), *VERB.finditer(message)], key=re.Match.start):
        name, arguments, node = match.groups()
        complete = (name in WITHOUT_OPERAND or "--cluster" in arguments or
                    re.search(rf"(?<!-n) {NAME}$", arguments))
        # The operator uses the volume group of a deleted package again, so he does not free it.
        if arguments.startswith(" -c n"):
            continue
        if complete and (name + arguments, node) not in found:
            found.append((name + arguments, node))
    return found


def essence(command):
    return [word for word in meaning(command).split() if word not in ("-f", "-v")]


def advises_itself(command, message):
    """The last word of a command that failed is the same command, and not as a second try."""
    last = message.strip().rpartition("\n")[2]
    return "again" not in last and len(essence(command)) > 1 and any(
        essence(advised) == essence(command) and not node for advised, node in commands(last))
