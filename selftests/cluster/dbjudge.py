# SPDX-License-Identifier: GPL-2.0-or-later
"""What the judge of the database knows without the agent: the content of the disks, and the steps.
The README lists the exceptions."""
import contextlib
import os
import pathlib
import re

FIRST_USER_FILE = 16384
DATA = r"(?:restore|empty|swap|start|recover)\b"
# Steps after which a node is not healthy.  The group that matches is the node.
ACCIDENT = re.compile(rf"^(?:power off|cut|unplug|restore|fill) (node\d)|"
                      rf"(?:cmhaltnode -(?:f|-standby)|cmhaltpkg -n|--copy\S* -n) (node\d)|"
                      rf"^(node\d)# (?:db (?:STOP|KILL|crawl|{DATA})|systemctl (?:kill|reboot))")
# Settings that keep a server from starting, or from being asked.
SETTING = re.compile(r"(node\d)# db (?:typo|password)")
FORK = re.compile(r"# db (start|recover) ")
HALT = re.compile(r"cmhaltcl|cmhaltpkg db-primary")
RUN = re.compile(r"cmruncl|cmmodpkg -e (db )?db-primary")


def marks(top):
    """The numbers of the rows in all tables and WAL below it; negative if written by hand."""
    found = set()
    for directory, _, names in os.walk(top):
        for name in names:
            if "pg_wal" in directory or name.isdigit() and int(name) >= FIRST_USER_FILE:
                with contextlib.suppress(OSError):
                    data = pathlib.Path(directory, name).read_bytes()
                    found.update(map(int, re.findall(rb"row#(\d+)#", data)))
                    found.update(-int(number) for number in re.findall(rb"own#(\d+)#", data))
    return found


def has_database(top):
    """Is there a whole one below it?  pg_basebackup sends the control file last."""
    return any("global" in names and os.path.exists(f"{directory}/global/pg_control")
               for directory, names, _ in os.walk(top))


class Duty:
    """Whether the cluster owes the client commits.  nodes: all but the asynchronous ones."""

    def __init__(self, nodes, strict):
        self.nodes, self.strict = set(nodes), strict
        self.whole(None)

    def whole(self, primary):
        """All nodes have caught up."""
        self.primary = primary
        self.current, self.healthy = set(self.nodes), set(self.nodes)
        self.unstartable = set()
        self.halted = self.changing = self.forked = False

    def committed(self, primary):
        """A new primary goes on alone at first."""
        if self.changing or primary != self.primary:
            self.current = {primary}
        self.primary, self.changing = primary, False

    def notice(self, step):
        if match := SETTING.match(step):
            self.unstartable.add(match[1])
        if match := ACCIDENT.search(step):
            self.healthy.discard(match[match.lastindex])
            if self.changing:
                self.current = set()
            self.changing |= match[match.lastindex] == self.primary and not self.halted
        self.forked |= bool(FORK.search(step))
        self.halted |= bool(HALT.search(step))
        if RUN.search(step):
            self.halted, self.changing = False, True
        if "cmmovepkg" in step or "cmrestartpkg" in step:
            self.changing = True

    def exception(self, members):
        """Why no commit is owed, or None."""
        running = set() if self.changing else {self.primary}
        fit = (self.healthy & set(members)) - (self.unstartable - running)
        if self.halted:
            return "the operator has halted the database"
        if not fit & self.current:
            return "no healthy member is known to have a current copy"
        if self.strict and (len(fit) < 2 or self.unstartable):
            return "the strict mode may have no healthy replica"
        return None
