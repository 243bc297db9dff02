# SPDX-License-Identifier: GPL-2.0-or-later
"""Commands in which the administrator vouches for something that the cluster cannot see."""
import re

import book
from commands import meaning

# How the operator ends a thing of the ledger.  Not by name: the next run may have begun.
KILL = "kill -KILL {0.pid}"
ENDS = {"service": KILL, "work": KILL, "address": "ip address flush to {0.name}",
        "mount": "umount -Rl {0.name}", "volume": "volume mend; cmvgchange -a n {0.name}"}


class Overrides:
    def __init__(self, player):
        self.player, self.world = player, player.world
        # Said to stay off; they are installed anew before they are used again.
        self.lost = set()

    def _detached_on(self, text):
        """Where the packages that the command names are said to be detached."""
        return {package["node"] for status in self.world.members().values()
                for package in status["packages"]
                if package["name"] in text.split() and package["state"] == "detached"}

    def may_follow(self, text):
        """Advice that holds only for nodes that are off is followed only then."""
        # Such a node must reach the others when it returns; only a scene of night.py ensures that.
        if meaning(text).startswith("cmruncl") and "--powered-off" in text:
            return False
        named = set(book.options(text.split(), "--powered-off"))
        if "--abandon" in text:
            named = self._detached_on(text)
        return not named & set(self.world.on())

    def begin(self, running):
        """A node that runs and cannot be asked: only a lie can let its package run twice."""
        if "--abandon" in running.text and not self.player.faults.calm():
            for run in self.world.ledger.living():
                run.excused |= run.machine in self._detached_on(running.text)
        if "cmapplyconf" in running.text:
            named = set(book.options(running.text.split(), "--powered-off"))
            self.lost |= named - set(self.world.on())
        running.vouched = self._remains(running.text)

    def _remains(self, text):
        """What a cmhaltpkg --abandon may vouch for."""
        had = self.player.book.has_had
        return [(run, package) for run in self.world.ledger.living() if "--abandon" in text
                for package in re.findall(r"\b[pm]\d\b", text) if run.package == package or
                had(package, run.name) or had(package, f"{run.name}.service")]

    def end(self, running):
        """--abandon after a failed halt says "I have cleaned up".  If the cluster accepts that,
        the operator makes it true."""
        for run, package in running.vouched if running.code not in (1, 2) else ():
            if self._halt_has_failed(run.machine, package) and run in self.world.ledger.living():
                run.excused = True
                self.player.say(f"the operator ends {run}", 4)
                self.world.ask(run.machine, ENDS[run.kind].format(run))

    def _halt_has_failed(self, node, package):
        ends = [text for _, text in self.world[node].journal.lines()
                if re.search(rf" package={package} .*what=(halt|start)-end ", text)]
        return ends and "clean=0" in ends[-1]
